package site

import (
	"fmt"
	"strings"
	"testing"

	"okienko/office/plan"
	"okienko/test/kit/virtual"
)

func TestTheWebsiteHasALineForEveryEntry(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		w := newTown(t, 1)
		w.enter(
			plan.CalendarEntry{ID: "move", What: plan.OtherRoom, Who: only("pesel"), When: novemberDays(23, 60), Address: "ul. Polna 7"},
			plan.CalendarEntry{ID: "morning", What: plan.OtherAccess, Who: wholeOffice, When: novemberDays(24, 24), During: oClock(0, 12), Access: plan.AppointmentsOnly},
		)
		want := []string{"ul. Polna 7", "Tuesday, 24 November: by appointment only until 12:00"}
		for _, day := range []int{25, 26, 27, 30} {
			sentence := fmt.Sprint("Training number ", day)
			w.enter(plan.CalendarEntry{ID: plan.EntryID(fmt.Sprint(day)), What: plan.Closed, Who: only("death"), When: novemberDays(day, day), Sentence: plan.Names{EN: sentence}})
			want = append(want, sentence)
		}
		w.resident().open("/").says(200, want...).lacks("among others")
	})
}

func TestAServiceLeavesTheListAfterItsLastSeason(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		w := newTown(t, 1)
		w.enter(
			plan.CalendarEntry{ID: "ending", What: plan.OfferedOnly, Who: only("eu-funds"), When: novemberDays(23, 23)},
			plan.CalendarEntry{ID: "coming", What: plan.OfferedOnly, Who: only("pesel"), When: novemberDays(40, 50)},
		)
		w.resident().open("/book").says(200, "book/eu-funds", "book/pesel")
		later := w.residentAt("24 10:00")
		later.open("/book").lacks("book/eu-funds")
		if body := later.open("/book").body; !strings.Contains(body, "book/pesel") {
			t.Errorf("the list lacks the service whose season is to come: %s", body)
		}
	})
}
