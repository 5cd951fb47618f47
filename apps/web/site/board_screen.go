package site

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/text/queuetext"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/public"
	"okienko/office/queue"
	"okienko/office/signage"
)

// This file decides what a board shows. A board is a web page on a television, in a waiting hall or
// over one desk, that shows which tickets are called (see board.go). It follows the hall's own
// display program and uses the same texts. Lists that do not fit are divided into pages that take
// turns; the parameter turn is a counter that rises every few seconds.
//
// req.stale means that the office does not answer, so the data is the last that was received, at
// req.asOf. A ticket is "in hand" from its call until its visit ends, and "parked" while a clerk
// has put it aside.

// boardScreen is everything that a board shows at one moment. It is the data of the template
// "screen".
type boardScreen struct {
	Office, Hall, Clock string
	Alarm               bool      // the greeting is a red alert's
	Warning             boardText // the title of a red alert that does not stop the queue
	Ahead               boardText // a line about coming days that differ from the regular week

	// The main area shows Calls, or else Only, or else Greeting.
	Calls    []boardCall
	Only     *boardCall // over a desk
	Greeting boardGreeting

	Crowd   string   // the CSS class of the layout for Calls; see callLayouts
	Heading string   // of the column of desk or room numbers, if the calls have any
	Again   []string // the numbers that wait to be called again
	Recent  []string // the numbers of the last minutes' calls that are over
	Order   string   // explains who is called first

	Aside         string // the CSS class of the column of the queues; empty if the screen has no such column
	Queues        []boardQueue
	Part          string // which page of the queues is shown, if there are several
	SomebodyWaits bool   // some page has numbers
}

// boardText is a text of any length. The server cannot measure it, so its font size is chosen by
// the number of its letters.
type boardText string

// Size returns the text's CSS class, given how many letters fit at the full size.
func (t boardText) Size(fit int) string {
	switch n := countLetters(string(t)); {
	case n <= fit:
		return "short"
	case n <= 2*fit:
		return "long"
	}
	return "longest"
}

// boardCall is the row of one called ticket. It has either directions (Caption, Figure, Sign and
// Detail) or a Note.
type boardCall struct {
	Number  string
	Look    string // its CSS classes
	Caption string
	Figure  boardText // the large number of the desk or room; see queuetext.Directions
	Sign    boardText // empty if there is a note
	Detail  boardText
	Note    boardText
	Place   boardText // the floor, or what to do
}

// boardGreeting is the message that a board shows when it has no calls.
type boardGreeting struct {
	Title   boardText
	Lines   []boardText
	Dropped string // the numbers that will not be called today
	Foreign []boardForeign
}

// boardForeign is a line in a language other than the board's.
type boardForeign struct{ Lang, Text string }

// greeting returns a greeting with the lines that are not empty.
func greeting(title string, lines ...string) boardGreeting {
	g := boardGreeting{Title: boardText(title)}
	for _, line := range lines {
		if line != "" {
			g.Lines = append(g.Lines, boardText(line))
		}
	}
	return g
}

// lostScreen returns what a board shows without contact to the office. It has nothing that could go
// out of date.
func (req *request) lostScreen(at boardLocation) boardScreen {
	s := boardScreen{Greeting: greeting(req.t("hall.reconnecting"), req.t("hall.stale_advice"), req.t("hall.aloud_advice"))}
	if req.office != nil {
		s.Office = req.name(req.office.Name)
	}
	if at.desk.Number != 0 {
		s.Greeting = greeting(at.name, req.t("hall.reconnecting"), req.t("hall.stale_advice"))
	} else if at.name != "" && len(req.office.Halls) > 1 {
		s.Hall = at.name
	}
	return s
}

// boardScreen returns what a board shows now. It starts from lostScreen, which remains if nothing
// better is known.
func (req *request) boardScreen(at boardLocation, turn int) boardScreen {
	s := req.lostScreen(at)
	if at.missing {
		s.Greeting = greeting(req.t("board.missing"), req.t("board.missing_advice", "Address", req.r.Host+req.root+plan.BoardsPath))
	}
	if at.name == "" {
		return s
	}
	s.Clock = req.clock(req.now())

	calls := req.callsAt(at)
	queues := req.queuesAt(at)
	isOverDesk := at.desk.Number != 0
	deskHasTicket := slices.ContainsFunc(calls, func(c public.Shown) bool { return c.Stage.InHand() })

	// A queue whose Risk is NotToday will not be called any more today, so its people do not count.
	// A department that gives no tickets is not closed while it serves appointments.
	somebodyWaits := slices.ContainsFunc(queues, func(q public.Queue) bool { return q.Waiting > 0 && q.Risk != public.NotToday })
	idle := !deskHasTicket && !somebodyWaits
	allClosed := !slices.ContainsFunc(queues, func(q public.Queue) bool { return q.Status != public.Closed || req.servesBooked(q) })
	givesTickets := slices.ContainsFunc(queues, func(q public.Queue) bool { return q.Status == public.Open })
	day := req.live.Day
	notYetOpen := req.now() < day.Opens && !givesTickets
	isEarlierDay := day.Date != req.today().String()
	nobodyIsLeft := idle || isEarlierDay

	// At night the office's computers are switched off, and their silence is no fault. It counts as
	// night if the building is closed by its hours, and the last data either shows nobody to serve
	// or is from an earlier day. The board then says "closed". Any other silence means that contact
	// is lost.
	night := req.stale && nobodyIsLeft && req.isClosed(at.site)
	isLost := req.stale && !night

	alertFillsScreen := req.addAlerts(&s, at)
	switch {
	case alertFillsScreen, isLost: // s already has the greeting of addAlerts or lostScreen
	case isOverDesk && night:
		s.Greeting = greeting(req.t("hall.desk_closed"), at.name, req.shortName(at.desk.Department))
	case isOverDesk:
		req.addDesk(&s, at, calls, queues)
	// A hall is closed at night; after the day has ended and the last visit is over; or if nobody
	// is left to serve while all queues are closed or the office has yet to open.
	case night, !deskHasTicket && !day.Open, idle && (allClosed || notYetOpen):
		s.Greeting = req.closedGreeting(at, queues)
		req.addDropped(&s.Greeting, queues)
	default:
		s.Greeting = req.welcome(at, queues)
		if somebodyWaits {
			s.Order = req.localize(queuetext.CallOrder(at.hall))
		}
		s.addAbsent(calls, turn)
		req.addCalls(&s, calls, at.hall, turn)
		req.addQueues(&s, at, queues, turn)
		req.addRecent(&s, at.hall)
	}

	hasUrgentNews := s.Alarm || s.Warning != "" || s.Greeting.Dropped != ""
	if !isOverDesk && !isLost && !hasUrgentNews {
		// The lines about unusual days take turns, except those that the greeting already shows.
		isShown := func(line string) bool { return len(s.Calls) == 0 && slices.Contains(s.Greeting.Lines, boardText(line)) }
		lines := req.boardDifferences(at.site, req.departmentsAt(at), s.Aside != "")
		lines = slices.DeleteFunc(slices.Clone(lines), isShown)
		if len(lines) > 0 {
			s.Ahead = boardText(lines[turn%len(lines)])
		}
	}
	return s
}

// callsAt returns the calls, including parked tickets, that belong on a board. A board over a desk
// gets only the ticket that the desk has in hand.
func (req *request) callsAt(at boardLocation) []public.Shown {
	return slices.DeleteFunc(slices.Concat(req.live.Board.Calls, req.live.Board.Parked), func(c public.Shown) bool {
		isInHall := slices.Contains(at.hall.Desks, c.Desk)
		isAtDesk := c.Desk == at.desk.Number && c.Stage.InHand()
		return !isInHall && !isAtDesk
	})
}

// departmentsAt returns the departments of the desks that a board covers.
func (req *request) departmentsAt(at boardLocation) (here []plan.DepartmentID) {
	for _, d := range req.live.Board.Desks {
		isHere := d.Number == at.desk.Number || slices.Contains(at.hall.Desks, d.Number)
		if isHere && !slices.Contains(here, d.Department) {
			here = append(here, d.Department)
		}
	}
	return here
}

func (req *request) queuesAt(at boardLocation) []public.Queue {
	here := req.departmentsAt(at)
	return slices.DeleteFunc(slices.Clone(req.live.Queues), func(q public.Queue) bool { return !slices.Contains(here, q.Department) })
}

func (req *request) shortName(id plan.DepartmentID) string {
	d, _ := req.office.Department(id)
	return req.name(cmp.Or(d.Short, d.Name))
}

// alarmLifetime is how long a board shows an alert after the office last answered; the power may
// have been cut. assets/board.js uses the same time.
const alarmLifetime = time.Hour

// addAlerts adds the building's alert or warning, and reports whether an alert fills the screen.
func (req *request) addAlerts(s *boardScreen, at boardLocation) bool {
	for _, d := range req.live.Board.Dangers {
		var drill string
		if d.Drill {
			drill = req.t("viewer.drill")
		}
		switch {
		case d.Site != at.site, req.now().Since(req.asOf) >= alarmLifetime: // another building's, or too old
		case d.Stops:
			s.Alarm = true
			s.Greeting = greeting(req.t("board.alarm"), drill, req.t("board.alarm_advice"), req.t("board.alarm_stopped"))
			for _, lang := range plan.Languages(req.lang)[1:] { // all but the board's own
				s.Greeting.Foreign = append(s.Greeting.Foreign, foreignAlarm(lang, d.Drill))
			}
			return true
		case !req.stale && s.Warning == "":
			title := plan.Names{PL: d.Warning.Own(signage.Polish), EN: d.Warning.Own(signage.English), UK: d.Warning.Own(signage.Ukrainian)}
			s.Warning = boardText(strings.TrimSpace(drill + " " + req.name(title.Marked(req.office.Language))))
		}
	}
	return false
}

// foreignAlarm returns the alert's instruction in the language lang.
func foreignAlarm(lang string, drill bool) boardForeign {
	text := i18n.Localize(lang, phrase.T("board.alarm")) + " " + i18n.Localize(lang, phrase.T("board.alarm_advice"))
	if drill {
		text = i18n.Localize(lang, phrase.T("viewer.drill")) + " " + text
	}
	return boardForeign{lang, text}
}

// addDesk fills the screen over a desk with its current call, or else with the desk's status.
func (req *request) addDesk(s *boardScreen, at boardLocation, calls []public.Shown, queues []public.Queue) {
	department := req.shortName(at.desk.Department)
	switch midday := req.middayBreak(queues); {
	case len(calls) > 0:
		c := req.boardCall(calls[0], public.Hall{})
		if c.Note == "" {
			c.Note = boardText(at.name)
			c.Place = boardText(department)
		}
		s.Only = &c
	case at.desk.Advice.Given() && !at.desk.Open: // nobody is expected here, so say where to ask instead
		returns := req.localize(queuetext.ReopensOnLine(at.desk.Advice, req.lang))
		ask := req.localize(queuetext.WhereToAsk(req.marker().advice(at.desk.Advice), req.lang))
		s.Greeting = greeting(req.t("hall.desk_closed"), at.name, returns, ask)
	// Back is when a break ends. The desk's own break is named, unless the midday break lasts at
	// least as long. If midday is set, all the queues have the same Back.
	case at.desk.Back > req.now() && (midday == "" || at.desk.Back > queues[0].Back):
		s.Greeting = greeting(req.localize(queuetext.BreakUntil(at.desk.Back, req.zone)), at.name, department, req.t("hall.desk_break_advice"))
	case midday != "":
		s.Greeting = greeting(midday, at.name, department)
	case at.desk.Break:
		s.Greeting = greeting(req.t("hall.desk_break"), at.name, department, req.t("hall.desk_break_advice"))
	case at.desk.Open:
		s.Greeting = greeting(at.name, department, req.t("hall.desk_free"))
	default:
		s.Greeting = greeting(req.t("hall.desk_closed"), at.name, department)
	}
}

// middayBreak returns a line such as "Break until 12:30" if all the queues are on the same break
// now, or else "".
func (req *request) middayBreak(queues []public.Queue) string {
	differs := func(q public.Queue) bool {
		isOnBreak := q.Status == public.Paused && q.Break && q.Back != 0
		return !isOnBreak || q.Back != queues[0].Back
	}
	if len(queues) == 0 || slices.ContainsFunc(queues, differs) {
		return ""
	}
	return req.localize(queuetext.BreakUntil(queues[0].Back, req.zone))
}

// closedGreeting says that the hall is closed, why, and when it opens again.
func (req *request) closedGreeting(at boardLocation, queues []public.Queue) boardGreeting {
	why := cmp.Or(req.duty(at.site, req.departmentsAt(at)), req.whyClosed(at.site, nil))
	opens := req.nextOpening(at.site)
	if next, ok := req.opening(at.site); ok && len(queues) > 0 {
		day := req.days.On(calendar.DateOf(next, req.zone))
		opensThatDay := func(q public.Queue) bool { return !public.IsShut(req.days.Plan, day, q.Department) }
		if !slices.ContainsFunc(queues, opensThatDay) {
			opens = "" // the building's next opening is not this hall's
		}
	}
	return greeting(req.t("hall.closed"), why, opens)
}

// welcome returns the greeting of an open hall that has no calls.
func (req *request) welcome(at boardLocation, queues []public.Queue) boardGreeting {
	if midday := req.middayBreak(queues); midday != "" {
		return greeting(midday, req.t("answer.place_kept"))
	}
	if duty := req.duty(at.site, req.departmentsAt(at)); duty != "" {
		return greeting(req.t("hall.on_duty"), duty, req.invitation(queues))
	}
	if opens := req.live.Day.Opens; req.now() < opens {
		return greeting(req.t("hall.welcome"), req.invitation(queues), req.t("answer.whole.begins", "Time", req.clock(opens)))
	}
	return greeting(req.t("hall.welcome"), req.invitation(queues), req.t("hall.welcome_wait"))
}

// invitation returns the line that tells a newcomer what to do. It sends nobody for a ticket while
// no tickets are issued.
func (req *request) invitation(queues []public.Queue) string {
	var from queue.Moment // the earliest time at which tickets begin, or zero
	var waiting int
	for _, q := range queues {
		waiting += q.Waiting
		if q.From != 0 {
			if from == 0 || q.From < from {
				from = q.From
			}
		} else if q.Status != public.Closed && !q.IsPausedWithoutEnd() {
			return req.t("hall.welcome_take")
		}
	}

	switch {
	case slices.ContainsFunc(queues, public.Queue.IsPausedWithoutEnd): // any time shown would be taken for the end of that pause
		return req.t("answer.stopped")
	case from != 0:
		return req.t("kiosk.off_stopped", "Time", req.clock(from))
	case waiting == 0 && slices.ContainsFunc(queues, req.servesBooked): // not while people wait: they would think their tickets void
		return req.t("answer.whole.by_appointment")
	}
	return req.t("hall.welcome_over")
}

// maxDropped is how many numbers that will not be called are listed. More are replaced by one
// sentence.
const maxDropped = 12

// addDropped adds to a closing greeting that the people who are still waiting will not be called.
func (req *request) addDropped(g *boardGreeting, queues []public.Queue) {
	var numbers []string
	for _, c := range req.live.Board.Dropped {
		if !req.stale && slices.ContainsFunc(queues, func(q public.Queue) bool { return q.Department == c.Department }) {
			numbers = append(numbers, c.Number)
		}
	}

	// If the numbers are too many, or a whole queue still waits although nobody will call it, one
	// sentence addresses everybody instead.
	inVain := func(q public.Queue) bool { return q.Waiting > 0 && q.Risk == public.NotToday }
	if len(numbers) > maxDropped || !req.stale && slices.ContainsFunc(queues, inVain) {
		g.Lines = append(g.Lines, boardText(req.t("hall.dropped_all")), boardText(req.t("hall.dropped_advice")))
	} else {
		g.Dropped = strings.Join(numbers, " ")
	}
}

// callLayouts lists the layouts of board.css for the calls, smallest first, with the number of
// calls that each can show.
var callLayouts = []struct {
	class    string
	maxCalls int
}{
	{"few", 5},
	{"some", 7},
	{"many", 14},
	{"throng", 30},
}

// addCalls adds the rows of the calls. Every unanswered call is shown, on alternating pages if
// necessary. The other calls get the rows that remain.
func (req *request) addCalls(s *boardScreen, calls []public.Shown, hall public.Hall, turn int) {
	var awaited, others, served []boardCall
	anyParked := slices.ContainsFunc(calls, isParked)
	for _, c := range calls {
		switch {
		case c.Silent, c.Stage == public.Absent: // no row; addAbsent lists the absent
		case c.Stage == public.Awaited:
			awaited = append(awaited, req.boardCall(c, hall))
			if c.New && len(awaited) == 1 {
				awaited[0].Look += " newest"
			}
		case c.Stage == public.Served && anyParked: // listed last, so that tickets on hold get rows first
			served = append(served, req.boardCall(c, hall))
		default:
			others = append(others, req.boardCall(c, hall))
		}
	}
	others = append(others, served...)

	// Take the smallest layout that holds all awaited calls, or else the largest.
	layout := callLayouts[0]
	for _, larger := range callLayouts {
		if len(awaited) > layout.maxCalls {
			layout = larger
		}
	}
	s.Crowd = layout.class
	if len(awaited) > layout.maxCalls {
		s.Calls = pageOf(awaited, layout.maxCalls, turn)
	} else {
		s.Calls = append(awaited, others[:min(len(others), layout.maxCalls-len(awaited))]...)
	}

	if slices.ContainsFunc(s.Calls, func(c boardCall) bool { return c.Figure != "" }) {
		s.Heading = req.localize(queuetext.Heading(hall.ByRoom))
	}
}

// recentInRow is how many calls that are over fit into a free row of board.css.
const recentInRow = 4

// addRecent lists the calls that are over in the rows that addCalls has left free. A greeting
// leaves one row.
func (req *request) addRecent(s *boardScreen, hall public.Hall) {
	// Only the smallest layout can have free rows. With a larger one freeRows is negative, and
	// nothing is listed.
	freeRows := callLayouts[0].maxCalls - len(s.Calls)
	if len(s.Calls) == 0 {
		freeRows = 1
	}
	for _, c := range req.live.Board.Recent {
		isInHall := slices.Contains(hall.Desks, c.Desk)
		hasRow := slices.ContainsFunc(s.Calls, func(row boardCall) bool { return row.Number == c.Number })
		hasRoom := len(s.Recent) < freeRows*recentInRow
		if isInHall && c.IsRecent(req.now()) && !hasRow && hasRoom {
			s.Recent = append(s.Recent, c.Number)
		}
	}
}

func isParked(c public.Shown) bool { return c.Stage == public.ComeBack || c.Stage == public.OnHold }

var captionKeys = map[public.Stage]string{public.Awaited: "hall.now", public.Answered: "hall.previous", public.Served: "hall.serving"}

// boardCall returns the row for a call: directions to the desk, or a note if the holder is not to
// go there.
func (req *request) boardCall(c public.Shown, hall public.Hall) boardCall {
	c.Call = req.marker().call(hall.Displayed(c.Call))
	row := boardCall{Number: c.Number, Look: string(c.Stage)}
	if c.New {
		row.Look += " new"
	}
	if len(c.Number) > len("A001") {
		row.Look += " wide"
	}

	note := func(what, advice string) { row.Note, row.Place = boardText(what), boardText(advice) }
	switch {
	case c.Waits: // the call was withdrawn, and the ticket is back in the queue
		row.Look = strings.Replace(row.Look, string(public.Withdrawn), "requeued", 1) // the number is not struck out
		note(req.t("hall.again"), req.t("hall.again_advice"))
	case c.Stage == public.Withdrawn:
		note(req.t("hall.withdrawn"), req.t("hall.again_advice"))
	case isParked(c):
		note(req.localize(queuetext.OnHold(c, req.lang)), "")
	case c.Stage == public.Missed:
		note(req.t("hall.missed"), req.t("hall.missed_advice"))
	// Stay means that the holder stays seated, and the clerk comes to her.
	case c.Stay && c.Stage == public.Served:
		note(req.t("hall.serving"), "")
	case c.Stay && c.Stage == public.Answered: // the clerk is taken to have come
		note(req.t("hall.previous"), "")
	case c.Stay: // the clerk will fetch the holder; only words can say so, hence the ticket's language
		advice := i18n.Localize(cmp.Or(c.Lang, req.lang), phrase.T("hall.fetched_advice"))
		note(req.t("hall.fetched"), req.marker().text(c.Lang, advice))
	default:
		d := queuetext.DirectionsTo(c.Call, hall.ByRoom, req.lang)
		row.Figure = boardText(d.Number)
		row.Sign = boardText(req.localize(d.Sign))
		row.Detail = boardText(req.localize(d.Detail))
		row.Place = boardText(req.localize(d.Floor))
		row.Caption = req.t(captionKeys[c.Stage])
	}
	return row
}

// pageOf divides a list into pages of nearly equal length, and returns the page whose turn it is.
// Seven items at five a page give pages of three and four.
func pageOf[T any](list []T, perPage, turn int) []T {
	pages := (len(list) + perPage - 1) / perPage // rounded up
	if pages == 0 {
		return nil
	}
	i := turn % pages
	return list[i*len(list)/pages : (i+1)*len(list)/pages]
}
