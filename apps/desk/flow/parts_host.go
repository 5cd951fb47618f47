package flow

import (
	"okienko/apps/desk/flow/action"
	"okienko/apps/desk/flow/part"
	"okienko/apps/desk/flow/viewmodel"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/diary/session"
	"okienko/internal/ui/screen"
	"okienko/office/booking"
	"okienko/office/plan"
	"okienko/office/public"
	"okienko/office/queue"
)

// host implements [part.Host] by passing each call to the model or to one of its parts. The methods
// are documented there.
type host struct{ m *Model }

func (f host) Button(a action.Action) screen.Item                 { return f.m.button(a) }
func (f host) Allows(a action.Action) (phrase.Text, bool)         { return f.m.allows(a) }
func (f host) AllowsWhenIdle(a action.Action) (phrase.Text, bool) { return f.m.allowsWhenIdle(a) }
func (f host) CheckActionRight(a action.Action) *queue.Refusal    { return f.m.checkRight(a) }
func (f host) Perform(a action.Action) []Intent                   { return f.m.perform(a) }
func (f host) AskForPIN(r part.Request) []Intent                  { return f.m.askForPIN(r) }
func (f host) Choices() []viewmodel.Choice                        { return f.m.choices() }
func (f host) IsDialogValid() bool                                { return f.m.isDialogValid() }
func (f host) IsLocked() bool                                     { return f.m.seating.IsLocked(f.m.env()) }
func (f host) CallsStopped() bool                                 { return f.m.alerts.CallsStopped(f.m.env()) }
func (f host) InEmergency() bool                                  { return f.m.emergency.IsOn() }
func (f host) HasOfflineTicket() bool                             { return f.m.emergency.HasTicket() }
func (f host) ChosenDesk() plan.DeskID                            { return f.m.seating.ChosenDesk(f.m.env()) }
func (f host) FocusedTicket() (queue.Ticket, bool)                { return f.m.lists.FocusedTicket(f.m.env()) }
func (f host) DueBookings() []booking.Booking                     { return f.m.appointments.Due(f.m.env()) }

func (f host) CanCallOffBookings() bool { return f.m.appointments.CanCallOff(f.m.env()) }

func (f host) BookingsLeftBehind() []viewmodel.Choice {
	return f.m.appointments.LeftBehind(f.m.env())
}

// Standing returns what a ticket's holder is told now, including that an alert has stopped the service.
func (f host) Standing(t queue.Ticket) public.Ticket {
	w := f.m.env()
	seen := f.m.walkin.Standing(w, t)
	seen.Alert = t.Live() && f.m.alerts.StopsService(w, t.Service)
	return seen
}

func (f host) Bookings() *booking.State { return f.m.appointments.Bookings() }

func (f host) HasUnsavedBooking() bool { return f.m.appointments.HasUnsaved(f.m.env()) }

func (f host) Session() session.Session { return f.m.appointments.Session(f.m.env()) }

func (f host) PublicAnswers() public.Answers { return f.m.walkin.PublicAnswers(f.m.env()) }

func (f host) OpenVisit(id booking.ID, focus part.CardFocus) []Intent {
	return f.m.appointments.OpenVisit(f.m.env(), id, focus)
}

func (f host) Preselect() {
	if preselect := f.m.currentPrompt().Preselect; preselect != nil {
		preselect(f.m.env())
	}
}
