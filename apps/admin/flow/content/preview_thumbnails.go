package content

import (
	"image"
	"maps"
	"reflect"
	"slices"
	"strings"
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

// The prefixes of pictures' names, and what follows each.
const (
	itemPicture    = "item:"    // its ID
	unsavedPicture = "unsaved:" // its ID
	turnPicture    = "turn:"    // an ID in the playlist that is shown
	pagePicture    = "page:"    // its index among the pages of the preview, a colon, and its item's ID
	stylePicture   = "style:"   // a style for the edited item
	kindPicture    = "kind:"    // the kind
	filePicture    = "file:"    // its sum, a colon, and its item's ID, or nothing for the edited item
)

func pictureOf(f signage.File, in signage.ItemID) string {
	return filePicture + f.Sum + ":" + string(in)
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
		current := t.known[name]
		inSight := i < len(t.visible)
		want, exists := th.specOf(name)
		want.Tag = current.spec.Tag // so that the comparison ignores the tag

		// A picture that could not be drawn is tried again after a minute.
		failed := current.drawn != 0 && current.image == nil && th.office.now.Since(current.drawn) >= time.Minute
		stale := failed || !reflect.DeepEqual(want, current.spec)
		if !exists {
			continue
		}
		if stale && !inSight {
			continue
		}

		if stale {
			// The old image stays until the new one is drawn, unless it shows another item or other
			// files.
			if want.Item.ID != current.spec.Item.ID || !slices.Equal(want.files(), current.spec.files()) {
				current.image = nil
			}
			t.tags++
			want.Tag = t.tags
			current.spec = want
			current.drawn = 0
		}

		known[name] = current
		if inSight && current.drawn == 0 {
			request.Specs = append(request.Specs, want)
			awaited = append(awaited, want.Tag)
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

// specOf returns what the picture with a name shows now. It returns false if its subject is gone.
func (th *thumbnailer) specOf(name string) (spec ThumbSpec, exists bool) {
	prefix, id, _ := strings.Cut(name, ":")
	spec = ThumbSpec{
		Side:   tileSide,
		Days:   th.office.days,
		Zone:   th.office.zone,
		Now:    queue.At(th.office.now.Time().Truncate(thumbLifetime)),
		Screen: defaultScreen(""),
	}

	var item signage.Item
	switch prefix + ":" {
	case kindPicture:
		spec.Sample = signage.Kind(id)
		return spec, true
	case filePicture:
		return th.fileSpec(id)
	case pagePicture:
		return th.preview.pageSpec(id)
	case stylePicture:
		item = th.editor.buffer.item()
		exists = th.editor.buffer.Item != ""
		item.Draft.Content.Style = signage.Style(id) // the item has a copy of the edited item's edition
		spec.Side = listSide
	case unsavedPicture:
		w, found := th.unsaved.unsavedBuffer(signage.ItemID(id))
		item, exists = w.item(), found
		spec.Side = listSide
	case itemPicture:
		item, exists = th.office.signage.Item(signage.ItemID(id))
		spec.Side = listSide
	case turnPicture:
		spec.Screen, _ = th.office.signage.Screen(th.playlist.round.key.screen)
		item, _ = th.office.signage.Item(signage.ItemID(id))
		if code := th.playlist.round.webCode; code.ID == signage.ItemID(id) {
			item = code
		}
		item.Version = signage.Version{Live: item.On(spec.Screen).Live}
		// These do not affect the picture, and each change of them would have it drawn again.
		spec.Screen.Order = nil
		spec.Screen.Batch = ""
		exists = item.Live != nil
	}
	if !exists {
		return ThumbSpec{}, false
	}

	// An item that is over or yet to begin is drawn as of its own time, and a later playlist as of
	// its moment.
	if at := th.office.previewTime(item); at != th.office.minute() {
		spec.Now = at
	}
	if asked := th.playlist.round.key.from; prefix+":" == turnPicture && asked > th.office.minute() {
		spec.Now = asked
	}

	stored, _ := th.office.signage.Item(item.ID)
	spec.Item = signage.Item{
		ID:      item.ID,
		Unit:    item.Unit,
		Version: signage.Version{Draft: item.Edition(), Cancelled: stored.Cancelled},
	}
	spec.Source, _ = th.office.signage.Source(item.Edition().Content.Source)
	return spec, true
}

func (th *thumbnailer) fileSpec(name string) (ThumbSpec, bool) {
	sum, id, _ := strings.Cut(name, ":")
	for _, f := range th.editor.filesOf(signage.ItemID(id)) {
		if f.Sum == sum {
			return ThumbSpec{Side: tileSide, File: f}, true
		}
	}
	return ThumbSpec{}, false
}

// filesOf returns the files of an item's editions. An empty ID means the edited item.
func (it editedItem) filesOf(id signage.ItemID) []signage.File {
	if id == "" {
		return it.buffer.Edition.Content.Files()
	}
	item, _ := it.office.signage.Item(id)
	return (&signage.State{Items: []signage.Item{item}}).Files()
}
