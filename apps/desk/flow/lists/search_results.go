package lists

import (
	"cmp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"okienko/apps/desk/flow/dialog"
	"okienko/apps/desk/flow/part"
	"okienko/apps/desk/flow/station"
	"okienko/apps/desk/flow/viewmodel"
	"okienko/apps/desk/flow/visit"
	"okienko/internal/text/calendartext"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/diary/finder"
	"okienko/internal/ui/diary/session"
	"okienko/internal/ui/refusal"
	"okienko/office/booking"
	"okienko/office/plan"
	"okienko/office/queue"
)

// listing is the list of search results. Drawing a screen needs it several times, so it is cached,
// and never changed once it is made.
type listing struct {
	key        listingKey
	query      finder.Query
	results    []result
	rows       []viewmodel.Choice // one for each result
	defaultRow int                // the row that Enter takes unless the clerk selects another; -1 for none
	empty      phrase.Text        // why there are no rows; may be empty
	footnote   phrase.Text        // shown below the rows; may be empty
}

// listingKey is what a listing depends on.
type listingKey struct {
	office        *queue.State // replaced by every update, even if only appointments have changed
	now, clock    queue.Moment
	kind          dialog.Kind
	text, lang    string
	contacts      finder.Progress
	access        station.Access
	chosen, names int // counts that change when a department is revealed, or surnames arrive
}

// result is what a row stands for. At most one field is set.
type result struct {
	ticket          *queue.Ticket
	appointment     *booking.Booking
	service         plan.ServiceID
	department      plan.DepartmentID
	isContactSearch bool // the row starts a search of the contacts
}

// listing returns the current search results, from the cache if they are still valid.
func (m *Model) listing(w part.Env) *listing {
	key := listingKey{
		office:   w.Office,
		now:      w.Now,
		clock:    m.search.clock,
		kind:     w.Dialog.Kind,
		text:     w.Dialog.Text,
		lang:     w.Lang,
		contacts: m.search.contacts.Progress(),
		access:   w.Access(),
		chosen:   len(m.search.chosen),
		names:    m.search.namesCount,
	}

	if m.search.cache == nil || m.search.cache.key != key {
		l := lister{listing: &listing{key: key, defaultRow: -1}, w: w, s: w.Session(), search: &m.search}
		l.s.Now = m.search.clock
		l.fill()
		m.search.cache = l.listing
	}
	return m.search.cache
}

// lister makes a listing.
type lister struct {
	*listing
	w      part.Env
	s      session.Session
	search *search
}

// fill puts the results in order: the appointments that are due or were asked for, tickets and
// services, and then the rest.
func (l lister) fill() {
	l.query = finder.ParseQuery(l.s, l.w.Dialog.Text)
	f := finder.Find(l.s, finder.Search{
		Query: l.query, Contacts: l.search.contacts,
		IsRevealed: func(id plan.DepartmentID) bool { return slices.Contains(l.search.chosen, id) },
	})

	if !l.w.HasSeat() {
		f.ContactSearchLabel = phrase.Text{}
		f.Note = phrase.Text{}
	}

	var later []*booking.Booking
	for _, b := range f.Appointments {
		if finder.IsDue(l.s, b) || l.query.IsCodeOf(b) || l.search.contacts.IsStarted() {
			l.addAppointment(b)
		} else {
			later = append(later, b)
		}
	}

	if isServing(l.w) {
		l.addForServing(f)
	} else {
		l.addForSearch(f)
	}
	l.addContactSearch(f)
	for _, b := range later {
		l.addAppointment(b)
	}

	for _, d := range f.OtherDepartments {
		id, name, detail := finder.DepartmentRow(d, l.w.Lang)
		l.add(result{department: d.ID}, viewmodel.Choice{ID: id, Glyph: "building", Text: name, Detail: detail, End: phrase.T("finder.show")})
	}

	l.explain(f.Note)
	l.defaultRow = l.findDefaultRow(f.Tickets)
}

func (l lister) add(f result, row viewmodel.Choice) {
	l.results = append(l.results, f)
	l.rows = append(l.rows, row)
}

// minEnquiryLength keeps the letters of a ticket's number from being taken for an enquiry about a service.
const minEnquiryLength = 3

// addForSearch adds the tickets and then the services. Without a text, it adds the departments.
func (l lister) addForSearch(f finder.Results) {
	for _, t := range f.Tickets {
		l.add(result{ticket: t.Ticket}, ticketChoice(l.w, *t.Ticket))
	}

	isEnquiry := len(f.Services) > 0 && utf8.RuneCountInString(l.query.Text) >= minEnquiryLength
	switch {
	case !l.query.HasText() && l.w.Office.Day.Open:
		l.addDepartments()
	case isEnquiry:
		l.addServices(f.Services)
	default:
		for _, s := range f.Services {
			l.add(result{service: s.ID}, viewmodel.Choice{ID: string(s.ID), Glyph: "people", Text: l.w.ServiceName(s.ID)})
		}
	}
}

// addForServing adds the tickets that the text names, then the services, and only then those
// services' tickets, since somebody who has a ticket would have shown it. Without a text, it adds
// the tickets parked here and the desk's own services.
func (l lister) addForServing(f finder.Results) {
	w := l.w
	if !l.query.HasText() {
		for _, t := range visit.ParkedHere(w) {
			l.addTicketToServe(&t)
		}
		desk := w.Desk()
		f.Services = slices.DeleteFunc(w.MatchingServices(), func(s plan.Service) bool { return !desk.Offers(s.ID) })
	}

	for _, t := range f.Tickets {
		if t.IsExactMatch() {
			l.addTicketToServe(t.Ticket)
		}
	}
	for _, s := range f.Services {
		row := viewmodel.Choice{ID: string(s.ID), Glyph: "people", Text: w.ServiceName(s.ID), End: phrase.T("desk.serve.no_ticket")}
		l.add(result{service: s.ID}, withRefusal(w, row, queue.ServeNow{Desk: w.Seat.Desk, Service: s.ID}))
	}
	for _, t := range f.Tickets {
		if !t.IsExactMatch() {
			l.addTicketToServe(t.Ticket)
		}
	}
}

func (l lister) addTicketToServe(t *queue.Ticket) {
	w := l.w
	row := viewmodel.Choice{ID: string(t.ID), Letter: t.Series, Number: t.Number(), Text: w.ServiceName(t.Service), End: rowEnd(w, *t)}
	if w.IsFree(*t) {
		row = withRefusal(w, row, queue.ServeNow{Desk: w.Seat.Desk, Ticket: t.ID})
	} else {
		row.Off = true
		row.Detail = phaseText(*t)
	}
	l.add(result{ticket: t}, row)
}

// withRefusal disables a row, with the reason, if the office would refuse its command.
func withRefusal(w part.Env, row viewmodel.Choice, c queue.ServeNow) viewmodel.Choice {
	if r := visit.CheckServeNow(w, c); r != nil {
		row.Off = true
		row.Detail = refusal.Text(r)
	}
	return row
}

func (l lister) addAppointment(b *booking.Booking) {
	s := l.s
	// Finding an appointment's desk means planning its whole day. The card does that, and warns if there is none.
	state := s.State(booking.Seat{Booking: *b, Desk: l.w.Seat.Desk})
	row := viewmodel.Choice{
		ID:     string(b.ID),
		Glyph:  "calendar",
		Number: s.FormatTime(b.At),
		Text:   phrase.Literal(s.ServiceNames(*b)),
		Detail: state.Text,
	}
	if name := cmp.Or(l.search.contacts.Surname(b.ID), l.search.names[b.ID]); name != "" {
		row.Text = s.Join(phrase.Literal(name), row.Text)
	}
	if date := s.Bookings.Zone.Date(b.At); date != s.Today() {
		row.Detail = s.Join(phrase.Literal(calendartext.FormatDate(date)), state.Text)
	}
	if l.query.ShowsCode(s, b) {
		row.End = phrase.Literal(phrase.Code(b.Code))
	}

	if isServing(l.w) && canBeServed(l.w, b) {
		row = withRefusal(l.w, row, queue.ServeNow{Desk: l.w.Seat.Desk, Service: b.Service})
	}
	l.add(result{appointment: b}, row)
}

// addContactSearch adds the row that searches the contacts, if there is something to search for.
// After a failure, the row shows the reason.
func (l lister) addContactSearch(f finder.Results) {
	if !f.ContactSearchLabel.Empty() {
		row := viewmodel.Choice{ID: finder.ContactsRow, Glyph: "search", Text: f.ContactSearchLabel, Sentence: l.search.contacts.Failure()}
		if l.w.LacksPIN() {
			row.Sentence = l.w.JoinTexts(phrase.T("deskpin.for_search"), l.w.WhoGivesPINs())
		}
		l.add(result{isContactSearch: true}, row)
	}
}

// explain shows why no appointment is listed. If there are other rows, it does so only after the
// clerk has searched the contacts.
func (l lister) explain(note phrase.Text) {
	const ticketDigits = 3
	isWords := l.query.HasText() && !strings.ContainsFunc(l.query.Text, unicode.IsDigit)
	switch {
	case len(l.rows) > 0:
		if l.search.contacts.IsStarted() && !note.Empty() {
			l.add(result{}, viewmodel.Choice{ID: finder.NoteRow, Glyph: "info", Text: note, Off: true})
		}
	case len(l.query.Code) == ticketDigits: // as likely a ticket's number as the beginning of a code, so no reason is given
	case !note.Empty():
		l.empty = note
	case isWords && l.w.HasSeat() && !finder.HasNames(l.s):
		l.empty = phrase.T("agenda.no_names")
	}
}

// findDefaultRow returns the row that Enter takes, or -1. An Enter pressed out of habit must not
// take somebody else's appointment, so the row is an appointment only if the clerk has typed its
// whole code or telephone number.
func (l lister) findDefaultRow(tickets []finder.Ticket) int {
	first := func(fits func(result) bool) int { return slices.IndexFunc(l.results, fits) }
	if at := first(func(f result) bool { return f.appointment != nil && l.query.IsCodeOf(f.appointment) }); at >= 0 {
		return at
	}

	// contactSearch is the row that asks a member to search the encrypted surnames and telephone
	// numbers, or -1. Once that search has started, Enter takes this row if it is still listed.
	// Otherwise Enter takes an appointment only in Search, and only if it was found by a telephone
	// number: the first that is still to come, or else the first of all.
	contactSearch := first(func(f result) bool { return f.isContactSearch })
	if l.search.contacts.IsStarted() {
		if contactSearch >= 0 || l.query.Phone == "" || isServing(l.w) {
			return contactSearch
		}
		isComing := func(f result) bool {
			return f.appointment != nil && f.appointment.Phase == booking.Booked && !l.s.IsNoShow(*f.appointment)
		}
		if at := first(isComing); at >= 0 {
			return at
		}
		return first(func(f result) bool { return f.appointment != nil })
	}

	// In Search, the default is the first ticket. In Serve now, it is the first ticket that the
	// text names exactly and that a desk may take, or else the first service.
	isDefault := func(f result) bool { return f.ticket != nil }
	if isServing(l.w) {
		// Nor may Enter serve the holder of a due appointment as a walk-in, which would leave the appointment open.
		mayBeBooked := !l.query.HasText() && first(func(f result) bool { return f.appointment != nil }) >= 0
		isDefault = func(f result) bool {
			isOnlyAlike := slices.ContainsFunc(tickets, func(t finder.Ticket) bool { return t.Ticket == f.ticket && !t.IsExactMatch() })
			isTicketMeant := f.ticket != nil && l.w.IsFree(*f.ticket) && !isOnlyAlike
			return isTicketMeant || f.service != "" && !mayBeBooked
		}
	}
	if at := first(isDefault); at >= 0 {
		return at
	}
	return contactSearch
}

// ticketChoice returns a ticket's row in Search.
func ticketChoice(w part.Env, t queue.Ticket) viewmodel.Choice {
	c := viewmodel.Choice{
		ID:     string(t.ID),
		Letter: t.Series,
		Number: t.Number(),
		Text:   w.ServiceName(t.Service),
		End:    rowEnd(w, t),
		Detail: phaseText(t),
	}
	if t.Phase == queue.Waiting && !t.IsEarly(w.Now) { // bare minutes would be taken for the wait to come
		c.End = phrase.Plural("desk.waited", w.MinutesSince(t.Reference))
	}
	if t.Live() && !w.Serves(t.Service) {
		c.Detail = phrase.T("desk.not_here")
	}
	return c
}

// phaseText returns the name of a ticket's phase if the end of its row shows only a time or a desk,
// and otherwise an empty text.
func phaseText(t queue.Ticket) phrase.Text {
	switch t.Phase {
	case queue.Called, queue.Serving, queue.Parked, queue.Finished:
		return phrase.T("desk.state." + string(t.Phase))
	}
	return phrase.Text{}
}
