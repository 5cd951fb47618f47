package flow

import (
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
)

// A removed kiosk still stands among residents. It tells them where to get a ticket, and keeps the
// joining form behind a button.

// closeAfterTicks is how long the form stays open without input, in MembershipChecked messages (one a second).
const closeAfterTicks = 120

// facesResidents reports whether the machine is a removed kiosk, which begins with closedPage.
func (c Config) facesResidents() bool { return c.Removed && !c.StartsOver && c.Role == "kiosk" }

func (m Model) closedPage() page.Page {
	staff := nextButton("welcome.do_staff_join", "key")
	staff.Primary = false // it should not attract residents
	p := page.Page{
		Title:   phrase.T("kiosk.sorry"),
		Buttons: []screen.Item{staff},
	}
	for _, lang := range i18n.Codes() {
		p.Left = append(p.Left,
			page.Block{Kind: page.Lead, Text: phrase.Literal(i18n.Localize(lang, phrase.T("broken.kiosk")))},
			page.Block{Kind: page.Body, Text: phrase.Literal(i18n.Localize(lang, phrase.T("broken.kiosk_instead")))},
		)
	}
	p.Left = append(p.Left, page.Block{Kind: page.SecondaryText, Text: phrase.T("trouble.removed")})
	return p
}

func (m Model) onClosed(string) (Model, []Intent) { return m.goTo(stepEnterCode), nil }

// closeIfIdle counts a second without input. After closeAfterTicks it hides the form of a removed
// kiosk, and ends the questions of a waiting kiosk.
func (m Model) closeIfIdle() Model {
	m.idleTicks++
	if m.cfg.facesResidents() && m.isAwaitingInput() && m.idleTicks >= closeAfterTicks {
		return m.goTo(stepClosed)
	}
	if m.step == stepDeviceQuestions && m.idleTicks >= closeAfterTicks {
		m.device.isOver = true
	}
	return m
}
