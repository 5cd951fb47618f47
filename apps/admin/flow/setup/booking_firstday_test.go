package setup

import (
	"slices"
	"testing"
	"time"

	"okienko/apps/admin/flow/setup/controls"
	"okienko/apps/admin/flow/setup/forms"
	"okienko/internal/status/feed"
	"okienko/office/booking"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/queue"
)

// secondMonday is the first day of the changes in this file.
var secondMonday = nextMonday.AddDays(7)

// slotsOn returns how many times staff can book for a service on a date.
func (w *manager) slotsOn(id plan.ServiceID, date calendar.Date) int {
	return len(w.office.Bookings.Free(&w.office.Queue, booking.Search{Service: id, ByStaff: booking.ByStaff}, date, morning))
}

func (w *manager) wantSlots(id plan.ServiceID, before, after int) {
	w.t.Helper()
	if a, b := w.slotsOn(id, nextMonday), w.slotsOn(id, secondMonday); a != before || b != after {
		w.t.Fatalf("%s has %d times before the first day and %d on it, want %d and %d", id, a, b, before, after)
	}
}

func withSharedOffer(t *testing.T) *manager {
	w := newManager(t, sharedOffer())
	w.book() // gives the bookings their time zone
	w.wantSlots("id-card", 12, 12)
	return w
}

func TestANewLengthOfVisitWaitsForItsFirstDay(t *testing.T) {
	for button, passports := range map[string]int{"only slot cards": 12, "all slot cards": 4} {
		w := withSharedOffer(t)
		w.spell("services[0].minutes", "45")
		w.press(button)
		w.press(changesID)
		w.wantText("offers", "from today")

		w.press(backID)
		w.write(map[int]string{12: "appointments[1].from", 4: "appointments[0].from"}[passports], "7.12")
		w.press(changesID)
		w.wantText("offers", "from 7.12.2026")
		w.wantText("offers", "45 minutes a visit. Until then")
		w.apply()
		w.wantSlots("id-card", 12, 4)
		w.wantSlots("passport", 12, passports)
	}
}

func TestNewHoursForOneServiceLeaveTheOthersAndTheEarlierDays(t *testing.T) {
	w := withSharedOffer(t)
	w.book(11)
	w.open("appointments")
	if w.hasBlock("who_follows") {
		t.Error("the form asks who follows before anything has changed")
	}
	w.write("appointments[0].from", "7.12")
	w.write("appointments[0].hours.mon", "13-14")
	w.pick("who_follows", "id-card")
	w.press(changesID)
	w.wantText(resultID, "from 7.12.2026")
	if w.hasBlock("outlasting") || w.hasBlock("displaces") {
		t.Error("the appointment before the first day is affected")
	}
	w.apply()
	w.wantSlots("id-card", 11, 4)
	w.wantSlots("passport", 11, 12)
}

func TestALaterEditShowsThePendingChangeAndKeepsIt(t *testing.T) {
	w := withSharedOffer(t)
	w.open("appointments")
	w.write("appointments[0].minutes", "30")
	w.write("appointments[0].from", "7.12")
	w.apply()

	w.open("appointments")
	w.wantText("pending cards", "15 minutes a visit")
	w.write("appointments[0].hours.mon", "9-11")
	w.apply()
	w.wantSlots("id-card", 12, 4)

	w.open("appointments")
	w.write("appointments[0].from", "")
	w.press(changesID)
	w.wantText("offers", "from today")
	w.press(discardID, discardID)

	w.update(feed.Tick{Now: morning.Add(14 * 24 * time.Hour)})
	if got := w.block("appointments[0].from").Value; got != "" || w.hasBlock("pending cards") {
		t.Errorf("on the first day the field shows %q, want nothing pending", got)
	}
}

func TestAFirstDayIsOneDayToCome(t *testing.T) {
	for text, isValid := range map[string]bool{"1.11.2026": false, "7-9.12": false, "soon": false, "23.11.2026": true} {
		w := withSharedOffer(t)
		w.open("appointments")
		w.write("appointments[0].from", text)
		w.blur("appointments[0].from")
		if got := w.block("appointments[0].from"); got.Error.Empty() != isValid || got.Value != text || w.m.draft.Differs() {
			t.Errorf("%q: got the field %+v, want it valid: %t, and the plan as it was", text, got, isValid)
		}
	}
}

func TestASeasonalServiceDisplacesATileOnlyInItsSeason(t *testing.T) {
	for _, isPlacedFirst := range []bool{true, false} {
		w := newManager(t, large(t, 1))
		before := w.base().MenuAt("")
		w.open("services")
		w.press(controls.AddID + "services")
		id := w.addedServicePath()
		w.write(id+".name.pl", "Bon")
		if isPlacedFirst {
			w.pick(id+".offered", onFirstPage)
		}
		w.spell(id+".season", "7.12.2026-18.01.2027")
		w.pick(id+".offered", onFirstPage)
		w.wantInReview("its tile gives way to")
		w.apply()

		for date, isOffered := range map[calendar.Date]bool{nextMonday: false, secondMonday: true, january(25): false} {
			menu := w.office.Queue.Plan.MenuOn("", date)
			isAsBefore := slices.EqualFunc(menu, before, func(a, b plan.MenuItem) bool { return a.Service == b.Service })
			if isAsBefore == isOffered || len(plan.ServicesOf(menu)) != len(plan.ServicesOf(before))+1 {
				t.Errorf("on %v: got the menu %v, want every tile, and the first page as before: %t", date, plan.ServicesOf(menu), !isOffered)
			}
		}
	}
}

// placeOnFirstPage opens a service of the office, and puts its tile on the kiosk's first page.
func (w *manager) placeOnFirstPage(id plan.ServiceID) (path string) {
	w.open("services")
	path = forms.ItemPath("services", slices.IndexFunc(w.draft().Services, func(s plan.Service) bool { return s.ID == id }))
	w.row(path)
	w.pick(path+".offered", onFirstPage)
	return path
}

// giveSeason saves a season of one day in the office's calendar.
func (w *manager) giveSeason(id plan.ServiceID, day calendar.Date) {
	who := plan.Subjects{Services: []plan.ServiceID{id}}
	w.execute(queue.SaveEntry{Entry: plan.CalendarEntry{ID: plan.EntryID(id), What: plan.OfferedOnly, Who: who, When: calendar.Between(day, day)}})
	w.sync()
}

// wantLastTile checks the last service on the kiosk's first page.
func (w *manager) wantLastTile(date calendar.Date, want plan.ServiceID) {
	w.t.Helper()
	menu := w.office.Queue.Plan.MenuOn("", date)
	if got := menu[len(menu)-2].Service; got != want {
		w.t.Fatalf("on %v the first page ends with %s, want %s", date, got, want)
	}
}

func TestATileReturnsAlsoIfTheSeasonIsGivenLater(t *testing.T) {
	w := newManager(t, large(t, 1))
	usual, first, second := w.base().Menu[5].Service, plan.ServicesOf(w.base().Menu[6:])[0], plan.ServicesOf(w.base().Menu[6:])[1]
	path := w.placeOnFirstPage(first)
	if w.hasBlock(path + ".displaces") {
		t.Error("the form asks about a season that the service does not have")
	}
	w.apply()
	w.wantLastTile(nextMonday, first)

	w.giveSeason(first, secondMonday)
	w.wantLastTile(nextMonday, usual)
	w.wantLastTile(secondMonday, first)

	// A second seasonal service takes the same place.
	w.giveSeason(second, january(25))
	w.placeOnFirstPage(second)
	w.wantText("made_room 5", "season")
	w.apply()
	w.wantLastTile(nextMonday, usual)
	w.wantLastTile(secondMonday, first)
	w.wantLastTile(january(25), second)

	w.open("menu")
	if got, want := w.block("tiles").Items[5].Label.Literal, forms.ServiceName(w.base(), usual, w.m.lang); got != want {
		t.Errorf("the preview has the tile %q, want today's, %q", got, want)
	}
	w.wantText("out_of_season 5", "out of season")

	// The usual tile is put back for good.
	w.placeOnFirstPage(usual)
	w.apply()
	w.wantLastTile(january(25), usual)
}

func TestASeasonalTileThatDisplacedNoneCanBeGivenASubstitute(t *testing.T) {
	w := newManager(t, large(t, 1))
	seasonal, substitute := w.base().Menu[5].Service, plan.ServicesOf(w.base().Menu[6:])[0]
	w.giveSeason(seasonal, secondMonday)
	w.pick(w.placeOnFirstPage(seasonal)+".displaces", string(substitute))
	w.apply()
	w.wantLastTile(nextMonday, substitute)
}

func TestTheReviewWarnsOfTimesThatNobodyCouldBook(t *testing.T) {
	w := newManager(t, offering())
	w.book()
	w.open("appointments")
	w.write("appointments[0].minutes", "60")
	w.write("appointments[0].from", "7.12")
	w.press(changesID)
	w.wantText("unbookable cards", "to 0,")

	w.press(backID, "lower_share", changesID)
	if w.hasBlock("unbookable cards") {
		t.Error("the review still warns after the remedy")
	}
	w.apply()
	w.wantSlots("id-card", 12, 3)
}

func (w *manager) addedServicePath() string {
	return forms.ItemPath("services", len(w.draft().Services)-1)
}

func TestAnUnsavedDeskTakesItsDepartmentsRoom(t *testing.T) {
	for name, c := range map[string]struct{ department, itsDesk, typed, want string }{
		"the department names the room": {"7", "", "", "7"},
		"only its desk names the room":  {"", "8", "", "8"},
		"a typed room stays":            {"7", "", "30", "30"},
	} {
		p := town()
		p.Departments[0].Room, p.Desks[0].Room, p.Desks[1].Room = "", "1", "1"
		p.Departments[1].Room, p.Desks[2].Room = c.department, c.itsDesk
		w := newManager(t, p)
		w.open("desks")
		w.press(controls.AddID + "desks")
		if c.typed != "" {
			w.write("desks[4].room", c.typed)
		}
		w.pick("desks[4].department", "tax")
		if got := w.draft().DeskLocation(w.draft().Desks[4]).Room; got != c.want {
			t.Errorf("%s: got the room %q, want %q", name, got, c.want)
		}
	}
}
