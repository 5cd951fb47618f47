package flow

import (
	"okienko/office"
	"okienko/office/queue"
)

// LastHeartbeat returns the command that tells the office that the window has closed while its
// clerk keeps the desk. Without it, residents would be promised a call until the heartbeats timed
// out. It returns false if there is nothing to tell, or no way to tell it.
func (m Model) LastHeartbeat() (office.Command, bool) {
	w := m.env()
	c := queue.TakeDesk{Desk: w.Seat.Desk, Clerk: w.Seat.Clerk, Still: true, Presence: queue.WindowClosed}
	return c, w.IsSignedIn() && w.Contact.Current && w.Supports(c)
}
