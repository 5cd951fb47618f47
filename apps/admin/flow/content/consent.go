package content

import (
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/office/signage"
)

// consentPart returns the first of the editor's tabs that can have the fields for a consent, such as a parent's to show a
// child's drawing. Kinds with pictures or a film have them on the content tab too, and the others only under "more".
func consentPart(k signage.Kind) part {
	if k.TakesPictures() || k == signage.Film {
		return contentPart
	}
	return morePart
}

// asksForConsent reports whether the content tab shows the fields for consent. It does if the item being edited is of a
// kind that consists of pictures, has a picture, or has a consent filled in. So the fields stay after a notice's last
// picture is removed, since the end of its consent would still erase the notice.
func (w Work) asksForConsent() bool {
	c := &w.Post.Content
	if consentPart(c.Kind) != contentPart {
		return false
	}
	_, hasTypedRecord := w.Typed["consent"]
	_, hasTypedDate := w.Typed["consent_until"]
	hasConsent := w.Post.Consent != signage.Consent{} || hasTypedRecord || hasTypedDate
	return isPictorial(c.Kind) || len(c.Media) > 0 || hasConsent
}

func (pb *workFields) consentForm() {
	c := &pb.editor.work.Post.Consent
	pb.text("consent", &c.Record, signage.MaxCell).Half = true
	pb.date("consent_until", c.Until, dayEnd, builder.Setter(&c.Until))
	// The content tab of a notice or an outage already fills a laptop's screen, so there the hint waits for a consent.
	hasRoomForHint := pb.editor.work.Part != contentPart || isPictorial(pb.editor.work.Post.Content.Kind)
	if hasRoomForHint || *c != (signage.Consent{}) {
		pb.SmallPrint(phrase.T("editor.consent_hint"))
	}
}

// consentText says where a consent is recorded and when it ends. Without an end date there is no consent, and no text.
func (ov *officeView) consentText(c signage.Consent) phrase.Text {
	if c.Until == 0 {
		return phrase.Text{}
	}
	return joinDetails(c.Record, ov.momentInSentence(c.Until, dayEnd))
}
