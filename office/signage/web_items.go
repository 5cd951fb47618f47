package signage

import (
	"cmp"
	"slices"

	"okienko/office/plan"
	"okienko/office/queue"
)

// The website and the kiosk show the [Edition] that an item's own unit has published for
// them; see web.go. Times are compared through a [stablePeriod], whose checkPassed reports whether a
// time has been reached and also records when the result may next change.

// WebItem is an item as the website and the kiosk show it.
type WebItem struct {
	ID        ItemID
	Content   Content      // its Data contain only what has not ended
	Until     queue.Moment // zero if it has no end
	Urgent    bool         // it is marked as urgent, or is a warning, an outage or a closure
	IsMarked  bool         // it is Urgent because its editor has marked it
	Cancelled bool
	Remark    string // the remark on the cancellation, if the item's own unit has approved it
	NewDate   bool   // see Edition.NewDate

	// FirstPageSince is when the item was published, if the first pages of the website and the kiosk may list its title.
	// Otherwise it is zero.
	FirstPageSince queue.Moment

	// These fields determine the order of the list.
	often    bool         // screens repeat it, or hide other items for it
	switched queue.Moment // see Item.Switched
}

// OnWeb returns the items that a unit shows on the web on the day of q.At, the urgent first and
// then the newest. Unlike on a screen, neither the hours of the day nor items of a higher rank hide
// anything. The result is valid up to until, unless the state changes.
func (s *State) OnWeb(unit plan.UnitID, q Query) (all []WebItem, until queue.Moment) {
	stable := stablePeriodAt(q.At)
	if !s.HasWeb(unit) {
		return nil, stable.until
	}

	for n := range s.Items { // by index, so that the items of other units are not even copied
		if s.Items[n].Unit != unit {
			continue
		}
		if shown, isOn := s.webItem(s.Items[n], q, &stable); isOn {
			all = append(all, shown)
		}
	}

	slices.SortStableFunc(all, func(a, b WebItem) int {
		return cmp.Or(cmp.Compare(a.rank(), b.rank()), cmp.Compare(b.switched, a.switched))
	})
	return all, stable.until
}

// webItem returns the item as the web shows it, or false if it is not shown on the day of q.At.
func (s *State) webItem(item Item, q Query, stable *stablePeriod) (WebItem, bool) {
	e := item.WebEdition()
	if e == nil || !e.SuitsWeb() || item.hasEditionUnderConsent() {
		return WebItem{}, false
	}
	isOver := stable.checkPassed(item.End(e))
	if isOver || !e.Schedule.isOnThatDay(&q, stable) {
		return WebItem{}, false
	}

	const hasSource = false
	data, hasData := e.Content.Data.current(e.Content.Kind, hasSource, stable)
	data.Events = item.Cancelled.withRemarks(item.Cancelled.marked(data.Events), item.Unit)

	shown := WebItem{
		ID:        item.ID,
		Content:   e.Content,
		Until:     item.End(e),
		Cancelled: item.checkCancelled(e, stable),
		NewDate:   e.NewDate,
		switched:  item.Switched,
	}
	shown.Content.Data = data

	shown.Urgent = e.MayWarn() && !shown.Cancelled
	shown.IsMarked = e.Urgent && shown.Urgent
	if shown.IsMarked && s.MayAppearOnFirstPage(item, e) {
		shown.FirstPageSince = item.Switched
	}
	shown.often = e.Often || e.HidesOthers()

	if shown.Cancelled {
		shown.Remark = item.Cancelled.remarkOn(Event{}).shownIn(item.Unit)
	}
	return shown, hasData
}

// isOnThatDay reports whether a schedule has begun, and is on at some hour of the query's day.
func (s Schedule) isOnThatDay(q *Query, stable *stablePeriod) bool {
	verdict := s.verdict(q, stable)
	hasHoursThatDay := len(s.PartsOn(q.At.Time().In(q.Zone).Weekday())) > 0
	return verdict == Shown || verdict == OtherHours && hasHoursThatDay
}

// rank returns the item's group in the list. Lower numbers come first.
func (i WebItem) rank() int {
	switch {
	case i.IsMarked, i.Urgent && i.Content.Kind == Warnings:
		return 0
	case i.Urgent:
		return 1
	case i.often:
		return 2
	}
	return 3
}
