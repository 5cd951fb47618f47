package changes

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	admin "okienko/apps/admin/flow"
	"okienko/apps/admin/flow/section"
	hall "okienko/apps/hall/flow"
	"okienko/apps/kiosk/kiosktest"
	"okienko/internal/status/feed"
	"okienko/internal/text/calendartext"
	"okienko/internal/text/hourstext"
	"okienko/internal/text/i18n"
	"okienko/internal/ui/page"
	"okienko/office"
	"okienko/office/booking"
	"okienko/office/calendar"
	"okienko/office/officetest"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/test/kit/suite"
)

// The days that are changed and compared. Christmas is among them.
var firstDay = calendar.Date{Year: 2026, Month: time.December, Day: 14}

const comparedDays = 14

func TestEachDayOfTheCalendarIsWhatResidentsGet(t *testing.T) {
	suite.EachSeed(t, suite.Count(2, 10), func(seed uint64) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			o := newTownOfThreeBuildings(t, seed)
			for n := range 12 {
				o.changeSomeDays(n%3 == 2)
			}
			p := o.office.Queue.Plan
			if len(p.Calendar) < 3 {
				t.Fatalf("got %d entries, want at least 3", len(p.Calendar))
			}
			var buildings, services []shownHours
			for i, site := range p.Sites {
				buildings = append(buildings, o.readCalendar("site "+string(site.ID)))
				services = append(services, o.readCalendar("service "+string(p.Services[i].ID)))
			}
			for n := range comparedDays {
				d := firstDay.AddDays(n)
				for i := range p.Sites {
					o.compareBooking(p.Services[i].ID, d, services[i][d])
					o.compareKiosk(i, d, services[i][d])
					o.compareHall(p.Halls[i], d, buildings[i])
				}
			}
		})
	})
}

// newTownOfThreeBuildings puts the first three services into a building each. The third building has a week of
// its own, and so has one of the services.
func newTownOfThreeBuildings(t *testing.T, seed uint64) *town {
	o := &town{t: t, random: rand.New(rand.NewPCG(seed, 0)), office: office.New()}
	p := kiosktest.Plan()
	p.StatusAddress = "https://kolejka.example/t/"
	for i, id := range []plan.SiteID{"wing", "annex"} {
		name := plan.Names{PL: string(id)}
		p.Sites, p.Halls = append(p.Sites, plan.Site{ID: id, Name: name}), append(p.Halls, plan.Hall{ID: plan.HallID(id), Site: id, Name: name})
		p.Kiosks = append(p.Kiosks, plan.Kiosk{ID: plan.KioskID(id), Site: id})
		p.Departments[i+1].Site = id
		for k, desk := range p.Desks {
			if desk.Department == p.Departments[i+1].ID {
				p.Desks[k].Halls = []plan.HallID{plan.HallID(id)}
			}
		}
	}

	narrow := &p.Services[o.random.IntN(3)]
	for day := time.Tuesday; day <= time.Saturday; day++ {
		p.Sites[2].Hours.Week[day], narrow.Hours[day] = calendar.Span{From: 10 * 60, To: 15 * 60}, calendar.Span{From: 12 * 60, To: 17 * 60}
	}
	for _, s := range p.Services[:3] {
		p.Appointments = append(p.Appointments, plan.Offer{ID: plan.OfferID(s.ID), Services: []plan.ServiceID{s.ID}, WhenOpen: true, Minutes: 30, Horizon: 60, WalkIn: plan.None})
	}

	o.office.Machines.Level = office.Level
	o.window = admin.New(admin.Config{Languages: []string{"pl"}, Zone: kiosktest.Zone})
	o.tell(feed.Tick{Now: now}, feed.Contact{Current: true})
	o.do(queue.AdoptPlan{Plan: p})

	zone := booking.ZoneOf(kiosktest.Zone, now)
	zone.Name = p.Zone
	o.do(booking.SetZone{Zone: zone})
	o.press(string(section.Hours))
	return o
}

// pickAny picks one of the first rows of a control, and reports whether the page has it.
func (o *town) pickAny(id string, among int) bool {
	b, found := o.window.Page().Block(id)
	found = found && len(b.Rows) > 0
	if found {
		o.tell(page.Picked{ID: id, Row: b.Rows[o.random.IntN(min(among, len(b.Rows)))].ID})
	}
	return found
}

// changeSomeDays adds, changes or removes an entry. Input for a control that the page lacks does nothing.
func (o *town) changeSomeDays(ofService bool) {
	oneIn := func(n int) bool { return o.random.IntN(n) == 0 }
	o.press("add calendar")
	o.tell(page.Picked{ID: "scope", Row: "office"})
	if ofService {
		o.tell(page.Picked{ID: "scope", Row: "service " + string(o.office.Queue.Plan.Services[o.random.IntN(3)].ID)})
	} else if oneIn(3) {
		o.pickAny("scope", 7)
	}

	from := firstDay.AddDays(o.random.IntN(comparedDays))
	to := from.AddDays(o.random.IntN(2) * o.random.IntN(9))
	o.tell(page.Picked{ID: "month", Row: from.String() + page.RangeSeparator + to.String()})
	switch isOld := oneIn(3) && o.pickAny("entered", 9); {
	case isOld && oneIn(2):
		o.press("remove")
	case isOld:
		o.write("days", calendartext.FormatDate(from)+"-"+calendartext.FormatDate(to))
	default:
		o.tell(page.Chose{ID: "kind", Option: o.random.IntN(3)}) // closed, other hours or away
	}

	o.tell(page.Typed{ID: "day_hours", Text: []string{"7-13", "8-10", "9-18", "8-12, 13-16"}[o.random.IntN(4)]})
	if who, _ := o.window.Page().Block("who"); oneIn(4) || !slices.ContainsFunc(who.Rows, func(r page.Row) bool { return r.On }) {
		o.pickAny("who", 9)
	}
	if oneIn(4) {
		o.tell(page.Picked{ID: "except", Row: "site wing"})
	}
	// Typed hours may still open a service in a closed building, where the form asks nothing.
	o.tell(page.Chose{ID: "shorter", Option: o.random.IntN(2)}, page.Chose{ID: "open_anyway", Option: 1}, page.Chose{ID: "beyond", Option: 1})
	o.tell(page.Chose{ID: "own_week", Option: o.random.IntN(2)}, page.Picked{ID: "access", Row: "=both"})

	for _, button := range []string{"changes", "apply", "back", "cancel"} { // one without an effect is given up
		o.press(button)
	}
}

type shownHours map[calendar.Date]calendar.Span

func (o *town) readCalendar(scope string) shownHours {
	shown := shownHours{}
	o.tell(page.Picked{ID: "scope", Row: scope})
	for _, button := range []string{"this_week", "later"} {
		o.press(button)
		month, _ := o.window.Page().Block("month")
		for _, day := range month.Rows {
			date, _ := calendar.ParseDate(day.ID)
			shown[date] = firstSpan(day.Cells[0].Text.Literal)
		}
	}
	return shown
}

func (o *town) moment(d calendar.Date, t calendar.TimeOfDay) queue.Moment {
	at, _ := o.office.Bookings.Zone.Moment(d, t)
	return at
}

func (o *town) compareBooking(id plan.ServiceID, d calendar.Date, shown calendar.Span) {
	var want []queue.Moment
	for t := shown.From; t < shown.To; t += 30 {
		if shown.Holds(t, t+30) {
			want = append(want, o.moment(d, t))
		}
	}
	if got := o.office.Bookings.Free(&o.office.Queue, booking.Search{Service: id}, d, now); !slices.Equal(got, want) {
		o.t.Errorf("%s on %s: the calendar shows %s; got the free times %v, want %v", id, d, shown, got, want)
	}
}

// officeOn returns the office on a day, as its members open it, with a clerk at each desk that is not absent.
func (o *town) officeOn(d calendar.Date, at queue.Moment) *office.State {
	s := officetest.Copy(o.office)
	if day, opens := queue.PlannedDay(&s.Queue.Plan, d, kiosktest.Zone); opens {
		kiosktest.Do(s, day, o.moment(d, 60))
		for _, desk := range s.Queue.Plan.Desks {
			if !s.Queue.Plan.Absent(desk.ID, d) {
				kiosktest.Do(s, queue.TakeDesk{Desk: desk.ID, Clerk: string(desk.ID)}, at)
			}
		}
	}
	return s
}

// compareKiosk tries to take a ticket for the service of building i, at some time outside a break.
func (o *town) compareKiosk(i int, d calendar.Date, shown calendar.Span) {
	t := []calendar.TimeOfDay{7, 8, 9, 10, 11, 13, 14, 15, 16, 17}[o.random.IntN(10)] * 60
	p, cfg := &o.office.Queue.Plan, kiosktest.Machines()[0].Config
	cfg.Kiosk = p.Kiosks[i].ID
	k := kiosktest.NewKiosk(cfg, o.office)
	k.Office, k.Now = o.officeOn(d, o.moment(d, t)), o.moment(d, t)
	k.Send(feed.Update{State: k.Office, Now: k.Now, Jump: true})
	tile := slices.IndexFunc(p.MenuAt(cfg.Kiosk), func(item plan.MenuItem) bool { return item.Service == p.Services[i].ID })
	k.Touch("tile:" + strconv.Itoa(tile))
	k.Touch("take")
	k.Settle()
	// On a day of duty the kiosk shows only the open matters, so the tile may have been another's.
	isOfService := func(ticket queue.Ticket) bool { return ticket.Service == p.Services[i].ID }
	gotTicket := len(k.Prints) > 0 && slices.ContainsFunc(k.Office.Queue.Tickets, isOfService)
	if gotTicket != shown.Holds(t, t+1) {
		o.t.Errorf("%s on %s at %s: the calendar shows %s; got %d tickets and: %s", p.Services[i].ID, d, t, shown, len(k.Prints), kioskWords(k, "pl"))
	}
}

var ofBuilding = regexp.MustCompile(`: (nie|w dni pracy |wtorki i czwartki )?czynne`)

// compareHall reads a display at night, when it lists the hours, and then the line about the coming week.
func (o *town) compareHall(h plan.Hall, d calendar.Date, shown shownHours) {
	board := func(t calendar.TimeOfDay) (hall.Board, []string) {
		return watchHall(h.ID, o.officeOn(d, o.moment(d, t)), o.moment(d, t))
	}

	atNight, _ := board(2 * 60)
	if got := atNight.Greeting.Week[0].Span; got != calendartext.FormatHours(shown[d]) {
		o.t.Errorf("%s on %s: got %q in the hall, want %s", h.ID, d, got, shown[d])
	}

	week := o.office.Queue.Plan.HoursOf(h.Site).Week
	b, lines := board(14 * 60)
	lines = slices.DeleteFunc(lines, func(l string) bool { return !ofBuilding.MatchString(l) })
	isOnDuty := b.Greeting.Title.Key == "hall.on_duty" // such a hall speaks only of today, as a closed one does
	if b.Scene == hall.Closed || isOnDuty || shown[d] != week[d.Weekday()] {
		return
	}

	for n := 1; n <= 7; n++ {
		if next := d.AddDays(n); shown[next] != week[next.Weekday()] {
			day, what := i18n.DayOfMonth("pl", hourstext.Noon(next)), cmp.Or(calendartext.FormatHours(shown[next]), "nieczynne")
			if !slices.ContainsFunc(lines, func(l string) bool { return strings.Contains(l, plain(day)) && strings.Contains(l, plain(what)) }) {
				o.t.Errorf("%s on %s: got the lines %q, want %s and %s", h.ID, d, lines, day, what)
			}
			return
		}
	}
	if len(lines) > 0 {
		o.t.Errorf("%s on %s: got the lines %q in an ordinary week", h.ID, d, lines)
	}
}

func TestABoardInABrowserNamesTheNextDayOff(t *testing.T) {
	o := newTown(t, 1)
	const line = "Piątek, 27 listopada: nieczynne"
	o.press(string(section.Hours))
	o.write("days", "27.11")
	o.tell(page.Chose{ID: "kind"})
	o.apply()
	for path, want := range map[string]bool{"tv/h1": true, "tv/1": false} {
		if got := readPage(o.site(o.office), path, "pl"); strings.Contains(got, line) != want {
			t.Errorf("%s: want the line: %t, got: %s", path, want, got)
		}
	}
}
