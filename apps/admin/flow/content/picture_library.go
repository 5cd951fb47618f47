package content

import (
	"cmp"
	"slices"
	"strings"

	"okienko/internal/text/phrase"
	"okienko/internal/text/textmatch"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/office/signage"
)

// The library is a page on which the user picks a picture that another item already has, instead of
// importing its file again.

// upload is a picture that the office has already.
type upload struct {
	signage.Media
	item signage.Item
}

// uploads returns the pictures that the user may use again, the newest first: all published
// pictures, and the others of the user's own units. A consent covers one use, so pictures under
// consent are left out.
func (im *importer) uploads() (all []upload) {
	skip := map[signage.File]bool{}
	for _, f := range slices.Concat(im.office.signage.FilesUnderConsent(), im.fileChecker.missing) {
		skip[f] = true
	}

	own := im.office.writableUnits()
	for _, item := range slices.Backward(im.office.signage.Items) {
		if !slices.Contains(own, item.Unit) {
			item.Draft = nil // in this copy only, so that Edition returns the published edition
		}
		if item.Edition() == nil || item.Phase == signage.Deleted || item.Edition().Content.Kind == signage.Film {
			continue
		}
		for _, one := range item.Edition().Content.Media {
			if !skip[one.File] {
				all = append(all, upload{one, item})
				skip[one.File] = true
			}
		}
	}
	return all
}

func (im *importer) openLibrary() {
	im.libraryQuery = ""
	im.route.open(pageLibrary)
}

func (pb *fileControls) libraryPage() {
	pb.UseColumn(&pb.Page.Top)
	pb.plainField("sought", &pb.importer.libraryQuery)
	pb.UseColumn(&pb.Page.Left)

	sought := textmatch.Fold(strings.TrimSpace(pb.importer.libraryQuery))
	all := slices.DeleteFunc(pb.importer.uploads(), func(u upload) bool {
		c := &u.item.Edition().Content
		words := c.MainTitle() + " " + u.Caption.Own(c.Main()) + " " + u.Description.Own(c.Main())
		return sought != "" && !strings.Contains(textmatch.Fold(words), sought)
	})

	rows := builder.Map(all, func(u upload) page.Row {
		main := u.item.Edition().Content.Main()
		row := page.Row{ID: u.File.Sum, Text: titleOf(u.item.Edition()), Detail: phrase.Literal(cmp.Or(u.Caption.Own(main), u.Description.Own(main)))}
		return pb.thumbs.withPicture(row, pictureOf(u.File, u.item.ID))
	})
	pb.Rows(page.Block{Kind: page.Thumbs, ID: "uploads", Rows: rows, Empty: phrase.T("editor.no_uploads")}, func(i int) {
		one := all[i]
		pb.route.back()
		if !pb.editor.buffer.Edition.Content.Kind.HasPages() { // only galleries and documents always have a field for a caption
			one.Caption = signage.Text{}
		}

		file := ImportedFile{Kind: signage.Picture, Title: one.item.Edition().Content.MainTitle(), Media: []signage.Media{one.Media}}
		if pb.editor.isBlank() {
			pb.editor.beginItem(signage.Picture)
			pb.importer.takeFile(file)
			pb.editor.keepTitleOpen()
			return
		}
		leftOut := pb.importer.takeFile(file)
		if leftOut > 0 {
			pb.route.nav.Warn(galleryFull())
		}
	})
	pb.FooterButton(pb.Back(pb.route.back), page.BackKey)
}
