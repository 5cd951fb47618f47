package flow

import (
	"slices"

	"okienko/apps/desk/flow/card"
	"okienko/apps/desk/flow/part"
	"okienko/apps/desk/flow/station"
	"okienko/internal/status/feed"
	"okienko/internal/ui/diaryprint"
	"okienko/office/queue"
)

// onOfficeUpdate takes in the office's state, and returns the intents that it triggers at once.
func (m *Model) onOfficeUpdate(update feed.Update) []Intent {
	w := m.env()
	w.Now = update.Now

	var saveIntents []Intent
	if update.State != nil {
		saveIntents = m.health.OnUpdate(w, &update.State.Machines)
		m.copyOffice(update)
	}

	if m.emergency.IsOn() && !w.IsSignedIn() { // somebody else sits here now
		return append(m.emergency.End(w), saveIntents...)
	}
	return slices.Concat(m.help.Ring(w), m.alerts.Ring(w), saveIntents)
}

// copyOffice copies what the desk needs of the office's state, and then lets the parts and the open
// dialog adjust to it.
func (m *Model) copyOffice(update feed.Update) {
	w := m.env()
	selection := w.Selection() // restored below, since the update may move the rows

	seat := m.seating.IntendedSeat(w)
	w.Office = station.Excerpt(&update.State.Queue, seat)
	if m.decryptNote != nil {
		station.DecryptNotes(w.Office, update.State.People.DayKey, m.decryptNote)
	}
	w.Level = max(1, update.State.Machines.Level)
	w.KiosksWithoutComputer = diaryprint.PlacesWithoutKiosk(&update.State.Queue.Plan, &update.State.Machines)
	w.Zone = update.In(w.Zone)
	w.BookingZone = update.State.Bookings.Zone
	w.Auth = w.Auth.WithZone(w.Zone).WithState(update.State, w.Now)

	m.appointments.OnUpdate(update.State)
	m.alerts.OnUpdate(w, update.State, seat.Desk)
	m.syncLanguage()
	m.seating.OnUpdate(w)
	m.walkin.OnUpdate(w, &update.State.Queue)

	if !m.isDialogValid() {
		w.SuspendDialog()
	}
	w.RestoreSelection(selection)
	w.PruneCardDrafts()
	card.OnUpdate(w)
}

// onTick advances the time, and does whatever has become due.
func (m *Model) onTick(now queue.Moment) []Intent {
	w := m.env()
	w.Now = now
	if w.Status.Until != 0 && now >= w.Status.Until {
		w.Status = part.Status{}
	}

	if m.health.StartedAt() == 0 {
		m.health.OnFirstTick(now)
		w.ContactLostAt = max(w.ContactLostAt, now) // time without contact counts from the start at the earliest
	}

	if m.seating.IsIdleWithoutPIN(w) {
		m.appointments.HideIdleBooking(w)
	}

	authIntents := m.seating.UpdateAuth(w, feed.Tick{Now: now})
	return slices.Concat(
		authIntents,
		m.seating.LockIfIdle(w),
		m.emergency.OnTick(w),
		m.help.Ring(w),
		m.seating.SendHeartbeat(w),
		m.request.ReportShown(w),
	)
}

// onContact records the contact state and when contact was lost. Once contact is back, emergency
// calling ends, unless it still has a current ticket.
func (m *Model) onContact(c feed.Contact) []Intent {
	w := m.env()
	if w.Contact.Current && !c.Current {
		w.ContactLostAt = w.Now
	}
	w.Contact = c

	if !c.Current {
		return nil
	}

	m.alerts.OnReconnected(w)
	if m.emergency.IsOn() && !m.emergency.HasTicket() {
		return m.emergency.End(w)
	}
	return m.seating.ResumeSignIn(w)
}
