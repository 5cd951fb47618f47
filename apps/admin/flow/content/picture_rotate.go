package content

import (
	"okienko/internal/ui/screen"
	"okienko/office/signage"
)

// rotateButton returns the button that rotates a picture clockwise. That is an import which makes a
// new file, so screens need not know about rotation.
func (pb *fileControls) rotateButton(f signage.File) screen.Item {
	return pb.button("turn", func() {
		// No file is read from the path. It only names the picture in the line of progress.
		pb.importer.startImport(Import{Paths: []string{pb.editor.buffer.Edition.Content.MainTitle()}, Rotate: f})
	})
}

// onRotated replaces a picture with its rotated copy, even if the user has left the item meanwhile.
func (im *importer) onRotated(f ImportedFile) {
	w, found := im.unsaved.unsavedBuffer(im.currentImport.into)
	isOpen := im.awaitsFile()
	old := im.currentImport.rotated
	im.currentImport = importState{}

	if len(f.Media) == 0 {
		im.route.remarks = []ImportedFile{f}
		return
	}

	im.fileChecker.markPresent([]signage.File{f.Media[0].File})
	switch {
	case isOpen:
		*im.editor.buffer = im.editor.buffer.withRotated(old, f.Media[0])
		im.editor.markChanged()
	case found:
		im.unsaved.store(im.office.owner, w.withRotated(old, f.Media[0]))
	}
}

// withRotated returns the buffer with a picture replaced by its rotated copy. A map's marks rotate
// with it.
func (w EditBuffer) withRotated(old signage.File, rotated signage.Media) EditBuffer {
	const side = 1000 // of a map, in the units of its marks
	w = w.clone()
	c := &w.Edition.Content
	for i := range c.Media {
		if one := &c.Media[i]; one.File == old {
			one.File = rotated.File
			one.Width = rotated.Width
			one.Height = rotated.Height
			for n, mark := range c.Marks {
				c.Marks[n].X, c.Marks[n].Y = side-mark.Y, mark.X
			}
		}
	}
	return w
}
