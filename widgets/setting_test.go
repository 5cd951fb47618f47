package widgets_test

import (
	"image"
	"testing"

	"fyne.io/fyne/v2/test"

	. "okienko/widgets"

	"okienko/test/kit/golden"
)

// setting returns a setting that shows view.
func setting(view SettingView, act func()) *Setting {
	s := NewSetting(act)
	s.Set(view)
	return s
}

// The two states of a switch differ even with the same word and without colour.
func TestTheStateIsShownByShape(t *testing.T) {
	draw := func(on bool) *image.NRGBA {
		view := SettingView{Icon: IconContrast, Label: "Kontrast", State: "x", On: on, Size: 20}
		img := picture(t, "contrast", 240, 80, spot{setting(view, nil), 0, 0, 240, 80})
		for i := 0; i < len(img.Pix); i += 4 { // yellow becomes white
			img.Pix[i+1], img.Pix[i+2] = img.Pix[i], img.Pix[i]
		}
		return img
	}
	if got := golden.Difference(draw(true), draw(false)); got < 0.01 {
		t.Errorf("without colour the states differ in %.2f %% of the picture, want at least 1 %%", got*100)
	}
}

func TestASettingSaysItsState(t *testing.T) {
	test.NewTempApp(t)
	const want = "Kontrast, włączony"
	if got := setting(SettingView{Label: "Kontrast", State: "włączony", Size: 20}, nil).AccessibilityLabel(); got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
