package computers

import (
	"okienko/apps/admin/flow/section"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/keycopy"
	"okienko/internal/ui/page"
	"okienko/internal/ui/refusal"
	"okienko/internal/ui/screen"
	"okienko/office/machines"
)

// The recovery key decrypts backups and authorises a rescue. The office stores only its public half,
// and the manager keeps the key on paper. The pages here check the paper copy, or replace the key
// when the paper is lost.

// MakeKey asks for a new recovery key. It takes effect only once its paper copy is confirmed.
type MakeKey struct{}

// ReadKey asks to parse a typed or pasted recovery key.
type ReadKey struct{ Text string }

// KeyResult is the result of MakeKey or ReadKey. The office identifies a recovery key by its recipient,
// which is the key's public half.
type KeyResult struct {
	Printed   string // set only for a new key
	Recipient string
	Reason    string // catalogue key of the error
}

// keyDraft is a recovery key that the office is about to confirm. A check goes from the page
// checkingKey to keyConfirmed. A new key goes through replacingKey, copyingKey and retypingKey to
// keyConfirmed.
type keyDraft struct {
	recipient   string
	paper       keycopy.Model // only of a new key
	replacesOld bool          // the office had a key before that
}

func (k keyDraft) isNew() bool { return k.paper.Key != "" }

// paperKeyWarning warns until a paper copy of the recovery key has been confirmed.
// If the office has no key at all, the section Backups warns instead.
func (f fleet) paperKeyWarning() []section.Warning {
	if f.office.paperConfirmedAt > 0 || !f.cfg.CanRescue || f.office.recovery == "" {
		return nil
	}

	check := remedy("admin.do_check_key", string(checkingKey))
	return []section.Warning{section.NewWarning("no_paper", section.Risk, phrase.T("admin.alarm_no_paper"), check)}
}

// whyNoKeyPage returns the reason why a page about the key cannot be opened.
func (f fleet) whyNoKeyPage() phrase.Text {
	if r := f.env.Forbids(machines.ConfirmRecoveryKey{}); r != nil {
		return refusal.Text(r)
	}
	if !f.cfg.CanRescue {
		return phrase.T("computers.key_elsewhere")
	}
	return phrase.T("admin.alarm_no_key")
}

func (pb *pageBuilder) checkKeyPage() {
	pb.page.Title = phrase.T("admin.way_check_key")
	pb.page.Subtitle = phrase.T("admin.key_never_seen")
	if pb.office.paperConfirmedAt > 0 {
		pb.page.Subtitle = phrase.T("admin.key_seen", "Date", pb.date(pb.office.paperConfirmedAt))
	}

	pb.Heading(phrase.T("rescue.key_lead"))
	pb.Body(phrase.T("admin.check_key_why"))
	pb.askForKey(pb.backButton(pb.leave), "admin.do_check_key", "check", func(key string) { pb.request(ReadKey{Text: key}) })
}

// keyID is the field for the recovery key.
const keyID = "recovery_key"

// askForKey adds the field for the recovery key and the page's buttons. submit is called with the
// key if it is long enough.
func (pb *pageBuilder) askForKey(back screen.Item, label, glyph string, submit func(key string)) {
	input := keycopy.Input(pb.typed)
	next := func() {
		if input.IsShort() {
			pb.reject("rescue.line_key_short")
			return
		}
		submit(input.Key())
	}

	pb.Add(input.Field(keyID)).Error = pb.fieldError
	pb.On(keyID, func(t page.Typed) {
		if input.IsEndedBy(t.Text) { // Enter was pressed after a whole key
			next()
		} else {
			pb.typed = t.Text
		}
	})

	pb.buttons(back, pb.nextButton(label, glyph, next))
}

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

// onKey shows a new key, or compares a typed one with the office's.
func (m *Model) onKey(result KeyResult) {
	switch current := m.nav.Current(); {
	case m.env.NavItem != section.Computers: // this result is for the sign-in page, which reads keys too
	case result.Reason != "" && current == checkingKey:
		m.reject(result.Reason)
	case result.Reason != "":
		m.warn(result.Reason)
	case current == replacingKey:
		m.show(copyingKey)
		// Random selects the groups of the key that must be typed back. A flow has no randomness, so the time serves.
		m.key = keyDraft{
			recipient:   result.Recipient,
			paper:       keycopy.Model{Key: result.Printed, Random: int(m.now)},
			replacesOld: m.office.recovery != "",
		}
	case current == checkingKey && result.Recipient != m.office.recovery:
		m.reject("admin.line_other_key")
	case current == checkingKey:
		m.key = keyDraft{recipient: result.Recipient}
		m.confirmKey()
	}
}

func (m *Model) confirmKey() {
	m.sendWithNotice(keyConfirmed, phrase.Text{}, machines.ConfirmRecoveryKey{Recovery: m.key.recipient})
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

func (pb *pageBuilder) keyConfirmedPage() {
	pb.page.Title = phrase.T("admin.title_key_kept")
	pb.Note(page.Info, phrase.T("admin.key_kept")).Glyph = "check"
	pb.Body(phrase.T("admin.key_kept_where"))
	if pb.key.replacesOld {
		pb.Note(page.Warning, phrase.T("admin.new_key_backups"))
	}
	pb.addSheetBlocks(pb.key.paper.FileBlocks())
	pb.buttons(pb.nextButton("admin.do_machines", "arrow-right", pb.leave))
	pb.escapeLeaves()
}
