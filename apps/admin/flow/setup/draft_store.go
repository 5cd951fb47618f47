package setup

import (
	"maps"
	"reflect"
	"time"

	"okienko/apps/admin/flow/section"
	"okienko/internal/text/phrase"
	"okienko/office/plan"
)

// Unapplied changes survive when the window closes or another person signs in. Each person has a
// draft, and the program stores all drafts in a file on this computer. A stored draft is restored
// once the office's state has arrived; see [Model.rebase].
//
// In the model, owner is the person whose draft is being edited, and storedDraft is that person's
// draft from the file while it waits to be restored. otherDrafts has the drafts of everybody else,
// and may have an outdated draft of the owner. savedDrafts is what was last sent to be written.
// A base.Revision of 0 means that the office has no plan yet.

// Draft is the stored form of one person's unapplied changes. It is empty if there are none.
type Draft struct {
	Base          plan.Plan      `json:"Began"`          // the plan in force on which the changes were made
	Plan          plan.Plan      `json:"Plan"`           // the edited plan
	InvalidInputs []InvalidInput `json:"Unread"`         // field texts that did not parse
	Guide         Guide          `json:"Guide,omitzero"` // in an office without a plan

	File          *FileCalendar `json:"File,omitempty"`          // the draft's own calendar entries, if any
	LacksAbsences bool          `json:"LacksAbsences,omitempty"` // the draft had changed absences, and those are never stored
}

// InvalidInput is a field text that did not parse.
type InvalidInput struct {
	Field string `json:"Field"` // the field's ID
	Text  string `json:"Text"`
	Error string `json:"Fault"` // a key in the catalogue of texts
}

// isEmpty reports whether there is no edited plan to restore. A draft that has only the guide's
// answers counts as empty, since [New] restores those.
func (d Draft) isEmpty() bool { return d.Plan.Revision == 0 }

// Drafts holds each person's draft. In an office without PINs the key is "".
type Drafts map[plan.PersonID]Draft

// SaveDrafts is an intent to store the drafts on this computer. They return in [Config] at the next
// start.
type SaveDrafts struct{ Drafts Drafts }

// savePeriod is the autosave interval, which limits the work lost in a crash.
const savePeriod = 2 * time.Second

// SaveDrafts asks to store the drafts if they have changed since the last request.
func (m Model) SaveDrafts() (Model, []Intent) {
	intents := m.saveDrafts()
	return m, intents
}

func (m *Model) saveDrafts() []Intent {
	if !m.isLoaded || !m.storedDraft.isEmpty() { // saving now would overwrite a draft that is not restored yet
		return nil
	}

	all := m.drafts()
	if maps.EqualFunc(all, m.savedDrafts, func(a, b Draft) bool { return reflect.DeepEqual(a, b) }) {
		return nil
	}

	m.savedDrafts = all
	m.savedAt = m.now
	return []Intent{SaveDrafts{Drafts: all}}
}

// drafts returns everyone's drafts as they are stored, including the current one.
func (m Model) drafts() Drafts {
	all := make(Drafts)
	for who, d := range m.otherDrafts {
		all[who] = d.withoutAbsences()
	}
	delete(all, m.owner)

	if m.hasChanges() && m.base.Revision > 0 {
		d := Draft{Base: m.draftBase, Plan: m.draft, File: m.fileCalendar}.withoutAbsences()
		for _, t := range m.invalidInputs() {
			d.InvalidInputs = append(d.InvalidInputs, InvalidInput{t.id, t.text, t.errorKey})
		}
		all[m.owner] = d
	}
	if m.base.Revision == 0 && m.guide.isBegun() {
		all[""] = Draft{Guide: m.guide} // the guide is the office's, and [New] resumes it before anybody signs in
	}
	return all
}

// ForPerson returns the model with the draft of the person who has signed in. Changes made before
// anyone had a PIN go to the first person who signs in.
func (m Model) ForPerson(who plan.PersonID) Model {
	if who == m.owner || who == "" || !m.isLoaded {
		return m
	}

	// Nobody was signed in, so the changes or a new office's guide stay open, and only get an owner.
	if m.owner == "" && (m.hasChanges() || m.base.Revision == 0) {
		m.otherDrafts = m.drafts()
		delete(m.otherDrafts, "")
		m.owner = who
		return m
	}

	if m.storedDraft.isEmpty() { // otherwise the last person's draft was never restored, and stays as stored
		m.otherDrafts = m.drafts()
	}
	m.owner = who
	m.storedDraft = m.otherDrafts[who]

	// The previous person's changes are put away, so the pages start again from the plan in force.
	m.draftBase = m.base
	m.department = nil
	m.files = fileState{}
	m.nav.Reset()
	m.replaceDraft(m.base)
	m.openPage(homePageID)
	m.rebase() // restores storedDraft
	return m
}

// DraftOwner returns the owner of the current draft.
func (m Model) DraftOwner() plan.PersonID { return m.owner }

// WarnSaveFailed warns that closing the window will lose the changes, and says what to do.
func (m Model) WarnSaveFailed() Model { return m.withReviewWarning("setup.line_not_kept") }

// WarnUnapplied shows the unapplied changes before the window closes.
func (m Model) WarnUnapplied() Model { return m.withReviewWarning("setup.line_not_applied") }

// withReviewWarning returns the model with the review open, and the text of key as a warning.
func (m Model) withReviewWarning(key string) Model {
	m.showNavItem(section.Services)
	m.openReview()
	m.nav.Warn(phrase.T(key))
	return m
}

// HasGuideAnswers reports whether the guide has answers that have not been applied.
func (m Model) HasGuideAnswers() bool {
	return m.isLoaded && m.base.Revision == 0 && !reflect.DeepEqual(m.guide, Guide{Name: m.cfg.Office})
}

// WarnGuideUnfinished shows the guide with a warning that the office is not set up yet.
func (m Model) WarnGuideUnfinished() Model {
	m.openPage(guidePageID)
	m.nav.Warn(phrase.T("setup.line_not_opened"))
	return m
}

// restoreDraft restores the stored draft once the office's plan has reached the revision it was based on.
// It reports whether it did so.
func (m *Model) restoreDraft(current plan.Plan) bool {
	d := m.storedDraft
	if d.isEmpty() || current.Revision < d.Base.Revision {
		return false
	}

	m.draftBase = d.Base
	m.draft = d.Plan
	m.fileCalendar = d.File.withAbsencesOf(&current)
	m.storedDraft = Draft{}
	m.typed = nil
	for _, u := range d.InvalidInputs {
		m.typed = append(m.typed, fieldText{u.Field, u.Text, u.Error})
	}
	return true
}

// MarkDraftsUnsaved is called after a failed write. It makes the next save store the drafts even if
// they are unchanged.
func (m Model) MarkDraftsUnsaved() Model {
	m.savedDrafts = nil
	return m
}
