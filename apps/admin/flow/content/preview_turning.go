package content

import (
	"slices"

	"okienko/office/signage"
)

// An item may have several slides: pages, pictures and translations. The preview enlarges one of them,
// whose index is in preview.slide. The user can choose it, and this file also turns the preview to
// whatever she is working on, such as the translation that she is typing.

// slides returns an item's slides on the shape of screen that needs the most, and the index of the
// slide to show.
func (pv *previewer) slides(item signage.Item) (all []signage.Slide, shown int) {
	all = pv.allPages(item).Slides
	return all, pv.shownAmong(item, all)
}

// shownAmong returns the index of the slide to show, of all an item's slides.
func (pv *previewer) shownAmong(item signage.Item, all []signage.Slide) int {
	// While a row of a list is open, and each row has a slide, the preview shows that row's slide.
	shown := pv.slide
	slidePerRow := []signage.Kind{signage.News, signage.Warnings}
	if pv.route.current() == pageRow && (pv.editor.buffer.List == mediaList || slices.Contains(slidePerRow, item.Edition().Content.Kind)) {
		shown = pv.editor.buffer.Row
	}

	// On these pages, shown is so far the index of a picture. Slides with descriptions may come
	// between the pictures, so the picture's slide is looked up by its file.
	c := &item.Edition().Content
	countsPictures := pv.route.current() == pageRow || pv.route.current() == pageErase
	if countsPictures && c.Kind.TakesPictures() && shown < len(c.Media) {
		shown = slideWithFile(all, c.Media[shown].File)
	}
	return min(shown, len(all)-1)
}

// showTab opens a tab of the editor, and turns the preview to the variant that the tab edits.
func (pv *previewer) showTab(tab editorTab) {
	pv.editor.buffer.Tab = tab
	pv.route.open(pageEdit)
	pv.showVariant()
}

// showVariant turns the preview to the variant that is being written.
func (pv *previewer) showVariant() {
	wanted := pv.editor.mainVariant()
	if pv.editor.buffer.Tab == languageTab {
		wanted = pv.editor.translation()
	}
	all, shown := pv.slides(pv.editor.buffer.item())
	if all[shown].Variant != wanted {
		pv.slide = max(0, slices.IndexFunc(all, func(s signage.Slide) bool { return s.Variant == wanted }))
	}
}

// showRow turns the preview to a row of a programme.
func (pv *previewer) showRow(a signage.Announcement) {
	all, _ := pv.slides(a.Item)
	pv.slide = slideWith(all, a.Row)
	pv.redraw(a.Item)
}

// showFile turns the preview to a picture of an item, if that item is the one that it shows.
func (pv *previewer) showFile(item signage.Item, f signage.File) {
	if pv.item == item.ID {
		pv.slide = slideWithFile(pv.allPages(item).Slides, f)
	}
}

// showWaitingPicture turns the preview to the first picture that awaits the user, if the words are
// published already.
func (pv *previewer) showWaitingPicture(item signage.Item) {
	files := pv.office.picturesAwaitingUser(item)
	if len(files) == 0 {
		return
	}

	all, _ := pv.slides(item)
	waits := func(s signage.Slide) bool {
		return len(s.Content.Media) > 0 && slices.Contains(files, s.Content.Media[0].File)
	}
	pv.slide = max(0, slices.IndexFunc(all, waits))
	pv.turnedFor = item.Ref()
}
