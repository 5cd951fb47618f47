package slide

import (
	"image"
	"maps"
	"path/filepath"
	"slices"
	"testing"

	"github.com/makiuchi-d/gozxing"
	"github.com/makiuchi-d/gozxing/qrcode"

	"okienko/internal/text/webcode"
	"okienko/office/plan"
	"okienko/office/signage"
)

// webCodeSlide returns the last slide of a screen's round, and its look.
func webCodeSlide(on signage.Screen) (signage.Slide, Params) {
	on.Settings.WebCode, on.Settings.Unit = true, "gok"
	l := lookAt(on)
	l.Plan.StatusAddress = "https://kolejka.gmina.example/t/"
	notice := &signage.Edition{Content: signage.Content{Kind: signage.Notice, Title: words("Koncert", "", "")}, Audience: signage.Audience{Everywhere: true}}
	s := signage.State{WebUnits: []plan.UnitID{"gok"}, Items: []signage.Item{{ID: "a", Version: signage.Version{Live: notice}}}}
	s, q := webcode.AddToPlaylist(s, signage.Query{Screen: on, At: l.Now, Zone: l.Zone, Days: l.Days, Pager: Pages})
	round := s.Round(q)
	return round[len(round)-1].Slides[0], l
}

func TestTheCodeOfTheNoticesReadsAndItsWordsAreLegible(t *testing.T) {
	const want = "https://kolejka.gmina.example/notices/gok"
	screens := maps.Clone(usual)
	maps.Copy(screens, far)
	delete(screens, "4k") // it is slow to decode, and shaped like the others
	for name, on := range screens {
		var pictures []*image.RGBA
		for _, v := range []signage.Variant{"pl", "en", "uk"} {
			on.Settings.Variants, on.Settings.Contrast = []signage.Variant{v}, v == "uk"
			s, l := webCodeSlide(on)
			p := compose(s, l)
			isWhole := saysAll(p, s.Content.Title.Own(v)) && saysAll(p, s.Content.Text.Own(v))
			if s.Variant != v || p.isCrowded() || !isWhole || disorder(p) != "" {
				t.Errorf("%s in %s: %q in %.0f pixels, want it whole and legible; %s", name, v, said(p), p.smallest(), disorder(p))
			}
			codes := slices.DeleteFunc(slices.Clone(p.elements), func(e element) bool { return e.code == nil })
			if len(codes) != 1 || codes[0].h < 0.35*min(p.whole.w, p.whole.h) {
				t.Fatalf("%s in %s: %d codes, want a single large one", name, v, len(codes))
			}
			picture := mustDraw(t, s, l)
			bits, _ := gozxing.NewBinaryBitmapFromImage(picture.SubImage(codes[0].inset(-20, -20).pixels()))
			read, err := qrcode.NewQRCodeReader().Decode(bits, nil)
			if err != nil || read.GetText() != want {
				t.Errorf("%s in %s: the code reads %v, %v, want %s", name, v, read, err, want)
			}
			pictures = append(pictures, picture)
		}
		if *gallery != "" {
			save(t, filepath.Join(*gallery, "webcode-"+name+".png"), sheet(pictures, on.Panel))
		}
	}
}
