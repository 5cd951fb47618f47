package card

import (
	"cmp"
	"slices"
	"time"

	"okienko/internal/text/calendartext"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/office/booking"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/queue"
)

// The clerk types a day or an hour into the time field, and the card lists free times that suit the
// text. One of them is marked, and is the time that will be booked. There are three sources of
// times:
//   - offeredOn returns the free times of the service's offers, which are the hours set up for
//     appointments. It assumes the visit's usual length and any desk.
//   - fittingOn keeps those offered times at which the visit fits as the form has it.
//   - Bookings.Suggest also looks outside the offers.

// timeSearch is the state of the time field and its suggestions. The marked suggestion is form.at,
// which is zero if there is none.
type timeSearch struct {
	text    string
	isTyped bool
	from    calendar.Date // where a text without a day begins to look
	date    calendar.Date // the typed date, which only the clerk may leave; zero if she has typed none

	typedAt       queue.Moment    // the typed day and hour, free or not; zero if no hour was typed
	clicked       queue.Moment    // where the clerk clicked in the week to begin this card; zero if she did not
	isToTheMinute bool            // she gave the time to the minute, as "14:00" or by a click, and not as "14" or "Friday"
	isConfirmed   bool            // she has accepted the marked time, and gone on to the telephone number
	wasFree       booking.Request // the last request that was seen to be free; see checkSlot

	free       []queue.Moment // the suggestions, all of one day
	dayWarning phrase.Text    // says that the typed day is closed or has no free time; empty otherwise
	key        freeKey        // what the suggestions and the warning were computed for
}

// freeKey is what the suggestions depend on: they are computed again when it changes. It holds the minute, so that they
// soon follow a service that is stopped today.
type freeKey struct {
	request  booking.Request
	text     string
	revision int
	plan     plan.Version
	minute   time.Time
}

// maxSuggestedDays limits the search beyond the offers, which runs for each typed letter.
const maxSuggestedDays = 45

// showsTimes reports whether the suggested times are listed.
func (e *editor) showsTimes() bool {
	return e.focus.id == WhenID && e.form.service != "" && e.isEditable()
}

func (e *editor) dateOf(at queue.Moment) calendar.Date { return e.s.Bookings.Zone.Date(at) }

// offeredOn returns the free times within the offers on a day.
func (e *editor) offeredOn(d calendar.Date) []queue.Moment {
	r := e.request()
	search := booking.Search{Service: r.Service, Also: r.Also, ByStaff: booking.ByStaff, Booking: r.Booking, People: r.People}
	return e.s.Bookings.Free(e.s.Office, search, d, e.s.Now)
}

// fittingOn returns the offered times of a day at which the visit, as the form has it, needs no warning.
func (e *editor) fittingOn(d calendar.Date) []queue.Moment {
	// Checking each time is costly, so a day without any gap of that length is passed over first.
	if len(e.s.Bookings.Suggest(e.s.Office, e.request(), d, e.s.Now)) == 0 {
		return nil
	}
	return slices.DeleteFunc(e.offeredOn(d), func(at queue.Moment) bool {
		r := e.request()
		r.At = at
		warning, refused := e.check(r)
		return warning != "" || refused != nil
	})
}

// firstFree finds the first of the days that has free times that begin within hours, and returns those times. It looks outside the
// offers only if they have none.
func (e *editor) firstFree(days []calendar.Date, hours calendar.Span) []queue.Moment {
	isOutside := func(at queue.Moment) bool {
		begins := e.s.Bookings.Zone.TimeOfDay(at)
		return begins < hours.From || begins >= hours.To
	}
	first := func(days []calendar.Date, on func(calendar.Date) []queue.Moment) []queue.Moment {
		for _, d := range days {
			free := slices.DeleteFunc(on(d), isOutside)
			if len(free) > 0 {
				return free
			}
		}
		return nil
	}

	// offeredOn cannot allow for a typed length, a chosen desk, or a changed number of people in a saved appointment.
	isUsualVisit := e.form.length == "" && e.form.desk == ""
	keepsPeople := e.isNew || e.form.people == e.base.people
	if isUsualVisit && keepsPeople {
		if free := first(e.withinHorizon(days), e.offeredOn); free != nil {
			return free
		}
	}

	// With a typed length, the offered times at which it fits come first, since they need no warning.
	if e.form.length != "" {
		if free := first(e.withinHorizon(days), e.fittingOn); free != nil {
			return free
		}
	}

	return first(days[:min(len(days), maxSuggestedDays)], func(d calendar.Date) []queue.Moment {
		return e.s.Bookings.Suggest(e.s.Office, e.request(), d, e.s.Now)
	})
}

// withinHorizon cuts the days off at the first that lies further ahead than any of the service's offers can be booked.
func (e *editor) withinHorizon(days []calendar.Date) []calendar.Date {
	// An offer's Horizon is how many days ahead it can be booked.
	horizon := -1 // without an offer, not even today is reached
	for _, o := range e.s.Office.Plan.OffersOf(e.form.service) {
		horizon = max(horizon, o.Horizon)
	}
	lastOffered := e.s.Today().AddDays(horizon)
	if i := slices.IndexFunc(days, lastOffered.Before); i >= 0 {
		return days[:i]
	}
	return days
}

func (e *editor) timeQuery() timeQuery { return parseTimeQuery(e.s, e.when.text, e.when.from) }

// findTime chooses the time that suits the text best. "Friday 14" takes the first free time from 14:00 on a Friday.
// "Friday 14:00" takes that very time, free or not. "14:00" alone takes it on the first day that has a free time from
// then on. After a typed date, no other day is chosen.
func (e *editor) findTime() {
	query := e.timeQuery()
	zone := e.s.Bookings.Zone
	e.form.at = 0
	e.when.typedAt = 0
	e.when.isToTheMinute = query.isToTheMinute
	e.when.isConfirmed = false

	// First mark the earliest free time that suits the text.
	days := query.days
	near := e.withinHorizon(days)
	if query.hasHour && len(near) > 0 { // with a typed hour, search only as far as the offers reach
		days = near
	}
	if date := cmp.Or(query.date, e.when.date); !date.IsZero() {
		days = []calendar.Date{date}
	}
	if e.form.service != "" {
		if free := e.firstFree(days, query.hours()); free != nil {
			e.form.at = free[0]
		}
	}

	// If an hour was typed, also work out typedAt, the exact moment that the text names. The switch
	// at the end chooses between that moment and the free time.
	if !query.hasHour || len(query.days) == 0 {
		return
	}
	e.when.typedAt, _ = zone.Moment(query.days[0], query.hour)
	// If the typed time is past, the next suitable day is meant: "Friday 9", typed on Friday at noon, is in a week.
	if e.when.typedAt < e.s.Now && len(query.days) > 1 && query.date.IsZero() {
		e.when.typedAt, _ = zone.Moment(query.days[1], query.hour)
	}

	switch {
	case e.form.at == 0, query.isToTheMinute && query.hasDay: // nothing is free, or she typed "Friday 14:00"
		e.form.at = e.when.typedAt
	case query.isToTheMinute: // "14:00" alone, on the day that was found
		e.form.at, _ = zone.Moment(e.dateOf(e.form.at), query.hour)
	case e.when.typedAt > e.form.at: // "14", typed at 14:05, has found a time today, so tomorrow's 14:00 is not meant
		e.when.typedAt = 0
	}
}

// refitTime moves a new appointment to the next free time if its changed length no longer fits. A time that the clerk has
// named or confirmed stays.
func (e *editor) refitTime() {
	hasChosenTime := e.when.isToTheMinute || e.when.isConfirmed
	if e.isNew && !hasChosenTime && !e.isFree() {
		e.takeNextFree()
	}
}

// takeNextFree moves the form to the next free time of the same day or, unless the clerk has typed that
// date, of a later day.
func (e *editor) takeNextFree() {
	days := daysFrom(e.s, e.dateOf(e.form.at))

	// Look for a later time on the same day (days[:1]) first, and then at the following days.
	free := slices.DeleteFunc(e.firstFree(days[:1], fromHour(0)), func(at queue.Moment) bool { return at <= e.form.at })
	if len(free) == 0 && days[0] != e.when.date {
		free = e.firstFree(days[1:], fromHour(0))
	}
	if len(free) > 0 {
		e.form.at = free[0]
	}
}

// refreshTimes notes whether the form's time is free, and brings the suggestions up to date.
func (e *editor) refreshTimes() {
	if !e.isEditable() || e.form.service == "" {
		return
	}

	// checkSlot compares the form with wasFree, to notice that somebody has taken the time since.
	if !e.IsUntouched() && e.isFree() {
		e.when.wasFree = e.request()
	}

	if e.focus.id != WhenID {
		return
	}
	key := freeKey{
		request:  e.request(),
		text:     e.when.text,
		revision: e.s.Bookings.Revision,
		plan:     e.s.Office.Plan.Version(),
		minute:   e.s.Now.Time().Truncate(time.Minute),
	}
	if key == e.when.key {
		return
	}

	query := e.timeQuery()
	e.when.key = key
	e.when.free = e.suggestions(query.hour)
	e.when.dayWarning = e.whyNotTypedDay(query)
}

// suggestions returns the free times of the chosen day from an hour on, or else its earlier ones, or
// else all free times of the next day that has any. It returns none without a marked time
// or a typed date.
func (e *editor) suggestions(hour calendar.TimeOfDay) []queue.Moment {
	if e.form.at == 0 && e.when.date.IsZero() {
		return nil
	}

	days := daysFrom(e.s, e.chosenDay())
	for _, from := range []calendar.TimeOfDay{hour, 0} {
		if free := e.firstFree(days[:1], fromHour(from)); free != nil {
			return free
		}
	}
	return e.firstFree(days[1:], fromHour(0))
}

// listedTimes returns the suggestions with the marked and the typed time, in order. Without contact to the office it
// returns none, because the clerk would read out times that may be gone.
func (e *editor) listedTimes() []queue.Moment {
	if !e.s.IsConnected {
		return nil
	}

	// The marked and the typed time are zero if there is none, and zeros are removed below.
	all := append([]queue.Moment{e.form.at, e.when.typedAt}, e.when.free...)
	slices.Sort(all)
	return slices.DeleteFunc(slices.Compact(all), func(at queue.Moment) bool { return at == 0 })
}

// focusTimeField focuses the time field and empties it for typing. The form's time stays marked;
// without one, the first free time is marked.
func (e *editor) focusTimeField() {
	e.focusOn(WhenID)
	e.when.text = ""
	e.when.isTyped = true
	e.when.typedAt = 0
	e.when.isConfirmed = false
	if e.form.at == 0 {
		e.findTime()
	}
}

// markTime marks a suggestion. It counts as given to the minute only if it is exactly the typed
// time.
func (e *editor) markTime(at queue.Moment) {
	e.form.at = at
	e.when.isToTheMinute = at == e.when.typedAt
	if e.dateOf(at) != e.when.date {
		e.when.date = calendar.Date{}
	}
}

func (e *editor) stepTime(by int) {
	if all := e.listedTimes(); len(all) > 0 {
		next := slices.Index(all, e.form.at) + by
		e.markTime(all[max(0, min(next, len(all)-1))])
	}
}

// turnDay marks the first free time of the nearest earlier (-1) or later (1) day that suits the text.
func (e *editor) turnDay(direction int) {
	query := parseTimeQuery(e.s, e.when.text, e.s.Today())
	shown := e.chosenDay()
	goesBack := direction < 0

	// Keep only the days on the wanted side of the marked day, with the nearest first.
	isOnWrongSide := func(d calendar.Date) bool { return d.Before(shown) != goesBack }
	days := slices.DeleteFunc(query.days, func(d calendar.Date) bool { return d == shown || isOnWrongSide(d) })
	if goesBack {
		slices.Reverse(days)
	}

	if free := e.firstFree(days, query.hours()); free != nil {
		e.when.typedAt = 0
		e.markTime(free[0])
	} else {
		e.line = page.StatusLine{Text: phrase.T("agenda.no_other_day")}
	}
}

// acceptTime checks a new appointment's time and goes on to the next field.
func (e *editor) acceptTime() {
	if !e.checkOnline() {
		return
	}
	if !e.checkSlot() {
		return
	}

	e.when.isConfirmed = true
	if e.needsTick() {
		e.focusOn(AnywayID)
	} else {
		e.focusOn(PhoneID)
	}
}

// whyNoTime explains why no time is marked.
func (e *editor) whyNoTime() phrase.Text {
	switch {
	case !e.s.IsConnected:
		return phrase.T("agenda.not_now")
	case e.timeQuery().isPast:
		return phrase.T("agenda.day_passed")
	case len(e.timeQuery().days) == 0:
		return phrase.T(calendartext.ErrorKey(e.when.text, "agenda.time_not_understood"))
	case len(e.when.free) > 0:
		return phrase.T("bookingcard.choose_time")
	}
	return phrase.T("bookingcard.no_times")
}

// addWhen adds the time field, and its suggestions while it has the focus.
func (v *view) addWhen() {
	text := v.when.text
	if !v.when.isTyped && v.form.at != 0 {
		text = v.s.FormatDateTime(v.form.at)
	}
	field := v.Field(WhenID, phrase.T("bookingcard.when"), text, func(t string) {
		v.when.text = t
		v.when.isTyped = true
		v.when.clicked = 0
		v.when.date = v.timeQuery().date
		v.findTime()
	})

	field.Steps = true
	field.KeepsTextOnFocus = v.when.isTyped
	field.Today = v.s.Today().String()
	if day := v.chosenDay(); !day.IsZero() {
		field.Day = day.String()
	}
	field.Empty = phrase.T("bookingcard.when_example")
	field.Hint = v.timeHint()
	v.On(WhenID, func(s page.Stepped) { v.stepTime(s.By) })

	if v.showsTimes() {
		v.addSuggestedTimes()
	}
}

// warnsOfDay reports whether the card shows why the typed day has no free time.
func (v *view) warnsOfDay() bool {
	return v.showsTimes() && v.s.IsConnected && !v.when.dayWarning.Empty()
}

// timeHint returns the hint under the time field. It says that the typed time is not free and
// another is marked, or else recalls the time before the move.
func (v *view) timeHint() (hint phrase.Text) {
	typedAt := v.when.typedAt
	isOtherMarked := typedAt != 0 && typedAt != v.form.at && !slices.Contains(v.when.free, typedAt)
	switch {
	case isOtherMarked && !v.warnsOfDay():
		hint = phrase.T("bookingcard.not_as_typed", "When", v.s.FormatDateTime(typedAt))
	case !v.isNew && v.form.at != v.base.at:
		hint = phrase.T("bookingcard.until_now", "When", v.s.FormatDateTime(v.base.at))
	}

	// The hint repeats who wants the move, since in a small window the list of times pushes that choice out of sight.
	if v.showsTimes() && v.asksWho() && v.change.who != nobody {
		hint = v.s.Join(hint, v.change.who.decision())
	}
	return hint
}

func (v *view) addSuggestedTimes() {
	if v.warnsOfDay() {
		v.Warning(v.when.dayWarning)
	}

	all := v.listedTimes()
	list := page.Block{Kind: page.Suggestions, ID: TimesID, Rows: builder.Map(all, v.timeRow)}
	if len(all) == 0 {
		list.Empty = v.whyNoTime()
	}

	v.Rows(list, func(i int) {
		v.markTime(all[i])
		if v.isNew {
			v.acceptTime()
		} else if v.asksWho() {
			v.focusOn(WhoID)
		}
	})
}

func (v *view) timeRow(at queue.Moment) page.Row {
	row := page.Row{
		ID:     at.Time().Format(time.RFC3339),
		Number: v.s.FormatTime(at),
		Text:   phrase.Literal(v.s.DayName(v.dateOf(at))),
		On:     at == v.form.at,
	}
	switch {
	case !v.isNew && at == v.base.at:
		row.Detail = phrase.T("agenda.present_time")
	case !slices.Contains(v.when.free, at):
		row.Detail = phrase.T("bookingcard.not_offered")
		row.Warn = true
	case v.dateOf(at) == v.s.Today():
		row.Detail = phrase.T("agenda.typed_today")
	}
	return row
}
