package docs

import (
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"okienko/test/kit/keytable"
)

// Every key that the handbook teaches must be pressed by a test: normally by a row of a window's
// key table (see package keytable).

// foreignKeys are named by a page, but belong to the system or to another program.
var foreignKeys = map[string][]string{
	"accessibility":  {"Super+Alt+S"},
	"index":          {"Ctrl+P"},
	"other-programs": {"Ctrl+Z", "Ctrl+H", "Ctrl+Alt", "Tab"},
	"windows":        {"Ctrl+Alt+Del", "Alt+Tab", "Alt+F4"},
}

// pressedElsewhere names the tests of the windows that have no table, and of keys that follow a click.
var pressedElsewhere = map[string]string{
	"appointments Ctrl+C": "internal/window/page/framed/table_copy_test.go",
	"disaster Ctrl+G":     "test/system/e2e/recovery_restore_linux_test.go",
	"install Enter":       "internal/window/firststart/view/keys_test.go",
	"install Esc":         "internal/window/firststart/view/keys_test.go",
	"install F9":          "internal/window/firststart/view/keys_test.go",
	"linux F10":           "test/system/e2e/setup_devices_test.go",
	"settings F9":         "internal/window/firststart/view/keys_test.go",
}

const (
	// keyPattern matches one key, such as Ctrl+K, F7 or `Enter`. Keys whose names are also words
	// count only as code.
	keyPattern = "`?(?:(?:Ctrl|Shift|Alt|Win|Super)\\+)+(?:\\w+|[/+-])`?|`?\\bF\\d\\d?\\b`?|" +
		"`(?:Enter|Esc|Tab|Space|BackSpace|Delete|Insert|Home|End|PageUp|PageDown|Up|Down|Left|Right)`"
	stepPattern = keyPattern + `|LETTER|DIGIT|\b\d\b` // a later key of a sequence
)

var (
	// keySpellings turns the ways in which pages write keys into one form.
	keySpellings = strings.NewReplacer(
		"Page Down", "PageDown", "Page Up", "PageUp", "↑", "Up", "↓", "Down", "←", "Left", "→", "Right",
		"a letter", "LETTER", "litera", "LETTER", "a digit", "DIGIT", "cyfra", "DIGIT",
		"` and `Enter`", "`, `Enter`", "` i `Enter`", "`, `Enter`", ", then `", ", `", ", potem `", ", `",
	)
	oneKey  = regexp.MustCompile(keyPattern)
	oneStep = regexp.MustCompile(stepPattern)

	// keySequence matches keys with commas between them, such as "`F7`, LETTER, `Enter`".
	keySequence = regexp.MustCompile("(?:" + keyPattern + ")(?:, (?:" + stepPattern + "))+")
	// A table's first cell lists keys that have nothing to do with each other.
	firstKeyCell = regexp.MustCompile(`(?m)^\|[^|]*`)
)

// taughtKeys returns each key of a page, and each sequence that it writes with commas, "then" or "and Enter".
func taughtKeys(page string) (all []string) {
	page = keySpellings.Replace(page)
	single := oneKey.FindAllString(page, -1)
	sequences := keySequence.FindAllString(firstKeyCell.ReplaceAllString(page, ""), -1)
	for _, found := range append(single, sequences...) {
		all = append(all, strings.ReplaceAll(strings.Join(oneStep.FindAllString(found, -1), " "), "`", ""))
	}
	slices.Sort(all)
	return slices.Compact(all)
}

// hasKeyRow reports whether a row for a page presses the given keys one after another.
func hasKeyRow(rows []keytable.Row, page, keys string) bool {
	pattern := regexp.MustCompile(strings.NewReplacer("LETTER", `"\pL"`, "DIGIT", `\d`).Replace(regexp.QuoteMeta(" " + keys + " ")))
	return slices.ContainsFunc(rows, func(r keytable.Row) bool {
		return slices.Contains(r.Pages, page) && pattern.MatchString(" "+strings.Join(r.Keys, " ")+" ")
	})
}

func TestEveryKeyOfTheHandbookIsPressedByATest(t *testing.T) {
	var rows []keytable.Row
	for _, dir := range []string{"desk/view", "admin/view", "kiosk/flow"} {
		rows = append(rows, keytable.Read(t, filepath.Join("../apps", dir, keytable.File))...)
	}

	paths, err := filepath.Glob("handbook/*/*.md")
	if len(paths) == 0 {
		t.Fatalf("got no pages (%v), want the handbook", err)
	}

	for _, path := range append(paths, "reference/queue.md") {
		page := strings.TrimSuffix(filepath.Base(path), ".md")
		if page == "queue" {
			page = "desk" // all its keys are the desk's
		}
		for _, keys := range taughtKeys(readText(t, path)) {
			if test, has := pressedElsewhere[page+" "+keys]; has {
				if !strings.Contains(strings.ToLower(readText(t, "../"+test)), `"`+strings.ToLower(keys)+`"`) {
					t.Errorf("%s teaches %s, which %s no longer presses", path, keys, test)
				}
			} else if !slices.Contains(foreignKeys[page], keys) && !hasKeyRow(rows, page, keys) {
				t.Errorf("%s teaches %s, which no test presses: add a row for %q to its window's %s", path, keys, page, keytable.File)
			}
		}
	}
}

func TestWhichKeysOfAPageNeedARow(t *testing.T) {
	rows := []keytable.Row{
		{Pages: []string{"desk"}, Keys: []string{"Ctrl+B", "Enter", "F7", `"p"`, "Enter", "Down"}},
		{Pages: []string{"now"}, Keys: []string{"F3"}},
	}
	for text, want := range map[string]string{
		"| a break | `Ctrl+B`, `↓`, `Enter` |":    "Ctrl+B Down Enter",
		"`F7` i `Enter` przekazują.":              "F7 Enter",
		"Press `F3` or Win+F7.":                   "F3, Win+F7",
		"| przekazanie | `F7`, litera, `Enter` |": "",
		"| `F7`, `Ctrl+B` | two keys |":           "",
		"Enter `dow` on Windows Home, for F0012.": "",
	} {
		untested := slices.DeleteFunc(taughtKeys(text), func(keys string) bool { return hasKeyRow(rows, "desk", keys) })
		if got := strings.Join(untested, ", "); got != want {
			t.Errorf("%s: got %q without a row, want %q", text, got, want)
		}
	}
}
