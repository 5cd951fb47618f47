package flow

import (
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"okienko/apps/desk/flow/action"
	"okienko/internal/text/i18n"
)

// handledInPress are the actions that Model.press performs before it looks at a rule.
var handledInPress = []action.Action{
	action.Language, action.Contrast, action.Speech, action.SayAgain, action.SpeechRate, action.EraseDigit, action.Cancel, action.Bar,
	action.AcceptRequest, action.DeclineRequest,
}

func TestEachActionHasOneRow(t *testing.T) {
	source, err := os.ReadFile("action/action.go")
	if err != nil {
		t.Fatal(err)
	}
	declared := regexp.MustCompile(`(\w+) +Action = "(\w+)"`).FindAllStringSubmatch(string(source), -1)
	m := New(Config{})
	for _, d := range declared {
		a := action.Action(d[2])
		switch r := m.rule(a); {
		case action.Shortcut(a) == "":
			t.Errorf("%s needs a row with a key in action/keys.go", d[1])
		case slices.Contains(handledInPress, a):
		case r.When == nil:
			t.Errorf("%s needs a case, with a condition, in the Rule of the part that owns it", d[1])
		case r.Command == nil && r.Do == nil:
			t.Errorf("%s needs a command or a handler in its rule", d[1])
		}
	}
	if len(declared) != len(action.All()) {
		t.Errorf("action/action.go has %d actions, and action/keys.go %d rows", len(declared), len(action.All()))
	}
}

func TestEachListedKeyHasItsTexts(t *testing.T) {
	for _, a := range action.Listed() {
		shown := keyChoice(new(Model).env(), a)
		for _, key := range []string{shown.Text.Key, shown.Detail.Key} {
			if strings.Contains(i18n.Translate("pl", key, 0, nil), key) {
				t.Errorf("%s needs the text %s in internal/text/i18n/catalogue", a, key)
			}
		}
	}
}
