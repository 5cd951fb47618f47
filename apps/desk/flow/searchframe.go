package flow

import (
	"okienko/apps/desk/flow/part"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/diary/session"
	"okienko/office/booking"
	"okienko/office/plan"
)

func (f frame) Session() session.Session { return f.m.appointments.Session(f.m.window()) }

func (f frame) UsesBookings() bool { return f.m.appointments.IsInUse(f.m.window()) }

func (f frame) QueueOf(id plan.ServiceID) phrase.Text { return f.m.walkin.QueueOf(f.m.window(), id) }

func (f frame) OpenVisit(id booking.ID, aim part.CardAim) []Intent {
	return f.m.appointments.OpenVisit(f.m.window(), id, aim)
}

func (f frame) Preselect() {
	if preselect := f.m.currentPrompt().Preselect; preselect != nil {
		preselect(f.m.window())
	}
}
