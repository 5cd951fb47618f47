package widgets_test

import (
	"image"
	"testing"

	"fyne.io/fyne/v2"

	"okienko/test/kit/golden"
	. "okienko/widgets"
)

// TestStatesDifferWithoutColour checks that in every palette, all states of a widget can be
// distinguished without colour.
func TestStatesDifferWithoutColour(t *testing.T) {
	option := func(v SettingView) fyne.CanvasObject {
		v.Label, v.State, v.Size = "Kontrast", "x", 20
		return setting(v, nil)
	}

	tile := func(v ServiceTileView) fyne.CanvasObject {
		v.Letter, v.Label, v.Detail, v.Size = "B", "Kasa", "x", 24
		return serviceTile(v, nil)
	}

	for _, c := range []struct {
		name   string
		states []fyne.CanvasObject
	}{
		{"switch", []fyne.CanvasObject{option(SettingView{}), option(SettingView{On: true})}},
		{"language", []fyne.CanvasObject{option(SettingView{Radio: true}), option(SettingView{Radio: true, On: true})}},
		{"tile", []fyne.CanvasObject{tile(ServiceTileView{}), tile(ServiceTileView{Off: true}), tile(ServiceTileView{Focused: true})}},
		{"button", []fyne.CanvasObject{
			NewButton(ButtonView{Label: "A"}, nil), NewButton(ButtonView{Label: "A", Off: true}, nil),
			NewButton(ButtonView{Kind: Danger, Label: "A"}, nil), NewButton(ButtonView{Kind: Primary, Label: "A"}, nil),
		}},
		{"call", []fyne.CanvasObject{
			NewNumberFrame(NumberFrameView{Number: "A 027"}), NewNumberFrame(NumberFrameView{Number: "A 027", Lit: true}),
		}},
		{"notice", []fyne.CanvasObject{
			NewNoticeBand(NoticeView{Weight: Info, Text: "A"}), NewNoticeBand(NoticeView{Weight: Warning, Text: "A"}),
			NewNoticeBand(NoticeView{Weight: Alarm, Text: "A"}),
		}},
	} {
		for palette := range palettes {
			var earlier []*image.NRGBA
			for i, state := range c.states {
				a := outlines(t, palette, state)
				for _, b := range earlier {
					if share := golden.Difference(a, b); share < 0.003 {
						t.Errorf("%s, %s: states %v differ only by colour (%.2f %% of the lines)", palette, c.name, i, share*100)
					}
				}
				earlier = append(earlier, a)
			}
		}
	}
}

// outlines returns the light-to-dark edges of a rendered object. Two states must differ in these
// alone.
func outlines(t *testing.T, palette string, o fyne.CanvasObject) *image.NRGBA {
	img := picture(t, palette, 320, 120, spot{o, 16, 16, 288, 88})
	out := image.NewNRGBA(img.Bounds())
	var light [120][320]float64
	for y := range light {
		for x := range light[y] {
			light[y][x] = Luminance(img.NRGBAAt(x, y))
		}
	}

	for y := range 119 {
		for x := range 319 {
			here := light[y][x]
			if dx, dy := here-light[y][x+1], here-light[y+1][x]; dx*dx+dy*dy > 0.01 {
				out.Pix[out.PixOffset(x, y)+3] = 255
			}
		}
	}
	return out
}
