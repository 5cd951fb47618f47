package flow

import (
	"strings"
	"time"

	"okienko/internal/feed"
	"okienko/internal/i18n"
	"okienko/internal/page"
	"okienko/internal/phrase"
	"okienko/office/queue"
)

// Replaced describes data that a computer had beyond the backup from which the office was restored.
type Replaced struct {
	Backup, Until queue.Moment // the span of that data
	At            queue.Moment // when it was set aside
	Folder        string       // which holds it, within the computer's data folder
}

// replacedShownFor is how long the manager is told of replaced data.
const replacedShownFor = 7 * 24 * time.Hour

const stopCopyID = "stop_copy"

// replacedNotice says which computers have lost data to a restore, and where the newest of it lies.
func (m Model) replacedNotice() []page.Block {
	var names []string
	var newest Replaced
	var holder string
	for _, one := range m.list() {
		c, _ := m.condition(one.ID)
		if c.Replaced.At == 0 || m.now.Since(c.Replaced.At) >= replacedShownFor {
			continue
		}
		if names = append(names, nameOf(one)); c.Replaced.Until > newest.Until {
			newest, holder = c.Replaced, nameOf(one)
		}
	}
	if names == nil {
		return nil
	}
	when := func(at queue.Moment) string { return m.date(at) + ", " + m.clock(at) }
	text := i18n.SayAll(m.look.Lang, []phrase.Text{
		phrase.T("restore.replaced", "Names", strings.Join(names, ", ")),
		phrase.T("restore.replaced_span", "From", when(newest.Backup), "Until", when(newest.Until)),
		phrase.T("restore.replaced_where", "Name", holder, "Folder", newest.Folder),
	})
	return []page.Block{{Kind: page.Note, ID: "replaced", Weight: page.Warning, Glyph: "warning", Text: phrase.Words(text)}}
}

// afterRestore adds what a restore has left to the first pages of Now and Computers. On a copy that stands
// apart, every other warning would be about computers that work well without it.
func (m Model) afterRestore(p page.Page, first bool) (page.Page, bool) {
	computers := m.section().page == nil && m.at == overview
	switch {
	case !first || !computers && m.tab != nowTab:
	case m.contact.Trouble == feed.Apart:
		p.Top = []page.Block{{Kind: page.Note, ID: "copy", Weight: page.Alarm, Glyph: "warning", Text: phrase.T("trouble.apart")}}
		if computers {
			p.Buttons = append(m.rescueButton(), moreButton(), page.Primary(stopCopyID, phrase.T("restore.do_stop_copy"), "warning"))
		}
	case !computers: // there it is among the alarms
		p.Top = append(p.Top, m.replacedNotice()...)
	}
	return p, first
}
