package signage

import (
	"reflect"
	"slices"
	"strconv"

	"okienko/office/feature"
	"okienko/office/plan"
	"okienko/office/queue"
)

// An item has several editions: Live is the newest published one, Earlier are older ones
// that some units (such as a library) still show, and Draft is not published yet. A programme is an
// item that lists events, which are its rows. Published returns an item's published editions, editions
// adds the draft, and allEditions adds the editions that undo returns to.
//
// A cancelled event can get a new date. The edition with that date "reinstates" the item: its
// Edition.Reinstates is set to Cancelled.At. An edition is shown as cancelled only while its
// Reinstates is below Cancelled.At, so editions with the old date stay cancelled.

// Cancelled records which parts of an item do not take place: the whole item, one day, or single
// rows of a programme. Its entries are called marks. A cancelled item stays on the screens, so that
// people learn of the cancellation.
//
// The marks are stored beside the editions, so they apply to all editions, and neither a saved
// draft nor a copy of the item carries them.
type Cancelled struct {
	At   queue.Moment `json:"at,omitempty"`   // when the whole item was cancelled
	Rows *List[Event] `json:"rows,omitempty"` // of a programme, each until it is over

	Day queue.Interval `json:"day,omitzero"` // the only day for which the whole item is cancelled, until it is over

	Renamed *List[Renaming] `json:"renamed,omitempty"` // rows that a source has retitled; each is dropped with its entry in Rows
	Remarks *List[Remark]   `json:"remarks,omitempty"`
}

// CanBeCancelled reports whether an item of this kind can be cancelled as a whole. A programme is cancelled by rows.
func (k Kind) CanBeCancelled() bool {
	return slices.Contains([]Kind{Notice, Outage, Picture, Gallery, Document, Film, Map, Countdown}, k)
}

// IsCancelled reports whether an edition of the item is shown as cancelled.
func (v Version) IsCancelled(e *Edition) bool {
	if e == nil || v.Cancelled.At == 0 {
		return false
	}
	isReinstated := e.Reinstates >= v.Cancelled.At
	return !isReinstated && e.Content.Kind.CanBeCancelled()
}

// MovesCancelled reports whether a new edition gives a cancelled item another date. Only its editor knows whether the
// event takes place then; see Edition.Reinstates.
func (v Version) MovesCancelled(e *Edition) bool {
	return v.IsCancelled(e) && slices.ContainsFunc([]*Edition{v.Live, v.Draft}, func(old *Edition) bool {
		return old != nil && (old.Content.At != e.Content.At || old.Content.Timing.AsTyped != e.Content.Timing.AsTyped)
	})
}

// DiffersOnlyInMarks reports whether two versions have the same editions but differ in what is
// cancelled.
func (v Version) DiffersOnlyInMarks(other Version) bool {
	return !reflect.DeepEqual(v.Cancelled, other.Cancelled) && reflect.DeepEqual(v.editions(), other.editions())
}

// CancelItems marks items, or rows of programmes, as cancelled wherever they are published. It
// changes all of the items or none, and leaves their editions and approvals as they are.
type CancelItems struct {
	Items   []Cancellation `json:"items"`
	Restore bool           `json:"restore,omitempty"` // takes the marks away, and their remarks

	// For names the units, besides each item's own, for whose screens the sender approves the remarks.
	For []plan.UnitID `json:"for,omitempty" level:"18"`
}

// Cancellation names an item, or some of its rows.
type Cancellation struct {
	Ref
	Rows []Event `json:"rows,omitempty"` // as State.Rows returns them; if empty, the whole item

	Remark string `json:"remark,omitempty" level:"18"` // replaces any earlier remark on the item or on these rows

	// Day cancels the whole item for one day only, in place of any other such day.
	Day queue.Interval `json:"day,omitzero" level:"19"`
}

// Kind names the command in the log.
func (CancelItems) Kind() string { return "cancel_items" }

// FeatureLevel returns the level that the command needs.
func (CancelItems) FeatureLevel() int { return feature.CancellingItems }

func (c CancelItems) apply(s *State, queueState *queue.State, now queue.Moment) *queue.Refusal {
	var check checker
	check.between("item", len(c.Items), 1, maxList)
	for _, cancellation := range c.Items {
		check.require("events", len(cancellation.Rows) <= MaxCancelledRows)
		check.text("text", cancellation.Remark, MaxRemark)
		check.require("text", cancellation.Remark == "" || !c.Restore)
		if !cancellation.Day.IsZero() {
			check.require("item", len(cancellation.Rows) == 0 && !c.Restore)
			check.cancelledDay(cancellation.Day, now)
		}
	}
	check.require("unit", len(c.For) <= maxList)
	if r := check.refusal(); r != nil {
		return r
	}

	// Work on a copy, so that a refusal halfway leaves the state as it was. A shallow copy is enough,
	// since [State.store] replaces Items with a new slice.
	changed := *s
	for _, cancellation := range c.Items {
		item, r := changed.itemAt(cancellation.Ref)
		if r != nil {
			return r
		}

		next := item.Version

		// The remark counts as approved for the item's own unit and for the units in For.
		approvers := without(queueState.Plan.UnitIDs(), func(u plan.UnitID) bool { return u != item.Unit && !slices.Contains(c.For, u) })
		remark := Remark{Text: cancellation.Remark, At: now, Approved: ListOf(approvers...)}
		next.Cancelled, r = c.marks(s, item, cancellation, remark, now)
		if r != nil {
			return r
		}
		changed.store(item, next, queueState, now)
	}

	s.Items = changed.Items
	return nil
}

// marks returns an item's marks after one of the command's cancellations is applied. A withdrawn
// item cannot be cancelled, but it can be restored before it is published again.
func (c CancelItems) marks(s *State, item Item, cancellation Cancellation, remark Remark, now queue.Moment) (Cancelled, *queue.Refusal) {
	marks := item.Cancelled
	rows := cancellation.Rows

	// A command about the whole item replaces the item's remark and its cancelled day. That also
	// drops the day if the command names none.
	if len(rows) == 0 {
		marks = marks.withoutItemsRemark()
		marks.Day = cancellation.Day
	}

	switch {
	case item.Phase == Deleted, item.Live == nil && !c.Restore:
		return marks, refuse(WrongPhase)
	case len(rows) > 0: // cancel or restore single rows
		// The lists contain every wording in which an editor may have seen a row: in each edition,
		// in each source, and under the title that screens kept after a source renamed it.
		lists := append(s.programmes(item.editions()), marks.keptRows())
		for _, row := range rows {
			forms := wordingsOf(row, lists) // the row as each edition and source words it
			if len(forms) == 0 {
				return marks, refuse(ItemChanged)
			}
			// Restoring only drops the row's marks. Cancelling then adds them anew, and keeps the renamings that went with them.
			marks = marks.withoutRows(forms, lists)
			if !c.Restore {
				marks.Rows = ListOf(slices.Concat(marks.Rows.All(), forms)...)
				marks.Renamed = item.Cancelled.Renamed
				remark.Rows = ListOf(slices.Concat(remark.Rows.All(), forms)...)
			}
		}
		marks = marks.withinLimit(lists)
		if len(marks.Rows.All()) > MaxCancelledRows {
			return marks, refuse(SignageFull, "limit", strconv.Itoa(MaxCancelledRows))
		}
	case !cancellation.Day.IsZero(): // cancel for one day; the day has been set above, and is only checked here
		if !item.Live.CanBeCancelledForDay() || item.IsCancelled(item.Live) {
			return marks, refuse(WrongPhase)
		}
	case c.Restore && !item.Cancelled.Day.IsZero(): // restore that day; it has been dropped above, so nothing is left to do
	case c.Restore && marks.At != 0: // restore the whole item
		marks.At = item.formerCancellation()
	case c.Restore, !item.Live.Content.Kind.CanBeCancelled(): // there is nothing to restore, or to cancel as a whole
		return marks, refuse(WrongPhase)
	case !item.IsCancelled(item.Live): // cancel the whole item; if it is cancelled already, only the remark changes
		// At must exceed the Reinstates of every edition, or that edition would not show as cancelled.
		marks.At = now
		for _, e := range item.allEditions() {
			marks.At = max(marks.At, e.Reinstates+1)
		}
	}
	return marks.withRemark(remark), nil
}

// formerCancellation returns the value that Cancelled.At gets when the whole item is restored. That
// is normally zero. But if the newest edition has moved a cancelled event to a new date, and
// another unit still shows the old date, it is the time of that earlier cancellation.
//
// For example, Friday's concert is cancelled and moved to Sunday, but the library has not approved
// the new date. Sunday's concert is then cancelled by mistake, and restored. The library must still
// show Friday's concert as cancelled.
func (v Version) formerCancellation() queue.Moment {
	if slices.ContainsFunc(v.Earlier.All(), func(old *Edition) bool { return old.Reinstates < v.Live.Reinstates }) {
		return v.Live.Reinstates
	}
	return 0
}

// editions returns the published editions and the draft.
func (v Version) editions() []*Edition {
	return without(append(v.Published(), v.Draft), func(e *Edition) bool { return e == nil })
}
