package signage_test

import (
	"testing"

	"okienko/office/queue"
	"okienko/office/signage"
)

func (s *scene) cancellingDay(id, from, to string) signage.CancelItems {
	c := s.cancelling(id)
	c.Items[0].Day = queue.Interval{From: at(from), To: at(to)}
	c.Items[0].Remark = "Tylko dziś."
	return c
}

func TestAnInvitationIsCancelledOnlyDuringItsCancelledDay(t *testing.T) {
	s := webScene(t)
	s.publish("yoga", web)
	s.must(s.cancellingDay("yoga", "26 00:00", "27 00:00"))

	// No command is applied meanwhile, as on a screen that is cut off from the office.
	for moment, want := range map[string]string{"25 23:59": "", "26 00:00": "Tylko dziś.", "26 23:59": "Tylko dziś.", "27 00:00": ""} {
		slide := s.shows(moment, "yoga").Slide
		if slide.Cancelled != (want != "") || slide.Remark != want {
			t.Errorf("at %s the slide is cancelled: %t, with %q; want %q", moment, slide.Cancelled, slide.Remark, want)
		}
		s.now = at(moment)
		if item := s.webItems()[0]; item.Cancelled != (want != "") || item.Remark != want {
			t.Errorf("at %s the web's item is cancelled: %t, with %q; want %q", moment, item.Cancelled, item.Remark, want)
		}
	}

	s.wait("27 00:00")
	if got := s.stored("yoga").Cancelled; got != (signage.Cancelled{}) {
		t.Errorf("after the day the item keeps %+v, want no mark", got)
	}
	s.shows("2027-01-07 10:00", "yoga")
}

func TestACancelledDayOutlastsEditsAndCanBeRestoredOrExtended(t *testing.T) {
	s := newScene(t)
	s.publish("yoga")
	s.must(s.cancellingDay("yoga", "23 00:00", "24 00:00"))
	s.publish("yoga")
	s.cancelledOn("foyer", "hall")

	item := s.stored("yoga")
	remark := signage.Announcement{Item: item}.Remark()
	if got := s.Signage.RemarkAwaits(&s.Queue.Plan, item, remark); len(got) != 1 || got[0] != "" {
		t.Errorf("the remark awaits %q, want the office", got)
	}

	s.must(s.restoring("yoga"))
	s.cancelledOn()

	s.must(s.cancellingDay("yoga", "23 00:00", "24 00:00"))
	s.must(s.cancelling("yoga"))
	s.wait("25 08:00")
	s.cancelledOn("foyer", "hall")
	s.refused(s.cancellingDay("yoga", "26 00:00", "27 00:00"), signage.WrongPhase)
}

func TestACancelledDayIsOneDayThatIsNotOver(t *testing.T) {
	s := newScene(t)
	s.publish("yoga")
	s.refused(s.cancellingDay("yoga", "22 00:00", "23 00:00"), queue.WrongRequest)
	s.refused(s.cancellingDay("yoga", "24 00:00", "26 00:00"), queue.WrongRequest)
	s.refused(s.cancellingDay("yoga", "25 00:00", "24 00:00"), queue.WrongRequest)
	s.must(s.cancellingDay("yoga", "2027-10-31 00:00", "2027-11-01 00:00")) // the clocks go back

	s.publish("closed", heldAt("24 00:00"), func(e *signage.Edition) { e.Content.Closes = true })
	s.refused(s.cancellingDay("closed", "24 00:00", "25 00:00"), signage.WrongPhase)
}
