package online

import (
	"slices"
	"strconv"

	"okienko/apps/admin/flow/section"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
)

// The checklist has a line for each step of putting the office on the web. Beside it are the current
// step's verdict, which says how far that step is, and its form. Each step's own file provides both.

// stepID identifies a step. It is also the Item of a section.Open that leads to the step.
type stepID string

const (
	computerStep    stepID = "computer"
	privacyStep     stepID = "privacy"
	addressStep     stepID = "address"
	certificateStep stepID = "certificate"
	mailStep        stepID = "mail"
	smsStep         stepID = "sms"
	offersStep      stepID = "offers"
	statementStep   stepID = "statement"
	bookingStep     stepID = "booking"
)

func (id stepID) name() phrase.Text { return phrase.T("online.step." + string(id)) }

// step is a line of the checklist.
type step struct {
	id      stepID
	verdict func(Model) verdict // says how far the step is
	form    func(*pageBuilder)  // adds the step's form beside the list
}

// steps returns the steps in the order of the checklist.
func steps() []step {
	return []step{
		{computerStep, Model.computerVerdict, (*pageBuilder).computerForm},
		{privacyStep, Model.privacyVerdict, (*pageBuilder).privacyForm},
		{addressStep, Model.addressVerdict, (*pageBuilder).addressForm},
		{certificateStep, Model.certificateVerdict, (*pageBuilder).certificateForm},
		{mailStep, Model.mailVerdict, (*pageBuilder).mailForm},
		{smsStep, Model.smsVerdict, (*pageBuilder).smsForm},
		{offersStep, Model.offersVerdict, (*pageBuilder).offersForm},
		{statementStep, Model.statementVerdict, (*pageBuilder).statementForm},
		{bookingStep, Model.bookingVerdict, (*pageBuilder).bookingForm},
	}
}

func (m Model) currentStep() step {
	all := steps()
	return all[slices.IndexFunc(all, func(s step) bool { return s.id == m.current })]
}

const stepsID = "steps"

// checklist shows the steps beside the form of the current one.
func (pb *pageBuilder) checklist() {
	pb.Page = page.Page{
		Name:      "online-" + strconv.Itoa(pb.focusCount),
		Title:     phrase.T("frame.online"),
		LeftShare: 0.4,
	}
	pb.HeaderButton(pb.Button(boardsID, phrase.T("board.page"), func() { pb.nav.Open(boardsPageID) }), "")
	pb.HeaderButton(pb.Bind(page.Button("test", phrase.T("online.do_test"), "repeat"), pb.retestAll), "")
	pb.stepTable()
	pb.computerSelect()

	pb.UseRightColumn()
	pb.Heading(pb.current.name())
	pb.verdictNote(pb.shownVerdict())
	pb.currentStep().form(pb)
	pb.Page.Focus = pb.focusID(pb.Page.Right)
}

// focusID returns the control that gets the focus when the checklist appears with a form.
func (m Model) focusID(form []page.Block) string {
	// After the page about the server's certificate, a password typed again must not replace the address.
	if m.current == mailStep && m.mail.form.password != "" {
		return passwordID
	}

	firstField := slices.IndexFunc(form, func(b page.Block) bool { return b.Kind == page.Field })
	hasPassword := slices.ContainsFunc(form, func(b page.Block) bool { return b.ID == passwordID })
	switch {
	case m.focusCount == 0 || firstField < 0:
		return stepsID
	case hasPassword && m.mail.server.Address != "":
		// The check that may ask for the password again answers only after the focus is set. A password
		// typed into the first field would replace a saved setting, and be visible.
		return passwordID
	}
	return form[firstField].ID
}

// stepTable lists the steps, and says under the title how many are done.
func (pb *pageBuilder) stepTable() {
	all := steps()
	done := 0
	var rows []page.Row
	for i, step := range all {
		state := step.verdict(*pb.Model).state
		if state == working {
			done++
		}
		rows = append(rows, page.Row{
			ID:    string(step.id),
			Glyph: state.glyph,
			On:    step.id == pb.current,
			Text:  phrase.Literal(strconv.Itoa(i+1) + ". " + i18n.Localize(pb.env.Lang, step.id.name())),
			Cells: []page.Cell{{Text: phrase.T(state.key), Tone: state.tone}},
		})
	}

	pb.Table(stepsID, rows, func(i int) { pb.showStep(all[i].id) }, "online.head_step", "online.head_state").FullHeight = true
	pb.Page.Subtitle = phrase.T("online.progress", "Done", strconv.Itoa(done), "All", strconv.Itoa(len(all)))
}

// shownVerdict returns the verdict above the current step's form. It describes the attempt to save
// the form, if there is one, while the list goes on describing the settings in force.
func (m Model) shownVerdict() verdict {
	form := m.mail.form
	isCheckingMail := m.current == mailStep && form.checkTag != 0
	isCheckingSMS := m.current == smsStep && m.sms.checkTag != 0

	switch {
	case m.savingStep == m.current, isCheckingMail, isCheckingSMS:
		return underWay.because("online.saving")
	case m.failedChange.Change.step == m.current:
		return failure(m.failedChange.Problem)
	case m.current == mailStep && form.failed.Reason != "":
		return form.failed.verdict()
	case m.current == smsStep && m.sms.failed.Reason != "":
		return verdict{failing, phrase.T(m.sms.failed.Reason), m.sms.failed.Detail}
	}
	return m.currentStep().verdict(m)
}

// retestAll forgets what has failed, and tests again.
func (m *Model) retestAll() {
	m.retest()
	m.failedChange = SettingsChanged{}
	m.mail.forgetChecks()
	m.sms.failed = SMSChecked{}
}

// Hits returns the steps, for the search.
func Hits(lang string) (hits []section.Hit) {
	for _, s := range steps() {
		hits = append(hits, section.Hit{
			Open: section.Open{
				NavItem: section.Online,
				Item:    string(s.id),
			}, Name: s.id.name(), Keywords: i18n.Localize(lang, phrase.T("online.also."+string(s.id))),
		})
	}
	return append(hits, boardsHit(lang))
}
