package content

import (
	"okienko/apps/admin/flow/photo"
	"okienko/internal/text/phrase"
	"okienko/office/signage"
)

// A notice's picture is either shown whole, or cropped to fill its area. Cropping suits a
// photograph, but would cut the text off a poster, so the default is guessed from the picture's
// shape.

// startsCropped reports whether a picture that is put into content is cropped by default. A picture
// that replaces an uncropped one is not.
func startsCropped(c *signage.Content, pictures []signage.Media) bool {
	switch {
	case c.Kind != signage.Notice || len(pictures) != 1:
		return false
	case len(c.Media) == 0:
		return hasPhotoShape(pictures[0])
	}
	// A cropped picture is replaced. Cropping stays for the same file, or for another photograph.
	return c.Cropped && (c.Media[0].File == pictures[0].File || hasPhotoShape(pictures[0]))
}

// rearrange replaces the pictures of content by the same ones in another order, or by fewer.
// Cropping was chosen for the first picture, so another that takes its place is shown whole. The
// style that puts the text on the picture stays only if the new first picture is a photograph.
func rearrange(c *signage.Content, pictures []signage.Media) {
	keepsFirst := len(pictures) > 0 && pictures[0].File == c.Media[0].File
	c.Media = pictures
	if keepsFirst {
		return
	}

	c.Cropped = false
	if c.Style == signage.Photographic && len(c.Media) > 0 && !hasPhotoShape(c.Media[0]) {
		c.Style = signage.Coloured
	}
}

// hasPhotoShape reports whether a picture is large, and shaped like a camera's landscape
// photograph. A sheet of paper, a slide, a banner or a logo is likely to have words up to its
// edges.
func hasPhotoShape(m signage.Media) bool {
	const minWidth = 800 // pixels
	return m.Width >= minWidth && photo.IsUsualRatio(float64(m.Width)/float64(m.Height))
}

// offersCropping reports whether content has a picture beside its words. A picture behind the text
// always fills its area.
func offersCropping(c *signage.Content) bool {
	return c.Kind == signage.Notice && len(c.Media) > 0 && c.Style != signage.Photographic
}

// cropChoice asks whether a notice's picture fills its area.
func (pb *editorPages) cropChoice() {
	c := &pb.editor.buffer.Edition.Content
	if !offersCropping(c) {
		return
	}

	name := func(cropped bool) phrase.Text {
		if cropped {
			return phrase.T("editor.crop.fill")
		}
		return phrase.T("editor.crop.whole")
	}
	options := pb.editor.bufferOptions(c.Cropped, func(on bool) { c.Cropped = on }, name, true, false)
	b := pb.Choice("crop", "editor.field.crop", options)
	b.HalfWidth = true
}
