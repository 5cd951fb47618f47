package planeditor

import (
	"okienko/apps/admin/flow/section"
	"okienko/apps/admin/flow/setup/controls"
	"okienko/apps/admin/flow/setup/forms"
	"okienko/apps/admin/flow/setup/preview"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/plan"
)

// TabID begins the ID of a tab. The ID of its part follows.
const TabID = "part "

// pageBuilder draws the page. Drawing only reads state and Facts. Each control is bound to an action
// of state, which runs later, if that control is used.
type pageBuilder struct {
	*builder.Builder
	Facts
	page  *page.Page
	state *Model
	exits Exits

	plan *plan.Plan // the edited plan
	base *plan.Plan // the plan in force
}

// layout says how a part of the plan is shown.
type layout int

const (
	tableLayout  layout = iota // a table of items beside the selected item's form
	singleLayout               // the only item's form beside its preview
	hoursLayout                // like singleLayout, one level below the calendar
	brandLayout                // crest and colour, which have controls of their own
)

func layoutAt(at forms.Position) layout {
	switch {
	case at.Part == forms.BrandPart:
		return brandLayout
	case at.Depth() == 0 && forms.PartOf(at.Part).NavItem == section.Hours:
		return hoursLayout
	case at.ListAt(at.Depth()).IsSingle:
		return singleLayout
	default:
		return tableLayout
	}
}

// Build draws the page on p. Its controls change only m, and report everything else to exits.
func (m *Model) Build(b *builder.Builder, p *page.Page, facts Facts, exits Exits) {
	pb := &pageBuilder{Builder: b, Facts: facts, page: p, state: m, exits: exits, plan: facts.Draft.Plan(), base: facts.Draft.Base()}
	lists := m.at.Lists(m.at.Depth())
	l, i, isSelected := m.at.Selected(pb.plan)

	p.Name = m.at.Part
	pb.headerButtons(lists)
	if l.ImportSubject != "" {
		p.Menu = append(p.Menu, builder.WithKey(controls.Button(b, "paste", "setup.do_paste", "document", exits.PasteList), page.PasteKey))
	}
	if m.at.Depth() > 0 {
		pb.nestedHeader()
	}

	switch layoutAt(m.at) {
	case tableLayout:
		pb.tabs()
		pb.table(lists, l)
		if isSelected {
			pb.selectedItem(l, i)
		}
	case singleLayout:
		pb.tabs()
		pb.singleForm(l)
	case hoursLayout:
		pb.singleForm(l)
		pb.hoursHeader()
	case brandLayout:
		pb.tabs()
		pb.brandPage(i)
	}
}

// singleForm shows the form of a list's only item beside its preview.
func (pb *pageBuilder) singleForm(l forms.List) {
	pb.page.Focus = TabID + pb.state.at.Part // on the tab, since in a field a stray keystroke would overwrite a setting
	pb.itemForm(l, 0)

	pb.UseRightColumn()
	pb.overrideNotes(l, 0)
	pb.entryLinks(l, 0)
	pb.itemExtras(l, 0)
}

// selectedItem shows an item's form beside the table, with the calendar entries that override it, what
// it lacks, and its preview. Whatever would be out of sight under a long form goes under the table.
func (pb *pageBuilder) selectedItem(l forms.List, i int) {
	pb.UseRightColumn()
	pb.Add(page.Block{Kind: page.Lead, ID: "selected", Text: l.Row(pb.plan, i, pb.Lang).Text})

	switch l.Kind {
	case forms.ServiceKind: // it is opened mostly for its name or length, so those come before the entries
		pb.itemForm(l, i)
		pb.UseColumn(&pb.page.Left)
		pb.omissionNotes(l, i)
		pb.UseRightColumn()
		pb.overrideNotes(l, i)
	case forms.OfferKind: // its form fills the whole column
		pb.itemForm(l, i)
		pb.UseColumn(&pb.page.Left)
		pb.pendingNote(i)
		pb.whoFollows(i)
		pb.omissionNotes(l, i)
	default:
		pb.overrideNotes(l, i)
		pb.itemForm(l, i)
		pb.omissionNotes(l, i)
	}

	pb.entryLinks(l, i)
	pb.itemExtras(l, i)
}

// button returns a button that runs an action. label is a key in the catalogue of texts.
func (pb *pageBuilder) button(id, label, glyph string, action func() Result) screen.Item {
	return controls.Button(pb.Builder, id, label, glyph, func() { pb.exits.Report(action()) })
}

// intentButton returns a button that requests a side effect.
func (pb *pageBuilder) intentButton(id, label string, intent Intent) screen.Item {
	return pb.button(id, label, "", func() Result { return Result{Intent: intent} })
}

// linkButton returns a button that leads to the item or field at a path.
func (pb *pageBuilder) linkButton(id, label, path string) screen.Item {
	return pb.button(id, label, "", func() Result { return pb.state.GoTo(pb.plan, path) })
}

func (pb *pageBuilder) previewer() preview.Previewer {
	return preview.Previewer{Plan: pb.plan, Lang: pb.Lang, Office: pb.Office}
}
