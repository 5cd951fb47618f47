package flow

import (
	"okienko/apps/admin/flow/content"
	"okienko/apps/admin/flow/section"
	"okienko/internal/ui/page"
)

func contentTab() tab {
	return tab{
		entries: []section.NavItem{section.Content},
		update:  Model.updateContent,
		page:    Model.contentPage,
		hits:    func(m Model) []section.Hit { return m.content.Hits(m.env()) },
		badge: func(m Model, _ section.NavItem) int {
			n, _ := m.content.AwaitingApproval(m.env())
			return n
		},
		warnings: warningSource{
			entry:    section.Content,
			priority: 30,
			list:     func(m Model, w section.Env) []section.Warning { return m.content.Warnings(w) },
		},
		blocksRestart: true,
	}
}

// updateContent passes a message to the editor of the screens' content.
func (m Model) updateContent(msg Msg) (Model, []Intent) {
	var intents []Intent
	m.content, intents = content.Update(m.content, msg, m.env())
	return m, intents
}

// forContent returns the content section together with what the computers report about their
// screens.
func (m Model) forContent() content.Model { return m.content.WithReports(m.computers, m.env()) }

func (m Model) contentPage() (page.Page, bool) {
	return m.forContent().Page(m.env()), m.content.AtHome()
}

// onDropped passes files that were dropped on the window to the content section and shows it,
// unless another section is in the middle of a task.
func (m Model) onDropped(files content.FilesDropped) (Model, []Intent) {
	_, isHome := m.sectionPage()
	isBusyElsewhere := !isHome && m.tab != section.Content
	if !m.editsContent() || m.awaitsUpgrade() || isBusyElsewhere {
		return m, nil
	}

	m.tab = section.Content
	return m.updateContent(files)
}
