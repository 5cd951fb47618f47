package lists

import (
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"okienko/apps/desk/flow/card"
	"okienko/apps/desk/flow/dialog"
	"okienko/apps/desk/flow/part"
	"okienko/internal/ui/diary/finder"
	"okienko/internal/ui/diary/session"
	"okienko/office/audittrail"
	"okienko/office/booking"
	"okienko/office/plan"
	"okienko/office/queue"
)

// Two dialogs use package finder to look for tickets, appointments and services. Search calls a
// ticket or opens a card, and Serve now begins a visit. The surnames and telephone numbers of
// appointments are encrypted, so the window must ask a member to read or search them.

// search is the state of the open search besides its text. It contains surnames, so it is discarded
// when the dialog closes.
type search struct {
	text     string // the text for which contacts and chosen are valid
	contacts finder.ContactSearch
	chosen   []plan.DepartmentID // other departments whose appointments the clerk has asked to see

	// clock is the time that decides which appointments are due. It advances in steps, so that the
	// selection can be restored each time the rows move.
	clock queue.Moment

	// names has the surnames of the appointments that are due. A name is empty while it is awaited,
	// or if it cannot be read.
	names      map[booking.ID]string
	namesTag   string // the tag of the pending request for names, if any
	namesCount int    // counts the answers with names, to invalidate the cache

	cache *listing
}

// searchTagPrefix begins the tags of the search's requests.
const searchTagPrefix = "search/"

// OwnsTag reports whether a member's answer is for the search.
func OwnsTag(tag string) bool { return strings.HasPrefix(tag, searchTagPrefix) }

func (m *Model) newTag() string {
	m.requests++
	return searchTagPrefix + strconv.Itoa(m.requests)
}

func isSearching(w part.Env) bool {
	return w.Dialog.Kind == dialog.Search || w.Dialog.Kind == dialog.Serve
}

// isServing reports whether the open dialog is Serve now.
func isServing(w part.Env) bool { return w.Dialog.Kind == dialog.Serve }

// preselect resets the search if its text has changed, and selects the row that Enter should take.
func (m *Model) preselect(w part.Env) {
	if card.IsLookingForHolder(w) {
		return
	}

	if text := strings.TrimSpace(w.Dialog.Text); text != m.search.text {
		m.search.text = text
		m.search.contacts = finder.ContactSearch{}
		m.search.chosen = nil
	}

	m.search.clock = w.Now
	w.Dialog.ResetField(w.Dialog.Text)
	w.Dialog.AwaitsChoice = true
	w.Dialog.SelectionLost = false
	if at := m.listing(w).defaultRow; at >= 0 {
		w.Dialog.Select(at)
	}
}

// SyncSearch keeps the search in step with the window. It is called after every message, so the search forgets
// residents' names and numbers however it ends.
func (m *Model) SyncSearch(w part.Env) []part.Intent {
	before := m.access
	m.access = w.Access()
	if isSearching(w) && (!w.KeepsWork() || before.IsEndedBy(m.access)) {
		w.CloseDialog()
	}
	if !isSearching(w) || card.IsLookingForHolder(w) {
		m.search = search{}
		return nil
	}

	const clockStep = 10 * time.Second
	if w.Now.Since(m.search.clock).Abs() >= clockStep {
		selection := w.Selection()
		m.search.clock = w.Now
		w.RestoreSelection(selection)
	}
	return m.askForNames(w)
}

// askForNames asks for the surnames of the appointments that are due. It does so only while the
// field is empty, so that typing decrypts nothing. The audit trail records the request in the same
// way as viewing the diary.
func (m *Model) askForNames(w part.Env) []part.Intent {
	if w.Dialog.Text != "" || m.search.namesTag != "" || !w.Contact.Current {
		return nil
	}

	var ids []booking.ID
	for _, f := range m.listing(w).results {
		if f.appointment == nil || !f.appointment.Contact.HasName || f.appointment.Lost {
			continue
		}
		_, isAsked := m.search.names[f.appointment.ID]
		if !isAsked && w.CheckRight(audittrail.RecordContactView{Bookings: []booking.ID{f.appointment.ID}}) == nil {
			ids = append(ids, f.appointment.ID)
		}
	}
	if ids == nil {
		return nil
	}

	awaited := make(map[booking.ID]string)
	for _, id := range ids {
		awaited[id] = ""
	}
	m.search.addNames(awaited)
	m.search.namesTag = m.newTag()
	return []part.Intent{session.OpenNames{Tag: m.search.namesTag, Bookings: ids}}
}

// addNames adds names to a copy of the map, since earlier copies of the model share the original.
func (s *search) addNames(more map[booking.ID]string) {
	names := make(map[booking.ID]string)
	maps.Copy(names, s.names)
	maps.Copy(names, more)
	s.names = names
}

// OnMemberAnswered takes surnames, or the result of searching the contacts. An answer to an earlier search is dropped.
func (m *Model) OnMemberAnswered(w part.Env, a session.Answer) []part.Intent {
	switch a.Tag {
	case m.search.namesTag:
		m.search.addNames(a.Names)
		m.search.namesTag = ""
		m.search.namesCount++
	case m.search.contacts.AwaitedTag():
		m.search.contacts.OnAnswer(w.Session(), a)
		return m.showContactsFound(w)
	}
	return nil
}

// showContactsFound lists what the member has found. If a telephone number has just one appointment, Search opens its card.
func (m *Model) showContactsFound(w part.Env) []part.Intent {
	w.Status = part.Status{}
	m.preselect(w)
	l := m.listing(w)
	isOnlyMatch := len(l.results) == 1 && l.results[0].appointment != nil
	if l.query.Phone != "" && isOnlyMatch && !isServing(w) {
		return w.OpenVisit(l.results[0].appointment.ID, part.FocusCard)
	}
	return nil
}

// searchContacts asks a member to search the encrypted contacts for the typed text, or first has
// the clerk sign in.
func (m *Model) searchContacts(w part.Env) (intents []part.Intent) {
	if w.LacksPIN() {
		return w.AskForPIN(part.Request{Choice: finder.ContactsRow})
	}

	for _, i := range m.search.contacts.Start(w.Session(), m.listing(w).query, m.newTag()) {
		intents = append(intents, i)
	}
	m.preselect(w)
	return intents
}

// chooseDepartment adds another department's appointments to the results.
func (m *Model) chooseDepartment(w part.Env, id plan.DepartmentID) {
	m.search.chosen = append(slices.Clip(m.search.chosen), id)
	m.preselect(w)
}
