package appointments

import (
	"cmp"
	"slices"
	"strconv"
	"time"

	"okienko/apps/desk/flow/deskstatus"
	"okienko/apps/desk/flow/dialog"
	"okienko/apps/desk/flow/part"
	"okienko/apps/desk/flow/viewmodel"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/diary/session"
	"okienko/office"
	"okienko/office/booking"
	"okienko/office/plan"
	"okienko/office/queue"
)

// An appointment is left behind if the last clerk for its service goes away before its time. This
// file lists such appointments for the leaving clerk, shows her the contacts of holders whom she
// must phone, and warns the front office afterwards.

// leftBehind returns today's coming appointments that nobody would serve once this clerk has left.
// If she has said when she is back, it leaves out the appointments from that time on.
func (m *Model) leftBehind(w part.Env) (left []booking.Booking) {
	if !w.HasSeat() {
		return nil
	}

	// away is what the clerk has said in the open dialog about her absence. It is timed if it names
	// when she is back.
	away := deskstatus.InputOf(w.Dialog).Absence
	for _, b := range m.todaysBookings(w) {
		// Somebody whose time has just come may still check in during her break.
		mayComeMeanwhile := away.IsTimed() && isAwaited(b) && w.Office.OnTime(b.At, w.Now)
		isExpected := isStillToCome(b, w.Now) || mayComeMeanwhile
		if !isExpected || !w.IsLastToServe(b.Service) {
			continue
		}

		// She reads her return time in whole minutes, so a return within the appointment's own
		// minute counts as in time.
		isBackInTime := away.IsTimed() && w.BackAt(away).Since(b.At) < time.Minute
		if !isBackInTime {
			left = append(left, b)
		}
	}
	return left
}

func isStillToCome(b booking.Booking, now queue.Moment) bool {
	return isAwaited(b) && b.At >= now
}

func isAwaited(b booking.Booking) bool {
	return (b.Phase == booking.Booked || b.Phase == booking.Unconfirmed) && !b.Withdrawn
}

// UncoveredNotices warns the front office of appointments whose clerk has left for the day, before
// their holders come. It returns one notice for each department.
func (m *Model) UncoveredNotices(w part.Env) (all []viewmodel.Notice) {
	front, exists := w.Office.Plan.FrontDepartment()
	isFrontDesk := exists && front.ID == w.Desk().Department
	if !isFrontDesk || len(w.Office.Stops) == 0 {
		return nil
	}

	// The stage of a service says why nobody calls it. DeskVacated means that its clerk will not be
	// back today.
	stages := w.Office.Stages(w.Now)
	times := make(map[plan.DepartmentID][]queue.Moment)
	for _, b := range m.todaysBookings(w) {
		if isStillToCome(b, w.Now) && stages.OfService(b.Service).Lapse == queue.DeskVacated {
			service, _ := w.Office.Plan.Service(b.Service)
			times[service.Department] = append(times[service.Department], b.At)
		}
	}

	for _, d := range w.Office.Plan.Departments {
		if at := times[d.ID]; len(at) > 0 {
			all = append(all, viewmodel.Notice{
				Severity: viewmodel.Warning,
				Glyph:    "calendar",
				Where:    cmp.Or(d.Short.In(w.Lang), d.Name.In(w.Lang)),
				Text:     phrase.T("pause.uncovered", "Number", strconv.Itoa(len(at)), "Time", w.FormatTime(slices.Min(at))),
				Detail:   phrase.T("pause.find_stand_in"),
			})
		}
	}
	return all
}

// CanCallOff reports whether leaving could withdraw any appointment. It cannot where a supervisor has stopped the service.
func (m *Model) CanCallOff(w part.Env) bool {
	// These are the services that the clerk may stop as she leaves.
	ending := w.EndingWithShift()
	return slices.ContainsFunc(m.leftBehind(w), func(b booking.Booking) bool { return slices.Contains(ending, b.Service) })
}

// LeftBehind returns the rows of the appointments that this clerk would leave behind.
func (m *Model) LeftBehind(w part.Env) (rows []viewmodel.Choice) {
	ending := w.EndingWithShift()
	for _, b := range m.leftBehind(w) {
		row := viewmodel.Choice{
			ID:     string(b.ID),
			Glyph:  "calendar",
			Number: w.FormatTime(b.At),
			Off:    true,
			Text:   phrase.Literal(m.session(w).ServiceNames(b)),
			Detail: m.session(w).ReachabilityText(b),
		}
		if !slices.Contains(ending, b.Service) {
			row.Detail = phrase.T("pause.stays_booked")
		}
		if c := deskstatus.InputOf(w.Dialog).ShowsContacts[b.ID]; c != (booking.Contact{}) {
			row.Detail = w.JoinTexts(phrase.Literal(cmp.Or(session.GroupPhone(c.Phone), c.Mail)), row.Detail)
		}
		rows = append(rows, row)
	}
	return rows
}

// bookingsToPhone returns the appointments left behind whose holders would get no message.
func (m *Model) bookingsToPhone(w part.Env) (ids []booking.ID) {
	for _, b := range m.leftBehind(w) {
		if m.session(w).ReachabilityText(b).Key == "pause.reach_call" {
			ids = append(ids, b.ID)
		}
	}
	return ids
}

func (m *Model) mayShowContacts(w part.Env) (phrase.Text, bool) {
	if !isLeaving(w) || len(m.bookingsToPhone(w)) == 0 {
		return phrase.Text{}, false
	}
	return m.mayChangeCalendar(w)
}

// sampleChange returns a command that is only checked, never sent. Whoever may cancel appointments in some
// department may ask for contacts.
func sampleChange(part.Env) office.Command { return booking.Cancel{ByStaff: booking.ByStaff} }

// contactsTag is the tag of the request that toggleContacts sends.
const contactsTag = "to-call"

// toggleContacts asks for the contacts of the holders who would get no message, or hides them.
func (m *Model) toggleContacts(w part.Env) []part.Intent {
	w.Status = part.Status{}
	if deskstatus.InputOf(w.Dialog).ShowsContacts != nil {
		setContacts(w, nil)
		return nil
	}

	setContacts(w, map[booking.ID]booking.Contact{}) // empty means awaited, and nil hidden

	// One forbidden contact would fail the whole request.
	ids := slices.DeleteFunc(m.bookingsToPhone(w), func(id booking.ID) bool {
		return w.CheckRight(booking.Cancel{Booking: id, ByStaff: booking.ByStaff}) != nil
	})
	return []part.Intent{session.OpenContacts{Tag: contactsTag, Bookings: ids}}
}

// showContacts shows the contacts that have arrived, unless their dialog was closed or the window
// locked in the meantime.
func showContacts(w part.Env, a session.Answer) {
	switch {
	case deskstatus.InputOf(w.Dialog).ShowsContacts == nil: // they are no longer wanted
	case len(a.Contacts) == 0:
		setContacts(w, nil)
		w.Status = part.WarningStatus("agenda.not_opened")
	default:
		setContacts(w, a.Contacts)
	}
}

func setContacts(w part.Env, contacts map[booking.ID]booking.Contact) {
	w.EditInput(func(in *deskstatus.Input) { in.ShowsContacts = contacts })
}

// isLeaving reports whether a leaving clerk is being asked about her appointments.
func isLeaving(w part.Env) bool {
	return w.Dialog.Kind == dialog.WithdrawAppointments
}
