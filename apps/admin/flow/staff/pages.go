package staff

import (
	"strconv"

	"okienko/apps/admin/flow/section"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/people"
	"okienko/office/plan"
)

// The buttons, and the field.
const (
	giveID   = "give_pin"
	unlockID = "unlock_pin"
	takeID   = "take_pin"
	backID   = "back"
	nextID   = "next"
	digitsID = "digits"
)

// giveKey spares the way through the form when many people get their PINs.
const giveKey = "F11"

// Page returns the step of a task. The first page is that of people: see Onto.
func (m Model) Page(section.Window) page.Page {
	p := map[place]func(Model) page.Page{
		giving: Model.giving, given: Model.given, taking: Model.taking, copying: Model.copying, proving: Model.proving, requiring: Model.requiring,
	}[m.nav.At()](m)
	p.Help = "pins"
	return m.nav.Dress(p, func(place) phrase.Text { return phrase.T("frame.people") })
}

func (m Model) giving() page.Page {
	one, _ := m.person()
	lead, how, do := "staff.give_lead", "staff.give_how", onward("staff.do_give_now")
	if m.irreplaceable(one.ID) {
		lead, how, do = "staff.copy_first", "staff.copy_counts", onward("staff.do_show")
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
		Buttons: []screen.Item{back(), do},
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

func (m Model) copying() page.Page {
	one, _ := m.person()
	return page.Page{
		Title: phrase.T("staff.title_give", "Name", one.Name),
		Left: []page.Block{
			{Kind: page.Lead, Text: phrase.T("staff.copy_lead")},
			{Kind: page.Digits, ID: digitsID, Value: m.drawn.Digits},
			{Kind: page.Body, Text: phrase.T("staff.copy_hint")},
		},
		Buttons: []screen.Item{back(), onward("staff.do_type")},
	}
}

func (m Model) proving() page.Page {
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
		Buttons: []screen.Item{back(), onward("staff.do_give_now")},
	}
}

func (m Model) given() page.Page {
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
		Buttons: []screen.Item{onward("staff.do_given")}, Keys: []screen.Item{back()},
	}
}

func (m Model) taking() page.Page {
	one, _ := m.person()
	take := onward("staff.do_take_now")
	take.Primary, take.Glyph = false, "warning"
	return page.Page{
		Title: phrase.T("staff.title_take", "Name", one.Name),
		Left: []page.Block{
			{Kind: page.Lead, Text: phrase.T("staff.take_lead")},
			{Kind: page.Body, Text: phrase.T("staff.take_effect")},
		},
		Buttons: []screen.Item{back(), take},
	}
}

func back() screen.Item {
	return page.Back(backID, phrase.T("admin.do_back"), "")
}

func onward(key string) screen.Item {
	return page.Forward(nextID, phrase.T(key), "")
}

func (m Model) pressed(id string) (Model, []Intent) {
	one, some := m.person()
	switch at := m.nav.At(); {
	case !some && id != requireID && id != cancelID && at != requiring:
	case m.nav.Busy() && id == nextID: // a second PIN would replace the one on its way
		m.nav.Warn(phrase.T("sending.busy"))
	case id == backID && at == proving:
		return m.turnWith(copying), nil
	case id == backID && at == copying:
		return m.giveUp(), nil
	case id == backID:
		return m.turn(home), nil
	case at == home && id == giveID:
		return m.turn(giving), nil
	case at == home && id == unlockID:
		return m.send(people.UnlockPIN{Person: one.ID})
	case at == home && id == takeID:
		return m.turn(taking), nil
	case at == home && id == requireID:
		return m.turn(requiring), nil
	case at == home && id == cancelID:
		return m.send(people.RequirePINs{Cancel: true})
	case at == requiring && id == nowID:
		return m.send(people.RequirePINs{})
	case at == requiring && id == nextID:
		return m.send(people.RequirePINs{From: m.tomorrow()})
	case at == giving && id == nextID:
		m.draws++
		m.drawn = Drawn{Tag: strconv.Itoa(m.draws)}
		return m, []Intent{Draw{Tag: m.drawn.Tag, Person: one.ID, Pepper: m.staff.Pepper}}
	case at == copying && id == nextID:
		return m.turnWith(proving), nil
	case at == proving && id == nextID:
		return m.confirmPIN()
	case at == given && id == nextID:
		return m.turn(home).next(), nil
	case at == taking && id == nextID:
		return m.send(people.ClearPIN{Person: one.ID})
	}
	return m, nil
}
