package content

import (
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
