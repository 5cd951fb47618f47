package signage

import (
	"slices"
	"time"

	"okienko/office/queue"
)

// An all-clear fills the screen at first, and stays as a band while people come back.
const (
	allClearFills = 30 * time.Second
	allClearLasts = 10 * time.Minute
)

// AllClear is what the screens say when an alert has been ended.
type AllClear struct {
	Title Words `json:"title"`
	Text  Words `json:"text,omitzero"`
}

// AllClearID identifies the all-clear that may follow the alert.
func (a Alert) AllClearID() AlertID { return a.ID + "/clear" }

// giveAllClear tells those who were warned that an alert is over.
func (s *State) giveAllClear(a Alert, words AllClear, by string, now queue.Moment) {
	s.addAlert(Alert{ // the ended one has made room
		ID: a.AllClearID(), Title: words.Title, Text: words.Text, Drill: a.Drill, Sound: a.Sound, Audience: a.Audience, Sites: a.Sites,
		From: now, Until: now.Add(allClearLasts), By: by, AllClear: true,
	}, now)
}

// endAllClears ends the all-clears, so that none is taken for that of a later alert.
func (s *State) endAllClears(now queue.Moment) {
	for _, a := range s.Alerts {
		if a.AllClear {
			s.endAlert(a, now)
		}
	}
}

// contradicted reports whether an all-clear would stand beside an alert of the staff's, or a later all-clear.
func contradicted(all []Alert, i int) bool {
	danger := func(a Alert) bool { return a.Source == "" && a.Level >= Orange }
	return all[i].AllClear && (slices.ContainsFunc(all, danger) || slices.ContainsFunc(all[i+1:], func(a Alert) bool { return a.AllClear }))
}
