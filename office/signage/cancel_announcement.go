package signage

import (
	"cmp"
	"slices"
	"time"

	"okienko/office/calendar"
	"okienko/office/queue"
)

// An item has several editions. Live is the newest published edition, or nil, and Draft is
// not published yet. Published returns all published editions, and editions adds the draft.
// Cancellations are stored beside the editions, in the item's [Cancelled].

// Announcement is something that an editor can cancel: a whole item, or one row of a programme. A
// programme is an item of kind [Events].
type Announcement struct {
	Item Item
	Row  Event // zero for the whole item
}

// IsRow reports whether the announcement is a row of a programme.
func (a Announcement) IsRow() bool { return a.Row.From != 0 }

// IsCancelled reports whether screens show the announcement as cancelled.
func (a Announcement) IsCancelled() bool {
	if a.IsRow() {
		return a.Row.isIn(a.Item.Cancelled.Rows.All())
	}
	return a.Item.IsCancelled(cmp.Or(a.Item.Live, a.Item.Draft))
}

// HasCancelledDay reports whether the announcement is a whole item that is cancelled for one day.
func (a Announcement) HasCancelledDay() bool {
	return !a.IsRow() && a.Item.HasCancelledDay(cmp.Or(a.Item.Live, a.Item.Draft))
}

// days returns the first and the last day of the announced event, or false if it has no date.
func (a Announcement) days(zone *time.Location) (first, last calendar.Date, dated bool) {
	from, until := a.Row.From, a.Row.KnownEnd()
	if !a.IsRow() {
		c := &cmp.Or(a.Item.Live, a.Item.Draft).Content
		from, until = c.At, c.Until
	}
	// until-1 is the last moment of the event, so one that ends at midnight does not reach the next day.
	return calendar.DateOf(from.Time(), zone), calendar.DateOf(max(from, until-1).Time(), zone), from != 0
}

// Rows returns the events of a programme that are not over, sorted by their beginning. Each date of
// a series is a row of its own. The rows come from all published editions, or from the draft if
// nothing is published.
func (s *State) Rows(i Item, now queue.Moment) (rows []Event) {
	editions := i.Published()
	if editions == nil {
		editions = i.editions()
	}

	for _, edition := range editions {
		i.Live = edition // fillData reads the live edition
		if i.Live.Content.Kind == Events {
			c := candidate{item: i, dataStable: stablePeriodAt(now)}
			s.fillData(&c, time.UTC) // only stories depend on the zone
			rows = append(rows, without(c.data.Events, func(e Event) bool { return e.isIn(rows) })...)
		}
	}

	slices.SortStableFunc(rows, func(a, b Event) int { return cmp.Compare(a.From, b.From) })
	return rows
}

// SameDay returns the other published items and rows of an announcement's unit that share a day
// with it, and so may be about the same event. It compares only dates, not titles.
func (s *State) SameDay(a Announcement, now queue.Moment, zone *time.Location) (others []Announcement) {
	first, last, dated := a.days(zone)
	if !dated {
		return nil
	}

	for _, i := range s.Items {
		goesOn := func(e *Edition) bool { return i.End(e) == 0 || now < i.End(e) }
		if i.Unit != a.Item.Unit || !slices.ContainsFunc(i.Published(), goesOn) {
			continue
		}
		if i.Live.Content.Kind.CanBeCancelled() {
			others = append(others, Announcement{Item: i})
		}
		for _, row := range s.Rows(i, now) {
			others = append(others, Announcement{i, row})
		}
	}

	return without(others, func(other Announcement) bool {
		from, to, dated := other.days(zone)
		sharesDay := dated && !to.Before(first) && !last.Before(from)
		isItself := other.Item.ID == a.Item.ID && other.Row.isSameRow(a.Row)
		return !sharesDay || isItself
	})
}

// Cancelling returns the command that cancels announcements.
func Cancelling(all ...Announcement) (c CancelItems) {
	for _, a := range all {
		n := slices.IndexFunc(c.Items, func(one Cancellation) bool { return one.Item == a.Item.ID })
		if n < 0 {
			n = len(c.Items)
			c.Items = append(c.Items, Cancellation{Ref: a.Item.Ref()})
		}
		if a.IsRow() {
			c.Items[n].Rows = append(c.Items[n].Rows, a.Row)
		}
	}
	return c
}
