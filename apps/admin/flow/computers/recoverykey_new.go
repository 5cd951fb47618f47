package computers

import (
	"okienko/internal/text/phrase"
	"okienko/internal/ui/keycopy"
	"okienko/internal/ui/page"
)

// The recovery key decrypts backups and authorises a rescue, and the manager keeps it on paper. When
// the paper is lost, she replaces the key on three pages: replaceKeyPage requests a new key,
// copyKeyPage shows it, and retypeKeyPage asks for parts of it. Only then is the office told, so a
// key that never reached paper never takes effect.

// replaceKeyPage explains the effect of a new key, or of the first key, and offers to make it.
func (pb *pageBuilder) replaceKeyPage() {
	pb.page.Title = phrase.T("admin.way_new_key")
	pb.buttons(pb.backButton(pb.leave))

	switch {
	case pb.office.recovery != "":
		pb.Heading(phrase.T("admin.new_key_lead"))
		pb.Body(phrase.T("admin.new_key_effect"))
		pb.Note(page.Warning, phrase.T("admin.new_key_backups"))
	case pb.office.hasKeyInLog:
		pb.Heading(phrase.T("admin.first_key_lead"))
		pb.Body(phrase.T("admin.first_key_effect"))
	default:
		pb.Heading(phrase.T("admin.first_key_lead"))
		pb.Note(page.Warning, phrase.T("admin.first_key_file"))
		return
	}

	pb.buttons(pb.nextButton("admin.do_new_key", "key", func() {
		if pb.key.isNew() { // it was shown already, and may be on paper
			pb.show(copyingKey)
			return
		}
		pb.request(MakeKey{})
	}))
}

// onKeyMade shows a new key.
func (m *Model) onKeyMade(result KeyResult) {
	m.show(copyingKey)

	// Random selects the groups of the key that must be typed back. A flow has no randomness, so the time serves.
	m.key = keyDraft{
		recipient:   result.Recipient,
		paper:       keycopy.Model{Key: result.Printed, Random: int(m.now)},
		replacesOld: m.office.recovery != "",
	}
}

// copyKeyPage shows the new key, so that the manager can copy or print it.
func (pb *pageBuilder) copyKeyPage() {
	pb.page.Title = phrase.T("admin.way_new_key")
	pb.addSheetBlocks(pb.key.paper.DisplayBlocks(pb.env.Lang))
	pb.buttons(pb.backTo(replacingKey), pb.nextButton("welcome.do_written", "check", func() { pb.show(retypingKey) }))
}

// addSheetBlocks adds blocks of package keycopy, and passes the input of their controls to it.
func (pb *pageBuilder) addSheetBlocks(blocks []page.Block) {
	pb.AddAll(blocks...)
	for _, b := range blocks {
		for _, button := range b.Items {
			pb.On(button.ID, pb.updateSheet)
		}
	}
}

// updateSheet passes a message to the controls that print or save a new key.
func (m *Model) updateSheet(msg any) {
	if !m.key.isNew() {
		return
	}
	var intents []Intent
	m.key.paper, intents = m.key.paper.Update(msg, m.officeName(), m.env.Lang)
	m.request(intents...)
}

// retypeKeyPage asks for parts of the new key, to prove that it is on paper.
func (pb *pageBuilder) retypeKeyPage() {
	pb.page.Title = phrase.T("admin.way_new_key")
	for _, b := range pb.key.paper.VerifyBlocks() {
		pb.Add(b)
		if b.Kind == page.Field {
			pb.On(b.ID, func(t page.Typed) { pb.key.paper = pb.key.paper.WithTyped(t) })
		}
	}

	pb.buttons(pb.backTo(copyingKey), pb.nextButton("welcome.do_check", "check", func() {
		if !pb.key.paper.IsVerified() {
			pb.warn("welcome.line_other_group")
			return
		}
		pb.confirmKey()
	}))
}
