package slide

import (
	"slices"
	"strconv"
	"time"

	"okienko/internal/text/i18n"
	"okienko/internal/text/periodtext"
	"okienko/office/signage"
)

// Lengths in this layout are in steps, a unit that shrinks until the content fits the page. A bare
// number is a font size in bold and light, and spacing in stack, looseStack, beside, flowing and
// tile. The last number passed to set is the largest step, as a multiple of the usual text size.

// events is the template of a list of events.
func (p *page) events() {
	p.setListFrame()
	if len(p.Whole.Events) == 1 {
		p.onlyEvent(p.Whole.Events[0])
		return
	}

	var rows []block
	for _, e := range p.Content.Data.Events {
		rows = append(rows, p.eventRow(e))
	}
	if p.suitsTwoColumns() {
		rows = inTwoColumns(rows)
	}

	// The last page says so if some events were left out. omitting returns nil, which takes no
	// room, if there are no names.
	if p.FirstRow+p.Rows() == len(p.Whole.Events) {
		var names []string
		for _, e := range p.Agenda.LeftOut {
			names = append(names, e.Title)
		}
		rows = append(rows, omitting(light(0.9, p.accent).text(p.translate("slide.more_events")), names...))
	}

	if p.Pages > 1 {
		p.list(rows)
		return
	}
	p.fillingList(rows)
}

// suitsTwoColumns reports whether a programme has many rows, all of which would leave half of the
// width empty. It considers the whole programme and ignores the clock, so that all pages agree with
// the pager.
func (p *page) suitsTwoColumns() bool {
	const many = 8
	const leafWidth, dateWidth = 4, 11 // ems, with their gaps
	s := sizes{step: p.usualSize, legible: p.minText()}
	room := p.free.w/2 - leafWidth*s.step
	needsWidth := func(e signage.Event) bool {
		name := bold(1.15, p.foreground).widest(e.Title)(s)
		details := dateWidth*s.step + light(0.9, p.soft).widest(e.Place)(s)
		return max(name, details) > room
	}
	return p.isWide() && len(p.Whole.Events) >= many && !slices.ContainsFunc(p.Whole.Events, needsWidth)
}

// inTwoColumns sets the second half of some rows beside the first.
func inTwoColumns(rows []block) (pairs []block) {
	half := (len(rows) + 1) / 2
	for i, left := range rows[:half] {
		right := first(rows[half+i:])
		pairs = append(pairs, func(width float64, s sizes) box {
			column := (width - s.step) / 2
			return columns(s, []float64{column, column}, s.step, start, left, right)
		})
	}
	return pairs
}

// eventRow returns an event beside a calendar leaf with its date. A cancelled event has a tag
// before its name.
func (p *page) eventRow(e signage.Event) block {
	row := *p // a copy of the page, so that one event can be worded and coloured as cancelled
	row.Cancelled = e.Cancelled
	name, when, others := row.eventTexts(e, row.hoursOf(e))

	accent := light(0.9, p.accent)
	soft := light(0.9, p.soft)
	title := bold(1.15, p.foreground).atMost(p.maxLines).piece(name)
	place := soft.atMost(p.maxLines).piece(e.Place)
	details := flowing(0.8, accent.piece(capitalize(when)), place, accent.piece(others))
	words := stack(0, title.block, details)

	if e.Cancelled {
		details = flowing(0.8, soft.piece(capitalize(when)), place)
		words = stack(0, flowing(0.4, p.cancelledTag(), title), struck(details), bold(0.9, p.foreground).text(e.Remark))
	}
	return beside(row.calendarLeaf(p.local(e.From)), ems(2.5), 0.7, start, words)
}

// onlyEvent sets the only event of a calendar like an invitation.
func (p *page) onlyEvent(e signage.Event) {
	detail := bold(1, p.accent)
	name, when, others := p.eventTexts(e, p.period(asNotice(e)))
	nameSteps := 1.8
	if p.isTall() {
		nameSteps = 2.4
	}
	p.set(looseStack(0.7, 0.3,
		stack(0.2, light(1, p.soft).text(p.title()), bold(nameSteps, p.foreground).asHeadline().atMost(p.maxLines).text(name)),
		stack(0.25, calendarSign.labelled(detail, joinWithDots(capitalize(when), others)), placeSign.labelled(detail.atMost(p.maxLines), e.Place)),
		p.remark(),
	), p.free, p.fillingScale(1.5), optical)
}

// eventTexts returns a row's name, when it takes place, and its further dates. next is the wording
// of the nearest occurrence. The word "tentative" goes with the time, since a long name may be cut
// short.
func (p *page) eventTexts(row signage.Event, next string) (name, when, others string) {
	name, tentative := row.Name()
	when, others = p.occurrences(row, next)
	if tentative {
		when += " (" + p.translate("slide.series.tentative") + ")"
	}
	return name, when, others
}

// calendarLeaf returns a tile with a day and its month. It is highlighted from the day on which the
// event begins, unless the event is cancelled.
func (p *page) calendarLeaf(day time.Time) block {
	c := colourPair{p.surface, p.foreground}
	if p.isCancelled() {
		c = p.cancelledStamp().colourPair
	} else if p.daysTo(day) <= 0 {
		c = p.highlight()
	}
	month := string([]rune(i18n.Month(p.lang, day.Month()))[:3])
	dayLine := bold(1.3, c.foreground).aligned(middle).line(strconv.Itoa(day.Day()))
	monthLine := light(0.8, c.foreground).aligned(middle).line(month)
	return tile(c.background, 0, 0.12, stack(-0.25, dayLine, monthLine))
}

// asNotice returns an event's time as that of a notice. Midnight is shown as a time, unless the event takes whole days.
func asNotice(e signage.Event) signage.Content {
	return signage.Content{At: e.From, Until: e.KnownEnd(), Timing: signage.Timing{Midnight: !e.AllDay}}
}

// clockHours returns the hours of an event, and whether it is over within a day or a night.
func (p *page) clockHours(e signage.Event) (hours string, short bool) {
	parts := periodtext.PartsOf(asNotice(e), p.params.Zone)
	if parts.IsOneDay() {
		return parts.Hours(), true
	}
	const night = 12 * time.Hour
	return parts.Begins + "–" + parts.Ends, !e.AllDay && e.Until.Since(e.From) <= night
}

// hoursOf says from when until when an event is, given that its first day is shown beside it.
func (p *page) hoursOf(e signage.Event) string {
	from := p.local(e.From)
	parts := periodtext.PartsOf(asNotice(e), p.params.Zone)
	day := p.weekday(from)

	if p.needsYear(from) {
		day = p.dayOfMonth(from)
	}
	switch {
	case parts.IsOneDay():
		return periodtext.Join(", ", day, parts.Hours())
	case p.daysTo(from) < 0: // it began before today, so only its end matters
		return p.period(signage.Content{Until: e.Until})
	case parts.Begins != "" && parts.Ends != "" && p.daysTo(parts.Last)-p.daysTo(from) == 1:
		return day + ", " + parts.Begins + " – " + p.weekday(parts.Last) + ", " + parts.Ends
	}
	return p.period(asNotice(e))
}
