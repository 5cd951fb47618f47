package computers

import (
	"fmt"
	"path/filepath"
	"strings"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/machines"
	"okienko/office/plan/edit"
)

// An answer file contains an invitation and the answers for a computer's first start. A computer that
// is installed with it joins by itself, so nobody types a code or waits at Management. This file
// saves an answer file for one new or replacing computer, and says how to install with it.
// add_rollout.go saves one for many computers.

// SaveAnswerFile asks for an invitation, and for an answer file with it. The result is FileSaved.
type SaveAnswerFile struct {
	Invite
	MaxMachines int
	IsForOne    bool // the file is for the computer that Invite names; otherwise each has its network name
}

// FileName returns the name of the answer file. A file for one computer has that computer's name,
// because a mix-up of two such files would misname a computer, or replace the wrong one.
func (s SaveAnswerFile) FileName() string {
	name := "okienko-answers-" + string(s.Role)
	if s.IsForOne {
		name += "-" + edit.Slug(s.Name)
	}
	return name + ".yaml"
}

// savedAnswers is an answer file for computers of one role. Its path is empty until it is saved.
type savedAnswers struct {
	role machines.Role
	path string
}

const saveAnswersID = "save_answers"

// answerFileButton returns the button that saves the answer file for one computer.
func (pb *pageBuilder) answerFileButton() screen.Item {
	button := pb.Button(saveAnswersID, phrase.T("admin.do_save_answers"), pb.saveFileForOne)
	return pb.restricted(button, machines.InviteMachine{})
}

// saveFileForOne checks the form and asks for the answer file, unless a file or a code is on its way.
func (m *Model) saveFileForOne() {
	if m.invite.isRequested {
		return
	}
	if problem := m.oneComputerProblem(); problem != nil {
		m.showProblem(problem)
		return
	}

	m.invite.name = m.invitedName()
	m.invite.copy = secondCopy{} // it may have been agreed to for another role
	m.requestAnswerFile(SaveAnswerFile{Invite: m.invitation(m.invite.name), MaxMachines: 1, IsForOne: true})
}

func (m *Model) requestAnswerFile(request SaveAnswerFile) {
	m.invite.isRequested = true
	m.invite.answers = savedAnswers{role: request.Role}
	m.requestAndWait(request)
}

// onAnswerFileSaved records where the file is. The page for one computer says that itself.
func (m *Model) onAnswerFileSaved(path string) {
	if m.invite.answers.role != "" { // the task that has asked for the file is still under way
		m.invite.answers.path = path
	}

	if m.nav.Current() == inviting && m.invite.step() == inviteFileSaved {
		m.nav.ClearNotice()
	} else {
		m.nav.Inform(phrase.T("admin.line_saved", "Path", path))
	}
}

// answerFilePage says where the answer file for one computer is, and how to use it.
func (pb *pageBuilder) answerFilePage() {
	saved := pb.invite.answers
	pb.page.Name = "answer-file"
	pb.page.Title = phrase.T("admin.title_answers", "Name", pb.invite.name)
	pb.page.Help = "rollout"
	pb.page.Focus = nextID

	pb.Add(page.Block{Kind: page.Note, ID: "saved", Glyph: "check", Text: phrase.T("admin.line_saved", "Path", saved.path)})
	pb.installCommands(saved, "admin.answers_use")
	pb.Body(phrase.T("admin.roll_out_secret"))

	pb.escapeLeaves()
	pb.buttons(pb.nextButton("admin.do_machines", "arrow-right", pb.leave))
}

// installCommands shows how to install a computer with an answer file, on each system. how is the
// catalogue key of the text above the commands.
func (pb *pageBuilder) installCommands(saved savedAnswers, how string) {
	if saved.role == machines.Web { // it takes its file in another way, which the section Online explains
		return
	}

	const windowsFolder = `C:\Setup`
	file := filepath.Base(saved.path)
	installer := fmt.Sprintf("okienko-%s-%s-x64.msi", programOfRole(saved.role), pb.cfg.Build.Number)

	var rows []page.Row
	var buttons []screen.Item
	add := func(system, command string) {
		rows = append(rows, page.Row{Text: phrase.Literal(system), End: phrase.Literal(command)})
		button := pb.copyButton("copy_"+strings.ToLower(system), "admin.do_copy_command", command, "admin.line_command_copied")
		button.Label = phrase.T("admin.do_copy_for", "System", system)
		buttons = append(buttons, button)
	}
	add("Windows", fmt.Sprintf(`msiexec /i %s /qn ANSWERS=%s\%s`, installer, windowsFolder, file))
	add("Linux", fmt.Sprintf("sudo install -D -m 600 %s /etc/okienko/answers.yaml", file))

	pb.Body(phrase.T(how, "Folder", windowsFolder))
	pb.Add(page.Block{Kind: page.LabelValues, ID: "commands", Rows: rows})
	pb.Actions("copy", buttons...)
}
