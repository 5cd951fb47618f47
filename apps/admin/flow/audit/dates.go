package audit

import (
	"slices"
	"strings"
	"time"

	"okienko/internal/text/calendartext"
	"okienko/internal/text/phrase"
	"okienko/office/calendar"
	"okienko/office/queue"
)

// datedKinds maps the lists whose items go by a date to what the calendar calls them.
var datedKinds = map[string]string{"Closures": "dates.kind.closed", "Special": "dates.kind.hours", "absences": "dates.kind.away"}

// datedItem is a day off, a day with other hours or an absence.
type datedItem struct {
	kind  string // a key of the catalogue
	date  calendar.Date
	desk  string
	owner []string // the list and the ID of a building or unit with its own hours
	field string   // empty for the whole item
}

// datedItemAt returns the item that a path in the plan leads to or into.
func datedItemAt(path []string) (item datedItem, found bool) {
	i := slices.IndexFunc(path, func(word string) bool { return datedKinds[word] != "" })
	if i < 0 || i+1 == len(path) {
		return item, false
	}
	day, desk, _ := strings.Cut(path[i+1], " ")
	date, err := calendar.ParseDate(day)
	return datedItem{datedKinds[path[i]], date, desk, path[:max(0, i-1)], strings.Join(path[i+2:], "/")}, err == nil
}

func (m Model) datedSubject(item datedItem) subject {
	s := subject{m.say(phrase.T(item.kind)) + ": " + calendartext.Date(item.date), m.say(fieldText(item.field))}
	if item.desk != "" {
		s.thing += ", " + m.nameOf("desks", item.desk)
	} else if len(item.owner) == 2 {
		s.thing += ", " + m.nameOf(item.owner[0], item.owner[1])
	}
	return s
}

// isPruning reports whether an entry drops a date of over a year ago, which the window does by itself.
func isPruning(e queue.Traced) bool {
	item, isDated := datedItemAt(planPath(e))
	return isDated && e.To == "" && item.date.AddDays(365).Before(calendar.DateOf(e.At.Time(), time.UTC))
}
