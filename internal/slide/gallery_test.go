package slide

import (
	"bytes"
	"flag"
	"image"
	"image/png"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"okienko/office/signage"
)

var (
	gallery = flag.String("gallery", "", "folder that gets a picture of every template, to look at")
	update  = flag.Bool("update", false, "rewrite the pictures in testdata")
)

// TestGolden compares with pictures that have been looked at. Processors round edges differently.
func TestGolden(t *testing.T) {
	l := lookAt(screen(640, 360, 55, 5, signage.ContentAlone))
	all := map[string]*image.RGBA{"alert": Alert(alerts()["drill"], l)}
	for _, name := range []string{"invitation", "hours", "line"} {
		all[name] = mustDraw(t, sampleNamed(name).first(signage.Polish), l)
	}
	for name, got := range all {
		path := filepath.Join("testdata", name+".png")
		if *update {
			save(t, path, got)
		}
		file, _ := os.ReadFile(path)
		want, err := png.Decode(bytes.NewReader(file))
		if err != nil {
			t.Fatal(path, err)
		}
		wrong := 0
		for i := 1; i < len(got.Pix); i += 4 {
			if _, green, _, _ := want.At(i/4%640, i/4/640).RGBA(); distance(int(green>>8), int(got.Pix[i])) > 48 {
				wrong++
			}
		}
		if wrong > 20 {
			t.Errorf("%d pixels differ from %s; look at it, then run with -update", wrong, path)
		}
	}
}

// TestGallery has a subtest for each screen and variant, so that -run can choose among them.
func TestGallery(t *testing.T) {
	if *gallery == "" {
		t.Skip("no -gallery")
	}
	screens := maps.Clone(usual)
	maps.Copy(screens, far)
	stark := landscape
	stark.Settings.Contrast = true
	screens["contrast"] = stark
	for name, screen := range screens {
		for _, v := range signage.Variants() {
			screen.Settings.Variants = []signage.Variant{v}
			t.Run(name+"-"+string(v), func(t *testing.T) { drawAll(t, filepath.Join(*gallery, name+"-"+string(v)), lookAt(screen), v) })
		}
	}
}

func drawAll(t *testing.T, dir string, l Look, v signage.Variant) {
	for _, s := range samples() {
		m, err := Draw(s.slides(l.Screen, v)[0], l)
		if err != nil {
			t.Fatal(err)
		}
		save(t, filepath.Join(dir, s.name+".png"), m)
	}
	save(t, filepath.Join(dir, "idle.png"), Idle(l))
	var all []signage.Alert
	for _, name := range slices.Backward(slices.Sorted(maps.Keys(alerts()))) {
		all = append(all, alerts()[name])
		save(t, filepath.Join(dir, "alert-"+name+".png"), Alert(alerts()[name], l))
	}
	save(t, filepath.Join(dir, "band-one.png"), Band(all[1:2], l))
	save(t, filepath.Join(dir, "band-many.png"), Band(all, l))
}

func save(t *testing.T, path string, m image.Image) {
	t.Helper()
	if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
		t.Fatal(err)
	}
	file, err := os.Create(path)
	if err != nil {
		t.Fatal(err)
	}
	defer file.Close()
	if err := (&png.Encoder{CompressionLevel: png.BestSpeed}).Encode(file, m); err != nil {
		t.Fatal(err)
	}
}
