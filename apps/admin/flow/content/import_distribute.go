package content

import (
	"slices"
	"strconv"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/office/signage"
)

// One import may bring several files. The target is the item that was being edited when the import
// began, if any. It gets all pictures, or else the first file, if it can take them. Each other file
// becomes a new item, except that several pictures make one gallery. This file works that out without
// opening or storing anything; import_result.go does so afterwards.

// filledItem is an item that an import has put a file into.
type filledItem struct {
	buffer EditBuffer
	added  addedFile
}

// distribution is what the files of an import have become.
type distribution struct {
	items       []filledItem   // the target comes first, if it has got a file
	remarks     []ImportedFile // what was refused or left out
	hasPictures bool           // some file has pictures
}

// distribute puts files into the target, which is zero if there is none, and into new items. If
// replaces is true, their pictures replace the target's.
func (ed *editor) distribute(files []ImportedFile, target EditBuffer, replaces bool) (d distribution) {
	kind := target.Edition.Content.Kind
	if kind != signage.Document {
		files = withPagesAsPosters(files)
	}
	d.remarks = slices.DeleteFunc(slices.Clone(files), func(f ImportedFile) bool { return len(f.Remarks) == 0 })
	titles := pictureTitles(files)

	// A target that can hold pictures gets them, and the pages of all documents, as one file.
	joined := withPicturesJoined(files)
	if kind.TakesPictures() {
		joined = withAllPagesFirst(files)
	}
	d.hasPictures = slices.ContainsFunc(joined, ImportedFile.hasPictures)

	for i, f := range joined {
		isOffered := i == 0 && target.Item != ""
		isTaken := isOffered && (kind.TakesPictures() && f.hasPictures() || target.accepts(f))

		var w EditBuffer
		if isTaken {
			w = target.clone()
		} else {
			w = ed.newBuffer(f.Kind)
		}
		added := editedItem{buffer: &w, office: ed.office}.addFile(f, replaces)

		// Separate picture files may be meant as separate posters. PosterTitles makes the form ask.
		isOfSinglePictures := f.Kind == signage.Gallery && len(titles) == len(f.Media)
		if isOfSinglePictures && (!isTaken || target.mayBePosters()) {
			w.PosterTitles = titles
		}
		d.items = append(d.items, filledItem{buffer: w, added: added})

		if added.leftOut > 0 {
			d.addRemark(galleryFull())
		}
		if isOffered && !isTaken && f.hasPictures() {
			d.addRemark(phrase.T("editor.pictures_apart"))
		}
	}
	return d
}

func (d *distribution) addRemark(text phrase.Text) {
	d.remarks = append(d.remarks, ImportedFile{Remarks: []phrase.Text{text}})
}

func galleryFull() phrase.Text {
	return phrase.T("editor.left_out", "Most", strconv.Itoa(signage.MaxMedia))
}

// withPagesAsPosters returns the files with each document of one page turned into a picture.
func withPagesAsPosters(files []ImportedFile) []ImportedFile {
	return builder.Map(files, func(f ImportedFile) ImportedFile {
		if f.Kind == signage.Document && len(f.Media) == 1 {
			f.Kind = signage.Picture
		}
		return f
	})
}

// pictureTitles returns the titles of the pictures among some files, by checksum.
func pictureTitles(files []ImportedFile) map[string]string {
	titles := map[string]string{}
	for _, f := range files {
		if f.Kind == signage.Picture {
			titles[f.Media[0].File.Sum] = f.Title
		}
	}
	return titles
}

// withPicturesJoined returns the files that were read, with all pictures as one gallery if there
// are several.
func withPicturesJoined(files []ImportedFile) (all []ImportedFile) {
	gallery := -1 // the index of the first picture, which the others join
	for _, f := range files {
		switch {
		case f.Kind == "": // it was refused, or has only subtitles
		case f.Kind == signage.Picture && gallery >= 0:
			all[gallery] = all[gallery].with(f)
		case f.Kind == signage.Picture:
			gallery = len(all)
			all = append(all, f)
		default:
			all = append(all, f)
		}
	}
	return all
}

// withAllPagesFirst returns the files that were read, beginning with all pictures and documents as one.
func withAllPagesFirst(files []ImportedFile) (all []ImportedFile) {
	for _, f := range files {
		switch {
		case f.Kind == "": // it was refused, or has only subtitles
		case !f.hasPictures():
			all = append(all, f)
		case len(all) > 0 && all[0].hasPictures():
			all[0] = all[0].with(f)
		default:
			all = slices.Insert(all, 0, f)
		}
	}
	return all
}

// with returns the pictures of two files as a gallery.
func (f ImportedFile) with(next ImportedFile) ImportedFile {
	had := signage.Content{Media: f.Media}.Files()
	f.Kind = signage.Gallery
	f.Media = slices.Concat(f.Media, withoutFiles(next.Media, had))
	return f
}
