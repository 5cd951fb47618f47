package site

import (
	"net/http"
	"slices"
	"strconv"
	"strings"

	"okienko/apps/web/abuse"
	"okienko/internal/text/i18n"
	"okienko/office/booking"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/public"
	"okienko/office/queue"
)

// This file finds the free times and decides which page of times to show. booking_timespage.go
// builds that page.

// chooser describes what a time is being chosen for: a new booking, another time for a booking that
// is not final, or a move of a booked appointment.
type chooser struct {
	service    public.Service
	also       booking.Also // the further services
	people     int          // at least one
	path       string       // of the page of times; its form is sent there
	back       string       // path of the link "Back"; empty for the first page
	own        booking.View // the token's booking, if any
	lapsedHold queue.Moment // the time of a hold that has expired, or zero
}

func (c chooser) isMove() bool { return c.own.Code != "" }

// slots returns the number of slots that the appointment takes: one for each person and service.
func (c chooser) slots() int { return c.people * (1 + len(c.also.List())) }

// maxPeople returns how many people may come together. It is the lowest limit of the chosen
// services, within the slots that one address may take.
func (req *bookingRequest) maxPeople(c chooser) int {
	limit := abuse.PerAddress / (1 + len(c.also.List()))
	for _, s := range req.servicesOf(c.service.ID, c.also) {
		limit = min(limit, s.People)
	}
	return max(1, limit)
}

// hasTooMany reports whether the number of people is over the limit. The limit does not apply to a
// family that is moving its appointment.
func (req *bookingRequest) hasTooMany(c chooser) bool {
	return !c.isMove() && c.people > req.maxPeople(c)
}

// query returns the URL parameters in pairs, which are names and values, with the chooser's people
// and further services added.
func (c chooser) query(pairs ...string) []string {
	if c.isMove() {
		return pairs
	}
	// After a hold even an empty list is written, or the hold's further services would count.
	hasHeld := c.own.Phase == booking.Held || c.lapsedHold != 0
	if also := formatAlso(c.also); also != "" || hasHeld {
		pairs = append(pairs, "also", also)
	}
	return append(pairs, "people", strconv.Itoa(c.people))
}

// askedPeople returns the number of people from the pressed button or the URL, or else soFar. It is
// at least one.
func (req *bookingRequest) askedPeople(soFar int) int {
	if n, err := strconv.Atoi(req.r.Form.Get("people")); err == nil {
		return max(1, n)
	}
	return max(1, soFar)
}

// dateOf returns the date of a moment in the office's time zone.
func (req *request) dateOf(at queue.Moment) calendar.Date {
	return calendar.DateOf(at.Time(), req.zone)
}

// formatMoment returns "Monday, 23 November, 9:40", where a line can break only after the weekday.
func (req *bookingRequest) formatMoment(at queue.Moment) string {
	weekday, rest, _ := strings.Cut(i18n.ShortDate(req.lang, req.local(at))+", "+req.clock(at), " ")
	return weekday + " " + unbroken(rest)
}

// longMoment returns "Monday, 23 November 2026, 9:40".
func (req *bookingRequest) longMoment(at queue.Moment) string {
	return i18n.LongDate(req.lang, req.local(at)) + ", " + req.clock(at)
}

// freeDays returns the days with free times for c, or writes an error page and returns false.
func (req *bookingRequest) freeDays(c chooser) ([]booking.Day, bool) {
	if !req.requireMajority() {
		return nil, false
	}

	search := booking.Search{Service: c.service.ID, Also: c.also, People: queue.StoredPeople(c.people)}
	if c.own.Phase != noBooking {
		search.Booking = req.id()
	}
	days, err := req.booker.freeTimes.get(req.ctx, req.booker.office, search)
	if err != nil {
		req.showUnavailable(err)
	}
	if c.isMove() {
		days = withoutTime(days, c.own.At)
	}
	return days, err == nil
}

// freeForOne returns the times that another visitor, alone and with only the first service, would
// be offered.
func (req *bookingRequest) freeForOne(c chooser) ([]booking.Day, error) {
	return req.booker.freeTimes.get(req.ctx, req.booker.office, booking.Search{Service: c.service.ID})
}

func indexOfDate(days []booking.Day, date calendar.Date) int {
	return slices.IndexFunc(days, func(d booking.Day) bool { return d.Date == date })
}

// withoutTime returns a copy of days without the time at, and without a day that becomes empty.
func withoutTime(days []booking.Day, at queue.Moment) (rest []booking.Day) {
	for _, d := range days {
		d.Free = slices.DeleteFunc(slices.Clone(d.Free), func(m queue.Moment) bool { return m == at })
		if len(d.Free) > 0 {
			rest = append(rest, d)
		}
	}
	return rest
}

// timesFrom returns the first n free times at or after from. If fewer follow, it fills up with the
// times just before.
func timesFrom(days []booking.Day, from queue.Moment, n int) []queue.Moment {
	var all []queue.Moment
	for _, d := range days {
		all = append(all, d.Free...)
	}
	first, _ := slices.BinarySearch(all, from)
	end := min(first+n, len(all))
	return all[max(0, end-n):end]
}

// timesNear returns the times to suggest instead of at. The resident has planned for that day, so
// its times come first: those that follow at, and earlier ones if these are too few.
func (req *bookingRequest) timesNear(days []booking.Day, at queue.Moment) []queue.Moment {
	day := indexOfDate(days, req.dateOf(at))
	if day < 0 {
		return timesFrom(days, at, suggestedTimes)
	}
	times := timesFrom(days[day:day+1], at, suggestedTimes)
	later := timesFrom(days[day+1:], at, suggestedTimes-len(times))
	return slices.Concat(times, later)
}

// choose shows the page of times that the URL asks for. It reduces a choice of people or further
// services that is not allowed, and says so.
func (req *bookingRequest) choose(c chooser) {
	wrongAlso := req.hasWrongAlso(c)
	if wrongAlso {
		c.also = req.allowedAlso(c.service.ID, c.also)
	}
	tooMany := req.hasTooMany(c)
	if tooMany {
		c.people = req.maxPeople(c)
	}

	days, ok := req.freeDays(c)
	if !ok {
		return
	}

	switch date := req.r.PathValue("date"); {
	case wrongAlso:
		req.showTimes(http.StatusConflict, c, days, timesFocus{refusal: "book.also_refused", why: "book.also_refused_why"})
	case tooMany:
		req.showTimes(http.StatusConflict, c, days, timesFocus{refusal: "book.too_many_people"})
	case date != "":
		req.showDay(c, days, date)
	case c.isMove() && req.r.URL.Query().Has("at"):
		req.askToMove(c, days)
	case c.own.Phase == booking.Held || c.own.Displaced:
		req.showTimes(http.StatusOK, c, days, timesFocus{near: c.own.At})
	default:
		req.showTimes(http.StatusOK, c, days, timesFocus{near: c.lapsedHold})
	}
}

// showDay shows the page of times with one day unfolded. written is the date from the URL.
func (req *bookingRequest) showDay(c chooser, days []booking.Day, written string) {
	switch date, err := calendar.ParseDate(written); {
	case err != nil:
		req.showTimes(http.StatusNotFound, c, days, timesFocus{refusal: "book.no_such_date"})
	case indexOfDate(days, date) < 0:
		begins, _, _ := calendar.Span{To: 1}.On(date, req.zone) // the day's first minute
		req.showTimes(http.StatusOK, c, days, timesFocus{refusal: req.whyNoTimes(c, date), near: queue.At(begins)})
	default:
		req.showTimes(http.StatusOK, c, days, timesFocus{day: date})
	}
}

// whyNoTimes returns the catalogue key that says why a date has no free times.
func (req *bookingRequest) whyNoTimes(c chooser, date calendar.Date) string {
	day := req.days.On(date)
	for _, s := range req.servicesOf(c.service.ID, c.also) {
		hasHours := func(offer plan.Offer) bool { return day.Bookable(offer, s.ID).Within(day.Service(s.ID).Hours).Valid() }
		if offers := req.days.Plan.OffersOf(s.ID); len(offers) > 0 && !slices.ContainsFunc(offers, hasHours) {
			return "book.day_not_offered"
		}
	}
	return "book.day_full"
}

// movePage is the data of pages/booking_move.html.
type movePage struct {
	bookingHead
	Action, Current, Chosen string
	Where                   string // on the chosen day
	At                      queue.Moment
}

// askToMove asks for confirmation before moving to the time in the URL, so that a slip of the
// finger moves nothing.
func (req *bookingRequest) askToMove(c chooser, days []booking.Day) {
	n, _ := strconv.ParseInt(req.r.URL.Query().Get("at"), 10, 64)
	at := queue.Moment(n)
	isFree := slices.Contains(timesFrom(days, at, 1), at)
	if !isFree {
		req.showTaken(c, at)
		return
	}

	data := movePage{
		Action:  req.link(c.path),
		Current: req.aboutCurrentTime(c),
		Chosen:  req.formatMoment(at),
		At:      at,
	}
	data.Where = req.whereAlone(req.venueFor(c.service.ID, at))
	p := page{Back: data.Action}
	data.bookingHead, p.Title = req.head("book.move_question", req.namesOf(req.servicesOf(c.service.ID, c.also)))
	data.Pictogram = c.service.Pictogram
	p.Data = data
	req.render(http.StatusOK, "booking_move", p)
}

// showTaken tells the visitor that the time at cannot be booked, and offers times near it.
func (req *bookingRequest) showTaken(c chooser, at queue.Moment) {
	days, ok := req.freeDays(c)
	if !ok {
		return
	}

	days = withoutTime(days, at) // the reply may be older than the refusal
	focus := timesFocus{refusal: "book.taken", near: at}
	if req.dateOf(at) == req.today() && req.isTodayHalted(c.service.ID, days) {
		focus.refusal = "book.halted"
	}
	req.showTimes(http.StatusConflict, c, days, focus)
}

// showDayLimit refuses a time because the visitor's address has its share of that day, and offers
// the other days.
func (req *bookingRequest) showDayLimit(c chooser, at queue.Moment) {
	days, ok := req.freeDays(c)
	if !ok {
		return
	}

	days = slices.DeleteFunc(slices.Clone(days), func(d booking.Day) bool { return d.Date == req.dateOf(at) })
	if len(days) == 0 {
		req.showCallUs("book.call_address")
		return
	}
	req.showTimes(http.StatusTooManyRequests, c, days, timesFocus{refusal: "book.day_limit", why: "book.day_limit_why", near: at})
}

// chosenTime returns the time in the form. If there is none, it redirects to the page of times and
// returns false. Another number of people or another service then keeps the days that were shown.
func (req *bookingRequest) chosenTime(c chooser) (queue.Moment, bool) {
	if at, err := strconv.ParseInt(req.field("at"), 10, 64); err == nil {
		return queue.Moment(at), true
	}

	query := c.query()
	if from, err := calendar.ParseDate(req.field("from")); err == nil && !from.IsZero() {
		query = c.query("from", from.String())
	}
	req.redirect(c.path, query...)
	return 0, false
}

// aboutCurrentTime returns the sentence that names the present time of a booking that is being
// moved, and says whether the office has withdrawn it.
func (req *bookingRequest) aboutCurrentTime(c chooser) string {
	key := "book.current"
	if c.own.Displaced {
		key = "book.current_lost"
	}
	return req.t(key, "When", req.formatMoment(c.own.At))
}
