package hours

import (
	"slices"
	"testing"
	"time"

	"pgregory.net/rapid"

	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/test/kit/plantest"
	"okienko/test/kit/suite"
)

// The week has a public holiday.
func TestNoticesOfRandomEntriesAreTrueAndWhole(t *testing.T) {
	today := datesIn2027("24.05")[0]
	entries := rapid.Custom(func(t *rapid.T) []entry { return plantest.AnyEntries(t, taxOffice().Plan, today) })
	suite.EachSeed(t, suite.Count(250, 5000), func(seed uint64) {
		a := Audience{Days: taxOffice(), Site: "main"}
		a.Days.Plan.Calendar = entries.Example(int(seed))
		notices := a.Notices(Noon(today).Add(-12 * time.Hour))
		for n := range noticeDays + 1 {
			for _, id := range a.services() {
				if fault := misleads(notices, a.Days.On(today.AddDays(n)), id); fault != "" {
					for _, e := range a.Days.Plan.Calendar {
						t.Log(When(e.When, today, "en"), ": ", Effect(a.Days.Plan, e, "en", In("en")))
					}
					t.Fatalf("seed %d, %s on %v: %s; told: %s", seed, id, today.AddDays(n), fault, toldAt(a.Days, "24.05", 0))
				}
			}
		}
	})
}

// misleads plays a resident who knows the usual day and believes the notices. It returns what she gets wrong.
func misleads(notices []Notice, day plan.Day, id plan.ServiceID) string {
	own, usual, building := day.Service(id), day.Usual().Service(id), day.Site("main")
	hours, tickets, room := usual.Hours, usual.TicketLimit, day.Usual().Place(id).Room
	isFree := !building.Usual.Valid() || building.Holiday != ""
	var ofService []Notice
	notices = slices.Clone(notices) // she takes the notice of fewer days for the exception
	slices.SortStableFunc(notices, func(a, b Notice) int { return b.First.DaysUntil(b.Last) - a.First.DaysUntil(a.Last) })
	for _, n := range notices {
		isDated := n.Kind != OfNewWeek && n.entry == nil && (calendar.Range{From: n.First, To: n.Last}).Has(day.Date)
		if made := n.week[day.Date.Weekday()]; isDated && n.isWeekly() {
			isDated, n.Hours, n.access, n.First, n.Last = made.hasHours && (building.Holiday == "" || !made.hours.Valid()), made.hours, made.access, day.Date, day.Date
		}
		switch {
		case !isDated:
		case n.Services != nil:
			ofService = append(ofService, n)
		case isFree && n.First != n.Last:
			hours = calendar.Span{}
		default:
			hours, ofService = hours.Within(n.Hours), append(ofService, n.Duties...)
		}
	}
	for _, n := range ofService {
		switch {
		case !slices.Contains(n.Services, id), n.First != n.Last && !building.Open && n.Hours.Valid(): // that is for working days
			continue
		case n.Place.Moved:
			room = n.Place.Room
		case !n.onlyAccess && !n.isWeekly() && n.Hours != own.Hours:
			return "she is told " + n.Hours.String() + ", want " + own.Hours.String()
		case !n.onlyAccess:
			hours = n.Hours
		}
		if n.access.differs {
			tickets = n.access.tickets
		}
	}
	switch {
	case own.Why == plan.OutOfSeason: // its tile and its page name its days
	case hours.Outside(own.Hours).Valid():
		return "she expects " + hours.String() + ", but it is open " + own.Hours.String()
	case hours.Within(tickets).Outside(own.Tickets).Valid():
		return "she expects tickets " + hours.Within(tickets).String() + ", but they are given " + own.Tickets.String()
	case own.Hours.Valid() && day.Place(id).Room != "" && room != day.Place(id).Room:
		return "she goes to room " + room + ", want " + day.Place(id).Room
	}
	return ""
}
