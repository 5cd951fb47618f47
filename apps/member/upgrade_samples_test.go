package main

import (
	"bytes"
	"context"
	"crypto/sha256"
	"fmt"
	"os"
	"path/filepath"
	"reflect"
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
	"okienko/office/calendar"
	"okienko/office/history"
	"okienko/office/plan"
	"okienko/office/wire"
	"okienko/test/kit/virtual"
)

// sample is a test office's computer as a release left it. It is never written again. Its folder was
// copied while its member ran, and lacks only the text logs and the disk reserve. Its snapshots and its
// backup hold sealed days, tickets of the next, appointments with contacts, and a picture. More tickets,
// a visit and the last appointment are only in the log and its journal.
type sample struct {
	release   string
	soonAfter time.Time // by the office's clock
	backup    string
	stateSum  string // the SHA-256 of the backup's state, as that release computed it

	days, daysInBackup map[string]tickets // with the one ticket of goesOnAt
	appointments       []appointment
	holders            map[string]holder    // by the appointment's code
	entries            []plan.CalendarEntry // the last is only in the log and its journal
}

type holder struct{ surname, remark string }

type appointment struct {
	code        string
	at          time.Time
	mail, phone string
}

const samplePicture = "71316941725decf984b10f5c3dd03fe5bd5fefc23961acca911227c51dacfda6"

func inJanuary(day, hour, minute int) time.Time {
	return time.Date(2024, time.January, day, hour, minute, 0, 0, time.UTC)
}

func inFebruary(day, hour, minute int) time.Time { return inJanuary(31+day, hour, minute) }

func daysOf(month time.Month, first, last int) calendar.Period {
	return calendar.Between(calendar.Date{Year: 2024, Month: month, Day: first}, calendar.Date{Year: 2024, Month: month, Day: last})
}

var samples = []sample{
	{
		release: "0.3.882", soonAfter: inJanuary(18, 10, 5),
		backup:       "stick/okienko-m-f3cb206a4925d1b6-20240118T100054Z.backup",
		stateSum:     "5adb797ee2fd58a878cda91c0c626dc71262495b155ac283099a14e079785aeb",
		days:         map[string]tickets{"2024-01-17": {3, 2}, "2024-01-18": {7, 1}},
		daysInBackup: map[string]tickets{"2024-01-17": {3, 2}, "2024-01-18": {5, 0}},
		appointments: []appointment{
			{"033682", inJanuary(19, 9, 0), "anna@home.example", "601 234 567"},
			{"571833", inJanuary(19, 9, 10), "", "602 345 678"},
		},
	},
	{ // the same office a week later, at level 13, with days of both releases
		release: "0.3.1467", soonAfter: inJanuary(26, 7, 45),
		backup:       "stick/okienko-m-f3cb206a4925d1b6-20240126T073003Z.backup",
		stateSum:     "dd0033883cc81b86400319f2e13ba9d44dfce8b34948e3dc8afffbbe5dae7880",
		days:         map[string]tickets{"2024-01-17": {3, 2}, "2024-01-18": {6, 1}, "2024-01-19": {2, 1}, "2024-01-26": {5, 1}},
		daysInBackup: map[string]tickets{"2024-01-17": {3, 2}, "2024-01-18": {6, 1}, "2024-01-19": {2, 1}, "2024-01-26": {4, 0}},
		appointments: []appointment{
			{"033682", inJanuary(19, 9, 0), "anna@home.example", "601 234 567"},
			{"571833", inJanuary(19, 9, 10), "", "602 345 678"},
			{"052240", inJanuary(26, 9, 20), "olena@home.example", "603 456 789"},
			{"436059", inJanuary(26, 9, 30), "", "604 567 890"},
		},
	},
	{ // another week later, at level 14; a day and the state hold characters that JSON can write in several ways
		release: "0.3.1811", soonAfter: inFebruary(2, 7, 45),
		backup:       "stick/okienko-m-f3cb206a4925d1b6-20240202T073110Z.backup",
		stateSum:     "5ef7a437ce64ee04c858787e25eb104f57ec6078e55a89e99c0e56a2d3845611",
		days:         map[string]tickets{"2024-01-17": {3, 2}, "2024-01-18": {6, 1}, "2024-01-19": {2, 1}, "2024-01-26": {5, 2}, "2024-02-02": {4, 1}},
		daysInBackup: map[string]tickets{"2024-01-17": {3, 2}, "2024-01-18": {6, 1}, "2024-01-19": {2, 1}, "2024-01-26": {5, 2}, "2024-02-02": {3, 0}},
		appointments: []appointment{
			{"052240", inJanuary(26, 9, 20), "olena@home.example", "603 456 789"},
			{"436059", inJanuary(26, 9, 30), "", "604 567 890"},
			{"220688", inFebruary(2, 9, 40), "jan@home.example", "605 678 901"},
			{"478718", inFebruary(2, 9, 50), "", "606 789 012"},
		},
	},
	{ // another week later, at level 15; a family came early on a day of format 4, and another has booked
		release: "0.3.1981", soonAfter: inFebruary(9, 7, 45),
		backup:   "stick/okienko-m-f3cb206a4925d1b6-20240209T073201Z.backup",
		stateSum: "1c22f307e605ab42f72943327cb84d089d4e19d23b7ad719dc2890de1a6bceeb",
		days: map[string]tickets{
			"2024-01-17": {3, 2}, "2024-01-18": {6, 1}, "2024-01-19": {2, 1}, "2024-01-26": {5, 2}, "2024-02-02": {4, 2}, "2024-02-09": {4, 1},
		},
		daysInBackup: map[string]tickets{
			"2024-01-17": {3, 2}, "2024-01-18": {6, 1}, "2024-01-19": {2, 1}, "2024-01-26": {5, 2}, "2024-02-02": {4, 2}, "2024-02-09": {3, 0},
		},
		appointments: []appointment{
			{"052240", inJanuary(26, 9, 20), "olena@home.example", "603 456 789"},
			{"436059", inJanuary(26, 9, 30), "", "604 567 890"},
			{"220688", inFebruary(2, 9, 40), "jan@home.example", "605 678 901"},
			{"478718", inFebruary(2, 9, 50), "", "606 789 012"},
			{"563502", inFebruary(2, 10, 0), "", "607 890 123"},
			{"522445", inFebruary(9, 9, 0), "ewa@home.example", "608 901 234"},
			{"465939", inFebruary(9, 10, 30), "", "609 012 345"},
		},
	},
	{ // another week later, at level 16; its plan has exceptions, a resting service and an absence
		release: "0.3.2201", soonAfter: inFebruary(16, 7, 45),
		backup:   "stick/okienko-m-f3cb206a4925d1b6-20240216T073100Z.backup",
		stateSum: "8645301934b69f06718be9da4f368b0db56cd177d7ffd3756be85e1886414aed",
		days: map[string]tickets{
			"2024-01-17": {3, 2}, "2024-01-18": {6, 1}, "2024-01-19": {2, 1}, "2024-01-26": {5, 2}, "2024-02-02": {4, 2}, "2024-02-09": {3, 1},
			"2024-02-16": {4, 1},
		},
		daysInBackup: map[string]tickets{
			"2024-01-17": {3, 2}, "2024-01-18": {6, 1}, "2024-01-19": {2, 1}, "2024-01-26": {5, 2}, "2024-02-02": {4, 2}, "2024-02-09": {3, 1},
			"2024-02-16": {3, 0},
		},
		appointments: []appointment{
			{"052240", inJanuary(26, 9, 20), "olena@home.example", "603 456 789"},
			{"436059", inJanuary(26, 9, 30), "", "604 567 890"},
			{"220688", inFebruary(2, 9, 40), "jan@home.example", "605 678 901"},
			{"478718", inFebruary(2, 9, 50), "", "606 789 012"},
			{"563502", inFebruary(2, 10, 0), "", "607 890 123"},
			{"522445", inFebruary(9, 9, 0), "ewa@home.example", "608 901 234"},
			{"465939", inFebruary(9, 10, 30), "", "609 012 345"},
			{"857967", inFebruary(16, 9, 0), "piotr@home.example", "610 123 456"},
			{"195651", inFebruary(16, 10, 30), "", "611 234 567"},
		},
	},
	{ // another week later, at level 17; a ticket was corrected on a day of format 5
		release: "0.3.2745", soonAfter: inFebruary(23, 7, 45),
		backup:   "stick/okienko-m-f3cb206a4925d1b6-20240223T073130Z.backup",
		stateSum: "84a6cd09014ed437efb0be235d3c9c2fed1c78aabdf30edda176d009102f301c",
		days: map[string]tickets{
			"2024-01-17": {3, 2}, "2024-01-18": {6, 1}, "2024-01-19": {2, 1}, "2024-01-26": {5, 2}, "2024-02-02": {4, 2}, "2024-02-09": {3, 1},
			"2024-02-16": {4, 2}, "2024-02-23": {4, 1},
		},
		daysInBackup: map[string]tickets{
			"2024-01-17": {3, 2}, "2024-01-18": {6, 1}, "2024-01-19": {2, 1}, "2024-01-26": {5, 2}, "2024-02-02": {4, 2}, "2024-02-09": {3, 1},
			"2024-02-16": {4, 2}, "2024-02-23": {3, 0},
		},
		appointments: []appointment{
			{"052240", inJanuary(26, 9, 20), "olena@home.example", "603 456 789"},
			{"436059", inJanuary(26, 9, 30), "", "604 567 890"},
			{"220688", inFebruary(2, 9, 40), "jan@home.example", "605 678 901"},
			{"478718", inFebruary(2, 9, 50), "", "606 789 012"},
			{"563502", inFebruary(2, 10, 0), "", "607 890 123"},
			{"522445", inFebruary(9, 9, 0), "ewa@home.example", "608 901 234"},
			{"465939", inFebruary(9, 10, 30), "", "609 012 345"},
			{"857967", inFebruary(16, 9, 0), "piotr@home.example", "610 123 456"},
			{"195651", inFebruary(16, 10, 30), "", "611 234 567"},
			{"400728", inFebruary(23, 9, 0), "maria@home.example", "612 345 678"},
			{"009481", inFebruary(23, 10, 30), "", "613 456 789"},
		},
		holders: map[string]holder{"400728": {"Żółkiewska", "Przyniesie odpis aktu"}, "009481": {"Шевченко", "Z tłumaczem"}},
		entries: []plan.CalendarEntry{
			{
				ID: "training", Version: 1, What: plan.Closed, Who: plan.Subjects{Office: true}, When: daysOf(time.February, 23, 23),
				During: calendar.Span{From: 13 * 60, To: 14 * 60}, Sentence: plan.Names{PL: "Szkolenie"},
			},
			{ID: "leave", Version: 2, What: plan.Away, Who: plan.Subjects{Desks: []plan.DeskID{"desk-1"}}, When: daysOf(time.April, 5, 12), Reason: "Urlop"},
			{
				ID: "short", Version: 3, What: plan.OtherHours, Who: plan.Subjects{Office: true}, When: daysOf(time.March, 29, 29),
				Hours: calendar.Span{From: 8 * 60, To: 13 * 60},
			},
		},
	},
}

// eachSample runs a test on a copy of each sample.
func eachSample(t *testing.T, test func(*testing.T, sample, *computer)) {
	for _, s := range samples {
		t.Run(s.release, func(t *testing.T) {
			virtual.Test(t, func(t *testing.T) { test(t, s, unpack(t, "testdata/"+s.release+".zip")) })
		})
	}
}

func TestADataFolderOfEachReleaseOpens(t *testing.T) {
	eachSample(t, func(t *testing.T, s sample, c *computer) {
		c.must("check")
		w := c.goesOnAt(s.soonAfter)
		c.hasDays(w, s.days)
		c.hasAppointments(w, s.appointments...)
		c.hasHolders(w, s.holders)
		c.hasEntries(w, s.entries)
		c.hasPicture(w, samplePicture)
	})
}

// Members of two releases must seal a day alike, whichever Go has built them.
func TestTheDaysOfEachReleaseAreWrittenByteForByte(t *testing.T) {
	eachSample(t, func(t *testing.T, s sample, c *computer) {
		sealed := c.goesOnAt(s.soonAfter).State().History.Sealed
		if len(sealed) == 0 {
			t.Fatal("got no sealed day, want some")
		}
		for _, seal := range sealed {
			want := c.dayFile(seal)
			day, err := history.Decode(want)
			c.noError(err)
			if got, err := day.Encode(); err != nil || !bytes.Equal(got, want) {
				t.Errorf("got\n%s%v\nwant\n%s", got, err, want)
			}
		}
	})
}

// If the log's file is lost, the member's journal must bring back what no snapshot has.
func TestAMembersJournalOfEachReleaseIsReplayed(t *testing.T) {
	eachSample(t, func(t *testing.T, s sample, c *computer) {
		c.noError(os.Truncate(filepath.Join(c.dir, "data", "log.db"), 100))
		w := c.goesOnAt(s.soonAfter)
		c.hasDays(w, s.days)
		c.hasAppointments(w, s.appointments...)
		c.hasHolders(w, s.holders)
		c.hasEntries(w, s.entries)
	})
}

func TestABackupOfEachReleaseIsRestored(t *testing.T) {
	eachSample(t, func(t *testing.T, s sample, old *computer) {
		fresh, from := newComputer(t, "fresh"), filepath.Join(old.dir, s.backup)
		key, err := readRecoveryKey(filepath.Join(old.dir, "recovery.txt"))
		fresh.noError(err)
		_, state, err := readBackup(from, key)
		fresh.noError(err)
		sum := sha256.New()
		fresh.noError(wire.WriteState(sum, state))
		if fmt.Sprintf("%x", sum.Sum(nil)) != s.stateSum {
			t.Errorf("the backup's state is not read as it was written: %+v", state)
		}

		fresh.restoreAt(s.soonAfter, from, filepath.Join(old.dir, "recovery.txt"))
		w := fresh.goesOnAt(s.soonAfter)
		fresh.hasDays(w, s.daysInBackup)
		var restored []appointment
		for _, a := range s.appointments[:len(s.appointments)-1] {
			restored = append(restored, appointment{code: a.code, at: a.at}) // no backup has a contact's key
		}
		fresh.hasAppointments(w, restored...)
		fresh.hasHolders(w, nil)
		if len(s.entries) > 0 {
			fresh.hasEntries(w, s.entries[:len(s.entries)-1])
		}
		fresh.hasPicture(w, samplePicture)
	})
}

// restoreAt restores a backup as "restore" does, but in this process and at a given time.
func (c *computer) restoreAt(now time.Time, from, keyFile string) {
	c.t.Helper()
	key, err := readRecoveryKey(keyFile)
	c.noError(err)
	m, err := config.ReadMachine(c.file)
	c.noError(err)
	in, err := os.Open(from)
	c.noError(err)
	defer in.Close()

	_, _, err = member.Restore(in, member.Restoring{
		Dir: m.Data, Key: key, Machine: c.name, Addresses: cluster.Reachable(m.Listen), Now: now, Beside: filepath.Dir(from),
		Network: virtual.NetworkOf(c.t),
	})
	c.noError(err)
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
	cfg.Clock = clock
	cfg.Identity.Clock = clock
	cfg.Beacon = false
	cfg.Identity.Network = virtual.NetworkOf(c.t)
	s.identity.Network = cfg.Identity.Network
	s.identity.Clock = clock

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

func (c *computer) hasHolders(w *clustertest.Window, want map[string]holder) {
	c.t.Helper()
	for _, b := range w.State().Bookings.Bookings {
		contacts, err := w.OpenContacts(c.t.Context(), []booking.ID{b.ID})
		c.noError(err)
		got := holder{contacts[b.ID].Name, contacts[b.ID].Remark}
		if got != want[b.Code] {
			c.t.Errorf("the holder of %s is %+v, want %+v", b.Code, got, want[b.Code])
		}
	}
}

func (c *computer) hasEntries(w *clustertest.Window, want []plan.CalendarEntry) {
	c.t.Helper()
	if got := w.State().Queue.Plan.Calendar; !reflect.DeepEqual(got, want) {
		c.t.Errorf("the calendar is %+v, want %+v", got, want)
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
