package card

import (
	"cmp"
	"slices"

	"okienko/internal/text/phrase"
	"okienko/internal/text/search"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/office/booking"
	"okienko/office/plan"
)

// serviceSearch is the state of the service field until the clerk takes a suggestion.
type serviceSearch struct {
	text    string
	isTyped bool   // the field shows text, and not the name of the form's service
	cursor  int    // the index of the marked suggestion
	lang    string // the language of the resident at the desk, if any; typing clears it
}

// foundServices returns the services that the typed words find. If there are none, it returns the
// services of the departments that the words match best.
func (e *editor) foundServices() []plan.Service {
	found := e.s.MatchingServices(e.search.text)
	if len(found) > 0 {
		return found
	}

	p := &e.s.Office.Plan
	query := search.Parse(e.search.text)
	bestScore := 1 // a score of 0 is no match
	for _, s := range p.Services {
		d, _ := p.Department(s.Department)
		switch score := query.Score(search.Text(d.Name, d.Short)); {
		case score > bestScore:
			found = []plan.Service{s}
			bestScore = score
		case score == bestScore:
			found = append(found, s)
		}
	}
	return found
}

// mayChoose reports whether the clerk may give the appointment a service. That can need a right
// which booking the service anew does not.
func (e *editor) mayChoose(id plan.ServiceID) bool {
	if e.isNew {
		return e.s.MayBook(id)
	}
	return e.s.Forbids(booking.Amend{Booking: e.id, Service: id}) == nil
}

// bookableMatches returns the found services that the clerk may book. Services with an offer are
// likelier, so they come before the others. Until she types, the form's own service heads the list,
// followed by the services of the department that the diary shows, or else of her desk's.
func (e *editor) bookableMatches() []plan.Service {
	var present, withHours, others []plan.Service
	for _, s := range e.foundServices() {
		switch {
		case !e.mayChoose(s.ID):
		case s.ID == e.form.service && !e.search.isTyped:
			present = append(present, s)
		case e.s.Office.Plan.TakesBookings(s.ID):
			withHours = append(withHours, s)
		default:
			others = append(others, s)
		}
	}

	found := slices.Concat(withHours, others)
	if e.search.text != "" { // typed words rank by how well they match
		return slices.Concat(present, found)
	}

	department := cmp.Or(e.department, e.s.Viewer.Desk.Department)
	var own, foreign []plan.Service
	for _, s := range found {
		if s.Department == department {
			own = append(own, s)
		} else {
			foreign = append(foreign, s)
		}
	}
	return slices.Concat(present, own, foreign)
}

func (e *editor) whyNoService() phrase.Text {
	switch {
	case len(e.foundServices()) == 0:
		return phrase.T("bookingcard.no_service")
	case len(e.bookableMatches()) > 0:
		return phrase.T("bookingcard.choose_service")
	}
	return phrase.T("agenda.forbidden")
}

// takeService puts the marked suggestion into the form, and reports whether there was one. If the service changes, the further
// services, the desk and the time are adjusted to it.
func (e *editor) takeService() bool {
	all := e.bookableMatches()
	if e.search.cursor >= len(all) {
		return false
	}

	id := all[e.search.cursor].ID
	f := &e.form
	// A card opened during a visit starts with the service of the resident's ticket. If the clerk keeps it, she is booking for
	// that resident, so the ticket's language is taken too, if the office has it. Its field unfolds to show the change.
	if lang := e.search.lang; id == f.service && lang != f.lang && slices.Contains(e.languages(), lang) {
		f.lang = lang
		e.isUnfolded = true
	}
	e.search = serviceSearch{}
	if id == f.service {
		return true
	}

	// Keep the visit's further services that go with the new one. They are added back one at a time, because each limits which
	// others can be added.
	further := f.also.List()
	f.service = id
	f.also = booking.Also{}
	for _, other := range further {
		if slices.Contains(e.addable(), other) {
			f.also = booking.AlsoOf(append(f.also.List(), other)...)
		}
	}
	if desk, _ := e.s.Office.Plan.Desk(f.desk); !desk.Offers(id) {
		f.desk = ""
	}

	// The clerk may have begun with a click on 10:07 in the week. Free times depend on the service, so only now can that be
	// rounded to a free 10:00. A time that she has confirmed since stays as it is.
	isAsClicked := f.at != 0 && f.at == e.when.clicked
	if isAsClicked && !e.when.isConfirmed {
		f.at = e.offeredNear(f.at)
	}

	// A new appointment gets the service's first free time, unless the clerk has chosen one: by naming it to the minute, by
	// confirming a suggestion, or by typing an hour (typedAt is zero otherwise).
	hasChosenTime := e.when.isToTheMinute || e.when.isConfirmed || e.when.typedAt != 0
	if e.isNew && !hasChosenTime {
		e.findTime()
	}
	return true
}

// acceptService takes the marked suggestion, and goes on to the next field.
func (e *editor) acceptService() {
	isTaken := e.takeService()
	switch {
	case !isTaken:
		e.passes(e.whyNoService()) // shows the reason as a warning
	case e.isNew:
		e.focusTimeField()
	default:
		e.focusOn(WhoID) // asks whether the resident or the office wants the change
	}
}

// addable returns the further services that the clerk may add to this visit.
func (e *editor) addable() []plan.ServiceID {
	all := booking.Addable(e.s.Office, e.form.service, e.form.also, booking.ByStaff)
	return slices.DeleteFunc(all, func(id plan.ServiceID) bool { return !e.mayChoose(id) })
}

func (e *editor) serviceName(id plan.ServiceID) string {
	if s, known := e.s.Office.Plan.Service(id); known || id == "" {
		return s.Name.In(e.s.Lang)
	}
	if b := e.booking(); id == b.Service && b.Retired != nil { // the name that the service had before it was removed
		return b.Retired.In(e.s.Lang)
	}
	return e.s.Localize(phrase.T("offered.removed"))
}

func (v *view) addService() {
	text := v.search.text
	if !v.search.isTyped {
		text = v.serviceName(v.form.service)
	}
	field := v.Field(ServiceID, phrase.T("deskforms.service"), text, func(typed string) {
		v.search = serviceSearch{text: typed, isTyped: true}
	})
	field.Steps = true
	field.KeepsTextOnFocus = v.search.isTyped
	v.On(ServiceID, func(s page.Stepped) { v.step(s.By) })

	if v.focus.id != ServiceID {
		return
	}

	list := page.Block{Kind: page.Suggestions, ID: ServicesID}
	for i, s := range v.bookableMatches() {
		department, _ := v.s.Office.Plan.Department(s.Department)
		list.Rows = append(list.Rows, page.Row{
			ID:     string(s.ID),
			Letter: s.Series,
			Text:   phrase.Literal(s.Name.In(v.s.Lang)),
			Detail: phrase.Literal(department.Brief().In(v.s.Lang)),
			On:     i == v.search.cursor,
		})
	}
	if len(list.Rows) == 0 {
		list.Empty = v.whyNoService()
	}

	v.Rows(list, func(i int) {
		v.search.cursor = i
		v.acceptService()
	})
}

func (v *view) addFurtherServices() {
	if v.form.service == "" {
		return
	}

	chosen := v.form.also.List()
	all := slices.Concat(chosen, v.addable())
	position := func(id plan.ServiceID) int {
		return slices.IndexFunc(v.s.Office.Plan.Services, func(s plan.Service) bool { return s.ID == id })
	}
	// Keep the plan's order, so that a row does not move when the clerk ticks it.
	slices.SortFunc(all, func(a, b plan.ServiceID) int { return position(a) - position(b) })

	options := builder.Map(all, func(id plan.ServiceID) builder.Option {
		return builder.Option{
			ID:    string(id),
			Label: phrase.Literal(v.serviceName(id)),
			On:    slices.Contains(chosen, id),
			Choose: func() {
				v.form.also = booking.AlsoOf(toggled(chosen, id)...)
				v.refitTime()
			},
		}
	})
	if len(options) > 0 {
		b := v.Select(AlsoID, "bookingcard.also", options)
		b.MultiSelect = true
		b.Empty = phrase.T("bookingcard.nothing_else")
	}
}
