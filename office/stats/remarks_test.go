package stats_test

import (
	"os"
	"path/filepath"
	"slices"
	"testing"

	"okienko/office"
	"okienko/office/officetest"
)

// A line that leaves a ticket's phase as it was would give the visit to whoever wrote it.
func TestALineThatChangesNoPhaseIsARemarkOrIsCounted(t *testing.T) {
	counted := []string{"move_undone", "place_corrected", "recall", "ticket_kept", "ticket_transferred", "ticket_waits_again", "visit_continued"}
	paths, _ := filepath.Glob("../officetest/testdata/*.txt")
	kinds := map[string]bool{}
	for _, path := range paths {
		text, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		script := officetest.NewScript()
		script.Heard = func(office.Envelope, office.Step) {
			for _, ticket := range script.State.Queue.Tickets {
				if n := len(ticket.Moves); n > 1 && ticket.Moves[n-1].Phase == ticket.Moves[n-2].Phase {
					kinds[ticket.Moves[n-1].What] = ticket.Moves[n-1].IsRemark()
				}
			}
		}
		if _, err := script.Run(string(text)); err != nil {
			t.Fatal(err)
		}
	}
	if len(kinds) == 0 {
		t.Fatal("no scenario has such a line")
	}
	for kind, isRemark := range kinds {
		if !isRemark && !slices.Contains(counted, kind) {
			t.Errorf("%s changes no phase: make it a remark (queue.Move.IsRemark), or add it to this test's list if the statistics count it", kind)
		}
	}
}
