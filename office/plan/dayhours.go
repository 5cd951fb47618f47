package plan

import (
	"cmp"
	"slices"
	"time"

	"okienko/office/calendar"
)

// Cause names the entry that has decided some hours. It is zero if the usual day, a holiday or an older exception has.
type Cause struct {
	Entry   EntryID
	NoEnd   bool // it has no last day, so no day of return may be promised
	ForGood bool // nor will it get one; see CalendarEntry.IsClosedForGood
	isOwn   bool // it names the service or its department
}

func (e *dayEntry) cause() Cause {
	if e.ID == "" || e.IsLasting() {
		return Cause{}
	}
	return Cause{Entry: e.ID, NoEnd: e.IsIndefinite() || e.When.FurtherNotice, ForGood: e.IsClosedForGood() && e.days.To.IsZero(), isOwn: e.depth > asSite}
}

// resolver works out one subject's hours on one date. Weeks and other hours narrow them from the building down to the
// service, closures take hours away, and duties add some. The order is in docs/reference/calendar.md.
type resolver struct {
	date    calendar.Date
	weekday time.Weekday
	who     subject
	entries []dayEntry // the weakest first

	calendar     calendar.Calendar // of the building or unit
	stored       Opening           // by that alone
	hasOwnWeek   bool              // it is one of several buildings, and does not keep the office's week
	officeHours  calendar.Span     // on this weekday
	hasException bool
}

func (d Day) resolver(who subject) resolver {
	p := d.plan
	r := resolver{date: d.Date, weekday: d.Date.Weekday(), who: who, entries: d.entriesFor(who), calendar: p.HoursOf(who.site)}
	if who.isApart {
		u, _ := p.Unit(who.unit)
		r.calendar, r.calendar.Holidays = u.Hours, p.Hours.Holidays
	}
	r.stored, r.officeHours = d.openingBy(r.calendar), p.Hours.Week[r.weekday]
	givesWeek := func(e dayEntry) bool {
		return e.depth == asSite && e.setsHours() && e.IsLasting() && e.Opens+e.Closes == 0
	}
	r.hasOwnWeek = len(r.entries) > 0 && len(p.Sites) > 1 && (r.calendar.Week != p.Hours.Week || slices.ContainsFunc(r.entries, givesWeek))
	r.hasException = who.planned != nil && !d.isUsual && slices.ContainsFunc(who.planned.Exceptions, func(x Exception) bool { return x.Has(d.Date) })
	if len(r.entries) > 0 {
		r.addStored()
	}
	return r
}

func (d Day) usualHours(who subject) calendar.Span {
	usual := d.Usual()
	r := usual.resolver(who)
	hours, _ := r.resolve()
	switch {
	case who.planned == nil:
		return hours
	case usual.isSeasonal(who) && !r.isInSeason(), usual.AllAbsent(who.service):
		return calendar.Span{}
	}
	return hours.Within(usual.staffedHours(who.planned))
}

func (r *resolver) isInSeason() bool {
	return slices.ContainsFunc(r.entries, func(e dayEntry) bool { return e.what == OfferedOnly })
}

// outcome is the hours so far, and why.
type outcome struct {
	hours     calendar.Span
	cause     Cause
	length    int  // of the entry that is the cause
	onHoliday bool // they were given for this very date
}

// set keeps the shorter entry as the cause, since the hours end with it. So a lunch break hides no summer hours.
func (o *outcome) set(hours calendar.Span, by *dayEntry) {
	if hours != o.hours && (!hours.Valid() || o.length == 0 || by.length <= o.length) {
		o.cause, o.length = by.cause(), by.length
	}
	o.hours = hours
}

func (r *resolver) resolve() (calendar.Span, Cause) {
	if len(r.entries) == 0 {
		return r.withoutEntries(), Cause{}
	}
	result := r.withoutDuties()
	var duties outcome
	for i := range r.entries {
		if e := &r.entries[i]; e.what == OnDuty && !(e.depth == asOffice && r.hasOwnWeek) {
			duty := r.ofDuty(e)
			if !duty.hours.Within(duties.hours).Valid() { // otherwise the stronger replaces the weaker
				duty.hours = duty.hours.Union(duties.hours)
			}
			if duty.hours != duties.hours {
				duties = duty
			}
		}
	}
	if all := result.hours.Union(duties.hours); all != result.hours {
		return all, duties.cause
	}
	return result.hours, result.cause
}

func (r *resolver) withoutDuties() outcome {
	o := r.ofBuilding()
	r.narrow(&o, asUnit, asDesk)
	r.close(&o, nil)
	return o
}

func (r *resolver) withoutEntries() calendar.Span {
	own := r.ownHours(asService)
	if r.hasException {
		own = withExceptions(own, r.who.planned.Exceptions, r.date)
	}
	return r.stored.Hours.Within(r.ownHours(asDepartment)).Within(own)
}

// ownHours returns what the week of the department, or of the service, allows.
func (r *resolver) ownHours(level depth) calendar.Span {
	switch s := r.who.planned; {
	case level == asDepartment && r.who.departmentWeek != nil:
		return r.byWeek(r.who.departmentWeek, level)
	case level == asService && s != nil && s.Hours != calendar.Week{}:
		return r.byWeek(&s.Hours, level)
	}
	return calendar.AllDay()
}

func (r *resolver) byWeek(own *calendar.Week, level depth) calendar.Span {
	above := r.calendar.Week
	if level == asService && r.who.departmentWeek != nil {
		above = narrowed(above, *r.who.departmentWeek)
	}
	return ownSpan(&above, own, r.weekday)
}

// addStored puts the date's closure, special hours and exceptions among the entries, as the oldest.
func (r *resolver) addStored() {
	add := func(level depth, days calendar.Range, hours calendar.Span) {
		e := &CalendarEntry{Hours: hours, When: calendar.Period{Weekdays: everyWeekday}}
		r.entries = append(r.entries, dayEntry{CalendarEntry: e, days: days, length: lengthOf(e, days), order: -1, depth: level, what: effectOf(hours)})
	}
	if why := r.stored.Why; why == calendar.ByClosure || why == calendar.BySpecial && !r.isSpecialOutdated() {
		add(asOffice, calendar.Range{From: r.date, To: r.date}, r.stored.Hours)
	}
	if r.hasException {
		var days calendar.Range
		var closes bool
		for _, x := range r.who.planned.Exceptions {
			if x.Has(r.date) {
				days, closes = calendar.Range{From: x.From, To: x.To}, closes || x.IsClosure()
			}
		}
		if hours := withExceptions(r.ownHours(asService), r.who.planned.Exceptions, r.date); hours.Valid() || closes {
			add(asService, days, hours)
		}
	}
	slices.SortFunc(r.entries, byStrength)
}

// isSpecialOutdated reports whether the date's special hours are a range's, on a working day that a new week has closed.
func (r *resolver) isSpecialOutdated() bool {
	usual := *r
	usual.entries = without(r.entries, func(e dayEntry) bool { return !e.IsLasting() })
	special := calendar.Special{Date: r.date, Hours: r.stored.Hours, Reason: r.stored.Reason}
	return r.stored.Usual.Valid() && r.stored.Holiday == "" && !usual.ofBuilding().hours.Valid() && special.IsInRange(r.calendar.Special)
}

var everyWeekday = []time.Weekday{0, 1, 2, 3, 4, 5, 6}

func (e *dayEntry) setsHours() bool {
	return (e.what == OtherHours || e.what == OfferedOnly) && e.HasHours()
}

// ofBuilding returns the building's hours, before closures and holidays.
func (r *resolver) ofBuilding() outcome {
	o := outcome{hours: r.calendar.Week[r.weekday]}
	for i := range r.entries {
		switch e := &r.entries[i]; {
		case e.depth > asSite || !e.setsHours():
		case e.depth == asSite, !r.hasOwnWeek, e.ID == "":
			r.give(&o, r.hoursBy(e, o.hours), e)
		case e.IsLasting(), e.Week != calendar.Week{} && e.Week[r.weekday] == r.officeHours:
			// The office's week is not this building's.
		default:
			o.set(o.hours.Within(r.hoursBy(e, o.hours)), e)
		}
	}
	return o
}

// give sets hours that nothing above limits. Those for a named date also hold on a holiday.
func (r *resolver) give(o *outcome, hours calendar.Span, e *dayEntry) {
	o.set(hours, e)
	if !e.OnlyShorter && r.stored.Why != calendar.ByWeek && r.namesDate(e) {
		o.onHoliday, o.cause = true, e.cause()
	}
}

// narrow applies the weeks and other hours of the levels from one depth until just before another.
func (r *resolver) narrow(o *outcome, from, until depth) {
	for level := from; level < until; level++ {
		above := o.hours
		o.hours = above.Within(r.ownHours(level))
		for i := range r.entries {
			e := &r.entries[i]
			if e.depth != level || !e.setsHours() {
				continue
			}
			hours := r.hoursBy(e, o.hours)
			if level > asUnit && e.Week != (calendar.Week{}) && !e.Week[r.weekday].Valid() {
				hours = o.hours.Within(r.byWeek(&e.Week, level)) // for a working Saturday
			}
			if e.beyond || level == asUnit {
				r.give(o, hours.Within(r.limitOf(e, level-1)), e)
				above = above.Union(o.hours)
			} else {
				o.set(hours.Within(above), e)
			}
		}
	}
}

// hoursBy returns what an entry makes of some hours. It opens a closed day only by naming it.
func (r *resolver) hoursBy(e *dayEntry, before calendar.Span) (hours calendar.Span) {
	switch {
	case e.Week != calendar.Week{}:
		hours = e.Week[r.weekday]
	case e.Hours.Valid() && (before.Valid() || len(e.When.Weekdays) > 0 || r.namesDate(e)):
		hours = e.Hours
	case before.Valid():
		hours = calendar.Span{From: cmp.Or(e.Opens, before.From), To: cmp.Or(e.Closes, before.To)}.Within(calendar.AllDay())
		for _, b := range before.Breaks() {
			hours = hours.Without(b)
		}
	}
	if e.OnlyShorter {
		return hours.Within(before)
	}
	return hours
}

// maxShortDays is the length up to which a range is meant day by day, such as a long weekend.
const maxShortDays = 7

// namesDate reports whether an entry is meant for this very date: it names it, or its range has no working day.
func (r *resolver) namesDate(e *dayEntry) bool {
	if e.length == 1 || e.length > maxShortDays {
		return e.length == 1
	}
	usual := calendar.Calendar{Week: r.calendar.Week, Holidays: r.calendar.Holidays}
	for d := e.days.From; e.days.Has(d); d = d.AddDays(1) {
		if usual.Hours(d).Open {
			return false
		}
	}
	return true
}

// limitOf returns what the shorter entries down to a depth leave to one that ignores the building. So a heat wave
// also cuts a long Tuesday.
func (r *resolver) limitOf(long *dayEntry, level depth) calendar.Span {
	limit := calendar.AllDay()
	for i := range r.entries {
		e := &r.entries[i]
		isStronger := e.length < long.length || e.depth == long.depth && e.length == long.length && e.order > long.order && !r.stored.Open
		if !e.setsHours() || e.depth > level || !isStronger {
			continue
		}
		if hours := r.hoursBy(e, limit); hours.Valid() && (!e.Hours.Valid() || r.hoursBy(e, r.stored.Usual).Valid()) {
			limit = hours
		}
	}
	return limit
}

// ofDuty returns the hours that a duty adds.
func (r *resolver) ofDuty(duty *dayEntry) outcome {
	o := r.ofBuilding()
	r.narrow(&o, asUnit, duty.depth+1)
	if o.hours.Valid() || !r.namesDate(duty) && len(duty.When.Weekdays) == 0 {
		o.hours = r.hoursBy(duty, o.hours)
	} else { // a day without usual hours, which might supply a missing end
		o.hours = cmp.Or(duty.Hours, duty.Week[r.weekday])
	}
	hours := o.hours.Within(r.limitOf(duty, duty.depth))
	o = outcome{hours: hours, onHoliday: o.onHoliday || r.namesDate(duty)}
	r.narrow(&o, max(duty.depth+1, asUnit), asDesk)
	o.hours, o.cause, o.length = o.hours.Within(hours), duty.cause(), duty.length
	r.close(&o, duty)
	return o
}

// close takes holidays and closures out of some hours, which may be those of a duty.
func (r *resolver) close(o *outcome, duty *dayEntry) {
	if r.stored.Holiday != "" && !o.onHoliday {
		*o = outcome{}
	}
	for i := range r.entries { // the longest comes first, and so is the one that residents are told of
		e := &r.entries[i]
		if e.what != Closed || duty != nil && r.lifts(duty, e) {
			continue
		}
		o.set(o.hours.Outside(e.during()), e)
		if e.IsIndefinite() && len(e.When.Weekdays) == 0 && !e.During.Valid() {
			o.cause = e.cause()  // also on a Sunday
			if o.cause.ForGood { // no other closure has anything to add
				return
			}
		}
	}
}

func (e *CalendarEntry) during() calendar.Span { return cmp.Or(e.During, calendar.AllDay()) }

// lifts reports whether a duty holds in spite of a closure. Unless the closure's author has said so, it does if it is
// meant for the closed days, and names a part of what is closed or is the newer.
func (r *resolver) lifts(duty, closure *dayEntry) bool {
	switch {
	case slices.Contains(closure.Cancels, duty.ID):
		return false
	case slices.Contains(closure.Keeps, duty.ID):
		return true
	}
	isMeant := duty.length <= maxShortDays || closure.days.Includes(duty.days) || closure.IsLasting()
	return isMeant && (duty.depth > closure.depth || duty.depth == closure.depth && duty.order > closure.order)
}
