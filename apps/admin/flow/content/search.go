package content

import (
	"strings"

	"okienko/apps/admin/flow/section"
	"okienko/internal/text/phrase"
	"okienko/office/plan"
	"okienko/office/signage"
)

// What section.Open can name, besides unsavedRow, the round and the calendar.
const (
	itemHit = "item:"
	kindHit = "new:"
)

// Hits returns what the window's search finds here.
func (m Model) Hits(w section.Window) (all []section.Hit) {
	m.serve(w)
	add := func(item string, name phrase.Text, also string) {
		all = append(all, section.Hit{Open: section.Open{Entry: section.Content, Item: item}, Name: name, Also: also})
	}
	m.unit = plan.AllUnits
	for _, c := range m.cards() {
		prefix, p := itemHit, c.Post()
		if c.unsaved {
			prefix = unsavedRow
		}
		add(prefix+string(c.ID), titleOf(p), wordsOf(&p.Content))
	}
	add(string(ordering), m.title(ordering), m.say(phrase.T("editor.round_words")))
	add(string(planning), m.title(planning), m.say(phrase.T("editor.do.calendar")))
	if len(m.writable()) > 0 {
		for _, k := range m.offeredKinds() {
			add(kindHit+string(k), phrase.T("editor.new_of", "Kind", m.say(kindName(k))), m.say(phrase.T("editor.about."+string(k))))
		}
	}
	return all
}

// turnTo opens a hit. What was being written waits in the list.
func (m *Model) turnTo(hit string) {
	if hit == "" {
		return
	}
	m.goHome()
	switch prefix, id, _ := strings.Cut(hit, ":"); prefix + ":" {
	case itemHit, unsavedRow:
		m.choose(signage.ItemID(id), strings.HasPrefix(hit, unsavedRow))
		m.picked = true
	case kindHit:
		m.begin(signage.Kind(id))
	case string(ordering) + ":":
		m.openRound()
	default:
		m.openCalendar()
	}
}
