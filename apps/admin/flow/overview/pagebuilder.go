package overview

import (
	"cmp"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
)

// The keys of a page's actions. Undo can share one with cancelling, because no page offers both.
const (
	firstKey  = "F2"
	secondKey = "F7"
	thirdKey  = "F11"
	undoKey   = thirdKey
)

// pageBuilder builds a page, and records what each of its controls does to the model. The page is
// built both to be shown ([Model.Page]) and to dispatch input ([Model.onInput]).
type pageBuilder struct {
	*Model
	*builder.Builder
	Page    page.Page
	intents []Intent // requested by the control that was used
}

// buildPage builds the page that is shown.
func (m *Model) buildPage() *pageBuilder {
	pb := &pageBuilder{Model: m}
	at := m.nav.Current()
	pb.Builder = builder.New(&pb.Page)

	switch at {
	case atOverview:
		pb.overviewPage()
	case atDepartment:
		pb.departmentPage()
	case atTicket:
		pb.ticketPage()
	case atService:
		pb.servicePage()
	case atDesk:
		pb.deskPage()
	case atAction:
		pb.actionPage()
	case atAdvice:
		pb.advicePage()
	}

	pb.Page.Name = "now-" + cmp.Or(pb.Page.Name, string(at))
	pb.Page = m.nav.CompletePage(pb.Page, m.title)
	pb.addUndoButton()
	return pb
}

// onInput passes the user's input to its control.
func (m Model) onInput(msg any) (Model, []Intent) {
	m.ranking.touchedAt = m.now
	pb := m.buildPage()
	pb.Dispatch(msg) // the control changes m, to which pb points
	if _, isPick := msg.(page.Picked); isPick {
		m = m.leaveStalePage()
	}
	return m, pb.intents
}

// onPick sets what picking a row does. Unlike Builder.Rows, it also accepts a row that has gone
// since the page was drawn, so that the user learns that a ticket has just been called.
func (pb *pageBuilder) onPick[ID ~string](block string, pick func(ID)) {
	pb.On(block, func(p page.Picked) { pick(ID(p.Row)) })
}

func (pb *pageBuilder) backButton() screen.Item {
	return builder.WithKey(pb.Button(builder.BackID, phrase.T("admin.do_back"), pb.nav.Back), page.BackKey)
}

// actionButton returns a button that opens the form of an action. It is disabled if the action is
// forbidden or impossible.
func (pb *pageBuilder) actionButton(id string, a actionKind, key string) screen.Item {
	b := pb.Button(id, a.label(), func() { *pb.Model, pb.intents = pb.begin(a) })
	b = disabledBy(pb.whyForbiddenEverywhere(a), b)
	b.Value = key
	b.Off = b.Off || !pb.isPossible(a)
	return b
}

// disabledBy disables a button if there is a reason against it, and shows that reason.
func disabledBy(reason phrase.Text, b screen.Item) screen.Item {
	if !reason.Empty() {
		b.Off = true
		b.Detail = []phrase.Text{reason}
	}
	return b
}

// primary makes a button the page's filled one, unless it is disabled.
func primary(b screen.Item) screen.Item {
	b.Primary = !b.Off
	return b
}
