package office_test

import (
	"bytes"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"okienko/office/erasure"
	"okienko/office/history"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/office/stats"
	"okienko/test/kit/property"
)

// TestErasingChangesNoFigureWithoutNames asks every question about the day of a random walk, before and
// after each step.
func TestErasingChangesNoFigureWithoutNames(t *testing.T) {
	zone := time.FixedZone("", 3600)
	property.Check(t, func(t *rapid.T) {
		s := run(walk(t), nil)
		s.Queue.Apply(queue.CloseDay{}, s.Queue.Now.Add(time.Minute))
		day := history.Of(s.Queue.Today())
		named := encoded(t, day)
		nameless := erasure.Erase(day, history.Names, zone)
		bare := erasure.Erase(day, history.Trail, zone)
		if !bytes.Equal(encoded(t, day), named) {
			t.Fatal("the day itself was changed")
		}
		if len(bare.Traced) > 0 {
			t.Fatalf("the audit trail keeps %+v, want none", bare.Traced)
		}
		for _, erased := range []history.Day{nameless, bare} {
			file, ofWork := encoded(t, erased), erased
			// Who was given which role stays as long as the audit trail.
			ofWork.Traced = slices.DeleteFunc(slices.Clone(erased.Traced), func(e queue.Traced) bool { return strings.HasPrefix(e.About, "plan/people/") })
			work := encoded(t, ofWork)
			for _, word := range []string{"Anna", "Jan", "Ewa", "Ola", `"attended"`, "/break", "begin_break"} {
				if bytes.Contains(work, []byte(word)) {
					t.Fatalf("%s is in\n%s", word, work)
				}
			}
			read, err := history.Decode(file)
			if err != nil {
				t.Fatal(err)
			}
			if !bytes.Equal(encoded(t, erasure.Erase(read, history.Trail, zone)), encoded(t, bare)) {
				t.Fatal("two steps give another file than one")
			}
			sameFigures(t, stats.Summarize(day, zone, 0), stats.Summarize(read, zone, 0))
		}
	})
}

func sameFigures(t *rapid.T, before, after stats.Summary) {
	for _, by := range stats.Bys() {
		for _, department := range []plan.DepartmentID{"", "civil", "tax"} {
			for _, until := range []int{0, 10 * 60} {
				report := func(s *stats.Summary) stats.Report {
					fold := stats.NewFold(stats.Query{From: s.Date, To: s.Date, By: by, Department: department, Until: until})
					fold.Add(s)
					r := fold.Report()
					if by == stats.ByClerk {
						r.Rows = nil
					}
					return r
				}
				if want, got := report(&before), report(&after); !reflect.DeepEqual(want, got) {
					t.Fatalf("by %q in %q:\n%+v\nbecame\n%+v", by, department, want, got)
				}
			}
		}
	}
}
