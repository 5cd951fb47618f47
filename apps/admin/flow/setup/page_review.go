package setup

import (
	"strconv"

	"okienko/apps/admin/flow/displaced"
	"okienko/apps/admin/flow/section"
	"okienko/apps/admin/flow/setup/controls"
	"okienko/apps/admin/flow/setup/draft"
	"okienko/apps/admin/flow/setup/review"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/internal/ui/refusal"
	"okienko/internal/ui/screen"
	"okienko/office"
	"okienko/office/queue"
)

// Before a plan is put in force, the user sees a review of it. That next plan is the draft, or for an undo
// the previous plan. Package review works out what the review says. This file draws it, together with the
// page that lists the residents whose appointments the next plan cancels. apply.go has the buttons' actions.

// The IDs of the controls that several files refer to.
const (
	applyID        = "apply"
	discardID      = "discard"
	undoID         = "undo"
	changesTableID = "what"
)

// applyKey opens the review from a form, and applies the draft from the review.
const applyKey = "F7"

func (m *Model) openReview() {
	m.editor.ResetForm()
	m.openAboveHome(reviewPageID)
}

// isUndo reports whether the review of the previous plan is open, or a page above it.
func (m *Model) isUndo() bool { return m.nav.Contains(undoPageID) }

// review returns the review of the next plan.
func (m *Model) review() review.Review {
	if m.isUndo() {
		return review.OfUndo(&m.draft, m.office, m.lang)
	}
	return review.OfDraft(&m.draft, m.office, m.lang)
}

// ReviewsFirstOffer reports whether the current page is the review of a draft that adds the
// office's first offer of appointments.
func (m Model) ReviewsFirstOffer() bool {
	return m.nav.Current() == reviewPageID && len(m.draft.Base().Appointments) == 0 && len(m.draft.Plan().Appointments) > 0
}

func (m *Model) reviewPage(b *builder.Builder, p *page.Page, env section.Env) {
	p.Focus = changesTableID
	m.reviewBody(b, p, env, m.goTo)
	p.Buttons = []screen.Item{controls.Back(b, m.goBack)}
	m.applyBar(b, p, env)
}

func (m *Model) undoPage(b *builder.Builder, p *page.Page, env section.Env) {
	p.Focus = controls.NextID
	p.Bar = phrase.T("setup.undo_lead")
	m.reviewBody(b, p, env, func(string) {})

	refused := m.refusal(env)
	p.Top = append(p.Top, refusalNotes(refused)...)
	p.Buttons = []screen.Item{controls.Back(b, m.goBack), disabledBy(refused, controls.Next(b, "setup.do_undo_now", m.save))}
}

// reviewBody adds the review's table, and the notes above it. pick is called with the path in the plan
// that a picked row is about.
func (m *Model) reviewBody(b *builder.Builder, p *page.Page, env section.Env, pick func(path string)) {
	r := m.review()

	// Several rows may have one path, so each ID gets its row's number appended.
	rows := r.Rows()
	paths := make([]string, len(rows))
	for i := range rows {
		paths[i] = rows[i].ID
		rows[i].ID += " " + strconv.Itoa(i)
	}
	b.Rows(page.Block{
		Kind:    page.Table,
		ID:      changesTableID,
		Columns: controls.Columns("item", "change", "before", "after"),
		Rows:    rows,
		Empty:   phrase.T("setup.no_changes"),
	}, func(i int) { pick(paths[i]) })

	b.UseColumn(&p.Top)
	b.AddAll(r.Notes(r.Days(m.days))...)
	if m.isSimulated(env) {
		m.simulation.AddNote(b, env.Lang, m.request, func() { m.openPage(simulationPageID) })
	}
}

// displacedPage lists the residents for whom the next plan leaves no place, so that staff can contact
// them. Its button saves the plan anyway.
func (m *Model) displacedPage(b *builder.Builder, p *page.Page, env section.Env) {
	r := m.review()
	list := displaced.List{
		Calendar: m.office.Bookings,
		People:   r.Displaced(),
		Keepable: m.office.Bookings.KeepableByPlan(r.Next, m.office.Now),
		Now:      m.office.Now,
		Lang:     m.lang,
	}
	m.displacedList.AddPreview(b, p, list, env.User, env.Forbids, func(o displaced.OpenContacts) { m.request(o) })

	anyway := b.Bind(page.Primary("anyway", phrase.T("displaced.do_anyway"), ""), func() { m.saveAnyway(list) })
	refused := m.refusal(env)
	p.Top = append(p.Top, refusalNotes(refused)...)
	b.FooterButton(controls.Back(b, m.goBack), page.BackKey)
	b.FooterButton(disabledBy(refused, anyway), applyKey)
}

// WithoutContacts returns the model with the contact details of displaced residents hidden again.
func (m Model) WithoutContacts() Model {
	m.displacedList = displaced.Model{}
	return m
}

// reviewButton returns the button that opens the review. It is disabled while there are no changes.
func (m *Model) reviewButton(b *builder.Builder) screen.Item {
	button := b.Bind(page.Primary("changes", phrase.T("setup.do_changes"), ""), m.openReview)
	button.Off = !m.draft.HasChanges()
	return button
}

// changesBar adds the bar at the bottom of the window: the number of unapplied changes, the button
// that discards them, and the button next.
func (m *Model) changesBar(b *builder.Builder, p *page.Page, next screen.Item) {
	isSecondPress := m.confirming == discardID
	p.Bar = phrase.Plural("setup.not_applied", m.draft.ChangeCount())
	b.FooterButton(controls.Button(b, discardID, "setup.do_discard", "", func() { m.discard(isSecondPress) }), "")
	b.FooterButton(next, applyKey)
}

// applyBar is the changesBar of the review. A draft with problems cannot be applied.
func (m *Model) applyBar(b *builder.Builder, p *page.Page, env section.Env) {
	if !m.draft.HasChanges() {
		return
	}

	isSecondPress := m.confirming == applyID
	apply := b.Bind(page.Primary(applyID, phrase.T("setup.do_apply"), ""), func() { m.apply(isSecondPress) })
	if m.draft.HasProblems() {
		apply.Off = true
	} else {
		refused := m.refusal(env)
		p.Top = append(p.Top, refusalNotes(refused)...)
		apply = disabledBy(refused, apply)
	}
	m.changesBar(b, p, apply)
}

// refusal returns why the office would refuse the next plan from this user, or nil.
func (m *Model) refusal(env section.Env) *queue.Refusal {
	return env.Forbids(draft.AdoptCommand(m.draft.Base(), m.planToSend()))
}

// refusalNotes returns a note that names the missing right, or nil if no right is missing.
func refusalNotes(r *queue.Refusal) []page.Block {
	if r == nil || r.Code == office.NotAllowed { // the frame says what this computer may not do
		return nil
	}
	return []page.Block{{Kind: page.Note, ID: "no_right", Severity: page.Warning, Glyph: "key", Text: refusal.Text(r)}}
}

// disabledBy returns a button that saves the next plan, disabled if there is a refusal.
func disabledBy(r *queue.Refusal, save screen.Item) screen.Item {
	if r != nil {
		save.Off = true
		save.Primary = false
	}
	return save
}
