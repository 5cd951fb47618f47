package content

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"okienko/internal/text/calendartext"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/office/calendar"
	"okienko/office/queue"
	"okienko/office/signage"
)

// scheduler computes a screen's week and its round.
type scheduler struct {
	*scheduleState

	office  *officeView
	route   *route
	stock   *stock
	monitor *monitor
	list    *itemList
	sender  *sender
	preview *previewer
}

type scheduleState struct {
	week       week
	round      round
	momentText string // the moment that "why" or the round is about, as typed
}

// schedulePages builds the calendar, the round and "why is this shown?".
type schedulePages struct {
	*pageBuilder

	office   *officeView
	route    *route
	stock    *stock
	monitor  *monitor
	list     *itemList
	editor   *editor
	preview  *previewer
	schedule *scheduler
	thumbs   *thumbnailer
}

const daysShown = 7

// week is what hangs on a screen on seven days.
type week struct {
	ahead int // weeks after the one that begins today
	key   screenKey
	days  [daysShown][]signage.Period
}

// screenKey is what a costly result was computed for. The result holds until its key changes.
type screenKey struct {
	screen  signage.ScreenID
	from    queue.Moment
	version int
}

// ownScreens returns all screens, first those that show the content of the user's units.
func (ov *officeView) ownScreens() []signage.Screen {
	rank := func(v signage.Screen) int {
		switch u := v.Settings.Unit; {
		case v.Settings.Layout == signage.QueueAlone:
			return 2
		case ov.worksFor(u):
			return 0
		}
		return 1
	}
	return slices.SortedStableFunc(slices.Values(ov.signage.Screens), func(a, b signage.Screen) int { return rank(a) - rank(b) })
}

func (sc *scheduler) openCalendar() {
	sc.week.ahead = 0
	sc.route.open(calendarPlace)
}

func (sc *scheduler) firstDay() calendar.Date {
	return sc.office.dateOf(sc.office.now).AddDays(daysShown * sc.week.ahead)
}

// planWeek computes the week anew if it may have changed. The past is left out: the rules know only
// today's items.
func (sc *scheduler) planWeek() {
	screens := sc.office.ownScreens()
	if len(screens) == 0 {
		return
	}
	v := sc.preview.chosenAmong(screens)
	first := sc.firstDay()
	key := screenKey{v.ID, max(sc.office.minute(), sc.office.momentOn(first, 0)), sc.office.version}
	if key == sc.week.key {
		return
	}
	sc.week.key = key
	for i := range sc.week.days {
		q := sc.office.queryOn(v, max(key.from, sc.office.momentOn(first.AddDays(i), 0)))
		sc.week.days[i] = sc.office.signage.Timeline(q, sc.office.momentOn(first.AddDays(i+1), 0))
	}
}

// noScreensNote fills a page about screens in an office that has none.
func (pb *schedulePages) noScreensNote() {
	pb.Add(page.Block{Kind: page.Body, Text: phrase.T("editor.no_screens")})
}

func (pb *schedulePages) calendarPage() {
	pb.Escape(pb.route.back)
	if len(pb.office.signage.Screens) == 0 {
		pb.noScreensNote()
		return
	}
	pb.Page.Share = 0.6
	var days []page.Day
	var rows []page.Row
	for i, periods := range pb.schedule.week.days {
		date := pb.schedule.firstDay().AddDays(i)
		name := pb.office.weekdayName(date.Weekday()) + " " + i18n.DayOfMonth(pb.office.win.Lang, pb.office.local(pb.office.momentOn(date, 0)))
		day := page.Day{Name: phrase.Words(strings.Replace(name, " ", "\n", 1))}
		for _, p := range periods {
			span := pb.schedule.span(p)
			day.Spans = append(day.Spans, span)
			hours := calendartext.Hours(calendar.Span{From: calendar.TimeOfDay(span.From), To: calendar.TimeOfDay(span.To)})
			rows = append(rows, page.Row{
				ID: span.ID, Order: int64(p.From), Text: phrase.Words(pb.office.weekdayName(date.Weekday()) + " " + hours), Cells: builder.Cells(span.Text),
			})
		}
		days = append(days, day)
	}
	// The ID of a period's row is the moment at which it begins.
	explain := func(row string) {
		at, _ := strconv.ParseInt(row, 10, 64)
		pb.schedule.momentText = calendartext.Date(pb.office.dateOf(queue.Moment(at))) + " " + phrase.Clock(pb.office.local(queue.Moment(at)))
		pb.route.open(whyPlace)
	}
	builder.On(pb.Builder, "week", func(p page.Picked) { explain(p.Row) })
	pb.Add(page.Block{Kind: page.Week, ID: "week", Days: days})
	pb.UseColumn(&pb.Page.Top)
	pb.dropDown("screen", pb.preview.screenOptions(pb.office.ownScreens()))
	pb.UseRightColumn()
	pb.Table("periods", rows, func(i int) { explain(rows[i].ID) }, "editor.fact.when", "editor.part.content")
	pb.HeaderButton(pb.button("why_now", func() {
		pb.schedule.momentText = ""
		pb.route.open(whyPlace)
	}), otherKey)
	before := pb.button("week_before", func() { pb.schedule.week.ahead-- })
	before.Off = pb.schedule.week.ahead == 0
	pb.HeaderButton(before, "")
	pb.HeaderButton(pb.button("week_after", func() { pb.schedule.week.ahead++ }), "")
}

// span returns a period of one day by the wall clock.
func (sc *scheduler) span(p signage.Period) page.Span {
	const wholeDay = 24 * 60
	minutes := func(at queue.Moment) int { return sc.office.local(at).Hour()*60 + sc.office.local(at).Minute() }
	span := page.Span{ID: strconv.FormatInt(int64(p.From), 10), From: minutes(p.From), To: minutes(p.Until), Text: phrase.Words(sc.office.titles(p.Items))}
	if sc.office.isMidnight(p.Until) {
		span.To = wholeDay
	}
	if len(p.Items) == 0 {
		span.Text = phrase.T("editor.instead." + string(p.Reason))
		switch p.Reason {
		case signage.Nothing:
			span.Fill = page.Vacant
		case signage.Dark, signage.QueueOnly:
			span.Fill = page.Unused
		}
	}
	return span
}

// openWhy asks why an item is shown or not, now and on one of its screens.
func (sc *scheduler) openWhy(item signage.Item) {
	sc.momentText = ""
	sc.preview.screen = sc.preview.chosenAmong(sc.office.screensFor(item)).ID
	sc.route.open(whyPlace)
}

func (pb *schedulePages) whyPage() {
	pb.Escape(pb.route.back)
	if len(pb.office.signage.Screens) == 0 {
		pb.noScreensNote()
		return
	}
	pb.Page.Share, pb.Page.Focus = 0.4, "verdicts"
	screens := pb.office.ownScreens()
	pb.dropDown("screen", pb.preview.screenOptions(screens))
	at, ok := pb.momentField()
	pb.UseRightColumn()
	if !ok {
		pb.SmallPrint(phrase.T("editor.why_unread"))
		return
	}
	query := pb.office.queryOn(pb.preview.chosenAmong(screens), cmp.Or(at, pb.office.now))
	why := pb.office.signage.Why(query)
	pb.verdicts(why)
	pb.UseColumn(&pb.Page.Left)
	for _, v := range why.Items {
		// Whoever came from the calendar asked about a time, and not about the chosen item.
		if v.Item == pb.list.chosen && !pb.route.nav.Contains(calendarPlace) {
			answer := phrase.T("editor.answer", "Title", pb.office.say(titleOf(pb.list.item().Post())),
				"Verdict", pb.office.say(pb.schedule.verdictText(v.Verdict, pb.list.item())))
			pb.Add(page.Block{Kind: page.Note, ID: "answer", Glyph: "info", Text: answer})
		}
	}
	pb.Add(page.Block{Kind: page.Body, ID: "reason", Text: phrase.T("editor.reason." + string(why.Reason))})
	if at != 0 && at < pb.office.minute() {
		pb.Caution(phrase.T("editor.why_past"))
	}
}

// momentField asks about which moment a page is. Zero is now.
func (pb *schedulePages) momentField() (at queue.Moment, ok bool) {
	field := pb.Field("moment", phrase.T("editor.field.at"), pb.schedule.momentText, func(text string) {
		pb.schedule.momentText = pb.office.withTimeOf(pb.schedule.momentText, text)
	})
	field.Today = pb.office.dateOf(pb.office.now).String()
	field.Empty = phrase.T("editor.blank.moment")
	at, ok = pb.office.readMoment(pb.schedule.momentText, dayStart)
	if !ok {
		field.Fault = phrase.T("editor.fault.date")
	}
	return at, ok
}

// verdictText also says what an item that is not published waits for, that a file is lost, and what the screen reports.
func (sc *scheduler) verdictText(v signage.Verdict, item signage.Item) phrase.Text {
	if v == signage.Shown && sc.stock.lacksFile(item.Live) {
		v = signage.FileMissing
	}
	if v == signage.Shown {
		switch id := sc.preview.chosenAmong(sc.office.ownScreens()).ID; {
		case sc.momentText != "":
			return phrase.T("editor.verdict.planned")
		case sc.office.displays[id].IsDead:
			return phrase.T("editor.verdict.dead")
		case !sc.monitor.hasReported(id, item):
			return phrase.T("editor.verdict.unreported")
		}
	}
	if sc.momentText == "" && sc.monitor.lingersOnScreen(sc.preview.chosenAmong(sc.office.ownScreens()).ID, item) {
		return phrase.T("editor.verdict.lingers")
	}
	if item.Live == nil && slices.Contains([]signage.Phase{signage.Submitted, signage.Returned, signage.Withdrawn}, item.Phase) {
		return phrase.T("editor.verdict." + string(item.Phase))
	}
	return phrase.T("editor.verdict." + string(v))
}

// reachesScreen reports whether an item that the rules show has its files and, if the question is about now, whether the
// chosen screen has reported it.
func (pb *schedulePages) reachesScreen(item signage.Item) bool {
	if pb.stock.lacksFile(item.Live) {
		return false
	}
	if pb.schedule.momentText != "" {
		return true
	}
	chosen := pb.preview.chosenAmong(pb.office.ownScreens())
	return pb.monitor.hasReported(chosen.ID, item)
}

// verdicts lists the items: those that are shown, then those that come nearest to it.
func (pb *schedulePages) verdicts(why signage.Explanation) {
	// After Shown, Verdicts runs from the furthest ("not published") to the nearest ("covered").
	nearness := func(v signage.ItemVerdict) int {
		if v.Verdict == signage.Shown {
			return len(signage.Verdicts())
		}
		return slices.Index(signage.Verdicts(), v.Verdict)
	}
	var rows []page.Row
	nearestFirst := func(a, b signage.ItemVerdict) int { return nearness(b) - nearness(a) }
	for _, v := range slices.SortedStableFunc(slices.Values(why.Items), nearestFirst) {
		if item, _ := pb.office.signage.Item(v.Item); item.Phase != signage.Deleted {
			row := page.Row{
				ID: string(v.Item), Glyph: "dash", Text: titleOf(cmp.Or(item.Live, item.Draft)), Cells: builder.Cells(pb.schedule.verdictText(v.Verdict, item)),
			}
			if v.Verdict == signage.Shown && pb.reachesScreen(item) {
				row.Glyph = "circle-check"
			}
			rows = append(rows, row)
		}
	}
	pb.Table("verdicts", rows, func(i int) {
		pb.editor.goHome()
		pb.list.pick(signage.ItemID(rows[i].ID), false)
	}, "editor.field.title", "editor.fact.status").Empty = phrase.T("editor.empty")
}
