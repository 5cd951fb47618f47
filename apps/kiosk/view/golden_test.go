package view

import (
	"fmt"
	"image"
	"image/color"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/driver/software"

	"okienko/apps/kiosk/flow"
	"okienko/apps/kiosk/kiosktest"
	"okienko/test/kit/golden"
	"okienko/widgets"
)

// open returns an empty view on a canvas of a panel's size.
func open(panel flow.Config) (*View, fyne.Canvas) {
	golden.UseApp(widgets.NewTheme(widgets.Day))
	v := New(func(string) {}, nil)
	c := software.NewCanvas()
	c.SetPadded(false)
	c.SetContent(v.Object())
	c.Resize(fyne.NewSize(panel.W, panel.H))
	return v, c
}

// onCanvas returns a new view of the kiosk's current screen.
func onCanvas(k *kiosktest.Kiosk) (*View, fyne.Canvas) {
	v, c := open(k.Config())
	s := k.Screen()
	v.Show(s, k.Lang(), k.Style())
	v.Show(s, k.Lang(), k.Style()) // a second time changes nothing
	return v, c
}

// half is a picture of half the size: enough to see what moved, small enough to
// keep many.
func half(img *image.NRGBA) *image.NRGBA {
	b := img.Bounds()
	out := image.NewNRGBA(image.Rect(0, 0, b.Dx()/2, b.Dy()/2))
	for y := range b.Dy() / 2 {
		for x := range b.Dx() / 2 {
			var r, g, bl uint32
			for i := range 4 {
				cr, cg, cb, _ := img.NRGBAAt(b.Min.X+2*x+i%2, b.Min.Y+2*y+i/2).RGBA()
				r, g, bl = r+cr, g+cg, bl+cb
			}
			out.SetNRGBA(x, y, color.NRGBA{uint8(r / 4 >> 8), uint8(g / 4 >> 8), uint8(bl / 4 >> 8), 255})
		}
	}
	return out
}

// shots lists the golden files. They cover every screen, language, mode and panel, but not every
// combination.
var shots = []struct {
	scene, lang, machine string
	modes                []string
}{
	{"start", "pl", "1080x1920", nil},
	{"start", "en", "1080x1920", nil},
	{"midday", "pl", "1280x1024", nil},
	{"closed-midday", "pl", "1024x768", nil},
	{"closed-midday", "uk", "768x1366", []string{"large"}},
	{"ticket-failed", "pl", "1024x768", []string{"large"}},
	{"start", "en", "1920x1080", nil},
	{"start", "uk", "1280x1024", nil},
	{"start", "pl", "768x1366", []string{"large"}},
	{"start", "uk", "1080x1920", []string{"large", "low"}},
	{"start", "pl", "1080x1920", []string{"low"}},
	{"start", "pl", "1920x1080", []string{"contrast", "large"}},
	{"start", "uk", "1024x768", []string{"large", "low"}},
	{"help", "pl", "1024x768", []string{"large"}},
	{"ticket", "en", "1024x768", []string{"large"}},
	{"ticket", "pl", "1024x768", nil},
	{"ticket-printed", "uk", "1024x768", []string{"large"}},
	{"before", "pl", "1024x768", []string{"large"}},
	{"group", "pl", "1080x1920", nil},
	{"before", "pl", "1080x1920", nil},
	{"before", "uk", "1920x1080", []string{"large"}},
	{"before", "en", "768x1366", []string{"contrast"}},
	{"before-long", "pl", "1080x1920", []string{"large"}},
	{"before-long", "en", "1920x1080", nil},
	{"before-full", "uk", "768x1366", nil},
	{"before-full", "pl", "1920x1080", []string{"large"}},
	{"before-break", "pl", "1080x1920", nil},
	{"before-break", "en", "1024x768", []string{"large"}},
	{"before", "pl", "1080x1920", []string{"large"}},
	{"ticket-break", "uk", "1080x1920", []string{"large"}},
	{"ticket-priority", "pl", "1920x1080", nil},
	{"ticket-printed", "pl", "1920x1080", []string{"large"}},
	{"needs", "pl", "1080x1920", []string{"large"}},
	{"needs", "en", "1024x768", nil},
	{"code-empty", "pl", "1080x1920", nil},
	{"code-help", "uk", "1280x1024", nil},
	{"no-code", "en", "1080x1920", []string{"contrast"}},
	{"before-refused", "pl", "1080x1920", nil},
	{"arrival-family", "uk", "1920x1080", nil},
	{"arrival-several", "pl", "1080x1920", nil},
	{"arrival-several", "en", "1920x1080", []string{"contrast"}},
	{"other-day-several", "uk", "1024x768", []string{"large"}},
	{"other-day-phone", "pl", "1080x1920", nil},
	{"other-day-phone", "en", "1024x768", []string{"contrast"}},
	{"other-day-phone", "uk", "1920x1080", nil},
	{"office-cancelled", "pl", "1024x768", []string{"large"}},
	{"come-back", "pl", "1080x1920", nil},
	{"come-back", "uk", "1024x768", []string{"large"}},
	{"come-back-monday", "en", "1920x1080", []string{"contrast"}},
	{"come-back-monday", "uk", "1080x1920", []string{"low"}},
	{"come-back-friday", "en", "1920x1080", nil},
	{"booked", "pl", "1080x1920", nil},
	{"booked-failed", "uk", "1024x768", []string{"large"}},
	{"why", "pl", "1080x1920", nil},
	{"start-absent", "en", "1280x1024", nil},
	{"why-absent", "uk", "1024x768", []string{"large"}},
	{"give-back", "pl", "1024x768", []string{"contrast"}},
	{"ticket-unserved", "en", "1280x1024", nil},
	{"start-limited", "pl", "1080x1920", nil},
	{"start-limited", "uk", "1280x1024", []string{"large"}},
	{"why-stopped", "pl", "1080x1920", nil},
	{"why-no-desk", "pl", "1080x1920", nil},
	{"why-no-desk", "uk", "1280x1024", []string{"large"}},
	{"before-unserved", "pl", "1080x1920", nil},
	{"before-unserved", "uk", "1080x1920", []string{"low"}},
	{"start-nobody", "pl", "1080x1920", nil},
	{"start-nobody", "uk", "1920x1080", []string{"large"}},
	{"why-hours", "en", "768x1366", nil},
	{"issuing", "uk", "1080x1920", nil},
	{"late", "pl", "1280x1024", nil},
	{"ticket", "pl", "1080x1920", nil},
	{"ticket-printed", "en", "1920x1080", nil},
	{"ticket-failed", "uk", "1080x1920", []string{"contrast", "large"}},
	{"ticket", "uk", "768x1366", []string{"large"}},
	{"before-paperless", "pl", "1080x1920", nil},
	{"before-paperless", "uk", "1280x1024", []string{"large"}},
	{"ticket-paperless", "pl", "1080x1920", nil},
	{"ticket", "en", "1080x1920", []string{"low"}},
	{"ticket-paperless", "en", "1920x1080", []string{"contrast"}},
	{"ticket-paperless", "uk", "768x1366", nil},
	{"ticket-called", "pl", "1920x1080", nil},
	{"ticket-called", "uk", "768x1366", []string{"contrast"}},
	{"sorry", "pl", "1080x1920", nil},
	{"closed", "pl", "1080x1920", nil},
	{"closed", "uk", "1920x1080", []string{"large"}},
	{"contact", "en", "1080x1920", nil},
	{"own-start", "pl", "1080x1920", nil},
	{"own-start", "uk", "1920x1080", []string{"contrast"}},
	{"own-before", "en", "1080x1920", nil},
	{"own-before", "pl", "768x1366", []string{"large"}},
	{"own-ticket", "pl", "1080x1920", nil},
	{"own-ticket", "uk", "1920x1080", nil},
	{"own-ticket", "en", "1280x1024", []string{"contrast", "large"}},
	{"own-why", "uk", "1080x1920", nil},
	{"trouble", "uk", "1280x1024", []string{"contrast"}},
	{"alert", "pl", "1080x1920", nil},
	{"alert", "en", "1920x1080", []string{"contrast"}},
	{"alert", "uk", "1080x1920", []string{"large", "low"}},
	{"alert-drill", "pl", "1280x1024", nil},
	{"alert-drill", "uk", "768x1366", []string{"contrast"}},
	{"alert-long", "en", "1024x768", []string{"large"}},
	{"starting", "pl", "1920x1080", nil},
	{"help", "en", "768x1366", nil},
	{"warning", "pl", "1080x1920", nil},
	{"warning-ticket", "uk", "1080x1920", []string{"large"}},
	{"focus", "pl", "1920x1080", []string{"contrast"}},
	{"needs", "pl", "1080x1920", nil},
	{"needs", "uk", "1920x1080", []string{"contrast"}},
	{"needs", "en", "768x1366", []string{"large", "low"}},
	{"ticket-fetched", "pl", "1080x1920", nil},
	{"voice", "pl", "1080x1920", nil},
	{"mute", "en", "1280x1024", nil},
	{"place", "uk", "1080x1920", nil},
	{"place-parked", "pl", "1080x1920", nil},
	{"place-not-today", "en", "1920x1080", nil},
	{"unbooked", "uk", "1080x1920", nil},
	{"place-unknown", "pl", "1024x768", []string{"contrast"}},
	{"pin", "pl", "1080x1920", nil},
	{"pin", "pl", "1024x768", nil},
	{"staff", "pl", "1080x1920", nil},
	{"loudness", "pl", "1920x1080", nil},
	{"keypad", "pl", "768x1366", nil},
	{"teach", "pl", "1280x1024", nil},
	{"touch-test", "pl", "1920x1080", nil},
	{"pin-easy", "pl", "1080x1920", nil},
	{"pin-easy", "uk", "1024x768", []string{"contrast"}},
	{"staff", "en", "1280x1024", []string{"contrast"}},
	{"staff", "uk", "768x1366", nil},
	{"loudness", "uk", "1080x1920", []string{"contrast"}},
	{"keypad", "en", "1920x1080", nil},
	{"teach", "uk", "1024x768", nil},
	{"touch-test", "en", "768x1366", []string{"contrast"}},
	{"start-booked", "pl", "1080x1920", nil},
	{"start-booked", "en", "1920x1080", nil},
	{"start-booked", "uk", "1080x1920", []string{"low"}},
	{"start-booked", "en", "768x1366", []string{"contrast", "large"}},
	{"start-booked", "uk", "1024x768", []string{"large", "low"}},
	{"closed-booked", "pl", "1080x1920", nil},
	{"closed-booked", "uk", "1280x1024", []string{"large"}},
	{"code", "pl", "1080x1920", nil},
	{"code", "en", "1920x1080", []string{"contrast"}},
	{"code", "uk", "1080x1920", []string{"large", "low"}},
	{"code-short", "uk", "1024x768", []string{"large"}},
	{"code-short", "en", "768x1366", []string{"low"}},
	{"code", "pl", "1024x768", nil},
	{"arrival", "pl", "1080x1920", nil},
	{"arrival", "uk", "1920x1080", []string{"contrast"}},
	{"arrival", "en", "768x1366", []string{"large", "low"}},
	{"arrival-late", "en", "1080x1920", nil},
	{"arrival-late", "pl", "1280x1024", []string{"large"}},
	{"arrival-clerk-left", "uk", "1280x1024", nil},
	{"arrival-offline", "uk", "1080x1920", []string{"low"}},
	{"ticket-booked", "pl", "1080x1920", nil},
	{"ticket-booked", "en", "1920x1080", []string{"contrast"}},
	{"ticket-booked", "uk", "768x1366", []string{"large"}},
	{"ticket-late", "uk", "1080x1920", nil},
	{"ticket-late", "pl", "1280x1024", nil},
	{"ticket-booked-offline", "en", "1080x1920", nil},
	{"too-early", "pl", "1080x1920", nil},
	{"too-early", "en", "1024x768", []string{"contrast", "large"}},
	{"other-day", "uk", "1080x1920", []string{"low"}},
	{"cancelled", "en", "768x1366", nil},
	{"already", "pl", "1920x1080", nil},
	{"already", "uk", "768x1366", []string{"large"}},
	{"spent", "uk", "768x1366", []string{"large"}},
	{"elsewhere", "en", "1080x1920", []string{"contrast"}},
	{"unknown-code", "uk", "1280x1024", nil},
	{"start-news", "pl", "1080x1920", nil},
	{"start-news", "en", "1920x1080", []string{"contrast"}},
	{"start-news", "uk", "1080x1920", []string{"large"}},
	{"start-news", "uk", "1080x1920", []string{"low"}},
	{"start-news", "pl", "1280x1024", nil},
	{"before-news", "pl", "1080x1920", nil},
	{"before-news", "uk", "1280x1024", nil},
	{"before-news", "en", "1080x1920", []string{"large"}},
	{"ticket-covered", "pl", "1080x1920", nil},
	{"booked-covered", "uk", "1920x1080", nil},
	{"entries", "pl", "1080x1920", nil},
	{"entries", "uk", "1280x1024", []string{"contrast"}},
	{"entry-appointment", "en", "1080x1920", nil},
	{"entry-appointment", "uk", "1024x768", []string{"large"}},
	{"entry-ask", "pl", "1280x1024", nil},
	{"entry-no-end", "uk", "1080x1920", []string{"contrast"}},
	{"entry-duty", "pl", "1080x1920", nil},
	{"entry-duty", "en", "1024x768", []string{"large"}},
	{"entry-eve", "pl", "1920x1080", nil},
	{"entry-before-duty", "en", "1920x1080", nil},
	{"entry-closed", "pl", "1080x1920", nil},
	{"entry-gaps", "uk", "1280x1024", nil},
	{"entry-address", "uk", "1024x768", []string{"large"}},
	{"entry-sentence", "pl", "1080x1920", nil},
	{"entry-sentence", "uk", "1024x768", []string{"large"}},
	{"entry-priority", "en", "1080x1920", nil},
	{"entry-priority", "pl", "1024x768", []string{"large"}},
	{"entry-early", "pl", "1080x1920", nil},
	{"own-fetched", "pl", "1080x1920", nil},
	{"unchecked", "pl", "1080x1920", []string{"large"}},
}

func TestPictures(t *testing.T) {
	for _, s := range shots {
		name := fmt.Sprint(s.scene, "-", s.lang, "-", s.machine)
		for _, m := range s.modes {
			name += "-" + m
		}
		t.Run(name, func(t *testing.T) {
			_, c := onCanvas(scene(s.scene).Play(machine(s.machine).Config, s.lang, s.modes...))
			golden.Screen(t, name, c, func() *image.NRGBA { return half(golden.Paint(c)) })
		})
	}
}

func scene(name string) kiosktest.Scene {
	for _, s := range kiosktest.Scenes() {
		if s.Name == name {
			return s
		}
	}
	panic("no scene " + name)
}

func machine(name string) kiosktest.Machine {
	for _, m := range append(kiosktest.Machines(), kiosktest.SmallMachines()...) {
		if m.Name == name {
			return m
		}
	}
	panic("no machine " + name)
}

// The button for a film shares the cell of Help, which loses its label where that is narrow.
func TestPicturesWithAFilm(t *testing.T) {
	for name, modes := range map[string][]string{"1080x1920": nil, "768x1366": {"large"}} {
		cfg := machine(name).Config
		cfg.Films = []string{"start"}
		k := scene("start").Play(cfg, "pl", modes...)
		for _, page := range []string{"start-film-", "film-"} {
			_, c := onCanvas(k)
			golden.Screen(t, page+name, c, func() *image.NRGBA { return half(golden.Paint(c)) })
			k.Touch("sign")
		}
	}
}
