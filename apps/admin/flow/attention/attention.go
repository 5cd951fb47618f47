// Package attention is the window's one list of what needs attention. The other sections report
// problems as values of [section.Warning]. This package orders the warnings, shows their remedies,
// and lets the user acknowledge notices and accept risks.
package attention

import (
	"slices"

	"okienko/apps/admin/flow/nav"
	"okienko/apps/admin/flow/section"
	"okienko/internal/status/feed"
	"okienko/internal/ui/builder"
	"okienko/office/machines"
)

// Intent is a side effect that Update requests: feed.Send or section.Open.
type Intent = any

// Model is the state of the section. It is a value type.
type Model struct {
	nav          nav.State[string, struct{}]
	level        int               // the office's feature level
	acknowledged []machines.Notice // by anybody in the office
	shown        []entry           // while the list is open
	isComplete   bool              // no warning is unknown or hidden from the user, so an empty list means that all is well
}

// entry is a row of the open list. It stays when its warning is over, so that no other row moves
// under the pointer.
type entry struct {
	section.Warning
	isOver bool
}

// New returns the initial model.
func New() Model { return Model{nav: nav.New[string, struct{}]("attention", "attention")} }

// Update applies a message and returns the next model and its intents.
func Update(m Model, msg any, w section.Env) (Model, []Intent) {
	_, next := m.nav.Update(msg)
	if update, ok := msg.(feed.Update); ok && update.State != nil {
		m.level = update.State.Machines.Level
		m.acknowledged = update.State.Machines.Acknowledged
	}
	if builder.ControlID(msg) == "" {
		return m, next
	}

	pb := m.buildPage(w)
	pb.Dispatch(msg) // pb points to m, so the control's action changes m
	return m, pb.intents
}

// WithPending updates the open list with the pending warnings. Warnings that are already listed
// keep their rows, and new ones follow.
//
// isKnown says that the window knows the office's present state: only then is a warning over when
// it is no longer pending. seesAll says that the user sees every kind of warning: only then may the
// list say that all is well.
func (m Model) WithPending(pending []section.Warning, isKnown, seesAll bool) Model {
	m.shown = slices.Clone(m.shown)
	m.isComplete = isKnown && seesAll

	// If the state is known, every entry is first marked as over. The second loop renews those that are still pending.
	for i := range m.shown {
		m.shown[i].isOver = m.shown[i].isOver || isKnown
	}
	for _, w := range pending {
		if i := slices.IndexFunc(m.shown, func(e entry) bool { return e.Cause == w.Cause }); i >= 0 {
			m.shown[i] = entry{Warning: w}
		} else {
			m.shown = append(m.shown, entry{Warning: w})
		}
	}
	return m
}

// Closed returns the model after the user has left the list, which forgets the rows.
func (m Model) Closed() Model {
	m.shown = nil
	m.nav.ClearNotice()
	return m
}
