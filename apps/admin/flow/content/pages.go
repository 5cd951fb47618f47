package content

import (
	"cmp"
	"strconv"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
)

// pages are the builders of pages and of their controls. They have no state, and all write on the
// same page.
type pages struct {
	pane     *previewPane
	fields   *formFields
	files    *fileControls
	sources  *sourcePages
	rowPages *rowPages
	table    *tableControls
	form     *editorPages
	items    *itemPages
	home     *listPages
	playlist *playlistPages
}

// pages connects each builder with the parts that it uses and with the page under construction.
func (ps *parts) pages(pb *pageBuilder) (p pages) {
	p.pane = &previewPane{pageBuilder: pb, office: ps.office, route: ps.route, preview: ps.preview, thumbs: ps.thumbs}
	p.fields = &formFields{pageBuilder: pb, office: ps.office, route: ps.route, editor: ps.editor, importer: ps.importer}
	p.files = &fileControls{
		pageBuilder: pb, office: ps.office, out: ps.out, route: ps.route,
		editor: ps.editor, importer: ps.importer, thumbs: ps.thumbs,
	}
	p.sources = &sourcePages{pageBuilder: pb, office: ps.office, ids: ps.ids, route: ps.route, sender: ps.sender, editor: ps.editor, form: ps.sourceForm}

	p.rowPages = &rowPages{
		pageBuilder: pb, office: ps.office, route: ps.route, editor: ps.editor, preview: ps.preview,
		importer: ps.importer, thumbs: ps.thumbs, pane: p.pane, fields: p.fields, files: p.files,
	}
	p.table = &tableControls{
		pageBuilder: pb, office: ps.office, route: ps.route, editor: ps.editor,
		fields: p.fields, sources: p.sources, rowPages: p.rowPages,
	}

	p.form = &editorPages{
		pageBuilder: pb, office: ps.office, out: ps.out, ids: ps.ids, route: ps.route,
		unsaved: ps.unsaved, list: ps.list, sender: ps.sender, editor: ps.editor, preview: ps.preview,
		importer: ps.importer, saver: ps.saver, thumbs: ps.thumbs, pane: p.pane, fields: p.fields,
		files: p.files, sources: p.sources, rowPages: p.rowPages, table: p.table,
	}
	p.items = &itemPages{
		pageBuilder: pb, office: ps.office, approval: ps.approval, out: ps.out, route: ps.route,
		monitor: ps.monitor, list: ps.list, sender: ps.sender, editor: ps.editor, preview: ps.preview,
		playlist: ps.playlist, thumbs: ps.thumbs, pane: p.pane, sources: p.sources,
	}

	p.home = &listPages{
		pageBuilder: pb, office: ps.office, out: ps.out, route: ps.route, monitor: ps.monitor,
		list: ps.list, editor: ps.editor, importer: ps.importer, saver: ps.saver, playlist: ps.playlist,
		thumbs: ps.thumbs, files: p.files, items: p.items,
	}
	p.playlist = &playlistPages{
		pageBuilder: pb, office: ps.office, approval: ps.approval, out: ps.out, route: ps.route, monitor: ps.monitor,
		list: ps.list, sender: ps.sender, editor: ps.editor, preview: ps.preview, saver: ps.saver, playlist: ps.playlist, thumbs: ps.thumbs,
	}
	return p
}

// buildPage builds the page that is shown.
func (ps *parts) buildPage() *pageBuilder {
	// Focus is applied when a page's name changes, which is why the name includes focusCount.
	pb := &pageBuilder{Page: page.Page{Name: "content_" + string(ps.route.current()) + "_" + strconv.Itoa(ps.route.focusCount)}}
	pb.Builder = builder.New(&pb.Page)
	pages := ps.pages(pb)

	if ps.route.current() == pageEdit {
		pages.items.cancelledNote(ps.editor.buffer.Item, "")
	}

	builders := map[pageID]func(){
		pageList:         pages.home.listPage,
		pageTheirs:       pages.items.theirsPage,
		pageReturn:       pages.items.returnPage,
		pageErase:        pages.items.erasePage,
		pageEdit:         pages.form.editPage,
		pageRow:          pages.rowPages.rowPage,
		pageSource:       pages.sources.sourcePage,
		pagePlaylist:     pages.playlist.playlistPage,
		pageLibrary:      pages.files.libraryPage,
		pageTranslations: pages.form.translationsPage,
		pageEnd:          pages.form.endPage,
		pageEarlier:      pages.items.earlierPage,
		pageUndo:         pages.items.undoPage,
		pageCancel:       pages.items.cancelPage,
		pageNewDate:      pages.form.newDatePage,
		pageWeb:          pages.items.webPage,
		pageDescribe:     pages.form.describePage,
		pagePoster:       pages.form.posterPage,
	}
	build := builders[ps.route.current()]
	build()

	pb.Page.Focus = cmp.Or(ps.route.focus, pb.Page.Focus)
	pb.Page = ps.route.nav.CompletePage(pb.Page, ps.title)
	pages.files.importRemarks()
	pages.files.importProgress()
	pages.items.correctWithdrawalLine()
	return pb
}

// title returns the title of a page.
func (ps *parts) title(p pageID) phrase.Text {
	switch p {
	case pageList:
		return phrase.T("frame.content")
	case pageEdit:
		return kindName(ps.editor.buffer.Edition.Content.Kind)
	case pageCancel:
		return ps.list.cancelForm.Label()
	case pageUndo:
		return phrase.T("editor.do.revert")
	case pageNewDate:
		return phrase.T("calloff.new_date")
	case pageEnd:
		return phrase.T("editor.until_when")
	case pageWeb:
		return phrase.T(webLabel)
	case pageDescribe:
		return phrase.T("onweb.describe.title")
	case pagePoster:
		return phrase.T("editor.poster.title")
	case pageSource:
		return phrase.T("screens.page.source_form")
	case pageRow:
		return phrase.T("editor.row." + ps.editor.buffer.List)
	}

	if p == pageErase && isErasableWithoutConsent(ps.list.item()) {
		return phrase.T("editor.do.erase")
	}
	return phrase.T("editor.page." + string(p))
}
