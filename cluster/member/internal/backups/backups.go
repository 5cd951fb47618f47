// Package backups decides when and where a member makes a backup: each night, on request, and
// before a new version starts. Every member makes its own backups, with a [Manager]. Package
// cluster/backup implements the format of the files.
package backups

import (
	"context"
	"errors"
	"log/slog"
	"sync"
	"time"

	"okienko/cluster"
	"okienko/cluster/backup"
	"okienko/cluster/internal/blob"
	"okienko/cluster/member/internal/service"
	"okienko/internal/sys/disk"
	"okienko/office/machines"
	"okienko/office/queue"
)

// retryDelay is the delay before a failed backup is tried again.
const retryDelay = time.Hour

// Config is what a [Manager] needs besides its host.
type Config struct {
	Dir         string        // the data folder
	FixedFolder string        // the backup folder that the machine file names, if any
	Version     string        // the program's version
	OfficeFile  bool          // the member has an office file, so backups wait until its plan is adopted
	Interval    time.Duration // how often to check whether a backup is due
	FreeSpace   func(dir string) (uint64, error)
	Log         *slog.Logger

	Days, Media *blob.Store // the files of sealed days, and the pictures and films

	// IsLeftToStaff reports whether this member, a public display, has left a picture or film to a
	// staff computer. It may be nil.
	IsLeftToStaff func(address string) bool

	// LockDays keeps the days' files from being deleted while a backup reads them. It may be nil.
	LockDays func() (release func())

	// Key returns this machine's secret sealing key, or "" if it may not decrypt its own backups.
	Key func() string

	// State returns the encoded state and its position in the log.
	State func() (index, term uint64, state []byte, err error)
}

// Manager makes and tracks one machine's backups.
type Manager struct {
	host service.Host
	cfg  Config
	kind folderKind // whether the folder is on a local disk

	isLocal func(dir string) bool // disk.IsLocal, except in tests

	makeMu      sync.Mutex // held while a backup is made, or the folder is changed or pruned; guards mediaFailed
	mediaFailed bool       // the last pruneMedia failed, and that has been logged

	mu       sync.Mutex // guards what follows
	folder   backup.Folder
	newestAt queue.Moment         // when the newest backup was made
	failure  cluster.BackupFailed // why the last attempt failed, if it did
	retryAt  time.Time            // earliest retry
}

// New returns a manager, having looked for the backup folder and its newest backup.
func New(host service.Host, cfg Config) *Manager {
	m := &Manager{host: host, cfg: cfg, isLocal: disk.IsLocal}
	m.setFolder(backup.Folder{Dir: backupDir(cfg), Machine: host.ID(), Free: cfg.FreeSpace, Media: cfg.Media})
	m.findNewest()
	return m
}

// Service returns the manager's loops and questions.
func (m *Manager) Service() service.Service {
	return service.Service{
		Name:  "backups",
		Loops: []func(context.Context){m.backupLoop, m.officeFolderLoop},
		Questions: map[string]service.Question{
			cluster.AboutBackup:       {Roles: machines.Roles(), Answer: m.answerBackup},
			cluster.AboutBackupFolder: m.forManagers(m.chooseBackupFolder),
			cluster.AboutBackupList:   m.forManagers(m.answerList),
			cluster.AboutBackupNow:    m.forManagers(m.backUpNow),
			cluster.AboutBackupTrial:  m.forManagers(m.answerTrial),
		},
	}
}

// Report fills in the fields of h that describe the backups.
func (m *Manager) Report(h *cluster.MachineHealth) {
	m.mu.Lock()
	h.BackupDir = m.folder.Dir
	h.BackupAt = m.newestAt
	h.BackupFails = m.failure
	m.mu.Unlock()

	h.BackupLocal = m.kind.isLocal(h.BackupDir)
}

// OpensWith reports whether a sealing key can decrypt any of this machine's backups.
func (m *Manager) OpensWith(key string) bool { return m.currentFolder().OpensWith(key) }

func (m *Manager) setFolder(f backup.Folder) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.folder = f
}

func (m *Manager) currentFolder() backup.Folder {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.folder
}

// findNewest records the time of the newest backup on disk. Only verified backups have a final name.
func (m *Manager) findNewest() {
	newest, _ := m.currentFolder().Newest() // a folder that cannot be read has none

	m.mu.Lock()
	defer m.mu.Unlock()
	if m.newestAt == 0 && newest.Made != 0 {
		// The disk or share is back, so a backup that is still due is tried at once.
		m.failure = ""
		m.retryAt = time.Time{}
	}
	m.newestAt = newest.Made
}

// newestBackupAndRetryTime returns when the newest backup was made, and the earliest time at which a failed
// backup may be tried again. Each is zero if there is no such backup.
func (m *Manager) newestBackupAndRetryTime() (queue.Moment, time.Time) {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.newestAt, m.retryAt
}

// recordResult records the result of an attempt, and after a failure sets the time for a retry.
func (m *Manager) recordResult(err error, now time.Time) {
	m.findNewest()

	m.mu.Lock()
	defer m.mu.Unlock()
	switch {
	case err == nil:
		m.failure = ""
		m.retryAt = time.Time{}
	case disk.Classify(err) == disk.Full || errors.Is(err, backup.ErrNoSpace):
		m.failure = cluster.BackupNoSpace
		m.retryAt = now.Add(retryDelay)
	default:
		m.failure = cluster.BackupBroke
		m.retryAt = now.Add(retryDelay)
	}
}
