package content

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"okienko/apps/admin/flow/itemname"
	"okienko/internal/text/calendartext"
	"okienko/internal/text/i18n"
	"okienko/internal/text/periodtext"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/office/signage"
)

// These helpers format names, lists and dates for the section's pages, in the window's language.

// localize translates t, for embedding in another text.
func (ov *officeView) localize(t phrase.Text) string { return i18n.Localize(ov.env.Lang, t) }

// mainVariant returns the language of the item that is being written.
func (it editedItem) mainVariant() signage.Variant { return it.buffer.Edition.Content.Main() }

// mainText returns the variant of text in that language, for writing.
func (it editedItem) mainText(text *signage.Text) *string { return text.At(it.mainVariant()) }

// localizeFor translates t into an item's own language, which may differ from the window's.
func localizeFor(c *signage.Content, t phrase.Text) string { return i18n.Localize(string(c.Main()), t) }

// sentences translates texts and joins them into one, skipping any that are empty.
func (ov *officeView) sentences(all ...phrase.Text) phrase.Text {
	return phrase.Literal(i18n.LocalizeAll(ov.env.Lang, slices.DeleteFunc(all, phrase.Text.Empty)))
}

// joinDetails joins the parts of a row's detail.
func joinDetails(parts ...string) phrase.Text {
	return phrase.Literal(strings.Join(slices.DeleteFunc(parts, func(s string) bool { return s == "" }), " · "))
}

// joinFew lists up to four names. Of more, it lists three and counts the rest.
func (ov *officeView) joinFew(names []string) string {
	const maxNames = 4
	if len(names) <= maxNames {
		return strings.Join(names, ", ")
	}
	return ov.localize(phrase.T("editor.and_more", "Names", strings.Join(names[:maxNames-1], ", "), "More", strconv.Itoa(len(names)-maxNames+1)))
}

func kindName(k signage.Kind) phrase.Text { return phrase.T("editor.kind." + string(k)) }

// kindTitle returns the name of an item's kind in the item's language. It is the default title of
// opening hours, of weather and air, and of what an outside source fills.
func kindTitle(c *signage.Content) string { return localizeFor(c, kindName(c.Kind)) }

func variantName(v signage.Variant) phrase.Text { return phrase.T("editor.variant." + string(v)) }

func titleOf(e *signage.Edition) phrase.Text { return orUntitled(itemname.Of(&e.Content)) }

func orUntitled(title string) phrase.Text {
	if title == "" {
		return phrase.T("editor.untitled")
	}
	return phrase.Literal(title)
}

// titles lists the published titles of some items.
func (ov *officeView) titles(ids []signage.ItemID) string {
	return ov.joinFew(builder.Map(ids, func(id signage.ItemID) string {
		item, _ := ov.signage.Item(id)
		return ov.localize(titleOf(item.Live))
	}))
}

func (ov *officeView) unitName(id plan.UnitID) string {
	u, _ := ov.plan.Unit(id)
	return cmp.Or(u.Name.In(ov.env.Lang), string(id), ov.localize(phrase.T("editor.office")))
}

func (ov *officeView) unitNames(units []plan.UnitID) string {
	return ov.joinFew(builder.Map(units, ov.unitName))
}

func (ov *officeView) screenName(s signage.Screen) string {
	return cmp.Or(ov.screenNames[s.ID], string(s.ID), ov.localize(phrase.T("editor.usual_screen")))
}

// personName names who has changed an item. The office keeps no name of a person who was removed.
func (ov *officeView) personName(id string) string {
	p, isListed := ov.plan.Person(plan.PersonID(id))
	if id != "" && !isListed {
		return ov.localize(phrase.T("editor.removed_person"))
	}
	return p.Name
}

// dayEdge says which end of a day a date without a time means.
type dayEdge int

const (
	dayStart dayEdge = iota
	dayEnd
	exactTime // as dayStart, but midnight is written as a time
)

// typedMoment formats a moment as it would be typed.
func (ov *officeView) typedMoment(at queue.Moment, e dayEdge) string {
	if at == 0 {
		return ""
	}
	day, clock := ov.dayAndClock(at, e)
	return strings.TrimSpace(calendartext.FormatDate(day) + " " + clock)
}

// readMoment is the reverse of typedMoment. An empty text is valid, and yields zero.
func (ov *officeView) readMoment(text string, e dayEdge) (at queue.Moment, ok bool) {
	if strings.TrimSpace(text) == "" {
		return 0, true
	}
	read, ok := calendartext.ParseNearDateTime(text, ov.dateOf(ov.now))
	if !read.HasTime && e == dayEnd {
		read.Date = read.Date.AddDays(1)
	}
	return ov.momentOn(read.Date, read.Time), ok && periodtext.IsPlausible(read.Date)
}

// momentInFull formats a moment with its weekday and year: "czwartek, 24 grudnia 2026, 18:00".
func (ov *officeView) momentInFull(at queue.Moment, e dayEdge) string {
	day, clock := ov.dayAndClock(at, e)
	if e == dayEnd {
		clock = cmp.Or(clock, "24:00")
	}
	return periodtext.Join(", ", ov.dayInFull(day), clock)
}

func (ov *officeView) dayInFull(d calendar.Date) string {
	return i18n.LongDate(ov.env.Lang, ov.local(ov.momentOn(d, 0)))
}

// momentInSentence formats a moment for a sentence: "24 grudnia, 18:00".
func (ov *officeView) momentInSentence(at queue.Moment, e dayEdge) string {
	day, clock := ov.dayAndClock(at, e)
	text := i18n.DayOfMonth(ov.env.Lang, ov.local(ov.momentOn(day, 0)))
	if day.Year != ov.dateOf(ov.now).Year {
		text += " " + strconv.Itoa(day.Year)
	}
	if clock != "" {
		text += ", " + clock
	}
	return text
}
