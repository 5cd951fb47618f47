package content

import (
	"slices"
	"strconv"

	"okienko/apps/admin/flow/section"
	"okienko/apps/admin/flow/sourceform"
	"okienko/internal/text/phrase"
	"okienko/office/signage"
)

// The section's [Model] is plain state, divided among parts such as the editor, the importer and the
// previewer. A part is a small struct that points to its own state and to the parts that it uses. This
// file connects them anew for each call, and has the few operations that involve them all.

// parts connects the parts of one copy of the model for the length of one call. A part is given
// only parts that are listed before it, so there are no cycles. Operations that involve all of them
// are methods of this type.
type parts struct {
	office      *officeView
	approval    *approval
	out         *outbox
	ids         *idSource
	route       *route
	unsaved     *draftStore
	fileChecker *fileChecker
	monitor     *monitor
	list        *itemList
	sender      *sender
	editor      *editor
	sourceForm  *sourceform.Form
	preview     *previewer
	importer    *importer
	saver       *saver
	playlist    *playlistPlayer
	thumbs      *thumbnailer
}

// parts returns the parts of m. They point into m, and modify it.
func (m *Model) parts() *parts {
	ps := &parts{office: &m.office, out: &m.out, route: &m.route, sourceForm: &m.sourceForm}
	ps.approval = &approval{office: ps.office}
	ps.ids = &idSource{idState: &m.ids, office: ps.office}
	ps.unsaved = &draftStore{draftState: &m.unsaved, office: ps.office, out: ps.out}
	ps.fileChecker = &fileChecker{fileStatus: &m.fileStatus, office: ps.office, out: ps.out, unsaved: ps.unsaved}
	ps.monitor = &monitor{monitorState: &m.monitor, office: ps.office, fileChecker: ps.fileChecker}

	ps.list = &itemList{
		listSelection: &m.list, office: ps.office, approval: ps.approval, route: ps.route, unsaved: ps.unsaved, monitor: ps.monitor,
	}
	ps.sender = &sender{senderState: &m.sender, office: ps.office, out: ps.out, route: ps.route, unsaved: ps.unsaved}
	ps.editor = &editor{
		editedItem: editedItem{buffer: &m.buffer, office: ps.office}, approval: ps.approval, ids: ps.ids,
		route: ps.route, unsaved: ps.unsaved, list: ps.list,
	}

	ps.preview = &previewer{
		preview: &m.preview, office: ps.office, out: ps.out, route: ps.route, unsaved: ps.unsaved,
		fileChecker: ps.fileChecker, monitor: ps.monitor, list: ps.list, sender: ps.sender, editor: ps.editor,
	}
	ps.importer = &importer{
		importerState: &m.importer, office: ps.office, out: ps.out, ids: ps.ids, route: ps.route,
		unsaved: ps.unsaved, fileChecker: ps.fileChecker, editor: ps.editor, preview: ps.preview,
	}
	ps.saver = &saver{
		saverState: &m.saver, office: ps.office, route: ps.route, unsaved: ps.unsaved, list: ps.list,
		sender: ps.sender, editor: ps.editor, preview: ps.preview, importer: ps.importer,
	}

	ps.playlist = &playlistPlayer{
		playlistState: &m.playlist, office: ps.office, route: ps.route, fileChecker: ps.fileChecker,
		monitor: ps.monitor, list: ps.list, sender: ps.sender, preview: ps.preview,
	}
	ps.thumbs = &thumbnailer{
		thumbs: &m.thumbs, office: ps.office, out: ps.out, unsaved: ps.unsaved, editor: ps.editor,
		preview: ps.preview, playlist: ps.playlist,
	}
	return ps
}

// outbox collects what Update will return.
type outbox struct {
	intents []Intent
}

func (ob *outbox) request(i Intent) { ob.intents = append(ob.intents, i) }

// idSource numbers imports and new items.
type idSource struct {
	*idState

	office *officeView
}

type idState struct {
	self string
	seq  int
}

// newID returns an item ID that is unique in the office: the time, a counter and this machine's ID.
func (is *idSource) newID() signage.ItemID {
	const base = 36
	return signage.ItemID(strconv.FormatInt(int64(is.office.now), base) + "-" + strconv.Itoa(is.next()) + "-" + is.self)
}

// next returns a number that has not been used.
func (is *idSource) next() int {
	is.seq++
	return is.seq
}

// setEnv takes over the window's environment at the start of a call. When another person has signed
// in, the section returns to the list and shows that person's drafts.
func (ps *parts) setEnv(w section.Env) {
	ps.office.env = w
	ps.office.announced.Lang = w.Lang
	if w.User == "" || w.User == ps.office.owner {
		return
	}

	ps.importer.stopImport()
	ps.editor.goHome()
	ps.office.owner = w.User
	ps.unsaved.inheritDrafts()
	ps.list.reset()
	*ps.playlist.playlistState = playlistState{}
	ps.preview.reset()
}

// isPromptOutdated reports whether the open page asks about an item that has changed meanwhile.
// While the user's own command is under way, the change may come from that command.
func (ps *parts) isPromptOutdated() bool {
	switch ps.route.current() {
	case pageCancel:
		return ps.list.cancelForm.IsOutdated(ps.office.announced) && !ps.route.nav.Busy()
	case pageNewDate:
		return !ps.saver.newDate.IsNeeded(ps.office.announced) && !ps.route.nav.Busy()
	case pageEarlier:
		return ps.sender.isCorrectionOutdated()
	case pageUndo:
		return ps.sender.isUndoOutdated()
	}
	return false
}

// refresh runs after each message. It leaves a page whose subject is gone, and updates the results
// that are too costly to compute for each page.
func (ps *parts) refresh() {
	_, known := ps.list.chosenItem()
	needsChosenItem := slices.ContainsFunc([]pageID{pageTheirs, pageReturn, pageErase}, ps.route.nav.Contains)
	if needsChosenItem && !known {
		ps.editor.goHome()
		ps.route.nav.Warn(phrase.T("editor.line_gone"))
	}
	if ps.isPromptOutdated() {
		ps.route.back()
		ps.route.nav.Warn(phrase.T("refusal.item_changed"))
	}

	ps.monitor.findStale()
	ps.monitor.findWebToday()
	ps.playlist.dropStaleTurns()
	ps.preview.forgetErased()

	showsPlaylist := ps.office.env.NavItem == section.Screens && ps.playlist.showsUnderScreens()
	if ps.office.env.NavItem != section.Content && !showsPlaylist { // the rest is needed only while a page of this section is shown
		return
	}

	switch ps.route.current() {
	case pageList:
		ps.list.keepOneChosen()
		ps.monitor.findDue()
	case pagePlaylist:
		ps.playlist.refreshPlaylist()
	}

	if item, shown := ps.preview.previewedItem(); shown {
		ps.monitor.findRivals(item)
		ps.preview.redraw(item)
	}

	row, found := ps.list.chosenRow.find(ps.office.announced, ps.list.chosen)
	if !found {
		ps.list.chosenRow = chosenRow{}
	} else if ps.list.chosenRow.isNew {
		ps.list.chosenRow.isNew = false
		ps.preview.showRow(row)
	}
}
