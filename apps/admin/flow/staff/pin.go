package staff

import (
	"slices"
	"strconv"
	"strings"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/pinslips"
	"okienko/internal/ui/refusal"
	"okienko/internal/ui/screen"
	"okienko/office/people"
	"okienko/office/plan"
	"okienko/office/queue"
)

// This file has the pages that issue and remove a PIN. [Model] describes their order.

// digitsID is the PIN, as it is shown or retyped.
const digitsID = "digits"

// isIrreplaceable reports whether no permanent manager but this person could issue her a new PIN.
// Losing such a PIN would lock out the only person who can issue PINs, or everyone if it is the
// first, so it must be retyped before it takes effect.
func (m Model) isIrreplaceable(id plan.PersonID) bool {
	isOtherIssuer := func(p plan.Person) bool {
		return m.hasPIN(p.ID) && p.ID != id && m.plan.IsPermanentManager(p.ID)
	}
	return m.plan.MayEverywhere(id, plan.EditPeople) && !slices.ContainsFunc(m.plan.People, isOtherIssuer)
}

func (pb *pageBuilder) givePage(person plan.Person) {
	pb.page.Title = phrase.T("staff.title_give", "Name", person.Name)
	lead, how, label := "staff.give_lead", "staff.give_how", "staff.do_give_now"
	if pb.isIrreplaceable(person.ID) {
		lead, how, label = "staff.copy_first", "staff.copy_counts", "staff.do_show"
	}
	pb.Heading(phrase.T(lead))
	pb.Body(phrase.T(how))

	switch {
	case pb.isPreparing():
		pb.Note(page.Info, phrase.T("staff.give_prepared")).Glyph = "key"
	case pb.hasPIN(person.ID):
		pb.Note(page.Warning, phrase.T("staff.give_ends"))
	}

	pb.buttons(pb.homeButton(), pb.nextButton(label, func() {
		pb.drawCount++
		pb.drawn = Drawn{Tag: strconv.Itoa(pb.drawCount)}
		pb.request(Draw{Tag: pb.drawn.Tag, Person: person.ID, Pepper: pb.staff.Pepper})
	}))
}

// awaits reports whether the page giving is shown and has requested the PIN with this tag.
func (m Model) awaits(tag string) bool { return m.nav.Current() == giving && tag == m.drawn.Tag }

// onDrawn sends a generated PIN to the office, or first shows it for retyping if it is irreplaceable.
func (m *Model) onDrawn(d Drawn) {
	d.Command.Prepared = m.isPreparing()
	m.drawn = d
	if m.isIrreplaceable(d.Command.Person) {
		m.stepTo(copying)
		return
	}
	m.send(d.Command)
}

func (pb *pageBuilder) copyPage(person plan.Person) {
	pb.page.Title = phrase.T("staff.title_give", "Name", person.Name)
	pb.Heading(phrase.T("staff.copy_lead"))
	pb.Add(page.Block{Kind: page.Digits, ID: digitsID, Value: pb.drawn.Digits, Secret: true})
	pb.Body(phrase.T("staff.copy_hint"))
	pb.buttons(pb.backButton(pb.abandonPIN), pb.nextButton("staff.do_type", func() { pb.stepTo(retyping) }))
}

// abandonPIN gives up a PIN that the office has not confirmed.
func (m *Model) abandonPIN() {
	wasSent := m.isSent
	m.open(home)
	if !wasSent {
		m.nav.Inform(phrase.T("staff.line_not_given"))
	}
}

func (pb *pageBuilder) retypePage(person plan.Person) {
	pb.page.Title = phrase.T("staff.title_give", "Name", person.Name)
	pb.Heading(phrase.T("staff.prove_lead"))

	field := pb.Field(digitsID, phrase.T("pin.field"), pb.typed, func(text string) {
		pb.typed = text
		pb.isMistyped = false
		pb.nav.ClearNotice()
	})
	field.Secret = true
	if pb.isMistyped {
		field.Error = phrase.T("staff.line_other_pin")
	}

	if pb.isPreparing() {
		pb.Body(phrase.T("staff.prove_keep"))
	} else {
		pb.Body(phrase.T("staff.prove_then"))
	}
	pb.buttons(pb.backButton(func() { pb.stepTo(copying) }), pb.nextButton("staff.do_give_now", pb.confirmPIN))
}

// confirmPIN sends the PIN to the office if it was retyped correctly.
func (m *Model) confirmPIN() {
	if strings.Join(strings.Fields(m.typed), "") != m.drawn.Digits {
		m.typed = ""
		m.isMistyped = true
		return
	}
	m.send(m.drawn.Command)
}

func (pb *pageBuilder) givenPage(person plan.Person) {
	pb.page.Title = phrase.T("staff.title_given", "Name", person.Name)
	pb.Heading(phrase.T("staff.given_lead"))
	pb.Add(page.Block{Kind: page.Digits, ID: digitsID, Value: pb.drawn.Digits, Secret: true})
	if pb.isPreparing() {
		pb.Body(phrase.T("staff.given_later"))
	} else {
		pb.Body(phrase.T("staff.given_hint"))
	}

	for _, block := range pb.slip.Blocks(phrase.T("firstpin.do_print_one"), pb.w.Lang) {
		pb.Add(block)
		for _, button := range block.Items {
			pb.On(button.ID, func(p page.Pressed) { pb.updateSlip(p, pb.w.Lang) })
		}
	}

	pb.buttons(pb.nextButton("staff.do_given", pb.goToNextPerson))
	pb.page.Keys = []screen.Item{pb.homeButton()}
}

// updateSlip passes a message to the controls that print the new PIN.
func (m *Model) updateSlip(msg any, lang string) {
	person, _ := m.person()
	sheet := pinslips.Sheet{Tag: m.drawn.Tag, Slips: []pinslips.Slip{{Name: person.Name, PIN: m.drawn.Digits}}, Lang: lang}

	var intents []pinslips.Intent
	m.slip, intents = m.slip.Update(msg, sheet)
	for _, i := range intents {
		m.request(i)
	}
}

func (pb *pageBuilder) removePage(person plan.Person) {
	pb.page.Title = phrase.T("staff.title_take", "Name", person.Name)
	if pb.isProtected() && pb.isIrreplaceable(person.ID) {
		// The rules let only the very last PIN of an office that requires PINs go, which switches them off.
		if len(pb.staff.PINs) > 1 || !pb.pinsAreRequired() {
			pb.Warning(refusal.Text(&queue.Refusal{Code: people.LastManager, Facts: map[string]string{"name": person.Name}}))
			pb.buttons(pb.homeButton())
			return
		}
		pb.Warning(phrase.T("staff.take_last"))
	}

	pb.Heading(phrase.T("staff.take_lead"))
	pb.Body(phrase.T("staff.take_effect"))

	remove := pb.nextButton("staff.do_take_now", func() { pb.send(people.ClearPIN{Person: person.ID}) })
	remove.Primary = false
	remove.Glyph = "warning"
	pb.buttons(pb.homeButton(), remove)
}
