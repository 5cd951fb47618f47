package signage

import (
	"slices"

	"okienko/office/feature"
	"okienko/office/plan"
	"okienko/office/queue"
)

// A mark in [Cancelled] records that a whole item, one day, or one row of a programme (a list of
// events) is cancelled. A row is an [Event], and the zero Event stands for the whole item. A unit is
// an institution with screens of its own.

// MaxRemark is how many characters a Remark may have. More would crowd the page of a distant screen.
const MaxRemark = 100

// Remark is a sentence that screens show with a cancellation, such as where tickets are refunded.
// It belongs to a mark in [Cancelled] and not to an edition, so it does not affect the draft, and
// is dropped with the mark. Each unit approves it for its own screens.
type Remark struct {
	Text string       `json:"text"`
	At   queue.Moment `json:"at"`
	Rows *List[Event] `json:"rows,omitempty"` // the cancelled rows that it belongs to; nil for the whole item

	Approved *List[plan.UnitID] `json:"approved,omitempty"`
	Declined *List[plan.UnitID] `json:"declined,omitempty"`
}

// remarkOn returns the remark of a row, or of the whole item if the row is zero. It is zero if there is none.
func (c Cancelled) remarkOn(row Event) Remark {
	for _, r := range c.Remarks.All() {
		bothAreOfWholeItem := r.Rows == nil && row.From == 0
		if bothAreOfWholeItem || row.isIn(r.Rows.All()) {
			return r
		}
	}
	return Remark{}
}

// Remark returns the remark on the announcement's cancellation. It is zero if there is no remark,
// or if the announcement is not cancelled.
func (a Announcement) Remark() Remark {
	if !a.IsCancelled() && !a.HasCancelledDay() {
		return Remark{}
	}
	return a.Item.Cancelled.remarkOn(a.Row)
}

// shownIn returns the text if a unit has approved it, or else "".
func (r Remark) shownIn(unit plan.UnitID) string {
	if slices.Contains(r.Approved.All(), unit) {
		return r.Text
	}
	return ""
}

// withRemarks returns a copy of rows in which the cancelled ones have the remarks that a unit shows.
func (c Cancelled) withRemarks(rows []Event, unit plan.UnitID) []Event {
	rows = slices.Clone(rows)
	for n, row := range rows {
		if row.Cancelled {
			rows[n].Remark = c.remarkOn(row).shownIn(unit)
		}
	}
	return rows
}

func (c Cancelled) withRemark(r Remark) Cancelled {
	if r.Text != "" {
		c.Remarks = ListOf(append(slices.Clip(c.Remarks.All()), r)...)
	}
	return c
}

// withoutItemsRemark drops the remark on the whole item, and keeps the remarks on rows.
func (c Cancelled) withoutItemsRemark() Cancelled {
	c.Remarks = ListOf(without(c.Remarks.All(), func(r Remark) bool { return r.Rows == nil })...)
	return c
}

// withoutStrayRemarks takes remarks off the rows that have lost their marks.
func (c Cancelled) withoutStrayRemarks() Cancelled {
	var kept []Remark
	for _, r := range c.Remarks.All() {
		isOfWholeItem := r.Rows == nil
		r.Rows = ListOf(without(r.Rows.All(), func(row Event) bool { return !row.isIn(c.Rows.All()) })...)
		if isOfWholeItem || r.Rows != nil {
			kept = append(kept, r)
		}
	}
	c.Remarks = ListOf(kept...)
	return c
}

// withRemarkPassedOn gives a mark's remark to row, which is the same event in a new wording (see
// [Event.successor]), unless that row has a remark already.
func (c Cancelled) withRemarkPassedOn(mark, row Event) Cancelled {
	n := slices.IndexFunc(c.Remarks.All(), func(r Remark) bool { return mark.isIn(r.Rows.All()) })
	if n < 0 || c.remarkOn(row).Text != "" {
		return c
	}

	all := slices.Clone(c.Remarks.All())
	all[n].Rows = ListOf(withMark(all[n].Rows.All(), row)...)
	c.Remarks = ListOf(all...)
	return c
}

// RemarkAwaits returns the units whose screens would show a remark of an item, and that have not decided on it.
func (s *State) RemarkAwaits(p *plan.Plan, i Item, r Remark) []plan.UnitID {
	marked := without(i.Published(), func(edition *Edition) bool {
		if r.Rows == nil {
			return !i.IsCancelled(edition) && !i.HasCancelledDay(edition)
		}
		return edition.Content.Kind != Events
	})
	return except(s.UnitsShowing(p, marked...), slices.Concat(r.Approved.All(), r.Declined.All()))
}

// DecideRemarks approves or declines, for the screens of some units, the remarks of an item that await them.
type DecideRemarks struct {
	Ref
	For      []plan.UnitID `json:"for"`
	Declines bool          `json:"declines,omitempty"`
}

// Kind names the command in the log.
func (DecideRemarks) Kind() string { return "decide_remarks" }

// FeatureLevel returns the level that the command needs.
func (DecideRemarks) FeatureLevel() int { return feature.CancellationRemarks }

func (c DecideRemarks) apply(s *State, queueState *queue.State, now queue.Moment) *queue.Refusal {
	item, refusal := s.itemAt(c.Ref)
	if refusal != nil {
		return refusal
	}

	var deciders []plan.UnitID
	remarks := slices.Clone(item.Cancelled.Remarks.All())
	for n, remark := range remarks {
		awaited := s.RemarkAwaits(&queueState.Plan, item, remark)
		units := without(awaited, func(u plan.UnitID) bool { return !slices.Contains(c.For, u) })
		deciders = append(deciders, units...)
		if c.Declines {
			remarks[n].Declined = ListOf(slices.Concat(remark.Declined.All(), units)...)
		} else {
			remarks[n].Approved = ListOf(slices.Concat(remark.Approved.All(), units)...)
		}
	}
	if len(deciders) == 0 {
		return refuse(WrongPhase)
	}

	next := item.Version
	next.Cancelled.Remarks = ListOf(remarks...)
	s.store(item, next, queueState, now)
	s.noteChangedFor(deciders, item.ID, &queueState.Plan)
	return nil
}
