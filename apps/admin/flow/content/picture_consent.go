package content

import (
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/office/signage"
)

// Pictures of children, or of their drawings, may be shown only with a consent, which has an end.
// The editor asks where the consent is recorded and when it ends. At that time the office erases
// the pictures.

// hasPictures reports whether the edited item has pictures or a film, or is of a kind that consists
// of them.
func (w EditBuffer) hasPictures() bool {
	return isPictorial(w.Edition.Content.Kind) || len(w.Edition.Content.Media) > 0
}

// consentTab returns the tab that has the fields for a consent, such as a parent's to show a
// child's drawing.
func (w EditBuffer) consentTab() editorTab {
	if w.hasPictures() || w.ShowsChildren {
		return contentTab
	}
	return moreTab
}

// needsConsent reports whether the user has said that the item shows children or their works, or
// has begun to enter a consent.
func (w EditBuffer) needsConsent() bool {
	_, hasTypedRecord := w.Typed["consent"]
	_, hasTypedDate := w.Typed["consent_until"]
	return w.ShowsChildren || w.Edition.Consent != signage.Consent{} || hasTypedRecord || hasTypedDate
}

// lacksConsent reports whether the user has said that the item shows children, and entered no
// consent. An incomplete consent is refused by the rules instead.
func (w EditBuffer) lacksConsent() bool {
	return w.ShowsChildren && w.Edition.Consent == signage.Consent{}
}

// consentQuestion asks whether the item's pictures need a consent and, if so, adds the consent's
// fields. It stays when a notice's last picture is removed, since the end of the consent would
// still erase the notice.
func (pb *editorPages) consentQuestion() {
	w := pb.editor.buffer
	if !w.hasPictures() && !w.needsConsent() {
		return
	}

	// A consent that is stored, or came with a copy, has no tick box, so that one stray click
	// cannot remove it.
	stored, isStored := pb.office.signage.Item(w.Item)
	hasStoredConsent := isStored && stored.Edition().Consent.Until != 0
	hasCopiedConsent := w.CopyOf != nil && w.needsConsent()
	if (hasStoredConsent || hasCopiedConsent) && !w.ShowsChildren {
		pb.fields.consentForm()
		return
	}

	pb.Checkbox("shows_children", "editor.field.shows_children", w.needsConsent(), pb.editor.setShowsChildren)
	if w.needsConsent() {
		pb.fields.consentForm()
	}
}

func (ed *editor) setShowsChildren(on bool) {
	ed.buffer.ShowsChildren = on
	if on {
		ed.route.focusOn("consent")
	} else {
		ed.buffer.Edition.Consent = signage.Consent{}
		delete(ed.buffer.Typed, "consent")
		delete(ed.buffer.Typed, "consent_until")
	}
	ed.markChanged()
}

func (pb *formFields) consentForm() {
	c := &pb.editor.buffer.Edition.Consent
	record := pb.text("consent", &c.Record, signage.MaxCell)
	record.Empty = phrase.T("editor.blank.consent")
	record.HalfWidth = true
	pb.date("consent_until", c.Until, dayEnd, builder.Setter(&c.Until))
	pb.SmallPrint(phrase.T("editor.consent_hint"))
}

// consentText says where a consent is recorded and when it ends. Without an end date there is no
// consent, and no text.
func (ov *officeView) consentText(c signage.Consent) phrase.Text {
	if c.Until == 0 {
		return phrase.Text{}
	}
	return joinDetails(c.Record, ov.momentInSentence(c.Until, dayEnd))
}
