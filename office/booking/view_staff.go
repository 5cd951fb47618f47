package booking

import (
	"slices"

	"okienko/office/plan"
	"okienko/office/queue"
)

// Every staff computer has all appointments, but shows a member of staff only what their work
// needs. The lists and searches of the desk and of the manager's window ask a Viewer how much to
// show.

// Visibility is how much of an appointment a member of staff sees. Each value includes the ones before it.
type Visibility int

// The visibilities.
const (
	OnlyByCode Visibility = iota // it is in no list, but typing its whole booking code shows as much as InOutline
	InOutline                    // its time, service, number of people and state
	InFull                       // also its booking code and the visitor's needs
)

// Viewer is a member of staff who looks at appointments.
type Viewer struct {
	NoPINs bool          // the office does not use PINs, so everybody has every right
	Person plan.PersonID // who is signed in; without anybody, only the desk decides
	Desk   plan.Desk     // zero in the manager's window
	Zone   *Zone         // the appointments' time zone; if nil, TakesOver is always false
}

// outlineRights are the rights that show a department's appointments in outline. People with these
// rights either serve the visitors, or can make an appointment impossible, for example by
// shortening the hours.
var outlineRights = []plan.Right{plan.Serve, plan.StopIssuing, plan.EditHours, plan.EditServices}

// Sees returns how much of an appointment the staff's lists and searches may show.
func (v Viewer) Sees(q *queue.State, b Booking, now queue.Moment) Visibility {
	service, _ := q.Plan.Service(b.Service) // a removed service has the department "", which to May means any
	may := func(r plan.Right) bool { return q.Plan.May(v.Person, r, service.Department) }

	switch {
	case v.NoPINs,
		v.isOwn(&q.Plan, b.Service),
		q.Plan.MayBook(v.Person, service.Department),
		v.TakesOver(&q.Plan, b):
		return InFull
	case v.Receives(&q.Plan, b.Service),
		slices.ContainsFunc(outlineRights, may),
		v.helpsWith(q, b, now):
		return InOutline
	}
	return OnlyByCode
}

// Receives reports whether a service's visitors come to the viewer's desk, which then sees their appointments at
// least in outline. The front office receives everybody, since whoever has lost a code is sent there.
func (v Viewer) Receives(p *plan.Plan, id plan.ServiceID) bool {
	if v.Desk.ID == "" {
		return false
	}
	return v.isOwn(p, id) || p.IsFrontDepartment(v.Desk.Department)
}

// TakesOver reports whether the viewer's desk will serve an appointment as the stand-in for an absent colleague. Nobody
// takes over an appointment that the office has withdrawn.
func (v Viewer) TakesOver(p *plan.Plan, b Booking) bool {
	if v.Zone == nil || b.Withdrawn {
		return false
	}

	date := v.Zone.Date(b.At)
	booked := v.Zone.Hours(b)

	// Lists ask about every appointment, and working out a day with p.On is costly. So the loop
	// first looks for any entry that makes this desk a stand-in on that date. p.On then takes all
	// entries into account.
	for i := range p.Calendar {
		if entry := &p.Calendar[i]; slices.Contains(entry.StandIns, v.Desk.ID) && entry.When.Has(date) {
			hours := p.On(date).StandsIn(v.Desk.ID, func(d *plan.Desk) bool { return d.Offers(b.Service) })
			return hours.Holds(booked.From, booked.To)
		}
	}
	return false
}

// isOwn reports whether a service belongs to the viewer's desk or its department. A removed service
// belongs to every desk.
func (v Viewer) isOwn(p *plan.Plan, id plan.ServiceID) bool {
	if v.Desk.ID == "" {
		return false
	}
	service, known := p.Service(id)
	return !known || service.Department == v.Desk.Department || v.Desk.Offers(id)
}

// helpsWith reports whether an appointment is for today, and the viewer's desk now calls its service's tickets.
func (v Viewer) helpsWith(q *queue.State, b Booking, now queue.Moment) bool {
	isToday := q.Day.Opens <= b.At && b.At < q.Day.Closes
	return v.Desk.ID != "" && isToday && q.CanPickManually(v.Desk.ID, b.Service, now)
}
