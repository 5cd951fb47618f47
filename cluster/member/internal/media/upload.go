package media

import (
	"context"
	"crypto/tls"
	"encoding/json"
	"errors"
	"io"
	"slices"
	"time"

	"okienko/cluster"
	"okienko/cluster/internal/blob"
	"okienko/cluster/member/internal/service"
	"okienko/internal/sys/sleep"
	"okienko/office/manifest"
	"okienko/office/plan"
	"okienko/office/signage"
)

// An upload has three steps. The window announces the file with AboutUpload, and the member marks
// it as expected. The window then connects, and the member fetches the file from it
// ([Library.TakeUpload]). Finally the window asks AboutUpload again, and is answered once the
// member has tried to copy the file to a second member.

// aboutNewFile asks another member to fetch an upload from the asker. It takes a signage.File.
const aboutNewFile = "new_file"

// addressTimeout is how long a window may take to say which file it uploads.
const addressTimeout = 5 * time.Second

// admitUpload answers AboutUpload. If the file is missing, it marks the file as expected. If the
// file has arrived, it has a second member copy it. The other members fetch it when an item refers
// to it.
func (k *Library) admitUpload(ctx context.Context, from service.Asker, args json.RawMessage) (any, error) {
	if !k.holdsFiles() {
		return nil, service.ErrRetry
	}
	if _, err := service.Permit(k.host, from, signage.SaveItem{Unit: plan.AnyUnit, Phase: signage.Draft}); err != nil {
		return nil, err
	}

	_, here, err := k.expectFile(args)
	if err != nil || !here {
		return cluster.Upload{}, err
	}

	for _, id := range k.otherHolders() {
		err = k.host.Ask(ctx, id, aboutNewFile, args, nil)
		if err == nil {
			break
		}
	}
	if err != nil {
		k.cfg.Log.Warn("a new picture or film is only on this machine until another can take it", "error", err)
	}
	return cluster.Upload{Stored: true}, ctx.Err()
}

// expectFile begins the grace period of the signage.File in args, and reports whether the file is
// already here. It refuses a file that is too large, or for which there is no space.
func (k *Library) expectFile(args json.RawMessage) (address manifest.Sum, here bool, err error) {
	var file signage.File
	err = json.Unmarshal(args, &file)
	if err == nil {
		address, err = manifest.ParseSum(file.Sum)
	}
	if err != nil {
		return address, false, service.ErrWrongRequest
	}
	if code := cluster.RefuseSize(file.Size); code != "" {
		return address, false, &cluster.RefusedError{Code: code}
	}

	if err := k.files.expect(address); err != nil {
		return address, false, err
	}
	here, err = k.files.verifyOrRemove(address)
	if err != nil || here {
		return address, here, err
	}

	remaining := max(file.Size-k.files.Held(address), 0)
	if k.files.Room(uint64(remaining)) != nil {
		return address, false, &cluster.RefusedError{Code: cluster.FileNoSpace}
	}
	return address, false, nil
}

// copyNewFile answers aboutNewFile. It returns once it has fetched the file from the asker.
func (k *Library) copyNewFile(ctx context.Context, from service.Asker, args json.RawMessage) (any, error) {
	if !k.holdsFiles() || !k.cfg.IsMember(string(from.Machine)) {
		return nil, service.ErrNotAllowed
	}
	address, here, err := k.expectFile(args)
	if err != nil || here {
		return nil, err
	}

	for {
		if err := k.fetchFile(ctx, string(from.Machine), address); !errors.Is(err, blob.ErrBusy) {
			return nil, err
		}
		sleep.For(ctx, k.cfg.Interval)
	}
}

// TakeUpload fetches a file from a manager's or editor's window, if admitUpload expects it.
func (k *Library) TakeUpload(ctx context.Context, c *tls.Conn) {
	var address manifest.Sum
	_ = c.SetReadDeadline(time.Now().Add(addressTimeout))
	if _, err := io.ReadFull(c, address[:]); err != nil {
		return
	}
	if !slices.Contains(service.Editors, cluster.PeerOf(c).Role) || !k.files.isFresh(address) {
		return
	}

	if err := k.files.Fetch(ctx, c, address, byteRate); err != nil {
		k.cfg.Log.Info("a picture or film did not arrive", "error", err)
	}
	_ = c.CloseWrite()
}
