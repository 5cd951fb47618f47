package widgets_test

import (
	"image"
	"testing"

	"fyne.io/fyne/v2"

	. "okienko/widgets"

	"okienko/test/kit/golden"
)

// serviceTile returns a tile that shows view.
func serviceTile(view ServiceTileView, act func()) *ServiceTile {
	tile := NewServiceTile(act)
	tile.Set(view)
	return tile
}

// Each of the kiosk's controls has a focus ring of at least four pixels all around.
func TestFocusIsSeen(t *testing.T) {
	const least = 2.0 * (160 + 80) * 4 / (200 * 120)

	for name, control := range map[string]func(focused bool) fyne.CanvasObject{
		"tile": func(focused bool) fyne.CanvasObject {
			return serviceTile(ServiceTileView{Label: "A", Size: 24, Focused: focused}, nil)
		},
		"setting": func(focused bool) fyne.CanvasObject {
			return setting(SettingView{Label: "A", Size: 20, Focused: focused}, nil)
		},
		"button": func(focused bool) fyne.CanvasObject {
			return NewButton(ButtonView{Label: "A", Focused: focused}, nil)
		},
	} {
		for palette := range palettes {
			draw := func(focused bool) *image.NRGBA {
				return picture(t, palette, 200, 120, spot{control(focused), 20, 20, 160, 80})
			}
			if got := golden.Difference(draw(true), draw(false)); got < least {
				t.Errorf("%s, %s: the ring covers %.1f %% of the picture, want at least %.1f %%", name, palette, got*100, least*100)
			}
		}
	}
}
