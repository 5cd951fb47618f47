package docs

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"okienko/office"
	"okienko/office/plan"
)

// commandRow matches a row of the table of commands, such as "| `call_next`, `call_ticket` | serve
// |".
var commandRow = regexp.MustCompile("(?m)^\\| `([a-z_`, ]+)` \\| ([^|]*) \\|")

// TestRightsOfCommands checks the command table in office/PERMISSIONS.md against the rules.
func TestRightsOfCommands(t *testing.T) {
	documented := make(map[string]string)
	for _, row := range commandRow.FindAllStringSubmatch(readText(t, "../office/PERMISSIONS.md"), -1) {
		for command := range strings.SplitSeq(row[1], "`, `") {
			if _, twice := documented[command]; twice {
				t.Errorf("%s stands twice", command)
			}
			documented[command] = row[2]
		}
	}

	for _, p := range office.Permissions() {
		var rights []string
		for _, r := range p.Rights {
			rights = append(rights, string(r))
		}
		want := strings.Join(rights, ", ")
		if want == "" {
			want = "nobody"
		}

		got, ok := documented[p.Command]
		if !ok || got != want {
			t.Errorf("office/PERMISSIONS.md needs `%s` in a row of its table of commands with the rights %q, and has %q", p.Command, want, got)
		}
		delete(documented, p.Command)
	}

	for kind := range documented {
		t.Errorf("office/PERMISSIONS.md tells of %s, which is no command", kind)
	}
}

// TestRightsOfRoles checks the table of roles against the plan.
func TestRightsOfRoles(t *testing.T) {
	rows := regexp.MustCompile("(?m)^\\| `([a-z_]+)` \\|[^|]*\\|([^|]*)\\|([^|]*)\\|([^|]*)\\|").
		FindAllStringSubmatch(section(t, "reference/rights.md", "## The rights"), -1)
	if len(rows) != len(plan.Rights()) {
		t.Fatalf("%d rights are told of, and there are %d", len(rows), len(plan.Rights()))
	}

	for i, right := range plan.Rights() {
		if rows[i][1] != string(right) {
			t.Errorf("line %d tells of %s and not of %s", i+1, rows[i][1], right)
		}
		for j, role := range plan.UsualRoles()[:3] { // the roles for screens are told in words
			has := slices.Contains(role.Rights, right)
			if documented := strings.TrimSpace(rows[i][2+j]) == "yes"; documented != has {
				t.Errorf("%s of a %s: told as %v", right, role.ID, documented)
			}
		}
	}
}

// section returns the part of a page below a heading, up to the next second-level heading.
func section(t *testing.T, page, heading string) string {
	t.Helper()
	_, rest, found := strings.Cut(readText(t, page), heading+"\n")
	if !found {
		t.Fatalf("%s has no %q", page, heading)
	}
	part, _, _ := strings.Cut(rest, "\n## ")
	return part
}
