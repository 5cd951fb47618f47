package view

import (
	"cmp"
	"strings"

	"fyne.io/fyne/v2"

	"okienko/apps/desk/flow"
	"okienko/apps/desk/flow/action"
	"okienko/apps/desk/flow/viewmodel"
	"okienko/internal/text/phrase"
	"okienko/office/queue"
	"okienko/widgets"
)

// lists is the right side of the desk. It shows the selected list of tickets and, below it, a few
// lines about the queue. A dialog's choices, or a ticket that was just issued, replace the tickets.
type lists struct {
	card                            *widgets.Card
	tabs                            *widgets.ListTabs
	search                          *widgets.DeskButton
	searchLabel, wideSearchLabel    string // the layout chooses between them
	title, empty                    *widgets.Paragraph
	wait                            *widgets.Paragraph
	appointment                     *widgets.Paragraph
	help, footnote                  *widgets.Paragraph
	counts                          *serviceCounts
	tickets                         *widgets.QueueList
	choices                         *widgets.QueueList
	issued                          *issuedPanel
	onRowClicked                    func(id string)
	hasNoRoom                       bool // a card has taken the lists' place
	hasTitle, isShown, showsChoices bool
}

func newLists(v *View) *lists {
	const titleSize = 16
	l := &lists{
		card:    widgets.NewCard(),
		tabs:    widgets.NewListTabs(func(i int) { v.send(flow.ActionPressed{Action: action.Tabs()[i]}) }),
		title:   widgets.NewParagraph("", widgets.TextStyle{Size: titleSize, Bold: true, Colour: widgets.Foreground, Lines: 1, Middle: true}),
		empty:   widgets.NewParagraph("", widgets.TextStyle{Size: mediumTextSize, Colour: widgets.Soft}),
		wait:    widgets.NewParagraph("", widgets.TextStyle{Size: plainTextSize, Colour: widgets.Soft, Lines: 2, Ellipsis: true}),
		tickets: widgets.NewQueueList(func(id string) { v.sendFromWidget(flow.RowSelected{Ticket: queue.TicketID(id)}) }),
		choices: widgets.NewQueueList(func(id string) { v.sendFromWidget(flow.ChoiceTaken{ID: id}) }),
	}
	l.search = v.newButton(v.clickHandler(action.Search))

	l.tickets.Twice = true // a click that brings the window to the front calls nobody
	l.tickets.Wary = true  // nor does it select somebody
	l.tickets.Dense, l.choices.Dense = true, true
	l.choices.Wraps = true
	l.onRowClicked = v.onRowClicked

	l.issued = newIssuedPanel()
	l.appointment = widgets.NewParagraph("", widgets.TextStyle{Size: plainTextSize, Colour: widgets.Foreground, Lines: 1, Ellipsis: true})
	l.help = widgets.NewParagraph("", widgets.TextStyle{Size: plainTextSize, Colour: widgets.Foreground, Lines: 3, Ellipsis: true})
	l.footnote = widgets.NewParagraph("", widgets.TextStyle{Size: plainTextSize, Bold: true, Colour: widgets.Foreground, Lines: 3, Ellipsis: true})
	l.counts = newServiceCounts(v.clickHandler(action.DeskStatus))

	l.tickets.Moved = func(id string) { v.send(flow.RowFocused{Ticket: queue.TicketID(id)}) }
	l.tickets.Menu = func(id string) { v.sendFromWidget(flow.MenuOpened{Ticket: queue.TicketID(id)}) }
	l.tabs.Keys, l.tabs.Types = v.onKey, v.onRune
	l.tickets.Keys, l.tickets.Types = v.onKey, v.onRune
	l.choices.Keys, l.choices.Types = v.onKey, v.onRune
	return l
}

func (l *lists) objects() []fyne.CanvasObject {
	all := []fyne.CanvasObject{l.card, l.tabs, l.search, l.title, l.empty, l.tickets, l.choices}
	return append(append(all, l.issued.objects()...), l.counts.line, l.counts.area, l.help, l.appointment, l.wait, l.footnote)
}

func (l *lists) show(s viewmodel.Screen) {
	if s.Card.IsOpen() { // the card shows the choices itself, so the lists leave them out
		s.Heading = phrase.Text{}
		s.Choices = nil
		s.NoChoice = phrase.Text{}
		s.Issued = viewmodel.IssuedTicket{}
	}

	l.tickets.Clicked = l.onRowClicked
	if s.Emergency { // there are no cards
		l.tickets.Clicked = nil
	}

	isShown := s.Name == viewmodel.Working && !showsEvacuation(s) && !l.hasNoRoom
	noMatch := !s.NoChoice.Empty()
	showsChoices := noMatch || len(s.Choices) > 0 || s.Issued.Number != ""

	// The title replaces the tabs if the choices have a heading, or if there is a list but no tabs,
	// as in emergency calling.
	l.hasTitle = !s.Heading.Empty() || len(s.Tabs) == 0 && !showsChoices
	l.isShown = isShown
	l.showsChoices = showsChoices

	setVisible(isShown, l.card, l.footnote, l.wait, l.appointment, l.help, l.counts.line, l.counts.area)
	setVisible(isShown && !l.hasTitle && !showsChoices, l.tabs, l.search)
	setVisible(isShown && l.hasTitle, l.title)
	setVisible(isShown && len(s.Choices) > 0, l.choices)
	setVisible(isShown && !showsChoices && len(s.List.Rows) > 0, l.tickets)
	isListEmpty := !showsChoices && len(s.List.Rows) == 0
	setVisible(isShown && (noMatch || isListEmpty), l.empty)
	l.issued.show(s)
	if !isShown {
		return
	}

	l.tabs.Set(tabViews(s))
	l.searchLabel = localize(s, s.Search.Label)
	l.wideSearchLabel = cmp.Or(localize(s, s.SearchAndQueues), l.searchLabel)
	l.title.Set(cmp.Or(capitalize(localize(s, s.Heading)), localize(s, s.List.Title)))
	l.appointment.Set(localize(s, s.Appointment))
	l.help.Set(localize(s, s.List.Summary.HelpReasons))
	l.footnote.Set(localize(s, s.Footnote))
	l.counts.show(s)
	l.empty.Set(localize(s, s.List.Empty))
	if noMatch {
		l.empty.Set(localize(s, s.NoChoice))
	}
	l.tickets.Set(rowViews(s, s.List.Rows))
	l.choices.Set(choiceViews(s))
	l.wait.Set(waitText(s))
}

// setRoom hides the lists while a card leaves them no room, which depends on the window's width.
func (l *lists) setRoom(s viewmodel.Screen, hasRoom bool) {
	hadRoom := !l.hasNoRoom
	if hasRoom != hadRoom {
		l.hasNoRoom = !hasRoom
		l.show(s)
	}
}

func tabViews(s viewmodel.Screen) []widgets.TabView {
	var views []widgets.TabView
	for _, t := range s.Tabs {
		views = append(views, widgets.TabView{Label: localize(s, t.Label), Count: t.Value, On: t.On})
	}
	return views
}

func rowViews(s viewmodel.Screen, list []viewmodel.Row) []widgets.LineView {
	views := make([]widgets.LineView, 0, len(list))
	for _, row := range list {
		view := widgets.LineView{
			ID: string(row.ID), Number: row.Number, Text: localize(s, row.Service), End: localize(s, row.End), Late: row.Late, On: isCardOf(s, row.ID),
		}
		var badges []string
		for i, badge := range row.Badges {
			if i == 0 {
				view.Icon = widgets.Icon(badge.Glyph)
			}
			badges = append(badges, localize(s, badge.Text))
		}
		view.Detail = strings.Join(badges, " · ")
		views = append(views, view)
	}
	return views
}

func choiceViews(s viewmodel.Screen) []widgets.LineView {
	views := make([]widgets.LineView, 0, len(s.Choices))
	for _, c := range s.Choices {
		views = append(views, widgets.LineView{
			ID: c.ID, Letter: c.Letter, Sign: widgets.Icon(c.Glyph), Number: c.Number,
			Text: localize(s, c.Text), Detail: localize(s, c.Detail), End: localize(s, c.End), On: c.On, Aim: c.Highlighted, Off: c.Off,
		})
	}
	return views
}

// visibleList returns the choices if they are shown, or else the tickets.
func (l *lists) visibleList() fyne.Focusable {
	if l.choices.Visible() {
		return l.choices
	}
	return l.tickets
}

// waitText returns a line with this department's wait, or "". Overrun, the warning that new tickets are refused as too late,
// takes its place.
func waitText(s viewmodel.Screen) string {
	if !s.Overrun.Empty() || s.Wait.Empty() {
		return localize(s, s.Overrun)
	}
	if s.WaitTitle.Empty() {
		return capitalize(localize(s, s.Wait))
	}
	return localize(s, s.WaitTitle) + ": " + localize(s, s.Wait)
}

const (
	tabsHeight            = 36
	tabsTop               = 4   // below the card's top, and also for the title
	minWidthForWideSearch = 560 // for the tabs and the longer label of the search button
	searchTop             = 6   // centres the search button on the tabs
	minHeightForLines     = 240 // a lower card omits the lines below the tickets
)

// place gives the tickets the space that the lines below them leave. A short window omits those
// lines, and a dialog has only its footnote.
func (l *lists) place(x, y, width, height float32) {
	if !l.isShown {
		return
	}
	place(l.card, x, y, width, height)

	const inset = cardPadding - controlGap // rows and tabs have padding of their own
	bottom := y + height - controlGap
	textWidth := width - 2*cardPadding
	l.counts.fit(textWidth, height)

	const lineSpacing = 4

	// The lines are stacked upwards from the bottom of the card.
	for _, line := range []*widgets.Paragraph{l.footnote, l.wait, l.appointment, l.help, l.counts.line} {
		itemHeight := line.HeightFor(textWidth)
		if height < minHeightForLines || l.showsChoices && line != l.footnote {
			itemHeight = 0
		}
		setVisible(itemHeight > 0, line)
		place(line, x+cardPadding, bottom-itemHeight, textWidth, itemHeight)
		if itemHeight > 0 {
			bottom -= itemHeight + lineSpacing
		}
	}
	l.counts.placeArea()

	search := widgets.ButtonView{Compact: true, Kind: widgets.Quiet, Icon: widgets.IconSearch, Label: l.searchLabel, Size: plainTextSize}
	if width >= minWidthForWideSearch {
		search.Label = l.wideSearchLabel
	}
	l.search.Set(search)

	searchWidth := l.search.MinSize().Width
	place(l.tabs, x+inset, y+tabsTop, width-2*inset-searchWidth, tabsHeight)
	place(l.search, x+width-inset-searchWidth, y+searchTop, searchWidth, controlHeight)
	place(l.title, x+cardPadding, y+tabsTop, textWidth, tabsHeight)

	top := y + tabsTop + tabsHeight + controlGap
	if l.showsChoices && !l.hasTitle {
		top = y + gap
	}
	placeList(l.tickets, x+inset, top, width-2*inset, bottom-top)
	placeList(l.choices, x+inset, top, width-2*inset, bottom-top)
	l.issued.place(x+cardPadding, top, textWidth, bottom-top)
	const emptyOffset = 2
	place(l.empty, x+cardPadding, top+emptyOffset, textWidth, bottom-top-emptyOffset)
}
