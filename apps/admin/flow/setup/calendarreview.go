package setup

import (
	"regexp"
	"slices"
	"strings"

	"okienko/apps/admin/flow/exceptions"
	"okienko/internal/text/calendartext"
	"okienko/internal/text/periodtext"
	"okienko/internal/text/phrase"
	"okienko/office/calendar"
	"okienko/office/plan"
)

// exceptionsPath is the path of a change to an exception. An index after it is that in exceptions.List.
const exceptionsPath = "exceptions"

var calendarPaths = regexp.MustCompile(`^((services\[\d+\]\.)?exceptions|absences|(sites\[\d+\]\.)?hours\.(closures|special))(\[|$)`)

// isCalendarPath reports whether the calendar edits what lies at a path.
func isCalendarPath(path string) bool { return calendarPaths.MatchString(path) }

// openExceptionAt opens the form of the exception that a change names, if it names one.
func (m *Model) openExceptionAt(path string) {
	if path == exceptionsPath || !isWithin(path, exceptionsPath) {
		return
	}
	if all, i := exceptions.List(&m.draft), indexIn(path, exceptionsPath); i < len(all) {
		m.openException(all[i])
	}
}

// compareExceptions adds one change for each range, however many dates and buildings it has.
func (c *comparison) compareExceptions() {
	if !exceptions.Differ(c.old, c.new) {
		return
	}
	was, is := view{plan: c.old, lang: c.lang}, view{plan: c.new, lang: c.lang}
	all, added, removed := exceptions.List(c.new), exceptions.Added(c.old, c.new), exceptions.Added(c.new, c.old)
	if len(added)+len(removed) == 0 {
		c.add(Change{Path: exceptionsPath, What: partOf(calendarPart).name(), Detail: phrase.T("dates.same_hours")})
	}
	for _, e := range added {
		one := Change{Path: itemPath(exceptionsPath, slices.IndexFunc(all, e.Equal)), What: is.exceptionName(e), Detail: phrase.T("setup.change_added"), After: is.exceptionDetails(e)}
		if i := slices.IndexFunc(removed, func(o exceptions.Exception) bool { return isVersionOf(o, e) }); i >= 0 {
			one.Detail, one.Before = phrase.T("setup.change_changed"), periodtext.Join(", ", dateRange(removed[i].From, removed[i].To), was.exceptionDetails(removed[i]))
			one.After = periodtext.Join(", ", dateRange(e.From, e.To), one.After)
			removed = slices.Delete(removed, i, i+1)
		}
		c.add(one)
	}
	for _, e := range removed {
		c.add(Change{Path: exceptionsPath, What: was.exceptionName(e), Detail: phrase.T("setup.change_removed"), Before: was.exceptionDetails(e)})
	}
}

func isVersionOf(old, e exceptions.Exception) bool {
	return old.Kind == e.Kind && old.Desk == e.Desk && old.Service == e.Service && old.Overlaps(e.From, e.To)
}

// newPastNote questions new days that are over. A range that was only ended early is not new.
func (pb *pageBuilder) newPastNote() {
	removed := exceptions.Added(&pb.draft, &pb.base)
	for _, e := range exceptions.Added(&pb.base, &pb.draft) {
		if e.To.Before(pb.today()) && !slices.ContainsFunc(removed, func(o exceptions.Exception) bool { return isVersionOf(o, e) }) {
			pb.pastNote(e.From, e.To)
			return
		}
	}
}

// pruneDays drops the distant past from a plan whose days are changed anyway, so that it takes no further right.
func (m *Model) pruneDays(p *plan.Plan) {
	if m.base.Revision > 0 && exceptions.Differ(&m.base, p) {
		today := m.today()
		if worked, err := calendar.ParseDate(m.past.Latest); err == nil && worked.Before(today) {
			today = worked // the clock may be years ahead
		}
		exceptions.Prune(p, today)
	}
}

func (v view) exceptionName(e exceptions.Exception) phrase.Text {
	days := v.weekday(e.To)
	if e.From != e.To {
		days = dateRange(e.From, e.To)
	}
	return phrase.Words(say(v.lang, kindName(e.Kind)) + ": " + days)
}

// exceptionText says all about an exception but its days.
func (v view) exceptionText(e exceptions.Exception) string {
	return periodtext.Join(": ", say(v.lang, kindName(e.Kind)), v.exceptionDetails(e))
}

func (v view) exceptionDetails(e exceptions.Exception) string {
	if e.Kind == exceptions.Away {
		desk, _ := v.plan.Desk(e.Desk)
		return say(v.lang, phrase.T("dates.desk", "Number", itoa(desk.Number)))
	}
	if e.Service != "" {
		return periodtext.Join(", ", calendartext.Hours(e.Hours), say(v.lang, v.onlyService(e.Service)))
	}
	var only []plan.SiteID
	for _, s := range v.plan.Sites {
		if e.Without != nil && e.Includes(s.ID) {
			only = append(only, s.ID)
		}
	}
	var everywhere string // said, because the entry also shows in each service's calendar
	if e.Without == nil {
		everywhere = strings.ToLower(say(v.lang, phrase.T("dates.whole_office")))
	}
	parts := []string{calendartext.Hours(e.Hours), everywhere, e.Reason, say(v.lang, listed("dates.only", v.siteNames(only)))}
	for i, name := range v.siteNames(e.Longer) {
		if e.Limits(v.plan, e.Longer[i]) {
			parts = append(parts, say(v.lang, phrase.T("dates.longer", "Name", name)))
		}
	}
	return periodtext.Join(", ", parts...)
}

func (v view) onlyService(id plan.ServiceID) phrase.Text {
	service, _ := v.plan.Service(id)
	return phrase.T("dates.only", "Names", service.Name.In(v.lang))
}
