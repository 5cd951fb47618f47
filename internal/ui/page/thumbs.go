package page

// A Thumbs block is a grid of its rows' Images, each above its Text and Detail, with End in its corner.
// An image.Uniform is a swatch. A click, Space or Enter sends Picked. If a row is On, and the block is not
// MultiSelect, the arrows send Picked too, and a double click or Enter sends Opened.

// ThumbSize is how large the pictures of a Thumbs block are.
type ThumbSize int

// The sizes.
const (
	RegularThumbs ThumbSize = iota
	SmallThumbs
	PageThumbs // as large as their number allows, in the proportions of the first Image, which must be set
)

// Moved reports that a row of a Movable block was dragged, or moved with Ctrl and an arrow.
type Moved struct {
	ID, Row string
	To      int // its new index
}

// PicturesVisible reports the Picture of each visible row whenever that set changes, so that a flow
// needs to load only their Images. It is not the user's input.
type PicturesVisible struct{ Pictures []string }
