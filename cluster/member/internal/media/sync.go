package media

import (
	"context"
	"crypto/tls"
	"errors"
	"net"
	"slices"
	"time"

	"okienko/cluster"
	"okienko/cluster/internal/blob"
	"okienko/cluster/member/internal/service"
	"okienko/internal/sys/sleep"
	"okienko/office"
	"okienko/office/manifest"
	"okienko/office/queue"
	"okienko/office/signage"
)

// This file keeps the stored files in step with the state. A file is "named" if the state refers to
// it. One loop drops the files that are not named, and another fetches the named files that are
// missing.

const (
	maxPause        = 30          // the longest pause after failures, as a multiple of Config.Interval
	recheckInterval = time.Minute // the time between verifications of one stored file, in rotation
)

// namedFiles returns the addresses of the files that the state names.
func (k *Library) namedFiles() []manifest.Sum {
	var files []signage.File
	k.host.Read(func(s *office.State) { files = append(s.Signage.Files(), s.Signage.Photographs()...) })
	return cluster.AddressesOf(files)
}

// sweepFiles is the loop that drops the files that the state no longer names. It is separate from
// fetching, so that a long transfer cannot delay the deletion of a picture whose consent has ended.
func (k *Library) sweepFiles(ctx context.Context) {
	interval := k.cfg.Interval
	sweeping := service.Backoff{Initial: interval, Max: maxPause * interval}
	for ; k.holdsFiles() && ctx.Err() == nil; sleep.For(ctx, interval) {
		if !k.host.Current() || !sweeping.IsDue() {
			continue
		}
		err := k.sweep(ctx)
		if err != nil && ctx.Err() == nil {
			k.cfg.Log.Warn("pictures and films that are no longer needed stay for now", "error", err)
		}
		sweeping.Record(err == nil)
	}
}

// sweep drops the files that are neither named nor fresh. It first submits a command and waits for
// it, so that its state is certainly up to date. Being current is not enough, since a follower may
// be a heartbeat behind.
func (k *Library) sweep(ctx context.Context) error {
	named := k.namedFiles()
	if err := k.files.endGrace(named); err != nil {
		return err
	}
	if surplus, err := k.files.surplus(named); err != nil || len(surplus) == 0 {
		return err
	}

	ctx, cancel := context.WithTimeout(ctx, service.SubmitTimeout)
	defer cancel()
	if _, err := k.host.Submit(ctx, queue.PassTime{}); err != nil {
		return err
	}
	return k.files.dropSurplus(k.namedFiles())
}

// fetchFiles is the loop that fetches the missing files, and verifies the stored ones in rotation.
func (k *Library) fetchFiles(ctx context.Context) {
	interval := k.cfg.Interval
	fetching := service.Backoff{Initial: interval, Max: maxPause * interval}
	lastCheckAt := time.Now()
	nextToCheck := 0

	for ; k.holdsFiles() && ctx.Err() == nil; sleep.For(ctx, interval) {
		if !k.host.Current() { // an old state may name a file whose consent has ended
			continue
		}

		named := k.namedFiles()
		if len(named) > 0 && time.Since(lastCheckAt) > recheckInterval {
			if err := k.files.Check(named[nextToCheck%len(named)]); errors.Is(err, blob.ErrDamaged) {
				k.cfg.Log.Error("a picture or film is damaged on this disk, and is fetched anew", "error", err)
			}
			lastCheckAt = time.Now()
			nextToCheck++
		}

		if fetching.IsDue() {
			fetching.Record(k.fetchMissingFiles(ctx, k.withoutEnded(named)))
		}
	}
}

// fetchMissingFiles fetches the missing files from one member after another, and reports whether it
// now has them all.
func (k *Library) fetchMissingFiles(ctx context.Context, named []manifest.Sum) bool {
	missing := slices.DeleteFunc(slices.Clone(named), k.files.Has)
	for _, id := range k.otherHolders() {
		for _, address := range missing {
			err := k.fetchFile(ctx, id, address)
			if errors.Is(err, blob.ErrNoSpace) {
				k.cfg.Log.Warn("a picture or film is not kept here; free some disk space", "error", err)
			} else if err != nil && !errors.Is(err, blob.ErrMissing) {
				k.cfg.Log.Debug("pictures and films were not fetched", "from", id, "error", err)
				break
			}
		}
		missing = slices.DeleteFunc(missing, k.files.Has)
	}
	return len(missing) == 0
}

// fetchFile fetches one file from the member id.
func (k *Library) fetchFile(ctx context.Context, id string, address manifest.Sum) error {
	dialling, cancel := context.WithTimeout(ctx, peerTimeout)
	defer cancel()
	conn, err := k.cfg.Dial(dialling, id)
	if err != nil {
		return err
	}
	defer closeNow(conn)
	return k.files.Fetch(ctx, conn, address, 0)
}

// closeNow closes a connection without the closing alert of TLS, which would wait for a peer that does not read.
func closeNow(c net.Conn) {
	if secure, ok := c.(*tls.Conn); ok {
		c = secure.NetConn()
	}
	c.Close()
}

// Copies returns the count of the named files that this member has and lacks. The photographs of
// news stories do not count, since they can be downloaded again.
func (k *Library) Copies() cluster.Copies { return k.copies.Copies() }

func namedFiles(s *office.State) []signage.File { return s.Signage.Files() }
