package daydiff

import (
	"slices"
	"time"

	"okienko/office/calendar"
)

// A change may affect hundreds of days, which must be described in a few words. This file turns a
// set of days into dates, runs of dates and weekly patterns. Days are indexes into the compared
// year, and today is day 0. The "passed" days do not change, but may lie inside a period without
// interrupting it, such as the weekend within two weeks of leave.

// Period is a date, a run of dates, or a weekly pattern such as "every Friday". It is a pattern if
// any of its Weekdays is set. A pattern that runs to the end of the compared year has no To, and a
// pattern that fills the year has no From either.
type Period struct {
	From, To calendar.Date
	Days     int     // how many days change
	HasGaps  bool    // a run passes over days that do not change
	Weekdays [7]bool // by time.Weekday
	Except   int     // how many open days on those weekdays do not follow the pattern

	changed [7]bool // the weekdays on which the days of a run fall
}

// skipsWeekday reports whether a run passes over one of Monday to Friday every time.
func (p Period) skipsWeekday() bool {
	for day := p.From; !p.To.Before(day); day = day.AddDays(1) {
		weekday := day.Weekday()
		if weekday != time.Saturday && weekday != time.Sunday && !p.changed[weekday] {
			return true
		}
	}
	return false
}

// daySet is a set of days of the year, by their index.
type daySet [yearDays]bool

// first returns the first day in the set, or -1.
func (s *daySet) first() int { return slices.Index(s[:], true) }

const (
	maxRuns   = 3  // up to this many runs are easier to read than a pattern with dates
	minWeeks  = 4  // a weekday must change this often to be a pattern
	slackDays = 21 // how far holidays may shift the ends of a pattern
)

// fold describes a set of days by few periods. The periods contain all of days, and otherwise only
// days in passed, which they may pass over.
//
// For example, two weeks of leave are one run, which passes over the weekend. Twenty Fridays in a
// row are one weekly pattern.
func fold(days, passed daySet, today calendar.Date) []Period {
	all := runs(&days, &passed, today)
	pattern, taken := weeklyPattern(&days, &passed, today)
	areRunsPlainer := len(all) <= maxRuns && !pattern.To.IsZero()
	if pattern.Days == 0 || areRunsPlainer {
		return all
	}

	// The pattern has covered these days. The rest are folded again, and may pass over them. Each
	// call takes some days away, so the recursion ends. days and passed are arrays, so the caller's
	// sets do not change.
	for _, n := range taken {
		days[n] = false
		passed[n] = true
	}
	return append([]Period{pattern}, fold(days, passed, today)...)
}

// runs joins days that follow each other, or have only passed days between them.
func runs(days, passed *daySet, today calendar.Date) (all []Period) {
	last := -1 // the last day of the current run, or -1 between runs
	for n, changes := range days {
		switch {
		case changes && last >= 0:
			p := &all[len(all)-1]
			p.To = today.AddDays(n)
			p.Days++
			p.HasGaps = p.HasGaps || last < n-1
			last = n
		case changes:
			all = append(all, Period{From: today.AddDays(n), To: today.AddDays(n), Days: 1})
			last = n
		case !passed[n]:
			last = -1
		}

		if changes {
			all[len(all)-1].changed[today.AddDays(n).Weekday()] = true
		}
	}
	return all
}

// regularWeekdays returns a list of days for each weekday that changes in most weeks between its
// first and its last change.
func regularWeekdays(days *daySet) (all [][]int) {
	for start := range 7 {
		var list []int
		for n := start; n < yearDays; n += 7 {
			if days[n] {
				list = append(list, n)
			}
		}
		if len(list) < minWeeks {
			continue
		}
		weeks := (list[len(list)-1]-list[0])/7 + 1
		if 3*len(list) > 2*weeks { // more than two weeks in three
			all = append(all, list)
		}
	}
	return all
}

// weeklyPattern returns the longest weekly pattern among days, and the days that it covers.
// Weekdays belong to the pattern if they begin and end at about the same time as its most frequent
// weekday. p.Days is 0 if there is no pattern.
func weeklyPattern(days, passed *daySet, today calendar.Date) (p Period, taken []int) {
	lists := regularWeekdays(days)
	if lists == nil {
		return p, nil
	}
	longest := slices.MaxFunc(lists, func(a, b []int) int { return len(a) - len(b) })
	isNear := func(a, b int) bool { return max(a-b, b-a) <= slackDays }
	weekday := func(n int) int { return (int(today.Weekday()) + n) % 7 }

	for _, list := range lists {
		if isNear(list[0], longest[0]) && isNear(list[len(list)-1], longest[len(longest)-1]) {
			p.Weekdays[weekday(list[0])] = true
			taken = append(taken, list...)
		}
	}

	// The pattern needs dates only if it begins or ends within the year. It does if its first or
	// last day is more than slackDays from that end of the year. It also does if an open day on one
	// of its weekdays stays unchanged before its first day or after its last. Such a day in between
	// is an exception to the pattern.
	first, last := slices.Min(taken), slices.Max(taken)
	begins, ends := !isNear(first, 0), !isNear(last, yearDays)
	for n := range yearDays {
		switch {
		case days[n] || passed[n] || !p.Weekdays[weekday(n)]: // this day says nothing against the pattern
		case n < first:
			begins = true
		case n > last:
			ends = true
		default:
			p.Except++
		}
	}

	p.Days = len(taken)
	if begins || ends {
		p.From = today.AddDays(first)
	}
	if ends {
		p.To = today.AddDays(last)
	}
	return p, taken
}
