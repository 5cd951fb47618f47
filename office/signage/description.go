package signage

import "slices"

// withDescription adds a film's description after it, as pages of text. On a screen set to high contrast it does the
// same for pictures, because lettering inside a picture cannot be given more contrast.
func withDescription(pages []Slide, q Query) (all []Slide) {
	for i, page := range pages {
		all = append(all, page)
		c := page.Content
		needsDescription := c.Kind == Film || q.Screen.Settings.Contrast
		if len(c.Media) == 0 || !needsDescription {
			continue
		}
		// A picture that stands on several pages is described once, after the last of them.
		isLastPageOfPicture := c.Kind.HasPages() || i == len(pages)-1 || !slices.Equal(pages[i+1].Content.Media, c.Media)
		words := c.Media[0].Description
		if words.In(page.Variant) != "" && isLastPageOfPicture {
			page.Content = Content{Kind: Notice, Title: c.Title, Untitled: c.Untitled, Text: words, Language: c.Language}
			if c.Kind.TakesPictures() && c.Kind != Notice { // the picture's page has the date, so its description has it too
				page.Content.At = c.At
				page.Content.Until = c.Until
				page.Content.Timing = c.Timing
				page.Content.Timing.Ending = c.Ending()
			}
			page.TypeSize, page.FirstRow = 0, 0 // the description is laid out afresh
			all = append(all, page.pages(q)...)
		}
	}
	return all
}
