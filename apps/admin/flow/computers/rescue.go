package computers

import (
	"slices"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/machines"
)

// rescue is the state of recovery after the permanent loss of most machines, or of their data. The
// office continues from one surviving machine's data. The pages come in this order:
//
//   - rescueIntro explains when a rescue is right, and requests a Survey.
//   - rescueSurvey lists the machines that answer, and the manager picks one.
//   - rescueKey asks for the recovery key.
//   - rescueConfirm asks for the office's name, and requests the Rescue.
//   - rescueRunning waits for Rescued, and rescueResult shows it.
type rescue struct {
	survey    Surveyed
	hasSurvey bool
	from      machines.ID // whose data the office will have
	key       string      // the typed recovery key
	failure   string      // a catalogue key
}

// RescueButton returns the button that starts recovery, if this machine supports it.
func (m Model) RescueButton() []screen.Item { return m.rescueLink() }

// rescueLink returns the button that starts a rescue. There is none while the window is still starting, since the office may
// yet answer, unless damaged data is known to have stopped it.
func (f fleet) rescueLink() []screen.Item {
	if !f.cfg.CanRescue || f.isStarting() && !f.isStoppedByDamage() {
		return nil
	}
	return link(string(rescueIntro), "admin.do_rescue")
}

// ShowsRescue reports whether a page of the rescue is shown. These pages need no sign-in, and lead
// only to the list of computers.
func (m Model) ShowsRescue() bool {
	return slices.Contains([]pageID{rescueIntro, rescueSurvey, rescueKey, rescueConfirm, rescueRunning, rescueResult}, m.nav.Current())
}

func (pb *pageBuilder) rescueIntroPage() {
	lead, when, warning := "rescue.lead", "rescue.when", "rescue.not_when"
	switch {
	case pb.contact.RunsTwice():
		lead, when, warning = "twice.rescue_lead", "twice.rescue_when", "twice.rescue_first"
	case pb.isStoppedByDamage():
		lead, when, warning = "rescue.damaged_lead", "rescue.damaged_when", "rescue.damaged_first"
	}

	pb.page.Title = phrase.T("rescue.title")
	pb.Heading(phrase.T(lead))
	pb.Body(phrase.T(when))
	pb.Note(page.Warning, phrase.T(warning))
	pb.Body(phrase.T("rescue.need"))

	pb.buttons(pb.backTo(overview), pb.nextButton("rescue.do_look", "arrow-right", func() {
		pb.rescue = rescue{}
		pb.show(rescueSurvey)
		pb.request(Survey{})
	}))
}

func (pb *pageBuilder) rescueKeyPage() {
	pb.page.Title = phrase.T("rescue.title")
	pb.Heading(phrase.T("rescue.key_lead"))
	pb.Body(phrase.T("welcome.key_where"))
	pb.askForKey(pb.backTo(rescueSurvey), "rescue.do_check", "arrow-right", func(key string) {
		pb.rescue.key = key
		pb.show(rescueConfirm)
	})
}

func (pb *pageBuilder) rescueConfirmPage() {
	pb.page.Title = phrase.T("rescue.title")
	for _, survivor := range pb.rescue.survey.Machines {
		if survivor.ID == pb.rescue.from {
			pb.Heading(phrase.T("rescue.agree_lead", "Name", pb.displayName(survivor.Name, survivor.IsReplaced)))
		}
	}

	pb.Body(phrase.T("rescue.agree_others"))
	pb.Note(page.Warning, pb.lossWarning())
	if !pb.rescue.allAnswer() {
		pb.Body(phrase.T("rescue.agree_apart"))
	}

	pb.buttons(pb.backTo(rescueKey))
	pb.confirmByName(pb.officeName(), "rescue.do_rescue", func() {
		pb.show(rescueRunning)
		pb.request(Rescue{From: pb.rescue.from, Key: pb.rescue.key})
	})
}

func (pb *pageBuilder) rescueRunningPage() {
	pb.page.Title = phrase.T("rescue.title")
	pb.Heading(phrase.T("rescue.working"))
	pb.Body(phrase.T("rescue.working_wait"))
}

func (m *Model) onRescued(r Rescued) {
	if m.nav.Current() == rescueRunning {
		m.show(rescueResult)
		m.rescue.failure = r.Reason
		m.rescue.key = ""
	}
}

func (pb *pageBuilder) rescueResultPage() {
	pb.page.Title = phrase.T("rescue.title")
	if pb.rescue.failure != "" {
		pb.Note(page.Alarm, phrase.T("rescue.failed"))
		pb.Body(phrase.T(pb.rescue.failure))
		pb.buttons(pb.backTo(rescueKey))
		return
	}

	pb.Note(page.Info, phrase.T("rescue.done")).Glyph = "check"
	if !pb.rescue.survey.IsSplit { // an office that had only split in two has lost no computer
		pb.Body(phrase.T("rescue.done_next"))
	}
	pb.buttons(pb.nextButton("admin.do_machines", "arrow-right", pb.leave))
	pb.escapeLeaves()
}
