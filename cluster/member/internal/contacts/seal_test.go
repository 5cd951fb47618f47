package contacts_test

import (
	"errors"
	"strings"
	"testing"
	"testing/synctest"

	"okienko/cluster"
	"okienko/cluster/member/internal/service"
	"okienko/office"
	"okienko/office/booking"
	"okienko/office/feature"
	"okienko/office/machines"
)

var (
	web   = service.Asker{Machine: "www", Role: machines.Web}
	named = booking.Contact{Mail: contact.Mail, Name: "Nowak", Remark: "plot 12/4", Token: resident}
)

func (h *holder) setConsent(agreed bool, level int) {
	h.Read(func(s *office.State) {
		s.Queue.Plan.Privacy.Surnames, s.Queue.Level, s.Machines.Level = agreed, level, level
	})
}

// give asks for a box, and returns the booking with it, or the code of the refusal.
func (h *holder) give(t *testing.T, from service.Asker, topic string, args any) (b booking.Booking, refusal string) {
	t.Helper()
	var sealed booking.Sealed
	var refused *cluster.RefusedError
	if err := h.Answer(t.Context(), from, topic, args, &sealed); errors.As(err, &refused) {
		return b, refused.Code
	} else if err != nil {
		t.Fatal(err)
	}
	h.Read(func(s *office.State) {
		s.Bookings.Bookings[0].Contact, s.Bookings.Bookings[0].Lost = sealed, false
		b = s.Bookings.Bookings[0]
	})
	return b, ""
}

func (h *holder) reseal(t *testing.T, c booking.Contact) (booking.Booking, string) {
	t.Helper()
	return h.give(t, desk, cluster.AboutResealContact, cluster.CorrectedContact{Booking: resident.ID(), Contact: c})
}

func TestWhoMaySealASurnameOrARemark(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		h := start(t, withBooking(t, ""), "m1")
		for _, c := range []struct {
			from                  service.Asker
			agreed                bool
			level                 int
			name, remark, refusal string
		}{
			{web, true, feature.Surnames, "Nowak", "", ""},
			{desk, true, feature.Surnames, "", "plot", ""},
			{web, true, feature.Surnames, "", "plot", "not_allowed"},
			{web, false, feature.Surnames, "Nowak", "", "no_names"},
			{desk, false, feature.Surnames, "", "plot", "no_names"},
			{desk, true, feature.Surnames - 1, "Nowak", "", "no_names"},
			{web, true, feature.Surnames, strings.Repeat("a", booking.MaxName+1), "", "long_name"},
			{desk, true, feature.Surnames, "", strings.Repeat("a", booking.MaxRemark+1), "long_remark"},
		} {
			h.setConsent(c.agreed, c.level)
			b, refusal := h.give(t, c.from, cluster.AboutSealContact, booking.Contact{Name: c.name, Remark: c.remark, Token: resident})
			box := b.Contact
			if refusal != c.refusal || refusal == "" && (box.CanReach() || box.HasName != (c.name != "") || box.HasRemark != (c.remark != "")) {
				t.Errorf("%+v: got %+v and the refusal %q", c, box, refusal)
			}
		}
		if box := h.seal(t); !box.CanReach() || office.Needs(booking.Book{Contact: box}) >= feature.Surnames {
			t.Errorf("an address alone is sealed as %+v, want a box that older programs know", box)
		}
	})
}

func TestNeitherTheWebNorMailGetsASurname(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		h := start(t, withBooking(t, ""), "m1")
		h.setConsent(true, feature.Surnames)
		b, _ := h.give(t, desk, cluster.AboutSealContact, named)
		if got, _ := h.keys.Contact(b); got.Mail != named.Mail || got.Name+got.Remark != "" {
			t.Errorf("the mailer gets %+v", got)
		}
		for _, topic := range []string{cluster.AboutWeekNames, cluster.AboutNamesToPrint, cluster.AboutSearchContacts, cluster.AboutResealContact} {
			if err := h.Answer(t.Context(), web, topic, nil, nil); !errors.Is(err, service.ErrNotAllowed) {
				t.Errorf("the web asks about %s: got %v, want a refusal", topic, err)
			}
		}
		for typed, want := range map[string]bool{named.Mail: true, named.Name: false, "": false} {
			var got bool
			if err := h.Answer(t.Context(), web, cluster.AboutOwnContact, cluster.OwnContact{Booking: b.ID, Typed: typed}, &got); err != nil || got != want {
				t.Errorf("%q counts as proof: got %t (%v), want %t", typed, got, err, want)
			}
		}
	})
}

func TestACorrectedContactKeepsItsLinkUnlessItsAddressGoes(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		h := start(t, withBooking(t, ""), "m1")
		h.setConsent(true, feature.Surnames)
		type typed = booking.Contact
		const mail, phone = "ola@example.org", "601234567"
		for _, c := range []struct {
			from, to typed
			keeps    bool
		}{
			{typed{Mail: mail}, typed{Mail: "ala@example.org"}, false},
			{typed{Mail: mail}, typed{Phone: phone}, false},
			{typed{Mail: mail}, typed{Mail: "Ola@example.org"}, true},
			{typed{Mail: mail, Name: "Nowk"}, typed{Mail: mail, Name: "Nowak"}, true},
			{typed{Mail: mail, Phone: phone}, typed{Mail: mail, Phone: "601234568"}, true},
			{typed{Phone: phone}, typed{Mail: mail}, true},
		} {
			c.from.Token, c.to.Token = resident, "another"
			before, _ := h.give(t, desk, cluster.AboutSealContact, c.from)
			after, _ := h.reseal(t, c.to)
			got, _ := h.keys.Contact(after)
			if box := after.Contact; (got.Token == resident) != c.keeps || (box.Link == got.Token.ID()) == c.keeps || got.Token == c.to.Token ||
				(box.Proof == before.Contact.Proof) != c.keeps || box.Key == before.Contact.Key {
				t.Errorf("%+v: got %+v in %+v", c, got, box)
			}
		}
		if emptied, refusal := h.reseal(t, booking.Contact{}); !emptied.Contact.IsZero() || refusal != "" {
			t.Errorf("nothing is sealed as %+v (%s)", emptied.Contact, refusal)
		}
		first, _ := h.reseal(t, contact)
		if got, _ := h.keys.Contact(first); got.Mail != contact.Mail || got.Token != "" {
			t.Errorf("a booking without a contact gets %+v, want the address and no token", got)
		}
	})
}

func TestACorrectionWaitsOnlyForAComputerThatMayHaveTheKey(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		o := withBooking(t, "")
		h, other := start(t, o, "m1"), start(t, o, "m2")
		other.CutOff.Store(true)
		for _, c := range []struct {
			lost    bool
			refusal string
		}{{false, "key_away"}, {true, ""}, {false, ""}} { // the last finds the key of the one before
			o.Read(func(s *office.State) { s.Bookings.Bookings[0].Lost = c.lost })
			if _, got := h.reseal(t, contact); got != c.refusal {
				t.Errorf("%+v: got the refusal %q", c, got)
			}
		}
	})
}

func TestWithoutConsentASurnameCanOnlyStayOrGo(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		h := start(t, withBooking(t, ""), "m1")
		for c, want := range map[booking.Contact]string{
			{Phone: "601234567", Name: named.Name, Remark: named.Remark}: "", {Name: named.Name}: "", {Mail: named.Mail}: "",
			{Name: "Kowalska"}: "no_names", {Name: named.Name, Remark: "plot 13"}: "no_names",
		} {
			h.setConsent(true, feature.Surnames)
			h.give(t, desk, cluster.AboutSealContact, named)
			h.setConsent(false, feature.Surnames)
			if _, got := h.reseal(t, c); got != want {
				t.Errorf("%+v: got the refusal %q, want %q", c, got, want)
			}
		}
	})
}
