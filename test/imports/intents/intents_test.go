package intents

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"okienko/test/kit/suite"
)

// windows is how many executors there are at least: the four programs, the set-up of devices, the
// first start, and its pages over a window that has lost its office.
const windows = 7

// translators names, by flow, the functions that replace intents before they reach the executor.
var translators = map[string][]string{
	"okienko/apps/admin/flow": {"(okienko/apps/admin/flow.Model).followOpens"},
	"okienko/apps/desk/flow":  {"okienko/apps/desk/flow/appointments.intentsOf"},
}

// unreachable lists, by executor, the intents that its flow has but never returns there.
var unreachable = map[string][]string{
	// updateLost leaves before the pages that found an office, use its key or resume a copy, and neither erases nor asks a kiosk's questions.
	"internal/window/firststart/rejoin.go": {
		"internal/window/firststart/flow.CreateOffice", "internal/window/firststart/flow.Finish", "internal/window/firststart/flow.Admit",
		"internal/window/firststart/flow.ResumeCopy", "internal/window/firststart/flow.ForDevice", "internal/ui/keycopy.Save", "internal/ui/keycopy.Print",
		"internal/ui/keycopy.ListPrinters", "internal/ui/keycopy.Withdraw", "internal/window/firststart/flow.Erase",
		"internal/ui/keycopy.Delete", "internal/window/firststart/flow.SaveDeviceSettings", "internal/window/firststart/flow.DiscardDeviceSettings",
	},
	// Management shows its diary only after the sign-in, and leaves Session.CanSignIn unset.
	"apps/admin/main.go": {"internal/ui/diary/session.SignIn"},
	// Only updateLost returns it.
	"internal/window/firststart/firststart.go": {"internal/window/firststart/flow.Leave"},
}

// mismatches compares each flow's intents with its executor's cases.
func mismatches(t *testing.T, s *source) (all []string) {
	t.Helper()
	executors := s.executors()
	if len(executors) < windows {
		t.Fatalf("found %d calls of Loop.Dispatch, want at least %d", len(executors), windows)
	}

	for _, e := range executors {
		for _, f := range translators[e.flow] {
			s.addTranslated(&e, f)
		}
		asked := s.intentsOf(e.flow)
		t.Logf("%s: %d intents, %d cases", e.file, len(asked), len(e.cases))
		for name, where := range asked {
			if e.cases[name] == "" && !slices.Contains(unreachable[e.file], name) {
				all = append(all, fmt.Sprintf("%s has no case for %s, an intent at %s", e.file, name, where))
			}
		}
		for name, where := range e.cases {
			if asked[name] == "" {
				all = append(all, fmt.Sprintf("no flow returns %s, a case at %s", name, where))
			}
		}
		if !e.logs {
			all = append(all, e.file+" has no default that calls apploop.LogUnknown")
		}
	}
	slices.Sort(all)
	return all
}

func TestEveryIntentIsExecuted(t *testing.T) {
	t.Parallel()
	for _, mismatch := range mismatches(t, load(t, func(_, text string) string { return text })) {
		t.Error(mismatch)
	}
}

// newIntents makes an intent in each way that a flow may.
const newIntents = `
type (
	inList struct{}; appended struct{}; returned struct{}; passed struct{}; inField struct{}; assigned struct{}
	declared struct{}; converted struct{}; holder struct{ Intent }
)
func added(all []Intent, ask func(Intent), hidden func() []any) Intent {
	var one Intent = declared{}
	all = append([]Intent{inList{}, one, Intent(converted{})}, appended{})
	all[0], all = assigned{}, hidden()
	ask(passed{})
	_ = holder{Intent: inField{}}
	return returned{}
}
`

func TestMistakesAreFound(t *testing.T) {
	suite.Long(t)
	t.Parallel()
	edits := map[string]*strings.Replacer{
		"apps/kiosk/main.go": strings.NewReplacer("case flow.NewRoll:", "case flow.Model:"),
		"apps/desk/main.go":  strings.NewReplacer("d.prover.Carry(i)", "false"),
		"apps/hall/main.go":  strings.NewReplacer("apploop.LogUnknown", "println"),
	}
	got := strings.Join(mismatches(t, load(t, func(path, text string) string {
		if path == "apps/admin/flow/staff/model.go" {
			return text + newIntents
		}
		if edit := edits[path]; edit != nil {
			return edit.Replace(text)
		}
		return text
	})), "\n")

	wanted := []string{
		"apps/kiosk/main.go has no case for apps/kiosk/flow.NewRoll", "no flow returns apps/kiosk/flow.Model",
		"apps/desk/main.go has no case for internal/ui/signin.Prove", "apps/hall/main.go has no default",
		"apps/admin/main.go has no case for any",
	}
	for name := range strings.FieldsSeq("inList appended returned passed inField assigned declared converted") {
		wanted = append(wanted, "apps/admin/main.go has no case for apps/admin/flow/staff."+name)
	}
	for _, want := range wanted {
		if !strings.Contains(got, want) {
			t.Errorf("%q is not among:\n%s", want, got)
		}
	}
}
