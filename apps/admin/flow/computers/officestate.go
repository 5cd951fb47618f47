package computers

import (
	"slices"

	"okienko/internal/status/keyholders"
	"okienko/office"
	"okienko/office/booking"
	"okienko/office/machines"
	"okienko/office/people"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/office/signage"
)

// officeState is a copy of the parts of the office's state that the section needs.
type officeState struct {
	machines           []machines.Machine
	invitations        []machines.Invitation
	setups             []machines.Setup
	level              int
	support            string // whom the office asks for help
	technician         string // the e-mail address that is told of outages
	hasMail            bool
	requiresPINs       bool
	hasKeyInLog        bool         // the log holds the office's key, encrypted
	recovery           string       // the recovery key's public half; without one there are no backups
	paperConfirmedAt   queue.Moment // when the recovery key was last checked against its paper copy
	waiting            int          // how many people wait
	isOpen             bool         // the business day has begun
	offersAppointments bool
	hasContacts        bool // of residents
	lastAppointment    queue.Moment
	shifts             []shift
	signedIn           []people.Presence
	secrets            secretsState
	fromFile           queue.FromFile // which machine's office file replaced the plan, and when
	night              machines.Night
	keyReplacement     machines.KeyReplacement
	pins               []people.PIN

	// The rules replace these as a whole, and never change them, so they need no copy.
	plan         plan.Plan
	screens      []signage.Screen
	acknowledged []machines.Notice
	keyUses      []machines.KeyUse
	replacements []machines.Replacement
}

func newOfficeState(s *office.State) officeState {
	register := &s.Machines
	q := &s.Queue
	return officeState{
		machines:           slices.Clone(register.Machines),
		invitations:        slices.Clone(register.Invitations),
		setups:             slices.Clone(register.Setups),
		level:              register.Level,
		support:            register.Support,
		technician:         register.Technician,
		hasMail:            s.Bookings.Server.Address != "",
		requiresPINs:       s.People.Protected(&q.Plan),
		hasKeyInLog:        len(register.SealedKey()) > 0,
		recovery:           register.Recovery,
		paperConfirmedAt:   register.Confirmed,
		waiting:            q.CountWaiting(),
		isOpen:             q.Day.Open,
		offersAppointments: len(q.Plan.Appointments) > 0,
		hasContacts:        keyholders.HasContacts(s),
		lastAppointment:    lastAppointmentIn(s.Bookings.Bookings),
		shifts:             shiftsIn(q),
		signedIn:           slices.Clone(s.People.SignedIn),
		secrets:            newSecretsState(s),
		fromFile:           q.FromFile,
		night:              register.Nights(),
		keyReplacement:     register.KeyReplacement,
		pins:               slices.Clone(s.People.PINs),
		plan:               q.Plan,
		screens:            s.Signage.Screens,
		acknowledged:       register.Acknowledged,
		keyUses:            register.KeyUses,
		replacements:       register.Replacements,
	}
}

// lastAppointmentIn returns the time of the latest booked appointment, or zero if there is none.
func lastAppointmentIn(all []booking.Booking) (last queue.Moment) {
	for _, b := range all {
		if b.Phase == booking.Booked {
			last = max(last, b.At)
		}
	}
	return last
}

// machine finds a machine, even one that has been removed.
func (r officeState) machine(id machines.ID) (machines.Machine, bool) {
	return (&machines.State{Machines: r.machines}).Machine(id)
}
