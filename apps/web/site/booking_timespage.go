package site

import (
	"net/http"
	"slices"
	"strconv"
	"time"

	"okienko/apps/web/abuse"
	"okienko/internal/text/hourstext"
	"okienko/internal/text/i18n"
	"okienko/office/booking"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/public"
	"okienko/office/queue"
)

const (
	daysPerPage    = 7
	suggestedTimes = 4 // one row on a phone
)

// timesFocus says what the page of times begins with. The zero value suggests the first free times.
type timesFocus struct {
	refusal, why string        // catalogue keys; refusal becomes the heading
	near         queue.Moment  // the suggested times are near this one
	day          calendar.Date // this day is unfolded, and nothing is suggested
}

// timesPage is the data of pages/booking_times.html, on which a resident chooses a time.
type timesPage struct {
	bookingHead
	TimesHeading string // stands above the times if the page's own heading names the services

	Service    public.Service
	Facts      serviceFacts
	Action     string   // where the form is sent
	Why        string   // the catalogue key that explains a refusal
	Halted     bool     // an alert keeps today's times off the page
	Current    string   // describes the present time of the booking that is being moved
	Closure    string   // describes a closure without an end, during which no new times can be promised
	NoBookings []string // the periods in which no new bookings are taken
	Horizon    int      // how many days ahead the services can be booked together

	Secret    booking.BrowserSecret // set only if the URL has no token
	Challenge string                // for the browser's proof of work
	Bits      int                   // how hard that proof is

	People        int
	PeopleOptions []int
	FewerFit      bool // nothing is free for these people and services together, but something is for fewer

	Added, Addable []alsoOption

	Suggested, Days []dayOption
	Earlier, Later  string // links to more days
	From            string // the first of Days, unless this is the first page of days
	WalkInDay       string // today, if the first free time is far off and a ticket can be had now
	MayWalkIn       bool   // a ticket can be had now
	HasTickets      bool   // the kiosk gives tickets on some coming day
}

// dayOption is one day with its free times.
type dayOption struct {
	Label string
	Moved string // the day's location, if that is not the regular one
	Open  bool   // unfolded
	Times []timeOption

	ClosedBefore []string // the working days just before it on which the building is closed
}

// Range returns the day's first and last free time, such as "8:30–15:15", or its only free time.
// Somebody who can come only early or late then need not unfold every day.
func (d dayOption) Range() string {
	first, last := d.Times[0].Label, d.Times[len(d.Times)-1].Label
	if len(d.Times) == 1 {
		return first
	}
	return first + "–" + last
}

type timeOption struct {
	Value queue.Moment
	Label string
	Link  string // for a move: leads to the page that asks for confirmation
}

// showTimes shows a few suggested times above the days, each of which unfolds without another request.
func (req *bookingRequest) showTimes(status int, c chooser, days []booking.Day, focus timesFocus) {
	data := timesPage{
		Service:   c.service,
		Action:    req.link(c.path, c.query()...),
		Why:       focus.why,
		Halted:    req.isTodayHalted(c.service.ID, days),
		People:    c.people,
		MayWalkIn: req.mayWalkIn(c.service),
	}
	data.HasTickets = !c.service.NoTile && !req.isByAppointment(c.service.ID)
	p := page{Back: req.link(c.back)}

	services := req.servicesOf(c.service.ID, c.also)
	data.Horizon = c.service.Horizon
	for _, s := range services {
		data.Horizon = min(data.Horizon, s.Horizon)
		for _, line := range req.bookingClosures(s.ID) {
			if !slices.Contains(data.NoBookings, line) {
				data.NoBookings = append(data.NoBookings, line)
			}
		}
	}

	if req.r.Method == http.MethodPost {
		p.Here = data.Action
	}
	if c.isMove() {
		data.Current = req.aboutCurrentTime(c)
	} else {
		req.addHoldForm(&data, c)
		data.Facts = req.serviceFacts(c.service)
		data.Facts.Bring = req.documentsFor(services)
		p.Scripts = []string{"booking.js"}
	}

	if len(days) == 0 && c.slots() > 1 {
		forOne, err := req.freeForOne(c)
		data.FewerFit = err != nil || len(forOne) > 0
	}
	if len(days) == 0 && !data.FewerFit && data.Facts.NoReturn == "" {
		data.Closure = req.visitOn(req.today().AddDays(c.service.Horizon), services).ClosureWithoutEnd(req.lang, req.name)
	}

	req.listDays(&data, c, days, focus)
	data.bookingHead, p.Title = req.head(data.heading(c, focus), req.namesOf(services))
	if focus.refusal == "" && !c.isMove() { // it is the service's page, which people also open without a wish to book
		data.TimesHeading = data.Heading
		data.Heading = data.Caption
		data.Caption = ""
		p.Title = data.Heading
	}
	data.Pictogram = c.service.Pictogram
	if c.lapsedHold != 0 && focus.refusal == "" {
		data.Notice = req.t("book.lapsed")
	}
	p.Data = data

	// This is the only booking page that a browser may store, and it has no code or contact. Going
	// back then shows the form with the same secret, which makes no second hold.
	req.w.Header().Set("Cache-Control", "private, no-cache")
	req.render(status, "booking_times", p)
}

// heading returns the catalogue key of the page's heading.
func (data *timesPage) heading(c chooser, focus timesFocus) string {
	switch {
	case data.FewerFit && c.slots() > c.people: // there are further services
		return "book.also_full"
	case data.FewerFit:
		return "book.full_together"
	case len(data.Days) == 0:
		return "book.full"
	case focus.refusal != "":
		return focus.refusal
	case data.Current != "":
		return "book.move_heading"
	}
	return "book.time_heading"
}

// addHoldForm adds what the form needs to make a hold: the token, the challenge, and the choices of
// people and further services.
func (req *bookingRequest) addHoldForm(data *timesPage, c chooser) {
	data.Challenge = req.booker.challenger.Challenge(string(req.token), req.booker.office.Now().Time())
	data.Bits = abuse.Bits
	if req.r.PathValue("token") == "" {
		data.Secret = req.secret
	}
	data.Added, data.Addable = req.alsoOptions(c)
	// StoredPeople turns 1 into 0, so no choice is offered where only one person may come.
	for n := range queue.StoredPeople(req.maxPeople(c)) {
		data.PeopleOptions = append(data.PeopleOptions, n+1)
	}
}

// listDays adds one page of days. It begins with the day in focus, or else with the date "from" in the address.
func (req *bookingRequest) listDays(data *timesPage, c chooser, days []booking.Day, focus timesFocus) {
	first := indexOfDate(days, focus.day)
	if first < 0 {
		from, _ := calendar.ParseDate(req.r.URL.Query().Get("from"))
		first = max(0, slices.IndexFunc(days, func(d booking.Day) bool { return !d.Date.Before(from) }))
		if first == 0 { // only the first page suggests times
			data.Suggested = req.byDay(c, req.timesNear(days, focus.near))
			data.WalkInDay = req.walkInDay(c, days)
		}
	}

	end := min(first+daysPerPage, len(days))
	previous := req.today()
	if first > 0 {
		previous = days[first-1].Date
	}
	for _, d := range days[first:end] {
		option := req.byDay(c, d.Free)[0] // the times are all of one day
		option.Open = d.Date == focus.day
		option.ClosedBefore = req.closuresBetween(c.service.ID, previous, d.Date)
		data.Days = append(data.Days, option)
		previous = d.Date
	}
	if first > 0 {
		data.From = days[first].Date.String()
		data.Earlier = req.link(c.path, c.query("from", days[max(0, first-daysPerPage)].Date.String())...)
	}
	if end < len(days) {
		data.Later = req.link(c.path, c.query("from", days[end].Date.String())...)
	}
}

// closuresBetween returns a line for each holiday or other closure of a service's building between
// two dates, so that the list of days skips no working day without a word.
func (req *bookingRequest) closuresBetween(id plan.ServiceID, after, before calendar.Date) (lines []string) {
	for date := after.AddDays(1); date.Before(before); date = date.AddDays(1) {
		day := req.days.On(date)
		building := day.Site(req.siteOf(id))
		service := day.Service(id)
		if !building.Usual.Valid() || building.Open || !service.Usual.Valid() || service.Hours.Valid() {
			continue
		}

		line := i18n.ShortDate(req.lang, hourstext.Noon(date)) + ": " + req.t("kiosk.closed_day")
		if why := req.reasonForHours(building); why != "" {
			line += " (" + why + ")"
		}
		lines = append(lines, line)
	}
	return lines
}

// walkInDay returns today's date if the first free time is more than a day away and a ticket can be
// had now, or else "". Without it, a resident might believe that an urgent matter has to wait for
// days.
func (req *bookingRequest) walkInDay(c chooser, days []booking.Day) string {
	now := req.booker.office.Now()
	if c.isMove() || len(days) == 0 {
		return ""
	}
	firstFree := days[0].Free[0]
	if firstFree.Since(now) <= 24*time.Hour || !req.mayWalkIn(c.service) {
		return ""
	}
	return i18n.ShortDate(req.lang, req.local(now))
}

// mayWalkIn reports whether a ticket can be had now, and would be served.
func (req *bookingRequest) mayWalkIn(s public.Service) bool {
	o, _ := req.offerOf(s.ID)
	hasTickets := !s.NoTile && !req.days.On(req.today()).Service(s.ID).IsByAppointment() // by the plan, since o may lag behind it
	wouldBeServed := !o.Unattended() && o.Risk == "" && !o.Advice.Given()
	return !req.stale && hasTickets && o.Status == public.Open && wouldBeServed
}

// byDay groups sorted times by their days.
func (req *bookingRequest) byDay(c chooser, times []queue.Moment) (days []dayOption) {
	for i, at := range times {
		if i == 0 || req.dateOf(at) != req.dateOf(times[i-1]) {
			days = append(days, req.dayOption(c, at))
		}
		option := timeOption{Value: at, Label: req.clock(at)}
		if c.isMove() {
			option.Link = req.link(c.path, "at", strconv.FormatInt(int64(at), 10))
		}
		day := &days[len(days)-1]
		day.Times = append(day.Times, option)
	}
	return days
}

func (req *bookingRequest) dayOption(c chooser, at queue.Moment) dayOption {
	day := dayOption{Label: i18n.ShortDate(req.lang, req.local(at))}
	if where := req.venueOn(c.service.ID, req.dateOf(at)); where.Moved {
		day.Moved = where.Brief
	}
	return day
}
