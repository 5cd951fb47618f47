package view

import (
	"strings"
	"time"

	"fyne.io/fyne/v2"

	"okienko/apps/kiosk/flow"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/screen"
	"okienko/widgets"
)

// lines translates texts and joins them with newlines.
func (v *View) lines(list []phrase.Text) string {
	said := make([]string, len(list))
	for i, t := range list {
		said[i] = v.say(t)
	}
	return strings.Join(said, "\n")
}

// factPiece shows an icon, a caption and details.
type factPiece struct{ f *widgets.Fact }

func (p *factPiece) objects() []fyne.CanvasObject { return []fyne.CanvasObject{p.f} }
func (p *factPiece) hide()                        { p.f.Hide() }
func (p *factPiece) fits() bool                   { return p.f.Fits() }

func (p *factPiece) show(v *View, it screen.Item) {
	text := v.look.Text
	view := widgets.FactView{
		Icon: widgets.Icon(it.Glyph), Caption: v.say(it.Label), Text: v.lines(it.Detail), Least: v.look.Least,
	}
	grown := it.Rect.H / (flow.FactLines*float32(len(it.Detail)) + flow.FactFrame)
	view.Size = max(text, min(grown, text*1.5)) * 1.15
	view.Quiet = view.Size * 0.72
	switch {
	case it.Role == screen.Caption:
		view.Size, view.Quiet = text*1.8, text*1.15
		if it.Value == flow.Prominent {
			view.Size = max(view.Size, min(it.Rect.H*0.4, it.Rect.W/8))
		}
		last := len(it.Detail) - 1
		view.Caption, view.Text = v.lines(append([]phrase.Text{it.Label}, it.Detail[:last]...)), v.say(it.Detail[last])
		view.Caption = strings.ReplaceAll(view.Caption, ". ", ".\n") // one instruction per line
	case v.look.Large:
		view.Icon = widgets.NoIcon
		view.Size, view.Quiet = flow.LargeFact(it, text, v.look.Least, it.Rect.W)
	}
	put(p.f, it.Rect)
	p.f.Set(view)
}

// posterPiece is the one message of a screen.
type posterPiece struct{ p *widgets.Poster }

func (p *posterPiece) objects() []fyne.CanvasObject { return []fyne.CanvasObject{p.p} }
func (p *posterPiece) hide()                        { p.p.Hide() }
func (p *posterPiece) fits() bool                   { return p.p.Fits() }

func (p *posterPiece) show(v *View, it screen.Item) {
	put(p.p, it.Rect)
	p.p.Set(widgets.PosterView{
		Icon: widgets.Icon(it.Glyph), Text: v.say(it.Label), More: v.lines(it.Detail), Size: v.look.Text, Least: v.look.Least,
	})
}

// noticeSqueeze is how much of its two margins a notice may lose, as a multiple of its text size.
const noticeSqueeze = 0.5

// noticePiece is a sentence across the screen. None is amber, since that means "called".
type noticePiece struct {
	n  *widgets.NoticeBand
	ok bool
}

func (p *noticePiece) objects() []fyne.CanvasObject { return []fyne.CanvasObject{p.n} }
func (p *noticePiece) hide()                        { p.n.Hide() }
func (p *noticePiece) fits() bool                   { return p.ok }

func (p *noticePiece) show(v *View, it screen.Item) {
	view := widgets.NoticeView{Weight: widgets.Info, Icon: widgets.Icon(it.Glyph), Text: v.say(it.Label)}
	for _, more := range it.Detail {
		view.Text += " " + v.say(more)
	}
	if it.Value == flow.Failure {
		view.Weight = widgets.Alarm
	}
	most := v.look.Text * 1.2
	if it.Value == flow.Alarm {
		view.Weight, most = widgets.Alarm, max(v.look.Least, it.Rect.H/2.2)
	}
	for size := most; ; size = max(v.look.Least, size*0.97) {
		view.Size = size
		lacks := widgets.NewNoticeBand(view).HeightFor(it.Rect.W) - it.Rect.H
		if p.ok = lacks <= size*noticeSqueeze; p.ok || size <= v.look.Least {
			break
		}
	}
	put(p.n, it.Rect)
	p.n.Set(view)
}

// heading is the title of a screen, beside the letter of its service.
type heading struct {
	plate *widgets.LetterPlate
	words *widgets.Paragraph
	ok    bool
}

func newHeading() *heading {
	return &heading{plate: widgets.NewLetterPlate(""), words: widgets.NewParagraph("", widgets.TextStyle{})}
}

func (p *heading) objects() []fyne.CanvasObject { return []fyne.CanvasObject{p.plate, p.words} }
func (p *heading) fits() bool                   { return p.ok }

func (p *heading) hide() {
	p.plate.Hide()
	p.words.Hide()
}

func (p *heading) show(v *View, it screen.Item) {
	r, most := it.Rect, v.look.Text*2
	if v.look.Large {
		most = v.look.Text * 1.35
	}
	p.plate.Hide()
	if it.Glyph != "" {
		side := min(r.H, most*1.9)
		put(p.plate, screen.Rect{X: r.X, Y: r.Y + (r.H-side)/2, W: side, H: side})
		p.plate.Set(it.Glyph)
		r.X, r.W = r.X+side+most*0.45, r.W-side-most*0.45
	}
	set := widgets.TextStyle{Size: most, Bold: true, Colour: widgets.Ink, Middle: true}
	for ; ; set.Size = max(v.look.Least, set.Size*0.97) {
		p.words.SetIn(v.say(it.Label), set)
		if p.ok = p.words.Fits(fyne.NewSize(r.W, r.H)); p.ok || set.Size <= v.look.Least {
			break
		}
	}
	put(p.words, r)
}

// day shows a weekday with its date and hours, and the reason for any exception below.
type day struct {
	name, hours, why *widgets.Paragraph
	ok               bool
}

func newDay() *day {
	empty := func() *widgets.Paragraph { return widgets.NewParagraph("", widgets.TextStyle{}) }
	return &day{name: empty(), hours: empty(), why: empty()}
}

func (p *day) objects() []fyne.CanvasObject { return []fyne.CanvasObject{p.name, p.hours, p.why} }
func (p *day) fits() bool                   { return p.ok }

func (p *day) hide() {
	for _, o := range p.objects() {
		o.Hide()
	}
}

// show lays out the day, in bold if it is today.
func (p *day) show(v *View, it screen.Item) {
	r, below := it.Rect, it.Rect
	lines := float32(flow.DayLines(it))
	if len(it.Detail) > 2 {
		r.H *= lines * flow.DayLine / (lines*flow.DayLine + flow.DayWhy)
	}
	below.Y, below.H = r.Y+r.H, it.Rect.H-r.H
	set := widgets.TextStyle{Size: max(v.look.Least, min(v.look.Text*1.3, r.H/lines*0.68, r.W/15.6)), Colour: widgets.Ink, Bold: it.Primary, Lines: 1, Middle: true}
	r.W = min(r.W, set.Size*20)
	left, right := r, r
	left.W = r.W * 0.62
	right.X, right.W = r.X+left.W, r.W-left.W
	name := []rune(v.say(it.Label))
	p.name.SetIn(strings.ToUpper(string(name[:1]))+string(name[1:])+" "+v.say(it.Detail[0]), set)
	set.Lines = int(lines)
	p.hours.SetIn(strings.Replace(v.say(it.Detail[1]), ", ", "\n", 1), set)
	set.Size, set.Bold, set.Lines = max(v.look.Least, set.Size*0.75), false, 1
	p.why.SetIn(v.lines(it.Detail[2:]), set)
	p.ok = p.name.Fits(fyne.NewSize(left.W, r.H*1.2)) && p.hours.Fits(fyne.NewSize(right.W, r.H*1.2)) &&
		(len(it.Detail) < 3 || p.why.Fits(fyne.NewSize(below.W, below.H*1.2)))
	put(p.name, left)
	put(p.hours, right)
	put(p.why, below)
}

// clockPiece shows the time and, unless the text is large, the date.
type clockPiece struct{ c *widgets.Clock }

func (p *clockPiece) objects() []fyne.CanvasObject { return []fyne.CanvasObject{p.c} }
func (p *clockPiece) hide()                        { p.c.Hide() }
func (p *clockPiece) fits() bool                   { return true }

func (p *clockPiece) show(v *View, it screen.Item) {
	date := ""
	if t, err := time.Parse("2006-01-02", it.Value); err == nil && !v.look.Large {
		date = i18n.ShortDate(v.lang, t)
	}
	put(p.c, it.Rect)
	p.c.Set(v.say(it.Label), date)
}
