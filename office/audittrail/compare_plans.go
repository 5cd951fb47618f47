package audittrail

import (
	"encoding/json"
	"fmt"
	"reflect"
	"slices"
	"strconv"
	"strings"

	"okienko/office/plan"
)

// A plan is adopted whole, so its audit entries come from comparing it with the previous plan. Both
// are converted to generic JSON values, so a new field of the plan is traced without further code.

// maxPlanChanges is the maximum number of changes recorded individually for one plan.
const maxPlanChanges = 300

// comparePlans calls add for each difference between two plans, such as
// "plan/services/id-card/minutes" from "10" to "12". An office's first plan is a single entry. If
// byDate is set, lists of dates are compared day by day; see nameByDate.
func comparePlans(before, after plan.Plan, byDate bool, add func(about, from, to string)) {
	if before.Revision == 0 {
		add("plan", "", strconv.Itoa(after.Revision))
		return
	}

	count := 0
	d := differ{onChange: func(path, from, to string) {
		count++
		if count <= maxPlanChanges {
			add(path, from, to)
		}
	}}

	// The conversion takes most of the time, so the long lists are left out unless they have changed.
	dropIfEqual(&before.Services, &after.Services)
	dropIfEqual(&before.Desks, &after.Desks)
	dropIfEqual(&before.People, &after.People)
	dropIfEqual(&before.Menu, &after.Menu)
	dropIfEqual(&before.Appointments, &after.Appointments)

	a, b := toJSONValues(before), toJSONValues(after)
	if byDate {
		nameByDate(a)
		nameByDate(b)
	}
	d.compare("plan", a, b)
	d.compareCalendars(before.Calendar, after.Calendar)

	if count > maxPlanChanges {
		add("plan", strconv.Itoa(before.Revision), fmt.Sprintf("%d (+%d)", after.Revision, count-maxPlanChanges))
	}
}

func dropIfEqual[T any](a, b *[]T) {
	if reflect.DeepEqual(*a, *b) {
		*a, *b = nil, nil
	}
}

// toJSONValues converts a plan to generic JSON values, with the log's field names. Crests become their fingerprints.
func toJSONValues(p plan.Plan) any {
	// compareCalendars compares the calendar.
	p.Calendar = nil
	p.CalendarVersion = 0

	// The names' MainLang follows from the plan's language, so it is no change of its own.
	p = p.WithNames(func(n plan.Names) plan.Names { return n.Marked("") })

	p.Crest = plan.Crest(p.Crest.Fingerprint())
	p.Units = slices.Clone(p.Units)
	for i, u := range p.Units {
		p.Units[i].Crest = plan.Crest(u.Crest.Fingerprint())
	}

	b, err := json.Marshal(p)
	var v any
	if err == nil {
		err = json.Unmarshal(b, &v)
	}
	if err != nil {
		return err.Error() // the rules refuse a plan that cannot be encoded
	}
	return v
}

// nameByDate gives an ID to the days off, special days, absences and exceptions within a value. Otherwise each of their
// lists is one value, which may be cut short before the day that changed.
func nameByDate(v any) {
	switch v := v.(type) {
	case []any:
		for _, element := range v {
			nameByDate(element)
		}
	case map[string]any:
		// Descend only into the fields that lead to such lists. The capitalised names belong to a
		// type without JSON tags, calendar.Calendar.
		for _, key := range []string{"sites", "units", "hours", "Closures", "Special", "absences", "services", "exceptions"} {
			nameByDate(v[key])
		}

		// The made-up "id" is what nameOf finds first, so compareLists then matches the elements by
		// date.
		switch {
		case v["Date"] != nil: // a day off or a special day
			v["id"] = v["Date"]
		case v["from"] == nil: // nothing that has dates
		case v["desk"] != nil: // an absence
			v["id"] = fmt.Sprint(v["from"], " ", v["desk"])
		case v["hours"] != nil: // an exception with other hours
			v["id"] = fmt.Sprint(v["from"], " ", v["to"], " hours")
		default: // an exception that closes
			v["id"] = fmt.Sprint(v["from"], " ", v["to"])
		}
	}
}

// differ walks an old value a and a new value b side by side, and calls onChange for each
// difference.
type differ struct {
	onChange func(path, from, to string)
}

// compare compares objects by field and lists of named elements by name. Anything else is one
// value.
func (d differ) compare(path string, a, b any) {
	aFields, aIsObject := a.(map[string]any)
	bFields, bIsObject := b.(map[string]any)
	if aIsObject && bIsObject {
		d.compareFields(path, aFields, bFields)
		return
	}

	aItems, aNamed := namedItems(a)
	bItems, bNamed := namedItems(b)
	if aNamed && bNamed && len(aItems)+len(bItems) > 0 {
		d.compareLists(path, aItems, bItems)
		return
	}

	from, to := formatValue(a), formatValue(b)
	if from != to {
		d.onChange(path, from, to)
	}
}

func (d differ) compareFields(path string, a, b map[string]any) {
	var names []string
	for _, side := range []map[string]any{a, b} {
		for name := range side {
			if !slices.Contains(names, name) {
				names = append(names, name)
			}
		}
	}

	slices.Sort(names)
	for _, name := range names {
		d.compare(path+"/"+name, a[name], b[name])
	}
}

// namedItem is a list element with its identifying name.
type namedItem struct {
	name  string
	value any
}

// compareLists compares elements by name, and also reports a change of order.
func (d differ) compareLists(path string, a, b []namedItem) {
	var oldOrder, newOrder []string
	for _, v := range a {
		other, inBoth := find(b, v.name)
		if !inBoth {
			d.onChange(path+"/"+v.name, formatValue(v.value), "")
			continue
		}
		oldOrder = append(oldOrder, v.name)
		d.compare(path+"/"+v.name, v.value, other)
	}

	for _, v := range b {
		if _, inBoth := find(a, v.name); inBoth {
			newOrder = append(newOrder, v.name)
			continue
		}
		d.onChange(path+"/"+v.name, "", formatValue(v.value))
	}

	if !slices.Equal(oldOrder, newOrder) {
		d.onChange(path, strings.Join(oldOrder, ", "), strings.Join(newOrder, ", "))
	}
}

func find(list []namedItem, name string) (any, bool) {
	for _, v := range list {
		if v.name == name {
			return v.value, true
		}
	}
	return nil, false
}

// namedItems returns the items of v if it is a list of uniquely named elements. Nil counts as an empty
// list.
func namedItems(v any) ([]namedItem, bool) {
	if v == nil {
		return nil, true
	}
	list, ok := v.([]any)
	if !ok {
		return nil, false
	}

	var items []namedItem
	for _, element := range list {
		name := nameOf(element)
		if _, twice := find(items, name); name == "" || twice {
			return nil, false
		}
		items = append(items, namedItem{name, element})
	}
	return items, true
}

// nameOf returns the identifying name of a list element, or "".
func nameOf(v any) string {
	fields, ok := v.(map[string]any)
	if !ok {
		return ""
	}

	for _, key := range []string{"id", "letters", "service", "department", "date"} {
		if name, ok := fields[key].(string); ok && name != "" {
			return name
		}
	}

	if names, ok := fields["name"].(map[string]any); ok {
		for _, lang := range plan.Languages("") {
			if name, _ := names[lang].(string); name != "" {
				return name
			}
		}
	}
	return ""
}

// formatValue formats a value for an entry: strings as they are, and everything else as JSON.
func formatValue(v any) string {
	switch v := v.(type) {
	case nil:
		return ""
	case string:
		return v
	}

	b, err := json.Marshal(v)
	if err != nil {
		return err.Error()
	}
	return string(b)
}
