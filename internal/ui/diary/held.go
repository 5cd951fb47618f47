package diary

import (
	"slices"

	"okienko/internal/ui/diary/card"
	"okienko/internal/ui/diary/session"
	"okienko/office/plan"
)

// When a window is locked or a sign-in ends, unfinished cards and a half-filled block form are held
// out of sight for the person who typed them. Nothing shows them until [Model.Release] gives them
// back to her.

// heldCard is an unfinished card that waits for its owner.
type heldCard struct {
	owner      plan.PersonID
	card       card.Model
	no         int
	wasInSight bool
}

// heldBlock is a half-filled block form that waits for its owner.
type heldBlock struct {
	owner      plan.PersonID
	form       blockForm
	wasInSight bool
}

// HasUnfinishedBooking reports whether [Model.Book] would return to something that has been typed.
func (m Model) HasUnfinishedBooking() bool {
	return m.aside.IsOpen() || m.Card.IsNew() && m.Card.IsUnfinished()
}

// Hold is like [Model.Reset], but holds the unfinished work for its owner, and reports whether
// there was any. If sparesNew is set, a booking that was typed from scratch is only put aside, so
// that [Model.Book] returns to it without a sign-in.
func (m *Model) Hold(owner plan.PersonID, sparesNew bool) (holdsAny bool) {
	cards := []heldCard{
		{owner: owner, card: m.aside, no: m.asideNo},
		{owner: owner, card: m.Card, no: m.cardNo, wasInSight: m.isShown},
	}
	block := heldBlock{owner: owner, form: m.asideBlock}
	if m.block.isUnfinished() {
		block = heldBlock{owner: owner, form: m.block, wasInSight: m.isShown}
	}
	m.Reset()

	if block.form.isOpen() && owner != "" {
		m.heldBlocks = append(slices.Clip(m.heldBlocks), block)
		holdsAny = true
	}
	for _, h := range cards {
		switch {
		case !h.card.IsUnfinished():
		case sparesNew && h.card.IsFromScratch():
			m.aside = h.card
			m.asideNo = h.no
		case owner != "":
			m.held = append(slices.Clip(m.held), h)
			holdsAny = true
		}
	}
	return holdsAny
}

// Release gives a person her held work back, and reports whether some of it had been in sight. A
// card that would displace another stays held until a later call.
func (m *Model) Release(owner plan.PersonID) (wasInSight bool) {
	wasEmpty := !m.HasSidePanel()
	var kept []heldCard
	for _, h := range m.held {
		hasRoom := !m.HasSidePanel() && !(h.card.IsNew() && m.aside.IsOpen())
		switch {
		case h.owner != owner || !hasRoom:
			kept = append(kept, h)
		case h.card.IsNew() && !h.wasInSight:
			m.aside = h.card
			m.asideNo = h.no
		default:
			m.Card = h.card
			m.cardNo = h.no
			wasInSight = h.wasInSight
		}
	}

	m.held = kept

	i := slices.IndexFunc(m.heldBlocks, func(h heldBlock) bool { return h.owner == owner })
	if i < 0 {
		return wasInSight
	}
	if h := m.heldBlocks[i]; h.wasInSight && wasEmpty {
		m.block = h.form
		wasInSight = true
	} else {
		m.asideBlock = h.form
	}
	m.heldBlocks = slices.Delete(slices.Clone(m.heldBlocks), i, i+1)
	return wasInSight
}

// updateHeld passes an answer to the held card with a number, if there is one. A card that the answer
// finishes is no longer held.
func (m *Model) updateHeld(s session.Session, cardNo int, msg any) []Intent {
	i := slices.IndexFunc(m.held, func(h heldCard) bool { return h.no == cardNo })
	if i < 0 {
		return nil
	}

	m.held = slices.Clone(m.held)
	intents := m.held[i].card.Update(s, msg)
	if !m.held[i].card.IsUnfinished() {
		m.held = slices.Delete(m.held, i, i+1)
	}
	return m.tagCardIntents(cardNo, intents)
}
