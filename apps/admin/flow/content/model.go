package content

import (
	"slices"
	"time"

	"okienko/apps/admin/flow/cancelform"
	"okienko/apps/admin/flow/nav"
	"okienko/apps/admin/flow/section"
	"okienko/apps/admin/flow/sourceform"
	"okienko/internal/status/feed"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/office/plan"
	"okienko/office/signage"
)

// Config is the section's initial configuration.
type Config struct {
	Zone   *time.Location
	Self   string // this machine, which makes the identifiers of new items unique
	Drafts Drafts // unsaved work from the last run

	Templates Templates
}

// Model is the state of the section, with one field for each of its parts. It is a value type.
//
// The main state is the stack of pages in route, which begins with the list of items. From the list
// the user opens the editor, a playlist, the page of the web, or a page that acts on the selected
// item. The editor opens pages for a row, a source or the library, and saving may open a page that
// asks a question first. When the edited item has been saved, or another person signs in, the
// stack returns to the list. Unsaved drafts outlast all of that.
type Model struct {
	office     officeView
	out        outbox
	ids        idState
	route      route
	unsaved    draftState
	fileStatus fileStatus
	monitor    monitorState
	list       listSelection
	sender     senderState
	buffer     EditBuffer // the item that is open in the editor; zero if the editor is closed
	sourceForm sourceform.Form
	preview    preview
	importer   importerState
	saver      saverState
	playlist   playlistState
	thumbs     thumbs
}

// New returns the initial model.
func New(cfg Config) Model {
	return Model{
		office: officeView{
			localTime: localTime{cfg.Zone},
			plan:      &plan.Plan{},
			days:      plan.Days{Plan: &plan.Plan{}},
			templates: cfg.Templates,
			announced: cancelform.Env{Signage: &signage.State{}, Zone: cfg.Zone},
		},
		ids:     idState{self: cfg.Self},
		route:   route{nav: nav.New[pageID, job]("content", pageList)},
		unsaved: draftState{drafts: cfg.Drafts},
		list:    listSelection{unit: plan.AnyUnit, shownGroup: allGroups},
	}
}

// AtHome reports whether the list of items is shown.
func (m Model) AtHome() bool { return m.route.current() == pageList }

// Page describes what the section shows to a user.
func (m Model) Page(w section.Env) page.Page {
	ps := m.parts()
	ps.setEnv(w)
	return ps.buildPage().Page
}

// Update applies a message, and returns the new model with the side effects to perform.
func Update(m Model, msg Msg, w section.Env) (Model, []Intent) {
	// The parts point into m, so their changes are in the model that is returned.
	ps := m.parts()
	ps.setEnv(w)

	outcome, nextCommand := ps.route.nav.Update(msg)
	ps.out.intents = append(ps.out.intents, nextCommand...)
	if outcome != nil && outcome.Done {
		ps.saver.onSucceeded(outcome.Job)
	}

	switch msg := msg.(type) {
	case feed.Update:
		webUnits := ps.office.signage.WebUnits
		ps.office.onUpdate(msg)
		if msg.State != nil {
			ps.unsaved.convertOld()
		}
		ps.editor.onWebUnitsChanged(webUnits)
	case feed.Tick:
		ps.office.now = msg.Now
		ps.office.announced.Now = msg.Now
		ps.editor.dropErased()
		if ps.office.now.Since(ps.unsaved.persistedAt) >= autosavePeriod {
			ps.unsaved.persist()
		}
		ps.fileChecker.checkFiles()
	case section.Open:
		ps.onOpen(msg.Item)
	case section.OpenPlaylist:
		ps.editor.goHome()
		ps.playlist.openUnderScreens(msg.Screen)
	case page.FocusLost:
		ps.route.editedField = ""
	case page.FileChosen:
		if msg.ID == dialogID || msg.ID == replaceDialogID {
			ps.importer.startImport(Import{Paths: []string{msg.Path}, replaces: msg.ID == replaceDialogID})
		}
	case page.FilesChosen:
		ps.importer.beginImport(msg.Paths)
	case Pasted:
		ps.importer.onPasted(msg)
	case page.PicturesVisible:
		ps.thumbs.setVisible(msg.Pictures)
	case ThumbDrawn:
		ps.thumbs.onThumbDrawn(msg)
	case FilesDropped:
		ps.importer.beginImport(msg.Paths)
	case Progress:
		ps.importer.onProgress(msg)
	case Imported:
		ps.importer.onImported(msg)
	case FilesChecked:
		ps.fileChecker.onFilesChecked(msg)
	case PreviewDrawn:
		ps.preview.onDrawn(msg)
	default:
		if builder.ControlID(msg) != "" {
			*ps.editor.buffer = ps.editor.buffer.clone() // controls write into it

			// A control's message is handled by building the page again and running the control's
			// handler.
			ps.buildPage().Dispatch(msg)
		}
	}

	ps.importer.prepare()
	ps.playlist.sendOrder()
	ps.refresh()
	ps.thumbs.refreshThumbs()
	ps.office.env.Forbids = nil // each call brings its own
	return m.flush()
}

// flush moves the collected intents out of the model.
func (m Model) flush() (Model, []Intent) {
	intents := m.out.intents
	m.out.intents = nil
	return m, intents
}

// SaveDrafts asks to store unsaved work at once, if it has changed since the last request.
func (m Model) SaveDrafts() (Model, []Intent) {
	m.parts().unsaved.persist()
	return m.flush()
}

// WarnSaveFailed tells the user that a [SaveDrafts] has failed, and has the drafts stored again
// later.
func (m Model) WarnSaveFailed() Model {
	m.unsaved.isDirty = true
	m.route.nav.Warn(phrase.T("editor.line_not_kept"))
	return m
}

// AwaitingApproval returns how many items wait for the user's approval, and the message that opens
// the first of them.
func (m Model) AwaitingApproval(w section.Env) (n int, first section.Open) {
	ps := m.parts()

	ps.office.env = w
	// The loop runs backwards, so that the first item is the last to be noted.
	for _, i := range slices.Backward(ps.office.signage.Items) {
		if ps.approval.awaitsUser(i) || ps.office.remarkAwaitsUser(i) {
			n++
			first = section.Open{NavItem: section.Content, Item: itemHit + string(i.ID)}
		}
	}
	return n, first
}
