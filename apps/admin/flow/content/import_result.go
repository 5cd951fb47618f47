package content

import (
	"cmp"
	"slices"

	"okienko/internal/text/phrase"
	"okienko/office/signage"
)

// When an import has converted its files, each goes into an item (import_distribute.go), and every
// such item becomes an unsaved draft. One of them then opens in the editor, and the status line names
// the others. The user may have gone on to write something else meanwhile, and is then not disturbed.

// onImported handles the converted files.
func (im *importer) onImported(done Imported) {
	if done.Tag != im.currentImport.Tag {
		return
	}
	if im.currentImport.rotated != (signage.File{}) {
		im.onRotated(done.Files[0])
		return
	}

	// Files that were chosen for a blank item are treated as if they had been dropped on the list.
	hasContent := slices.ContainsFunc(done.Files, func(f ImportedFile) bool { return f.Kind != "" })
	beginsItem := hasContent && im.awaitsFile() && im.editor.isBlank()
	if beginsItem {
		im.editor.goHome()
	}

	im.placeFiles(done.Files)
	if beginsItem {
		im.editor.keepTitleOpen()
	}
}

// placeFiles ends the import, stores the items that its files have filled, and reports on them.
func (im *importer) placeFiles(files []ImportedFile) {
	ed := im.editor
	target := im.importTarget()
	isWriting := ed.buffer.Item != "" && !im.awaitsFile() || im.route.current() == pageReturn

	files = withSubtitlesAttached(files, target.Edition.Content)
	d := ed.distribute(files, target, im.currentImport.replaces)
	im.currentImport = importState{}
	for _, f := range files {
		im.fileChecker.markPresent(signage.Content{Media: f.Media}.Files())
	}

	touched := []signage.ItemID{target.Item}
	var last filledItem
	for _, filled := range d.items {
		filled.buffer = ed.keep(filled.buffer)
		if filled.buffer.Item == target.Item {
			target = filled.buffer
			im.offerUndo(filled)
		} else {
			touched = append(touched, filled.buffer.Item)
		}
		last = filled
	}

	// The last item opens. But whoever has dropped pictures on a form stays in that form.
	if len(d.items) > 0 && !isWriting {
		if target.Item != "" && target.Item != last.buffer.Item && d.hasPictures {
			last = filledItem{buffer: target}
		}
		ed.openEditor(last.buffer)
		im.route.focus = last.added.focus
	}

	im.route.remarks = d.remarks
	im.route.encodings = encodingChoiceFor(files, len(d.items), isWriting)
	im.route.nav.Inform(ed.waitingText(touched))
}

// importTarget returns the item that was being edited when the import began, or the zero buffer.
func (im *importer) importTarget() EditBuffer {
	if im.awaitsFile() {
		return *im.editor.buffer
	}
	draft, _ := im.unsaved.unsavedBuffer(im.currentImport.into)
	return draft
}

// takeFile puts a file that needs no converting into the open item, such as a picture from the
// library. It returns how many of its pictures did not fit.
func (im *importer) takeFile(f ImportedFile) (leftOut int) {
	added := im.editor.addFile(f, false /* replaces */)
	im.editor.markChanged()
	im.offerUndo(filledItem{buffer: *im.editor.buffer, added: added})
	im.route.focus = cmp.Or(added.focus, im.route.focus)
	return added.leftOut
}

// offerUndo lets the form offer to take back the pictures that an item has just got. It turns the
// preview to them, since a further page would go unseen.
func (im *importer) offerUndo(filled filledItem) {
	undo := filled.added.undo
	if undo.result == nil {
		return
	}
	im.currentImport.last = undo
	im.preview.showFile(filled.buffer.item(), undo.pictures[0].File)
}

// waitingText names the given items that have unsaved drafts and are not open in the editor. It is
// empty if there are none.
func (ed *editor) waitingText(ids []signage.ItemID) phrase.Text {
	var titles []string
	for _, id := range ids {
		if w, waits := ed.unsaved.unsavedBuffer(id); waits && id != ed.buffer.Item {
			titles = append(titles, ed.office.localize(titleOf(&w.Edition)))
		}
	}
	if len(titles) == 0 {
		return phrase.Text{}
	}
	return phrase.T("editor.line_set_aside", "Titles", ed.office.joinFew(titles))
}
