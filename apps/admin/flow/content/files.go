package content

import (
	"slices"
	"strings"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/signage"
)

// endingsByKind are those of the files that the dialog offers.
var endingsByKind = map[signage.Kind]string{
	signage.Picture:  ".jpg .jpeg .jfif .png .gif .webp .bmp .tif .tiff .heic .heif .avif .svg",
	signage.Document: ".pdf .doc .docx .odt .rtf .ppt .pptx .pps .ppsx .odp .odg",
	signage.Film:     ".mp4 .m4v .mov .webm .mkv .avi .mpg .mpeg .mts .ogv .flv .wmv",
	signage.Table:    ".csv .tsv .xlsx .xlsm .xls .ods",
	signage.Events:   ".ics",
	signage.Contacts: ".vcf",
}

const dialogID = "content_file"

func (m *Model) browse(what sought) {
	ask := page.ChooseFile{ID: dialogID, Title: what.label(), Several: what.name == "pictures" || what.name == anyFile.name}
	for _, k := range what.kinds {
		ask.Endings = append(ask.Endings, strings.Fields(endingsByKind[k])...)
	}
	m.ask(ask)
}

// IsPicture reports whether a file in a folder belongs in a gallery of it.
func IsPicture(name string) bool {
	return !strings.HasPrefix(name, ".") && slices.ContainsFunc(strings.Fields(endingsByKind[signage.Picture]), func(e string) bool { return strings.HasSuffix(strings.ToLower(name), e) })
}

// sought is what a button for files looks for.
type sought struct {
	name  string
	kinds []signage.Kind
}

func (s sought) label() phrase.Text { return phrase.T("editor.choose." + s.name) }

func seek(name string, kinds ...signage.Kind) sought { return sought{name: name, kinds: kinds} }

var anyFile = seek("any", signage.Kinds()...)

// soughtBy has the kinds that take a file.
var soughtBy = map[signage.Kind]sought{
	signage.Notice:   seek("picture", signage.Picture, signage.Document),
	signage.Picture:  seek("poster", signage.Picture, signage.Document),
	signage.Map:      seek("poster", signage.Picture, signage.Document),
	signage.Gallery:  seek("pictures", signage.Picture, signage.Document),
	signage.Document: seek("document", signage.Document),
	signage.Film:     seek("film", signage.Film),
	signage.Table:    seek("table", signage.Table),
	signage.Chart:    seek("table", signage.Table),
	signage.Events:   seek("events", signage.Events),
	signage.Contacts: seek("contacts", signage.Contacts),
}

func (s *sheet) fileButtons() []screen.Item {
	c := &s.work.Post.Content
	what, takes := soughtBy[c.Kind]
	if !takes {
		return nil
	}
	choose := s.Button("choose_file", what.label(), func() { s.browse(what) })
	choose.Value = otherKey
	buttons := []screen.Item{s.orStop(choose)}
	if c.Kind == signage.Gallery && !s.importing.running() {
		buttons = append(buttons, s.button("choose_folder", func() {
			s.ask(page.ChooseFile{ID: dialogID, Purpose: page.OpenFolder, Title: phrase.T("editor.do.choose_folder")})
		}))
	}
	if slices.Contains(what.kinds, signage.Picture) && !s.importing.running() {
		buttons = append(buttons, s.button("library", s.openLibrary), s.pasteButton())
	}
	if c.Kind == signage.Notice && len(c.Media) > 0 {
		buttons = append(buttons, s.button("remove_picture", func() {
			c.Media = nil
			delete(s.work.Typed, "alt")
			s.changed()
		}))
	}
	if len(c.Media) > 0 && c.Kind != signage.Map && consentPart(c.Kind) != contentPart {
		buttons = append(buttons, s.button("consent", func() { s.point(Position{Part: morePart}, "consent", phrase.Text{}) }))
	}
	return buttons
}
