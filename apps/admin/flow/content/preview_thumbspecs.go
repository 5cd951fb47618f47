package content

import (
	"strings"

	"okienko/office/queue"
	"okienko/office/signage"
)

// A row refers to its thumbnail by a name, such as "item:" followed by the item's ID. This file turns
// such a name into a [ThumbSpec], which holds all that the picture depends on. A thumbnail is drawn
// again whenever its spec changes, so a spec must leave out whatever does not affect the picture.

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

// specOf returns what the picture with a name shows now. It returns false if its subject is gone.
func (th *thumbnailer) specOf(name string) (ThumbSpec, bool) {
	prefix, id, _ := strings.Cut(name, ":")
	switch prefix + ":" {
	case kindPicture:
		spec := th.baseSpec(tileSide)
		spec.Sample = signage.Kind(id)
		return spec, true
	case filePicture:
		return th.fileSpec(id)
	case pagePicture:
		return th.preview.pageSpec(id)
	case turnPicture:
		return th.turnSpec(signage.ItemID(id))
	case stylePicture:
		if w := *th.editor.buffer; w.Item != "" {
			w.Edition.Content.Style = signage.Style(id)
			return th.itemSpec(w.item(), listSide), true
		}
	case unsavedPicture:
		if w, found := th.unsaved.unsavedBuffer(signage.ItemID(id)); found {
			return th.itemSpec(w.item(), listSide), true
		}
	case itemPicture:
		if item, found := th.office.signage.Item(signage.ItemID(id)); found {
			return th.itemSpec(item, listSide), true
		}
	}
	return ThumbSpec{}, false
}

// baseSpec returns a spec without a subject, for a usual screen at about the present time.
func (th *thumbnailer) baseSpec(side int) ThumbSpec {
	return ThumbSpec{
		Side:   side,
		Days:   th.office.days,
		Zone:   th.office.zone,
		Now:    queue.At(th.office.now.Time().Truncate(thumbLifetime)),
		Screen: defaultScreen(""),
	}
}

// itemSpec returns the thumbnail of an item's newest edition, with the stored item's cancellations.
func (th *thumbnailer) itemSpec(item signage.Item, side int) ThumbSpec {
	spec := th.baseSpec(side)
	if at := th.office.previewTime(item); at != th.office.minute() { // it is over, or yet to begin
		spec.Now = at
	}

	stored, _ := th.office.signage.Item(item.ID)
	spec.Item = signage.Item{ID: item.ID, Unit: item.Unit, Version: signage.Version{Draft: item.Edition(), Cancelled: stored.Cancelled}}
	spec.Source, _ = th.office.signage.Source(item.Edition().Content.Source)
	return spec
}

// turnSpec returns the thumbnail of an item as the playlist's screen has it, at the playlist's moment.
func (th *thumbnailer) turnSpec(id signage.ItemID) (ThumbSpec, bool) {
	r := &th.playlist.round
	screen, _ := th.office.signage.Screen(r.key.screen)
	item, _ := th.office.signage.Item(id)
	if id == r.webCode.ID { // the slide with the web's QR code is no stored item
		item = r.webCode
	}
	item.Version = signage.Version{Live: item.On(screen).Live}
	if item.Live == nil {
		return ThumbSpec{}, false
	}

	spec := th.itemSpec(item, tileSide)
	spec.Screen = screen
	spec.Screen.Order = nil // neither of these affects the picture
	spec.Screen.Batch = ""
	if r.key.from > th.office.minute() {
		spec.Now = r.key.from
	}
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
