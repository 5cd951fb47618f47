package blob

import (
	"context"
	"net"

	"okienko/office/manifest"
)

// ServeBytes is like [Store.Serve] for one file in memory, whose manifest is m. A window uses it to
// upload a file.
func ServeBytes(ctx context.Context, conn net.Conn, m manifest.Manifest, file []byte) error {
	fileAddress := m.Address()
	return serve(ctx, conn, 0, func(address manifest.Sum, want uint32) []byte {
		switch {
		case address != fileAddress:
			return nil
		case want == wantManifest:
			return m.Bytes()
		case int64(want) >= int64(len(m.Chunks)):
			return nil
		}
		return packChunk(m, int(want), file)
	})
}
