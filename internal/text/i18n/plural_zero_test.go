package i18n

import (
	"slices"
	"strings"
	"testing"
)

// neverZero are the texts that count people and are shown only when there is somebody to count.
var neverZero = []string{
	"admin.switch_off_waiting", "advice.queue", "answer.ahead", "desk.ask_close.alone", "desk.ask_leave_alone", "desk.break_alone",
	"desk.request.waiting", "now.effect.close_kept", "now.effect.close_waiting", "now.effect.front_others", "now.effect.hours_waiting",
	"now.effect.stop_waiting", "pause.only_interrupted", "place.todo_pins", "setup.room_people", "setup.stays_role", "setup.stays_service",
	"diary.ring_count", "diary.tell_count", "displaced.untold", "displaced.untold_more", "arrival.ticket_for", "arrival.visit_for",
}

// amounts are figures in a table, where zero is a number like the others.
var amounts = []string{"simulation.people"}

// People say "nobody is waiting", not "0 people are waiting".
func TestNobodyIsNotCounted(t *testing.T) {
	for key, forms := range catalogue(t, Fallback) {
		if !strings.Contains(forms["many"], "{{.Count}} osób") || slices.Contains(neverZero, key) || slices.Contains(amounts, key) {
			continue
		}
		if got := Translate(Fallback, key, 0, nil); strings.Contains(got, "0 osób") {
			t.Errorf("%s: got %q, want a form zero, or the key in neverZero if its caller sees to that", key, got)
		}
	}
}
