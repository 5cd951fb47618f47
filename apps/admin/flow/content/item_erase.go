package content

import (
	"slices"
	"strconv"

	"okienko/apps/admin/flow/screenform"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/signage"
)

// Deleting an item can be undone, but erasing removes it and its files for good. That is needed
// when a consent is withdrawn, such as a parent's consent to show a child's drawing, or when
// something confidential was published by mistake.

func (il *itemList) askToErase() {
	il.filesToErase = nil
	il.route.open(pageErase)
}

// eraseButton returns the button that leads to erasing a withdrawn or deleted item, if the user can
// do that.
func (pb *itemPages) eraseButton(item signage.Item) []screen.Item {
	if !isErasableWithoutConsent(item) || pb.office.env.Forbids(signage.EndConsent{Item: item.ID}) != nil {
		return nil
	}
	return []screen.Item{pb.Button("erase_deleted", phrase.T("editor.do.erase_item"), pb.list.askToErase)}
}

// isErasableWithoutConsent reports whether an item is withdrawn or deleted, and has nothing that is
// shown by a consent, such as a parent's. Erasing such an item leaves other items alone, whereas
// files under consent are erased from them too.
func isErasableWithoutConsent(item signage.Item) bool {
	_, hasErasablePhase := item.Phase.ErasableFrom()
	// FilesUnderConsent also covers the editions kept for undo. It is a method of the state, hence
	// a state of one item.
	alone := signage.State{Items: []signage.Item{item}}
	return hasErasablePhase && !isUnderConsent(item) && len(alone.FilesUnderConsent()) == 0
}

func eraseWarning(item signage.Item) phrase.Text {
	if isErasableWithoutConsent(item) {
		return phrase.T("editor.erase_deleted_warning")
	}
	return phrase.T("editor.erase_warning")
}

// withAllConsentFiles returns a copy of an item, for display only. Its Draft gathers the pictures
// under consent from the real draft and from every published edition, so that the user can pick any
// of them for erasing.
func withAllConsentFiles(item signage.Item) signage.Item {
	all := *item.Edition()
	all.Content.Media = nil
	for _, e := range append([]*signage.Edition{item.Draft}, item.Published()...) {
		if e == nil || e.Consent.Until == 0 { // there is no draft, or this edition needs no consent
			continue
		}
		for _, m := range e.Content.Media {
			if !slices.Contains(all.Content.Files(), m.File) {
				all.Content.Media = append(all.Content.Media, m)
			}
		}
	}
	item.Draft = &all
	return item
}

// erasePage erases an item, or only the pictures that are ticked.
func (pb *itemPages) erasePage() {
	item := withAllConsentFiles(pb.list.item())
	content := item.Draft.Content
	pb.Page.Focus = "back"
	pb.Heading(titleOf(item.Edition()))
	pb.FooterButton(pb.Back(pb.route.back), page.BackKey)

	if len(pb.list.filesToErase) == 0 {
		pb.Warning(eraseWarning(pb.list.item()))
		pb.FooterButton(builder.Danger(pb.button("erase", func() {
			pb.sender.send(signage.EndConsent{Item: item.ID}, item.Ref(), phrase.T("editor.line_erased"))
		})), "")
	} else {
		pb.Warning(phrase.T("editor.erase_works_warning"))
		pb.FooterButton(builder.Danger(pb.Button("erase_works", phrase.Plural("editor.erase_works", len(pb.list.filesToErase)), func() {
			pb.sender.send(signage.EndConsent{Item: item.ID, Files: pb.list.filesToErase}, item.Ref(), phrase.T("editor.line_works_erased"))
		})), "")
	}

	if canLosePictures(content) {
		pb.eraseList(content)
		pb.UseRightColumn()
		pb.SmallPrint(phrase.T("editor.erase_which"))
		pb.Add(page.Block{Kind: page.Photo, ID: "preview", Text: titleOf(item.Edition()), Image: pb.preview.previewImage()})
	}
}

// eraseList lets the user tick pictures. The preview shows the picture that was picked last.
func (pb *itemPages) eraseList(c signage.Content) {
	var rows []page.Row
	for i, m := range c.Media {
		row := mediaRow(c, i)
		row.ID = strconv.Itoa(i)
		row.On = slices.Contains(pb.list.filesToErase, m.File)
		rows = append(rows, pb.thumbs.withPicture(row, pictureOf(m.File, pb.list.chosen)))
	}
	pb.Rows(page.Block{Kind: page.Thumbs, ID: "works", Rows: rows}, func(i int) {
		pb.preview.slide = i
		pb.list.filesToErase = screenform.Toggled(pb.list.filesToErase, c.Media[pb.preview.slide].File)
	}).MultiSelect = true
}

// canLosePictures reports whether something is left of some content when one of its pictures is
// erased: other pictures, or words that can stand alone.
func canLosePictures(c signage.Content) bool {
	return c.Kind.TakesPictures() && (len(c.Media) > 1 || len(c.Media) == 1 && c.StandsWithoutPictures())
}
