package content

import (
	"image"
	"maps"
	"reflect"
	"slices"
	"time"

	"okienko/internal/ui/page"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/office/signage"
)

// thumbnailer keeps the thumbnails in step with what they show. A row refers to its picture by a
// name such as "item:ID", and the view reports which names are visible. After each update,
// refreshThumbs builds a [ThumbSpec] for each name, and asks to draw the specs that have changed.
type thumbnailer struct {
	*thumbs

	office   *officeView
	out      *outbox
	unsaved  *draftStore
	editor   *editor
	preview  *previewer
	playlist *playlistPlayer
}

// DrawThumbs asks for thumbnails. It replaces any request that is still pending. Each result is a
// [ThumbDrawn].
type DrawThumbs struct{ Specs []ThumbSpec }

// ThumbSpec is all that a thumbnail depends on. Exactly one of Item, Slide, File and Sample is set.
type ThumbSpec struct {
	Tag  int
	Side int // the longer side, in pixels

	Item   signage.Item // its first slide is drawn
	Source signage.Source
	Slide  *signage.Slide // one page of an item
	File   signage.File   // a picture as it is
	Sample signage.Kind   // an example of this kind is drawn

	plan.Days
	Zone   *time.Location
	Now    queue.Moment
	Screen signage.Screen
}

func (s ThumbSpec) files() []signage.File {
	if s.Slide != nil {
		return s.Slide.Content.Files()
	}
	if e := s.Item.Edition(); e != nil {
		return e.Content.Files()
	}
	return nil
}

// ThumbDrawn is a result of DrawThumbs.
type ThumbDrawn struct {
	Tag   int
	Image image.Image // nil if a picture is not available
}

const (
	listSide       = 144              // pixels
	tileSide       = 320              // pixels
	maxSpareThumbs = 60               // kept while out of sight: about 30 MB
	thumbLifetime  = 10 * time.Minute // slides depend on the time, so they are drawn again this often
)

// thumbs holds the thumbnails that are visible, and some that were visible recently.
type thumbs struct {
	visible []string
	spare   []string // no longer visible, the newest first
	known   map[string]thumb
	awaited []int // the tags of the specs being drawn
	tags    int   // the last tag given out
}

type thumb struct {
	spec  ThumbSpec
	image image.Image  // may be of an earlier spec, until this one is drawn
	drawn queue.Moment // zero until this spec is drawn
}

// isOutdatedBy reports whether a thumbnail must be drawn again: it should show something else, or it
// could not be drawn a minute ago.
func (t thumb) isOutdatedBy(want ThumbSpec, now queue.Moment) bool {
	want.Tag = t.spec.Tag // so that the comparison ignores the tag
	hasFailed := t.drawn != 0 && t.image == nil && now.Since(t.drawn) >= time.Minute
	return hasFailed || !reflect.DeepEqual(want, t.spec)
}

// awaiting returns the thumbnail while a new spec is drawn. The old image stays until then, unless it
// shows another item or other files.
func (t thumb) awaiting(want ThumbSpec, tag int) thumb {
	want.Tag = tag
	if want.Item.ID == t.spec.Item.ID && slices.Equal(want.files(), t.spec.files()) {
		return thumb{spec: want, image: t.image}
	}
	return thumb{spec: want}
}

// withPicture gives a row a picture.
func (th *thumbnailer) withPicture(row page.Row, name string) page.Row {
	row.Picture, row.Image = name, th.known[name].image
	return row
}

func (t *thumbs) setVisible(names []string) {
	spare := slices.DeleteFunc(slices.Concat(t.visible, t.spare), func(name string) bool { return slices.Contains(names, name) })
	t.visible = names
	t.spare = spare[:min(len(spare), maxSpareThumbs)]
}

func (th *thumbnailer) onThumbDrawn(d ThumbDrawn) {
	for name, t := range th.known {
		if t.spec.Tag == d.Tag {
			th.known = maps.Clone(th.known)
			th.known[name] = thumb{t.spec, d.Image, th.office.now}
		}
	}
	th.awaited = slices.DeleteFunc(slices.Clone(th.awaited), func(tag int) bool { return tag == d.Tag })
}

// refreshThumbs asks for the thumbnails that are missing or out of date. A thumbnail is dropped at
// once with its item or any of its files, so that none outlives a consent.
func (th *thumbnailer) refreshThumbs() {
	t := th.thumbs
	known := make(map[string]thumb, len(t.known))
	var request DrawThumbs
	var awaited []int

	// A thumbnail that is not copied to known is dropped. That happens if its subject is gone, or
	// if it is out of date and not visible, so that only visible thumbnails are ever drawn.
	for i, name := range slices.Concat(t.visible, t.spare) {
		want, exists := th.specOf(name)
		if !exists {
			continue
		}

		current := t.known[name]
		inSight := i < len(t.visible)
		if current.isOutdatedBy(want, th.office.now) {
			if !inSight {
				continue
			}
			t.tags++
			current = current.awaiting(want, t.tags)
		}

		known[name] = current
		if inSight && current.drawn == 0 {
			request.Specs = append(request.Specs, current.spec)
			awaited = append(awaited, current.spec.Tag)
		}
	}

	t.known = known

	// A request replaces the pending one, so it is sent whenever the set of awaited thumbnails
	// changes, even to none.
	if !slices.Equal(awaited, t.awaited) {
		t.awaited = awaited
		th.out.request(request)
	}
}
