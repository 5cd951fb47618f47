package audit

import (
	"cmp"
	"encoding/json"
	"slices"
	"strings"
	"time"

	"okienko/internal/text/calendartext"
	"okienko/internal/text/phrase"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/queue"
)

// Some lists in a plan are keyed by date: days off, special hours, absences and exceptions. The
// trail has an entry for each item, which this file names and merges into ranges of days.

// datedKinds maps the lists whose items are keyed by date to what those items do.
var datedKinds = map[string]plan.Effect{
	"Closures":   plan.Closed,
	"Special":    plan.OtherHours,
	"absences":   plan.Away,
	"exceptions": plan.Closed, // unless the item has hours
}

// datedItem is a day off, a day with other hours, an absence or a service's exception.
type datedItem struct {
	kind  plan.Effect
	date  calendar.Date
	last  calendar.Date // of the range that it begins, or else date
	desk  string        // of an absence
	owner []string      // the list and the ID of a building, unit or service with its own hours
	field string        // empty for the whole item
}

// datedItemAt returns the item that a path in the plan leads to or into, or false if there is none.
// The item's key follows the name of its list, and is "DATE", "DATE DESK" for an absence, or "FIRST
// LAST" and perhaps " hours" for an exception. For example:
//
//	hours/Closures/2026-05-04
//	sites/annex/hours/Special/2026-05-04/Reason
//	absences/2026-05-04 desk-3
//	services/passport/exceptions/2026-05-04 2026-05-08 hours
func datedItemAt(path []string) (item datedItem, found bool) {
	i := slices.IndexFunc(path, func(word string) bool { return datedKinds[word] != "" })
	if i < 0 || i+1 == len(path) {
		return item, false
	}

	day, rest, _ := strings.Cut(path[i+1], " ")
	date, err := calendar.ParseDate(day)
	item = datedItem{
		kind:  datedKinds[path[i]],
		date:  date,
		last:  date,
		desk:  rest,
		owner: path[:max(0, i-1)], // without the word "hours" that precedes the list
		field: strings.Join(path[i+2:], "/"),
	}

	if path[i] == "exceptions" && err == nil {
		last, hasHours := strings.CutSuffix(rest, " hours")
		if hasHours {
			item.kind = plan.OtherHours
		}
		item.desk = ""
		item.owner = path[:i]
		item.last, err = calendar.ParseDate(last)
	}
	return item, err == nil
}

func (m Model) datedSubject(item datedItem) subject {
	kind := m.localize(phrase.T("dates.kind." + string(item.kind)))
	s := subject{kind + ": " + calendartext.FormatDate(item.date), m.localize(fieldText(item.field))}
	if item.date.Before(item.last) {
		s.thing += "–" + calendartext.FormatDate(item.last)
	}
	if item.desk != "" {
		s.thing += ", " + m.nameOf("desks", item.desk)
	} else if len(item.owner) == 2 {
		s.thing += ", " + m.nameOf(item.owner[0], item.owner[1])
	}
	return s
}

// firstEdit returns the line of the review with which entries begin, and how many entries it
// covers. A range of days is one line.
func (m Model) firstEdit(entries []queue.Traced) (d deed, n int) {
	e := entries[0]
	item, isDated := datedItemAt(planPath(e))
	d = m.editOf(e)
	n = 1
	if !isDated {
		return d, n
	}

	// An absence has its last day in its value, and is never merged with the next entry.
	var absence plan.Absence
	if item.desk != "" && json.Unmarshal([]byte(cmp.Or(e.To, e.From)), &absence) == nil {
		item.last = absence.To
	}

	// Extend the range over the following entries, while they are adjacent and have the same
	// outcome, such as "added". If they change different fields, no field is named.
	for ; n < len(entries) && item.desk == ""; n++ {
		next, _ := datedItemAt(planPath(entries[n]))
		if !item.isContinuedBy(next) || m.editOf(entries[n]).outcome != d.outcome {
			break
		}
		item.last = next.last
		if next.field != item.field {
			d.field = ""
		}
	}

	d.thing = m.datedSubject(item).thing
	return d, n
}

// isContinuedBy reports whether next is of the same list, and at most a weekend lies between the
// item's last day and next.
func (item datedItem) isContinuedBy(next datedItem) bool {
	limit := item.last.AddDays(1)
	for limit.Weekday() == time.Saturday || limit.Weekday() == time.Sunday {
		limit = limit.AddDays(1)
	}

	isSameList := next.kind == item.kind && slices.Equal(next.owner, item.owner)
	isAdjacent := !next.date.Before(item.last) && !limit.Before(next.date)
	return isSameList && isAdjacent
}

// isPruning reports whether an entry drops a date of over a year ago, which the window does by itself.
func isPruning(e queue.Traced) bool {
	item, isDated := datedItemAt(planPath(e))
	return isDated && e.To == "" && item.last.AddDays(365).Before(calendar.DateOf(e.At.Time(), time.UTC))
}
