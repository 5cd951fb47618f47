package docs

import (
	"reflect"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"okienko/office/order"
	"okienko/office/plan"
)

var firstCells = regexp.MustCompile(`(?m)^\| ([a-z_]+) \| ([^|]*) \|`)

// TestRailsAreDocumented checks the table of rails, including its order, against the code.
func TestRailsAreDocumented(t *testing.T) {
	var told []order.Rail
	for _, row := range firstCells.FindAllStringSubmatch(section(t, "reference/rules.md", "## Who is next"), -1) {
		if row[1] != "rail" {
			told = append(told, order.Rail(row[1]))
		}
	}
	if !slices.Equal(told, order.Rails()) {
		t.Errorf("rules.md tells of the rails %v, and they are %v", told, order.Rails())
	}
}

// TestRulesAreDocumented checks the table of rules and their defaults against the plan.
func TestRulesAreDocumented(t *testing.T) {
	told := make(map[string]string)
	for _, row := range firstCells.FindAllStringSubmatch(section(t, "reference/rules.md", "## What an office can set"), -1) {
		told[row[1]] = row[2]
	}
	usual := reflect.ValueOf(plan.Rules{}.Filled())
	for i := range usual.NumField() {
		name, _, _ := strings.Cut(usual.Type().Field(i).Tag.Get("json"), ",")
		want := plan.ByScore // the only one that is a word
		switch f := usual.Field(i); f.Kind() {
		case reflect.Int:
			want = strconv.Itoa(int(f.Int()))
		case reflect.Bool:
			want = strconv.FormatBool(f.Bool())
		}
		if got, _, _ := strings.Cut(told[name], " "); got != want {
			t.Errorf("rules.md says that %s is %q, and it is %s", name, told[name], want)
		}
		delete(told, name)
	}
	delete(told, "rule")
	if len(told) > 0 {
		t.Errorf("rules.md tells of rules that are none: %v", told)
	}
}
