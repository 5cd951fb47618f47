package overview

import (
	"okienko/apps/admin/flow/nav"
	"okienko/internal/ui/page"
)

// A confirmed action is sent to the office as a job, and the answer arrives later. m.nav keeps the one
// job that is on its way, and shows the notice if it fails. This file sends jobs, and handles success.

// job is a decision whose commands are being sent to the office.
type job struct {
	decision
	form int // Model.formCount when its form was confirmed; 0 if it had no form
}

// confirm sends the decision of the form that is shown, or says what is wrong with the form.
func (pb *pageBuilder) confirm(d decision) {
	if !d.inputError.Empty() {
		pb.nav.Warn(d.inputError)
		return
	}
	pb.intents = pb.nav.Send(job{decision: d, form: pb.formCount}, d.commands...)
}

// sendAtOnce sends a decision that needs no form. It does nothing while another job is being sent,
// so a double click is harmless.
func (pb *pageBuilder) sendAtOnce(d decision) {
	if !pb.nav.Busy() {
		pb.intents = pb.nav.Send(job{decision: d}, d.commands...)
	}
}

// onOutcome handles the result of a job. After a success it shows the job's notice, offers to undo
// the job, and closes the job's form unless the user has opened another one.
func (m Model) onOutcome(o nav.Outcome[job]) Model {
	m.last = lastAction{}
	if !o.Done {
		return m
	}

	if m.nav.Current() == atAction && o.Job.form == m.formCount {
		m.nav.Back()
		if !m.AtHome() { // Return from a ticket, service or desk to its department.
			m.nav.Open(atDepartment)
		}
	}

	m.last = newLastAction(o.Job.decision, m.now)
	m.nav.SetNoticeAbout(lastActionTopic, page.StatusLine{Text: o.Job.done})
	return m.dropStaleUndo()
}
