package flow

import (
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
)

// Pages that need no input and advance automatically.

// connectingTicks is the number of Waited messages after which connecting has taken too long.
const connectingTicks = 3

// connectingPage waits for the first contact with the office. If that takes too long, it says what
// may be in the way.
func (m Model) connectingPage() page.Page {
	p := page.Page{Left: []page.Block{
		{Kind: page.Lead, Text: phrase.T("welcome.joining")},
		{Kind: page.Body, Text: phrase.T("welcome.joining_wait")},
	}}

	switch {
	case m.contact.Trouble.Hinders():
		p.Left[1] = page.Block{Kind: page.Note, Severity: page.Warning, Text: phrase.T("trouble." + string(m.contact.Trouble))}
	case m.ticks >= connectingTicks:
		p.Left[1] = page.Block{Kind: page.Note, Severity: page.Warning, Text: phrase.T("settings.no_answer")}
		p.Left = append(p.Left,
			page.Block{Kind: page.Body, Text: phrase.T("settings.no_answer_check")},
			page.Block{Kind: page.Body, Text: phrase.T("settings.no_answer_elsewhere")},
		)
	}
	return p
}

func (m Model) noPlanPage() page.Page {
	return page.Page{Left: []page.Block{
		{Kind: page.Lead, Text: phrase.T("settings.forming")},
		{Kind: page.Body, Text: phrase.T("settings.forming_where")},
		{Kind: page.SecondaryText, Text: phrase.T("settings.by_itself")},
	}}
}

func (m Model) noHallPage() page.Page {
	p := page.Page{Left: []page.Block{
		{Kind: page.Lead, Text: phrase.T("settings.no_hall")},
		{Kind: page.Body, Text: phrase.T("settings.no_hall_where")},
		{Kind: page.SecondaryText, Text: phrase.T("settings.by_itself")},
	}}
	if m.cfg.FromFile.Layout == "" {
		p.Buttons = append(p.Buttons, nextButton("settings.layout."+layoutInformation, layoutGlyphs[layoutInformation]))
	}
	return p
}

func (m Model) onNoHall(id string) (Model, []Intent) {
	if id != nextID {
		return m, nil
	}
	return m.withoutHall()
}

// setByFilePage says why there is nothing to choose.
func (m Model) setByFilePage() page.Page {
	return page.Page{
		Left: append([]page.Block{
			{Kind: page.Lead, Text: phrase.T("settings.by_file")}, {Kind: page.Body, Text: phrase.T("settings.by_file_how")},
		}, reachWarning(m.cfg.FromFile)...),
		Buttons: m.buttons(),
	}
}
