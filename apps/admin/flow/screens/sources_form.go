package screens

import (
	"slices"

	"okienko/apps/admin/flow/sourceform"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/office/plan"
	"okienko/office/signage"
)

// unitsForSources returns the units in which the person may add a source.
func (m *Model) unitsForSources() []plan.UnitID {
	return slices.DeleteFunc(m.units(), func(u plan.UnitID) bool {
		return m.env.Forbids(signage.SetSource{Origin: signage.Origin{Unit: u}}) != nil
	})
}

func (m *Model) firstUnitForSources() plan.UnitID {
	if units := m.unitsForSources(); len(units) > 0 {
		return units[0]
	}
	return ""
}

func (m *Model) sourceEnv() sourceform.Env {
	return sourceform.Env{Plan: m.plan, Sources: m.state.Sources, Items: m.state.Items}
}

// addSource opens the choice of a new source's kind. Like editSource, it opens the list of sources
// first, so that going back leads there.
func (m *Model) addSource() {
	m.open(atSources)
	m.open(atAddSource)
}

func (m *Model) editSource(f sourceform.Form) {
	m.source = f.ID
	m.sourceForm = f
	m.open(atSources)
	m.open(atSourceForm)
}

// addSourcePage asks what kind of content a new source provides.
func (pb *pageBuilder) addSourcePage() {
	kinds := sourceform.Kinds()
	rows := builder.Map(kinds, func(k signage.Kind) page.Row {
		return page.Row{ID: string(k), Text: phrase.T("editor.kind." + string(k)), Detail: phrase.T("feeds.from." + string(k))}
	})

	list := pb.Rows(page.Block{Kind: page.List, ID: "source_kinds", Rows: rows}, func(i int) {
		id := signage.SourceID(pb.newID())
		pb.editSource(sourceform.New(pb.sourceEnv(), kinds[i], id, pb.firstUnitForSources()))
	})
	pb.Page.Focus = list.ID
}

// sourcePage shows the form of a new or existing source.
func (pb *pageBuilder) sourcePage() {
	f := &pb.sourceForm
	stored, known := pb.state.Source(f.ID)
	pb.Page.Subtitle = sourceform.FormatName(f.Format)
	if known && !pb.mayChange(stored) { // The user has lost the right since opening the form.
		pb.sourceProperties(stored)
	} else {
		pb.Page.Focus = f.Build(pb.Builder, pb.sourceEnv())
	}
	if !known {
		pb.unitChoice(&f.Unit, pb.unitsForSources())
		pb.SmallPrint(phrase.T("screens.source_use"))
	}

	why := pb.refusalText(signage.SetSource{Origin: f.Origin})
	pb.Warning(why)
	pb.FooterButton(pb.Back(pb.leaveForm), page.BackKey)
	pb.PrimaryButton(pb.buttonUnless(why, nextID, "screens.do_save", func() {
		c, ok := f.Save()
		if ok {
			pb.request(pb.nav.Send(job{notice: phrase.T("screens.line_source_saved"), source: new(*f)}, c)...)
		}
	}), page.ForwardKey)
}
