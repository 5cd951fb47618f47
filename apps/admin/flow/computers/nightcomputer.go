package computers

import (
	"slices"
	"strings"

	"okienko/apps/admin/flow/section"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/office/feature"
	"okienko/office/machines"
)

// An office may name one computer that carries on alone at night, while the others are switched
// off.

// nightID identifies the choice of that computer.
const nightID = "night_computer"

// nightWarning asks an office to choose if it has not yet, and warns if the chosen computer is not
// fit for the job.
func (f fleet) nightWarning() []section.Warning {
	var text phrase.Text
	named, _ := f.office.machine(f.office.night.Machine)
	status, _ := f.memberStatus(named.ID)
	switch {
	case f.office.level < feature.NightComputer: // the choice needs an upgrade
		return nil
	case f.office.night.Unasked:
		text = phrase.T("nights.unasked")
	case named.ID == "":
		return nil
	case !named.SuitsNights():
		text = phrase.T("nights.unsuited", "Name", named.Title())
	case status.DiskWarning:
		text = phrase.T("nights.no_space", "Name", named.Title())
	default:
		return nil
	}

	choose := remedy("nights.do_choose", string(choosingNight))
	choose.NeedsRightTo = machines.SetNight{}
	return []section.Warning{section.NewWarning("night", section.Risk, text, choose)}
}

// NightNote says whether residents can book at night, and offers to choose a computer for the night.
// While online booking is not switched on, it says so, and what the nights will need.
func (m Model) NightNote(w section.Env) page.Block {
	m.fleet = m.withEnv(w)
	var alwaysOn []string
	for _, machine := range m.list {
		if machine.Keeps && machine.StaysOn {
			alwaysOn = append(alwaysOn, machine.Title())
		}
	}

	note := page.Block{Kind: page.Note, ID: "night", Glyph: "clock"}
	var onceItIsOn phrase.Text
	switch named, _ := m.office.machine(m.office.night.Machine); {
	case named.SuitsNights():
		note.Text = phrase.T("nights.works", "Name", named.Title())
		onceItIsOn = phrase.T("nights.will_work", "Names", named.Title())
	case len(alwaysOn) > 0:
		names := strings.Join(alwaysOn, ", ")
		note.Text = phrase.T("nights.works_if", "Names", names)
		onceItIsOn = phrase.T("nights.will_work", "Names", names)
	default:
		note.Text = phrase.T("nights.stops")
		onceItIsOn = phrase.T("nights.will_stop")
	}
	if !m.booksOnline() {
		note.Text = phrase.T("nights.not_on")
		note.Hint = onceItIsOn
	}

	if len(alwaysOn) > 1 && m.isInMenu(string(choosingNight)) { // a single computer works alone anyway
		note.Items = link(string(choosingNight), "nights.way")
	}
	return note
}

// booksOnline reports whether the office offers booking on its web pages, and has a computer that
// serves them.
func (f fleet) booksOnline() bool {
	isWeb := func(machine machines.Machine) bool { return machine.Role == machines.Web }
	return f.office.plan.BooksOnline() && slices.ContainsFunc(f.list, isWeb)
}

// nightChoices returns the options: nobody, and then each computer that may be named.
func (f fleet) nightChoices() []machines.Machine {
	all := []machines.Machine{{}} // the zero machine stands for nobody
	for _, machine := range f.list {
		if c, _ := f.memberStatus(machine.ID); machine.SuitsNights() && !c.DiskWarning {
			all = append(all, machine)
		}
	}
	return all
}

func (pb *pageBuilder) nightPage() {
	pb.page.Title = phrase.T("nights.way")
	pb.page.Focus = nightID
	pb.Heading(phrase.T("nights.lead"))
	pb.Body(phrase.T("nights.why"))

	options := builder.Map(pb.nightChoices(), func(machine machines.Machine) builder.Option {
		return builder.Option{
			ID:     string(machine.ID),
			Label:  phrase.Literal(machine.Title()),
			On:     machine.ID == pb.night,
			Choose: func() { pb.night = machine.ID },
		}
	})
	options[0].ID = "nobody"
	options[0].Label = phrase.T("nights.nobody")
	pb.Select(nightID, "nights.field", options).Hint = phrase.T("nights.hint")

	if pb.night == "" {
		pb.Note(page.Info, phrase.T("nights.without")).ID = "risk"
	} else {
		pb.Note(page.Warning, phrase.T("nights.risk")).ID = "risk"
	}

	save := func() { pb.send(machines.SetNight{Machine: pb.night}, overview) }
	pb.buttons(pb.backButton(pb.leave), pb.nextButton("admin.do_save", "check", save))
}

// pickNight selects an answer. A computer that cannot be named counts as nobody.
func (m *Model) pickNight(id machines.ID) {
	m.night = ""
	if slices.ContainsFunc(m.nightChoices(), func(machine machines.Machine) bool { return machine.ID == id }) {
		m.night = id
	}
}
