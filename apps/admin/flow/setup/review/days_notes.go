package review

import (
	"slices"
	"strconv"
	"strings"

	"okienko/apps/admin/flow/daydiff"
	"okienko/apps/admin/flow/legacydates"
	"okienko/apps/admin/flow/setup/changes"
	"okienko/apps/admin/flow/setup/preview"
	"okienko/internal/text/calendartext"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/calendar"
	"okienko/office/plan"
)

// This file puts into words what the next plan does to the coming days, which days.go works out.

// dayNotes returns the notes on what opens, closes or moves, on dates without effect, and on today.
func (r Review) dayNotes(days *Days) []page.Block {
	return slices.Concat(r.resultNotes(days), r.ineffectiveNotes(days.ineffective), r.todayNotes(days.result))
}

// resultNotes lists the days that change. If hours were edited and nothing else explains why no day
// changes, it says that instead.
func (r Review) resultNotes(days *Days) []page.Block {
	result := days.result
	last := calendartext.FormatDate(result.Last)
	if result.Changes == nil {
		if days.editsHours && len(days.ineffective) == 0 && !result.IsTodaySetByHand {
			return []page.Block{note("result", page.Info, phrase.T("review.no_result", "Date", last))}
		}
		return nil
	}

	severity := page.Info
	if result.OpensHolidays() {
		severity = page.Warning
	}
	lines := append([]string{i18n.Localize(r.Lang, phrase.T("review.result", "Date", last))}, result.Lines(r.Lang)...)
	return []page.Block{note("result", severity, phrase.Literal(strings.Join(lines, "\n• ")))}
}

// ineffectiveNotes names the first few dates that change nothing, and counts the rest.
func (r Review) ineffectiveNotes(dates []plan.CalendarEntry) []page.Block {
	if len(dates) == 0 {
		return nil
	}

	const maxNames = 6
	var names []string
	for _, e := range dates[:min(len(dates), maxNames)] {
		names = append(names, changes.DaysOf(e)+" ("+changes.EntryEffect(r.Next, e, r.Lang)+")")
	}
	if more := len(dates) - maxNames; more > 0 {
		names = append(names, "+"+strconv.Itoa(more))
	}
	return []page.Block{note("idle", page.Warning, phrase.T("review.idle", "Names", strings.Join(names, "; ")))}
}

// todayNotes describes what the new hours do today, if anything. A warning takes precedence.
func (r Review) todayNotes(result daydiff.Result) []page.Block {
	if text := r.todayWarning(result); !text.Empty() {
		return []page.Block{note("today", page.Warning, text)}
	}
	if text := todayInfo(result.Today); !text.Empty() {
		return []page.Block{note("today", page.Info, text)}
	}
	return nil
}

// todayWarning says that the new hours do not apply because staff have set today's by hand, or that
// they stop tickets at once. It returns empty text if neither is so.
func (r Review) todayWarning(result daydiff.Result) phrase.Text {
	if result.IsTodaySetByHand {
		return phrase.T("dates.today_by_hand")
	}

	hour, minute, _ := r.Office.Time().Clock()
	now := calendar.TimeOfDay(hour*60 + minute)

	var stopped daydiff.Change // collects the names of the queues that stop
	for _, c := range result.Today {
		if c.IsWholeOffice && c.Kind == daydiff.Closes {
			return phrase.T("setup.changes_close_today")
		}

		// A queue stops if it is open this minute under the old hours, and closed under the new.
		stops := !c.IsOfUnits && c.OldHours.Holds(now, now+1) && !c.NewHours.Holds(now, now+1)
		if stops && c.IsWholeOffice {
			return phrase.T("setup.changes_close_now", "Hours", calendartext.FormatHours(c.NewHours))
		}
		if stops {
			stopped.Names = append(stopped.Names, c.Names...)
		}
	}

	if stopped.Names == nil {
		return phrase.Text{}
	}
	return phrase.T("review.stops_now", "Names", stopped.SubjectsText(r.Lang))
}

// todayInfo gives the whole office's new hours today, or else says that some hours change from today.
func todayInfo(today []daydiff.Change) (info phrase.Text) {
	for _, c := range today {
		if c.IsWholeOffice {
			info = phrase.T("setup.changes_today", "Hours", calendartext.FormatHours(c.NewHours))
		} else if info.Empty() && c.OldHours.Valid() {
			info = phrase.T("review.from_today")
		}
	}
	return info
}

// pastNotes warns of the first new legacy date (see package legacydates) that is in the past. A range
// that was only ended early is not new.
func (r Review) pastNotes() []page.Block {
	removed := legacydates.Added(r.Next, r.Base)
	for _, e := range legacydates.Added(r.Base, r.Next) {
		days := e.When.Bounds()
		hadFirstDay := func(old plan.CalendarEntry) bool { return old.When.Has(days.From) }
		if e.When.EndsBefore(r.Office.Today()) && !slices.ContainsFunc(removed, hadFirstDay) {
			return []page.Block{preview.PastNote(days.From, days.To)}
		}
	}
	return nil
}
