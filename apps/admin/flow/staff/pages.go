package staff

import (
	"cmp"
	"slices"
	"strconv"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/refusal"
	"okienko/internal/ui/screen"
	"okienko/office/people"
	"okienko/office/plan"
)

// The buttons, and the list.
const (
	listID   = "people"
	giveID   = "give_pin"
	unlockID = "unlock_pin"
	takeID   = "take_pin"
	backID   = "back"
	nextID   = "next"
	digitsID = "digits"

	officeID = "tab_office" // the window turns to that tab
)

// Page returns the current page.
func (m Model) Page(forbids refusal.Check) page.Page {
	p := map[place]func(Model, refusal.Check) page.Page{
		home: Model.home, giving: Model.giving, given: Model.given, taking: Model.taking,
		copying: Model.copying, proving: Model.proving, requiring: Model.requiring,
	}[m.at](m, forbids)
	p.Name, p.Line = cmp.Or(p.Name, string(m.at)), m.line
	return p
}

func (m Model) home(forbids refusal.Check) page.Page {
	p := page.Page{Title: phrase.T("staff.title"), Share: 0.52, Top: []page.Block{m.state()}}
	one, some := m.person()
	if !some {
		p.Name = "nobody" // so that the list gets the focus when the plan arrives
		p.Top, p.Left = nil, []page.Block{
			{Kind: page.Lead, Text: phrase.T("staff.nobody_lead")},
			{Kind: page.Body, Text: phrase.T("staff.nobody_how")},
			{Kind: page.Body, Text: phrase.T("staff.nobody_then")},
		}
		p.Buttons = []screen.Item{page.Primary(officeID, phrase.T("staff.do_add_people"), "people")}
		return p
	}
	var rows []page.Row
	for _, v := range m.plan.People {
		says, warn := m.pinOf(v)
		rows = append(rows, page.Row{
			ID: string(v.ID), Glyph: "people", Text: phrase.Words(v.Name), Detail: says, Warn: warn, End: m.role(v), On: v.ID == one.ID,
		})
	}
	p.Left = []page.Block{{Kind: page.List, ID: listID, Rows: rows}}
	p.Right = m.details(one, forbids)
	if m.preparing() {
		p.Buttons = m.requireButtons()
	}
	return p
}

// state returns a note on whether the office uses PINs, with advice.
func (m Model) state() page.Block {
	if m.preparing() {
		return m.preparedState()
	}
	b := page.Block{Kind: page.Note, ID: "state", Glyph: "key"}
	managers, name := 0, ""
	if m.plan != nil {
		for _, p := range m.plan.People {
			if _, has := m.staff.PIN(p.ID); has && m.plan.MayEverywhere(p.ID, plan.EditPeople) {
				managers, name = managers+1, p.Name
			}
		}
	}
	switch {
	case managers == 0:
		b.Weight, b.Text = page.Warning, phrase.T("staff.without")
	case managers == 1:
		b.Weight, b.Text = page.Warning, phrase.T("staff.only_one", "Name", name)
	case len(m.withoutPIN()) > 0:
		b.Text = phrase.T("staff.with_missing", "Names", list(m.withoutPIN()))
	case slices.ContainsFunc(m.staff.PINs, func(p people.PIN) bool { return p.Given }):
		b.Text = phrase.T("staff.with_given")
	default:
		b.Text = phrase.T("staff.with")
	}
	return b
}

// role returns the name of a person's first role.
func (m Model) role(p plan.Person) phrase.Text {
	if len(p.Grants) == 0 {
		return phrase.T("staff.no_role")
	}
	id := p.Grants[0].Role
	for _, r := range m.plan.Roles {
		if r.ID == id {
			return phrase.Words(r.Name.In(m.lang))
		}
	}
	return phrase.T("usualrole." + string(id))
}

// pinOf returns the status of a person's PIN.
func (m Model) pinOf(one plan.Person) (says phrase.Text, warn bool) {
	p, has := m.staff.PIN(one.ID)
	switch {
	case m.guarded() && m.needsPIN(one):
		return phrase.T("staff.pin_needed"), true
	case !has:
		return phrase.T("staff.pin_none"), m.guarded()
	case p.Prepared:
		return phrase.T("staff.pin_prepared"), false
	case m.now < p.LockedUntil:
		return phrase.T("staff.pin_locked", "Time", m.clock(p.LockedUntil)), true
	case p.Wrong > 0:
		return phrase.Plural("staff.pin_wrong", p.Wrong), false
	case p.Given:
		return phrase.T("staff.pin_given"), false
	}
	return phrase.T("staff.pin_own"), false
}

// details returns a person's facts and action buttons.
func (m Model) details(one plan.Person, forbids refusal.Check) []page.Block {
	says, _ := m.pinOf(one)
	facts := []page.Row{
		{ID: "role", Text: phrase.T("staff.fact_role"), End: m.role(one)},
		{ID: "pin", Text: phrase.T("staff.fact_pin"), End: says},
		{ID: "here", Text: phrase.T("staff.fact_here"), End: m.where(one)},
	}
	blocks := []page.Block{
		{Kind: page.Lead, Text: phrase.Words(one.Name)},
		{Kind: page.Facts, ID: "facts", Rows: facts},
	}
	items, why := m.actions(one, forbids)
	blocks = append(blocks, page.Block{Kind: page.Actions, ID: "actions", Items: items})
	if !why.Empty() {
		blocks = append(blocks, page.Block{Kind: page.Quiet, ID: "why", Text: why})
	}
	return blocks
}

// where returns the machine at which a person is signed in, or else their desk.
func (m Model) where(p plan.Person) phrase.Text {
	for _, one := range m.machines {
		if m.staff.Here(string(one.ID), p.ID, m.now) {
			return phrase.Words(one.Name)
		}
	}
	if number, sits := m.deskOf(p); sits {
		return phrase.T("desk.row.serving", "Desk", strconv.Itoa(number))
	}
	return phrase.T("staff.nowhere")
}

// actions returns the buttons for a person's PIN, and why any are disabled.
func (m Model) actions(one plan.Person, forbids refusal.Check) (items []screen.Item, why phrase.Text) {
	pin, has := m.staff.PIN(one.ID)
	give := page.Button(giveID, phrase.T("staff.do_give"), "key")
	if has {
		give.Label = phrase.T("staff.do_give_again")
	}
	give, why = forbids.Allow(give, people.SetPIN{Person: one.ID})
	if !m.guarded() && !m.preparing() && !m.plan.MayEverywhere(one.ID, plan.EditPeople) {
		give.Off, why = true, phrase.T("refusal.first_pin")
	}
	items = []screen.Item{give}
	add := func(id, label, glyph string, c interface{ Kind() string }) {
		it, no := forbids.Allow(page.Button(id, phrase.T(label), glyph), c)
		if !no.Empty() {
			why = no
		}
		items = append(items, it)
	}
	if has && (m.now < pin.LockedUntil || pin.Wrong > 0) {
		add(unlockID, "staff.do_unlock", "check", people.UnlockPIN{Person: one.ID})
	}
	if has {
		add(takeID, "staff.do_take", "cross", people.ClearPIN{Person: one.ID})
	}
	return items, why
}

func (m Model) giving(refusal.Check) page.Page {
	one, _ := m.person()
	lead, how, do := "staff.give_lead", "staff.give_how", onward("staff.do_give_now", "key")
	if m.irreplaceable(one.ID) {
		lead, how, do = "staff.copy_first", "staff.copy_counts", onward("staff.do_show", "arrow-right")
	}
	blocks := []page.Block{{Kind: page.Lead, Text: phrase.T(lead)}, {Kind: page.Body, Text: phrase.T(how)}}
	switch _, has := m.staff.PIN(one.ID); {
	case m.preparing():
		blocks = append(blocks, page.Block{Kind: page.Note, Glyph: "key", Text: phrase.T("staff.give_prepared")})
	case !m.guarded():
		blocks = append(blocks, m.firstPINNotes(one.ID)...)
	case has:
		blocks = append(blocks, page.Block{Kind: page.Note, Weight: page.Warning, Text: phrase.T("staff.give_ends")})
	}
	return page.Page{
		Title: phrase.T("staff.title_give", "Name", one.Name), Left: blocks,
		Buttons: []screen.Item{back("admin.do_back"), do},
	}
}

// firstPINNotes explains how issuing the first PIN affects the other staff, in an office that
// cannot prepare PINs.
func (m Model) firstPINNotes(first plan.PersonID) []page.Block {
	blocks := []page.Block{{Kind: page.Note, Weight: page.Warning, Text: phrase.T("staff.give_first")}}
	var names []string
	for _, p := range m.plan.People {
		if p.ID != first && m.needsPIN(p) {
			names = append(names, p.Name)
		}
	}
	if names = append(names, m.unlisted()...); len(names) == 0 {
		return blocks
	}
	return append(blocks,
		page.Block{Kind: page.Body, Text: phrase.T("staff.give_working", "Names", list(names))},
		page.Block{Kind: page.Body, Text: phrase.T("staff.give_when")},
	)
}

func (m Model) copying(refusal.Check) page.Page {
	one, _ := m.person()
	return page.Page{
		Title: phrase.T("staff.title_give", "Name", one.Name),
		Left: []page.Block{
			{Kind: page.Lead, Text: phrase.T("staff.copy_lead")},
			{Kind: page.Digits, ID: digitsID, Value: m.drawn.Digits},
			{Kind: page.Body, Text: phrase.T("staff.copy_hint")},
		},
		Buttons: []screen.Item{back("admin.do_back"), onward("staff.do_type", "arrow-right")},
	}
}

func (m Model) proving(refusal.Check) page.Page {
	one, _ := m.person()
	then := "staff.prove_then"
	if m.preparing() {
		then = "staff.prove_keep"
	}
	return page.Page{
		Title: phrase.T("staff.title_give", "Name", one.Name),
		Left: []page.Block{
			{Kind: page.Lead, Text: phrase.T("staff.prove_lead")},
			{Kind: page.Field, ID: digitsID, Text: phrase.T("pin.field"), Value: m.typed, Secret: true},
			{Kind: page.Body, Text: phrase.T(then)},
		},
		Buttons: []screen.Item{back("admin.do_back"), onward("staff.do_give_now", "key")},
	}
}

func (m Model) given(refusal.Check) page.Page {
	one, _ := m.person()
	hint := "staff.given_hint"
	if m.preparing() {
		hint = "staff.given_later"
	}
	return page.Page{
		Title: phrase.T("staff.title_given", "Name", one.Name),
		Left: []page.Block{
			{Kind: page.Lead, Text: phrase.T("staff.given_lead")},
			{Kind: page.Digits, ID: digitsID, Value: m.drawn.Digits},
			{Kind: page.Body, Text: phrase.T(hint)},
		},
		Buttons: []screen.Item{onward("staff.do_given", "check")},
	}
}

func (m Model) taking(refusal.Check) page.Page {
	one, _ := m.person()
	take := onward("staff.do_take_now", "warning")
	take.Primary = false
	return page.Page{
		Title: phrase.T("staff.title_take", "Name", one.Name),
		Left: []page.Block{
			{Kind: page.Lead, Text: phrase.T("staff.take_lead")},
			{Kind: page.Body, Text: phrase.T("staff.take_effect")},
		},
		Buttons: []screen.Item{back("admin.do_back"), take},
	}
}

func back(key string) screen.Item {
	return page.Back(backID, phrase.T(key), "arrow-left")
}

func onward(key, glyph string) screen.Item {
	return page.Forward(nextID, phrase.T(key), glyph)
}

func (m Model) pressed(id string) (Model, []Intent) {
	one, some := m.person()
	if !some {
		return m, nil
	}
	switch {
	case id == backID && m.at == proving:
		return m.turnWith(copying), nil
	case id == backID && m.at == copying:
		return m.giveUp(), nil
	case id == backID:
		return m.turn(home), nil
	case m.at == home && id == giveID:
		m.chosen = one.ID
		return m.turn(giving), nil
	case m.at == home && id == unlockID:
		return m.send(people.UnlockPIN{Person: one.ID})
	case m.at == home && id == takeID:
		m.chosen = one.ID
		return m.turn(taking), nil
	case m.at == home && id == requireID:
		return m.turn(requiring), nil
	case m.at == home && id == cancelID:
		return m.send(people.RequirePINs{Cancel: true})
	case m.at == requiring && id == nowID:
		return m.send(people.RequirePINs{})
	case m.at == requiring && id == nextID:
		return m.send(people.RequirePINs{From: m.tomorrow()})
	case m.at == giving && id == nextID:
		m = m.begin()
		return m, []Intent{Draw{Tag: m.pending, Person: one.ID, Pepper: m.staff.Pepper}}
	case m.at == copying && id == nextID:
		return m.turnWith(proving), nil
	case m.at == proving && id == nextID:
		return m.confirmPIN()
	case m.at == given && id == nextID:
		return m.turn(home).next(), nil
	case m.at == taking && id == nextID:
		return m.send(people.ClearPIN{Person: one.ID})
	}
	return m, nil
}
