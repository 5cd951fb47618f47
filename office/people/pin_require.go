package people

import (
	"slices"

	"okienko/office/machines"
	"okienko/office/plan"
	"okienko/office/queue"
)

// An office can start using PINs without interrupting its work. A manager first prepares
// everybody's PIN (SetPIN.Prepared), and then chooses when they take effect (RequirePINs). That
// never happens unless a manager could then sign in, and clerks may finish the visits that are
// under way.

// RequirePINs puts the prepared PINs into force at From, or at once if From is not in the future.
// It replaces an earlier choice, and changes nothing while PINs are required.
type RequirePINs struct {
	From   queue.Moment `json:"from,omitempty"`
	Cancel bool         `json:"cancel,omitempty"` // withdraws the earlier choice; the PINs stay prepared
}

// Kind names the command in the log.
func (RequirePINs) Kind() string { return "require_pins" }

func (c RequirePINs) apply(s *State, scene Scene) ([]queue.Event, *queue.Refusal) {
	switch {
	case s.Guarded(scene.Plan): // they are required already
	case c.Cancel:
		s.RequiredFrom = 0
	case !s.ManagerCanSignIn(scene.Plan, scene.Machines, max(c.From, scene.At)):
		return nil, &queue.Refusal{Code: NoManagerPIN}
	case c.From > scene.At:
		s.RequiredFrom = c.From
	default:
		s.enforcePINs()
	}
	return nil, nil
}

// ManagerCanSignIn reports whether somebody who may edit people could sign in at a manager's
// computer if PINs were required at a moment.
func (s *State) ManagerCanSignIn(p *plan.Plan, m *machines.State, at queue.Moment) bool {
	isUnlockedManager := func(pin PIN) bool {
		return at >= pin.LockedUntil && p.IsPermanentManager(pin.Person)
	}
	if !slices.ContainsFunc(s.PINs, isUnlockedManager) {
		return false
	}

	// A computer can check a PIN only if it can decrypt the pepper.
	canCheckPINs := func(machine machines.Machine) bool {
		return machine.Role == machines.Admin && slices.Contains(s.Pepper.To, machine.Recipient)
	}
	return !m.Founded() || slices.ContainsFunc(m.Present(), canCheckPINs)
}

// FireTimer requires PINs if the chosen moment has come. The choice lapses if by then no manager
// could sign in.
func (s *State) FireTimer(p *plan.Plan, m *machines.State, at queue.Moment) {
	if s.RequiredFrom == 0 || at < s.RequiredFrom {
		return
	}

	s.RequiredFrom = 0
	if s.ManagerCanSignIn(p, m, at) {
		s.enforcePINs()
	}
}

// enforcePINs puts the prepared PINs into force, and ends the sign-ins, which may have been by name alone.
func (s *State) enforcePINs() {
	for i := range s.PINs {
		s.PINs[i].Prepared = false
		s.PINs[i].Protects = false
	}
	s.RequiredFrom = 0
	s.SignedIn = nil
}

// Visit is the ticket, if any, that a desk was calling or serving when PINs became required.
type Visit struct {
	Desk   plan.DeskID    `json:"desk"`
	Ticket queue.TicketID `json:"ticket,omitempty"`
}

// Begin must be called when PINs have become required, by whichever command. It records the desks
// that have a clerk, so that these clerks can finish their visits without a PIN.
func (s *State) Begin(desks []queue.Desk) {
	s.enforcePINs()

	s.Finishing = nil
	for _, d := range desks {
		if d.Taken() {
			s.Finishing = append(s.Finishing, Visit{Desk: d.ID, Ticket: d.Ticket})
		}
	}
}

// Finishes reports whether a desk is still in the visit that it had when PINs became required.
func (s *State) Finishes(d queue.Desk) bool {
	return d.Ticket != "" && slices.Contains(s.Finishing, Visit{Desk: d.ID, Ticket: d.Ticket})
}

// PersonAt returns the person who sits at a desk, or false if the plan does not list them. If the
// desk records no person's ID, it goes by the clerk's name.
func PersonAt(p *plan.Plan, d queue.Desk) (plan.Person, bool) {
	for _, person := range p.People {
		if d.Person == string(person.ID) || (d.Person == "" && d.Clerk == person.Name) {
			return person, true
		}
	}
	return plan.Person{}, false
}
