package content

import (
	"testing"

	"okienko/office/signage"
)

func TestOnlyAPhotographsShapeIsCroppedUnasked(t *testing.T) {
	for name, c := range map[string]struct {
		width, height int
		want          bool
	}{
		"a phone's photograph": {1920, 1440, true}, "a camera's": {1920, 1280, true},
		"an upright poster": {1358, 1920, false}, "a landscape A4": {1920, 1358, false}, "a slide": {1920, 1080, false},
		"a banner": {1200, 628, false}, "a social post": {940, 788, false}, "a logo": {600, 400, false},
	} {
		if got := startsCropped(&signage.Content{Kind: signage.Notice}, []signage.Media{{Width: c.width, Height: c.height}}); got != c.want {
			t.Errorf("%s: got %t, want %t", name, got, c.want)
		}
	}
}

func TestOnlyAPhotographMovesUnderTheWords(t *testing.T) {
	for height, want := range map[int]signage.Style{1000: signage.Photographic, 2260: signage.Coloured} {
		c := signage.Content{Style: signage.Photographic, Media: []signage.Media{{File: signage.File{Sum: "a"}}, {Width: 1600, Height: height}}}
		rearrange(&c, c.Media[1:])
		if c.Style != want {
			t.Errorf("at a height of %d: got %q, want %q", height, c.Style, want)
		}
	}
}
