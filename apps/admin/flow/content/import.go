package content

import (
	"slices"
	"strconv"
	"strings"

	"okienko/apps/admin/flow/section"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/screen"
	"okienko/office/signage"
)

// An import converts files in the background while the user goes on working. startImport requests
// it, [Progress] messages update the status line, and [Imported] brings the result. Only one import
// runs at a time, and its tag tells its messages from those of an import that was stopped.

// importer brings files and the clipboard's content into the editor.
type importer struct {
	*importerState

	office      *officeView
	out         *outbox
	ids         *idSource
	route       *route
	unsaved     *draftStore
	fileChecker *fileChecker
	editor      *editor
	tables      *tableEditor
	preview     *previewer
}

type importerState struct {
	isPrepared    bool // PrepareImports has been requested
	currentImport importState
	filled        filledField // while askForLines waits for the clipboard
	libraryQuery  string      // the search text on the page of earlier uploads
}

// importState is the import under way, or else, with a zero Tag, what the last import did.
type importState struct {
	Progress
	into    signage.ItemID // the item that was being edited when it began, if any
	rotated signage.File   // the picture that is being rotated, if any

	replaces bool          // the user has asked for a file to replace the item's picture
	last     pictureImport // lets the user undo the last import of pictures
}

func (i importState) isRunning() bool { return i.Tag != 0 }

// awaitsFile reports whether a file is on its way into the edited item.
func (im *importer) awaitsFile() bool {
	return im.currentImport.isRunning() && im.currentImport.into == im.editor.buffer.Item
}

// prepare requests PrepareImports when somebody who may write first opens the section. That is some
// seconds before they can have chosen a file, and a window that is used for other work pays nothing.
func (im *importer) prepare() {
	if !im.isPrepared && im.office.env.NavItem == section.Content && len(im.office.writableUnits()) > 0 {
		im.isPrepared = true
		im.out.request(PrepareImports{})
	}
}

func (im *importer) beginImport(paths []string) { im.startImport(Import{Paths: paths}) }

// startImport requests an import, or says why it cannot begin.
func (im *importer) startImport(request Import) {
	switch paths := request.Paths; {
	case len(paths) == 0: // nothing was chosen
	case len(im.office.writableUnits()) == 0:
		im.route.nav.Warn(phrase.T("editor.line_may_not_write"))
	case im.currentImport.isRunning():
		im.route.nav.Warn(phrase.T("editor.line_importing"))
	case len(paths) > signage.MaxMedia:
		im.route.nav.Warn(phrase.T("editor.line_many_files", "Most", strconv.Itoa(signage.MaxMedia)))
	default:
		request.Tag = im.ids.next()
		im.route.nav.ClearNotice()
		name := paths[0][strings.LastIndexAny(paths[0], `/\`)+1:]
		im.currentImport = importState{
			Progress: Progress{Tag: request.Tag, Name: name},
			rotated:  request.Rotate,
			replaces: request.replaces,
		}
		im.route.remarks = nil
		im.route.encodings = encodingChoice{}
		if im.route.nav.Contains(pageEdit) && !request.isApart {
			im.currentImport.into = im.editor.buffer.Item
		}
		request.Zone = im.office.zone
		request.Lang = im.office.plan.Language
		im.out.request(request)
	}
}

func (im *importer) stopImport() {
	if im.currentImport.isRunning() {
		im.currentImport = importState{}
		im.out.request(StopImport{})
	}
}

func (im *importer) onProgress(p Progress) {
	if p.Tag == im.currentImport.Tag {
		im.currentImport.Progress = p
	}
}

// importProgress shows the import under way. The user may go on writing meanwhile.
func (pb *fileControls) importProgress() {
	switch {
	case !pb.importer.currentImport.isRunning() || !pb.Page.Line.Text.Empty():
	case pb.importer.currentImport.Percent == 0: // a single page or picture has no steps to count
		pb.Page.Line.Text = phrase.T("editor.line_reading", "Name", pb.importer.currentImport.Name)
	default:
		current := pb.importer.currentImport
		pb.Page.Line.Text = phrase.T("editor.line_progress", "Name", current.Name, "Percent", strconv.Itoa(current.Percent))
	}
}

// orStop returns a button that chooses a file, or in its place one that ends the import under way.
func (pb *fileControls) orStop(choose screen.Item) screen.Item {
	if pb.importer.currentImport.isRunning() {
		return pb.button("stop", pb.importer.stopImport)
	}
	return choose
}

// onImported handles the converted files. The item that was being edited gets the pictures, or else
// the first file, if it can take them. Each other file becomes a new item. The last new item stays
// open, unless the user is writing something else by now, or has dropped pictures on a form.
func (im *importer) onImported(done Imported) {
	if done.Tag != im.currentImport.Tag {
		return
	}
	if im.currentImport.rotated != (signage.File{}) {
		im.onRotated(done.Files[0])
		return
	}

	// Each file is taken by opening it in the editor. A user who is writing something else gets
	// that page back afterwards.
	previous := *im.editor.buffer
	nav := im.route.nav
	focus := im.route.focus
	editedField := im.route.editedField
	editsOtherItem := im.editor.buffer.Item != "" && !im.awaitsFile()
	isWriting := editsOtherItem || im.route.current() == pageReturn

	// The target is the item that was being edited when the import began.
	target, isOpen := im.unsaved.unsavedBuffer(im.currentImport.into)
	if im.editor.buffer.Item != "" && im.awaitsFile() {
		target, isOpen = *im.editor.buffer, true
	}

	// The import is over, but takeFile still has to know whether the user asked to replace a picture.
	im.currentImport = importState{replaces: im.currentImport.replaces}

	done.Files = im.attachSubtitles(done.Files, target.Edition.Content)
	kind := target.Edition.Content.Kind
	if kind != signage.Document {
		done.Files = withPagesAsPosters(done.Files)
	}

	remarks := slices.DeleteFunc(slices.Clone(done.Files), func(f ImportedFile) bool { return len(f.Remarks) == 0 })

	// Several pictures normally become one gallery. If the target can hold pictures, they and the
	// pages of all documents become one file instead. That file comes first, since only the first
	// file is offered to the target.
	files := withPicturesJoined(done.Files)
	joins := isOpen && kind.TakesPictures()
	if joins {
		files = withAllPagesFirst(done.Files)
	}

	// touched collects the items that the import has worked on. The final notice names those that
	// are left as unsaved drafts.
	touched := []signage.ItemID{target.Item}
	var last pictureImport
	for i, f := range files {
		isForTarget := i == 0 && isOpen
		joinsPictures := joins && f.hasPictures()
		isTaken := isForTarget && (joinsPictures || target.accepts(f))
		if isTaken {
			im.editor.openEditor(target)
		} else {
			im.editor.beginItem(f.Kind)
			touched = append(touched, im.editor.buffer.Item)
		}

		leftOut := im.takeFile(f)
		if leftOut > 0 {
			remarks = append(remarks, ImportedFile{Remarks: []phrase.Text{galleryFull()}})
		}

		// A gallery that was made of separate picture files may be meant as separate posters.
		// Setting PosterTitles makes the editor ask.
		titles := pictureTitles(done.Files)
		isOfSinglePictures := f.Kind == signage.Gallery && len(titles) == len(f.Media)
		if isOfSinglePictures && (!isTaken || target.mayBePosters()) {
			im.editor.buffer.PosterTitles = titles
			im.editor.markChanged()
		}

		if isTaken {
			// takeFile has changed the target, and has noted in currentImport.last how to undo
			// that.
			target = *im.editor.buffer
			last = im.currentImport.last
		} else if isForTarget && f.hasPictures() {
			remarks = append(remarks, ImportedFile{Remarks: []phrase.Text{phrase.T("editor.pictures_apart")}})
		}
	}

	im.currentImport = importState{last: last}
	if isWriting {
		*im.editor.buffer = previous
		im.route.nav = nav
		im.route.focus = focus
		im.route.editedField = editedField
	} else if isOpen && im.editor.buffer.Item != target.Item && slices.ContainsFunc(files, ImportedFile.hasPictures) {
		im.editor.openEditor(target)
	}

	im.route.remarks = remarks
	im.route.encodings = encodingChoiceFor(done.Files, len(files), isWriting)
	im.route.nav.Inform(im.editor.waitingText(touched))
}

func galleryFull() phrase.Text {
	return phrase.T("editor.left_out", "Most", strconv.Itoa(signage.MaxMedia))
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

// takeFile puts a file into the edited item, and returns how many of its pictures did not fit.
func (im *importer) takeFile(f ImportedFile) (leftOut int) {
	hasOnlySubtitles := im.takeSubtitles(f)
	if hasOnlySubtitles {
		return 0
	}

	c := &im.editor.buffer.Edition.Content
	oldTable := c.Data.Table
	imported := pictureImport{before: im.editor.buffer.clone(), pictures: f.Media}

	// A file goes into the item in one of three ways. The item's kind can show it as it is (fits),
	// or the item takes the file's pictures beside its own (joinsPictures), or else the item
	// changes to the file's kind.
	becomesTable := f.Kind == signage.Table && !fits(c.Kind, f)
	joinsPictures := f.hasPictures() && c.Kind.TakesPictures()
	if !fits(c.Kind, f) && !joinsPictures { // the edited item becomes what the file is
		c.Kind = f.Kind
		c.Untitled = c.Untitled && isPictorial(f.Kind)
		c.Closes = false
		c.Cropped = false
	}

	if c.Kind.TakesPictures() && f.hasPictures() {
		// replaces is the user's wish for the import that has just finished. If an import is still
		// running, this file came from elsewhere, such as the library, and the wish is not about it.
		askedToReplace := im.currentImport.replaces && !im.currentImport.isRunning()
		imported.replaces = askedToReplace || isCorrectedBy(c, f)
		leftOut = imported.place(im.editor.buffer)
	} else {
		im.editor.buffer.HasNewFile = len(oldTable.Rows) > 0
		im.editor.buffer.fill(f)
	}

	if becomesTable && im.editor.buffer.HasDefaultStyle {
		c.Style = im.office.firstStyle(*c, im.editor.buffer.Unit)
	}

	im.tables.takeTable(f, oldTable)
	im.fileChecker.markPresent(signage.Content{Media: f.Media}.Files())

	im.nameAfterFile(f, &imported)

	// Pictures that were placed can be taken back, unless they have changed the edited item's kind.
	if imported.result != nil && c.Kind == imported.before.Edition.Content.Kind {
		im.currentImport.last = imported
		if im.preview.item == im.editor.buffer.Item { // a further page would go unseen
			all, _ := im.preview.slides(im.editor.buffer.item())
			im.preview.slide = slideWithFile(all, f.Media[0].File)
		}
	}

	delete(im.editor.buffer.Typed, contactLines)

	// The page of an open row, such as a picture or a contact, is closed if the file has replaced
	// the rows. A map keeps its marks.
	replacesRows := (imported.replaces || !c.Kind.TakesPictures()) && c.Kind != signage.Map
	if im.editor.buffer.List != "" && replacesRows {
		im.editor.closeRow()
	}
	im.editor.markChanged()
	return leftOut
}

// nameAfterFile gives an item without a title the title of the file that it has just taken, and
// notes that in imported. Notices, outages and programmes need a title that the user has written.
func (im *importer) nameAfterFile(f ImportedFile, imported *pictureImport) {
	c := &im.editor.buffer.Edition.Content
	staysNotice := c.Kind == signage.Notice && (len(f.Media) == 1 || !imported.before.mayBePosters())
	needsOwnTitle := c.Kind == signage.Outage || c.Kind == signage.Events || staysNotice
	hasTitle := c.MainTitle() != "" || im.editor.buffer.Typed["title"].Text != ""
	if hasTitle || needsOwnTitle {
		return
	}

	if c.Kind == signage.Contacts { // programs name such files, as in contacts.vcf
		f.Title = kindTitle(c)
	}
	setText(im.editor.mainText(&c.Title), f.Title, signage.MaxTitle)
	delete(im.editor.buffer.Typed, "title")
	im.editor.hideFileTitle()
	imported.title = c.MainTitle()
}

// importRemarks shows what the last import has refused or left out.
func (pb *fileControls) importRemarks() {
	const maxShown = 3
	pb.UseColumn(&pb.Page.Top)
	pb.encodingQuestion()
	pb.encodingCorrection()
	for i, f := range pb.route.remarks {
		if i == maxShown-1 && len(pb.route.remarks) > maxShown {
			pb.Warning(phrase.T("editor.more_remarks", "More", strconv.Itoa(len(pb.route.remarks)-i)))
			return
		}

		text := i18n.LocalizeAll(pb.office.env.Lang, f.Remarks)
		if !strings.Contains(text, f.Name) {
			text = f.Name + ": " + text
		}
		pb.Warning(phrase.Literal(text))
	}
}

// withPicturesJoined returns the files that were read, with all pictures as one gallery if there
// are several.
func withPicturesJoined(files []ImportedFile) (all []ImportedFile) {
	gallery := -1 // the index of the first picture, which the others join
	for _, f := range files {
		switch {
		case f.Kind == "": // it was refused, or has only subtitles
		case f.Kind == signage.Picture && gallery >= 0:
			all[gallery] = all[gallery].with(f)
		case f.Kind == signage.Picture:
			gallery = len(all)
			all = append(all, f)
		default:
			all = append(all, f)
		}
	}
	return all
}

// withAllPagesFirst returns the files that were read, beginning with all pictures and documents as one.
func withAllPagesFirst(files []ImportedFile) (all []ImportedFile) {
	for _, f := range files {
		switch {
		case f.Kind == "": // it was refused, or has only subtitles
		case !f.hasPictures():
			all = append(all, f)
		case len(all) > 0 && all[0].hasPictures():
			all[0] = all[0].with(f)
		default:
			all = slices.Insert(all, 0, f)
		}
	}
	return all
}

// with returns the pictures of two files as a gallery.
func (f ImportedFile) with(next ImportedFile) ImportedFile {
	had := signage.Content{Media: f.Media}.Files()
	f.Kind = signage.Gallery
	f.Media = slices.Concat(f.Media, withoutFiles(next.Media, had))
	return f
}

// fits reports whether a kind can show a file as it is.
func fits(k signage.Kind, f ImportedFile) bool {
	switch k {
	case signage.Notice, signage.Picture, signage.Map:
		return f.hasPictures() && (len(f.Media) == 1 || k == signage.Map)
	case signage.Gallery:
		return f.hasPictures()
	case signage.Chart:
		return f.Kind == signage.Table
	}
	return k == f.Kind
}

// accepts reports whether a file can go into the edited item without anything being lost.
func (w EditBuffer) accepts(f ImportedFile) bool {
	c := &w.Edition.Content
	replacesPoster := c.Kind == signage.Document && len(c.Media) == 1 && f.Kind == signage.Picture
	return fits(c.Kind, f) || replacesPoster || w.isPlain()
}

// isPlain reports whether the edited item has only text, which every kind can show.
func (w EditBuffer) isPlain() bool {
	c := &w.Edition.Content
	if c.Kind != signage.Notice && c.Kind != signage.Picture && c.Kind != signage.Document {
		return false
	}
	hasDate := c.At+c.Until != 0 || c.Timing.AsTyped != "" || w.Typed["at"].Text != ""
	hasPlace := c.Place != "" || w.Typed["place"].Text != ""
	return len(c.Media) == 0 && !hasDate && !hasPlace
}

// fill replaces the edited item's map, film or data with the file's.
func (w *EditBuffer) fill(f ImportedFile) {
	if w.Edition.Content.Kind == signage.Map {
		f.Media = f.Media[:1]
	}
	w.setPictures(f.Media)
	w.Edition.Content.Data = f.Data
}
