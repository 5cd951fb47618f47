// Package holidayfile is the page that previews the days of an iCalendar file, before they go into an
// office's configuration, its plan. The user can untick some names, and chooses whether the days
// replace the public holidays or are extra days off.
package holidayfile

import (
	"slices"
	"strconv"

	"okienko/office/calendar"
	"okienko/office/plan"
)

// Day is a day of a calendar file.
type Day struct {
	Date       calendar.Date
	Name       string
	Observance bool // the file says that it is no day off
}

// Preview is the state of the page.
type Preview struct {
	days         []Day    // by date
	skippedTimed int      // events that were left out, since they last only part of a day
	unticked     []string // the names of the days that are not to be days off
	addsDaysOff  bool     // the days add to the public holidays, and do not replace them
}

// New returns the preview of a file's days, for the office of p. Observances are left out at first.
func New(p *plan.Plan, days []Day, skippedTimed int) Preview {
	// Poland's holidays are built in, so there a file is taken to add days off. Abroad it is taken to
	// list the holidays.
	v := Preview{days: days, skippedTimed: skippedTimed, addsDaysOff: !p.Abroad()}
	for _, d := range days {
		if d.Observance {
			v.tick(d.Name, false)
		}
	}
	return v
}

// names returns each name once, in the order of its first date.
func (v *Preview) names() (all []string) {
	for _, h := range v.days {
		if !slices.Contains(all, h.Name) {
			all = append(all, h.Name)
		}
	}
	return all
}

// tick includes or leaves out all the file's days with a name.
func (v *Preview) tick(name string, on bool) {
	v.unticked = slices.DeleteFunc(slices.Clone(v.unticked), func(other string) bool { return other == name })
	if !on {
		v.unticked = append(v.unticked, name)
	}
}

// ticked returns the ticked days. If two have the same date, the first gives the name.
func (v *Preview) ticked() (days []calendar.Closure) {
	for _, h := range v.days {
		isDateTaken := days != nil && days[len(days)-1].Date == h.Date
		if !isDateTaken && !slices.Contains(v.unticked, h.Name) {
			name := []rune(plan.Tidy(h.Name))
			days = append(days, calendar.Closure{Date: h.Date, Reason: string(name[:min(len(name), plan.MaxText)])})
		}
	}
	return days
}

// verdict says whether the ticked days can be put into the plan.
type verdict int

const (
	ready      verdict = iota
	noneTicked         // every name is unticked
	noneNew            // the office is closed on all the ticked days anyway
	tooMany            // there are more days than a plan can hold
)

// selection is what the user's choices amount to.
type selection struct {
	verdict      verdict
	days         []calendar.Closure // the days that would go into the plan
	closedAnyway int                // how many ticked days are left out, since they would change nothing
}

func (v *Preview) selection(p *plan.Plan, today calendar.Date) selection {
	s := selection{days: v.ticked()}
	ticked := len(s.days)
	if v.addsDaysOff {
		s.days = slices.DeleteFunc(s.days, func(off calendar.Closure) bool { return off.Date.Before(today) || isClosed(p, off.Date) })
		s.closedAnyway = ticked - len(s.days)
	}

	switch {
	case ticked == 0:
		s.verdict = noneTicked
	case len(s.days) == 0:
		s.verdict = noneNew
	case len(s.days) > calendar.MaxHolidays:
		s.verdict = tooMany
	}
	return s
}

// isClosed reports whether every building is closed on a date.
func isClosed(p *plan.Plan, date calendar.Date) bool {
	day := p.On(date)
	return !slices.ContainsFunc(p.Sites, func(s plan.Site) bool { return day.Site(s.ID).Open })
}

// daysOffEntries returns one calendar entry for each run of consecutive days with the same name.
// The days must be sorted by date.
func daysOffEntries(p *plan.Plan, days []calendar.Closure) (all []plan.CalendarEntry) {
	for i, off := range days {
		dayBefore := calendar.Closure{Date: off.Date.AddDays(-1), Reason: off.Reason}
		if i > 0 && days[i-1] == dayBefore { // the run goes on, so its entry is extended
			all[len(all)-1].When.Days[0].To = off.Date
			continue
		}

		all = append(all, plan.CalendarEntry{
			ID:       plan.EntryID("off-" + off.Date.String() + "-" + strconv.Itoa(p.CalendarVersion)),
			What:     plan.Closed,
			When:     calendar.Between(off.Date, off.Date),
			Who:      plan.Subjects{Office: true},
			Sentence: p.Named(off.Reason),
		})
	}
	return all
}
