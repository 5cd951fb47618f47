package signage

import (
	"cmp"
	"slices"
	"time"

	"okienko/office/calendar"
	"okienko/office/feature"
	"okienko/office/queue"
)

// A screen repeats a playlist of the items that it shows now. A frequent item, such as a warning,
// gets extra turns in it; playlist_cycle.go places them. A [candidate] is an item that has been
// tested for the screen. If it is shown, its item.Live is the [Edition] published there.

// OftenEvery is about how long other items are shown before a frequent item returns.
const OftenEvery = time.Minute

// undatedOutageRepeats is how long an outage without dates gets extra turns. It may be a burst pipe,
// but it may also be roadworks that last for months.
const undatedOutageRepeats = 2 * day

// Turn is one appearance of an item in a [Round]: its slides, one after another.
type Turn struct {
	Item   ItemID
	Slides []Slide
	Often  bool // the item is frequent: by the editor's wish, or as a warning, urgent news or a near outage
	Again  bool // this is an extra turn of a frequent item

	Continues bool // this is the rest of a long turn, which an extra turn has interrupted

	lap   int // which round it belongs to, if a large gallery needs several; see cycle
	first int // how many of the item's slides in that lap come before this turn
}

// Length returns how long the turn takes.
func (t Turn) Length() (length time.Duration) {
	for i := range t.Slides {
		length += t.Slides[i].Length
	}
	return length
}

// Round is a screen's playlist: the turns that it repeats.
type Round []Turn

// Length returns how long it takes until the round begins again.
func (r Round) Length() (length time.Duration) {
	for _, t := range r {
		length += t.Length()
	}
	return length
}

// Round returns the playlist of a screen at a moment, even if the screen is dark or shows an
// emergency. A large gallery has only its first pictures in it.
func (s *State) Round(q Query) Round {
	withoutAlerts := *s
	withoutAlerts.Alerts = nil
	q.Screen.Settings.Lit, q.Screen.Settings.WhenOpen = Schedule{}, false // always lit
	return withoutAlerts.rotation(q).cycle(q).firstRound()
}

// isFrequent reports whether an item gets extra turns: by its editor's wish, as a warning, as
// urgent news, or as an outage of today or tomorrow. An outage that is under way counts as today's,
// and so does an undated outage while it is fresh. What is cancelled is not urgent.
func (c *candidate) isFrequent(q Query) bool {
	edition := c.item.Live
	if edition.Often || len(c.data.Warnings) > 0 || edition.Urgent && !c.isCancelled {
		return true
	}
	if edition.Content.Kind != Outage || c.isCancelled {
		return false
	}

	end := edition.Content.Until
	if end == 0 && edition.Content.At == 0 {
		end = c.freshSince().Add(undatedOutageRepeats)
	}

	// checkPassed compares with the present moment, and is false if the outage has no end. It also
	// records the end in c.dataStable, so that the screen builds its round again at that time.
	isOver := c.dataStable.checkPassed(end)
	if isOver {
		return false
	}
	tomorrow := calendar.DateOf(q.At.Time(), q.Zone).AddDays(1)
	return !tomorrow.Before(calendar.DateOf(edition.Content.At.Time(), q.Zone))
}

// freshSince returns when an item was last published or confirmed, or when its schedule begins if
// that is later. A confirmation counts only once some unit has approved it.
func (c *candidate) freshSince() queue.Moment {
	since := max(c.item.Switched, c.item.Live.Schedule.From)
	isApproved := c.item.Phase == Published || c.item.Approved != nil
	if isApproved && c.item.IsConfirmed() {
		return max(since, c.item.Changed)
	}
	return since
}

// sortByScreenOrder sorts items into a screen's order. Items that the order does not name come
// first, beginning with the most recently published or cancelled (see Item.Switched).
func sortByScreenOrder(items []candidate, order []ItemID) {
	positions := make(map[ItemID]int, len(order))
	for i, id := range order {
		positions[id] = i + 1 // zero is left for the items that the order does not name
	}
	slices.SortStableFunc(items, func(a, b candidate) int {
		return cmp.Or(cmp.Compare(positions[a.item.ID], positions[b.item.ID]), cmp.Compare(b.item.Switched, a.item.Switched))
	})
}

// MayWarn reports whether an edition is marked as urgent, or is a list of warnings, an outage or a
// closure. Editions of a higher rank do not hide such an edition. A fallback never counts.
func (e *Edition) MayWarn() bool {
	if e.Class == Fallback {
		return false
	}
	return e.Urgent || e.Content.Kind == Warnings || e.Content.Kind == Outage || e.Content.Closes
}

// isWarning is MayWarn, except that an empty list of warnings does not count.
func (c candidate) isWarning() bool {
	return c.item.Live.MayWarn() && (c.item.Live.Content.Kind != Warnings || len(c.data.Warnings) > 0)
}

// OrderRound sets the order in which items take turns on a screen.
type OrderRound struct {
	Screen ScreenID `json:"screen"`
	Items  []ItemID `json:"items,omitempty"` // if empty, the newest come first; unknown items are ignored
}

// Kind names the command in the log.
func (OrderRound) Kind() string { return "order_round" }

// FeatureLevel returns the level that the command needs.
func (OrderRound) FeatureLevel() int { return feature.PlaylistOrder }

func (c OrderRound) apply(s *State, _ *queue.State, _ queue.Moment) *queue.Refusal {
	screen, known := s.Screen(c.Screen)
	if !known {
		return refuse(UnknownScreen)
	}
	if len(c.Items) > MaxItems {
		return (&checker{field: "item"}).refusal()
	}

	// Keep each existing item once, in the order of its first mention.
	unplaced := make(map[ItemID]bool, len(s.Items))
	for _, i := range s.Items {
		unplaced[i.ID] = true
	}
	screen.Order = nil
	for _, id := range c.Items {
		if unplaced[id] {
			screen.Order = append(screen.Order, id)
			unplaced[id] = false
		}
	}
	s.Screens = put(s.Screens, screen)
	return nil
}
