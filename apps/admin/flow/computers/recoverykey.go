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
// and the manager keeps the key on paper. The pages here check that paper copy.
// recoverykey_new.go replaces the key when the paper is lost.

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

// onKey passes a key that was made or read to the page that has asked for it.
func (m *Model) onKey(result KeyResult) {
	if m.env.NavItem != section.Computers { // the result is for the sign-in page, which reads keys too
		return
	}

	switch current := m.nav.Current(); {
	case current == checkingKey:
		m.onKeyTyped(result)
	case result.Reason != "":
		m.warn(result.Reason)
	case current == replacingKey:
		m.onKeyMade(result)
	}
}

// onKeyTyped confirms a key that was typed from paper, if it is the office's key.
func (m *Model) onKeyTyped(result KeyResult) {
	switch {
	case result.Reason != "":
		m.reject(result.Reason)
	case result.Recipient != m.office.recovery:
		m.reject("admin.line_other_key")
	default:
		m.key = keyDraft{recipient: result.Recipient}
		m.confirmKey()
	}
}

func (m *Model) confirmKey() {
	m.sendWithNotice(keyConfirmed, phrase.Text{}, machines.ConfirmRecoveryKey{Recovery: m.key.recipient})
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
