package member_test

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"okienko/cluster/clustertest"
	"okienko/cluster/member"
	"okienko/internal/machine/secrets"
	"okienko/internal/text/contact"
	"okienko/office"
	"okienko/office/audittrail"
	"okienko/office/booking"
	"okienko/office/calendar"
	"okienko/office/machines"
	"okienko/office/officetest"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/test/kit/virtual"
)

func withSurnames(p *plan.Plan) {
	withOffer(p)
	p.Privacy.Surnames = true
	p.Hours.Week[time.Thursday], p.Hours.Week[time.Friday] = p.Hours.Week[time.Monday], p.Hours.Week[time.Monday]
	p.Appointments[0].Hours = p.Hours.Week
	p.Appointments[0].Services = []plan.ServiceID{"id-card", "tax"}
}

// foundNamed founds an office that takes surnames. It also returns its only member.
func foundNamed(t *testing.T) (*booked, *clustertest.Formed) {
	b := &booked{t: t}
	b.clock.set("2026-11-23 12:00")
	first, _ := clustertest.FoundTuned(t, officetest.Plan(withSurnames, officetest.WithPeople), b.tune)
	b.admin = first.Window()
	b.admin.Until("the secret", func(s *office.State) bool { return s.People.Pepper.Shared() && takesBookings(s) })
	return b, first
}

func (b *booked) bookNamed(service plan.ServiceID, daysLater int, c booking.Contact) booking.ID {
	b.t.Helper()
	c.Token = newToken()
	at := b.slot().Add(time.Duration(daysLater) * 24 * time.Hour)
	b.admin.Must(booking.BookByStaff{Booking: c.Token.ID(), Service: service, At: at, Lang: "en", Contact: b.seal(b.admin, c)})
	return c.Token.ID()
}

// wantLooks compares the trail's records of a use, each as "person subject".
func wantLooks(t *testing.T, w *clustertest.Window, use audittrail.ContactUse, want ...string) {
	t.Helper()
	var got []string
	w.Until(fmt.Sprint("the trail has ", want), func(s *office.State) bool {
		got = nil
		for _, e := range s.Queue.Traced {
			if about, is := strings.CutPrefix(e.About, "contact/"+string(use)+"/"); is && use == audittrail.ForSearch {
				got = append(got, e.Person+" "+e.To)
			} else if is {
				got = append(got, e.Person+" "+about)
			}
		}
		return len(got) >= len(want)
	})
	if !slices.Equal(got, want) {
		t.Errorf("%s: got the records %q, want %q", use, got, want)
	}
}

func TestSurnamesFollowRightsAndAreRecorded(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		b, first := foundNamed(t)
		card := b.bookNamed("id-card", 0, booking.Contact{Name: "Nowak", Remark: "plot 12"})
		tax := b.bookNamed("tax", 0, booking.Contact{Name: "Żak-Nowacka"})
		thursday := b.bookNamed("id-card", 1, booking.Contact{Name: "Lis"})
		nextWeek := b.bookNamed("id-card", 5, booking.Contact{Name: "Kot"})
		nameless := b.bookNamed("tax", 5, booking.Contact{Mail: residentMail, Phone: residentPhone})
		ids := []booking.ID{card, tax, thursday, nextWeek, nameless, "unknown"}
		ctx := t.Context()

		g := guarded{b.admin, first.Credentials().Machine, card, secrets.New(first.Keys.Sealing)}
		g.setPIN("zofia")
		if _, err := g.WeekNames(ctx, ids); !refusedWith(err, string(office.NotSignedIn)) {
			t.Errorf("nobody is signed in: %v", err)
		}

		other := g
		other.Window = first.Window()
		other.Until("the PIN", func(s *office.State) bool { _, known := s.People.PIN("zofia"); return known })
		for _, w := range []guarded{other, g} {
			w.signIn("zofia")
			want := map[booking.ID]string{card: "Nowak", tax: "Żak-Nowacka", thursday: "Lis", nextWeek: "Kot"}
			if got, err := w.WeekNames(ctx, ids); err != nil || !maps.Equal(got, want) {
				t.Errorf("the manager sees %v (%v), want %v", got, err, want)
			}
		}

		g.setPIN("jan")
		g.signIn("jan")
		wantOwn := func(got map[booking.ID]string, err error) {
			t.Helper()
			if err != nil || len(got) != 1 || got[tax] != "Żak-Nowacka" {
				t.Errorf("the tax clerk gets %v (%v), want only his department's surname", got, err)
			}
		}
		wantOwn(g.WeekNames(ctx, ids))
		wantOwn(g.NamesToPrint(ctx, ids[:2]))
		wantOwn(g.NamesToPrint(ctx, ids))
		wantOwn(g.SearchContacts(ctx, "NOWA"))

		for _, typed := range []string{"+48 601-234-567", " Resident@home.example"} {
			if got, err := g.SearchContacts(ctx, typed); err != nil || !maps.Equal(got, map[booking.ID]string{nameless: ""}) {
				t.Errorf("%q finds %v (%v)", typed, got, err)
			}
		}
		if _, err := g.SearchContacts(ctx, "n"); !refusedWith(err, contact.ShortSearch) {
			t.Errorf("a search for one letter: %v", err)
		}
		if _, err := g.ResealContact(ctx, card, booking.Contact{Mail: residentMail}); !refusedWith(err, string(office.NoRight)) {
			t.Errorf("he corrects another department's contact: %v", err)
		}

		wantLooks(t, g.Window, audittrail.ForSearch, "jan 2026-11-25 09:30 tax", "jan 2026-11-30 10:15 tax", "jan 2026-11-30 10:15 tax")
		wantLooks(t, g.Window, audittrail.ForPrint, "jan tax/2026-11-25", "jan tax/2026-11-25", "jan tax/2026-11-30")
		wantLooks(t, g.Window, audittrail.ForWeek, "zofia civil/2026-11-23", "zofia tax/2026-11-23", "zofia civil/2026-11-30", "jan tax/2026-11-23")
	})
}

func TestSurnamesOfAWeekAreRecordedOnceAcrossMembers(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		b := startBooked(t, nil, machines.Admin, machines.Desk)
		agreed := b.admin.State().Queue.Plan
		agreed.Revision, agreed.Privacy.Surnames = agreed.Revision+1, true
		b.admin.Must(queue.AdoptPlan{Plan: agreed})
		b.admin.Until("its own member takes surnames", func(s *office.State) bool { return booking.TakesNames(&s.Queue) })
		ids := []booking.ID{b.bookNamed("id-card", 0, booking.Contact{Name: "Nowak"})}
		for _, id := range b.Up() {
			w := b.Window(id)
			w.Until("the booking", func(s *office.State) bool { return s.Bookings.HoldsNames() })
			if got, err := w.WeekNames(t.Context(), ids); err != nil || got[ids[0]] != "Nowak" {
				t.Errorf("%s gives %v (%v)", id, got, err)
			}
		}
		b.admin.Must(booking.Cancel{Booking: ids[0], ByStaff: true})
		b.admin.Until("the surname is erased", func(s *office.State) bool {
			cancelled, _ := s.Bookings.Booking(ids[0])
			return cancelled.Phase == booking.Cancelled && !s.Bookings.HoldsNames()
		})
		wantLooks(t, b.admin, audittrail.ForWeek, " civil/2026-11-23")
	})
}

func TestSurnamesAndRemarksOfAnyCharactersFitTheBox(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		b, _ := foundNamed(t)
		address := strings.Repeat("&", 64) + "@" + strings.Repeat(strings.Repeat("a", 59)+".", 3) + "b.example"
		for _, letter := range []string{"<", `"`, "щ", "𠮷"} {
			want := booking.Contact{Mail: address, Phone: "+123456789012345", Name: strings.Repeat(letter, booking.MaxName), Remark: strings.Repeat(letter, booking.MaxRemark)}
			id := b.bookNamed("id-card", 0, want)
			if got, err := b.admin.OpenContacts(t.Context(), []booking.ID{id}); err != nil || got[id] != want {
				t.Errorf("got %+v (%v), want %+v", got[id], err, want)
			}
		}
	})
}

// BenchmarkSurnames asks a real member over TLS about a week of 500 appointments. A print costs what the day's first
// look at a week does, since both wait for their record.
func BenchmarkSurnames(b *testing.B) {
	var c clock
	c.set("2026-11-23 12:00")
	p := officetest.Plan(withSurnames, func(p *plan.Plan) { p.Appointments[0].Minutes = 5 })
	first, _ := clustertest.FoundTuned(b, p, func(cfg *member.Config) { cfg.Clock, cfg.Rehearsal.OwnTime = c.now, true })
	w, ids := first.Window(), make([]booking.ID, 500)
	w.Until("appointments can be booked", takesBookings)
	zone, monday := w.State().Bookings.Zone, calendar.Date{Year: 2026, Month: time.November, Day: 30}
	for i := range ids {
		token := newToken()
		sealed, err := w.SealContact(b.Context(), booking.Contact{Name: fmt.Sprint("Nowak ", i), Phone: residentPhone, Token: token})
		if err != nil {
			b.Fatal(err)
		}
		at, _ := zone.Moment(monday.AddDays(i/100), calendar.TimeOfDay(9*60+i%100/2*5))
		ids[i] = token.ID()
		w.Must(booking.BookByStaff{Booking: ids[i], Service: p.Appointments[0].Services[i%2], At: at, Contact: sealed})
	}
	run := func(name string, want int, ask func() (map[booking.ID]string, error)) {
		b.Run(name, func(b *testing.B) {
			for b.Loop() {
				if got, err := ask(); err != nil || len(got) != want {
					b.Fatalf("got %d surnames (%v), want %d", len(got), err, want)
				}
			}
		})
	}
	run("week", len(ids), func() (map[booking.ID]string, error) { return w.WeekNames(b.Context(), ids) })
	run("print", len(ids), func() (map[booking.ID]string, error) { return w.NamesToPrint(b.Context(), ids) })
	run("search", 1, func() (map[booking.ID]string, error) { return w.SearchContacts(b.Context(), "nowak 499") })
}
