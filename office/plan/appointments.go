package plan

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"okienko/office/calendar"
)

// OfferID is the short name of an Offer in the office file.
type OfferID string

// Offer defines bookable times: which services residents can book, at which group of desks, and in
// which hours. A service may be in several offers, such as one for the morning and one for the
// afternoon. A zero number means the default, which [Offer.Filled] applies.
type Offer struct {
	ID       OfferID       `json:"id"`
	Services []ServiceID   `json:"services"`
	Desks    []DeskID      `json:"desks,omitempty"` // if empty, every desk that serves one of the services
	Hours    calendar.Week `json:"hours"`           // narrowed by each service's opening hours
	Minutes  int           `json:"minutes"`         // length of a slot

	Places  int `json:"places,omitempty"`  // appointments at once in each department; default 1
	Online  int `json:"online,omitempty"`  // how many of these residents may book themselves, or None; default all
	Notice  int `json:"notice,omitempty"`  // minutes between booking online and the visit, or None; default 30
	Horizon int `json:"horizon,omitempty"` // days ahead; default 30
	WalkIn  int `json:"walk_in,omitempty"` // percent of the desks' time in each hour kept for walk-ins, or None; default 50

	People int `json:"people,omitempty" level:"15"` // the most in one appointment; default MaxPeople

	WhenOpen bool `json:"when_open,omitempty" level:"15"` // in place of Hours: whenever the service is open

	// NoticeDays is how many calendar days ahead the first day that can be booked online is: 1
	// means "from tomorrow". Notice applies as well.
	NoticeDays int `json:"notice_days,omitempty" level:"17"`

	// From is the first day on which Hours, WhenOpen and Minutes apply. Earlier days have the times in
	// Before, or none if that is zero. Use [Offer.On] to get the times of a date.
	From   calendar.Date `json:"from,omitzero" level:"21"`
	Before OfferTimes    `json:"before,omitzero" level:"21"`
}

// OfferTimes is the part of an [Offer] that can change on a date.
type OfferTimes struct {
	Hours    calendar.Week `json:"hours,omitzero"`
	WhenOpen bool          `json:"when_open,omitempty"`
	Minutes  int           `json:"minutes,omitempty"`
}

// Times returns the times that the offer has from its first day on.
func (o *Offer) Times() OfferTimes { return OfferTimes{o.Hours, o.WhenOpen, o.Minutes} }

// ChangesAfter reports whether the offer's first day comes after a date. It is false for the zero
// date, which stands for no day in particular.
func (o *Offer) ChangesAfter(d calendar.Date) bool { return !d.IsZero() && d.Compare(o.From) < 0 }

// On returns the offer with the hours and the length of slots that it has on a date.
func (o Offer) On(d calendar.Date) Offer {
	if o.ChangesAfter(d) {
		o.Hours = o.Before.Hours
		o.WhenOpen = o.Before.WhenOpen
		o.Minutes = cmp.Or(o.Before.Minutes, o.Minutes)
	}
	return o
}

// Absence is a range of days, both inclusive, on which nobody is expected at a desk. It is the
// older form of a [CalendarEntry] with the effect [Away].
type Absence struct {
	Desk DeskID        `json:"desk"`
	From calendar.Date `json:"from"`
	To   calendar.Date `json:"to"`
}

// MaxPeople is the most people that one appointment can be for.
const MaxPeople = 5

// MaxHorizon is the most days ahead that can be booked.
const MaxHorizon = 180

// The defaults of an offer.
const (
	defaultNoticeMinutes = 30
	defaultHorizonDays   = 30
	defaultWalkInPercent = 50
)

// Filled returns the offer with defaults in place of zero values, and zero in place of None. It
// must not be applied twice, since a zero that stood for None would then become the default.
func (o Offer) Filled() Offer {
	o.Places = cmp.Or(o.Places, 1)
	o.Online = max(0, cmp.Or(o.Online, o.Places))
	o.Notice = max(0, cmp.Or(o.Notice, defaultNoticeMinutes))
	o.Horizon = cmp.Or(o.Horizon, defaultHorizonDays)
	o.WalkIn = max(0, cmp.Or(o.WalkIn, defaultWalkInPercent))
	return o
}

// MostPeople returns the largest number of people that one appointment can be for.
func (o Offer) MostPeople() int { return cmp.Or(o.People, MaxPeople) }

// OffersOf returns the offers that include a service, with their defaults filled in.
func (p *Plan) OffersOf(id ServiceID) []Offer {
	var offers []Offer
	for i := range p.Appointments {
		if o := &p.Appointments[i]; contains(o.Services, id) {
			offers = append(offers, o.Filled())
		}
	}
	return offers
}

// BookableHours returns an offer's hours for a service on a date. They may reach beyond the service's opening hours.
func (p *Plan) BookableHours(o Offer, id ServiceID, d calendar.Date) calendar.Span {
	return p.On(d).Bookable(o, id)
}

// UsualWeek returns a service's weekly hours: the hours that the weeks of its building, its
// department and the service itself have in common. It ignores exceptions and calendar entries.
func (p *Plan) UsualWeek(id ServiceID) calendar.Week {
	service, _ := p.Service(id)
	department, _ := p.Department(service.Department)
	return narrowWeek(narrowWeek(p.HoursOf(department.Site).Week, department.Hours), service.Hours)
}

// narrowWeek returns the hours that week and own have in common. A zero own means "no hours of its
// own", and leaves week as it is.
func narrowWeek(week, own calendar.Week) calendar.Week {
	if own != (calendar.Week{}) {
		for day := range week {
			week[day] = week[day].Within(own[day])
		}
	}
	return week
}

// ByDepartment splits an offer into one offer for each department of its services. The parts differ
// only in their Services.
func (p *Plan) ByDepartment(o Offer) []Offer { return Day{plan: p}.ByDepartment(o) }

// ByDepartment is like [Plan.ByDepartment], and quicker if the day is indexed.
func (d Day) ByDepartment(o Offer) (parts []Offer) {
	var departments []DepartmentID
	for _, id := range o.Services {
		department := d.serviceSubject(id).department
		i := slices.Index(departments, department)
		if i < 0 {
			i = len(parts)
			departments = append(departments, department)
			parts = append(parts, o)
			parts[i].Services = nil
		}

		parts[i].Services = append(parts[i].Services, id)
	}
	return parts
}

// Includes reports whether a desk belongs to the offer's group, and serves any of its services.
func (o *Offer) Includes(d *Desk) bool {
	serves := func(id ServiceID) bool { return contains(d.Services, id) }
	return (len(o.Desks) == 0 || contains(o.Desks, d.ID)) && slices.ContainsFunc(o.Services, serves)
}

// Absent reports whether nobody is expected at a desk for the whole of a date.
func (p *Plan) Absent(id DeskID, d calendar.Date) bool { return p.On(d).Absent(id) }

// WebAddress returns the address of the office's web pages, ending in a slash, or "" if it has none.
func (p *Plan) WebAddress() string {
	// The tickets' status page lies at /t/ below that address.
	root, found := strings.CutSuffix(p.StatusPage(), "/t/")
	if !found {
		return ""
	}
	return root + "/"
}

func (c *checker) checkAppointments() {
	indexed := newIndex(c.plan)
	for i, o := range c.plan.Appointments {
		path := fmt.Sprintf("appointments[%d]", i)
		c.checkID(path+".id", "offer", string(o.ID))
		for j, d := range o.Desks {
			c.checkDefined(fmt.Sprintf("%s.desks[%d]", path, j), "desk", string(d), c.deskIDs)
		}

		c.checkOfferedServices(path, o, indexed)
		c.checkOfferTimes(path, o.Times())
		c.checkOfferNumbers(path, o)

		if o.Before != (OfferTimes{}) {
			c.checkOfferTimes(path+".before", o.Before)
			if o.From.IsZero() {
				c.report(path+".from", Missing, "the first day is missing: say from when the new times apply")
			}
		}
	}

	for i, a := range c.plan.Absences {
		path := fmt.Sprintf("absences[%d]", i)
		c.checkDefined(path+".desk", "desk", string(a.Desk), c.deskIDs)
		c.checkDateRange(path, a.From, a.To)
	}
}

func (c *checker) checkOfferedServices(path string, o Offer, indexed *index) {
	if len(o.Services) == 0 {
		c.report(path+".services", NoneListed, "list at least one service that can be booked")
	}

	for j, s := range o.Services {
		at := fmt.Sprintf("%s.services[%d]", path, j)
		c.checkDefined(at, "service", string(s), c.serviceIDs)
		served := slices.ContainsFunc(indexed.of(s).desks, func(i int) bool { return o.Includes(&c.plan.Desks[i]) })
		if c.serviceIDs.has[string(s)] && !served {
			c.report(at, NotAtDesks, "no desk of this offer serves %q: add such a desk, or remove the service", s)
		}
	}
}

func (c *checker) checkOfferTimes(path string, t OfferTimes) {
	c.checkWeek(path+".hours", t.Hours)

	hasHours := t.Hours != (calendar.Week{})
	switch {
	case hasHours && t.WhenOpen:
		c.report(path+".hours", WrongHours, "an offer that follows the opening hours has none of its own")
	case !hasHours && !t.WhenOpen:
		c.report(path+".hours", Missing, "the hours are missing: give at least one day")
	}

	c.checkRange(path+".minutes", t.Minutes, 5, 240, "a slot must be 5 to 240 minutes long")
}

func (c *checker) checkOfferNumbers(path string, o Offer) {
	c.checkRange(path+".places", o.Places, 0, 50, "the places at once must be 1 to 50, or left out for 1")
	c.checkRange(path+".online", o.Online, None, max(1, o.Places), "the places online must be at most the places at once, -1 for none, or left out for all")
	c.checkRange(path+".notice", o.Notice, None, 14*24*60, "the notice must be at most 14 days in minutes, -1 for none, or left out for 30")
	c.checkRange(path+".horizon", o.Horizon, 0, MaxHorizon, "the horizon must be 1 to %d days, or left out for 30", MaxHorizon)
	c.checkRange(path+".notice_days", o.NoticeDays, 0, max(0, o.Filled().Horizon), "the notice in days must be at most the horizon, or left out for none")
	c.checkRange(path+".people", o.People, 0, MaxPeople, "the people in one appointment must be 1 to %d, or left out for the most", MaxPeople)
	c.checkRange(path+".walk_in", o.WalkIn, None, 90, "the share for walk-ins must be 1 to 90 percent, -1 for none, or left out for 50")
}
