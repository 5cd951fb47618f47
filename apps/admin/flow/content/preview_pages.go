package content

import (
	"slices"
	"strconv"
	"strings"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/signage"
)

// An item may take several pages, in several languages. Whoever publishes or approves it must see
// them all, so they are shown side by side below the preview, which enlarges the chosen page.

// pageSide is the longer side of a page's thumbnail, in pixels.
const pageSide = 480

// publishedVariants returns the variants that any of an item's screens shows. It returns nil, which
// stands for all variants, if a screen has no restriction or the item goes to the web.
func publishedVariants(item signage.Item, screens []signage.Screen) (all []signage.Variant) {
	showsAll := func(s signage.Screen) bool { return len(s.Settings.Variants) == 0 }
	if len(item.Edition().Audience.Web) > 0 || slices.ContainsFunc(screens, showsAll) {
		return nil
	}

	c := &item.Edition().Content
	isWritten := func(v signage.Variant) bool { return c.Title.Own(v)+c.Text.Own(v) != "" }
	for _, screen := range screens {
		all = append(all, screen.Settings.Variants...)
		if !slices.ContainsFunc(screen.Settings.Variants, isWritten) { // the screen falls back on the main text
			all = append(all, c.Main())
		}
	}
	return all
}

// allPages returns an item's slides on the shape of screen that needs the most.
func (pv *previewer) allPages(item signage.Item) (most ScreenSlides) {
	for _, screen := range pv.shapes(item) {
		if slides := pv.office.slidesOn(item, screen); len(slides) > len(most.Slides) {
			most = ScreenSlides{screen, slides}
		}
	}
	return most
}

// pageThumbs adds a thumbnail for each of an item's pages. shown is the index of the enlarged page.
func (pb *previewPane) pageThumbs(item signage.Item, pages ScreenSlides, shown int) {
	isTranslation := func(s signage.Slide) bool { return s.Variant != pages.Slides[0].Variant }
	hasTranslations := slices.ContainsFunc(pages.Slides, isTranslation)
	blank := orBlank(nil, pages.Screen)

	var rows []page.Row
	for i, slide := range pages.Slides {
		row := page.Row{ID: strconv.Itoa(i), On: i == shown}
		row.Text = phrase.T("editor.page_of", "Page", strconv.Itoa(i+1), "Pages", strconv.Itoa(len(pages.Slides)))
		if hasTranslations {
			row.Detail = variantName(slide.Variant)
		}

		row = pb.thumbs.withPicture(row, pagePicture+row.ID+":"+string(item.ID))
		if row.Image == nil {
			row.Image = blank
		}
		rows = append(rows, row)
	}

	grid := page.Block{
		Kind: page.Thumbs, ID: "pages", Text: runningTime(pages.Slides),
		Rows: rows, Size: page.PageThumbs, FullHeight: true,
	}
	if pb.route.current() == pageEdit && isTooLongToRead(pages.Slides) {
		grid.Text = pb.office.sentences(grid.Text, phrase.T("editor.shorten"))
	}
	pb.Rows(grid, func(i int) {
		pb.preview.slide = i
		pb.route.editedField = "" // while a translation is being typed, redraw turns the preview back to it
	})
}

// runningTime says how many pages there are, and how long they take together.
func runningTime(pages []signage.Slide) phrase.Text {
	return phrase.Plural("editor.running_time", len(pages), "Length", phrase.Stopwatch(signage.Turn{Slides: pages}.Length()))
}

// isTooLongToRead reports whether an item has more pages in one language than a passer-by reads.
// Photographs do not count, nor do the pages of a source, which the editor cannot shorten.
func isTooLongToRead(pages []signage.Slide) bool {
	const maxPages = 2

	counts := map[signage.Variant]int{}
	for _, s := range pages {
		c := &s.Content
		isOnlyPicture := len(c.Media) > 0 && c.Kind != signage.Notice && c.Kind != signage.Document
		if !isOnlyPicture && c.Source == "" {
			counts[s.Variant]++
		}
		if counts[s.Variant] > maxPages {
			return true
		}
	}
	return false
}

// pageSpec returns the thumbnail of a page of the previewed item. name is the page's index, a colon
// and the item's ID. It returns false if the preview has no such page.
func (p *preview) pageSpec(name string) (ThumbSpec, bool) {
	number, id, _ := strings.Cut(name, ":")
	index, err := strconv.Atoi(number)
	if err != nil || signage.ItemID(id) != p.item || index >= len(p.pages.Slides) {
		return ThumbSpec{}, false
	}
	return ThumbSpec{
		Side:   pageSide,
		Slide:  &p.pages.Slides[index],
		Days:   p.requested.Days,
		Zone:   p.requested.Zone,
		Now:    p.requested.Now,
		Screen: p.pages.Screen,
	}, true
}
