package card

import (
	"slices"
	"time"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/office/booking"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/queue"
)

// timeSearch is the field for the time, with its suggestions. The marked one is the form's time.
type timeSearch struct {
	text    string
	isTyped bool
	from    calendar.Date // where a text without a day begins to look

	asked    queue.Moment    // the text taken literally, free or not
	clicked  queue.Moment    // in the diary, before the service was known
	isExact  bool            // the clerk has named this very time, so nothing replaces it
	isAgreed bool            // she has gone on with it
	wasFree  booking.Request // the last request that was seen to be free; see checkSlot

	free []queue.Moment // of one day
	key  freeKey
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

func (e *editor) showsTimes() bool {
	return e.focus.id == WhenID && e.form.service != "" && e.isEditable()
}

func (e *editor) dateOf(at queue.Moment) calendar.Date { return e.s.Bookings.Zone.Date(at) }

func (e *editor) offeredOn(d calendar.Date) []queue.Moment {
	r := e.request()
	search := booking.Search{Service: r.Service, Also: r.Also, ByStaff: booking.ByStaff, Booking: r.Booking, People: r.People}
	return e.s.Bookings.Free(e.s.Office, search, d, e.s.Now)
}

// firstFree returns the free times, from an hour on, of the first of some days that has any.
// Only if the offers have none does it suggest times outside them.
func (e *editor) firstFree(days []calendar.Date, hour calendar.TimeOfDay) []queue.Moment {
	isTooEarly := func(at queue.Moment) bool { return e.s.Bookings.Zone.TimeOfDay(at) < hour }
	first := func(days []calendar.Date, on func(calendar.Date) []queue.Moment) []queue.Moment {
		for _, d := range days {
			free := slices.DeleteFunc(on(d), isTooEarly)
			if len(free) > 0 {
				return free
			}
		}
		return nil
	}
	// The offers know no typed length and no chosen desk, and move an appointment only with the people that it has.
	isUsualVisit := e.form.length == "" && e.form.desk == ""
	keepsPeople := e.isNew || e.form.people == e.base.people
	if isUsualVisit && keepsPeople {
		if free := first(e.withinHorizon(days), e.offeredOn); free != nil || !e.isUpgraded() {
			return free
		}
	}
	return first(days[:min(len(days), maxSuggestedDays)], func(d calendar.Date) []queue.Moment {
		return e.s.Bookings.Suggest(e.s.Office, e.request(), d, e.s.Now)
	})
}

// withinHorizon returns the days up to the first that no offer reaches.
func (e *editor) withinHorizon(days []calendar.Date) []calendar.Date {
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

func (e *editor) wish() wish { return readWish(e.s, e.when.text, e.when.from) }

// findTime chooses the time that suits the text best. "Friday 14" takes the first free time from 14:00 on a Friday.
// "Friday 14:00" takes that very time, free or not. "14:00" alone takes it on the first day that has a free time from
// then on.
func (e *editor) findTime() {
	w, zone := e.wish(), e.s.Bookings.Zone
	e.form.at = 0
	e.when.asked = 0
	e.when.isExact = w.isExact
	e.when.isAgreed = false
	days := w.days
	near := e.withinHorizon(days)
	if w.hasHour && len(near) > 0 { // with a typed hour, search only as far as the offers reach
		days = near
	}
	if e.form.service != "" {
		if free := e.firstFree(days, w.hour); free != nil {
			e.form.at = free[0]
		}
	}
	if !w.hasHour || len(w.days) == 0 {
		return
	}
	// The time as typed is on the first day that suits. If it is past, the next such day is meant: "Friday 9", typed on
	// Friday at noon, is in a week. Only a typed date stays as it is. A date gives consecutive days in w.days, whereas a
	// weekday gives days a week apart.
	e.when.asked, _ = zone.Moment(w.days[0], w.hour)
	hasNextDay := len(w.days) > 1
	isDate := w.hasDay && hasNextDay && w.days[1] == w.days[0].AddDays(1)
	if e.when.asked < e.s.Now && hasNextDay && !isDate {
		e.when.asked, _ = zone.Moment(w.days[1], w.hour)
	}
	switch {
	case e.form.at == 0, w.isExact && w.hasDay:
		e.form.at = e.when.asked
	case w.isExact:
		e.form.at, _ = zone.Moment(e.dateOf(e.form.at), w.hour)
	case e.when.asked > e.form.at: // "14", typed at 14:05, has found a time today, so tomorrow's 14:00 is not meant
		e.when.asked = 0
	}
}

// followLength looks again after the length has changed, unless the time is settled.
func (e *editor) followLength() {
	isSettled := e.when.isExact || e.when.isAgreed
	if e.isNew && !isSettled && !e.isFree() {
		e.takeNextFree()
	}
}

// takeNextFree moves the form to the next free time, on the same day or a later one.
func (e *editor) takeNextFree() {
	days := daysFrom(e.s, e.dateOf(e.form.at))
	free := slices.DeleteFunc(e.firstFree(days[:1], 0), func(at queue.Moment) bool { return at <= e.form.at })
	if len(free) == 0 {
		free = e.firstFree(days[1:], 0)
	}
	if len(free) > 0 {
		e.form.at = free[0]
	} else if !e.isUpgraded() {
		e.findTime()
	}
}

// refreshTimes notes whether the form's time is free, and brings the suggestions up to date.
func (e *editor) refreshTimes() {
	if !e.isEditable() || e.form.service == "" {
		return
	}
	if !e.IsUntouched() && e.isFree() {
		e.when.wasFree = e.request()
	}
	if e.focus.id != WhenID {
		return
	}
	key := freeKey{e.request(), e.when.text, e.s.Bookings.Revision, e.s.Office.Plan.Version(), e.s.Now.Time().Truncate(time.Minute)}
	if key == e.when.key {
		return
	}
	e.when.key, e.when.free = key, nil
	if e.form.at == 0 {
		return
	}
	days := daysFrom(e.s, e.dateOf(e.form.at))
	hour := e.wish().hour
	e.when.free = e.firstFree(days[:1], hour)
	if e.when.free == nil {
		e.when.free = e.firstFree(days[1:], 0)
	}
}

// listedTimes returns the suggestions with the marked and the typed time, in order. Without contact to the office it
// returns none, because the clerk would read out times that may be gone.
func (e *editor) listedTimes() []queue.Moment {
	if !e.s.Current {
		return nil
	}
	all := append([]queue.Moment{e.form.at}, e.when.free...)
	if e.isUpgraded() {
		all = append(all, e.when.asked)
	}
	slices.Sort(all)
	return slices.DeleteFunc(slices.Compact(all), func(at queue.Moment) bool { return at == 0 })
}

// askTime empties the field for typing, and keeps the time marked.
func (e *editor) askTime() {
	e.focusOn(WhenID)
	e.when.text = ""
	e.when.isTyped = true
	e.when.asked = 0
	e.when.isAgreed = false
	if e.form.at == 0 {
		e.findTime()
	}
}

func (e *editor) markTime(at queue.Moment) {
	e.form.at = at
	e.when.isExact = at == e.when.asked
}

func (e *editor) stepTime(by int) {
	if all := e.listedTimes(); len(all) > 0 {
		next := slices.Index(all, e.form.at) + by
		e.markTime(all[max(0, min(next, len(all)-1))])
	}
}

// turnDay marks the first free time of the nearest earlier (-1) or later (1) day that suits the text.
func (e *editor) turnDay(direction int) {
	w := readWish(e.s, e.when.text, e.s.Today())
	shown := e.dateOf(e.form.at)
	goesBack := direction < 0
	isOnWrongSide := func(d calendar.Date) bool { return d.Before(shown) != goesBack }
	days := slices.DeleteFunc(w.days, func(d calendar.Date) bool { return d == shown || isOnWrongSide(d) })
	if goesBack {
		slices.Reverse(days)
	}
	if free := e.firstFree(days, w.hour); free != nil {
		e.when.asked = 0
		e.markTime(free[0])
	} else {
		e.line = page.Line{Text: phrase.T("agenda.no_other_day")}
	}
}

func (e *editor) acceptTime() {
	if !e.checkOnline() {
		return
	}
	if e.checkSlot() {
		e.when.isAgreed = true
		e.focusOn(PhoneID)
	}
}

func (e *editor) whyNoTime() phrase.Text {
	switch {
	case !e.s.Current:
		return phrase.T("agenda.not_now")
	case len(e.wish().days) == 0:
		return phrase.T("agenda.time_not_understood")
	case e.when.text != "" && !e.isUpgraded():
		return phrase.T("agenda.no_such_time")
	case e.isUpgraded():
		return phrase.T("bookingcard.no_times")
	case e.form.people > 1:
		return phrase.T("agenda.no_times_together")
	}
	return phrase.T("agenda.no_times")
}

func (v *view) addWhen() {
	text := v.when.text
	if !v.when.isTyped && v.form.at != 0 {
		text = v.s.When(v.form.at)
	}
	field := v.Field(WhenID, phrase.T("bookingcard.when"), text, func(t string) {
		v.when.text = t
		v.when.isTyped = true
		v.when.clicked = 0
		v.findTime()
	})
	field.Steps = true
	field.Amended = v.when.isTyped
	field.Today = v.s.Today().String()
	field.Empty = phrase.T("bookingcard.when_example")
	switch asked := v.when.asked; {
	case asked != 0 && asked != v.form.at && !slices.Contains(v.when.free, asked):
		field.Hint = phrase.T("bookingcard.not_as_typed", "When", v.s.When(asked))
	case !v.isNew && v.form.at != v.base.at:
		field.Hint = phrase.T("bookingcard.until_now", "When", v.s.When(v.base.at))
	}
	// The hint repeats who wants the move, since in a small window the list of times pushes that choice out of sight.
	if v.showsTimes() && v.asksWho() && v.motive.who != nobody {
		field.Hint = v.s.Join(field.Hint, phrase.Words(v.s.Say(phrase.T("bookingcard.who"))+" "+v.s.Say(v.motive.who.name())))
	}
	builder.On(v.Builder, WhenID, func(s page.Stepped) { v.stepTime(s.By) })
	if !v.showsTimes() {
		return
	}
	all := v.listedTimes()
	list := page.Block{Kind: page.Matches, ID: TimesID, Rows: builder.Map(all, v.timeRow)}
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
	row := page.Row{ID: at.Time().Format(time.RFC3339), Number: v.s.Clock(at), Text: phrase.Words(v.s.DayName(v.dateOf(at))), On: at == v.form.at}
	switch {
	case !v.isNew && at == v.base.at:
		row.Detail = phrase.T("agenda.present_time")
	case !slices.Contains(v.when.free, at):
		row.Detail, row.Warn = phrase.T("bookingcard.not_offered"), true
	case v.dateOf(at) == v.s.Today():
		row.Detail = phrase.T("agenda.typed_today")
	}
	return row
}
