package hourstext

import (
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/office/calendar"
	"okienko/office/plan"
)

// This file chooses the lines that a screen or a page shows. A screen shows one line at a time, so
// it gets only a few short ones. A page gets all of them.

const (
	// maxServiceLines limits a screen's lines about services, since nobody waits to read more.
	// Lines about the building are not counted.
	maxServiceLines = 4

	// maxNameLetters limits the length of the names in one line, unless a single name is longer.
	maxNameLetters = 48
)

// Lines returns the texts for a screen that shows one line at a time, the most urgent first. It
// resolves every service's week, so callers should cache the result for the minute. now is in the
// office's zone.
func (a Audience) Lines(now time.Time, lang string) []string {
	return a.linesOf(a.comingDays(now).linesOmitting(now, a.isRoutine), lang)
}

// AllLines is like [Audience.Lines] for a page. It returns every line with all its names, covers
// the building's days for a whole month, and sorts the lines by date.
func (a Audience) AllLines(now time.Time, lang string) (lines []string) {
	days := a.comingDays(now)
	days.isPage = true
	notices := days.linesOmitting(now, a.isRoutine)
	slices.SortStableFunc(notices, byDate)
	for _, n := range notices {
		lines = append(lines, a.Sentence(n, lang, NamesIn(lang)))
	}
	return lines
}

// byDate orders notices by their first day. Notices about the usual week come last.
func byDate(x, y Notice) int {
	isUsual := func(n Notice) bool { return n.Kind == OfNewWeek || n.Kind == OfWeekday }
	switch {
	case isUsual(x) == isUsual(y):
		return y.First.DaysUntil(x.First)
	case isUsual(x):
		return 1
	}
	return -1
}

// LinesBesideQueues is like [Audience.Lines] for a screen whose rows or tiles already show which
// services an absence has closed today. It omits those closures.
func (a Audience) LinesBesideQueues(now time.Time, lang string) []string {
	return a.linesOf(a.noticesBesideQueues(now), lang)
}

// HallLines returns the same as [Audience.LinesBesideQueues], and also the lines that apply today,
// for a display that has no room for the others.
func (a Audience) HallLines(now time.Time, lang string) (all, today []string) {
	notices := a.noticesBesideQueues(now)
	todays := filter(notices, func(n Notice) bool { return n.Today })
	return a.linesOf(notices, lang), a.linesOf(todays, lang)
}

func (a Audience) noticesBesideQueues(now time.Time) []Notice {
	isKnown := func(n Notice, id plan.ServiceID) bool {
		isBareClosureToday := n.Today && n.IsClosure() && n.Sentence.Main() == ""
		if isBareClosureToday && a.Days.On(n.First).Service(id).Why == plan.ByAbsence {
			return true
		}
		return a.isRoutine(n, id)
	}
	return a.comingDays(now).linesOmitting(now, isKnown)
}

// linesOmitting returns the lines, without the services for which omit returns true. A sentence
// that belongs to an absence, or is borrowed from another entry, appears only once.
func (c *dayCache) linesOmitting(now time.Time, omit func(Notice, plan.ServiceID) bool) []Notice {
	lines := c.lines(c.withoutServices(c.withoutEnded(c.findings(), now), omit))
	for i, n := range lines {
		isSaidAlready := slices.ContainsFunc(lines[:i], func(o Notice) bool { return o.Sentence == n.Sentence })
		isSaidByItsEntry := slices.ContainsFunc(lines, func(o Notice) bool { return o.source != nil && o.Sentence == n.Sentence })
		if n.source == nil && (isSaidAlready || isSaidByItsEntry) {
			lines[i].Sentence = plan.Names{}
		}
	}
	return lines
}

// withoutEnded drops today's hours of the building if staff have ended them by hand and they are
// over. Staff may have meant only to stop the tickets, and waiting residents would read that they
// will not be served. A notice of several days then begins tomorrow.
func (a Audience) withoutEnded(findings []Notice, now time.Time) []Notice {
	minute := calendar.TimeOf(now)
	var kept []Notice
	for _, n := range findings {
		isBuildingsHours := len(n.Services) == 0 && n.entry == nil
		hasEnded := n.Hours.To <= minute
		if n.Today && isBuildingsHours && hasEnded && a.Opening(n.First).ByHand {
			if n.First == n.Last {
				continue
			}
			n.First = n.First.AddDays(1)
			n.Today = false
		}
		kept = append(kept, n)
	}
	return kept
}

// isRoutine reports whether a weekly notice describes most working days of its service. Such a line
// would never leave the screen, and people would stop reading the others.
func (a Audience) isRoutine(n Notice, id plan.ServiceID) bool {
	if n.Kind != OfWeekday {
		return false
	}

	var working, alike int
	for i := range len(calendar.Week{}) {
		date := n.First.AddDays(i)
		building, own := a.Opening(date).Usual, a.Days.On(date).Service(id).Usual
		if !building.Valid() {
			continue
		}
		working++
		hasOwnHoursToo := n.Hours.Valid() && own != building
		if !own.Valid() || hasOwnHoursToo {
			alike++
		}
	}
	return 2*alike > working
}

// withoutServices removes from each notice the services for which omit returns true, and drops a
// notice that has none left.
func (a Audience) withoutServices(notices []Notice, omit func(Notice, plan.ServiceID) bool) (kept []Notice) {
	for _, n := range notices {
		rest := slices.DeleteFunc(slices.Clone(n.Services), func(id plan.ServiceID) bool { return omit(n, id) })
		switch {
		case len(rest) == len(n.Services):
			kept = append(kept, n)
		case len(rest) > 0:
			n.Services = rest
			n.Subjects = Subjects(a.Days, n.First, rest)
			kept = append(kept, n)
		}
	}
	return kept
}

// linesOf formats notices for a screen, within maxServiceLines. Spare lines go to notices whose
// names do not fit in one line.
func (a Audience) linesOf(notices []Notice, lang string) (lines []string) {
	notices = a.joinIfTooMany(notices, lang)

	free := maxServiceLines
	waiting := 0 // notices about services that have no line yet
	for _, n := range notices {
		if len(n.Subjects) > 0 {
			waiting++
		}
	}

	for _, n := range notices {
		switch {
		case len(n.Subjects) == 0:
			lines = append(lines, a.Sentence(n, lang, NamesIn(lang)))
		case free > 0:
			waiting--
			// One line is kept back for each notice that still waits.
			for _, names := range nameLists(n.Subjects, lang, max(1, free-waiting)) {
				n.Subjects = []plan.Names{plan.NameIn(lang, names)}
				lines = append(lines, a.Sentence(n, lang, NamesIn(lang)))
				free--
			}
		}
	}
	return lines
}

// joinIfTooMany joins notices that differ only in their subjects, if there are too few lines to
// give each its own.
func (a Audience) joinIfTooMany(notices []Notice, lang string) (all []Notice) {
	if len(filter(notices, func(n Notice) bool { return len(n.Subjects) > 0 })) <= maxServiceLines {
		return notices
	}

	indexes := make(map[string]int) // into all, by the text without subjects
	for _, n := range notices {
		nameless := n
		nameless.Subjects = nil
		text := a.Sentence(nameless, lang, NamesIn(lang))
		i, isDuplicate := indexes[text]
		switch {
		case len(n.Subjects) == 0:
			all = append(all, n)
		case isDuplicate:
			all[i].Subjects = slices.Concat(all[i].Subjects, n.Subjects)
		default:
			indexes[text] = len(all)
			all = append(all, n)
		}
	}
	return all
}

// nameLists divides the subjects' names into at most limit lists. The last list says so if names
// are left out. No name is shortened, since its beginning may be the same as another's.
func nameLists(subjects []plan.Names, lang string, limit int) (lists []string) {
	for _, subject := range subjects {
		name := strings.TrimSpace(subject.In(lang))
		last := len(lists) - 1
		switch {
		case last >= 0 && utf8.RuneCountInString(lists[last]+name) <= maxNameLetters:
			lists[last] += "; " + name
		case len(lists) < limit:
			lists = append(lists, name)
		default:
			lists[last] = i18n.Localize(lang, phrase.T("differs.among_others", "Names", lists[last]))
			return lists
		}
	}
	return lists
}
