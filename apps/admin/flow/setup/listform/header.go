package listform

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

// Tabs adds a tab for each part under the item of the sidebar. A rare part that the draft has emptied
// keeps its tab in sight until the draft is applied.
func (pg *Page) Tabs() {
	for _, part := range forms.PartsOf(pg.State.NavItem()) {
		isRare := part.IsRare(pg.Base) && part.IsRare(pg.Plan)
		show := func() { pg.Report(pg.State.ShowPart(pg.Plan, part)) }
		pg.Tab(TabID+part.ID, part.Name(), part.ID == pg.State.at.Part, isRare, show)
	}
}

// headerButtons adds the buttons that add items to the lists of the table. If ownAdd is not nil, it is
// called instead of appending an item.
func (pg *Page) headerButtons(lists []forms.List, ownAdd func()) {
	if lists[0].ImportSubject != "" {
		pg.HeaderButton(controls.Button(pg.Builder, ImportListID, "setup.do_import_list", "", pg.ImportList), "")
	}
	if pg.List.ImportSubject != "" {
		paste := controls.Button(pg.Builder, "paste", "setup.do_paste", "document", pg.PasteList)
		pg.Out.Menu = append(pg.Out.Menu, builder.WithKey(paste, page.PasteKey))
	}

	shortcut := controls.AddKey
	for _, l := range lists {
		if l.IsFixed {
			continue
		}
		add := func() { pg.Report(pg.State.addItem(pg.Facts, l)) }
		if ownAdd != nil {
			add = ownAdd
		}
		pg.HeaderButton(controls.Button(pg.Builder, controls.AddID+l.Path, "setup.add."+string(l.Kind), "", add), shortcut)
		shortcut = "" // only the first button has the shortcut
	}
}

// ImportListID is the ID of the button that imports a spreadsheet.
const ImportListID = "import_list"

// nestedHeader gives the page of a nested list its title, its breadcrumbs and the way back. Each open
// list is titled after the item that contains it.
func (pg *Page) nestedHeader() {
	at := pg.State.at
	titles := []phrase.Text{forms.PartOf(at.Part).Name()}
	if pg.State.NavItem() == section.Hours {
		titles[0] = forms.TitleOf(section.Hours)
	}
	for level := range at.Depth() {
		titles = append(titles, at.ListAt(level).Row(pg.Plan, at.Trail[level].Index, pg.Lang).Text)
	}

	path := at.Trail[at.Depth()].List
	lastWord := path[strings.LastIndex(path, ".")+1:] // it says what the list holds
	pg.Out.Name = path
	pg.Out.Subtitle = phrase.T("setup.field." + lastWord)
	pg.SetTitles(titles)
	pg.Out.Keys = []screen.Item{controls.Back(pg.Builder, func() { pg.Report(pg.State.closeNestedList()) })}
}

// SetTitles gives the page the last title, and the others as breadcrumbs. Package nav makes those from
// a stack of open pages, so each title is opened as a page that is named by its index.
func (pg *Page) SetTitles(titles []phrase.Text) {
	stack := nav.New[string, struct{}]("", "0")
	byPage := make(map[string]phrase.Text)
	for i, title := range titles {
		stack.Open(strconv.Itoa(i))
		byPage[strconv.Itoa(i)] = title
	}

	titled := stack.CompletePage(page.Page{}, func(at string) phrase.Text { return byPage[at] })
	pg.Out.Title = titled.Title
	pg.Out.Breadcrumbs = titled.Breadcrumbs
}
