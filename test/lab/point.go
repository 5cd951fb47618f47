package lab

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"image"
	"strings"
)

// TouchText waits for text, such as a button label or list row, to appear on the screen and touches
// it.
func (d *Display) TouchText(ctx context.Context, name, text string) error {
	var where image.Rectangle
	var failed error
	_ = Until(ctx, "", func() bool {
		where, failed = d.where(ctx, name, text)
		return !where.Empty() || failed != nil
	})
	if where.Empty() {
		return errors.Join(fmt.Errorf("waited for %s to show %q, and it shows %q: %w", name, text, d.LastText(), errTimeout), failed)
	}
	middle := where.Min.Add(where.Max).Div(2)
	return d.Touch(ctx, middle.X, middle.Y)
}

// where returns the bounds of text on the screen. They are empty if it was not found or if that
// area changed during OCR.
func (d *Display) where(ctx context.Context, name, text string) (image.Rectangle, error) {
	read, err := d.read(ctx, name)
	if err != nil {
		return image.Rectangle{}, err
	}
	found := cmp.Or(placeOf(read.primary, text), placeOf(read.words, text))
	if found.Empty() {
		return image.Rectangle{}, nil
	}
	now, err := d.look(ctx)
	if err != nil || !alike(read.picture, now.picture, found) {
		return image.Rectangle{}, err
	}
	return found, nil
}

// alike reports whether two images are equal within part.
func alike(a, b *image.RGBA, part image.Rectangle) bool {
	for y := part.Min.Y; y < part.Max.Y; y++ {
		for x := part.Min.X; x < part.Max.X; x++ {
			if a.RGBAAt(x, y) != b.RGBAAt(x, y) {
				return false
			}
		}
	}
	return true
}

// placeOf returns the bounds of the first run of words that matches text.
func placeOf(words []word, text string) image.Rectangle {
	want := normalizeOCR(text)
	for first := range words {
		said, box := "", image.Rectangle{}
		for _, w := range words[first:] {
			said, box = said+normalizeOCR(w.text), box.Union(w.box)
			if said != "" && strings.HasPrefix(said, want) {
				return box
			}
			if said == "" || !strings.HasPrefix(want, said) {
				break
			}
		}
	}
	return image.Rectangle{}
}
