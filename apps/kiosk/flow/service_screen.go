package flow

import (
	"slices"
	"strconv"

	"okienko/internal/status/printerstate"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/text/queuetext"
	"okienko/internal/ui/screen"
	"okienko/office/plan"
	"okienko/office/public"
)

// The service page comes before a ticket is taken. It shows facts (the wait, the room, what to
// bring) and controls (the offer of an appointment, needs, priority). Each is a [block], an item
// with the height that it needs, which a [frame] lays out on its [grid]. A fact's Value, such as
// [Leading], says how prominently it is drawn.

// longWaitMinutes is the wait above which an appointment is offered beside the ticket.
const longWaitMinutes = 30

// servicePage builds the screen shown before a ticket is taken. Its largest words are the wait, or
// why there is no ticket.
func (f *frame) servicePage() {
	e, _ := f.model.service()
	title := phrase.Literal(e.name.In(f.model.session.lang))
	if f.grid.large {
		f.grid.header.H = 0 // free the space; the office's name has been seen already
	}
	f.placeServiceTitle(e)

	// Try to fit one screen, first as usual and then in the brief arrangement. If neither fits, the page is divided below.
	for _, brief := range []bool{false, true} {
		left, right := f.serviceBlocks(e, brief)
		fitsOneScreen := !f.grid.large && !f.grid.isCrowded(f.grid.body(withActionRow), left, right)
		if fitsOneScreen {
			f.grid.makeRoomForNeeds(left, right)
			body := f.reachableBody(left, right)
			f.minorHeading(title, e.glyph)
			f.add(f.layOutColumns(body, left, right)...)
			f.serviceActions(backButton(), e)
			return
		}
	}

	facts, controls := f.pagedServiceBlocks(e)
	body := f.reachableBody(facts, controls)
	var sidePanel screen.Rect
	if f.grid.landscape {
		cells := f.grid.twoColumns(body)
		body, sidePanel = f.addOffersBelow(cells[0]), cells[1]
	}

	f.minorHeading(title, e.glyph)
	back := f.paged(body, sidePanel, facts, controls, backButton())
	f.serviceActions(back, e)
}

// makeRoomForNeeds keeps the button for accessibility needs easy to hit on a full page. The button
// should be wantedEms high. Whatever the page's spare height cannot supply is added to the button's
// block in right, and taken from the title with its large pictogram.
func (g *grid) makeRoomForNeeds(left, right []block) {
	if !g.hasLargePictogram() || g.landscape {
		return
	}
	needs := &right[slices.IndexFunc(right, func(b block) bool { return b.item.ID == idNeeds })]
	spare := max(0, -g.overflow(g.body(withActionRow), slices.Concat(left, right)))
	const wantedEms = 3
	lack := max(0, wantedEms*g.text-needs.height-spare)
	needs.height += lack
	g.title.H -= lack
}

// takeButton returns the button that takes a ticket. It is disabled if only priority tickets are
// left and the person has no priority.
func (f *frame) takeButton(e menuEntry) screen.Item {
	return screen.Item{
		ID: idTake, Label: phrase.T("kiosk.take"), Glyph: "ticket", Primary: true, Value: Leading,
		Off: e.priorityOnly && !f.model.session.priority && !f.model.checkIn.isDue(),
	}
}

// columnWidth returns the width of a column as laid out by layOutColumns.
func (f *frame) columnWidth() float32 {
	if f.grid.landscape {
		return f.grid.twoColumns(f.grid.body(withActionRow))[0].W
	}
	return f.grid.innerWidth()
}

// layOutColumns puts blocks into two columns, or in portrait under each other.
func (f *frame) layOutColumns(body screen.Rect, left, right []block) []screen.Item {
	if !f.grid.landscape || len(right) == 0 {
		return f.grid.stack(body, append(left, right...))
	}
	cells := f.grid.twoColumns(body)
	return append(f.grid.stack(cells[0], left), f.grid.stack(cells[1], right)...)
}

// placeServiceTitle makes room for a service's name beside its pictogram or letter.
func (f *frame) placeServiceTitle(e menuEntry) {
	size := f.grid.titleText()
	name := phrase.Literal(e.name.In(f.model.session.lang))
	const pictogramEms, maxLines = 2.6, 3
	lines := f.lineCount(name, size, f.grid.innerWidth()-size*pictogramEms)
	f.grid.placeTitle(min(maxLines, lines))
	f.grid.makeRoomForPictogram()
}

// serviceBlocks returns a service's facts, notices and controls, as two columns for landscape. If brief is set, the notice
// about paper moves to the left, and the toggle for priority neither grows nor shrinks.
func (f *frame) serviceBlocks(e menuEntry, brief bool) (left, right []block) {
	width := f.columnWidth()
	sentences := f.sentenceBlocks(sentencePrefix, "info", f.model.sentencesOf(e, f.model.now), width, f.grid.h)
	left = slices.Concat(
		f.waitAndWarnings(e, width),
		f.furtherBlocks(e, width),
		sentences,
		f.roomBlocks(e, width),
		f.serviceNotices(e, width),
		f.oneTicketHint(e, width),
	)
	if len(e.bring) > 0 {
		right = append(right, f.fact(screen.Item{
			ID: "bring", Glyph: "document", Minor: true, Label: phrase.T("kiosk.bring"), Detail: localizeNames(e.bring, f.model.session.lang),
		}, width))
	}

	priority := f.priorityToggle(f.model.whoHasPriority(), width)
	firstAtBottom := len(right) // all that is added from here on is near the hand
	if brief {
		left = append(left, f.paperNotice(width)...)
		priority.fixed = true
		priority.maxHeight = priority.height
	} else {
		right = append(right, f.paperNotice(width)...)
	}

	if f.grid.landscape {
		left = append(left, f.offerBlocks()...)
	} else {
		right = append(right, f.offerBlocks()...)
	}
	right = append(right, f.needsButton(), priority)
	right[firstAtBottom].alignBottom = true
	return left, right
}

// pagedServiceBlocks is like serviceBlocks, for a page that may take several screens. It returns
// the facts in the order of their importance, and the controls.
func (f *frame) pagedServiceBlocks(e menuEntry) (facts, controls []block) {
	width := f.columnWidth()
	facts = slices.Concat(
		f.waitAndWarnings(e, width),
		f.paperNotice(width),
		f.furtherBlocks(e, width),
		f.roomBlocks(e, width),
		f.serviceNotices(e, width),
		f.oneTicketHint(e, width),
	)

	for i, thing := range localizeNames(e.bring, f.model.session.lang) {
		it := screen.Item{ID: "bring", Glyph: "document", Minor: true, Label: phrase.T("kiosk.bring"), Detail: []phrase.Text{thing}}
		if i > 0 {
			it.ID = "bring:" + strconv.Itoa(i)
			it.Label = phrase.Text{}
		}
		facts = append(facts, f.fact(it, width))
	}
	if other := f.model.offerButton(idOtherDayOffer, f.model.booker.otherDay); other.ID != "" && f.grid.fitsOnlyOneOffer() {
		facts = append(facts, f.offerBlock(other, width))
	}

	priority := f.priorityToggle(f.model.whoHasPriority(), width)

	// If the office's own sentence on who has priority makes the toggle too high, the sentence
	// moves into who, and is shown after the facts.
	var who []plan.Names
	if own := f.model.snapshot.plan.Priority; own.Main() != "" && f.isPriorityToggleTooHigh(priority) {
		priority = f.priorityToggle(phrase.Text{}, width)
		who = []plan.Names{own}
	}
	priority.maxHeight = 0 // it does not grow

	if !f.grid.landscape {
		controls = f.offerBlocks()
	}
	controls = append(controls, f.needsButton(), priority)

	height := f.heightBeside(controls)
	// The office's sentences come first, since few people turn the page.
	sentences := f.sentenceBlocks(sentencePrefix, "info", f.model.sentencesOf(e, f.model.now), width, height)
	return slices.Concat(sentences, facts, f.sentenceBlocks("priority:", "star", who, width, height)), controls
}

// isPriorityToggleTooHigh reports whether the office's own sentence on who has priority makes the toggle too high. That sentence then goes
// among the facts.
func (f *frame) isPriorityToggleTooHigh(priority block) bool {
	standard := f.priorityToggle(phrase.T("kiosk.favour_who"), f.columnWidth())
	const maxShareOfBody = 0.4
	return priority.height > max(standard.height, below(f.grid.body(withActionRow), f.grid.reachY).H*maxShareOfBody)
}

func (m Model) whoHasPriority() phrase.Text {
	if own := m.snapshot.plan.Priority; own.Main() != "" {
		return officeTexts(m.session.lang, own)[0]
	}
	return phrase.T("kiosk.favour_who")
}

// waitAndWarnings returns what somebody should know before taking a ticket: the wait, and warnings.
func (f *frame) waitAndWarnings(e menuEntry, width float32) []block {
	notice := func(id, icon, key string) block {
		return f.notice(screen.Item{ID: id, Glyph: icon, Label: phrase.T(key)}, width)
	}
	switch priority := f.model.session.priority; {
	case f.model.checkIn.isDue():
		return f.arrivalBlocks(e, width)
	case f.model.issuesOffline():
		blocks := []block{notice("own", "info", "kiosk.own_before")}
		if begins := f.model.servingStartText(e, f.model.now); begins != nil {
			blocks = append(blocks, f.fact(screen.Item{ID: idWait, Glyph: "clock", Detail: begins}, width))
		}
		return blocks
	case f.model.booker.failureKey != "" && !e.priorityOnly:
		return []block{notice("failed", "warning", f.model.booker.failureKey), f.waitBlock(e, width)}
	case e.priorityOnly && !priority: // there is no wait for a ticket that cannot be taken
		return f.refusalBlocks(e, width)
	case e.priorityOnly:
		return []block{f.waitBlock(e, width), notice("late", "clock", "kiosk.only_favour")}
	}
	return []block{f.waitBlock(e, width)}
}

// refusalBlocks says that only priority tickets are left, and when everybody else should come back.
func (f *frame) refusalBlocks(e menuEntry, width float32) []block {
	why := f.fact(screen.Item{ID: idRefusal, Glyph: "info", Value: Leading, Detail: []phrase.Text{phrase.T("kiosk.only_favour")}}, width)
	day, ok := f.model.nextOpenDay(e)
	if !ok {
		return []block{why}
	}
	when := f.fact(screen.Item{ID: idReturn, Glyph: "calendar", Value: modest, Detail: []phrase.Text{day}}, width)
	return []block{why.growing(1.3), when.growing(1.15)} // they belong together
}

// roomBlocks returns the block that says where a service is. The ticket tells the way, so before it that matters
// only if there may be stairs or another building.
func (f *frame) roomBlocks(e menuEntry, width float32) []block {
	needs := f.model.checkIn.withBookedNeeds(f.model.session.needs)
	if f.model.issuesOffline() && !f.model.snapshot.desksSeeOfflineNeeds() {
		needs = nil
	}
	where := queuetext.WhereServed(e.venue, needs, f.model.session.lang)

	isStepFree := len(e.venue.Desks) > 0 && !e.venue.HasStairs()
	isEasyToReach := isStepFree && !e.venue.HasLeftBuilding && len(f.model.snapshot.plan.Sites) < 2
	if len(where) == 0 || e.isAbsent() || isEasyToReach {
		return nil
	}
	return []block{f.whereBlock(where, width)}
}

// idOneTicket identifies the item of oneTicketHint.
const idOneTicket = "one-ticket"

// advisesOneTicket reports whether a service's page says that one ticket is enough. A resident who
// took one for each service would miss a call while she sat at the other desk.
func (m Model) advisesOneTicket(e menuEntry) bool {
	return len(m.snapshot.plan.Services) > 1 && !m.checkIn.isDue() && !e.priorityOnly
}

// oneTicketHint returns the block that says that one ticket is enough, if the page says so.
func (f *frame) oneTicketHint(e menuEntry, width float32) []block {
	if !f.model.advisesOneTicket(e) {
		return nil
	}
	it := screen.Item{ID: idOneTicket, Glyph: "ticket", Minor: true, Detail: []phrase.Text{phrase.T("kiosk.one_ticket")}}
	return []block{f.fact(it, width)}
}

func (f *frame) whereBlock(where []phrase.Text, width float32) block {
	return f.fact(screen.Item{ID: "where", Glyph: "door", Minor: true, Label: phrase.T("kiosk.where"), Detail: where}, width)
}

// paperNotice returns the block that says that nothing will be printed, if so.
func (f *frame) paperNotice(width float32) []block {
	if !cannotPrint(f.model.printer) {
		return nil
	}
	text := phrase.T("kiosk.on_screen")
	if f.model.printer == string(printerstate.PaperOut) {
		text = phrase.T("kiosk.no_paper")
	}
	return []block{f.notice(screen.Item{ID: "paper", Glyph: "printer-off", Label: text}, width)}
}

// waitBlock returns the block for the people ahead and the wait. It includes advice on whom to ask
// only if staff have been notified.
func (f *frame) waitBlock(e menuEntry, width float32) block {
	a := e.answer(f.model.session.priority)

	// Advice says whom to ask when nobody serves. It is dropped unless it applies with this many
	// people waiting.
	if !a.Advice.Concerns(e.ordinary.People) {
		a.Advice = public.Advice{}
	}

	it := f.model.waitItem(a)

	// Nobody serves now. Only a ticket tells staff that somebody has come, so the resident is urged
	// to take one, unless there is a risk of not being served.
	if a.Unattended() && a.Risk == "" {
		it.Detail[0] = phrase.T("kiosk.take_anyway", "Why", i18n.Localize(f.model.session.lang, it.Detail[0]))
	}
	if !a.Advice.Given() || !f.grid.landscape { // advice is too long for large words in half the width
		it.Value = Leading
	}

	if a.People == 0 { // one line is enough
		// Whoever reads in large words that the call is coming may sit down without a ticket.
		// So the label, which says that nobody is ahead, takes the place of that sentence.
		isFree := func(t phrase.Text) bool { return t.Key == "answer.at_once" || t.Key == "answer.unknown" && !a.Busy }
		if i := slices.IndexFunc(it.Detail, isFree); i >= 0 {
			it.Detail[i] = it.Label
		}
		it.Label = phrase.Text{}
	}

	it.Private = f.model.session.priority // the shorter wait would give it away
	return f.fact(it, width)
}

// waitItem returns the fact about the wait, in the same words as the printed ticket and the status
// page.
func (m Model) waitItem(a public.Answer) screen.Item {
	return screen.Item{
		ID:     idWait,
		Glyph:  "clock",
		Label:  queuetext.PeopleAhead(a, m.cfg.Zone),
		Detail: queuetext.Lines(a, m.session.lang, m.cfg.Zone),
	}
}

// priorityToggle returns the toggle for statutory priority, with a line on who is eligible.
func (f *frame) priorityToggle(who phrase.Text, width float32) block {
	const (
		iconAndSwitchEms  = 9.5
		nameAndPaddingEms = 2.4
		largeSwitchEms    = 5.7
		largePaddingEms   = 0.5
	)
	text := f.grid.byTextSize(f.grid.text, f.grid.minText)
	height := text * (labelLineEms*float32(f.lineCount(who, text, width-text*iconAndSwitchEms)) + nameAndPaddingEms)
	if f.grid.large { // the line has the whole width, and the switch is beside the name if it fits
		nameLines := min(2, f.lineCount(phrase.T("kiosk.favour"), text, width-text*largeSwitchEms))
		height = text * (labelLineEms*float32(nameLines+f.lineCount(who, text, width-text)) + largePaddingEms)
	}

	return block{height: height, maxHeight: height * 1.1, item: screen.Item{
		ID: idPriority, Role: screen.Toggle, Label: phrase.T("kiosk.favour"), Glyph: "star",
		Detail: append(onOffState(f.model.session.priority), who), On: f.model.session.priority, Private: true,
	}}
}

func localizeNames(list []plan.Names, lang string) []phrase.Text {
	texts := make([]phrase.Text, len(list))
	for i, n := range list {
		texts[i] = phrase.Literal(n.In(lang))
	}
	return texts
}
