package draft

import (
	"maps"
	"reflect"
	"time"

	"okienko/office/plan"
	"okienko/office/queue"
)

// Unapplied changes survive when the window closes or another person signs in. Each person has a
// draft, and the program writes all drafts to a file on this computer. One person at a time, the
// owner, has her draft open. The methods that take a parameter "open" get that draft in its stored form.

// ByPerson holds each person's stored draft. In an office without PINs the key is "".
type ByPerson map[plan.PersonID]Stored

// Store keeps the drafts that are not open, and knows what was last written. It is a value: changing
// a copy leaves the original as it was.
type Store struct {
	owner   plan.PersonID
	waiting Stored   // the owner's draft from the file, until it is restored
	others  ByPerson // everybody else's drafts; it may also have an outdated draft of the owner

	saved   ByPerson // as last given out to be written
	savedAt queue.Moment
}

// savePeriod is the autosave interval, which limits the work lost in a crash.
const savePeriod = 2 * time.Second

// NewStore returns a store with the drafts of the last run. Nobody is signed in yet.
func NewStore(all ByPerson) Store { return Store{waiting: all[""], others: all, saved: all} }

// Owner returns whose draft is open.
func (s *Store) Owner() plan.PersonID { return s.owner }

// TakeWaiting returns the owner's stored draft, once. It returns false if she has none, or while the
// plan in force has not reached the revision on which her draft is based.
func (s *Store) TakeWaiting(inForce *plan.Plan) (Stored, bool) {
	stored := s.waiting
	if !stored.hasPlan() || inForce.Revision < stored.Base.Revision {
		return Stored{}, false
	}
	s.waiting = Stored{}
	return stored, true
}

// Claim gives the open draft, which was made before anybody signed in, to a person.
func (s *Store) Claim(who plan.PersonID, open Stored) {
	s.others = s.all(open)
	delete(s.others, "")
	s.owner = who
}

// SwitchTo puts the open draft away, and makes another person the owner. Her own draft, if any, then
// waits to be restored.
func (s *Store) SwitchTo(who plan.PersonID, open Stored) {
	if !s.waiting.hasPlan() { // otherwise the last person's draft was never restored, and stays as stored
		s.others = s.all(open)
	}
	s.owner = who
	s.waiting = s.others[who]
}

// IsAutosaveDue reports whether enough time has passed since the drafts were last written.
func (s *Store) IsAutosaveDue(now queue.Moment) bool { return now.Since(s.savedAt) >= savePeriod }

// Save returns everybody's drafts for writing, and takes them as written. It returns false if there is
// nothing new to write.
func (s *Store) Save(open Stored, now queue.Moment) (ByPerson, bool) {
	if s.waiting.hasPlan() { // saving now would overwrite a draft that is not restored yet
		return nil, false
	}

	all := s.all(open)
	if maps.EqualFunc(all, s.saved, func(a, b Stored) bool { return reflect.DeepEqual(a, b) }) {
		return nil, false
	}
	s.saved = all
	s.savedAt = now
	return all, true
}

// MarkUnsaved makes the next save return the drafts even if they are unchanged.
func (s *Store) MarkUnsaved() { s.saved = nil }

// all returns everybody's drafts, including the open one.
func (s *Store) all(open Stored) ByPerson {
	all := make(ByPerson)
	for who, stored := range s.others {
		all[who] = stored.withoutAbsences()
	}

	delete(all, s.owner)
	if open.Base.Revision > 0 {
		all[s.owner] = open
	}
	if open.Guide.IsBegun() {
		all[""] = open // the guide is the office's, and is resumed before anybody signs in
	}
	return all
}
