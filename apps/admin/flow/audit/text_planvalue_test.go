package audit

import (
	"encoding"
	"reflect"
	"strings"
	"testing"

	"okienko/internal/text/i18n"
	"okienko/office/plan"
	"okienko/office/queue"
)

// What the log has of a plan is told in words, and typed texts as they were typed.
func TestValuesOfThePlanAreToldInWords(t *testing.T) {
	m := knowing()
	for _, c := range []struct{ about, logged, about2, want string }{
		{"plan/revision", "2", "Settings version", "2"},
		{"plan/hours/Week", `["-","08:00-16:00","00:00-24:00","-","-","-","-"]`, "Hours, week",
			"Monday 8:00–16:00, Tuesday 0:00–24:00"},
		{"plan/hours/Closures", `[{"Date":"2026-12-24","Reason":"Wigilia"},{"Date":"2026-12-31","Reason":""}]`, "Hours, Days off", "24.12.2026; Wigilia, 31.12.2026"},
		{"plan/desks/d1/services", `["tax","gone"]`, "Desk 1, Services", "Podatek, “gone” (no longer exists)"},
		{"plan/services/new", `{"department":"tax","hours":["-","08:00-12:00"],"id":"new","minutes":12,"name":{"en":"New {matter}","pl":"Nowa","uk":""},"overnight":true,"series":"A"}`,
			"Service: “new” (no longer exists)", "Department: Podatki; Monday 8:00–12:00; Minutes per visit: 12; New {matter}; Nowa; Keep the queue for the next day: Yes; Ticket numbers: A"},
		{"plan/services/new", `{"department":"tax","name":{"en":"New mat…`, "Service: “new” (no longer exists)", "Department: Podatki…"},
		{"plan/services/tax/name/pl", `["true", true]`, "Service: Podatek, name, in Polish", `["true", true]`},
		{"plan/people/anna/name", `{"x"}`, "Anna, name", `{"x"}`},
		{"plan/people/anna/last_day", "2027-03-31", "Anna, Last working day", "31.03.2027"},
		{"plan/people/anna/grants", `[{"departments":["tax"],"role":"clerk"}]`, "Anna, Roles", "Departments: Podatki; Clerk"},
		{"plan/rules/undo_seconds", "-1", "Queue rules, Seconds to undo an action", "0"},
		{"plan/absences", `[{"desk":"d1","from":"2026-12-28","to":"2026-12-30"}]`, "Absences of desks", "Desk: Desk 1; from: 28.12.2026; to: 30.12.2026"},
		{"plan/services/tax/pictogram", "property-tax", "Service: Podatek, Pictogram", "Property tax"},
		{"plan/rules/order", "strict", "Queue rules, Calling order", "Priority first"},
		{"plan/services", "tax, gone", "Services", "Podatek, “gone” (no longer exists)"},
		{"plan/departments/tax/room", "012", "Department: Podatki, Room", "012"},
	} {
		e := queue.Traced{What: "adopt_plan", About: c.about, To: c.logged}
		if about, got := m.localize(m.subjectText(e)), m.localize(m.valueText(e, e.To)); got != c.want || about != c.about2 {
			t.Errorf("%s %s is told as\n%s: %s\nand not\n%s: %s", c.about, c.logged, about, got, c.about2, c.want)
		}
	}
}

// TestEveryFieldOfThePlanHasWords looks at the names that the log has.
func TestEveryFieldOfThePlanHasWords(t *testing.T) {
	seen := make(map[reflect.Type]bool)
	var look func(reflect.Type)
	look = func(of reflect.Type) {
		switch {
		case of.Kind() == reflect.Slice || of.Kind() == reflect.Array:
			look(of.Elem())
		case of.Kind() == reflect.Struct && !seen[of] && of != reflect.TypeFor[plan.Rules]() && !of.Implements(reflect.TypeFor[encoding.TextMarshaler]()): // rules have texts of their own
			seen[of] = true
			for f := range of.Fields() {
				name, _, _ := strings.Cut(f.Tag.Get("json"), ",")
				if name == "" {
					name = f.Name
				}
				if name == "calendar" || name == "calendar_version" { // the trail has whole entries instead
					continue
				}
				text := fieldText(name)
				if of == reflect.TypeFor[plan.Plan]() {
					text = partText(name)
				}
				if name != "id" && f.Name != "MainLang" && (text.Key == "" || i18n.Localize("en", text) == text.Key) {
					t.Errorf("%s of %s has no words", name, of)
				}
				if holdsIDs := strings.HasSuffix(f.Type.String(), "ID"); holdsIDs && name != "id" && listOfField[name] == "" {
					t.Errorf("%s of %s is shown as IDs, want names: add it to listOfField", name, of)
				}
				look(f.Type)
			}
		}
	}
	look(reflect.TypeFor[plan.Plan]())
}
