package signage

import (
	"slices"
	"time"

	"okienko/office/queue"
)

// An all-clear fills the screen at first, and stays as a band while people come back.
const (
	allClearFullScreenDuration = 30 * time.Second
	allClearLifetime           = 10 * time.Minute
)

// AllClear is the message that screens show after an alert has been ended, such as "You may return
// to the building". It is stored as an [Alert] of its own, with AllClear set.
type AllClear struct {
	Title Text `json:"title"`
	Text  Text `json:"text,omitzero"`
}

// AllClearID returns the ID of the all-clear that may follow the alert.
func (a Alert) AllClearID() AlertID { return a.ID + "/clear" }

// raiseAllClear raises the all-clear for the ended alert a, on the same screens.
func (s *State) raiseAllClear(a Alert, words AllClear, by string, now queue.Moment) {
	// The ended alert has made room for the new one.
	s.addAlert(Alert{
		ID:       a.AllClearID(),
		Title:    words.Title,
		Text:     words.Text,
		Drill:    a.Drill,
		Sound:    a.Sound,
		Audience: a.Audience,
		Sites:    a.Sites,
		From:     now,
		Until:    now.Add(allClearLifetime),
		By:       by,
		AllClear: true,
	}, now)
}

// endAllClears ends all all-clears, so that nobody takes an old all-clear for the end of a new
// alert.
func (s *State) endAllClears(now queue.Moment) {
	for _, a := range s.Alerts {
		if a.AllClear {
			s.endAlert(a, now)
		}
	}
}

// Contradicts reports whether b is an all-clear, and a is a grave alert that overlaps it in time.
// That stays true after a has ended: had its danger passed, it would have an all-clear of its own.
// An alert is grave if it is red, or if it is orange and a person raised it.
func (a Alert) Contradicts(b Alert) bool {
	grave := a.Level == Red || a.Level == Orange && a.Source == ""
	return b.AllClear && grave && max(a.From, b.From) < min(earlier(a.Until, a.Ended), b.Until)
}

// inForceOn returns the alerts in force on a screen at the time stable.at. It narrows the period in
// which the screen may keep the result; see [stablePeriod].
//
// The result includes at most one all-clear: the last that no alert contradicts. While another
// alert is in force, the all-clear loses its text, which would deny any danger.
func (s *State) inForceOn(screen Screen, stable *stablePeriod) (alerts []Alert) {
	var allClear Alert
	forScreen := without(s.Alerts, func(a Alert) bool { return !a.Audience.Includes(screen) })
	for _, a := range forScreen {
		isOver := stable.checkPassed(earlier(a.Until, a.Ended)) // earlier ignores Ended if that is zero
		if isOver {
			continue
		}
		hasBegun := stable.checkPassed(a.From)
		if !hasBegun {
			continue
		}

		switch {
		case !a.AllClear:
			alerts = append(alerts, a)
		case !slices.ContainsFunc(forScreen, func(other Alert) bool { return other.Contradicts(a) }):
			allClear = a
		}
	}

	if !allClear.AllClear { // none was found
		return alerts
	}
	if len(alerts) > 0 {
		allClear.Text = Text{}
	}
	return append(alerts, allClear)
}
