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
	"okienko/office/public"
	"okienko/office/queue"
)

// chooser is the purpose for which a time is chosen: a new booking, another time for one
// that is not final, or a move.
type chooser struct {
	service    public.Service
	also       booking.Also
	people     int          // at least one
	path       string       // of the page of times; its form is sent there
	back       string       // path of the page before
	own        booking.View // the token's booking, if any
	lapsedHold queue.Moment // the time of a hold that has run out
}

func (c chooser) isMove() bool { return c.own.Phase == booking.Booked }

// places counts one for each person and service.
func (c chooser) places() int { return c.people * (1 + len(c.also.List())) }

// maxPeople returns how many people all the chosen services take, within the places that one address may have.
func (v *bookingVisit) maxPeople(c chooser) int {
	limit := abuse.PerAddress / (1 + len(c.also.List()))
	for _, s := range v.servicesOf(c.service.ID, c.also) {
		limit = min(limit, s.People)
	}
	return max(1, limit)
}

// hasTooMany reports whether the people are over the office's limit, which does not bind a family that has booked.
func (v *bookingVisit) hasTooMany(c chooser) bool { return !c.isMove() && c.people > v.maxPeople(c) }

// query adds the people and the further services to the names and values of an address.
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

// askedPeople returns the number on the button that was pressed, or else in the address, or else the one so far.
func (v *bookingVisit) askedPeople(soFar int) int {
	if n, err := strconv.Atoi(v.r.Form.Get("people")); err == nil {
		return max(1, n)
	}
	return max(1, soFar)
}

func (v *visit) dateOf(at queue.Moment) calendar.Date {
	return calendar.DateOf(at.Time(), v.zone)
}

// formatMoment returns "Monday, 23 November, 9:40", where a line can break only after the weekday.
func (v *bookingVisit) formatMoment(at queue.Moment) string {
	weekday, rest, _ := strings.Cut(i18n.ShortDate(v.lang, v.local(at))+", "+v.clock(at), " ")
	return weekday + " " + unbroken(rest)
}

// freeDays returns the free times, or answers "not now" and returns false.
func (v *bookingVisit) freeDays(c chooser) ([]booking.Day, bool) {
	if !v.requireMajority() {
		return nil, false
	}
	search := booking.Search{Service: c.service.ID, Also: c.also, People: queue.StoredPeople(c.people)}
	if c.own.Phase != noBooking {
		search.Booking = v.id()
	}
	days, err := v.booker.freeTimes.of(v.ctx, v.booker.office, search)
	if err != nil {
		v.showUnavailable(err)
	}
	if c.isMove() {
		days = withoutTime(days, c.own.At)
	}
	return days, err == nil
}

// freeForOne returns the times that another visitor would be offered.
func (v *bookingVisit) freeForOne(c chooser) ([]booking.Day, error) {
	return v.booker.freeTimes.of(v.ctx, v.booker.office, booking.Search{Service: c.service.ID})
}

func indexOfDate(days []booking.Day, date calendar.Date) int {
	return slices.IndexFunc(days, func(d booking.Day) bool { return d.Date == date })
}

func withoutTime(days []booking.Day, at queue.Moment) (rest []booking.Day) {
	for _, d := range days {
		d.Free = slices.DeleteFunc(slices.Clone(d.Free), func(m queue.Moment) bool { return m == at })
		if len(d.Free) > 0 {
			rest = append(rest, d)
		}
	}
	return rest
}

// timesFrom returns n free times from a moment on, or the last n if there are fewer.
func timesFrom(days []booking.Day, from queue.Moment, n int) []queue.Moment {
	var all []queue.Moment
	for _, d := range days {
		all = append(all, d.Free...)
	}
	first, _ := slices.BinarySearch(all, from)
	end := min(first+n, len(all))
	return all[max(0, end-n):end]
}

// timesNear returns the times to suggest in place of one. Its holder has planned for that day, so the day's own times
// come first: those that follow, and earlier ones if these are too few.
func (v *bookingVisit) timesNear(days []booking.Day, at queue.Moment) []queue.Moment {
	day := indexOfDate(days, v.dateOf(at))
	if day < 0 {
		return timesFrom(days, at, suggestedTimes)
	}
	times := timesFrom(days[day:day+1], at, suggestedTimes)
	later := timesFrom(days[day+1:], at, suggestedTimes-len(times))
	return slices.Concat(times, later)
}

// choose shows the page of times as the address asks for it.
func (v *bookingVisit) choose(c chooser) {
	wrongAlso := v.hasWrongAlso(c)
	if wrongAlso {
		c.also = v.allowedAlso(c.service.ID, c.also)
	}
	tooMany := v.hasTooMany(c)
	if tooMany {
		c.people = v.maxPeople(c)
	}
	days, ok := v.freeDays(c)
	if !ok {
		return
	}
	v.allowBackCache() // going back then shows the form with the same token, which takes no second place
	switch date := v.r.PathValue("date"); {
	case wrongAlso:
		v.showTimes(http.StatusConflict, c, days, timesFocus{refusal: "book.also_refused", why: "book.also_refused_why"})
	case tooMany:
		v.showTimes(http.StatusConflict, c, days, timesFocus{refusal: "book.too_many_people"})
	case date != "":
		v.showDay(c, days, date)
	case c.isMove() && v.r.URL.Query().Has("at"):
		v.askToMove(c, days)
	case c.own.Phase == booking.Held:
		v.showTimes(http.StatusOK, c, days, timesFocus{near: c.own.At})
	case c.own.Displaced && indexOfDate(days, v.dateOf(c.own.At)) >= 0:
		v.showTimes(http.StatusOK, c, days, timesFocus{near: c.own.At})
	default:
		v.showTimes(http.StatusOK, c, days, timesFocus{near: c.lapsedHold})
	}
}

// showDay unfolds a date as it was written in an address.
func (v *bookingVisit) showDay(c chooser, days []booking.Day, written string) {
	switch date, err := calendar.ParseDate(written); {
	case err != nil:
		v.showTimes(http.StatusNotFound, c, days, timesFocus{refusal: "book.no_such_date"})
	case indexOfDate(days, date) < 0:
		begins, _, _ := calendar.Span{To: 1}.On(date, v.zone) // the day's first minute
		v.showTimes(http.StatusOK, c, days, timesFocus{refusal: "book.day_full", near: queue.At(begins)})
	default:
		v.showTimes(http.StatusOK, c, days, timesFocus{day: date})
	}
}

type movePage struct {
	bookingHead
	Action, Current, Chosen string
	Where                   string // on the chosen day
	At                      queue.Moment
}

// askToMove asks whether to move to the time in the address, which a slip of the finger must not do.
func (v *bookingVisit) askToMove(c chooser, days []booking.Day) {
	n, _ := strconv.ParseInt(v.r.URL.Query().Get("at"), 10, 64)
	at := queue.Moment(n)
	isFree := slices.Contains(timesFrom(days, at, 1), at)
	if !isFree {
		v.showTaken(c, at)
		return
	}
	data := movePage{Action: v.link(c.path), Current: v.aboutCurrentTime(c), Chosen: v.formatMoment(at), At: at}
	data.Where = v.whereAlone(v.venueFor(c.service.ID, at))
	p := page{Back: data.Action}
	data.bookingHead, p.Title = v.head("book.move_question", v.namesOf(v.servicesOf(c.service.ID, c.also)))
	data.Pictogram = c.service.Pictogram
	p.Data = data
	v.render(http.StatusOK, "booking_move", p)
}

// showTaken refuses a time, and offers those near it.
func (v *bookingVisit) showTaken(c chooser, at queue.Moment) {
	if days, ok := v.freeDays(c); ok {
		days = withoutTime(days, at) // the reply may be older than the refusal
		v.showTimes(http.StatusConflict, c, days, timesFocus{refusal: "book.taken", near: at})
	}
}

// showDayLimit refuses a time on a day of which the visitor has enough, and offers the other days.
func (v *bookingVisit) showDayLimit(c chooser, at queue.Moment) {
	days, ok := v.freeDays(c)
	if !ok {
		return
	}
	days = slices.DeleteFunc(slices.Clone(days), func(d booking.Day) bool { return d.Date == v.dateOf(at) })
	if len(days) == 0 {
		v.showCallUs("book.call_address")
		return
	}
	v.showTimes(http.StatusTooManyRequests, c, days, timesFocus{refusal: "book.day_limit", why: "book.day_limit_why", near: at})
}

// chosenTime returns the time in the form, or asks for one and returns false.
func (v *bookingVisit) chosenTime(c chooser) (queue.Moment, bool) {
	if at, err := strconv.ParseInt(v.field("at"), 10, 64); err == nil {
		return queue.Moment(at), true
	}
	v.redirect(c.path, c.query()...)
	return 0, false
}

// aboutCurrentTime says whether the booking that is being moved still has its time.
func (v *bookingVisit) aboutCurrentTime(c chooser) string {
	key := "book.current"
	if c.own.Displaced {
		key = "book.current_lost"
	}
	return v.t(key, "When", v.formatMoment(c.own.At))
}
