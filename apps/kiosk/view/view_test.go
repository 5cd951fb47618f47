package view

import (
	"fmt"
	"image"
	"image/color"
	"strings"
	"sync"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/driver/desktop"
	"fyne.io/fyne/v2/test"
	"github.com/makiuchi-d/gozxing"
	zxing "github.com/makiuchi-d/gozxing/qrcode"

	"okienko/apps/kiosk/kiosktest"
	"okienko/internal/devices/ticket"
	"okienko/test/kit/golden"
	"okienko/test/kit/suite"
	"okienko/widgets"
)

// findings are the faults of all screens.
type findings struct{ clipped, cramped, illegible []string }

// everyScreen shows every screen in every language, mode and panel. That takes far longer than any
// check, so the tests share one pass.
var everyScreen = sync.OnceValue(func() (found findings) {
	for _, machine := range kiosktest.Machines() {
		for _, modes := range [][]string{nil, {"large"}, {"low"}, {"large", "low"}} {
			v, _ := open(machine.Config)
			for _, lang := range []string{"pl", "en", "uk"} {
				for _, scene := range kiosktest.Scenes() {
					if !suite.OneIn(16, machine.Name, modes, lang, scene.Name) {
						continue
					}
					where := fmt.Sprintf("%s %v %s %s: ", machine.Name, modes, lang, scene.Name)
					found.inspect(v, scene.Play(machine.Config, lang, modes...), where)
				}
			}
		}
	}
	return found
})

// inspect shows a kiosk's screen and notes its faults.
func (f *findings) inspect(v *View, k *kiosktest.Kiosk, where string) {
	s, look := k.Screen(), k.Style()
	v.Show(s, k.Lang(), look)
	for _, it := range s.Items {
		if !v.pieces[keyOf(it)].fits() {
			f.clipped = append(f.clipped, fmt.Sprintf("%s%q does not fit %+v", where, it.ID, it.Rect))
		}
		if p, is := v.pieces[keyOf(it)].(*noticePiece); is && p.margin() < 0.3 {
			f.cramped = append(f.cramped, fmt.Sprintf("%s%q has a margin of %.2f letters", where, it.ID, p.margin()))
		}
	}
	if look.Large && !look.Low {
		for _, fault := range v.illegible(k.Config()) {
			f.illegible = append(f.illegible, where+fault)
		}
	}
}

// TestEveryTextFits checks R4 and R40: in every screen, language, mode and panel, no text is
// clipped or below the look's minimum size.
func TestEveryTextFits(t *testing.T) {
	for _, fault := range everyScreen().clipped {
		t.Error(fault)
	}
}

func TestNoticesKeepClearOfTheirEdges(t *testing.T) {
	for _, fault := range everyScreen().cramped {
		t.Error(fault)
	}
}

// margin returns the space above the first line drawn, as a multiple of the text size.
func (p *noticePiece) margin() float32 {
	margin := p.band.Size().Height
	eachLine(p.band, func(line *canvas.Text) { margin = min(margin, line.Position().Y/line.TextSize) })
	return margin
}

// TestFocusIsSeen checks R13: the focus ring changes many pixels on every side.
func TestFocusIsSeen(t *testing.T) {
	for _, modes := range [][]string{nil, {"contrast"}}[:suite.Count(1, 2)] {
		k := scene("start").Play(machine("1280x1024").Config, "pl", modes...)
		v, c := onCanvas(k)
		s, without := k.Screen(), golden.Paint(c)
		for _, it := range s.Items {
			if !it.Role.IsOperable() {
				continue
			}
			s.Focus = it.ID
			v.Show(s, k.Lang(), k.Style())
			r := it.Rect
			with := golden.PaintPart(c, image.Rect(int(r.X), int(r.Y), int(r.X+r.W), int(r.Y+r.H)).Inset(-ringSearch).Intersect(without.Rect))
			for side, way := range map[string]image.Point{
				"left": {-1, 0}, "right": {1, 0}, "top": {0, -1}, "bottom": {0, 1},
			} {
				edge := image.Pt(int(r.X+r.W/2+float32(way.X)*r.W/2), int(r.Y+r.H/2+float32(way.Y)*r.H/2))
				if n := ring(with, without, edge, way); n < 4 {
					t.Errorf("%v: a ring of %d pixels at the %s of %s", modes, n, side, it.ID)
				}
			}
		}
	}
}

// ringSearch is how many pixels from an edge a ring is looked for.
const ringSearch = 14

// ring counts the pixels, outwards from an edge, that contrast with the unfocused picture.
func ring(with, without image.Image, edge, way image.Point) int {
	count := 0
	for d := range ringSearch {
		at := edge.Add(way.Mul(d))
		if widgets.ContrastRatio(colourAt(with, at), colourAt(without, at)) >= widgets.ShapeContrast {
			count++
		}
	}
	return count
}

func colourAt(img image.Image, at image.Point) color.NRGBA {
	return color.NRGBAModel.Convert(img.At(at.X, at.Y)).(color.NRGBA)
}

// TestTouch checks R29: releasing inside an item activates it, sliding off does not, and a touch on
// the background is reported as such.
func TestTouch(t *testing.T) {
	test.NewTempApp(t)
	var touched []string
	v := New(func(id string) { touched = append(touched, id) }, nil)
	k := scene("start").Play(machine("1080x1920").Config, "pl")
	w := test.NewTempWindow(t, v.Object())
	w.SetPadded(false)
	w.Resize(fyne.NewSize(1080, 1920))
	v.Show(k.Screen(), k.Lang(), k.Style())
	for _, id := range []string{"tile:0", "tile:4", "lang:uk", "large"} {
		it, _ := k.Screen().Item(id)
		test.TapCanvas(w.Canvas(), fyne.NewPos(it.Rect.X+it.Rect.W/2, it.Rect.Y+it.Rect.H/2))
	}
	test.TapCanvas(w.Canvas(), fyne.NewPos(3, 3))
	if got, want := fmt.Sprint(touched), "[tile:0 tile:4 lang:uk large ]"; got != want {
		t.Errorf("touched %s, want %s", got, want)
	}
	touched = nil
	tile := v.pieces["tile tile:0"].objects()[0]
	tile.(desktop.Mouseable).MouseDown(&desktop.MouseEvent{Button: desktop.MouseButtonPrimary})
	tile.(desktop.Hoverable).MouseOut()
	tile.(desktop.Mouseable).MouseUp(&desktop.MouseEvent{Button: desktop.MouseButtonPrimary})
	tile.(fyne.Tappable).Tapped(&fyne.PointEvent{})
	if len(touched) != 0 {
		t.Errorf("sliding off touched %v, want none", touched)
	}
}

func TestSizeIsReported(t *testing.T) {
	test.NewTempApp(t)
	var got [][2]float32
	v := New(func(string) {}, func(w, h float32) { got = append(got, [2]float32{w, h}) })
	w := test.NewTempWindow(t, v.Object())
	w.SetPadded(false)
	w.Resize(fyne.NewSize(1920, 1080))
	if len(got) == 0 || got[len(got)-1] != [2]float32{1920, 1080} {
		t.Errorf("told %v, want 1920 by 1080 last", got)
	}
}

// TestNothingIsRebuilt: an item keeps its object, so that textures do not leak.
func TestNothingIsRebuilt(t *testing.T) {
	test.NewTempApp(t)
	v := New(func(string) {}, nil)
	k := scene("start").Play(machine("1080x1920").Config, "pl")
	for range 3 {
		v.Show(k.Screen(), k.Lang(), k.Style())
	}
	before := len(v.canvas.Objects)
	for range 5 {
		k.Touch("lang:uk")
		v.Show(k.Screen(), k.Lang(), k.Style())
		k.Touch("lang:pl")
		v.Show(k.Screen(), k.Lang(), k.Style())
	}
	if after := len(v.canvas.Objects); after != before {
		t.Errorf("%d objects became %d, want no more", before, after)
	}
}

// TestCodeIsRead decodes the picture of the screen, not the code it was made of.
func TestCodeIsRead(t *testing.T) {
	for _, modes := range [][]string{nil, {"contrast"}} {
		for _, m := range kiosktest.Machines() {
			if !suite.OneIn(3, m.Name, modes) {
				continue
			}
			k := scene("ticket-failed").Play(m.Config, "pl", modes...)
			_, c := onCanvas(k)
			read, err := decode(golden.Paint(c))
			if m.Name == "1024x768" { // 15 inches: the code is on the paper only
				if err == nil {
					t.Errorf("%s %v: a code takes the room of the directions", m.Name, modes)
				}
				continue
			}
			if err != nil {
				t.Errorf("%s %v: %v", m.Name, modes, err)
				continue
			}
			if want := kiosktest.Plan().StatusAddress + string(k.Address(k.Prints[0].Ticket)); read != want {
				t.Errorf("the code says %q, want %q", read, want)
			}
		}
	}
}

// decode returns the text of the QR code in a picture.
func decode(picture image.Image) (string, error) {
	bits, err := gozxing.NewBinaryBitmapFromImage(picture)
	if err != nil {
		return "", err
	}
	read, err := zxing.NewQRCodeReader().Decode(bits, map[gozxing.DecodeHintType]any{gozxing.DecodeHintType_TRY_HARDER: true})
	if err != nil {
		return "", err
	}
	return read.GetText(), nil
}

func TestPaperAndScreenLeadToTheTicketsPage(t *testing.T) {
	for _, address := range []string{"https://kolejka.lesznowola.pl/t/", ""} {
		k := kiosktest.NewKiosk(machine("768x1366").Config, kiosktest.OfficeWithBookings())
		k.Office.Queue.Plan.StatusAddress = address
		k.ScanCode(kiosktest.OnTime)
		k.Touch("take")
		k.Settle()
		k.Touch("contrast") // without an aid the screen leaves the code to the paper
		want, paper := "", ticket.Content(k.Prints[0].Printout.Localize())
		if address != "" {
			want = k.Office.Queue.Plan.WebAddress() + "t/" + string(k.Address(k.Prints[0].Ticket))
		}
		_, c := onCanvas(k)
		for name, picture := range map[string]image.Image{
			"screen": golden.Paint(c), "80 mm": ticket.Draw(paper, ticket.Head80).Image(), "58 mm": ticket.Draw(paper, ticket.Head58).Image(),
		} {
			if got, err := decode(picture); got != want {
				t.Errorf("%s: the code says %q, want %q: %v", name, got, want, err)
			}
		}
	}
}

// The paper is short, and both its codes can be read.
func TestPaperOfAnOrdinaryTicket(t *testing.T) {
	for name, most := range map[string]int{"usual": 105, "large": 165} {
		k := scene("ticket").Play(machine("1080x1920").Config, "pl", name)
		paper := ticket.Draw(ticket.Content(k.Prints[0].Printout.Localize()), ticket.Head80)
		golden.Picture(t, "paper-ticket-"+name, paper.Image())
		if got, err := decode(paper.Image()); got != k.Prints[0].Printout.Address {
			t.Errorf("%s: the code says %q: %v, want the printed address", name, got, err)
		}
		if mm := paper.Height / ticket.DotsPerMM; mm > most {
			t.Errorf("%s: %d mm long", name, mm)
		}
	}
}

// Amber means "called", and nobody is called at a kiosk. The logo is exempt.
func TestNothingIsAmber(t *testing.T) {
	panel := machine("768x1366").Config
	v, c := open(panel)
	for _, s := range kiosktest.Scenes() {
		if !suite.OneIn(12, s.Name) {
			continue
		}
		name, k := s.Name, s.Play(panel, "pl")
		v.Show(k.Screen(), k.Lang(), k.Style())
		picture := golden.Paint(c)
		logo, _ := k.Screen().Item("mark")
		for y := int(logo.Rect.Y + logo.Rect.H); y < picture.Rect.Dy(); y += 3 {
			for x := 0; x < picture.Rect.Dx(); x += 3 {
				if at := picture.NRGBAAt(x, y); at == widgets.Day[widgets.Call] || at == widgets.Day[widgets.Notice] {
					t.Fatalf("%s is amber at %d, %d", name, x, y)
				}
			}
		}
	}
}

func TestPaperOfAppointments(t *testing.T) {
	for name, lang := range map[string]string{"ticket-booked": "pl", "ticket-late": "uk", "ticket-booked-offline": "en"} {
		k := scene(name).Play(machine("1080x1920").Config, lang)
		golden.Picture(t, "paper-"+name+"-"+lang, ticket.Draw(ticket.Content(k.Prints[0].Printout.Localize()), ticket.Head58).Image())
	}
}

func TestPaperWithASentenceOfTheOffice(t *testing.T) {
	printout := scene("entry-early").Play(machine("1080x1920").Config, "en").Prints[0].Printout
	paper := ticket.Draw(ticket.Content(printout.Localize()), ticket.Head58).Image()
	golden.Picture(t, "paper-entry-early-en", paper)
	if got, err := decode(paper); got != printout.Address {
		t.Errorf("the code says %q: %v, want the printed address", got, err)
	}
}

// The office's sentences may be long, so their further screens are checked too.
func TestEveryPartOfAnEntrysScreenFits(t *testing.T) {
	var found findings
	for _, machine := range kiosktest.Machines() {
		for _, modes := range [][]string{nil, {"large"}, {"low"}, {"large", "low"}} {
			v, _ := open(machine.Config)
			for _, lang := range []string{"pl", "en", "uk"} {
				for _, s := range kiosktest.Scenes() {
					if !strings.HasPrefix(s.Name, "entr") || !suite.OneIn(16, machine.Name, modes, lang, s.Name) {
						continue
					}
					for k, more := s.Play(machine.Config, lang, modes...), true; more; k.Touch("more") {
						found.inspect(v, k, fmt.Sprintf("%s %v %s %s: ", machine.Name, modes, lang, s.Name))
						_, more = k.Screen().Item("more")
					}
				}
			}
		}
	}
	for _, fault := range append(append(found.clipped, found.cramped...), found.illegible...) {
		t.Error(fault)
	}
}

func TestPaperOfComingBack(t *testing.T) {
	for name, lang := range map[string]string{"booked": "pl", "booked-failed": "en", "booked-covered": "pl"} {
		k := scene(name).Play(machine("1080x1920").Config, lang)
		paper := ticket.Draw(ticket.Content(k.Slips[0].Printout.Localize()), ticket.Head58).Image()
		golden.Picture(t, "paper-"+name+"-"+lang, paper)
		wide := ticket.Draw(ticket.Content(k.Slips[0].Printout.Localize()), ticket.Head80)
		maxMM := 120
		if name == "booked-covered" { // another building's address takes a line
			maxMM = 125
		}
		if got, _ := decode(wide.Image()); got != k.Slips[0].Printout.Address || wide.Height > maxMM*ticket.DotsPerMM {
			t.Errorf("%s: the wide slip has %d rows and the code %q, want at most %d mm and its address", name, wide.Height, got, maxMM)
		}
		b, _ := k.Office.Bookings.Booking(k.Slips[0].Booking)
		if got, err := decode(paper); got != k.Slips[0].Printout.Address || !strings.HasSuffix(got, "&VISIT"+b.Code) {
			t.Errorf("%s: the code says %q: %v, want the appointment's address", name, got, err)
		}
	}
}

// The rendered palette changes, and is reset for the next person.
func TestContrastRecolours(t *testing.T) {
	k := scene("start").Play(machine("1280x1024").Config, "pl")
	v, c := onCanvas(k)
	day, theme := golden.Paint(c), fyne.CurrentApp().Settings().Theme()
	k.Touch("contrast")
	v.Show(k.Screen(), k.Lang(), k.Style())
	dark := golden.Paint(c)
	corner := image.Pt(2, 2)
	if colourAt(day, corner) != widgets.Day[widgets.Background] || colourAt(dark, corner) != widgets.Contrast[widgets.Background] {
		t.Error("the ground keeps its colour")
	}
	if fyne.CurrentApp().Settings().Theme() != theme {
		t.Error("the toolkit got a new theme, for which it keeps another copy of the fonts")
	}
	k.Touch("contrast")
	v.Show(k.Screen(), k.Lang(), k.Style())
	if d := golden.Difference(day, golden.Paint(c)); d > 0.002 {
		t.Errorf("%.2f %% differ after switching back", d*100)
	}
}
