package card

import (
	"time"

	"okienko/internal/ui/page"
	"okienko/office/queue"
)

// maxSnap is how far a click may miss an offered time: a free start within the hours set up for appointments.
const maxSnap = 20 * time.Minute

// Clicked is the message for a click on free time in the diary. It has an effect only while
// [Model.ChoosesTime].
type Clicked struct{ At queue.Moment }

// ChoosesTime reports whether the clerk is moving an appointment, or booking one whose service she
// has chosen.
func (m Model) ChoosesTime() bool {
	if m.isNew {
		return m.stage == editing && m.form.service != "" && !m.IsBusy()
	}

	// She is in the field for the time, has said who wants the move, or has picked a new time.
	hasBegunMove := m.focus.id == WhenID || m.change.who != nobody || m.form.at != m.base.at
	return m.isEditingSaved() && hasBegunMove
}

func (e *editor) onClicked(at queue.Moment) {
	if !e.ChoosesTime() {
		return
	}
	if !e.passes(e.whyReadOnly()) { // shows why the appointment cannot be changed
		return
	}

	e.focusOn(WhenID)
	e.form.at = e.offeredNear(at)
	e.when = timeSearch{from: e.dateOf(at), isToTheMinute: true}
	e.line = page.StatusLine{}
}

// offeredNear returns the nearest offered time within maxSnap, or else at. If two are equally near,
// the earlier wins: a click on 10:10 lies within the visit at 10:00, and not within the visit at
// 10:20.
func (e *editor) offeredNear(at queue.Moment) queue.Moment {
	best := at
	bestDistance := maxSnap + 1 // the +1 admits a distance of exactly maxSnap
	for _, free := range e.offeredOn(e.dateOf(at)) {
		if distance := free.Time().Sub(at.Time()).Abs(); distance < bestDistance {
			best, bestDistance = free, distance
		}
	}
	return best
}
