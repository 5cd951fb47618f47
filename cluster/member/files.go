package member

import (
	"context"
	"crypto/tls"
	"errors"
	"net"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"time"

	"okienko/cluster"
	"okienko/cluster/blob"
	"okienko/cluster/member/internal/service"
	"okienko/internal/sys/clock"
	"okienko/office"
	"okienko/office/machines"
	"okienko/office/manifest"
	"okienko/office/queue"
	"okienko/office/signage"
)

// filePace is how many bytes a second a member sends to all others together, and takes from one. It
// leaves a third of a 100 Mbit network to the log.
const filePace = 8 << 20

// slowestFileFetch is the longest pause between searches for files that nobody had, in checks.
const slowestFileFetch = 30

// holdsFiles reports whether this member keeps pictures and films. A kiosk does not. A display does
// wherever it stands, since they are there to be shown.
func (m *Member) holdsFiles() bool { return m.cfg.Identity.Self().Role.Trusted() }

// otherFileHolders returns the other members that keep pictures and films, sorted.
func (m *Member) otherFileHolders() []string {
	return m.withoutSelf(m.membersThat(func(entry machines.Machine) bool { return entry.Role.Trusted() }))
}

// namedFiles returns the addresses of the files that the state names.
func (m *Member) namedFiles() []manifest.Sum {
	var files []signage.File
	m.machine.withState(func(s *office.State) { files = s.Signage.Files() })
	return cluster.AddressesOf(files)
}

// sweepFiles drops the files that the state no longer names. It does not wait for transfers, since a
// consent may have ended.
func (m *Member) sweepFiles(ctx context.Context) {
	every := m.cfg.Rehearsal.DutyEvery
	sweeping := service.Backoff{First: every, Longest: slowestFileFetch * every}
	for ; m.holdsFiles() && ctx.Err() == nil; clock.Sleep(ctx, every) {
		if !m.current() || !sweeping.Over() {
			continue
		}
		err := m.sweep(ctx)
		if err != nil && ctx.Err() == nil {
			m.cfg.Log.Warn("pictures and films that are no longer needed stay for now", "error", err)
		}
		sweeping.After(err == nil)
	}
}

// sweep drops nothing before this member has applied a command of its own; see destroyKeys.
func (m *Member) sweep(ctx context.Context) error {
	named := m.namedFiles()
	if err := m.files.settle(named); err != nil {
		return err
	}
	if surplus, err := m.files.surplus(named); err != nil || len(surplus) == 0 {
		return err
	}
	ctx, cancel := context.WithTimeout(ctx, service.SubmitFor)
	defer cancel()
	if _, err := m.submitAndApply(ctx, m.order(queue.PassTime{})); err != nil {
		return err
	}
	return m.files.dropSurplus(m.namedFiles())
}

// fetchFiles fetches the named files that are missing, and verifies the stored ones in rotation.
func (m *Member) fetchFiles(ctx context.Context) {
	every := m.cfg.Rehearsal.DutyEvery
	fetching := service.Backoff{First: every, Longest: slowestFileFetch * every}
	checked, next := time.Now(), 0
	for ; m.holdsFiles() && ctx.Err() == nil; clock.Sleep(ctx, every) {
		if !m.current() { // an old state may name a file whose consent has ended
			continue
		}
		named := m.namedFiles()
		if len(named) > 0 && time.Since(checked) > recheckEvery {
			if err := m.files.Check(named[next%len(named)]); errors.Is(err, blob.ErrDamaged) {
				m.cfg.Log.Error("a picture or film is damaged on this disk, and is fetched anew", "error", err)
			}
			checked, next = time.Now(), next+1
		}
		if fetching.Over() {
			fetching.After(m.fetchMissingFiles(ctx, named))
		}
	}
}

// fetchMissingFiles asks one member after another, and reports whether nothing is missing any more.
func (m *Member) fetchMissingFiles(ctx context.Context, named []manifest.Sum) bool {
	missing := slices.DeleteFunc(slices.Clone(named), m.files.Has)
	for _, id := range m.otherFileHolders() {
		for _, a := range missing {
			err := m.fetchFile(ctx, id, a)
			if errors.Is(err, blob.ErrNoSpace) {
				m.cfg.Log.Warn("a picture or film is not kept here; free some disk space", "error", err)
			} else if err != nil && !errors.Is(err, blob.ErrMissing) {
				m.cfg.Log.Debug("pictures and films were not fetched", "from", id, "error", err)
				break
			}
		}
		missing = slices.DeleteFunc(missing, m.files.Has)
	}
	return len(missing) == 0
}

func (m *Member) fetchFile(ctx context.Context, id string, a manifest.Sum) error {
	dialling, cancel := context.WithTimeout(ctx, shareFor)
	defer cancel()
	conn, err := m.directory.dial(dialling, id, cluster.ProtocolFiles)
	if err != nil {
		return err
	}
	defer conn.NetConn().Close()
	return m.files.Fetch(ctx, conn, a, 0)
}

// serveFiles gives a member, a screen or an editor the files that it asks for.
func (m *Member) serveFiles(c *tls.Conn) {
	if peer := cluster.PeerOf(c); m.holdsFiles() && peer.Role.Trusted() {
		_ = m.files.Serve(m.life, pacedConn{c, m.life, &m.files.sent}, 0) // an interrupted peer retries
	}
}

// eraseFiles removes all pictures and films, when the machine has been removed from the office.
func (m *Member) eraseFiles() {
	if err := os.RemoveAll(filepath.Join(m.cfg.Dir, filesFolder)); err != nil {
		m.cfg.Log.Error("pictures and films are left; delete the folder "+filesFolder, "error", err)
	}
}

// pacer shares filePace among connections.
type pacer struct {
	mu   sync.Mutex // guards free
	free time.Time
}

// turn books the time for some bytes, and returns how long they have to wait.
func (p *pacer) turn(bytes int, now time.Time) time.Duration {
	p.mu.Lock()
	defer p.mu.Unlock()
	delay := max(p.free.Sub(now), 0)
	p.free = now.Add(delay + time.Duration(bytes)*time.Second/filePace)
	return delay
}

type pacedConn struct {
	net.Conn
	life  context.Context
	pacer *pacer
}

// Write waits for its turn.
func (c pacedConn) Write(b []byte) (int, error) {
	clock.Sleep(c.life, c.pacer.turn(len(b), time.Now()))
	return c.Conn.Write(b)
}
