package content

import (
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/office/signage"
)

// consentPart returns the first tab of the editor that asks for consent, such as a parent's to show a child's drawing.
func consentPart(k signage.Kind) part {
	if k.TakesPictures() || k == signage.Film {
		return contentPart
	}
	return morePart
}

// asksForConsent reports whether the fields for consent stand with the work's content. They do if the work has pictures
// or is of a kind that will. They also stay after the last picture is removed, since the consent would still erase the item.
func (w Work) asksForConsent() bool {
	c := &w.Post.Content
	if consentPart(c.Kind) != contentPart {
		return false
	}
	_, hasRecord := w.Typed["consent"]
	_, hasDate := w.Typed["consent_until"]
	hasConsent := w.Post.Consent != signage.Consent{} || hasRecord || hasDate
	return isPictorial(c.Kind) || len(c.Media) > 0 || hasConsent
}

func (pb *workFields) consentForm() {
	c := &pb.editor.work.Post.Consent
	pb.text("consent", &c.Record, signage.MaxCell).Half = true
	pb.date("consent_until", c.Until, dayEnd, builder.Setter(&c.Until))
	hasRoomForHint := pb.editor.work.Part != contentPart || isPictorial(pb.editor.work.Post.Content.Kind)
	if hasRoomForHint || *c != (signage.Consent{}) {
		pb.SmallPrint(phrase.T("editor.consent_hint"))
	}
}

func (ov *officeView) consentText(c signage.Consent) phrase.Text {
	if c.Until == 0 {
		return phrase.Text{}
	}
	return joinDetails(c.Record, ov.momentInSentence(c.Until, dayEnd))
}
