package member_test

import (
	"crypto/rand"
	"encoding/json"
	"fmt"
	"log/slog"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"okienko/cluster"
	"okienko/cluster/clustertest"
	"okienko/cluster/member"
	"okienko/cluster/vault"
	"okienko/internal/machine/secrets"
	"okienko/internal/mail/mailtest"
	"okienko/internal/text/contact"
	"okienko/office"
	"okienko/office/booking"
	"okienko/office/calendar"
	"okienko/office/machines"
	"okienko/office/officetest"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/test/kit/virtual"
)

const (
	residentMail  = "resident@home.example"
	residentPhone = "601 234 567"
)

// booked is an office that takes appointments, on Monday 23 November 2026 at noon.
type booked struct {
	*clustertest.Office
	t          *testing.T
	clock      clock
	admin, web *clustertest.Window
	taken      int // slots
	outside    *mailtest.Web
}

func withOffer(p *plan.Plan) {
	nineToFive(p)
	p.Appointments = []plan.Offer{{ID: "cards", Services: []plan.ServiceID{"id-card"}, Hours: p.Hours.Week, Minutes: 15, WalkIn: plan.None}}
}

func (b *booked) tune(cfg *member.Config) {
	cfg.Clock = b.clock.now
	cfg.Rehearsal.OwnTime = true
	cfg.Rehearsal.DutyEvery = 20 * time.Millisecond
	cfg.Rehearsal.Messages = b.outside
}

// startBooked starts members in the given roles. They write their log to log, unless that is nil.
func startBooked(t *testing.T, log *slog.Logger, roles ...machines.Role) *booked {
	t.Helper()
	b := &booked{Office: clustertest.PrepareRoles(t, officetest.Plan(withOffer), roles...), t: t, outside: mailtest.StartWeb(t)}
	b.clock.set("2026-11-23 12:00")
	for _, m := range b.Members {
		b.Tune(m.ID, func(cfg *member.Config) { b.tune(cfg); cfg.Log = log })
		b.Start(m.ID)
	}
	b.admin = b.Window()
	b.admin.Until("appointments can be booked", takesBookings)
	b.web = b.Web()
	return b
}

func takesBookings(s *office.State) bool { return s.Bookings.Zone.Name != "" }

var threeAdmins = []machines.Role{machines.Admin, machines.Admin, machines.Admin}

// slot returns the next free time on Wednesday.
func (b *booked) slot() queue.Moment {
	b.taken++
	at, _ := b.admin.State().Bookings.Zone.Moment(calendar.Date{Year: 2026, Month: time.November, Day: 25}, calendar.TimeOfDay(9*60+15*b.taken))
	return at
}

func (b *booked) seal(w *clustertest.Window, c booking.Contact) booking.Sealed {
	b.t.Helper()
	sealed, err := w.SealContact(b.t.Context(), c)
	if err != nil {
		b.t.Fatal(err)
	}
	return sealed
}

func newToken() booking.Token { return booking.Token(rand.Text()) }

// bookAtDesk books for somebody who calls.
func (b *booked) bookAtDesk(w *clustertest.Window, mail string) booking.ID {
	b.t.Helper()
	token := newToken()
	sealed := b.seal(w, booking.Contact{Mail: mail, Phone: residentPhone, Token: token})
	w.Must(booking.BookByStaff{Booking: token.ID(), Service: "id-card", At: b.slot(), Lang: "en", Contact: sealed})
	return token.ID()
}

// bookOnline holds a place and books it.
func (b *booked) bookOnline(c booking.Contact) (booking.ID, error) {
	b.t.Helper()
	c.Token = newToken()
	b.web.Must(booking.Hold{Booking: c.Token.ID(), Service: "id-card", At: b.slot()})
	sealed, err := b.web.SealContact(b.t.Context(), c)
	if err == nil {
		b.web.Must(booking.Book{Booking: c.Token.ID(), Lang: "en", Contact: sealed})
	}
	return c.Token.ID(), err
}

func (b *booked) keyFiles(id string) []string {
	files, _ := filepath.Glob(filepath.Join(b.Dir(id), vault.Folder, "*"))
	return files
}

// untilKeys waits until each of the members has exactly n key files.
func (b *booked) untilKeys(n int, ids ...string) {
	b.t.Helper()
	b.await(fmt.Sprint(ids, " have ", n, " keys"), func() bool {
		return !slices.ContainsFunc(ids, func(id string) bool { return len(b.keyFiles(id)) != n })
	})
}

func (b *booked) await(what string, ok func() bool) {
	b.t.Helper()
	for deadline := time.Now().Add(30 * time.Second); !ok(); time.Sleep(10 * time.Millisecond) {
		if time.Now().After(deadline) {
			b.t.Fatal("waited in vain until", what)
		}
	}
}

// loseKeys restarts a member without its keys to contact data.
func (b *booked) loseKeys(id string) {
	b.t.Helper()
	b.Stop(id)
	if err := os.RemoveAll(filepath.Join(b.Dir(id), vault.Folder)); err != nil {
		b.t.Fatal(err)
	}
	b.Start(id)
}

// wantContacts asks for the contacts of the bookings ask, and expects only those of want to open.
func wantContacts(t *testing.T, w *clustertest.Window, ask []booking.ID, want ...booking.ID) {
	t.Helper()
	all := make(map[booking.ID]booking.Contact)
	for _, id := range want {
		all[id] = booking.Contact{Mail: residentMail, Phone: residentPhone}
	}
	if got, err := w.OpenContacts(t.Context(), ask); err != nil || !maps.Equal(got, all) {
		t.Errorf("shown were %+v (%v), not %+v", got, err, all)
	}
}

func wantFound(t *testing.T, w *clustertest.Window, number string, want ...booking.ID) {
	t.Helper()
	if got, err := w.FindPhone(t.Context(), number); err != nil || !slices.Equal(got, want) {
		t.Errorf("%s finds %v (%v), not %v", number, got, err, want)
	}
}

func TestAContactOpensOnlyForItsBookingAndForStaff(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		b := startBooked(t, nil, machines.Admin)
		id, err := b.bookOnline(booking.Contact{Mail: " resident@Home.example", Phone: "+48601234567"})
		if err != nil {
			t.Fatal(err)
		}
		b.admin.Until("it is booked", func(s *office.State) bool { return len(s.Bookings.Keys()) == 1 })
		first, _ := b.admin.State().Bookings.Booking(id)
		copied := newToken().ID()
		b.admin.Must(booking.BookByStaff{Booking: copied, Service: "id-card", At: b.slot(), Contact: first.Contact})
		wantContacts(t, b.admin, []booking.ID{id, copied, "unknown"}, id)
		wantFound(t, b.admin, "+48 601-234-567", id)
		wantFound(t, b.admin, "601234568")
		door := clustertest.Watch(t, cluster.ClientConfig{Identity: b.Identity("door"), Members: b.Members})
		for name, w := range map[string]*clustertest.Window{"the web": b.web, "a kiosk": door, "a manager's window": b.admin} {
			if _, err := w.OpenContacts(t.Context(), []booking.ID{id}); w != b.admin && !refusedWith(err, "not_allowed") {
				t.Errorf("%s opens a contact: %v", name, err)
			}
			if _, err := w.FindPhone(t.Context(), residentPhone); w != b.admin && !refusedWith(err, "not_allowed") {
				t.Errorf("%s searches for a number: %v", name, err)
			}
			if err := w.Ask(t.Context(), "keys", []string{first.Contact.Key}, nil); !refusedWith(err, "not_allowed") {
				t.Errorf("%s fetches a key: %v", name, err)
			}
		}
		for code, c := range map[string]booking.Contact{contact.WrongMail: {Mail: "resident@"}, contact.WrongPhone: {Phone: "112"}} {
			if _, err := b.bookOnline(c); !refusedWith(err, code) {
				t.Errorf("%+v: %v", c, err)
			}
		}
		if sealed := b.seal(b.web, booking.Contact{Token: newToken()}); !sealed.IsZero() {
			t.Errorf("nothing was sealed as %+v", sealed)
		}
	})
}

// guarded is an office with one booking, in which PINs have come into use and nobody is signed in.
type guarded struct {
	*clustertest.Window
	self    string
	booking booking.ID
	keeper  *secrets.Keyring
}

const staffPIN = "735281"

func startGuarded(t *testing.T) guarded {
	b := &booked{t: t}
	b.clock.set("2026-11-23 12:00")
	first, _ := clustertest.FoundTuned(t, officetest.Plan(withOffer, officetest.WithPeople), b.tune)
	b.admin = first.Window()
	b.admin.Until("the secret", func(s *office.State) bool { return s.People.Pepper.Shared() && takesBookings(s) })
	g := guarded{b.admin, first.Credentials().Machine, b.bookAtDesk(b.admin, residentMail), secrets.New(first.Keys.Sealing)}
	g.setPIN("zofia")
	return g
}

func (g guarded) setPIN(person plan.PersonID) {
	set, _ := g.keeper.SetPIN(person, g.State().People.Pepper, staffPIN)
	g.Must(set)
	g.Until("the PIN", func(s *office.State) bool { _, known := s.People.PIN(person); return known })
}

func (g guarded) signIn(person plan.PersonID) {
	pin, _ := g.State().People.PIN(person)
	proof, _ := g.keeper.SignIn(pin, g.State().People.Pepper, staffPIN, g.self, g.Name())
	g.Must(proof)
}

func TestAContactViewNeedsTheRightAndIsRecorded(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		g := startGuarded(t)
		if _, err := g.OpenContacts(t.Context(), []booking.ID{g.booking}); !refusedWith(err, string(office.NotSignedIn)) {
			t.Errorf("nobody is signed in: %v", err)
		}
		g.signIn("zofia")
		wantContacts(t, g.Window, []booking.ID{g.booking}, g.booking)
		g.Until("the view is recorded", viewedBy(g.self, "zofia"))
	})
}

func TestASearchByTelephoneNeedsTheRightAndIsRecorded(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		g := startGuarded(t)
		if _, err := g.FindPhone(t.Context(), residentPhone); !refusedWith(err, string(office.NotSignedIn)) {
			t.Errorf("nobody is signed in: %v", err)
		}
		g.signIn("zofia")
		wantFound(t, g.Window, residentPhone, g.booking)
		g.Until("the search is recorded", viewedBy(g.self, "zofia"))
		g.setPIN("jan") // of another department
		g.signIn("jan")
		wantFound(t, g.Window, residentPhone)
	})
}

func viewedBy(machine, person string) func(*office.State) bool {
	return func(s *office.State) bool {
		return slices.ContainsFunc(s.Queue.Traced, func(e queue.Traced) bool {
			return e.What == "record_contact_view" && e.Machine == machine && e.Person == person
		})
	}
}

func TestTheWebsLimitsPerContact(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		b := startBooked(t, nil, machines.Admin)
		try := func(c booking.Contact, refused bool) booking.ID {
			t.Helper()
			id, err := b.bookOnline(c)
			if refused != refusedWith(err, contact.TooManyBookings) || !refused && err != nil {
				t.Fatalf("%+v: %v", c, err)
			}
			return id
		}
		first := try(booking.Contact{Mail: residentMail, Phone: residentPhone}, false)
		try(booking.Contact{Mail: "Resident+2@home.example", Phone: "601234567"}, false)
		b.bookAtDesk(b.admin, residentMail)
		try(booking.Contact{Mail: residentMail}, true)
		try(booking.Contact{Phone: residentPhone}, true)
		b.web.Must(booking.Cancel{Booking: first})
		try(booking.Contact{Mail: residentMail}, false)
		b.bookAtDesk(b.admin, residentMail)

		looped := booking.Contact{Mail: "neighbour@home.example"}
		for range 10 {
			b.web.Must(booking.Cancel{Booking: try(looped, false)})
		}
		try(looped, true)
		b.clock.set("2026-11-24 12:01")
		try(looped, false)
	})
}

func TestKeysReachTrustedMembersAndNoKiosk(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		b := startBooked(t, nil, machines.Admin, machines.Desk, machines.Kiosk)
		b.Lead("m3")
		atKiosk := b.Window("m3")
		first := b.bookAtDesk(atKiosk, residentMail)
		if one, two := b.keyFiles("m1"), b.keyFiles("m2"); len(one) != 1 || len(two) != 1 {
			t.Errorf("after the answer there are the keys %v and %v", one, two)
		}
		b.Stop("m2")
		second := b.bookAtDesk(atKiosk, residentMail)
		b.Start("m2")
		b.untilKeys(2, "m1", "m2")
		b.Drop("m1")
		b.await("m2 has flushed the key whose file it shows", func() bool {
			shown, _ := atKiosk.OpenContacts(t.Context(), []booking.ID{second})
			return len(shown) == 1
		})
		wantContacts(t, atKiosk, []booking.ID{first, second}, first, second)
		atKiosk.Until("the view is recorded", viewedBy("window", ""))
		if keys := b.keyFiles("m3"); len(keys) > 0 {
			t.Errorf("the kiosk has %v, want none", keys)
		}
	})
}

func TestAKeyWaitsForItsCommandAndNoLonger(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		b := startBooked(t, nil, machines.Admin)
		b.seal(b.web, booking.Contact{Mail: residentMail, Token: newToken()})
		b.clock.set("2026-11-23 12:10")
		token := newToken()
		sealed := b.seal(b.admin, booking.Contact{Mail: residentMail, Phone: residentPhone, Token: token})
		b.clock.set("2026-11-23 12:20")
		b.untilKeys(1, "m1")
		b.admin.Must(booking.BookByStaff{Booking: token.ID(), Service: "id-card", At: b.slot(), Contact: sealed})
		wantContacts(t, b.admin, []booking.ID{token.ID()}, token.ID())
		b.admin.Must(booking.Cancel{Booking: token.ID(), ByStaff: true})
		b.clock.set("2026-11-23 12:26") // in case it came and went between two checks
		b.untilKeys(0, "m1")
	})
}

// The member's state does not list the key, and the key is older than its grace.
func TestAMemberThatIsBehindKeepsItsKeys(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		b := startBooked(t, nil, threeAdmins...)
		token := newToken()
		sealed := b.seal(b.admin, booking.Contact{Mail: residentMail, Phone: residentPhone, Token: token})
		b.untilKeys(1, "m1", "m2", "m3")
		b.Drop("m3")
		b.admin.Must(booking.BookByStaff{Booking: token.ID(), Service: "id-card", At: b.slot(), Contact: sealed})
		b.clock.set("2026-11-23 14:00")
		b.loseKeys("m1")
		b.untilKeys(1, "m1")
		b.Stop("m2")
		b.loseKeys("m1")
		b.Start("m3")
		wantContacts(t, b.Reaching("m1"), []booking.ID{token.ID()}, token.ID())
	})
}

func TestUnusedKeysAreBounded(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		b := startBooked(t, nil, machines.Admin)
		b.Stop("m1")
		b.seedKeys("m1", 999)
		b.Start("m1")
		one := booking.Contact{Phone: residentPhone, Token: newToken()}
		b.seal(b.web, one)
		if _, err := b.web.SealContact(t.Context(), one); !refusedWith(err, "vault_full") {
			t.Errorf("the web adds a key to a thousand unused ones: %v", err)
		}
		b.seal(b.admin, one)
	})
}

// seedKeys writes new keys into a stopped member's vault, without the time that flushing takes.
func (b *booked) seedKeys(id string, n int) {
	b.t.Helper()
	dir := filepath.Join(b.Dir(id), vault.Folder)
	err := os.MkdirAll(dir, 0o700)
	for ; n > 0 && err == nil; n-- {
		k := vault.NewKey("nobody", b.clock.now())
		text, _ := json.Marshal(k)
		err = os.WriteFile(filepath.Join(dir, k.Name()), text, 0o600)
	}
	if err != nil {
		b.t.Fatal(err)
	}
}

func TestARemovedComputerKeepsNoKeys(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		b := startBooked(t, nil, threeAdmins...)
		b.bookAtDesk(b.admin, residentMail)
		b.untilKeys(1, "m1", "m2", "m3")
		b.admin.Until("it is registered", func(s *office.State) bool { _, known := s.Machines.Machine("m3"); return known })
		b.admin.Must(machines.RevokeMachine{Machine: "m3"})
		b.untilKeys(0, "m3")
	})
}
