package signage

import (
	"slices"
	"strings"
	"time"

	"okienko/office/plan"
	"okienko/office/queue"
)

// Slides are made from a [candidate]: an item together with the data that it shows now, which come
// from its source or were typed in. The candidate's item.Live is the [Edition] to show.

// Slide is one page of an item in one variant, which is a language or the easy-to-read text. It holds all that a template
// needs to draw it.
type Slide struct {
	Edition     EditionID // identifies the edition in the proof of play
	Content     Content   // Text, Streets, Media and Data hold only what is on this page
	Variant     Variant
	Page, Pages int // the first is 1
	Credit      Credit
	Length      time.Duration
	Cancelled   bool   // the whole item is cancelled; a single event has Event.Cancelled
	Remark      string // the remark on that cancellation; a single event has Event.Remark
	Urgent      bool   // its editor has marked the item as urgent, and it is not cancelled
	NewDate     bool   // see Edition.NewDate

	Whole    Data    // the data of all pages, which share a scale, a total and the widths of columns
	FirstRow int     // where in Whole this page begins
	TypeSize float64 // if not zero, the largest type in pixels, so that all pages look alike
	ForChart bool    // a table that stands in for a chart, which this screen cannot show legibly
	Reshaped bool    // a table that stands in for a chart, because the source's table has changed its shape; see Source.Reshaped

	Agenda Agenda // the further events of a calendar, whose Data have one event of each series
}

// Credit says where a slide's data come from. It is zero for data typed by hand.
type Credit struct {
	Name     string
	IMGW     bool         // the source is the Polish weather service, whose terms prescribe the credit's wording
	Answered queue.Moment // when the source was last fetched successfully; zero if never
	Silent   queue.Moment // since when fetching has not succeeded; zero while all is well
}

// credit returns the credit of a source at the moment stable.at. A screen that is cut off from the office is not
// told when fetching fails, so a source also counts as silent once three fetches are overdue. The credit changes at that
// deadline, so stable, the period for which the screen may keep the result, is narrowed not to cross it.
func (s Source) credit(stable *stablePeriod) Credit {
	const missedAnswers = 3
	c := Credit{Name: s.Name, IMGW: s.Format == IMGWWarnings || s.Format == IMGWWeather, Answered: s.Answered, Silent: s.Failing}
	if s.Answered == 0 { // it has not answered since it was set up
		c.Silent = earlier(c.Silent, s.Changed)
	} else if c.Silent == 0 { // no failure is known
		deadline := s.Answered.Add(missedAnswers * s.Format.Every())
		if stable.checkPassed(deadline) {
			c.Silent = s.Answered
		}
	}
	return c
}

// Preview is like [State.Slides], for a caller that has no [Pager].
func (s *State) Preview(item Item, screen Screen, at queue.Moment) []Slide {
	return s.Slides(item, Query{Screen: screen, At: at})
}

// Slides returns the slides that an item's newest edition would have on a screen at a moment, whatever its audience
// and schedule.
func (s *State) Slides(item Item, q Query) []Slide {
	item.Live = item.Edition() // in this copy, the newest edition counts as published
	c := candidate{item: item, dataStable: stablePeriodAt(q.At)}
	s.fillData(&c, q.Zone)
	return c.slides(q)
}

// baseSlide returns all of the item's content as one slide, before a variant is chosen and it is divided into pages.
func (c candidate) baseSlide(screensUnit plan.UnitID) Slide {
	edition := c.item.Live
	eventRows, agenda := calendarRows(c.item.Cancelled.withRemarks(c.data.Events, screensUnit))
	data := c.data
	data.Events = eventRows

	content := edition.Content
	content.Data = data
	if c.asTable {
		content.Kind = Table
	}

	base := Slide{
		Edition:   EditionID{Item: c.item.ID, Unit: c.item.Unit, Switched: c.item.Switched, Label: edition.Label()},
		Content:   content,
		Whole:     data,
		Agenda:    agenda,
		Credit:    c.credit,
		Cancelled: c.isCancelled,
		Urgent:    edition.Urgent && !c.isCancelled,
		NewDate:   edition.NewDate,
		Reshaped:  c.asTable,
	}
	if base.Cancelled {
		base.Remark = c.item.Cancelled.remarkOn(Event{}).shownIn(screensUnit)
	}
	return base
}

// slides returns the item's pages in each variant that the screen shows.
func (c candidate) slides(q Query) (slides []Slide) {
	edition := c.item.Live
	base := c.baseSlide(q.Screen.Settings.Unit)
	for _, variant := range edition.Content.variants(q.Screen.Settings.Variants) {
		whole := base
		whole.Variant = variant
		whole.Content = base.Content.shownIn(variant).withCaption(variant)
		pages := withDescription(whole.pages(q), q)
		for i, page := range pages {
			page.Page, page.Pages = i+1, len(pages)
			page.Length = max(page.readingTime(), time.Duration(edition.Seconds)*time.Second)
			if media := page.Content.Media; page.Content.Kind == Film && len(media) > 0 {
				page.Length = media[0].Length()
			}
			slides = append(slides, page)
		}
	}
	return slides
}

// variants returns the variants in which the content is written and that are among wanted. An empty
// wanted accepts all. Films, galleries and documents look the same in all variants, so they get
// only the first.
func (c Content) variants(wanted []Variant) []Variant {
	available := without(VariantsIn(c.Main()), func(v Variant) bool {
		isWritten := c.Title.Own(v)+c.Text.Own(v) != ""
		isWanted := len(wanted) == 0 || slices.Contains(wanted, v)
		return !isWritten || !isWanted
	})
	switch {
	case len(available) == 0:
		return []Variant{c.Main()}
	case c.Kind == Film || c.Kind == Document || c.Kind == Gallery:
		return available[:1]
	}
	return available
}

// ShortestPage is the least time for which a page is shown, since its readers cannot pause it.
const ShortestPage = 10 * time.Second

// readingTime returns how long a page is shown. It allows 2.5 words a second, and more time in the
// easy-to-read variant. The result is between ShortestPage and one minute.
func (s Slide) readingTime() time.Duration {
	content, variant := s.Content, s.Variant
	const timeForPicture, longest = 16 * time.Second, time.Minute
	perWord := 400 * time.Millisecond
	if variant == Easy {
		perWord = 600 * time.Millisecond
	}

	texts := []string{content.Title.In(variant), content.Text.In(variant), content.Footnote.In(variant), content.Timing.AsTyped, content.Place, content.Streets, s.Remark}
	for _, m := range content.Media {
		texts = append(texts, m.Caption.In(variant))
	}
	for _, row := range content.Data.Table.Rows {
		if content.Kind == Table {
			texts = append(texts, row...)
		}
	}
	for _, e := range content.Data.Events {
		texts = append(texts, e.Title, e.Place, e.Remark, "date time") // two words stand for its date and its time
	}
	for _, p := range content.Data.Contacts {
		texts = append(texts, p.Name, p.Role, p.Phone, p.Mail, p.Room)
	}
	for _, n := range content.Data.News {
		texts = append(texts, n.Title, n.Text)
	}
	for _, w := range content.Data.Warnings {
		texts = append(texts, w.Title.In(variant), w.Text.In(variant))
	}

	words := strings.Fields(strings.Join(texts, " "))
	length := time.Duration(len(words)) * perWord
	isOutageMap := content.Kind == Outage && len(content.Media) > 0
	if content.Kind == Document || content.Kind == Map || content.Kind == Chart || content.Kind == Hours || isOutageMap {
		length = max(length, timeForPicture) // their words cannot be counted
	}
	return max(ShortestPage, min(length, longest)).Round(time.Second)
}
