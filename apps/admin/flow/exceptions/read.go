package exceptions

import (
	"slices"

	"okienko/office/calendar"
	"okienko/office/plan"
)

// List returns the exceptions of a plan by their first days. Like dates that only closed days part are one range.
func List(p *plan.Plan) (all []Exception) {
	records := slices.DeleteFunc(recordsOf(p), func(r record) bool { return r.isStayingOpen(p) })
	rd := reader{p, setOf(records)}
	for _, r := range records {
		if rd.unread[r] {
			all = append(all, rd.exceptionWith(r))
		}
	}
	for _, a := range p.Absences {
		all = append(all, Exception{Kind: Away, From: a.From, To: a.To, Desk: a.Desk})
	}
	all = append(all, ofServices(p)...)
	slices.SortStableFunc(all, func(a, b Exception) int { return CompareDates(a.From, b.From) })
	return all
}

// Differ reports whether two plans store different dates or absences.
func Differ(a, b *plan.Plan) bool {
	return !slices.Equal(a.Absences, b.Absences) || !slices.Equal(recordsOf(a), recordsOf(b)) ||
		!slices.EqualFunc(ofServices(a), ofServices(b), Exception.Equal)
}

// Added returns the exceptions that p has and before had not.
func Added(before, p *plan.Plan) []Exception {
	if !Differ(before, p) {
		return nil
	}
	old, stored := List(before), setOf(recordsOf(before))
	isNew := func(r record) bool { return !stored[r] }
	// Dates that were there before are new only as the rest of a range that has lost some.
	present := setOf(recordsOf(p))
	isRest := func(e Exception) bool {
		return slices.ContainsFunc(old, func(o Exception) bool {
			return slices.Contains(o.records, e.records[0]) && slices.ContainsFunc(o.records, func(r record) bool { return !present[r] })
		})
	}
	return slices.DeleteFunc(List(p), func(e Exception) bool {
		return slices.ContainsFunc(old, e.Equal) || e.records != nil && !slices.ContainsFunc(e.records, isNew) && !isRest(e)
	})
}

type reader struct {
	plan   *plan.Plan
	unread map[record]bool
}

// exceptionWith reads the exception to which a record belongs.
func (rd reader) exceptionWith(seed record) Exception {
	p := rd.plan
	e := Exception{Kind: OtherHours, From: seed.date, To: seed.date, Hours: seed.hours, Reason: seed.reason}
	if seed.isClosure() {
		e.Kind = Closed
	}
	first, last := rd.reach(seed, -1), rd.reach(seed, +1)
	rd.take(&e, seed)
	for d := range Days(first, last) {
		if rd.continues(seed.on(d)) {
			rd.take(&e, seed.on(d))
		}
	}
	core := e
	for _, s := range p.Sites {
		isIncluded, isLonger := s.ID == seed.site || !s.HasHours() && seed.site == wholeOffice, s.ID == seed.site
		if s.HasHours() && !isIncluded {
			found, fits := rd.share(core, s.ID, first, last, hasOwnWeek(p, s.ID))
			if whole, fitsWhole := rd.share(core, s.ID, first, last, false); fitsWhole && (!fits || len(whole) > len(found)) {
				found, fits, isLonger = whole, true, true
			}
			isIncluded = fits && (found != nil || seed.site == wholeOffice)
			rd.take(&e, found...)
		}
		if !isIncluded {
			e.Without = append(e.Without, s.ID)
		} else if isLonger && e.Kind == OtherHours && hasOwnWeek(p, s.ID) {
			e.Longer = append(e.Longer, s.ID)
		}
	}
	return e
}

func (rd reader) take(e *Exception, records ...record) {
	for _, r := range records {
		delete(rd.unread, r)
		e.records = append(e.records, r)
		if r.date.Before(e.From) {
			e.From = r.date
		}
		if e.To.Before(r.date) {
			e.To = r.date
		}
	}
}

// continues reports whether a record is there, and can be part of a range. One that opens a closed day stands alone.
func (rd reader) continues(r record) bool {
	return rd.unread[r] && (r.isClosure() || usual(rd.plan, r.site, r.date).Valid())
}

// maxGap is how many closed days in a row a range can pass over.
const maxGap = 14

// reach returns how far the range of a record may go in one direction: up to a working day that lacks its like.
func (rd reader) reach(seed record, step int) calendar.Date {
	end := seed.date
	for gap := 0; gap < maxGap && rd.continues(seed); end = end.AddDays(step) {
		switch next := end.AddDays(step); {
		case rd.continues(seed.on(next)):
			gap = 0
		case isWorkingDay(rd.plan, seed.site, next), seed.isClosure() && rd.plan.HoursOf(seed.site).Hours(next).Open:
			return end
		default:
			gap++
		}
	}
	return end
}

// share returns a building's records of an exception, and whether it has all that writing the exception would give it.
// They may lie anywhere from first to last, since the building may work on other days.
func (rd reader) share(e Exception, id plan.SiteID, first, last calendar.Date, isLimited bool) (found []record, fits bool) {
	p := rd.plan
	expected := func(d calendar.Date) record {
		if isLimited {
			return record{id, d, e.Hours.Within(usual(p, id, d)), e.Reason}
		}
		return record{id, d, e.Hours, e.Reason}
	}
	if e.Kind == Closed && (rd.unread[expected(e.From.AddDays(-1))] || rd.unread[expected(e.To.AddDays(1))]) {
		return nil, false // it has a longer closure of its own, which must outlast this one
	}
	for d := range Days(first, last) {
		r, isWithin := expected(d), e.Overlaps(d, d)
		isWritten := e.Kind == Closed && isWithin || e.Kind == OtherHours && (usual(p, id, d).Valid() || isWithin && e.From == e.To && !isLimited)
		switch {
		case isWritten && rd.unread[r] && (isWithin || !r.isClosure() || p.Hours.Hours(d).Why != calendar.ByClosure):
			found = append(found, r)
		case isWithin && isWorkingDay(p, id, d) && p.HoursOf(id).Hours(d).Hours != r.hours:
			return nil, false
		}
	}
	// A working Saturday that a building with the office's week lacks was not meant for it.
	return found, found != nil || isLimited || e.Kind == Closed || usual(p, id, e.From).Valid()
}
