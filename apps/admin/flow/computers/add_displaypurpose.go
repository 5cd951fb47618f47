package computers

import (
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/office/feature"
	"okienko/office/machines"
)

// Whoever adds a display says whether it shows the queue or only information. Neither answer is
// proposed: a library's screen that is taken for the hall's would speak the office's calls, and
// clerks would not be told when the real display fails.

const purposeID = "purpose"

// asksPurpose reports whether the form is for a new display. A successor inherits its purpose.
func (m *Model) asksPurpose() bool {
	return m.invite.role == machines.Hall && m.invite.replaces == "" && m.office.level >= feature.DisplayPurpose
}

func (m *Model) lacksPurpose() bool { return m.asksPurpose() && m.invite.purpose == "" }

// invitedPurpose returns the chosen purpose, or "" if the form does not ask for one.
func (m *Model) invitedPurpose() machines.DisplayPurpose {
	if !m.asksPurpose() {
		return ""
	}
	return m.invite.purpose
}

func (pb *pageBuilder) purposeChoice() {
	if !pb.asksPurpose() {
		return
	}

	name := func(p machines.DisplayPurpose) phrase.Text { return phrase.T("screens.purpose." + string(p)) }
	options := builder.OneOf(pb.invite.purpose, pb.invite.setPurpose, name, machines.ForQueue, machines.ForInformation)
	pb.Choice(purposeID, "screens.field_purpose", options)
}
