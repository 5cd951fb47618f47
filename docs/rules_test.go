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

// firstCells matches the first two cells of a table's row, as in "| undo_seconds | 30 |".
var firstCells = regexp.MustCompile(`(?m)^\| ([a-z_]+) \| ([^|]*) \|`)

// TestRailsAreDocumented checks the table of rails, including its order, against the code.
func TestRailsAreDocumented(t *testing.T) {
	var documented []order.Rail
	for _, row := range firstCells.FindAllStringSubmatch(section(t, "reference/queue.md", "## Who is next"), -1) {
		if row[1] != "rail" {
			documented = append(documented, order.Rail(row[1]))
		}
	}
	if !slices.Equal(documented, order.Rails()) {
		t.Errorf("queue.md tells of the rails %v, and they are %v", documented, order.Rails())
	}
}

// TestRulesAreDocumented checks the table of rules and their defaults against the plan.
func TestRulesAreDocumented(t *testing.T) {
	documented := make(map[string]string)
	for _, row := range firstCells.FindAllStringSubmatch(section(t, "reference/queue.md", "## What an office can set"), -1) {
		documented[row[1]] = row[2]
	}

	defaults := reflect.ValueOf(plan.Rules{}.Filled())
	for i := range defaults.NumField() {
		name, _, _ := strings.Cut(defaults.Type().Field(i).Tag.Get("json"), ",")
		want := plan.ByScore // the only one that is a word
		switch f := defaults.Field(i); f.Kind() {
		case reflect.Int:
			want = strconv.Itoa(int(f.Int()))
		case reflect.Bool:
			want = strconv.FormatBool(f.Bool())
		}
		if got, _, _ := strings.Cut(documented[name], " "); got != want {
			t.Errorf("queue.md says that %s is %q, and it is %s", name, documented[name], want)
		}
		delete(documented, name)
	}

	delete(documented, "rule")
	if len(documented) > 0 {
		t.Errorf("queue.md tells of rules that are none: %v", documented)
	}
}
