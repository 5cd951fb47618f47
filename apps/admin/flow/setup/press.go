package setup

import (
	"strings"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/plan/edit"
)

// pressed handles a button press.
func (m Model) pressed(id string) (Model, []Intent) {
	if m.pendingTag != "" {
		return m, nil // busy, as the status message says
	}
	again := m.asked == id
	m.line, m.asked = page.Line{}, ""
	switch id {
	case applyID:
		return m.apply(again)
	case discardID:
		return m.discard(again), nil
	case changesID:
		return m.leave().turn(home), nil
	}
	switch m.at {
	case home:
		return m.homeDoes(id)
	case things, choosing:
		if _, takes := m.copiesInto(); takes && id == pasteID {
			return m, []Intent{ReadCopied{}}
		}
		return m.thingsDo(id), nil
	case undoing:
		return m.undoingDoes(id)
	case displacing:
		return m.displacingDoes(id)
	case guiding:
		return m.guideDoes(id)
	}
	return m.filesDo(id)
}

// discard drops all changes, on the second press.
func (m Model) discard(again bool) Model {
	if !again {
		return m.ask(discardID, phrase.Plural("setup.line_discard_again", len(m.invalidInputs())+len(Changes(&m.base, &m.draft, m.live, m.lang))))
	}
	m.draft, m.typed, m.copies = edit.Clone(m.base), nil, 0
	return m.turn(home).say(page.Info, phrase.T("setup.line_discarded"))
}

func (m Model) homeDoes(id string) (Model, []Intent) {
	switch id {
	case undoID:
		if m.earlier.Revision > 0 {
			return m.turn(undoing), nil
		}
	case importID:
		m = m.turn(importing)
		m.files = files{}
		return m, []Intent{FindFiles{}}
	case exportID:
		m = m.turn(exporting)
		m.files = files{path: fileName(m.base)}
		return m, nil
	case guideID:
		m.guide = newGuide(m.cfg.Office)
		return m.turn(guiding), nil
	}
	return m, nil
}

func (m Model) thingsDo(id string) Model {
	switch {
	case id == backID:
		return m.back()
	case m.at == choosing:
		return m
	case id == removeID:
		return m.removeThing()
	case id == upID:
		return m.moveThing(-1)
	case id == downID:
		return m.moveThing(1)
	case id == weekID:
		return m.copyMonday()
	case strings.HasPrefix(id, addID):
		return m.addThing(strings.TrimPrefix(id, addID))
	}
	return m.openField(id)
}

// openField opens a field's options page or nested list.
func (m Model) openField(id string) Model {
	f, ok := m.fieldNamed(id)
	switch {
	case !ok:
	case f.kind == opens:
		m.trail = append(m.trail[:len(m.trail):len(m.trail)], spot{list: f.id})
		return m.leave().turn(things)
	case f.kind == pick || f.kind == several:
		m = m.turn(choosing)
		m.field = id
	}
	return m
}
