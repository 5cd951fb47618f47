package flow

import (
	"os"
	"regexp"
	"strings"
	"testing"

	"okienko/internal/text/i18n"
)

func TestEachActionHasOneRow(t *testing.T) {
	source, err := os.ReadFile("action.go")
	if err != nil {
		t.Fatal(err)
	}
	declared := regexp.MustCompile(`(\w+) +Action = "(\w+)"`).FindAllStringSubmatch(string(source), -1)
	for _, d := range declared {
		switch s := specs[Action(d[2])]; {
		case s.key == "":
			t.Errorf("%s needs a row with a key in actiontable.go", d[1])
		case s.when != nil && s.command == nil && s.do == nil:
			t.Errorf("%s needs a command or a handler in actiontable.go", d[1])
		}
	}
	if len(declared) != len(allActions) {
		t.Errorf("action.go has %d actions, and actiontable.go %d rows", len(declared), len(allActions))
	}
}

func TestEachListedKeyHasItsTexts(t *testing.T) {
	for _, a := range listedKeys {
		shown := Model{}.keyShown(a)
		for _, key := range []string{shown.Text.Key, shown.Detail.Key} {
			if strings.Contains(i18n.Translate("pl", key, 0, nil), key) {
				t.Errorf("%s needs the text %s in internal/text/i18n/catalogue", a, key)
			}
		}
	}
}
