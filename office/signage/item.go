package signage

import (
	"time"

	"okienko/office/plan"
	"okienko/office/queue"
)

// ItemID identifies an item. The editor chooses it at random.
type ItemID string

// Edition is one saved state of an item: its content, and where and when it is shown. A stored Edition is
// never modified.
type Edition struct {
	Content  Content  `json:"content"`
	Audience Audience `json:"audience"`
	Schedule Schedule `json:"schedule,omitzero"`
	Class    Class    `json:"class,omitempty"`
	Priority int      `json:"priority,omitempty"` // 0 to MaxPriority; items of a higher priority hide the others
	Seconds  int      `json:"seconds,omitempty"`  // for each slide, if that is longer than reading it takes
	Consent  Consent  `json:"consent,omitzero"`
	Often    bool     `json:"often,omitempty" level:"11"`  // it gets extra turns in a long round
	Urgent   bool     `json:"urgent,omitempty" level:"19"` // its editor has marked it so; see urgent.go

	NewDate bool `json:"new_date,omitempty" level:"20"` // its editor has stamped it, since its event has moved

	ForEver bool `json:"for_ever,omitempty" level:"15"` // its editor chose that it has no end

	// Reinstates is the item's Cancelled.At if this edition takes place after all, on a new date.
	// Editions with the old date stay cancelled wherever they are still published.
	Reinstates queue.Moment `json:"reinstates,omitempty" level:"17"`
}

// Class orders items of one priority.
type Class string

// The classes.
const (
	Ordinary Class = ""
	Campaign Class = "campaign" // hides the ordinary ones
	Fallback Class = "fallback" // shown when there is nothing else; it has no priority
)

// rank returns a number that combines the edition's priority and class. Of the editions that could be
// shown, a screen shows only the highest rank, and warnings. Fallbacks have rank 0. Each priority
// then takes two ranks, the higher for campaigns: 1 and 2, 3 and 4, and so on.
func (e *Edition) rank() int {
	switch e.Class {
	case Fallback:
		return 0
	case Campaign:
		return 2*e.Priority + 2
	}
	return 2*e.Priority + 1
}

// HidesOthers reports whether ordinary items give way to the edition.
func (e *Edition) HidesOthers() bool { return e.rank() > 1 }

// Consent is the permission to show works or pictures of children. When it ends, the item and its
// files are erased.
type Consent struct {
	Record string       `json:"record"` // where the signed forms are kept
	Until  queue.Moment `json:"until"`
}

// Label returns the title for records that outlive the item. It returns "" for an edition that needs a
// consent, since its title may name a child.
func (e *Edition) Label() string {
	if e.Consent.Until != 0 {
		return ""
	}
	return e.Content.MainTitle()
}

// Shifted returns a copy of e whose dates are some days later, at the same local times. The consent
// is not extended.
func (e Edition) Shifted(days int, loc *time.Location) Edition {
	later := func(m *queue.Moment) {
		if *m != 0 {
			*m = queue.At(m.Time().In(loc).AddDate(0, 0, days))
		}
	}
	later(&e.Content.At)
	later(&e.Content.Until)
	later(&e.Schedule.From)
	later(&e.Schedule.Until)

	// Excluded days, the stamp and the answer to a cancellation belong to the old dates.
	e.Schedule.Except = nil
	e.NewDate = false
	e.Reinstates = 0

	e.Content.Data.Events = append([]Event(nil), e.Content.Data.Events...)
	for i := range e.Content.Data.Events {
		later(&e.Content.Data.Events[i].From)
		later(&e.Content.Data.Events[i].Until)
	}
	return e
}

// Phase is how far the newest edition of an item has come.
type Phase string

// The phases.
const (
	Draft     Phase = "draft"
	Submitted Phase = "submitted"
	Returned  Phase = "returned"
	Published Phase = "published"
	Withdrawn Phase = "withdrawn"
	Deleted   Phase = "deleted" // kept for a week, for undo
)

// Item is one piece of content for the screens, with all its editions. While a new edition awaits
// approval, the published edition stays on the screens.
//
// Three methods list editions: [Version.Published] returns the published ones, [Version.editions] adds
// the draft, and [Item.allEditions] adds the editions of Before.
type Item struct {
	ID       ItemID      `json:"id"`
	Unit     plan.UnitID `json:"unit,omitempty"`
	Revision int         `json:"revision"` // counts every change
	Version
	Before *Version `json:"before,omitempty"` // what UndoItem returns to

	Changed  queue.Moment `json:"changed"`            // when it last changed, even if only its draft or phase did
	By       string       `json:"by,omitempty"`       // who changed it last, if sign-in is in use
	Switched queue.Moment `json:"switched,omitempty"` // when the published editions or their cancellations last changed

	ChangedFor *List[plan.UnitID] `json:"changed_for,omitempty"` // the units that made the last change, if it was only theirs

	Author string `json:"author,omitempty"` // who created it, from feature.ItemAuthors on and if sign-in is in use

	// Corrects names the item whose later correction this one is. That item may have been erased.
	Corrects ItemID `json:"corrects,omitempty"`

	// These times are zero if the event has not happened, or happened before feature.PublicationTimes.
	FirstPublished queue.Moment `json:"first_published,omitempty"`
	TakenDown      queue.Moment `json:"taken_down,omitempty"` // when it last ceased to be published anywhere
}

// Version is the part of an item that undo restores.
type Version struct {
	Phase Phase    `json:"phase"`
	Live  *Edition `json:"live,omitempty"`  // the newest published edition; nil if none is published
	Draft *Edition `json:"draft,omitempty"` // the newest edition, unless that is Live
	Note  string   `json:"note,omitempty"`  // why it was returned

	// Each unit approves for its own screens. Until all have, the audience of Live is narrowed to those that did.
	Approved *List[plan.UnitID] `json:"approved,omitempty"` // the units that have approved Draft
	Earlier  *List[*Edition]    `json:"earlier,omitempty"`  // older editions that other units still show; nil if Live is nil

	Cancelled Cancelled `json:"cancelled,omitzero"`

	// OfficeTitle is the title that the office itself last published or approved for an urgent outage,
	// or nil. See [State.MayAppearOnFirstPage].
	OfficeTitle *Text `json:"office_title,omitempty"`
}

// Edition returns the newest edition, which must not be modified.
func (v Version) Edition() *Edition {
	if v.Draft != nil {
		return v.Draft
	}
	return v.Live
}

// allEditions returns all editions of the item, including the editions that undo returns to.
func (i Item) allEditions() []*Edition {
	all := append(i.Published(), i.Draft)
	if i.Before != nil {
		all = append(append(all, i.Before.Published()...), i.Before.Draft)
	}
	return without(all, func(e *Edition) bool { return e == nil })
}

// Item returns the item with this ID, in any phase, or false if there is none.
func (s *State) Item(id ItemID) (Item, bool) { return find(s.Items, id) }
