package signage

import (
	"reflect"
	"slices"
	"strconv"

	"okienko/office/feature"
	"okienko/office/plan"
	"okienko/office/queue"
)

// Each command below computes an item's next [Version] and stores it. A version holds the item's
// editions: Live is the newest published edition, Earlier are older editions that some
// units still show, and Draft is not published yet. Published returns Live and Earlier together.
//
// A unit is an institution with screens of its own, and approves what they show; see approval.go.
// A command's For, if set, lists the units for which it is sent. A [List] is a slice held by pointer.

// Ref names an item as its sender last saw it. A command is refused if it has changed since, so
// nobody approves or overwrites what they have not read.
type Ref struct {
	Item     ItemID `json:"item"`
	Revision int    `json:"revision"` // 0 for a new item
}

// Ref returns a reference to the item's present revision.
func (i Item) Ref() Ref { return Ref{i.ID, i.Revision} }

// Target returns the item that a command is about.
func (r Ref) Target() ItemID { return r.Item }

// itemAt returns an item, unless it has changed since the sender saw it.
func (s *State) itemAt(r Ref) (Item, *queue.Refusal) {
	item, known := s.Item(r.Item)
	switch {
	case !known:
		return item, refuse(UnknownItem)
	case item.Revision != r.Revision:
		return item, refuse(ItemChanged)
	}
	return item, nil
}

// edit replaces the version of the item that r names with the result of change. It refuses with
// WrongPhase if change returns false. The item's cancellations and OfficeTitle are carried over.
func (s *State) edit(r Ref, queueState *queue.State, now queue.Moment, change func(Item) (v Version, allowed bool)) *queue.Refusal {
	item, refusal := s.itemAt(r)
	if refusal != nil {
		return refusal
	}

	next, allowed := change(item)
	if !allowed {
		return refuse(WrongPhase)
	}

	next.Cancelled = s.marksAfterEdit(item.Version, next)
	next.OfficeTitle = s.officeTitleAfterEdit(item.Version, next)
	s.store(item, next, queueState, now)
	return nil
}

// editFor is like edit, and records that these units made the change for their own screens, so that they may undo it.
func (s *State) editFor(units []plan.UnitID, r Ref, queueState *queue.State, now queue.Moment, change func(Item) (Version, bool)) *queue.Refusal {
	refusal := s.edit(r, queueState, now, change)
	if refusal == nil {
		s.noteChangedFor(units, r.Item, &queueState.Plan)
	}
	return refusal
}

// noteChangedFor sets Item.ChangedFor. It modifies s.Items in place, so it may only follow a call
// to store, which has copied that slice.
func (s *State) noteChangedFor(units []plan.UnitID, id ItemID, p *plan.Plan) {
	inPlanOrder := without(p.UnitIDs(), func(u plan.UnitID) bool { return !slices.Contains(units, u) })
	s.Items[index(s.Items, id)].ChangedFor = ListOf(inPlanOrder...)
}

// store makes next the item's version, and keeps the present one for undo. It sets Item.Switched if
// the published editions have changed, or only the cancellations (marks) have. It replaces s.Items
// with a new slice, so a shallow copy of the state that was made earlier is not affected.
func (s *State) store(item Item, next Version, queueState *queue.State, now queue.Moment) {
	if queueState.AtLevel(feature.PublicationTimes) {
		item.notePublication(next, now)
	}
	if !reflect.DeepEqual(item.Published(), next.Published()) || item.DiffersOnlyInMarks(next) {
		item.Switched = now
	}

	before := item.Version
	if item.Revision == 0 { // undoing the creation of an item leaves it as a draft
		before = Version{Phase: Draft, Draft: next.Edition()}
	}

	item.Version = next
	item.Before = &before
	item.ChangedFor = nil
	item.Revision++
	item.Changed = now
	item.By = queueState.By.Person
	s.Items = put(s.Items, item)
}

// SaveItem creates an item or a new edition of one.
type SaveItem struct {
	Ref
	Unit    plan.UnitID `json:"unit,omitempty"` // of a new item; it never changes
	Edition Edition     `json:"post"`
	Phase   Phase       `json:"phase"` // Draft, Submitted or Published

	For *List[plan.UnitID] `json:"for,omitempty" level:"11"` // the units for which the sender approves what they submit

	Retracts bool `json:"retracts,omitempty" level:"16"` // see ApproveItem

	WordsFirst bool `json:"words_first,omitempty" level:"17"` // of what is submitted; see ApproveItem

	Corrects ItemID `json:"corrects,omitempty" level:"20"` // of a new item; see Item.Corrects
}

// Kind names the command in the log.
func (SaveItem) Kind() string { return "save_item" }

func (c SaveItem) apply(s *State, queueState *queue.State, now queue.Moment) *queue.Refusal {
	if r := c.check(s, queueState, now); r != nil {
		return r
	}

	saved := func(item Item) (Version, bool) {
		v, allowed := c.nextVersion(s, queueState, item)
		v.OfficeTitle = s.titleApprovedForOffice(queueState, publishing{
			edition:  &c.Edition,
			forAll:   c.Phase == Published || c.WordsFirst,
			forUnits: c.For.All(),
		})
		return v, allowed
	}

	if _, known := s.Item(c.Item); known || c.Revision != 0 { // edit refuses a revision of an item that has gone
		return s.edit(c.Ref, queueState, now, saved)
	}

	if len(s.Items) >= MaxItems {
		return refuse(SignageFull, "limit", strconv.Itoa(MaxItems))
	}

	item := Item{ID: c.Item, Unit: c.Unit, Corrects: c.Corrects}
	if queueState.AtLevel(feature.ItemAuthors) {
		item.Author = queueState.By.Person
	}

	first, allowed := saved(item)
	if !allowed {
		return refuse(WrongPhase)
	}
	s.store(item, first, queueState, now)
	return nil
}

// nextVersion returns the item's version with the saved edition.
func (c SaveItem) nextVersion(s *State, queueState *queue.State, item Item) (v Version, allowed bool) {
	if c.Phase == Published {
		return Version{Phase: Published, Live: &c.Edition}, true
	}
	item.Version = Version{Phase: c.Phase, Live: item.Live, Earlier: item.Earlier, Draft: &c.Edition, Cancelled: item.Cancelled}
	if c.WordsFirst {
		return s.withWordsFirst(&queueState.Plan, item, c.For.All())
	}
	if len(c.For.All()) > 0 {
		return s.approvedFor(queueState, item, c.For.All(), c.Retracts)
	}
	return item.Version, true
}

// check validates the command, and returns a refusal or nil.
func (c SaveItem) check(s *State, queueState *queue.State, now queue.Moment) *queue.Refusal {
	check := checkerAt(queueState)
	check.id("item", string(c.Item))
	check.text("corrects", string(c.Corrects), maxID)
	check.require("unit", c.Revision != 0 || queueState.Plan.HasUnit(c.Unit))
	check.require("phase", c.Phase == Draft || c.Phase == Submitted || c.Phase == Published)
	approvesInPart := len(c.For.All()) > 0 || c.WordsFirst
	check.require("phase", !approvesInPart || c.Phase == Submitted)
	check.moments("item", c.Edition.Reinstates)
	check.edition(c.Edition)
	check.require("audience", s.mayNameWeb(&c.Edition, c.owner(s)))
	if c.Phase != Draft {
		check.complete(c.Edition)
	}
	if r := check.refusal(); r != nil {
		return r
	}

	if until := c.Edition.Consent.Until; until != 0 && until <= now {
		return refuse(ConsentOver)
	}
	if other, found := s.itemErasedSooner(c.Item, &c.Edition); found {
		return refuse(FileShared, "title", other.Live.Content.MainTitle())
	}
	if id := c.Edition.Content.Source; id != "" {
		if source, known := s.Source(id); !known || !source.Format.Feeds(c.Edition.Content.Kind) {
			return refuse(UnknownSource)
		}
	}
	return nil
}

// owner returns the unit of the item that is saved.
func (c SaveItem) owner(s *State) plan.UnitID {
	if item, known := s.Item(c.Item); known {
		return item.Unit
	}
	return c.Unit
}

// ApproveItem publishes a submitted edition, or a withdrawn one again.
type ApproveItem struct {
	Ref
	For *List[plan.UnitID] `json:"for,omitempty" level:"11"` // if set, only for the screens of these units

	// Retracts takes earlier editions off the screens of other units, if For has the item's own.
	Retracts bool `json:"retracts,omitempty" level:"16"`

	// WordsFirst publishes the text of an outage on all its screens at once. Its new pictures still
	// need the approval of every unit except the item's own and the units in For.
	WordsFirst bool `json:"words_first,omitempty" level:"17"`
}

// Kind names the command in the log.
func (ApproveItem) Kind() string { return "approve_item" }

func (c ApproveItem) apply(s *State, queueState *queue.State, now queue.Moment) *queue.Refusal {
	changedFor := c.For.All()
	if c.WordsFirst { // it changes the screens of other units too
		changedFor = nil
	}
	return s.editFor(changedFor, c.Ref, queueState, now, func(i Item) (Version, bool) {
		ready := (i.Phase == Submitted || i.Phase == Withdrawn) && i.Draft.Missing() == ""
		if !ready {
			return Version{}, false
		}

		v, allowed := c.nextVersion(s, queueState, i)
		v.OfficeTitle = s.titleApprovedForOffice(queueState, publishing{
			edition:  i.Draft,
			forAll:   len(c.For.All()) == 0 || c.WordsFirst,
			forUnits: c.For.All(),
		})
		return v, allowed
	})
}

// nextVersion returns the item's version once its draft is approved.
func (c ApproveItem) nextVersion(s *State, queueState *queue.State, i Item) (v Version, allowed bool) {
	switch {
	case c.WordsFirst:
		return s.withWordsFirst(&queueState.Plan, i, c.For.All())
	case len(c.For.All()) > 0:
		return s.approvedFor(queueState, i, c.For.All(), c.Retracts)
	}
	return Version{Phase: Published, Live: i.Draft}, true
}

// ReturnItem sends a submitted edition back to its author. The edition stays published in the units
// that have approved it.
type ReturnItem struct {
	Ref
	Note string             `json:"note"`
	For  *List[plan.UnitID] `json:"for,omitempty" level:"11"` // the awaited units that return it; if empty, the item's own
}

// Kind names the command in the log.
func (ReturnItem) Kind() string { return "return_item" }

func (c ReturnItem) apply(s *State, queueState *queue.State, now queue.Moment) *queue.Refusal {
	var check checker
	check.require("note", c.Note != "")
	check.text("note", c.Note, MaxText)
	if r := check.refusal(); r != nil {
		return r
	}

	return s.editFor(c.For.All(), c.Ref, queueState, now, func(i Item) (Version, bool) {
		v := i.Version
		v.Phase = Returned
		v.Note = c.Note
		// Only units whose approval is awaited may return it.
		return v, i.Phase == Submitted && len(except(c.For.All(), s.Awaited(&queueState.Plan, i))) == 0
	})
}

// WithdrawItem takes an item off all screens.
type WithdrawItem struct {
	Ref
	For *List[plan.UnitID] `json:"for,omitempty" level:"11"` // if set, only off the screens of these units
}

// Kind names the command in the log.
func (WithdrawItem) Kind() string { return "withdraw_item" }

func (c WithdrawItem) apply(s *State, queueState *queue.State, now queue.Moment) *queue.Refusal {
	return s.editFor(c.For.All(), c.Ref, queueState, now, func(i Item) (Version, bool) {
		if len(c.For.All()) > 0 {
			return s.withdrawnFrom(&queueState.Plan, i, c.For.All())
		}
		return Version{Phase: Withdrawn, Draft: i.Edition()}, i.Live != nil
	})
}

// DeleteItem deletes an item, and takes it off the screens. The item can be restored for a week.
type DeleteItem struct{ Ref }

// Kind names the command in the log.
func (DeleteItem) Kind() string { return "delete_item" }

func (c DeleteItem) apply(s *State, queueState *queue.State, now queue.Moment) *queue.Refusal {
	return s.edit(c.Ref, queueState, now, func(i Item) (Version, bool) {
		return Version{Phase: Deleted, Draft: i.Edition()}, i.Phase != Deleted
	})
}

// UndoItem reverts the last change of an item. A second UndoItem restores that change.
type UndoItem struct{ Ref }

// Kind names the command in the log.
func (UndoItem) Kind() string { return "undo_item" }

func (c UndoItem) apply(s *State, queueState *queue.State, now queue.Moment) *queue.Refusal {
	item, refusal := s.itemAt(c.Ref)
	if refusal == nil {
		s.store(item, *item.Before, queueState, now)
		// store has cleared ChangedFor. It is put back, so that the same units may undo the undo.
		s.noteChangedFor(item.ChangedFor.All(), c.Item, &queueState.Plan)
	}
	return refusal
}
