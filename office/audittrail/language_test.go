package audittrail

import (
	"testing"

	"okienko/office/plan"
	"okienko/office/queue"
)

// A Polish office has always left out a reason without Polish, and its trail must replay so.
func TestAStopIsTracedInTheOfficesLanguageAlone(t *testing.T) {
	for lang, want := range map[string]string{"": joinWords("yes"), "en": joinWords("yes", "Fault")} {
		q := &queue.State{Plan: plan.Plan{Language: lang}, Stops: []queue.Stop{{Service: "a", Reason: plan.Names{EN: "Fault"}}}}
		if got := stopFacts(Office{Queue: q}, "a")[0].Value; got != want {
			t.Errorf("in %q: got %q, want %q", lang, got, want)
		}
	}
}
