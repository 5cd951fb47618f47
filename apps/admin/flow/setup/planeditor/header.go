package planeditor

import (
	"strconv"
	"strings"

	"okienko/apps/admin/flow/nav"
	"okienko/apps/admin/flow/section"
	"okienko/apps/admin/flow/setup/controls"
	"okienko/apps/admin/flow/setup/forms"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
)

// This file draws the top of the page: the tabs for the parts of the plan, the buttons that add items,
// and the way back from a list that is nested in an item, such as a person's roles.

// tabs adds a tab for each part under the item of the sidebar, unless a nested list is open. A rare
// part that the draft has emptied keeps its tab in sight until the draft is applied.
func (pb *pageBuilder) tabs() {
	if pb.state.at.Depth() > 0 {
		return
	}
	for _, part := range forms.PartsOf(pb.state.NavItem()) {
		isRare := part.IsRare(pb.base) && part.IsRare(pb.plan)
		show := func() { pb.exits.Report(pb.state.ShowPart(pb.plan, part)) }
		pb.Tab(TabID+part.ID, part.Name(), part.ID == pb.state.at.Part, isRare, show)
	}
}

// headerButtons adds the buttons that add items to the lists of the table.
func (pb *pageBuilder) headerButtons(lists []forms.List) {
	if lists[0].ImportSubject != "" {
		pb.HeaderButton(controls.Button(pb.Builder, ImportListID, "setup.do_import_list", "", pb.exits.ImportList), "")
	}

	shortcut := controls.AddKey
	for _, l := range lists {
		if l.IsFixed {
			continue
		}
		add := func() { pb.exits.Report(pb.state.addItem(pb.Facts, l)) }
		if l.Kind == forms.DepartmentKind {
			add = pb.exits.AddDepartment
		}
		pb.HeaderButton(controls.Button(pb.Builder, controls.AddID+l.Path, "setup.add."+string(l.Kind), "", add), shortcut)
		shortcut = "" // only the first button has the shortcut
	}
}

// ImportListID is the ID of the button that imports a spreadsheet.
const ImportListID = "import_list"

// nestedHeader gives the page of a nested list its title, its breadcrumbs and the way back. Each open
// list is titled after the item that contains it.
func (pb *pageBuilder) nestedHeader() {
	at := pb.state.at
	titles := []phrase.Text{forms.PartOf(at.Part).Name()}
	if pb.state.NavItem() == section.Hours {
		titles[0] = forms.TitleOf(section.Hours)
	}
	for level := range at.Depth() {
		titles = append(titles, at.ListAt(level).Row(pb.plan, at.Trail[level].Index, pb.Lang).Text)
	}

	path := at.Trail[at.Depth()].List
	lastWord := path[strings.LastIndex(path, ".")+1:] // it says what the list holds
	pb.page.Name = path
	pb.page.Subtitle = phrase.T("setup.field." + lastWord)
	pb.setTitles(titles)
	pb.page.Keys = []screen.Item{controls.Back(pb.Builder, func() { pb.exits.Report(pb.state.closeNestedList()) })}
}

// hoursHeader puts the weekly hours or the holidays one level below the calendar, on which the
// sidebar's Hours opens.
func (pb *pageBuilder) hoursHeader() {
	pb.setTitles([]phrase.Text{forms.TitleOf(section.Hours), forms.PartOf(pb.state.at.Part).Name()})
	pb.page.Focus = builder.BackID
	pb.HeaderButton(controls.Back(pb.Builder, func() { pb.exits.Report(showCalendar()) }), page.BackKey)
}

// setTitles gives the page the last title, and the others as breadcrumbs. Package nav makes those from
// a stack of open pages, so each title is opened as a page that is named by its index.
func (pb *pageBuilder) setTitles(titles []phrase.Text) {
	stack := nav.New[string, struct{}]("", "0")
	byPage := make(map[string]phrase.Text)
	for i, title := range titles {
		stack.Open(strconv.Itoa(i))
		byPage[strconv.Itoa(i)] = title
	}

	titled := stack.CompletePage(page.Page{}, func(at string) phrase.Text { return byPage[at] })
	pb.page.Title = titled.Title
	pb.page.Breadcrumbs = titled.Breadcrumbs
}
