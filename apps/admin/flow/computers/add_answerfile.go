package computers

import (
	"fmt"
	"path/filepath"
	"strconv"
	"strings"

	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office"
	"okienko/office/machines"
	"okienko/office/plan/edit"
)

// An answer file contains an invitation and the answers for a computer's first start, so that many
// computers can join without anybody typing a code. Adding computers in this way is called a
// roll-out. An invitation's "places" are the number of computers that it admits.

// SaveAnswerFile asks for an invitation for several machines, and for an answer file with it. The result
// is FileSaved.
type SaveAnswerFile struct {
	Invite
	MaxMachines int
}

// FileName returns the name of the answer file. It includes the name of the computer to be
// replaced, if any, because a mix-up of two such files would remove the wrong computer.
func (s SaveAnswerFile) FileName() string {
	name := "okienko-answers-" + string(s.Role)
	if s.Replaces != "" {
		name += "-" + edit.Slug(s.Name)
	}
	return name + ".yaml"
}

// beginRollOut turns from the form for one computer to the answer file, and keeps the answers that
// apply to it.
func (m *Model) beginRollOut() {
	if m.invite.isRequested { // a code is on its way
		return
	}
	m.invite.copy = secondCopy{}
	if m.invite.role == machines.Admin { // see roles
		m.invite = newInvite()
	}
	m.show(rollingOut)
}

// rollOutPage asks for the role and number of the new computers. It also offers to withdraw the
// answer files that are still valid.
func (pb *pageBuilder) rollOutPage() {
	pb.page.Title = phrase.T("admin.way_roll_out")
	pb.page.Focus = roleID
	pb.Body(phrase.T("admin.roll_out_how"))
	pb.roleChoices()
	pb.onlyField("places", phrase.T("admin.field_places")).Hint = phrase.T("admin.roll_out_secret")
	pb.buttons(pb.backTo(overview), pb.restricted(pb.nextButton("admin.do_save_answers", "save", pb.saveAnswers), machines.InviteMachine{}))

	// A web computer takes its file in another way, which the section Online explains.
	if saved := pb.invite.answers; saved.path != "" && saved.role != machines.Web {
		pb.installCommands(saved)
	}

	var places int
	var cancels []office.Command
	for _, invitation := range pb.openRollOuts() {
		places += invitation.Places
		cancels = append(cancels, machines.CancelInvitation{Invitation: invitation.ID})
	}

	if places > 0 {
		withdraw := pb.Bind(page.Button("withdraw", phrase.T("admin.do_withdraw"), "cross"), func() {
			pb.sendWithNotice(rollingOut, phrase.T("admin.line_withdrawn"), cancels...)
		})
		pb.page.Top = []page.Block{{
			Kind: page.Note, ID: "open", Glyph: "key", Text: phrase.Plural("admin.roll_out_open", places),
			Items: []screen.Item{pb.restricted(withdraw, machines.CancelInvitation{})},
		}}
	}
}

// savedAnswers is an answer file for computers of one role. Its path is empty until it is saved.
type savedAnswers struct {
	role machines.Role
	path string
}

// installCommands shows how to install a computer with an answer file, on each system.
func (pb *pageBuilder) installCommands(saved savedAnswers) {
	const windowsFolder = `C:\Setup`
	file := filepath.Base(saved.path)
	program := saved.role
	if program == machines.Editor { // editors use the manager's program
		program = machines.Admin
	}
	installer := fmt.Sprintf("okienko-%s-%s-x64.msi", program, pb.cfg.Build.Number)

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

	pb.Body(phrase.T("admin.roll_out_use", "Folder", windowsFolder))
	pb.Add(page.Block{Kind: page.LabelValues, ID: "commands", Rows: rows})
	pb.Actions("copy", buttons...)
}

// openRollOuts returns the invitations of answer files that still admit machines.
func (f fleet) openRollOuts() (open []machines.Invitation) {
	for _, i := range f.office.invitations {
		if i.Places > 0 && i.Open(f.now) {
			open = append(open, i)
		}
	}
	return open
}

// saveAnswers validates the form and requests the answer file.
func (m *Model) saveAnswers() {
	places, err := strconv.Atoi(strings.TrimSpace(m.typed))
	switch {
	case m.invite.isRequested: // the file is being saved already
	case m.invite.role == "":
		m.warn("admin.line_no_role")
	case m.lacksPurpose():
		m.warn("screens.line_no_purpose")
	case err != nil || places < 1 || places > machines.MaxPlaces:
		m.reject("admin.line_places", "Most", strconv.Itoa(machines.MaxPlaces))
	default:
		m.invite.isRequested = true
		m.invite.answers = savedAnswers{role: m.invite.role}
		name := i18n.Localize(m.env.Lang, roleText(m.invite.role))
		m.requestAndWait(SaveAnswerFile{Invite: m.invitation(name), MaxMachines: places})
	}
}
