package flow

import (
	"slices"

	"okienko/internal/i18n"
	"okienko/internal/phrase"
	"okienko/office/queue"
	"okienko/office/signage"
)

// alertsIn returns the alerts that people have raised in the office itself or on a screen of its queue.
// Few clerks can see a screen from their desk.
func alertsIn(s *signage.State, now queue.Moment) (alerts []signage.Alert) {
	ours := func(v signage.Screen) bool { return v.Settings.Unit == "" || v.Settings.Layout != signage.ContentAlone }
	for _, a := range s.Alerts {
		if a.Source == "" && a.Ended == 0 && now < a.Until && slices.ContainsFunc(s.Reached(a.Audience), ours) {
			alerts = append(alerts, a)
		}
	}
	return alerts
}

// alertNotices returns a notice for each of them that is still in force, the newest first.
func (m Model) alertNotices() (all []Notice) {
	for _, a := range slices.Backward(m.alerts) {
		if a.Until <= m.now {
			continue
		}
		title := a.Title.In(signage.Variant(m.lang))
		if a.Drill {
			title = i18n.Say(m.lang, phrase.T("alert.drill_of", "Title", title))
		}
		n := Notice{Weight: Warning, Glyph: "warning", Text: phrase.T("alert.at_desk", "Title", title)}
		if a.StopsCalls() {
			n.Weight, n.Also = Alarm, phrase.T("alert.at_desk_stopped")
		}
		all = append(all, n)
	}
	return all
}
