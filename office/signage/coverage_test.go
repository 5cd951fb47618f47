package signage_test

import (
	"reflect"
	"testing"

	"pgregory.net/rapid"

	"okienko/office"
	"okienko/office/signage"
	"okienko/test/kit/property"
)

func TestCoverageAgreesWithEachScreensExplanation(t *testing.T) {
	property.Check(t, func(t *rapid.T) {
		s := anyScene(t, func(s *scene, c office.Command) { s.do(c) })
		screens := s.Signage.Screens
		for i := range screens {
			screens[i].Settings.Layout = pick(t, screens[i].Settings.Layout, signage.ContentAlone, signage.QueueAlone)
		}

		want := signage.Coverage{Screens: map[signage.ItemID][]signage.ScreenID{}, Outranked: map[signage.ItemID]bool{}}
		for _, screen := range screens {
			for _, v := range s.Signage.Why(s.query(screen.ID, s.now)).Items {
				switch v.Verdict {
				case signage.Shown:
					want.Screens[v.Item] = append(want.Screens[v.Item], screen.ID)
				case signage.Outranked:
					want.Outranked[v.Item] = true
				}
			}
		}

		if got := s.Signage.Coverage(s.query("", s.now), screens); !reflect.DeepEqual(got, want) {
			t.Fatalf("got %v, want %v", got, want)
		}
	})
}
