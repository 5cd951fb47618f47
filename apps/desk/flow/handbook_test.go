package flow_test

import (
	"os"
	"regexp"
	"slices"
	"testing"

	. "okienko/apps/desk/flow/action"
)

// The card for clerks names the usual keys, and a table on the page about the desk names the others.
func TestTheHandbookListsEveryKey(t *testing.T) {
	var told []string
	for page, keyPattern := range map[string]string{"clerk.md": "`([^`]+)`", "desk.md": "(?m)^[|] `([^`]+)` [|] "} {
		text, err := os.ReadFile("../../../docs/handbook/en/" + page)
		if err != nil {
			t.Fatal(err)
		}
		for _, match := range regexp.MustCompile(keyPattern).FindAllStringSubmatch(string(text), -1) {
			told = append(told, match[1])
		}
	}

	for _, a := range All() {
		if key := Shortcut(a); len(key) > 1 && !slices.Contains(told, key) {
			t.Errorf("%s has the key %s, which is not in the handbook", a, key)
		}
	}
	for _, key := range told {
		if len(ByKey(key)) == 0 {
			t.Errorf("the handbook tells of %s, which does nothing", key)
		}
	}
}
