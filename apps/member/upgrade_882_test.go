package main

import (
	"context"
	"crypto/sha256"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"okienko/cluster"
	"okienko/cluster/clustertest"
	"okienko/cluster/filecache"
	"okienko/cluster/member"
	"okienko/internal/machine/config"
	"okienko/internal/machine/identity"
	"okienko/office"
	"okienko/office/booking"
	"okienko/office/wire"
)

// Release 0.3.882 (cb8109a6) wrote this sample of a test office on 18 January 2024 by its clock. It is
// never written again. Its snapshots and its backup hold a sealed day, four tickets of the next, an
// appointment with a contact, and a picture. Two more tickets, a visit and a second appointment are
// only in the log and its journal. The folder was copied while its member ran, and lacks only the
// text logs and the disk reserve. As with format1, tests of it are not parallel.
const (
	release882 = "testdata/0.3.882.zip"
	backup882  = "stick/okienko-m-f3cb206a4925d1b6-20240118T100054Z.backup"

	// The SHA-256 of the backup's state and of the picture, as that release computed them.
	state882   = "5adb797ee2fd58a878cda91c0c626dc71262495b155ac283099a14e079785aeb"
	picture882 = "71316941725decf984b10f5c3dd03fe5bd5fefc23961acca911227c51dacfda6"
)

var (
	soonAfter882 = time.Date(2024, time.January, 18, 10, 5, 0, 0, time.UTC)

	appointments882 = []appointment{
		{"033682", time.Date(2024, time.January, 19, 9, 0, 0, 0, time.UTC), "anna@home.example", "601 234 567"},
		{"571833", time.Date(2024, time.January, 19, 9, 10, 0, 0, time.UTC), "", "602 345 678"},
	}
)

type appointment struct {
	code        string
	at          time.Time
	mail, phone string
}

func TestADataFolderOfRelease882Opens(t *testing.T) {
	c := unpack(t, release882)
	c.must("check")
	w := c.goesOnAt(soonAfter882)
	c.hasDays(w, map[string]tickets{"2024-01-17": {3, 2}, "2024-01-18": {7, 1}})
	c.hasAppointments(w, appointments882...)
	c.hasPicture(w, picture882)
}

// If the log's file is lost, the member's journal must bring back what no snapshot has.
func TestAMembersJournalOfRelease882IsReplayed(t *testing.T) {
	c := unpack(t, release882)
	c.noError(os.Truncate(filepath.Join(c.dir, "data", "log.db"), 100))
	w := c.goesOnAt(soonAfter882)
	c.hasDays(w, map[string]tickets{"2024-01-17": {3, 2}, "2024-01-18": {7, 1}})
	c.hasAppointments(w, appointments882...)
}

func TestABackupOfRelease882IsRestored(t *testing.T) {
	old, fresh := unpack(t, release882), newComputer(t, "fresh")
	from := filepath.Join(old.dir, backup882)
	key, err := recoveryKey(filepath.Join(old.dir, "recovery.txt"))
	fresh.noError(err)
	_, state, err := readBackup(from, key)
	fresh.noError(err)
	sum := sha256.New()
	fresh.noError(wire.WriteState(sum, state))
	if fmt.Sprintf("%x", sum.Sum(nil)) != state882 {
		t.Errorf("the backup's state is not read as it was written: %+v", state)
	}

	m, err := config.ReadMachine(fresh.file)
	fresh.noError(err)
	in, err := os.Open(from)
	fresh.noError(err)
	defer in.Close()
	_, _, err = member.Restore(in, member.Restoring{
		Dir: m.Data, Key: key, Machine: fresh.name, Addresses: cluster.Reachable(m.Listen), Now: soonAfter882, Beside: filepath.Dir(from),
	})
	fresh.noError(err)
	w := fresh.goesOnAt(soonAfter882)
	fresh.hasDays(w, map[string]tickets{"2024-01-17": {3, 2}, "2024-01-18": {5, 0}})
	fresh.hasAppointments(w, appointment{code: appointments882[0].code, at: appointments882[0].at}) // no backup has a contact's key
	fresh.hasPicture(w, picture882)
}

// goesOnAt starts the member as "run" does, but in this process and with its clock set, because time
// erases appointments and contacts. It takes one more ticket, and returns a window that has seen it.
func (c *computer) goesOnAt(start time.Time) *clustertest.Window {
	c.t.Helper()
	c.t.Setenv(asProgram, "1") // a child process checks the store
	began := time.Now()
	clock := func() time.Time { return start.Add(time.Since(began)) }
	s, cfg, err := configure(c.file)
	c.noError(err)
	cfg.Clock, cfg.Identity.Clock, cfg.Beacon = clock, clock, false
	ctx, stop := context.WithCancel(context.Background())
	ended := make(chan error)
	go func() { ended <- runConfigured(ctx, s, cfg) }()
	c.t.Cleanup(func() {
		stop()
		c.noError(<-ended)
	})
	w := clustertest.Watch(c.t, cluster.ClientConfig{Identity: s.identity, Members: identity.MembersAsListed(s.machine), Clock: clock})
	next := ask()
	w.Must(next)
	w.Until("the new ticket is there", func(s *office.State) bool { _, there := s.Queue.Ticket(next.Ticket); return there })
	return w
}

func (c *computer) hasAppointments(w *clustertest.Window, want ...appointment) {
	c.t.Helper()
	var got []appointment
	for _, b := range w.State().Bookings.Bookings {
		contacts, err := w.OpenContacts(c.t.Context(), []booking.ID{b.ID})
		c.noError(err)
		got = append(got, appointment{b.Code, b.At.Time().UTC(), contacts[b.ID].Mail, contacts[b.ID].Phone})
	}
	if !slices.Equal(got, want) {
		c.t.Errorf("the appointments are %+v, want %+v", got, want)
	}
}

// hasPicture fetches the picture of the sample's item, as a screen does.
func (c *computer) hasPicture(w *clustertest.Window, sum string) {
	c.t.Helper()
	item, _ := w.State().Signage.Item("poster")
	if item.Live == nil || len(item.Live.Content.Media) != 1 {
		c.t.Fatalf("the item is %+v", item)
	}
	cache, err := filecache.Open(c.t.TempDir(), w.Client)
	c.noError(err)
	picture, err := cache.Fetch(c.t.Context(), item.Live.Content.Media[0].File)
	c.noError(err)
	if fmt.Sprintf("%x", sha256.Sum256(picture)) != sum {
		c.t.Errorf("the picture is %q", picture)
	}
}

func (c *computer) noError(err error) {
	c.t.Helper()
	if err != nil {
		c.t.Fatal(err)
	}
}
