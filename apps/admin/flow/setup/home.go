package setup

import (
	"cmp"
	"strings"

	"okienko/apps/admin/flow/section"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
)

// The beginnings of IDs.
const (
	partID = "part " // of a tab, before the part's ID
	addID  = "add "  // of a button, before the list's path
)

// Home reports whether the first page of an entry is shown.
func (m Model) Home() bool { return m.nav.AtHome() && len(m.trail) == 1 }

// homePage shows a part of the plan, or a list within one of its items.
func (pb *pageBuilder) homePage() {
	if pb.base.Revision == 0 {
		pb.beginPage()
		return
	}
	lists := pb.lists(len(pb.trail) - 1)
	l, i, isSelected := pb.selectedItem()
	pb.Page.Name = pb.part
	pb.headerButtons(lists)
	if l.importSubject != "" {
		paste := pb.button("paste", "setup.do_paste", "document", func() { pb.awaitFile(ReadCopied{}) })
		pb.Page.Menu = append(pb.Page.Menu, builder.WithKey(paste, page.PasteKey))
	}
	pb.Page.Menu = append(pb.Page.Menu, pb.planActions()...)
	if len(pb.trail) == 1 {
		pb.tabs()
	} else {
		pb.nestedHeader()
	}
	switch {
	case pb.part == brandPart:
		pb.brandPage(l, i)
	case pb.entry == section.Hours && len(pb.trail) == 1:
		pb.hoursPage(l)
	case l.isSingle:
		pb.singleForm(l, i)
	default:
		pb.tableAndForm(lists, isSelected)
	}
	if pb.hasChanges() && !pb.isForTyping {
		pb.changesBar(pb.reviewButton())
		pb.refusalNote() // reviewing needs no right, so the button stays enabled
	}
}

// singleForm shows the form of a list's only item beside its preview.
func (pb *pageBuilder) singleForm(l list, i int) {
	pb.Page.Focus = partID + pb.part // in a field, a stray key would replace what is in force
	pb.itemForm(l, i, pb.visibleProblems())
	pb.UseRightColumn()
	pb.overrideNotes(l, i)
	pb.entryLinks(l, i)
	pb.itemPreview(l, i)
}

func (pb *pageBuilder) tableAndForm(lists []list, isSelected bool) {
	l, i, _ := pb.selectedItem()
	problems := pb.visibleProblems()
	pb.Page.Focus, pb.Page.Share = pb.Page.Name, 0.58
	// A table with fewer columns gets a smaller share of the width.
	if n := len(lists[0].columns); n == 1 {
		pb.Page.Share = 0.3
	} else if n == 2 && l.importSubject == "" {
		pb.Page.Share = 0.5
	}
	if !pb.isForTyping {
		pb.itemTable(pb.withoutIdleRules(pb.withoutOnlyPlace(lists)), problems)
	}
	if pb.part == "places" {
		pb.Add(pb.computersNote())
	}
	if !isSelected {
		return
	}
	pb.UseRightColumn()
	pb.Add(page.Block{Kind: page.Lead, ID: "selected", Text: l.row(&pb.draft, i, pb.lang).Text})
	pb.overrideNotes(l, i)
	pb.itemForm(l, i, problems)
	// Under a long form, warnings would be out of sight, so they go under the table on the left. The links and the
	// preview follow them there for a tall form, and return to the right for a service.
	if l.hasTallForm || l.kind == "service" {
		pb.UseColumn(&pb.Page.Left)
	}
	pb.lackNotes(l.item(i))
	if !l.hasTallForm {
		pb.UseRightColumn()
	}
	pb.entryLinks(l, i)
	pb.itemPreview(l, i)
}

// itemPreview shows how residents will hear and see an item, and what else there is to know.
func (pb *pageBuilder) itemPreview(l list, i int) {
	if pb.isForTyping {
		return
	}
	if l.sound != nil {
		listen := func() { pb.request(l.sound(view{plan: &pb.draft, lang: pb.editedLang()}, i)) }
		pb.Actions("sound", pb.button("listen", "setup.do_listen", "", listen))
	}
	if l.preview != nil {
		if blocks := l.preview(pb.view(), i); len(blocks) > 0 {
			pb.SmallPrint(phrase.T(cmp.Or(l.previewKey, "setup.looks")))
			pb.AddAll(blocks...)
		}
	}
	if l.notes != nil {
		l.notes(pb, i)
	}
}

func (pb *pageBuilder) tabs() {
	if pb.entry == section.Hours { // the calendar has buttons for its other parts
		return
	}
	for _, p := range partsOf(pb.entry) {
		pb.Tab(partID+p.id, p.name(), p.id == pb.part, pb.isRare(p), func() { pb.show(pb.startOf(p)) })
	}
}

// nestedHeader gives the page of a list within an item its title, its path and the way back.
func (pb *pageBuilder) nestedHeader() {
	p := &pb.Page
	path := pb.nav // a copy, opened deeper only to give the page its path
	names := map[place]phrase.Text{homePlace: partOf(pb.part).name()}
	if pb.entry == section.Hours {
		names[homePlace] = pb.title(homePlace)
	}
	for n, inner := range pb.trail[1:] { // the innermost list comes last, so its name and title stay on the page
		owner, _ := pb.listAt(n)
		p.Name = inner.list
		p.Title = owner.row(&pb.draft, pb.trail[n].i, pb.lang).Text
		names[place(p.Name)] = p.Title
		path.Open(place(p.Name))
	}
	p.Subtitle = phrase.T("setup.field." + p.Name[strings.LastIndex(p.Name, ".")+1:])
	p.Path = path.Complete(page.Page{}, func(at place) phrase.Text { return names[at] }).Path
	p.Keys = []screen.Item{pb.backButton(pb.closeNestedList)}
}

// headerButtons adds the buttons that add items to the lists of the table.
func (pb *pageBuilder) headerButtons(lists []list) {
	if lists[0].importSubject != "" {
		pb.HeaderButton(pb.button(importListID, "setup.do_import_list", "", pb.chooseListFile), "")
	}
	key := addKey
	for _, l := range lists {
		if l.isFixed {
			continue
		}
		add := func() { pb.addItem(l) }
		if l.kind == "department" {
			add = pb.beginDepartment
		}
		pb.HeaderButton(pb.button(addID+l.path, "setup.add."+l.kind, "", add), key)
		key = "" // only the first button has the key
	}
}

// planActions returns what can be done with the whole plan.
func (pb *pageBuilder) planActions() []screen.Item {
	undo := pb.button(undoID, "setup.do_undo", "undo", pb.beginUndo)
	undo.Off = pb.previous.Revision == 0 || pb.hasChanges()
	return []screen.Item{
		undo,
		pb.button(importID, "setup.do_import", "document", pb.chooseOfficeFile),
		pb.button(exportID, "setup.do_export", "save", pb.chooseExportFile),
	}
}

// onlineButton leads to where the web pages get their address.
func (pb *pageBuilder) onlineButton() screen.Item {
	return pb.button("show_online", "frame.online", "", func() { pb.request(section.Open{Entry: section.Online, Item: "address"}) })
}
