package filecache

import (
	"cmp"
	"context"
	"crypto/tls"
	"errors"
	"net"
	"slices"

	"okienko/cluster"
	"okienko/cluster/internal/blob"
	"okienko/office/manifest"
	"okienko/office/signage"
)

// fetchMissing tries each missing file once, in order, and reports whether none is left. It calls
// arrived after each success.
func (c *Cache) fetchMissing(ctx context.Context, arrived func()) (complete bool) {
	missing := slices.DeleteFunc(slices.Clone(c.wantedFiles()), c.Has)
	if len(missing) == 0 {
		return true
	}

	reports := c.neighbours.survey(ctx)
	for _, f := range missing {
		err := c.fetch(ctx, f, reports)
		if err == nil {
			arrived()
		} else if errors.Is(err, blob.ErrNoSpace) {
			c.logNoSpace.Do(func() {
				c.client.Log().Warn("a picture or film is not fetched; free some disk space", "error", err)
			})
		}

		// Stop early if Want has left a signal on c.wake, since the wanted files may have changed.
		// Also stop if neither the office nor a neighbour can supply any of the files.
		hasNoSource := errors.Is(err, errNoOffice) && !anyHas(reports, missing)
		if ctx.Err() != nil || len(c.wake) > 0 || hasNoSource {
			break
		}
	}
	return !slices.ContainsFunc(c.wantedFiles(), func(f signage.File) bool { return !c.Has(f) })
}

var (
	errLeftToNeighbour = errors.New("a neighbour is fetching the file")
	errNoOffice        = errors.New("no member answers")
)

// fetch gets one file from a neighbour (another screen in the same network) that has it, or else
// from the office's members. It returns errLeftToNeighbour if a neighbour is fetching the file from
// the office, and nil if the file has arrived or is no longer needed. reports say which files each
// neighbour has and is fetching.
func (c *Cache) fetch(ctx context.Context, f signage.File, reports []report) error {
	address, err := manifest.ParseSum(f.Sum)
	if err != nil || !c.needs(address) {
		return err
	}
	defer notify(c.sweep) // it may have become unwanted meanwhile

	// Check that the disk has room for the part of the file that has not arrived yet.
	missingBytes := max(f.Size-c.store.Held(address), 0)
	if err := c.store.Room(uint64(missingBytes)); err != nil {
		return err
	}

	if c.fromNeighbours(ctx, address, reports, false /* takePartial */) {
		return nil
	}
	if slices.ContainsFunc(reports, func(r report) bool { return c.neighbours.isFetching(r, f.Sum) }) {
		return errLeftToNeighbour
	}

	// Claim the file, so that the neighbours wait for this screen instead of fetching it from the
	// office too. The claim returns fresh reports, in which a neighbour may have all or part of the
	// file.
	defer c.neighbours.release()
	reports, won := c.neighbours.claim(ctx, address)
	if !won {
		return errLeftToNeighbour
	}
	if c.fromNeighbours(ctx, address, reports, true /* takePartial */) {
		return nil
	}
	return c.fromOffice(ctx, address)
}

// fromNeighbours tries to fetch a file from the neighbours that have it, and reports whether the
// file is now complete. With takePartial, it also takes what a neighbour got before that
// neighbour's fetch was cut off.
func (c *Cache) fromNeighbours(ctx context.Context, address manifest.Sum, reports []report, takePartial bool) bool {
	sum := address.String()
	for _, r := range reports {
		isUseful := slices.Contains(r.Whole, sum) || (takePartial && r.Begun[sum] > c.store.Held(address))
		if !isUseful {
			continue
		}

		conn, err := c.client.DialFiles(ctx, r.from, cluster.ProtocolFiles)
		if err != nil {
			continue
		}
		if err := c.fetchFrom(ctx, conn, address); err == nil {
			return true
		}
	}
	return false
}

// receiveBuffer is the size of the socket's receive buffer towards the office. It limits how much
// of a film can queue up on a slow line, ahead of heartbeats and alerts.
const receiveBuffer = 64 << 10

// fromOffice tries to fetch a file from one member after another. The error wraps errNoOffice if no
// member can be reached.
func (c *Cache) fromOffice(ctx context.Context, address manifest.Sum) error {
	var failed, unreachable error
	for _, m := range c.client.FileHolders() {
		conn, err := c.client.DialFiles(ctx, m, cluster.ProtocolFiles)
		if err != nil {
			unreachable = errors.Join(unreachable, err)
			continue
		}

		if tcp, ok := conn.NetConn().(*net.TCPConn); ok {
			_ = tcp.SetReadBuffer(receiveBuffer) // without it the line is only busier
		}

		failed = c.fetchFrom(ctx, conn, address)

		// Another member would not help if the file is on its way already, does not fit on the
		// disk, or is no longer needed.
		if failed == nil || errors.Is(failed, blob.ErrBusy) || errors.Is(failed, blob.ErrNoSpace) || !c.needs(address) {
			return failed
		}
	}
	return cmp.Or(failed, errors.Join(errNoOffice, unreachable))
}

// fetchFrom fetches a file over a connection, and closes the connection.
func (c *Cache) fetchFrom(ctx context.Context, conn *tls.Conn, a manifest.Sum) error {
	defer conn.NetConn().Close()
	return c.store.Fetch(ctx, conn, a, 0 /* pace: unlimited */)
}

// anyHas reports whether a neighbour has any of the files.
func anyHas(reports []report, files []signage.File) bool {
	return slices.ContainsFunc(reports, func(r report) bool {
		return slices.ContainsFunc(files, func(f signage.File) bool { return slices.Contains(r.Whole, f.Sum) })
	})
}
