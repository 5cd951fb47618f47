package setup

import (
	"slices"
	"strconv"
	"strings"

	"okienko/internal/text/calendartext"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/plan/edit"
)

// The buttons of an item page. Those that belong to a list are followed by its path.
const (
	backID     = "back"
	addID      = "add "
	addsID     = "adds" // the group of add buttons
	removeID   = "remove"
	upID       = "up"
	downID     = "down"
	weekID     = "week"
	changesID  = "changes"
	applyID    = "apply"
	discardID  = "discard"
	undoID     = "undo"
	importID   = "import"
	exportID   = "export"
	nextID     = "next"
	thingsID   = "things"
	partsID    = "parts"
	optionsID  = "options"
	changeRows = "what"
)

// open shows a part of the plan.
func (m Model) open(id string) Model {
	m = m.leave()
	m.part = id
	m.trail = []spot{firstSpot(partOf(id).lists, &m.draft)}
	return m.turn(things)
}

// firstSpot returns the position of the first item in any of the lists, or the start of the first
// list if all are empty.
func firstSpot(all []list, p *plan.Plan) spot {
	if i := slices.IndexFunc(all, func(l list) bool { return l.size(p) > 0 }); i >= 0 {
		return spot{list: all[i].path}
	}
	return spot{list: all[0].path}
}

// write handles the new text of a field.
func (m Model) write(id, text string) Model {
	m.line = page.Line{}
	switch m.at {
	case guiding:
		return m.guideWrites(id, text)
	case importing, exporting:
		m.files.path = text
		return m
	}
	f, ok := m.fieldNamed(id)
	if !ok || f.kind != write {
		return m
	}
	m.draft = edit.Clone(m.draft)
	sense := f.set(&m.draft, text, m.today())
	m.typed = typedIn(m.typed, id, text, sense, f.parseErrorKey)
	for _, t := range m.invalidInputs() { // retry: Monday may close once Tuesday has hours
		if other, here := m.fieldNamed(t.id); here && t.id != id {
			m.typed = typedIn(m.typed, t.id, t.text, other.set(&m.draft, t.text, m.today()), other.parseErrorKey)
		}
	}
	return m.copyDays()
}

// typedIn returns all with a field's text and parse error updated.
func typedIn(all []typing, id, text string, sense bool, fault string) []typing {
	if sense {
		fault = ""
	}
	return append(without(all, id), typing{id, text, fault})
}

func without(all []typing, id string) []typing {
	return slices.DeleteFunc(slices.Clone(all), func(t typing) bool { return t.id == id })
}

// copyDays copies the form's entry for each further day in its date field.
func (m Model) copyDays() Model {
	l, i, _ := m.here()
	if l.copies == nil {
		return m
	}
	var days []calendar.Date
	for _, t := range m.typed {
		if t.id == l.item(i)+".date" {
			days = calendartext.ReadDays(t.text, m.today())
		}
	}
	m.copies = l.copies(&m.draft, i, m.copies, days)
	return m
}

// chose handles a selection in a choice field.
func (m Model) chose(c page.Chose) Model {
	m.line = page.Line{}
	if m.at == guiding {
		return m.guideChose(c)
	}
	f, ok := m.fieldNamed(c.ID)
	if !ok || f.kind != few {
		return m
	}
	if all := f.options(&m.draft); c.Option >= 0 && c.Option < len(all) {
		was := m.draft
		m.draft = edit.Clone(m.draft)
		f.choose(&m.draft, all[c.Option].id)
		m = m.leave().moveTyped(&was)
	}
	return m
}

// picked handles a list selection.
func (m Model) picked(p page.Picked) (Model, []Intent) {
	m.line = page.Line{}
	switch {
	case m.at == home && m.base.Revision == 0 && p.ID == partsID:
		return m.begins(p.Row)
	case m.at == home && p.ID == partsID:
		return m.open(p.Row), nil
	case p.ID == changeRows:
		return m.goTo(p.Row), nil
	case m.at == things:
		return m.pickThing(p.Row), nil
	case m.at == displacing:
		return m.updateCalls(p)
	case m.at == choosing:
		return m.pickOption(p.Row), nil
	case m.at == importing:
		m.files.path = p.Row
		return m, nil
	case m.at == guiding:
		return m.guidePicks(p.Row)
	}
	return m, nil
}

func (m Model) pickThing(row string) Model {
	level := len(m.trail) - 1
	for _, l := range m.lists(level) {
		for i := range l.size(&m.draft) {
			if l.item(i) == row {
				m = m.leave()
				m.trail = append(slices.Clone(m.trail[:level]), spot{l.path, i})
			}
		}
	}
	return m
}

// pickOption selects an option. In a multiple selection it toggles the option and stays on the
// page.
func (m Model) pickOption(id string) Model {
	f, ok := m.fieldNamed(m.field)
	if !ok {
		return m.turn(things)
	}
	was := m.draft
	m.draft = edit.Clone(m.draft)
	f.choose(&m.draft, id)
	m = m.moveTyped(&was)
	if f.kind == several {
		return m
	}
	return m.chosen()
}

// chosen returns to the form and restores the focus.
func (m Model) chosen() Model {
	field := m.field
	m = m.turn(things)
	m.focus = field
	return m
}

// goTo opens the item or field at a plan path. What follows a space only makes a row's ID unique.
func (m Model) goTo(row string) Model {
	path, _, _ := strings.Cut(row, " ")
	path = officeField(&m.draft, path)
	for _, p := range parts() {
		if trail := trailTo(p.lists, &m.draft, path); trail != nil {
			m = m.open(p.id)
			m.trail, m.focus = trail, path
			return m
		}
	}
	for _, p := range parts() {
		for _, l := range p.lists {
			if l.path != path && !strings.HasPrefix(path, l.path+"[") && !strings.HasPrefix(path, l.path+".") {
				continue
			}
			m = m.open(p.id)
			m.trail = []spot{{list: l.path}}
			if i := indexIn(path, l.path); i < l.size(&m.draft) {
				m.trail[0].i = i
			}
			return m
		}
	}
	return m
}

// indexIn returns the index that follows a list's path: 3 in "services[3].name".
func indexIn(path, list string) int {
	rest := strings.TrimPrefix(path, list+"[")
	i, err := strconv.Atoi(rest[:max(0, strings.Index(rest, "]"))])
	if err != nil {
		return 0
	}
	return i
}

// addThing appends an item to a list, with defaults from the selected item, and opens its form.
func (m Model) addThing(path string) Model {
	level := len(m.trail) - 1
	l, ok := listNamed(m.lists(level), path)
	if !ok || l.fixed {
		return m
	}
	beside := -1
	if at := m.trail[level]; at.list == path && at.i < l.size(&m.draft) {
		beside = at.i
	}
	m.draft = edit.Clone(m.draft)
	l.add(&m.draft, beside)
	n := l.size(&m.draft) - 1
	m.trail = append(slices.Clone(m.trail[:level]), spot{path, n})
	m = m.leave().turn(things)
	m.fresh = l.item(n)
	if all := l.form(&m.draft, n); len(all) > 0 {
		m.focus = all[0].id
	}
	if l.asks != "" {
		return m.openField(l.item(n) + "." + l.asks)
	}
	return m
}

// removeThing removes the selected item, or shows why it must stay.
func (m Model) removeThing() Model {
	l, i, ok := m.here()
	if !ok || l.fixed {
		return m
	}
	if why := l.removalBlocker(&m.draft, m.live, i); !why.Empty() {
		return m.say(page.Warning, why)
	}
	name := say(m.lang, l.row(&m.draft, i, m.lang).Text)
	was := m.draft
	m.draft = edit.Clone(m.draft)
	if l.copies != nil {
		l.copies(&m.draft, i, m.copies, nil)
	}
	l.remove(&m.draft, i)
	m.trail = slices.Clone(m.trail)
	m.trail[len(m.trail)-1].i = max(0, i-1)
	if l.size(&m.draft) == 0 {
		m.trail[len(m.trail)-1] = firstSpot(m.lists(len(m.trail)-1), &m.draft)
	}
	m.typed = slices.DeleteFunc(slices.Clone(m.typed), func(t typing) bool { return strings.HasPrefix(t.id, l.item(i)+".") })
	return m.leave().moveTyped(&was).turn(things).say(page.Info, phrase.T("setup.line_removed", "Name", name))
}

// moveThing swaps the selected item with a neighbour.
func (m Model) moveThing(by int) Model {
	l, i, ok := m.here()
	if j := i + by; ok && !l.fixed && !l.sorted && j >= 0 && j < l.size(&m.draft) {
		was := m.draft
		m.draft = edit.Clone(m.draft)
		l.swap(&m.draft, i, j)
		m.trail = slices.Clone(m.trail)
		m.trail[len(m.trail)-1].i = j
		m = m.leave().moveTyped(&was)
	}
	return m
}

// copyMonday copies Monday's hours, if valid, to the other working days.
func (m Model) copyMonday() Model {
	m.draft = edit.Clone(m.draft)
	for _, f := range m.fields() {
		if f.label != "mon" {
			continue
		}
		if slices.ContainsFunc(m.invalidInputs(), func(t typing) bool { return t.id == f.id }) {
			return m.say(page.Warning, phrase.T("setup.line_problems"))
		}
		for _, other := range m.fields() {
			if day := other.label; day == "tue" || day == "wed" || day == "thu" || day == "fri" {
				other.set(&m.draft, f.get(&m.draft), m.today())
				m.typed = without(m.typed, other.id)
			}
		}
	}
	return m.leave()
}

// back goes one step back.
func (m Model) back() Model {
	m = m.leave()
	switch {
	case m.at == choosing:
		return m.chosen()
	case m.at == things && len(m.trail) > 1:
		inner := m.trail[len(m.trail)-1].list
		m.trail = slices.Clone(m.trail[:len(m.trail)-1])
		m = m.turn(things)
		m.focus = inner // an opener's ID is the path of its list
		return m
	}
	return m.turn(home)
}
