package flow

import (
	"okienko/apps/admin/flow/section"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
)

// Content for the screens may need approval before it is published. Just after an approver signs
// in, a note above the list of content says how many items are waiting. The other sections have
// only the count in the sidebar.

const approvalNoteID = "frame_awaited"

// approvalNote returns the note about content that awaits the user's approval, or nil if there is no
// such content or the user has already followed the note.
func (m Model) approvalNote() []page.Block {
	if !m.showsApprovalNote || !m.offers(section.Content) {
		return nil
	}
	n, _ := m.content.AwaitingApproval(m.env())
	if n == 0 {
		return nil
	}

	show := page.Button(approvalNoteID, phrase.T("approval.do_show"), "")
	return []page.Block{{Kind: page.Note, ID: "awaited", Glyph: "message", Text: phrase.Plural("approval.note", n), Items: []screen.Item{show}}}
}

// dropApprovalNote switches the note off if it has nothing to show now. A note that appeared later
// would move the page under the pointer, so later items are only counted in the sidebar.
func (m Model) dropApprovalNote() Model {
	if m.showsApprovalNote && !m.isSignedOut() && m.approvalNote() == nil {
		m.showsApprovalNote = false
	}
	return m
}

// openAwaitingApproval opens the first item that awaits approval.
func (m Model) openAwaitingApproval() (Model, []Intent) {
	_, first := m.content.AwaitingApproval(m.env())
	m.showsApprovalNote = false
	return m.open(first)
}
