package signage_test

import (
	"slices"
	"testing"

	"okienko/office/queue"
	"okienko/office/signage"
)

func TestAScreenThatReplacesAnotherShowsTheSame(t *testing.T) {
	panel := signage.UsualPanel
	panel.Width = 3840
	edition := &signage.Edition{Audience: signage.Audience{Screens: []signage.ScreenID{"old"}}}
	edition.Content.Marks = []signage.Mark{{Screen: "old"}, {Screen: "other"}}
	s := signage.State{
		Screens: []signage.Screen{{ID: "old", Panel: signage.UsualPanel, Settings: signage.Settings{Tags: []string{"door"}}}, {ID: "new", Panel: panel}},
		Items:   []signage.Item{{ID: "map", Version: signage.Version{Live: edition}}},
		Alerts:  []signage.Alert{{ID: "fire", Until: 10, Audience: edition.Audience}},
	}
	s.ReplaceScreen("old", "new", &queue.State{})
	screen, _ := s.Screen("new")
	if screen.Panel != panel || !slices.Equal(screen.Settings.Tags, []string{"door"}) {
		t.Errorf("it is %+v", screen)
	}
	live := s.Items[0].Live
	if !live.Audience.Includes(screen) || !s.Alerts[0].Audience.Includes(screen) || live.Content.Marks[0].Screen != "new" || live.Content.Marks[1].Screen != "other" {
		t.Errorf("the item is %+v, the alert %+v", live, s.Alerts[0])
	}
	if edition.Audience.Screens[0] != "old" || edition.Content.Marks[0].Screen != "old" {
		t.Error("an edition that windows may hold has changed")
	}
}
