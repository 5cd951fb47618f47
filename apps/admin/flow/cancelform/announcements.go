// Package cancelform lets an editor mark events on the information screens as cancelled, and restore
// them.
//
// An announcement is a whole item, such as a poster, or one row of a programme, which is an item that
// lists events. One event may have several announcements, and nothing in the data links them. The
// package therefore guesses, from dates and words, which ones belong together, and lets the editor
// decide.
//
// [Form] cancels and restores announcements. [NewDatePrompt] asks whether an edited event is still
// cancelled. [Env.SuggestOldDateItems] and [Env.SuggestTables] point to other content that may still
// announce a moved or cancelled event.
package cancelform

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"okienko/apps/admin/flow/itemname"
	"okienko/internal/text/i18n"
	"okienko/internal/text/periodtext"
	"okienko/internal/text/phrase"
	"okienko/office/queue"
	"okienko/office/signage"
)

// An item has several editions. Live is the edition that the screens show, and Draft
// is the newest one, unless that is Live. Before is the item as it was before its last change. A
// withdrawn item has been taken off the screens.

// Env is the office's state, the time and the language, as the package needs them.
type Env struct {
	Signage *signage.State
	Now     queue.Moment
	Zone    *time.Location
	Lang    string
}

// Key identifies an announcement, which is an item or one row of a programme. The key changes with the title, date and place,
// so that a tick in the form never passes to another event when somebody edits the programme.
func Key(a signage.Announcement) string {
	return fmt.Sprintf("%s\n%d\n%s\n%s", a.Item.ID, startTime(a), title(a), a.Row.Place)
}

// ItemOf returns the ID of the item in a [Key].
func ItemOf(key string) signage.ItemID {
	id, _, _ := strings.Cut(key, "\n")
	return signage.ItemID(id)
}

// shownContent returns an item's published content, or its draft if it has none.
func shownContent(i signage.Item) *signage.Content { return &cmp.Or(i.Live, i.Draft).Content }

func title(a signage.Announcement) string {
	return cmp.Or(a.Row.Title, itemname.Of(shownContent(a.Item)))
}

// startTime returns when an announced event begins, or zero if it has no date.
func startTime(a signage.Announcement) queue.Moment {
	return cmp.Or(a.Row.From, shownContent(a.Item).At)
}

func isUndated(a signage.Announcement) bool { return startTime(a) == 0 }

// Rows returns the coming rows of a programme. It returns nil for any other item, and for a
// programme that is over or has been taken down.
func (o Env) Rows(i signage.Item) (all []signage.Announcement) {
	if shownContent(i).Kind != signage.Events {
		return nil
	}
	isTakenDown := i.Phase == signage.Deleted || i.Phase == signage.Withdrawn
	isOver := i.Live != nil && !o.IsPublished(i)
	if isTakenDown || isOver {
		return nil
	}

	for _, row := range o.Signage.Rows(i, o.Now) {
		all = append(all, signage.Announcement{Item: i, Row: row})
	}
	return all
}

// Row returns the coming row of a programme that has the given [Key], or false if there is none.
func (o Env) Row(i signage.Item, key string) (signage.Announcement, bool) {
	for _, a := range o.Rows(i) {
		if Key(a) == key {
			return a, true
		}
	}
	return signage.Announcement{}, false
}

// IsPublished reports whether any of an item's published editions, which Published returns, has yet
// to end.
func (o Env) IsPublished(i signage.Item) bool {
	return slices.ContainsFunc(i.Published(), func(e *signage.Edition) bool { return o.isAhead(i.End(e)) })
}

// isAhead reports whether an end is still to come. Zero means that there is no end.
func (o Env) isAhead(end queue.Moment) bool { return end == 0 || end > o.Now }

// announcements returns the parts of an item that can be cancelled or restored: the item itself, or
// its rows. A cancelled item that has left the screens before its own end can still be restored.
func (o Env) announcements(i signage.Item) []signage.Announcement {
	switch {
	case i.Phase == signage.Withdrawn && (i.IsCancelled(i.Draft) || i.HasCancelledDay(i.Draft)) && o.isAhead(i.Draft.Schedule.Until):
		return []signage.Announcement{{Item: i}}
	case i.Live == nil:
		return nil
	}

	ownEnd := signage.Version{}.End(i.Live) // an empty Version has no cancellation that could bring the end forward
	if i.Live.Content.Kind.CanBeCancelled() && (o.IsPublished(i) || o.isAhead(ownEnd)) {
		return []signage.Announcement{{Item: i}}
	}
	return o.Rows(i)
}

// WhenText says when an announced event takes place. It returns "" if the event has no date.
func (o Env) WhenText(a signage.Announcement) string {
	c := shownContent(a.Item)
	if !a.IsRow() && !o.isWithinOneDay(c) {
		return periodtext.FormatForInput(*c, o.Lang, o.Zone)
	}

	at := startTime(a).Time().In(o.Zone)
	if at.Hour() == 0 && at.Minute() == 0 { // midnight stands for a date without a time
		return i18n.DayOfMonth(o.Lang, at)
	}
	return i18n.DayOfMonth(o.Lang, at) + ", " + phrase.Clock(at)
}

// isWithinOneDay reports whether content has a plain date, and ends on that day.
func (o Env) isWithinOneDay(c *signage.Content) bool {
	return c.At != 0 && c.Timing == signage.Timing{} && c.Until <= periodtext.EndOfDay(c.At, o.Zone)
}

// DatedTitle returns an announcement's title with its date, which distinguishes it from the others
// of a series.
func (o Env) DatedTitle(a signage.Announcement) string {
	return periodtext.Join(" · ", title(a), o.WhenText(a))
}
