package exceptions

import (
	"cmp"
	"slices"

	"okienko/office/calendar"
	"okienko/office/plan"
)

// Replace takes an exception that List has returned out of a plan, and writes another. Either may be zero.
// It changes no memory that p shares with other plans.
func Replace(p *plan.Plan, old, e Exception) {
	change(p, func() {
		for _, r := range old.records {
			drop(p, r)
		}
		p.Absences = without(p.Absences, func(a plan.Absence) bool { return old.Kind == Away && a == old.Absence() })
		replaceInServices(p, old, e)
	})
	switch {
	case e.isOfService():
	case e.Kind == Closed, e.Kind == OtherHours:
		change(p, func() { e.write(p) })
	case e.Kind == Away && !slices.Contains(p.Absences, e.Absence()):
		p.Absences = withDated(p.Absences, e.Absence(), func(a plan.Absence) calendar.Date { return a.From })
	}
}

// CloseEverywhere closes every building on some days. An earlier day off keeps its reason.
func CloseEverywhere(p *plan.Plan, days []calendar.Closure) {
	change(p, func() {
		for _, id := range calendars(p) {
			for _, d := range days {
				if p.HoursOf(id).Hours(d.Date).Why != calendar.ByClosure {
					put(p, record{site: id, date: d.Date, reason: d.Reason})
				}
			}
		}
	})
}

// change edits the dates of a plan. A building that thereby comes to have the office's calendar follows that again.
func change(p *plan.Plan, edit func()) {
	before := *p
	p.Sites, p.Services = slices.Clone(p.Sites), slices.Clone(p.Services)
	edit()
	dropOutdatedAnswers(&before, p)
	for i, s := range p.Sites {
		if isCopy(s.Hours, p.Hours) && !isCopy(before.Sites[i].Hours, before.Hours) {
			p.Sites[i].Hours = calendar.Calendar{}
		}
	}
}

func isCopy(a, b calendar.Calendar) bool {
	return a.Week == b.Week && slices.Equal(a.Closures, b.Closures) && slices.Equal(a.Special, b.Special)
}

// CopyOfOffice returns the calendar with which a building's own hours begin, so that it keeps the office's days off.
func CopyOfOffice(p *plan.Plan) calendar.Calendar {
	return calendar.Calendar{Week: p.Hours.Week, Closures: slices.Clone(p.Hours.Closures), Special: slices.Clone(p.Hours.Special)}
}

// dropOutdatedAnswers removes the records of stayingOpen that an edit has turned into real special hours.
func dropOutdatedAnswers(before, p *plan.Plan) {
	for _, r := range recordsOf(before) {
		if r.isStayingOpen(before) && !r.isStayingOpen(p) && slices.Contains(recordsOf(p), r) {
			drop(p, r)
		}
	}
}

func (e Exception) write(p *plan.Plan) {
	earlier := List(p)
	inOffice := e.separate(p)
	// One date opens a closed day, but not a building that is closed while the others work.
	opens := e.From == e.To && !slices.ContainsFunc(p.Sites, func(s plan.Site) bool {
		return e.Includes(s.ID) && !e.Limits(p, s.ID) && p.HoursOf(s.ID).Hours(e.From).Open
	})
	for _, id := range calendars(p) {
		isIncluded := e.Includes(id) && (id != wholeOffice || inOffice)
		for d := range Days(e.From, e.To) {
			switch day := p.HoursOf(id).Hours(d); {
			case !isIncluded:
				if e.Kind == Closed && missesDayOff(p, id, d) && inOffice {
					put(p, stayingOpen(p, id, d))
				}
			case e.Kind == OtherHours:
				e.within(earlier, p, id, d).writeHours(p, id, d, opens)
			case day.Why != calendar.ByClosure: // an earlier day off keeps its reason
				put(p, record{site: id, date: d, reason: e.Reason})
			}
		}
	}
}

// separate reports whether e belongs into the office's calendar. That stays with the first building which follows
// it. Any other that e treats differently gets a copy.
func (e Exception) separate(p *plan.Plan) (inOffice bool) {
	first := slices.IndexFunc(p.Sites, func(s plan.Site) bool { return !s.HasHours() })
	if first < 0 {
		return len(e.Without) == 0
	}
	inOffice = e.Includes(p.Sites[first].ID)
	for i, s := range p.Sites {
		if !s.HasHours() && e.Includes(s.ID) != inOffice {
			p.Sites[i].Hours = CopyOfOffice(p)
		}
	}
	return inOffice
}

// within shortens the hours of e to those that a building was given for d, apart from others that e includes.
func (e Exception) within(earlier []Exception, p *plan.Plan, id plan.SiteID, d calendar.Date) Exception {
	day := p.HoursOf(id).Hours(d)
	isOwn := func(o Exception) bool {
		return slices.ContainsFunc(o.Without, e.Includes) && slices.Contains(o.records, record{id, d, day.Hours, day.Reason})
	}
	if day.Open && !slices.Contains(e.Longer, id) && slices.ContainsFunc(earlier, isOwn) {
		e.Hours, e.Reason = cmp.Or(e.Hours.Within(day.Hours), day.Hours), day.Reason
	}
	return e
}

func (e Exception) writeHours(p *plan.Plan, id plan.SiteID, d calendar.Date, opens bool) {
	r, day, isPicked := record{id, d, e.Hours, e.Reason}, p.HoursOf(id).Hours(d), slices.Contains(e.Longer, id)
	switch own := usual(p, id, d); {
	case e.From != e.To && !isWorkingDay(p, id, d):
	case e.Limits(p, id) && !isPicked:
		if r.hours = e.Hours.Within(own); day.Open && own.Valid() && r.hours != day.Hours {
			put(p, r)
		}
	case day.Open || opens || isPicked:
		put(p, r)
		drop(p, record{site: id, date: d})
	}
}

// isWorkingDay reports whether a building is open on d, and not only as an exception.
func isWorkingDay(p *plan.Plan, id plan.SiteID, d calendar.Date) bool {
	return usual(p, id, d).Valid() && p.HoursOf(id).Hours(d).Open
}

// FollowWeek passes an edit of the office's week on to the buildings that have a calendar only for the sake of some
// dates. inForce tells them from those whose week equals the office's just while that is being typed.
func FollowWeek(inForce, before, edited *plan.Plan) {
	for i, s := range edited.Sites {
		if s.HasHours() && s.Hours.Week == before.Hours.Week && !isCopy(s.Hours, before.Hours) && !hasOwnWeek(inForce, s.ID) {
			edited.Sites[i].Hours.Week = edited.Hours.Week
		}
	}
	dropOutdatedAnswers(before, edited)
}

// FitToWeeks writes the other hours that are not over anew, into each calendar whose week an edit has changed.
// Otherwise their stored dates would open a weekday that is now closed, or lengthen a building's new hours.
func FitToWeeks(before, edited *plan.Plan, today calendar.Date) {
	for _, id := range calendars(edited) {
		if !slices.Contains(calendars(before), id) || calendarOf(before, id).Week == calendarOf(edited, id).Week {
			continue
		}
		for _, e := range List(before) {
			isInOffice := slices.ContainsFunc(e.records, func(r record) bool { return r.site == wholeOffice })
			if e.Kind == OtherHours && !e.To.Before(today) && e.Includes(id) && (id != wholeOffice || isInOffice) {
				e.fitToWeek(before, edited, id)
			}
		}
	}
}

func (e Exception) fitToWeek(before, p *plan.Plan, id plan.SiteID) {
	isLimited := (e.Limits(before, id) || e.Limits(p, id)) && !slices.Contains(e.Longer, id)
	for d := range Days(e.From, e.To) {
		wasOpen, isOpen := usual(before, id, d).Valid(), usual(p, id, d).Valid()
		isExtraDay := !wasOpen && !isOpen
		if isExtraDay || !isLimited && (e.From == e.To || wasOpen == isOpen) {
			continue
		}
		for _, r := range e.records {
			if r.site == id && r.date == d {
				drop(p, r)
			}
		}
		if p.HoursOf(id).Hours(d).Why == calendar.ByWeek { // else another exception has the day
			e.writeHours(p, id, d, false)
		}
	}
}

// keptDays is how long the past stays in a plan: long enough to look up what was done a year ago.
const keptDays = 400

// Prune drops the closed days and other hours of long ago. The office erases old absences by itself.
func Prune(p *plan.Plan, today calendar.Date) {
	limit := today.AddDays(-keptDays)
	change(p, func() {
		for i, s := range p.Services {
			p.Services[i].Exceptions = without(s.Exceptions, func(e plan.Exception) bool { return e.To.Before(limit) })
		}
		for _, r := range recordsOf(p) {
			// Without its dates, a building that has no week would begin to follow the office's.
			if r.date.Before(limit) && calendarOf(p, r.site).Week != (calendar.Week{}) {
				drop(p, r)
			}
		}
	})
}
