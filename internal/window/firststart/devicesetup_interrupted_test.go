package firststart

import (
	"encoding/json"
	"fmt"
	"slices"
	"testing"

	"okienko/internal/ui/page"
	device "okienko/internal/window/devicesetup/flow"
	"okienko/internal/window/firststart/flow"
	"okienko/office/machines"
)

// answer is one step of a set-up, and what it adds to the record. The PIN adds nothing.
type answer struct {
	msgs []any
	adds string
}

var (
	outputAnswers = []answer{
		{[]any{press("outputs"), press("turn")}, `"rotation": "right"`},
		{[]any{pick("pc/hdmi"), press("back")}, `"loudspeaker": "pc/hdmi"`},
	}
	kioskAnswers = slices.Concat([]answer{
		{[]any{pick("tcp:own")}, `"kiosk": "door", "printer": "tcp:own"`},
		{[]any{page.Chose{ID: "paper", Option: 1}}, `"paper_mm": 58`},
	}, outputAnswers, []answer{
		{
			[]any{press("test"), device.Tested{Condition: "ok"}, press("model"), device.Tested{Condition: "ok", ReportsStatus: true}, pressNext},
			`"printer_model": "clone", "reports_status": true`,
		},
		{msgs: givePIN},
	})
	displayAnswers = slices.Concat([]answer{
		{[]any{pick("up")}, `"hall": "up"`},
		{[]any{pick("mixed")}, `"layout": "mixed"`},
		{[]any{page.Chose{ID: "distance", Option: 2}}, `"viewing_distance_mm": 8000`},
		{[]any{press("outputs"), press("monitor"), press("back")}, `"monitor": 2`},
	}, outputAnswers, []answer{
		{[]any{page.Typed{ID: "inches", Text: "55"}, pressNext}, `"diagonal_inch": 55`},
		{[]any{pick("library")}, `"unit": "library"`},
	})
)

func TestAnInterruptedSetUpLosesNoAnswer(t *testing.T) {
	admit := []any{flow.Joined{}}
	restart := []any{powerCut{}}
	idle := slices.Repeat([]any{device.Waited{}}, 12)
	joined := slices.Concat(admit, restart)

	for name, c := range map[string]struct {
		role  machines.Role
		begin []any
		// Each interruption goes on until the program works. A program that cannot work yet has no time-out.
		timeOut, restart, beforeReplacement []any
	}{
		"a kiosk that waits": {
			machines.Kiosk, giveCode,
			slices.Concat(twoMinutes, admit), slices.Concat(restart, giveCode, twoMinutes, admit), joined,
		},
		"a kiosk that is admitted meanwhile": {machines.Kiosk, slices.Concat(giveCode, admit), twoMinutes, restart, twoMinutes},
		"a kiosk that has joined":            {machines.Kiosk, joined, slices.Concat(idle, restart), restart, nil},
		"a new display":                      {machines.Hall, joined, slices.Concat(idle, restart), restart, nil},
		"a working display":                  {machines.Hall, slices.Concat(joined, []any{pick("main"), pressNext, device.Change{}}), idle, restart, nil},
	} {
		answers := map[machines.Role][]answer{machines.Kiosk: kioskAnswers, machines.Hall: displayAnswers}[c.role]
		want := device.Settings{Paper: 80, Layout: "hall", Inches: 43}
		wantsPIN := false
		given := c.begin

		// Interrupt after each answer in turn, and expect all answers so far to be in effect.
		for n, a := range answers {
			if err := json.Unmarshal([]byte("{"+a.adds+"}"), &want); err != nil {
				t.Fatal(err)
			}
			given = slices.Concat(given, a.msgs)
			wantsPIN = wantsPIN || a.adds == ""
			for by, interruption := range map[string][]any{"time-out": c.timeOut, "restart": c.restart, "replacement": c.beforeReplacement} {
				t.Run(fmt.Sprintf("%s/%s after answer %d", name, by, n+1), func(t *testing.T) {
					pc := newComputer(t, c.role)
					pc.tell(slices.Concat(given, interruption)...)
					if pc.hasPIN != wantsPIN {
						t.Errorf("it has a PIN: %t, want %t", pc.hasPIN, wantsPIN)
					}
					if by == "replacement" {
						pc = pc.successor()
					}
					if got := pc.used.WithOutputsOf(pc.record().Read()); got != want || pc.program.IsAsking() {
						t.Errorf("got %+v on the page %q, want %+v and no question", got, pc.program.Page().Name, want)
					}
				})
			}
		}
	}
}
