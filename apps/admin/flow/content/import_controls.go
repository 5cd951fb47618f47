package content

import (
	"slices"
	"strings"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/signage"
)

// The editor's forms have buttons that bring in a file: from a dialog, a folder, the clipboard or the
// library of earlier pictures. Which files the dialog offers depends on the item's kind. The chosen
// files come back as a message, and the [importer] converts them.

// fileControls adds the buttons that bring in a file, and reports on the import.
type fileControls struct {
	*pageBuilder

	office   *officeView
	out      *outbox
	route    *route
	editor   *editor
	importer *importer
	thumbs   *thumbnailer
}

// extensionsByKind lists the file name extensions that the dialog offers for each kind.
var extensionsByKind = map[signage.Kind]string{
	signage.Picture:  ".jpg .jpeg .jfif .png .gif .webp .bmp .tif .tiff .heic .heif .avif .svg",
	signage.Document: ".pdf .doc .docx .odt .rtf .ppt .pptx .pps .ppsx .odp .odg",
	signage.Film:     ".mp4 .m4v .mov .webm .mkv .avi .mpg .mpeg .mts .ogv .flv .wmv",
	signage.Table:    ".csv .tsv .xlsx .xlsm .xls .ods",
	signage.Events:   ".ics",
	signage.Contacts: ".vcf",
}

// The dialogs for files.
const (
	dialogID        = "content_file"
	replaceDialogID = "content_other_file" // its file takes the place of the edited item's picture
)

// browse opens the file dialog.
func (im *importer) browse(what fileRequest) {
	several := what.several || what.name == "pictures" || what.name == anyFile.name
	ask := page.ChooseFile{ID: dialogID, Title: what.label(), Several: several}
	if what.replaces {
		ask.ID = replaceDialogID
		ask.Several = false
	}
	for _, k := range what.kinds {
		ask.Endings = append(ask.Endings, strings.Fields(extensionsByKind[k])...)
	}
	im.out.request(ask)
}

// IsPicture reports whether a file name is that of a picture, and not hidden. A gallery that is
// made from a folder takes only such files.
func IsPicture(name string) bool {
	endsWith := func(ending string) bool { return strings.HasSuffix(strings.ToLower(name), ending) }
	return !strings.HasPrefix(name, ".") && slices.ContainsFunc(strings.Fields(extensionsByKind[signage.Picture]), endsWith)
}

// fileRequest describes which files a button asks for.
type fileRequest struct {
	name  string // ends the catalogue key of the button's label
	kinds []signage.Kind

	several  bool // more than one file may be chosen
	replaces bool // the file takes the place of the edited item's picture
}

func (s fileRequest) label() phrase.Text { return phrase.T("editor.choose." + s.name) }

func fileRequestFor(name string, kinds ...signage.Kind) fileRequest {
	return fileRequest{name: name, kinds: kinds}
}

var anyFile = fileRequestFor("any", signage.Kinds()...)

// fileRequestByKind holds the request of each kind that takes a file.
var fileRequestByKind = map[signage.Kind]fileRequest{
	signage.Notice:   fileRequestFor("picture", signage.Picture, signage.Document),
	signage.Outage:   fileRequestFor("poster", signage.Picture, signage.Document),
	signage.Picture:  fileRequestFor("poster", signage.Picture, signage.Document),
	signage.Map:      fileRequestFor("poster", signage.Picture, signage.Document),
	signage.Gallery:  fileRequestFor("pictures", signage.Picture, signage.Document),
	signage.Document: fileRequestFor("document", signage.Document),
	signage.Film:     fileRequestFor("film", signage.Film),
	signage.Table:    fileRequestFor("table", signage.Table),
	signage.Chart:    fileRequestFor("table", signage.Table),
	signage.Events:   fileRequestFor("events", signage.Events),
	signage.Contacts: fileRequestFor("contacts", signage.Contacts),
}

// firstFileButtons returns the buttons that begin a blank item with a file of any kind.
func (pb *fileControls) firstFileButtons() []screen.Item {
	choose := pb.Button("choose_file", anyFile.label(), func() { pb.importer.browse(anyFile) })
	choose.Value = otherKey
	if pb.importer.currentImport.isRunning() {
		pb.Page.Keys = append(pb.Page.Keys, pb.pasteButton())
		return []screen.Item{pb.orStop(choose)}
	}
	return []screen.Item{choose, pb.pasteButton(), pb.folderButton(), pb.button("library", pb.importer.openLibrary)}
}

func (pb *fileControls) folderButton() screen.Item {
	return pb.button("choose_folder", func() {
		pb.out.request(page.ChooseFile{ID: dialogID, Purpose: page.OpenFolder, Title: phrase.T("editor.do.choose_folder")})
	})
}

// fileButtons returns the buttons that bring a file into the edited item and, if it has a single
// picture, that rotate, replace or remove the picture.
func (pb *fileControls) fileButtons() []screen.Item {
	c := &pb.editor.buffer.Edition.Content
	request, takesFile := fileRequestOf(c.Kind)
	if !takesFile {
		return nil
	}

	// A further file joins the picture of a notice or an outage, and the button says so.
	joins := c.Kind.TakesPictures() && !isPictorial(c.Kind) && len(c.Media) > 0
	first := request
	if joins {
		first.name = "pictures"
	}
	choose := pb.Button("choose_file", first.label(), func() { pb.importer.browse(first) })
	choose.Value = otherKey
	buttons := []screen.Item{pb.orStop(choose)}

	if !pb.importer.currentImport.isRunning() {
		if c.Kind == signage.Gallery {
			buttons = append(buttons, pb.folderButton())
		}
		if slices.Contains(request.kinds, signage.Picture) {
			buttons = append(buttons, pb.button("library", pb.importer.openLibrary), pb.pasteButton())
		}
	}

	hasSolePicture := len(c.Media) > 0 && !listsPictures(c) && c.Kind != signage.Film
	if !hasSolePicture {
		return buttons
	}

	buttons = append(buttons, pb.rotateButton(c.Media[0].File))
	if joins {
		request.replaces = true
		buttons = append(buttons, pb.button("replace_picture", func() { pb.importer.browse(request) }))
	}
	if c.Kind.TakesPictures() {
		buttons = append(buttons, pb.button("remove_picture", pb.removePicture))
	}
	return buttons
}

// fileRequestOf returns the files that a kind asks for, or false if it takes none.
func fileRequestOf(k signage.Kind) (fileRequest, bool) {
	request, takesFile := fileRequestByKind[k]
	if k.TakesPictures() {
		request.several = true
		request.kinds = []signage.Kind{signage.Picture, signage.Document}
	}
	return request, takesFile || request.several
}

func (pb *fileControls) removePicture() {
	pb.editor.buffer.setPictures(nil)
	pb.editor.buffer.Edition.Content.Cropped = false
	pb.editor.markChanged()
}
