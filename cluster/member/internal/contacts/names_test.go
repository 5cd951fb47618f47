package contacts_test

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	"okienko/cluster"
	"okienko/office"
	"okienko/office/audittrail"
	"okienko/office/booking"
	"okienko/office/feature"
)

func TestNoSurnameIsShownWithoutItsRecord(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		h := start(t, withBooking(t, ""), "m1")
		h.setConsent(true, feature.Surnames)
		h.give(t, desk, cluster.AboutSealContact, named)
		ids := []booking.ID{resident.ID()}
		for topic, args := range map[string]any{cluster.AboutWeekNames: ids, cluster.AboutNamesToPrint: ids, cluster.AboutSearchContacts: "now"} {
			for _, h.failing = range []error{context.DeadlineExceeded, nil} {
				var names map[booking.ID]string
				if err := h.Answer(t.Context(), desk, topic, args, &names); (names[ids[0]] == named.Name) != (h.failing == nil) {
					t.Errorf("%s, while recording gives %v: got %v (%v)", topic, h.failing, names, err)
				}
			}
		}
	})
}

// Two members may log the same week before either has seen the other's command.
func TestTheRulesKeepOneRecordOfAWeekADay(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		h := withBooking(t, "").Member("m1")
		view := audittrail.RecordContactView{Bookings: []booking.ID{resident.ID()}, Use: audittrail.ForWeek}
		for i, want := range []int{1, 1, 2, 2} { // at 9:00, 18:00, 3:00 and 12:00
			if answer, err := h.Submit(t.Context(), view); err != nil || answer.Refusal != nil {
				t.Fatal(err, answer.Refusal)
			}
			got := 0
			h.Read(func(s *office.State) {
				for _, e := range s.Queue.Traced {
					if e.What == view.Kind() {
						got++
					}
				}
			})
			if got != want {
				t.Errorf("after look %d: got %d records, want %d", i+1, got, want)
			}
			pass(9 * time.Hour)
		}
	})
}
