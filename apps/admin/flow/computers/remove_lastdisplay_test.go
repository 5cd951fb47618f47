package computers

import (
	"testing"

	"okienko/internal/ui/page"
	"okienko/office"
	"okienko/office/machines"
	"okienko/office/signage"
)

func TestOnlyTheLastDisplayOfTheQueueIsMissed(t *testing.T) {
	const queue, information = machines.ForQueue, machines.ForInformation
	for name, c := range map[string]struct {
		removed, other machines.DisplayPurpose // other is "" if there is no second display
		settings       *signage.Settings       // of the removed display
		hall           string
		want           bool
	}{
		"the only display":             {removed: queue, want: true},
		"one of two":                   {removed: queue, other: queue},
		"an information screen":        {removed: information},
		"beside an information screen": {removed: queue, other: information, want: true},
		"switched to the queue":        {removed: information, settings: &signage.Settings{Layout: signage.Beside}, want: true},
		"switched to information":      {removed: queue, settings: &signage.Settings{Layout: signage.ContentAlone}},
		"content that calls cover":     {removed: queue, settings: &signage.Settings{Layout: signage.ContentAlone}, hall: "main", want: true},
	} {
		all := []machines.Machine{{ID: "old", Role: machines.Hall, Purpose: c.removed}, keeper("a", "Office")}
		if c.other != "" {
			all = append(all, machines.Machine{ID: "other", Role: machines.Hall, Purpose: c.other})
		}
		update := news(machines.State{Level: office.Level, Machines: all, Setups: []machines.Setup{{Machine: "old", Hall: c.hall}}})
		if c.settings != nil {
			update.State.Signage.Screens = []signage.Screen{{ID: "old", Settings: *c.settings}}
		}

		w := open(t)
		w.tell(update)
		w.tell(page.Picked{ID: listID, Row: "old"})
		w.press(removeID)
		if _, got := w.page().Block("last_hall"); got != c.want {
			t.Errorf("%s: got a warning before the removal: %v, want %v", name, got, c.want)
		}

		all[0].Revoked = noon
		w.tell(update)
		if got := len(w.m.lastRemovedNotice()) > 0; got != c.want {
			t.Errorf("%s: got a notice after the removal: %v, want %v", name, got, c.want)
		}
	}
}
