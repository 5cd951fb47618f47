package online

import (
	"okienko/apps/admin/flow/section"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/office/queue"
)

// When mail is stuck, a warning says since when and how many messages wait, both taken from the
// office's state. It also gives the reason, which only the members that have tried to send know.

// MailProblem is the last failure to send a resident's mail. It is zero if no member reports one.
type MailProblem struct {
	Code string // its catalogue key is "mail.problem.<code>"
	At   queue.Moment
}

// problemsBeyondCheck are the problems that a check of the server cannot detect, since it writes to
// no resident.
var problemsBeyondCheck = map[string]bool{"recipient": true, "refused": true, "key_away": true}

// currentProblem returns the code of the members' last failure, unless that is older than the waiting mail.
func (s mailState) currentProblem() string {
	if s.problem.At < s.backlog.Since.Add(-queue.ClockTolerance) {
		return ""
	}
	return s.problem.Code
}

// mailWarning returns the warning about stuck mail. Its button opens the step, which checks the server.
func (m Model) mailWarning() section.Warning {
	check := section.Link("attention.do_check", section.Online, string(mailStep))
	warning := section.NewWarning("mail", section.Broken, m.backlogText(), check)
	if code := m.mail.currentProblem(); code != "" {
		warning.Detail = phrase.T("mail.problem." + code)
	} else if why := m.mail.savedCheck.Reason; why != "" {
		warning.Detail = phrase.T(why)
	}
	return warning
}

// backlogText says since when mail is stuck, and how many messages wait.
func (m Model) backlogText() phrase.Text {
	since := m.mail.backlog.Since.Time().In(m.env.Zone)
	when := phrase.Clock(since)
	if day := m.date(since); day != m.date(m.env.Now.Time()) {
		when = day + " " + when
	}
	return phrase.Literal(i18n.LocalizeAll(m.env.Lang, []phrase.Text{
		phrase.T("admin.alarm_mail", "When", when),
		phrase.Plural("admin.mail_waiting", m.mail.backlog.Count),
	}))
}

// stuckMailVerdict is the step's verdict while mail is stuck, and no check of the server has
// failed. If a check has passed and could have detected the last problem, that problem is over, so
// the text says that sending will resume.
func (m Model) stuckMailVerdict() verdict {
	code := m.mail.currentProblem()
	hasPassedCheck := m.mail.savedCheck.Tag != 0

	reason := m.backlogText()
	switch {
	case hasPassedCheck && !problemsBeyondCheck[code]:
		reason = phrase.T("online.mail_resumes")
	case code != "":
		reason = phrase.T("mail.problem." + code)
	}
	return verdict{state: failing, text: reason}
}

// recheckStuckMail makes a check of the saved server due if mail is stuck. The last result may be from
// before the fault.
func (m *Model) recheckStuckMail() {
	if m.isMailStuck() {
		m.mail.forgetChecks()
	}
}

func (s *mailState) forgetChecks() {
	s.savedCheck = MailChecked{}
	s.form.failed = MailChecked{}
}
