package member

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/hashicorp/raft"

	"okienko/cluster"
	"okienko/cluster/backup"
	"okienko/cluster/blob"
	"okienko/cluster/joining"
	"okienko/cluster/member/internal/service"
	"okienko/office"
	"okienko/office/queue"
	"okienko/office/signage"
)

// Timing of scheduled backups. Nobody waits for them, so they yield to all other work.
const (
	backupEvery = time.Minute // interval for checking whether one is due
	backupAgain = time.Hour   // delay before retrying a failed one
	backupPace  = 8 << 20     // bytes a second
)

// backups tracks this machine's backups.
type backups struct {
	making  sync.Mutex // held while one is made; guards unswept
	unswept bool       // followConsents has failed, and has said so
	kind    folderKind

	mu     sync.Mutex // guards what follows
	folder backup.Folder
	at     queue.Moment         // when the newest was made
	wrong  cluster.BackupFailed // why the last attempt failed, if it did
	again  time.Time            // earliest retry
}

func (b *backups) begin(cfg Config, media *blob.Store) {
	b.use(backup.Folder{Dir: backupDir(cfg), Machine: cfg.ID, Free: cfg.FreeSpace, Media: media})
	b.look()
}

func (b *backups) use(f backup.Folder) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.folder = f
}

func (b *backups) place() backup.Folder {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.folder
}

// look records the time of the newest backup on disk. Only verified backups have a final name.
func (b *backups) look() {
	newest, _ := b.place().Newest() // a folder that cannot be read has none
	b.mu.Lock()
	defer b.mu.Unlock()
	b.at = newest.Made
}

// tell returns the time of the newest backup and why the last attempt failed.
func (b *backups) tell() (queue.Moment, cluster.BackupFailed) {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.at, b.wrong
}

// last returns the time of the newest backup and the earliest time for a retry.
func (b *backups) last() (queue.Moment, time.Time) {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.at, b.again
}

// note records the result of an attempt.
func (b *backups) note(err error, now time.Time) {
	b.look()
	b.mu.Lock()
	defer b.mu.Unlock()
	switch {
	case err == nil:
		b.wrong, b.again = "", time.Time{}
	case isDiskFull(err) || errors.Is(err, backup.ErrNoSpace):
		b.wrong, b.again = cluster.BackupNoSpace, now.Add(backupAgain)
	default:
		b.wrong, b.again = cluster.BackupBroke, now.Add(backupAgain)
	}
}

// keepBackups makes a backup each night.
func (m *Member) keepBackups(ctx context.Context) {
	ticker := time.NewTicker(m.cfg.BackupEvery)
	defer ticker.Stop()
	for {
		m.backups.look()
		if m.current() {
			m.followConsents()
		}
		if m.current() && m.backupDue() {
			_, _ = m.backUp(ctx, false, backupPace) // it logs its errors
		}
		select {
		case <-ctx.Done():
			return
		case <-ticker.C:
		}
	}
}

// followConsents takes pictures out of the backups when their consent ends.
func (m *Member) followConsents() {
	m.backups.making.Lock()
	defer m.backups.making.Unlock()
	var named, covered []signage.File
	m.machine.withState(func(s *office.State) { named, covered = s.Signage.Files(), s.Signage.FilesUnderConsent() })
	err := m.backups.place().FollowConsents(named, covered)
	if err != nil && !m.backups.unswept {
		m.cfg.Log.Warn("the backup folder may hold pictures whose consent has ended", "error", err)
	}
	m.backups.unswept = err != nil
}

// backupDue reports whether it is time for the night's backup.
func (m *Member) backupDue() bool {
	var zone string
	var open bool
	m.machine.withState(func(s *office.State) { zone, open = s.Queue.Plan.Zone, s.Queue.Day.Open })
	newest, rests := m.backups.last()
	now := m.officeTime()
	return m.mayBackUp() == nil && !now.Before(rests) && backup.Due(now, newest.Time(), open, m.cfg.ID, locationOrUTC(zone))
}

// errNotBegun means that there is nothing to back up yet.
var errNotBegun = errors.New("the office has only just begun: try again in a moment")

// errKeyTooNew holds back a backup that the new recovery key could read but not restore.
var errKeyTooNew = errors.New("the new recovery key is not in use yet: try again in a moment, with a member switched on that stands in a staff room")

// mayBackUp returns an error if a backup is not possible now.
func (m *Member) mayBackUp() (err error) {
	m.machine.withState(func(s *office.State) {
		switch {
		case !s.Machines.Founded(), s.Queue.Plan.Revision == 0 && m.cfg.Plan.Revision > 0: // the office file is still to be adopted
			err = errNotBegun
		case s.Machines.Recovery == "":
			err = backup.ErrNoRecoveryKey
		case !slices.Contains(joining.SealedTo(s.Machines.SealedKey()), s.Machines.Recovery):
			err = errKeyTooNew
		}
	})
	return err
}

// locationOrUTC loads a time zone, falling back to UTC. The rules validate a plan's zone; before there
// is a plan, any will do.
func locationOrUTC(zone string) *time.Location {
	if z, err := time.LoadLocation(zone); err == nil {
		return z
	}
	return time.UTC
}

// officeTime returns the office's time as this member knows it.
func (m *Member) officeTime() time.Time {
	now, _ := m.clock.time()
	return now
}

// backUp makes a backup now, records the result and prunes old backups.
func (m *Member) backUp(ctx context.Context, update bool, pace int) (backup.File, error) {
	m.backups.making.Lock()
	defer m.backups.making.Unlock()
	folder, now := m.backups.place(), m.officeTime()
	folder.Pace, folder.Secret = pace, m.backupKey()
	file, err := m.writeBackup(ctx, folder, now, update)
	if ctx.Err() != nil {
		return backup.File{}, context.Cause(ctx)
	}
	m.backups.note(err, now)
	switch {
	case file.Path == "":
		m.cfg.Log.Error("there is no new backup; the older ones are kept", "error", err)
		return file, err
	case err != nil:
		m.cfg.Log.Error("the new backup lacks pictures or films", "file", file.Path, "error", err)
	default:
		m.cfg.Log.Info("a backup was made and restored for a test", "file", file.Path)
	}
	var zone string
	m.machine.withState(func(s *office.State) { zone = s.Queue.Plan.Zone })
	if err := folder.Prune(locationOrUTC(zone)); err != nil {
		m.cfg.Log.Warn("old backups stay", "error", err)
	}
	return file, err
}

func (m *Member) writeBackup(ctx context.Context, folder backup.Folder, now time.Time, update bool) (backup.File, error) {
	folder.Secret = m.backupKey()
	index, state, err := m.machine.backupState()
	if err != nil {
		return backup.File{}, err
	}
	term, err := m.termOf(index)
	if err != nil {
		return backup.File{}, err
	}
	return folder.Make(ctx, backup.Header{
		Made: m.backupDate(now), Index: index, Term: term, Version: m.cfg.Version, Update: update,
	}, state, m.blobs)
}

// backupState returns the encoded state and its index. It fails if this program is too old for the
// log, since the state is then incomplete.
func (m *fsm) backupState() (index uint64, state []byte, err error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if kind, stopped := m.state.Stopped(); stopped {
		return 0, nil, fmt.Errorf("no backup: command %s is newer than this program", kind)
	}
	if m.stuck != nil {
		return 0, nil, m.stuck
	}
	index, body, err := m.encode()
	return index, body[8:], err
}

// termOf returns the term of an applied entry, or of the snapshot that covers it.
func (m *Member) termOf(index uint64) (uint64, error) {
	var entry raft.Log
	err := m.store.logs.GetLog(index, &entry)
	if err == nil || !errors.Is(err, raft.ErrLogNotFound) {
		return entry.Term, err
	}
	list, err := m.store.snapshots.List()
	if err != nil || len(list) == 0 {
		return 0, errors.Join(fmt.Errorf("entry %d is neither in the log nor in a snapshot", index), err)
	}
	return list[0].Term, nil
}

// tellBackup answers AboutBackup. Only the member's own machine may ask.
func (m *Member) tellBackup(ctx context.Context, from service.Asker, _ json.RawMessage) (any, error) {
	if string(from.Machine) != m.cfg.ID {
		return nil, &cluster.RefusedError{Code: string(office.NotAllowed)}
	}
	if err := m.mayBackUp(); err != nil {
		return cluster.BackupMade{Problem: err.Error()}, nil
	}
	current := m.current()
	file, err := m.backUp(ctx, false, 0)
	if ctx.Err() != nil {
		return nil, service.ErrRetry
	}
	if err != nil {
		return cluster.BackupMade{Path: file.Path, Problem: err.Error()}, nil
	}
	return cluster.BackupMade{Path: file.Path, Made: file.Made, Current: current}, nil
}
