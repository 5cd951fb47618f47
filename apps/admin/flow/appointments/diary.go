package appointments

import (
	"cmp"
	"fmt"

	"okienko/apps/admin/flow/section"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/diary"
	"okienko/internal/ui/diary/card"
	"okienko/internal/ui/diary/session"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
)

// The diary is the table of a day's or a week's appointments. Beside it, a side panel may be open: mostly a
// card, which shows or books one appointment. Package ui/diary draws both, since the desk has them too. This
// file only places them on Management's page. diary_session.go gives them the office's state, and
// diary_keys.go binds the keys.

// diaryPage shows the diary, its side panel if that is open, and the notes above them.
//
// The view moves the focus only when a page's name changes. So each name ends with a counter, which rises
// whenever the focus must move.
func (pb *pageBuilder) diaryPage() {
	s := pb.session(pb.env)
	table := pb.diary.Page(s)
	escape := func() { pb.diary.Escape(s) }

	if side, isOpen := pb.diary.SidePanel(s); isOpen {
		pb.Page = pb.pageWithPanel(table, side)
		pb.addSidePanel(side, escape)
		pb.OnEscape(escape)
		pb.addLateBookingNote(s)
	} else {
		pb.Page = page.Page{Name: diaryPageName(table.Name, pb.findCount), Focus: table.Focus, Left: table.Left, Line: table.Line}
		if pb.diary.ShowsCalls() { // the list of people to call is in place of the table, and Escape leaves it
			pb.OnEscape(escape)
		}
		pb.addLateBookingNote(s)
		pb.addUnreachableNote(s)
	}
	pb.addDiaryKeys(s)
}

func diaryPageName(name string, focusCount int) string {
	return fmt.Sprintf("appointments-%s-%d", name, focusCount)
}

// pageWithPanel returns a page with the diary's table on the left, whose focus and buttons are the side
// panel's. Its right column is still empty.
func (m *Model) pageWithPanel(table, side page.Page) page.Page {
	const tableShare = 0.6 // of the page's width
	p := page.Page{
		Name:      diaryPageName(side.Name, m.diary.SidePanelFocusSeq()),
		Focus:     cmp.Or(side.Focus, diary.GridID),
		Left:      table.Left,
		LeftShare: tableShare,
		Buttons:   side.Buttons,
		Line:      table.Line,
	}
	if p.Line.Text.Empty() {
		p.Line = side.Line
	}

	// After a booking, the card shows the code to read out. The table must not take the Enter that closes it.
	if m.diary.Card.ShowsCode() {
		p.Focus = card.AcceptID
	}
	return p
}

// addSidePanel fills the right column with the side panel, under its title and a button that closes it.
func (pb *pageBuilder) addSidePanel(side page.Page, closePanel func()) {
	closeButton := pb.Button("close", phrase.T("agenda.close"), closePanel)

	pb.UseRightColumn()
	pb.Add(page.Block{Kind: page.Toolbar, ID: "side", Text: side.Title, Items: []screen.Item{closeButton}})
	pb.SmallPrint(side.Subtitle)
	pb.AddAll(side.Left...)
}

// addLateBookingNote reports a new appointment that the office confirmed only after its card was closed.
func (pb *pageBuilder) addLateBookingNote(s session.Session) {
	late, exists := pb.diary.LateBooking(s)
	if !exists {
		return
	}

	open := pb.Button("late", phrase.T("agenda.open"), func() { pb.addIntents(pb.diary.Open(s, late.ID)) })
	pb.UseColumn(&pb.Page.Top)
	pb.Warning(phrase.T("agenda.booked_late", "Code", phrase.Code(late.Code)), open)
}

// PrintWarning returns why a list or a slip was not printed. It is empty while the diary is shown,
// since the diary says so itself.
func (m Model) PrintWarning(w section.Env) phrase.Text {
	isInSight := w.NavItem == section.Appointments && m.list == inDiary
	if status := m.diary.PrintStatus(m.session(w)); status.Severity == page.Warning && !isInSight {
		return status.Text
	}
	return phrase.Text{}
}
