package signage

import "unicode/utf8"

// TakesPictures reports whether a kind shows a text, a date, a place and any number of pictures.
func (k Kind) TakesPictures() bool { return k == Notice || k == Outage || k == Picture || k.HasPages() }

// StandsWithoutPictures reports whether something is left to show once all the pictures are erased.
func (c Content) StandsWithoutPictures() bool {
	if c.Kind == Notice || c.Kind == Outage {
		return true
	}
	return c.Kind.TakesPictures() && c.Text.Own(c.Main()) != ""
}

// messagePages returns the pages with the text of a notice or an outage, followed by a page for
// each picture that does not appear beside the text.
func (s Slide) messagePages(q Query) []Slide {
	content := s.Content
	// withWords counts the pictures that share a page with the words: one or none.
	withWords := 0
	if content.Kind == Notice && len(content.Media) > 0 && content.Media[0].Caption.In(s.Variant) == "" { // a caption needs a page
		withWords = 1
	}

	words := s
	words.Content.Media = content.Media[:withWords]
	pages := q.Pager(words, q.Screen, q.Zone)
	if len(content.Media) > 1 && pages[0].Content.Kind == Picture {
		// The pager has given the first picture a page of its own. Make it look like the pages of the other pictures.
		pages[0] = s.picturePage(0)
	}

	for n := withWords; n < len(content.Media); n++ {
		if q.Has == nil || q.Has(content.Media[n].File) { // an outage's words do not wait for its files
			pages = append(pages, s.picturePage(n))
		}
	}
	return pages
}

// picturePages returns a page for each picture of a poster, a gallery or a document. A text that is too long for a
// label follows the first picture, as a notice.
func (s Slide) picturePages(q Query) []Slide {
	var text []Slide
	if utf8.RuneCountInString(s.Content.Text.In(s.Variant)) > MaxText {
		words := s
		words.Content.Kind = Notice
		words.Content.Media = nil
		text = q.Pager(words, q.Screen, q.Zone)
		s.Content.Text = Text{}
	}

	first := s
	first.Content.Media = s.Content.Media[:min(1, len(s.Content.Media))]
	pages := append([]Slide{first}, text...)
	for n := 1; n < len(s.Content.Media); n++ {
		if s.Content.Kind.HasPages() {
			pages = append(pages, s.Cut(n, n+1))
		} else {
			pages = append(pages, s.picturePage(n))
		}
	}
	return pages
}

// picturePage returns one picture with the item's title and date, since a passer-by may see no other page.
func (s Slide) picturePage(n int) Slide {
	c := &s.Content
	c.Media = c.Media[n : n+1]
	c.Text = Text{}
	c.Streets = ""
	c.Cropped = c.Cropped && n == 0 // cropping was chosen for the first picture
	if c.Kind == Notice {
		c.Kind = Picture
	}
	if c.Kind == Outage { // its map says where, and needs the room
		c.Place = ""
	}
	return s
}

// withOnlyPictures returns the content with only the kept pictures. Cropping and the photographic
// style were chosen for the first picture, so they are reset if it is not kept.
func (c Content) withOnlyPictures(kept []Media) Content {
	losesFirst := len(c.Media) > 0 && (len(kept) == 0 || kept[0].File != c.Media[0].File)
	if losesFirst {
		c.Cropped = false
		if c.Style == Photographic {
			c.Style = Coloured
		}
	}

	c.Media = kept
	if len(kept) == 0 {
		c.Media = nil
		if c.Kind != Outage { // a poster, gallery or document without pictures could not be published again
			c.Kind = Notice
		}
	}
	return c
}
