package online

import (
	"slices"

	"okienko/apps/admin/flow/section"
	"okienko/internal/status/remote"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/office/machines"
)

// The first step adds a web computer, usually with a join file: an answer file that is copied to
// that computer. The later steps judge that computer by its report.

// Computer is a computer that serves the web pages.
type Computer struct {
	ID        machines.ID
	Name, Key string
	Via       machines.ID // the member that it reports to
}

// SaveJoinFile asks for an answer file that admits one web computer. The result is JoinFileSaved.
type SaveJoinFile struct{ Folder, Name string }

// JoinFileSaved says where the file is, or why there is none.
type JoinFileSaved struct {
	Path    string
	Problem remote.Problem
}

const joinFileID = "join_file"

// ShowsFirstStep reports whether the checklist is shown at the step for the computer.
func (m Model) ShowsFirstStep() bool { return m.nav.AtHome() && m.current == computerStep }

// status returns what a computer's web program has reported, or false if it does not run.
func (m Model) status(c Computer) (remote.Status, bool) {
	if i := slices.IndexFunc(m.running, func(s remote.Status) bool { return s.Machine == c.ID }); i >= 0 {
		return m.running[i], true
	}
	return remote.Status{}, false
}

// chosenComputer returns the computer that the forms are about. Unless the user picks another, it
// is the oldest, because a computer that has just joined must not get the private key unnoticed.
func (m Model) chosenComputer() (c Computer) {
	for i, one := range m.computers {
		if i == 0 || one.ID == m.chosenID { // the first is the default
			c = one
		}
	}
	s, _ := m.status(c)
	c.Via = s.Member
	return c
}

// report returns the chosen computer's answer to the last test, or false if there is none.
func (m Model) report() (remote.WebReport, bool) {
	r, known := m.tests.Reports[m.chosenComputer().ID]
	return r, known
}

// verdictWithoutReport returns the verdict of a step that needs the web computer's report, or false
// if there is a current report.
func (m Model) verdictWithoutReport() (_ verdict, applies bool) {
	if v, untested := m.verdictWithoutTest(); untested && m.computers != nil {
		return v, true
	}
	_, known := m.report()
	return m.waitingFor(computerStep), !known
}

// computerSelect asks which web computer the forms are about, if there are several.
func (pb *pageBuilder) computerSelect() {
	if len(pb.computers) < 2 {
		return
	}

	pb.Select("computers", "online.step.computer", builder.Map(pb.computers, func(c Computer) builder.Option {
		choose := func() {
			pb.chosenID = c.ID

			// The failure and the warning were about the previous computer.
			pb.failedChange = SettingsChanged{}
			pb.cancelSecondPress()
		}
		return builder.Option{
			ID:     string(c.ID),
			Label:  phrase.Literal(c.Name),
			On:     c.ID == pb.chosenComputer().ID,
			Choose: choose,
		}
	}))
}

func (m Model) computerVerdict() verdict {
	if m.computers == nil {
		if m.joinFile != "" {
			return toDo.because("online.computer_awaited", "Path", m.joinFile)
		}
		return toDo.because("online.computer_none")
	}
	if v, isUntested := m.verdictWithoutTest(); isUntested {
		return v
	}

	chosen := m.chosenComputer()
	if why := m.tests.Silent[chosen.ID]; why.IsSet() {
		return failure(why)
	}
	if _, hasReport := m.report(); !hasReport {
		return failing.because("online.web.silent", "Fact", chosen.Name)
	}
	return working.because("online.computer_works", "Name", chosen.Name)
}

func (pb *pageBuilder) computerForm() {
	if pb.computers != nil {
		show := func() { pb.open(section.Computers, "machine:"+string(pb.chosenComputer().ID)) }
		pb.restrictedButton(joinFileID, "online.do_join_another", pb.chooseJoinFolder)
		pb.FooterButton(pb.Button(viewID, phrase.T("online.do_show_computer"), show), "")
		pb.refusalNote()
		return
	}

	pb.Body(phrase.T("online.join_install"))
	pb.Body(phrase.T("online.join_save"))
	pb.Body(phrase.T("online.join_copy"))
	pb.Add(page.Block{Kind: page.LabelValues, ID: "folders", Rows: []page.Row{
		{Text: phrase.Literal("Windows"), End: phrase.Literal(`C:\ProgramData\Okienko-web`)},
		{Text: phrase.Literal("Linux"), End: phrase.Literal("/etc/okienko-web")},
	}})
	pb.SmallPrint(phrase.T("online.join_hint"))

	pb.restrictedButton("by_code", "online.do_by_code", func() { pb.open(section.Computers, "add:web") })
	pb.restrictedNext("online.do_join_file", pb.chooseJoinFolder)
}

// chooseJoinFolder asks only for a folder, because the web computer finds the file by its fixed
// name.
func (m *Model) chooseJoinFolder() {
	m.request(page.ChooseFile{ID: joinFileID, Purpose: page.OpenFolder, Title: phrase.T("online.join_where"), Folder: m.env.Folder})
}

func (m *Model) onFileChosen(f page.FileChosen) {
	if f.ID == joinFileID {
		m.request(SaveJoinFile{Folder: f.Path, Name: i18n.Localize(m.env.Lang, phrase.T("role.web"))})
	}
}

func (m *Model) onJoinFileSaved(s JoinFileSaved) {
	m.joinFile = s.Path
	if s.Problem.IsSet() {
		m.nav.Warn(failure(s.Problem).text)
	} else if m.computers != nil { // for the first computer, computerVerdict says this
		m.nav.Inform(phrase.T("online.computer_awaited", "Path", s.Path))
	}
}
