package content

import (
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/signage"
)

// consentPart returns the first part of the editor that asks for consent.
func consentPart(k signage.Kind) part {
	if k == signage.Picture || k == signage.Gallery || k == signage.Film {
		return contentPart
	}
	return morePart
}

func (s *sheet) consentForm() {
	c := &s.work.Post.Consent
	s.add(page.Block{Kind: page.Body, Text: phrase.T("editor.consent_hint")})
	s.text("consent", &c.Record, signage.MaxCell).Half = true
	s.date("consent_until", c.Until, dayEnd, into(&c.Until))
}

func (m *Model) consentText(c signage.Consent) phrase.Text {
	if c.Until == 0 {
		return phrase.Text{}
	}
	return dotted(c.Record, m.saidMoment(c.Until, dayEnd))
}
