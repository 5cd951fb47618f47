package calendareditor

import (
	"testing"

	"okienko/office/calendar"
	"okienko/office/plan"
)

func TestTheReviewNamesAddedHoursThatNobodyCanBook(t *testing.T) {
	for _, c := range []struct {
		day         int
		closes      calendar.TimeOfDay
		isOwn, want bool
	}{{1, 18, true, true}, {5, 12, true, true}, {1, 12, true, false}, {1, 18, false, false}} {
		p := town()
		if c.isOwn {
			p.Appointments[0].WhenOpen, p.Appointments[0].Hours = false, p.Hours.Week
		}
		w, d := newManager(t, p), december(c.day)
		e := plan.CalendarEntry{ID: "e", What: plan.OtherHours, Who: plan.Subjects{Office: true}, When: calendar.Between(d, d), Hours: between(8, c.closes)}
		w.m.review(change{to: e, isUndo: true})
		if w.has("own_times") != c.want {
			t.Errorf("%+v: got the review\n%s", c, w.text())
		}
	}
}

func TestTheReviewNamesDaysWithNeitherTicketsNorAppointments(t *testing.T) {
	for day, want := range map[int]bool{1: false, 2: true} {
		p := town()
		p.Appointments[0].WhenOpen, p.Appointments[0].Hours[december(1).Weekday()] = false, between(9, 12)
		w, d := newManager(t, p), december(day)
		w.m.openEntry(plan.CalendarEntry{What: plan.OtherAccess, Who: plan.Subjects{Office: true}, When: calendar.Between(d, d), Access: plan.AppointmentsOnly})
		w.do("changes")
		if w.m.nav.AtHome() || w.has("no_turn") != want {
			t.Errorf("%v: got the review\n%s", d, w.text())
		}
	}
}

func TestTicketsBeforeOpeningLeadToTheirSetting(t *testing.T) {
	w, d := newManager(t, town()), december(1)
	w.m.openEntry(plan.CalendarEntry{What: plan.OtherAccess, Who: plan.Subjects{Office: true}, When: calendar.Between(d, d), Access: plan.BothWays, TicketHours: between(7, 24)})
	w.wantText("Minutes before opening from which kiosks give tickets")
}

func TestTheReviewCountsWhoIsSentElsewhere(t *testing.T) {
	day := calendar.Between(december(1), december(1))
	w := newManager(t, town(withAnnex, func(p *plan.Plan) {
		p.Halls = append(p.Halls, plan.Hall{ID: "annex", Site: "annex", Name: plan.Names{PL: "Annex"}})
		p.Departments[2].Site, p.Desks[3].Halls = "annex", []plan.HallID{"annex"}
	}))
	w.book(1, 2)
	w.m.openEntry(plan.CalendarEntry{What: plan.OtherRoom, When: day, Who: plan.Subjects{Services: []plan.ServiceID{"tax"}}, Room: "44"})
	w.do("changes")
	w.wantText("another room: 1.")
	w.m.openEntry(plan.CalendarEntry{What: plan.Away, When: day, Who: plan.Subjects{Desks: []plan.DeskID{"d3"}}, StandIns: []plan.DeskID{"d4"}})
	w.do("changes")
	if len(w.m.preview.lost) != 1 || w.has("new_room") {
		t.Errorf("got the review\n%s\nwant the one appointment that moves to the annex", w.text())
	}
}

func TestAnAddressIsForServicesAndNotForDesks(t *testing.T) {
	w := newManager(t, town())
	w.book(1, 2)
	e := plan.CalendarEntry{What: plan.OtherRoom, When: calendar.Between(december(1), december(1)), Address: "Polna 7"}
	e.Who = plan.Subjects{Services: []plan.ServiceID{"tax"}}
	w.m.openEntry(e)
	w.do("changes")
	if len(w.m.preview.lost) != 1 {
		t.Errorf("got the review\n%s\nwant the one appointment that moves", w.text())
	}
	e.Who = plan.Subjects{Desks: []plan.DeskID{"d3"}}
	w.m.openEntry(e)
	w.do("changes")
	w.wantText("A single desk has no address")
}

func TestAListThatMayBeOfEitherYearAsksForIt(t *testing.T) {
	for text, want := range map[string]string{"13 February, 4 December": "dates.fault_year", "some day": "dates.fault_days"} {
		w := newManager(t, town())
		w.m.typeDays(text)
		if w.m.form.typed.Period.Days != nil || w.m.form.daysError(w.m.today()).Key != want {
			t.Errorf("%s: got %v and %v, want %s", text, w.m.form.typed, w.m.form.daysError(w.m.today()), want)
		}
	}
}

func TestAClosureWithoutAnEndIsStoredAndEchoedAsSheSaidIt(t *testing.T) {
	const forEver, forNow = "from 1 December permanently", "from 1 December until further notice"
	for steps, echo := range map[string]string{
		"days=od 1.12 na stałe; kind=Closed":                                forEver,
		"days=od 1.12; kind=Closed; end=For good":                           forEver,
		"days=od 1.12 do odwołania; kind=Closed; withdraw_until=4.12":       forNow,
		"days=od 1.12; kind=Closed; end=Until further; withdraw_until=4.12": forNow,
	} {
		w := newManager(t, town())
		w.book(8)
		w.do(steps)
		if english(w.block(daysID).Hint) != echo || w.has(withdrawID) != (echo == forNow) {
			t.Errorf("%s: want %q, and a day of withdrawal only until further notice:\n%s", steps, echo, w.text())
		}
		w.do("changes; apply")
		if len(w.entries()) != 1 || w.entries()[0].IsClosedForGood() != (echo == forEver) {
			t.Errorf("%s: stored %+v, want %q", steps, w.entries(), echo)
		}
	}
}

func TestAClosureWithoutAnEndIsNotSavedUnasked(t *testing.T) {
	w := newManager(t, town())
	w.do("days=od 1.12; kind=Closed; changes")
	if w.m.Page(window).Focus != endID || english(w.block(daysID).Hint) != "from 1 December" {
		t.Errorf("want the question, and an echo that does not answer it:\n%s", w.text())
	}
}

func TestTheReviewSaysFromWhenAnEntryIsAnnounced(t *testing.T) {
	for steps, want := range map[string]string{
		"days=27.11; kind=Closed":                                 "Residents will read:",
		"days=7.12; kind=Closed":                                  "Announced online at once, in the office from 30 November:",
		"days=26-28.12; kind=Closed":                              "Announced online from 27 November, in the office from 21 December:",
		"days=28.12; kind=Closed; who=Kasa":                       "Announced from 21 December:",
		"days=from 28.12; kind=Other; day_hours=9-13; end=For go": "Announced from 14 December:",
	} {
		w := newManager(t, town())
		w.do(steps + "; changes")
		w.wantText(want)
	}
}
