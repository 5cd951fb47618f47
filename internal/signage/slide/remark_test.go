package slide

import (
	"image"
	"maps"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"okienko/office/plan"
	"okienko/office/signage"
)

const (
	shortRemark = "Zwrot biletów w kasie ośrodka do 20 grudnia."
	longRemark  = "Z powodu choroby aktora. Pieniądze za bilety zwracamy w kasie ośrodka do 20 grudnia. Przepraszamy!"
)

// remarkedSlides returns the pages of a sample that is cancelled with a remark: as a whole, or its last row.
func (s sample) remarkedSlides(on signage.Screen, text string) []signage.Slide {
	on.Settings.Variants = []signage.Variant{signage.Polish}
	item := signage.Item{Unit: s.unit, Version: signage.Version{Draft: &signage.Edition{Content: s.content}}}
	remark := signage.Remark{Text: text, Approved: signage.ListOf[plan.UnitID](on.Settings.Unit)}
	if rows := s.content.Data.Events; len(rows) > 0 {
		remark.Rows = signage.ListOf(rows[len(rows)-1])
		item.Cancelled.Rows = remark.Rows
	} else {
		item.Cancelled.At = at(14, 9, 0)
	}
	item.Cancelled.Remarks = signage.ListOf(remark)
	return new(signage.State).Slides(item, signage.Query{Screen: on, At: at(14, 10, 42), Zone: warsaw, Pager: Pages})
}

func remarkable() []sample {
	all := slices.DeleteFunc(cancellable(), func(s sample) bool {
		return !slices.Contains([]string{"invitation", "long", "poster", "bare", "film", "road", "countdown"}, s.name)
	})
	return append(all, programmeOf(4), programmeOf(1))
}

func TestARemarkIsShownWholeOnALegiblePage(t *testing.T) {
	screens := maps.Clone(usual)
	maps.Copy(screens, far)
	for name, on := range screens {
		for _, s := range remarkable() {
			for _, remark := range []string{shortRemark, longRemark} {
				// A distant screen that also shows a queue has room for few words, so the longest remark shrinks the others.
				_, isFar := far[name]
				mayShrink := isFar && remark == longRemark
				var shown string
				for _, slide := range s.remarkedSlides(on, remark) {
					p := compose(slide, lookAt(on))
					shown += said(p)
					if p.isCrowded() && !mayShrink || disorder(p) != "" {
						t.Errorf("%s on %s, page %d, with %d letters: got text of %.0f pixels, %s; want a legible page",
							s.name, name, p.Page, len(remark), p.smallest(), disorder(p))
					}
				}
				if !strings.Contains(strings.Join(strings.Fields(shown), " "), remark) {
					t.Errorf("%s on %s: got %q, want %q in it", s.name, name, shown, remark)
				}
			}
		}
	}
}

func TestGalleryOfRemarks(t *testing.T) {
	if *gallery == "" {
		t.Skip("it only draws pictures, for -gallery")
	}
	for name, on := range map[string]signage.Screen{"landscape": landscape, "portrait": usual["portrait"], "far": far["farbeside"]} {
		var all []*image.RGBA
		for _, remark := range []string{shortRemark, longRemark} {
			for _, s := range remarkable() {
				slides := s.remarkedSlides(on, remark)
				all = append(all, mustDraw(t, slides[len(slides)-1], lookAt(on)))
			}
		}
		save(t, filepath.Join(*gallery, "remark-"+name+".png"), sheet(all, on.Panel))
	}
}
