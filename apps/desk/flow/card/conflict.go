package card

import (
	"slices"

	"okienko/apps/desk/flow/describe"
	"okienko/apps/desk/flow/part"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/conflict"
	"okienko/office/plan"
	"okienko/office/queue"
)

// Two clerks may edit the same ticket. For each edited field, the card remembers the value that the
// clerk saw before changing it. If a colleague then saves a third value, the card shows that value
// before Save replaces it.

// fieldValues is what a ticket has in the fields where two clerks can disagree. Priority is not
// among them: two clerks who change it both give it the same value.
type fieldValues struct {
	Service     plan.ServiceID
	For         queue.Recipient
	Where       queue.Where
	Appointment string
	Needs       []queue.Need
}

func valuesOf(w part.Env, t queue.Ticket) fieldValues {
	b, _ := w.Bookings().OfTicket(t.ID)
	v := fieldValues{
		Service:     t.Service,
		For:         keptRecipient(t, ""),
		Where:       t.Position(),
		Appointment: string(b.ID),
	}
	if describe.SeesNeeds(w, t) {
		v.Needs = slices.Sorted(slices.Values(t.Needs))
	}
	return v
}

// rememberValues records the ticket's values in the fields that the clerk has not changed yet, and
// can therefore see.
func rememberValues(w part.Env, t queue.Ticket) {
	now := valuesOf(w, t)
	w.EditInput(func(in *input) {
		if in.Service == "" {
			in.Before.Service = now.Service
		}
		if in.For == nil {
			in.Before.For = now.For
		}
		if in.Where == "" {
			in.Before.Where = now.Where
		}
		if in.Appointment == nil {
			in.Before.Appointment = now.Appointment
		}
		if in.Needs == nil {
			in.Before.Needs = now.Needs
		}
	})
}

// conflicts returns the values that others have saved since the clerk changed the same fields, and
// that saving would replace.
func (f form) conflicts() (all []conflict.Value) {
	w := f.w
	e := f.edits
	before := inputOf(w).Before
	now := valuesOf(w, f.ticket)
	add := func(label string, text phrase.Text) { all = append(all, conflict.Value{Label: label, Text: text}) }

	if e.Service != "" && isConflicting(now.Service, before.Service, e.Service) {
		add("ticketcard.service", w.ServiceName(now.Service))
	}

	// A ticket that is called or ends loses its desk and its position, but nobody has chosen that.
	waits := f.ticket.Phase == queue.Waiting
	if waits && e.For != nil && isConflicting(now.For, before.For, *e.For) {
		add("ticketcard.desk", f.recipientName(now.For))
	}
	if now.Where != "" && e.Where != "" && isConflicting(now.Where, before.Where, e.Where) {
		add("ticketcard.place", phrase.T("desk.where."+string(now.Where)))
	}
	if e.Appointment != nil && isConflicting(now.Appointment, before.Appointment, *e.Appointment) {
		add("ticketcard.appointment", f.appointmentName(now.Appointment))
	}

	hasOtherNeeds := !slices.Equal(now.Needs, before.Needs) && !slices.Equal(now.Needs, slices.Sorted(slices.Values(e.Needs)))
	if e.Needs != nil && hasOtherNeeds && describe.SeesNeeds(w, f.ticket) {
		add("desk.do.needs", w.JoinTexts(builder.Map(now.Needs, describe.Need)...))
	}
	return all
}

// isConflicting reports whether a value is neither the one that the clerk began with nor the one
// that the clerk has chosen.
func isConflicting[T comparable](value, before, chosen T) bool {
	return value != before && value != chosen
}
