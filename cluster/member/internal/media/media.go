// Package media stores the pictures and films that information screens show. They are too large for
// the log, so the state refers to each by its address, a checksum of its content.
//
// Each member has a [Library], which takes uploads, fetches missing files from other members, drops
// the files that are no longer needed, and serves files to screens. It also tells screens where
// their neighbours are, so that they can fetch from each other.
package media

import (
	"context"
	"log/slog"
	"net"
	"os"
	"path/filepath"
	"slices"
	"sync/atomic"
	"time"

	"okienko/cluster"
	"okienko/cluster/internal/blob"
	"okienko/cluster/member/internal/service"
	"okienko/office/machines"
	"okienko/office/signage"
)

// peerTimeout is how long another member may take to accept a connection, or to answer a quick question.
const peerTimeout = 2 * time.Second

// Config is what a [Library] needs besides its host.
type Config struct {
	Dir           string // the data folder
	FreeSpace     func(dir string) (uint64, error)
	ReservedBytes uint64        // how much of the disk the files must leave free
	Interval      time.Duration // the time between checks
	Log           *slog.Logger

	Role     func() machines.Role                                       // returns this machine's role
	IsMember func(machine string) bool                                  // returns false for a machine that runs only windows
	Dial     func(ctx context.Context, member string) (net.Conn, error) // connects to that member's Library.Serve
}

// Library manages one member's pictures and films.
type Library struct {
	host    service.Host
	cfg     Config
	files   *store
	screens screenList
	copies  *service.CopyCounter[signage.File]

	// withStaff maps the address of each ended file to whether a staff computer had it at the last
	// check (see ended.go). Only a public display checks, and the map is empty while no staff
	// computer answers.
	withStaff atomic.Pointer[map[string]bool]
}

// Open opens the files in the data folder.
func Open(host service.Host, cfg Config) (*Library, error) {
	files, err := openStore(cfg)
	if err != nil {
		return nil, err
	}

	k := &Library{host: host, cfg: cfg, files: files}
	k.withStaff.Store(new(map[string]bool))
	isLeft := func(f signage.File) bool { return k.IsLeftToStaff(f.Sum) }
	k.copies = &service.CopyCounter[signage.File]{
		Host:     host,
		Interval: cfg.Interval,
		Named:    namedFiles,
		Has:      k.Has,
		Left:     isLeft,
	}
	return k, nil
}

// Service returns the library's loops and questions.
func (k *Library) Service() service.Service {
	return service.Service{
		Name:  "media",
		Loops: []func(context.Context){k.sweepFiles, k.fetchFiles, k.leaveEndedFiles, k.copies.Run},
		Questions: map[string]service.Question{
			cluster.AboutUpload:     {Roles: service.Editors, Answer: k.admitUpload},
			aboutNewFile:            {Roles: service.Holders, Answer: k.copyNewFile, MembersOnly: true},
			aboutHeldFiles:          {Roles: service.Holders, Answer: k.answerHeldFiles, MembersOnly: true},
			cluster.AboutNeighbours: {Roles: service.Holders, Answer: k.answerNeighbours},
		},
	}
}

// Files returns the stored files, which backups copy.
func (k *Library) Files() *blob.Store { return k.files.Store }

// Serve sends files to a member, a screen or an editor that requests them on c. The argument peer
// is the role of the other machine.
func (k *Library) Serve(ctx context.Context, c net.Conn, peer machines.Role) {
	if k.holdsFiles() && (peer.Trusted() || peer == machines.Editor) {
		_ = k.files.Serve(ctx, pacedConn{c, ctx, &k.files.sent}, 0) // an interrupted peer retries
	}
}

// Erase removes all pictures and films. It is called when the machine has been removed from the
// office.
func (k *Library) Erase() {
	if err := os.RemoveAll(filepath.Join(k.cfg.Dir, Folder)); err != nil {
		k.cfg.Log.Error("pictures and films are left; delete the folder "+Folder, "error", err)
	}
}

// holdsFiles reports whether this member stores pictures and films. A kiosk does not. A display
// does even in a public place, since the files are there to be shown.
func (k *Library) holdsFiles() bool { return k.cfg.Role().Trusted() }

// otherHolders returns the other members that keep pictures and films, sorted.
func (k *Library) otherHolders() []string {
	all := k.host.Members(func(entry machines.Machine) bool { return entry.Role.Trusted() })
	return slices.DeleteFunc(all, func(id string) bool { return id == k.host.ID() })
}
