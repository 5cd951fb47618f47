package setup

import (
	"reflect"
	"strings"
	"testing"
	"time"

	"okienko/apps/admin/flow/displaced"
	"okienko/apps/admin/flow/section"
	"okienko/apps/admin/flow/setup/controls"
	"okienko/internal/status/feed"
	"okienko/internal/text/i18n"
	"okienko/internal/ui/page"
	"okienko/office/booking"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/queue"
)

var nextMonday = calendar.Date{Year: 2026, Month: 11, Day: 30}

// offering is the town with identity cards on offer at its first desk, on Monday mornings.
func offering() plan.Plan {
	p := town()
	p.Appointments = []plan.Offer{{
		ID: "cards", Services: []plan.ServiceID{"id-card"}, Desks: []plan.DeskID{p.Desks[0].ID}, Minutes: 15,
		Hours: calendar.Week{time.Monday: {From: 9 * 60, To: 12 * 60}},
	}}
	return p
}

// book books identity cards on the next Monday, at full hours.
func (w *manager) book(hours ...calendar.TimeOfDay) {
	w.t.Helper()
	zone := booking.ZoneOf(warsaw, morning)
	zone.Name = w.office.Queue.Plan.Zone
	w.execute(booking.SetZone{Zone: zone})
	for _, hour := range hours {
		at, _ := zone.Moment(nextMonday, hour*60)
		contact := booking.Sealed{Key: booking.Digest("key" + hour.String()), Box: []byte("box")}
		w.execute(booking.BookByStaff{Booking: booking.Token(hour.String()).ID(), Service: "id-card", At: at, Lang: "pl", Contact: contact})
	}
	w.sync()
}

func (w *manager) reads(id string) string {
	w.t.Helper()
	b := w.block(id)
	texts := []string{i18n.Localize("en", b.Text)}
	for _, r := range b.Rows {
		texts = append(texts, i18n.Localize("en", r.Text), i18n.Localize("en", r.Detail), i18n.Localize("en", r.End))
		for _, c := range r.Cells {
			texts = append(texts, i18n.Localize("en", c.Text))
		}
	}
	return strings.Join(strings.Fields(strings.Join(texts, " ")), " ")
}

func TestAFirstOfferNeedsOnlyItsService(t *testing.T) {
	withoutWeb := town()
	withoutWeb.StatusAddress = plan.PageToCome // online booking would first need a privacy notice
	w := newManager(t, withoutWeb)
	w.open("appointments")
	w.press(controls.AddID + "appointments")
	w.pick("appointments[0].services", "passport")
	if got := w.reads("room"); !strings.HasPrefix(got, "Monday, 30.11 8:00–16:00, 32 people") {
		t.Errorf("the preview says %q, want 32 people on Monday", got)
	}
	w.apply()
	want := []plan.Offer{{ID: "offer", Services: []plan.ServiceID{"passport"}, WhenOpen: true, Minutes: 15, People: 1}}
	if got := w.office.Queue.Plan.Appointments; !reflect.DeepEqual(got, want) {
		t.Errorf("the office offers %+v, want %+v", got, want)
	}
	if got := w.office.Queue.Plan.Rules.WeightBooked; got != plan.FairWeightBooked {
		t.Errorf("booked tickets weigh %d %%, want %d", got, plan.FairWeightBooked)
	}
}

func TestThePreviewFollowsTheFormAndSaysWhyNobodyFits(t *testing.T) {
	for _, c := range []struct{ field, text, block, want string }{
		{"minutes", "15", "room", "9:00–12:00, 6 people"},
		{"walk_in", "0", "room", "9:00–12:00, 12 people"},
		{"hours.mon", "7-9", "room", "8:00–9:00, 2 people"},
		{"minutes", "60", "no_room", "“Percent kept for walk-ins” to 0,"},
		{"walk_in", "90", "no_room", "“Percent kept for walk-ins” to 75,"},
		{"hours.mon", "16-18", "no_room", "no slot lies within the opening hours"},
	} {
		w := newManager(t, offering())
		w.open("appointments")
		w.press(moreID)
		w.write("appointments[0]."+c.field, c.text)
		if got := w.reads(c.block); !strings.Contains(got, c.want) {
			t.Errorf("with %s %s the preview says %q, want %q", c.field, c.text, got, c.want)
		}
	}
}

func TestAnAbsenceTakesTheDaysOfAnOffer(t *testing.T) {
	p := offering()
	w := newManager(t, p)
	w.addAbsence(0, "24.11-31.12")
	w.open("appointments")
	if got := w.reads("no_room"); !strings.Contains(got, "these desks are absent") {
		t.Errorf("the preview says %q, want that the desks are absent", got)
	}
	w.apply()
	want := []plan.Absence{{Desk: p.Desks[0].ID, From: nextMonday.AddDays(-6), To: nextMonday.AddDays(31)}}
	if got := w.office.Queue.Plan.Absences; !reflect.DeepEqual(got, want) {
		t.Errorf("got the absences %+v, want %+v", got, want)
	}
}

func TestOffersWithoutAWebAddressAreMarked(t *testing.T) {
	p := offering()
	p.StatusAddress = plan.PageToCome
	w := newManager(t, p)
	w.update(section.Open{NavItem: section.Services, Item: "offers"})
	if got := w.reads("appointments"); !strings.Contains(got, "no web address") {
		t.Errorf("got the table %q, want a warning of no web address", got)
	}
	w.open("appointments")
	w.block("lacks_web")
	w.press(moreID)
	w.write("appointments[0].online", "0")
	if _, marked := w.page().Block("lacks_web"); marked {
		t.Error("an offer that only clerks book needs a web address")
	}
}

func TestAnOfferGoesWithItsOnlyDesk(t *testing.T) {
	w := newManager(t, offering())
	w.open("desks")
	w.press(removeID, changesID)
	if got := w.reads(changesTableID); !strings.Contains(got, "Appointments: Dowód osobisty removed") {
		t.Errorf("got the changes %q, want the offer removed", got)
	}
	w.apply()
}

// Each way to a new plan shows the displaced before it sends anything.
func TestNoPlanIsSavedBeforeTheDisplacedAreShown(t *testing.T) {
	shorter := offering()
	shorter.Hours.Week[time.Monday].To = 10 * 60
	for name, change := range map[string]func(*manager){
		"hours": func(w *manager) {
			w.open("week")
			w.write("office.hours.mon", "8-10")
			w.press(changesID)
		},
		"file": func(w *manager) {
			w.update(page.FileChosen{ID: importID, Path: "/office.yaml"})
			w.update(FileRead{Path: "/office.yaml", Plan: shorter})
		},
		"undo": func(w *manager) { w.press(undoID) },
	} {
		t.Run(name, func(t *testing.T) {
			w, longer := newManager(t, shorter), offering()
			longer.Revision++
			w.execute(queue.AdoptPlan{Plan: longer})
			w.book(9, 10, 11)
			change(w)
			if got := w.reads("displaces"); got != "2 appointments will lose their time or move to another address." {
				t.Errorf("got the warning %q, want one about 2 appointments", got)
			}
			w.sent = nil
			w.press(w.page().Buttons[len(w.page().Buttons)-1].ID)
			if got := w.reads("displaced"); len(w.sent) > 0 || !strings.Contains(got, "10:00") || strings.Contains(got, "9:00") {
				t.Fatalf("got the intents %v and the list %q, want none, and 10:00 but not 9:00", w.sent, got)
			}
			w.press(anywayID)
			w.executeSent(0)
			if p := w.office.Queue.Plan; p.Revision != 3 || p.Hours.Week != shorter.Hours.Week || !w.m.AtHome() {
				t.Errorf("got revision %d with %v on the page %s, want revision 3 with the shorter hours on the first page", p.Revision, p.Hours.Week, w.page().Name)
			}
		})
	}
}

func TestContactsAreShownOnRequestAndForgottenWithTheList(t *testing.T) {
	w := newManager(t, offering())
	w.book(11)
	w.open("week")
	w.write("office.hours.mon", "8-11")
	w.press(changesID, applyID, "contacts")
	asked := w.sent[0].(displaced.OpenContacts).Bookings
	w.update(displaced.Contacts{Requested: asked, Found: map[booking.ID]booking.Contact{asked[0]: {Phone: "600100200"}}})
	if got := w.reads("displaced"); !strings.Contains(got, "600100200") {
		t.Errorf("got the list %q, want the telephone number in it", got)
	}
	if contacts := w.block("displaced").Columns[2]; !contacts.Private {
		t.Errorf("Ctrl+C copies the column %+v, want it left out", contacts)
	}
	w.press(backID, applyID)
	if got := w.reads("displaced"); strings.Contains(got, "600100200") {
		t.Errorf("got the list %q when opened again, want no telephone number", got)
	}
}

func TestThoseAlreadyWithoutAPlaceHoldUpNoOtherChange(t *testing.T) {
	w, closed := newManager(t, offering()), offering()
	w.book(9)
	closed.Revision, closed.Hours.Closures = 2, []calendar.Closure{{Date: nextMonday}}
	w.execute(queue.AdoptPlan{Plan: closed})
	w.sync()
	w.open("services")
	w.update(page.Typed{ID: "services[0].minutes", Text: "7"})
	w.press(changesID, applyID)
	if _, sent := w.sent[0].(feed.Send); !sent {
		t.Errorf("got the page %s, want the plan sent", w.page().Name)
	}
}

func TestTheLimitOfPeopleIsSaved(t *testing.T) {
	w := newManager(t, offering())
	w.open("appointments")
	w.press(moreID)
	w.write("appointments[0].people", "6")
	w.blur("appointments[0].people")
	if w.block("appointments[0].people").Error.Empty() {
		t.Error("six people are accepted")
	}
	w.write("appointments[0].people", "2")
	w.apply()
	if w.office.Queue.Plan.Appointments[0].People != 2 {
		t.Errorf("got %+v, want a limit of two", w.office.Queue.Plan.Appointments)
	}
}

func TestTheReviewCountsWhatStandsOutsideShorterOffers(t *testing.T) {
	w := newManager(t, offering())
	w.book(9, 10, 11)
	w.open("appointments")
	w.write("appointments[0].hours.mon", "9-10")
	w.press(changesID)
	if got := w.reads("outlasting"); !strings.Contains(got, "2 appointments") {
		t.Errorf("got the note %q, want one about 2 appointments", got)
	}
	if _, warns := w.page().Block("displaces"); warns {
		t.Error("got a warning of displaced appointments, want none")
	}
}
