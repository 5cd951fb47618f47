package days

import (
	"errors"
	"fmt"
	"os"
	"testing"

	"okienko/office/calendar"
	"okienko/office/plan"
)

// TestRecord runs in the release's source. It leaves out the plans that the release refuses.
func TestRecord(t *testing.T) {
	var digests, texts []byte
	for seed := range seeds {
		p := planOf(seed)
		if len(p.Check()) > 0 {
			continue
		}
		text := describe(t, p, func(p *plan.Plan, i int, date calendar.Date) (site, unit calendar.Day) {
			return p.HoursOf(p.Sites[i].ID).Hours(date), p.HoursOfUnit(p.Units[i].ID).Hours(date)
		})
		digests, texts = fmt.Appendln(digests, seed, digest(text)), fmt.Appendf(texts, "seed %d\n%s", seed, text)
	}
	if err := errors.Join(os.WriteFile("digests.txt", digests, 0o644), os.WriteFile("days.txt", texts, 0o644)); err != nil {
		t.Fatal(err)
	}
}
