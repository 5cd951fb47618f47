package audit

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	"okienko/internal/brand/pictogram"
	"okienko/internal/text/calendartext"
	"okienko/internal/text/phrase"
	"okienko/office/calendar"
	"okienko/office/plan"
)

// When the plan (the office's configuration) changes, the audit trail stores each old and new value as text:
// a single value, or JSON for a whole item. This file makes such a value readable. It names IDs, translates
// constants, and formats dates and hours. A field is the last word of the value's path, in lower case.

// planValue formats a plan value for display. The log holds composite values as JSON, truncated if
// long. Text typed by a user is returned unchanged.
func (m Model) planValue(path []string, v string) string {
	field := strings.ToLower(path[len(path)-1])
	switch {
	case isTyped(path):
		return v
	case strings.HasPrefix(v, "{"), strings.HasPrefix(v, "["):
		decoder := json.NewDecoder(strings.NewReader(v))
		decoder.UseNumber()
		text, whole := m.formatJSON(decoder, field)
		if !whole {
			text += "…"
		}
		return text
	}

	items := strings.Split(v, ", ") // an ordering is logged as a list of its items
	for i, item := range items {
		items[i] = m.formatScalar(field, item)
	}
	return strings.Join(items, ", ")
}

// isTyped reports whether a path in the plan holds free text.
func isTyped(path []string) bool {
	last := strings.ToLower(path[len(path)-1])
	return plan.IsTextField(last) && (last != "name" || path[0] == "people") // other names have languages
}

// formatJSON formats the next JSON value: a scalar, an array or an object. whole is false if the
// log truncated it.
func (m Model) formatJSON(d *json.Decoder, field string) (text string, whole bool) {
	token, err := d.Token()
	if err != nil {
		return "", false
	}

	switch token {
	case json.Delim('['):
		return m.formatArray(d, field)
	case json.Delim('{'):
		return m.formatObject(d)
	case nil:
		return "", true
	}
	return m.formatScalar(field, fmt.Sprint(token)), true
}

// formatArray formats the rest of an array whose opening bracket has been read. An array of
// opening hours has an element for each weekday, from Sunday on.
func (m Model) formatArray(d *json.Decoder, field string) (text string, whole bool) {
	isWeek := field == "week" || field == "hours"
	var parts []string
	for day := time.Sunday; d.More(); day++ {
		elementField := field
		if isWeek {
			elementField = weekdayField
		}
		element, ok := m.formatJSON(d, elementField)
		if isWeek && element != "" {
			element = m.localize(phrase.T(weekdays[day%7])) + " " + element
		}
		if element != "" {
			parts = append(parts, element)
		}
		if !ok {
			return strings.Join(parts, ", "), false
		}
	}

	_, err := d.Token() // the closing bracket
	return strings.Join(parts, ", "), err == nil
}

// formatObject formats the rest of an object whose opening brace has been read. It leaves out IDs.
func (m Model) formatObject(d *json.Decoder) (text string, whole bool) {
	var parts []string
	for d.More() {
		name, err := d.Token()
		if err != nil {
			return strings.Join(parts, "; "), false
		}

		key := strings.ToLower(fmt.Sprint(name))
		value, ok := m.formatJSON(d, key)
		if value != "" && key != "id" {
			parts = append(parts, m.labelled(key, value))
		}
		if !ok {
			return strings.Join(parts, "; "), false
		}
	}

	_, err := d.Token() // the closing brace
	return strings.Join(parts, "; "), err == nil
}

// weekdayField stands for the field of an element in a week of opening hours, which has no name of its own.
const weekdayField = "week/day"

// openHours formats a day's opening hours. It returns "" for a closed day.
func openHours(v string) string {
	hours, err := calendar.ParseSpan(v)
	if err != nil || hours == (calendar.Span{}) {
		return ""
	}
	return calendartext.FormatHours(hours)
}

var closedText = phrase.T("setup.closed")

var weekdays = [7]string{"date.sunday", "date.monday", "date.tuesday", "date.wednesday", "date.thursday", "date.friday", "date.saturday"}

// labelled prefixes a value with its field name, unless the value is self-explanatory.
func (m Model) labelled(field, text string) string {
	if slices.Contains([]string{"pl", "en", "uk", "name", "role", "date", "reason", "hours", "week"}, field) {
		return text
	}
	return m.localize(fieldText(field)) + ": " + text
}

// listOfField maps each field that contains an ID, or whose items are keyed by an ID, to the plan
// list that the ID refers to.
var listOfField = map[string]string{
	"department":    "departments",
	"front_office":  "departments",
	"departments":   "departments",
	"service":       "services",
	"services":      "services",
	"serves":        "services",
	"displaces":     "services",
	"site":          "sites",
	"sites":         "sites",
	"also_for":      "sites",
	"halls":         "halls",
	"desks":         "desks",
	"desk":          "desks",
	"people":        "people",
	"kiosks":        "kiosks",
	"units":         "units",
	"menu":          "tiles",
	"entries":       "tiles",
	"weights":       "services",
	"helps":         "departments",
	"can_help":      "departments",
	"appointments":  "appointments",
	"series":        "series",
	"role":          "roles",
	"roles":         "roles",
	"park_reasons":  "park_reasons",
	"break_reasons": "break_reasons",
}

// formatScalar formats a scalar value of a field.
func (m Model) formatScalar(field, v string) string {
	if list, isID := listOfField[field]; isID && field != "people" { // an offer's people are a number
		return m.nameOf(list, v)
	}

	switch field {
	case "colour":
		if slices.Contains(plan.Colours(), plan.Colour(v)) {
			return m.localize(phrase.T("setup.colour." + v))
		}
	case "pictogram":
		return m.localize(pictogram.Label(v))
	case "language":
		if slices.Contains(plan.Languages(""), v) {
			return m.localize(phrase.T("setup.language." + v))
		}
	case "rights":
		if slices.Contains(plan.Rights(), plan.Right(v)) {
			return m.localize(phrase.T("right." + v))
		}
	case "week", "hours":
		return cmp.Or(openHours(v), m.localize(closedText))
	case weekdayField:
		return openHours(v) // a week leaves its closed days out
	case "date", "from", "to", "last_day":
		if day, err := calendar.ParseDate(v); err == nil {
			return calendartext.FormatDate(day)
		}
	}

	switch v {
	case plan.ByScore:
		return m.localize(phrase.T("setup.order_score"))
	case plan.Strict:
		return m.localize(phrase.T("setup.order_strict"))
	case "true":
		return m.localize(phrase.T("common.yes"))
	case "false":
		return m.localize(phrase.T("common.no"))
	case "-1": // plan.None
		return "0"
	}
	return v
}
