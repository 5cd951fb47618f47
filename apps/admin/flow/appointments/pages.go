package appointments

import (
	"fmt"

	"okienko/apps/admin/flow/section"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/office"
)

// tableShare is the tables' part of the width.
const tableShare = 0.64

// AtHome reports whether no unsaved work is open.
func (m Model) AtHome() bool { return !m.diary.Card.HasChanges() }

// Badge returns how many things wait for the user. A flood counts as one, however many bookings it
// has.
func (m Model) Badge(w section.Env) int {
	n := len(m.PeopleToCall(w)) + len(m.Stranded(w)) + len(m.peopleIn(InterpreterItem, w).People)
	if m.calendar.FloodStart() != 0 {
		return n + 1
	}
	return n
}

// Hits returns what the search can find here.
func Hits(lang string) []section.Hit {
	hit := func(item, name string) section.Hit {
		return section.Hit{Open: section.Open{NavItem: section.Appointments, Item: item}, Name: phrase.T(name)}
	}
	erasure := hit(ErasureItem, "diary.erasure.title")
	erasure.Keywords = i18n.Localize(lang, phrase.T("synonyms.erasure"))

	return []section.Hit{
		erasure,
		hit(ToCallItem, "diary.to_ring"),
		hit(ToCallItem, "appointments.unreached"),
		hit(InterpreterItem, "appointments.interpreter"),
		hit(FloodItem, "appointments.flooded"),
	}
}

// Page describes what is shown.
func (m Model) Page(w section.Env) page.Page { return m.buildPage(w).Page }

// pageBuilder builds a page, and binds each control to its action on the model.
type pageBuilder struct {
	*Model
	*builder.Builder
	Page    page.Page
	env     section.Env
	intents []Intent
}

// buildPage builds the page that is shown.
func (m *Model) buildPage(w section.Env) *pageBuilder {
	pb := &pageBuilder{Model: m, env: w}
	pb.Builder = builder.New(&pb.Page)

	switch m.list {
	case inDiary:
		pb.diaryPage()
	case InterpreterItem:
		pb.addInterpreterList(m.peopleIn(InterpreterItem, w))
	case FloodItem:
		pb.addFlood(m.peopleIn(FloodItem, w))
	case LostItem:
		pb.addLostContacts(m.peopleIn(LostItem, w))
	}

	if m.list != inDiary {
		pb.Page.Name = "appointments-" + m.list
		pb.OnEscape(func() { *m = m.withList(inDiary) })
	}
	pb.addTabs()
	pb.Page = m.nav.CompletePage(pb.Page, func(string) phrase.Text { return phrase.T("frame.appointments") })
	return pb
}

// addTabs adds a tab for each list that is needed besides the diary. Without such a list there are
// no tabs.
func (pb *pageBuilder) addTabs() {
	add := func(list string, label phrase.Text) {
		const isRare = false
		pb.Tab(list, label, list == pb.list, isRare, func() { *pb.Model = pb.withList(list) })
	}

	for _, list := range []string{InterpreterItem, FloodItem, LostItem} {
		label := phrase.T("appointments." + list)
		count := len(pb.peopleIn(list, pb.env).People)
		isOpenFlood := list == FloodItem && pb.calendar.FloodStart() != 0
		needsAction := count > 0 && list != LostItem // only their notice leads to lost contacts
		isNeeded := needsAction || list == pb.list || isOpenFlood
		if !isNeeded {
			continue
		}

		if count > 0 {
			label = phrase.Literal(fmt.Sprintf("%s (%d)", i18n.Localize(pb.env.Lang, label), count))
		}
		if pb.Page.Tabs == nil { // the diary gets its tab only once there is a second one
			add(inDiary, phrase.T("diary.tab"))
		}
		add(list, label)
	}
}

func (pb *pageBuilder) addIntents(intents []Intent) { pb.intents = append(pb.intents, intents...) }

func (pb *pageBuilder) send(j job, c office.Command) { pb.intents = pb.nav.Send(j, c) }

// onSecondPress returns an action that shows question at the first press, and calls do at the
// second. The subject names what is to be confirmed, so that a first press of one button never
// confirms another.
func (pb *pageBuilder) onSecondPress(subject string, question phrase.Text, do func()) func() {
	if pb.toConfirm == subject {
		return do
	}
	return func() {
		pb.toConfirm = subject
		pb.nav.Warn(question)
	}
}

// emptyText returns the text of an empty list. The text of key speaks of the whole office, so a
// user who sees only some appointments reads instead that none of those is listed.
func (pb *pageBuilder) emptyText(key string) phrase.Text {
	if pb.calendar.SeesAll(pb.env.User, visibilityFor(pb.list)) {
		return phrase.T(key)
	}
	return phrase.T("appointments.none_of_yours")
}
