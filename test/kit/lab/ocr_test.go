package lab

import (
	"image"
	"image/draw"
	"image/png"
	"os"
	"os/exec"
	"testing"
)

func TestTextIsFoundInFramesAndOnDarkBackgrounds(t *testing.T) {
	if _, err := exec.LookPath("tesseract"); err != nil {
		t.Skip(err)
	}
	ocr := &tesseract{dir: t.TempDir()}
	defer ocr.stop()
	for _, c := range []struct{ file, text, primary string }{
		{"kiosk/view/testdata/before-pl-1080x1920.png", "Mam pierwszeństwo", "Weź bilet"},
		{"desk/view/testdata/called-pl.png", "Wołaj pomoc", "Przyszła"},
		{"desk/view/testdata/sign-in-pl.png", "Referat Podatków", "Zacznij"},
		{"hall/view/testdata/stale-pl.png", "Wzywamy głosem", ""},
	} {
		all, primary, err := wordsOf(readPNG(t, "../../../apps/"+c.file), ocr)
		if err != nil {
			t.Fatal(err)
		}
		if placeOf(all, c.text).Empty() || !placeOf(primary, c.text).Empty() || c.primary != "" && placeOf(primary, c.primary).Empty() {
			t.Errorf("%s: want %q and the button %q, read %v and %v", c.file, c.text, c.primary, all, primary)
		}
	}
}

func readPNG(t *testing.T, path string) *image.RGBA {
	t.Helper()
	f, err := os.Open(path)
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close()
	decoded, err := png.Decode(f)
	if err != nil {
		t.Fatal(err)
	}
	picture := image.NewRGBA(decoded.Bounds())
	draw.Draw(picture, picture.Rect, decoded, image.Point{}, draw.Src)
	return picture
}
