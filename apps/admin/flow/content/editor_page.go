package content

import (
	"okienko/internal/text/phrase"
	"okienko/internal/ui/screen"
	"okienko/office/signage"
)

// The editor's page has notes at the top, the current tab's form on the left, warnings and the preview
// on the right, and the buttons that save the item at the bottom. This file lays those parts out. The
// page is built anew for each message, and each control is added together with what it does.

// editorPages builds the editor's form, and the pages that ask questions before publishing.
type editorPages struct {
	*pageBuilder

	office   *officeView
	out      *outbox
	ids      *idSource
	route    *route
	unsaved  *draftStore
	list     *itemList
	sender   *sender
	editor   *editor
	preview  *previewer
	importer *importer
	saver    *saver
	thumbs   *thumbnailer
	pane     *previewPane
	fields   *formFields
	files    *fileControls
	sources  *sourcePages
	rowPages *rowPages
	table    *tableControls
}

// editorTab is a tab of the editor. Its values are stored in drafts.
type editorTab string

// The editor's tabs.
const (
	contentTab  editorTab = "content"
	languageTab editorTab = "languages" // the content in another variant
	whenTab     editorTab = "when"
	moreTab     editorTab = "more"
)

// editPage builds the editor.
func (pb *editorPages) editPage() {
	w := pb.editor.buffer
	pb.Page.Name += "_" + string(w.Tab)
	pb.Page.Subtitle = phrase.Literal(pb.office.unitName(w.Unit))
	pb.Page.Bar = pb.editor.summary()
	pb.topNotes()
	pb.tabs()

	if w.Tab == contentTab && pb.editor.isBlank() {
		pb.blankForm()
	} else {
		pb.tabForm()
		pb.UseRightColumn()
		pb.sideColumn()
	}
	pb.editButtons()
}

// topNotes adds the notes about what has just happened to the item. Each appears only if it applies.
func (pb *editorPages) topNotes() {
	pb.rowPages.removalOffer()
	pb.conflictNote()
	pb.postersQuestion()
	pb.proposalNote()
	pb.fields.mailCutNote()

	// This note offers to undo the last import, which must not bring back an erased picture.
	if last := &pb.importer.currentImport.last; !pb.office.hasErasedFile(last.before) {
		last.note(pb.Builder, pb.editor.buffer, pb.editor.markChanged)
	}
}

// tabs adds the editor's tabs. The tab of a translation is reached from the title, and counts as the first.
func (pb *editorPages) tabs() {
	current := pb.editor.buffer.Tab
	if current == languageTab {
		current = contentTab
	}

	for _, t := range []editorTab{contentTab, whenTab, moreTab} {
		tab := pb.Button("part_"+string(t), phrase.T("editor.part."+string(t)), func() { pb.preview.showTab(t) })
		tab.Role = screen.Tab
		tab.On = t == current
		pb.Page.Tabs = append(pb.Page.Tabs, tab)
	}
}

func (pb *editorPages) tabForm() {
	switch pb.editor.buffer.Tab {
	case languageTab:
		pb.languageForm()
	case whenTab:
		pb.whenForm()
	case moreTab:
		pb.moreForm()
	default:
		pb.contentForm()
	}
}

// sideColumn adds the warnings and the preview. On the first tab it also has the choice of screens,
// the controls that change how the slide looks, and those for which the form has no room on a laptop.
func (pb *editorPages) sideColumn() {
	w, c := pb.editor.buffer, &pb.editor.buffer.Edition.Content
	pb.promptNote()
	pb.laterStartNote()
	pb.mismatchNote()
	pb.openOfficeNote()
	if w.Tab == contentTab && !hasImportanceInForm(c) {
		pb.importanceChoice()
	}
	pb.urgentReachNote()
	pb.newDateCheckbox()
	if w.Tab == contentTab {
		pb.audienceChoice()
		pb.cropChoice()
	}
	pb.pane.previewColumn(w.item())
	if w.Tab != contentTab {
		return
	}

	if listsPictures(c) && !isPictorial(c.Kind) {
		pb.rowPages.rows(pb.rowPages.media())
	}
	pb.styleChoice()
	if hasCommonForm(c.Kind) {
		pb.soleDescription()
	}
	pb.Page.Keys = append(pb.Page.Keys, pb.files.pasteButton())
}

// summary says where and when the edited item will be shown.
func (ed *editor) summary() phrase.Text {
	e := &ed.buffer.Edition
	when := ed.office.whenText(actualSchedule(ed.buffer.item()))
	if ed.buffer.awaitsEnd() {
		when = phrase.T("editor.lacks.end")
	}
	return ed.office.sentences(ed.office.whereText(e.Audience), when, ed.otherUnitsText())
}

// editButtons adds the editor's footer. Esc leaves the editor and keeps the draft.
func (pb *editorPages) editButtons() {
	_, unsaved := pb.unsaved.unsavedBuffer(pb.editor.buffer.Item)
	pb.OnEscape(func() {
		pb.editor.goHome()
		if unsaved {
			pb.route.nav.Inform(phrase.T("editor.line_kept"))
		}
	})

	if unsaved {
		pb.FooterButton(pb.button("discard", pb.saver.discard), "")
	}
	pb.FooterButton(pb.button("save", func() { pb.saver.save(signage.Draft) }), saveKey)
	pb.publishButton()
}

// publishButton adds the main button, which publishes the item if the user may, or else submits it.
func (pb *editorPages) publishButton() {
	if pb.editor.furthestPhase() == signage.Published {
		pb.PrimaryButton(pb.button("publish", func() { pb.saver.save(signage.Published) }), mainKey)
	} else {
		id := pb.office.saveID(pb.editor.saveCommand(signage.Submitted), "submit")
		pb.PrimaryButton(pb.button(id, func() { pb.saver.save(signage.Submitted) }), mainKey)
	}
}
