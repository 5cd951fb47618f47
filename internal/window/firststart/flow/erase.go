package flow

import (
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
)

// A computer that its office has removed still has that office's data on its disk. It says what it
// holds, and offers to erase it, so that it can leave the building.

// Erase asks to erase the data of a removed computer.
type Erase struct{}

// Erased reports that Erase succeeded.
type Erased struct{}

// The pages.
const (
	stepConfirmErase step = "erase"
	stepErasing      step = "erasing"
)

// The button that opens stepConfirmErase, and the button that erases. They differ, so that a double
// click erases nothing.
const (
	eraseID    = "erase_data"
	eraseNowID = "erase_now"
)

// mayErase reports whether the computer was removed and still holds data. An office that was given
// up is not offered for erasing, since its last backup is the only way back to it.
func (c Config) mayErase() bool { return c.Removed && !c.StartsOver && !c.Erased }

// holdings says what is on a removed computer's disk.
func (c Config) holdings() phrase.Text {
	switch {
	case c.Erased:
		return phrase.T("erasing.done")
	case c.WasMember:
		return phrase.T("erasing.holds_data")
	case c.isPublic():
		return phrase.T("erasing.holds_public")
	}
	return phrase.T("erasing.holds_little")
}

// eraseButtons returns the button that leads to erasing, if there is anything to erase.
func (m Model) eraseButtons() []screen.Item {
	if !m.cfg.mayErase() {
		return nil
	}
	return []screen.Item{page.Button(eraseID, phrase.T("erasing.do_open"), "cross")}
}

// confirmErasePage has no button for Enter.
func (m Model) confirmErasePage() page.Page {
	return page.Page{
		Title: phrase.T("erasing.title"),
		Focus: backID,
		Left: []page.Block{
			{Kind: page.Lead, Text: phrase.T("erasing.question")},
			{Kind: page.Note, Severity: page.Warning, Text: phrase.T("erasing.effect")},
			{Kind: page.Body, Text: phrase.T("erasing.stays")},
			{Kind: page.Body, Text: phrase.T("erasing.not_overwritten")},
		},
		Buttons: []screen.Item{backButton(), page.Button(eraseNowID, phrase.T("erasing.do_now"), "warning")},
	}
}

func (m Model) onConfirmErase(id string) (Model, []Intent) {
	switch id {
	case backID:
		return m.goTo(stepEnterCode), nil
	case eraseNowID:
		m = m.goTo(stepErasing)
		m.returnTo = stepConfirmErase
		return m, []Intent{Erase{}}
	}
	return m, nil
}

func (m Model) erasingPage() page.Page {
	return page.Page{
		Title: phrase.T("erasing.title"),
		Left:  []page.Block{{Kind: page.Lead, Text: phrase.T("erasing.working")}},
	}
}
