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

// A piece draws one item of the kiosk's screen. This file has the pieces that only show text. The flow
// has already placed each item (it.Rect), so a piece chooses only the sizes within that rectangle.
//
// v.style.Text is the usual text size, MinText is the smallest legible size, and Large is the mode
// with large letters. A bare factor of a text size is a design choice, with no formula behind it. An
// item's Value often names a variant, such as flow.Prominent, and Minor asks for a plainer look.

// localizeLines translates texts and joins them with newlines.
func (v *View) localizeLines(list []phrase.Text) string {
	lines := make([]string, len(list))
	for i, t := range list {
		lines[i] = v.localize(t)
	}
	return strings.Join(lines, "\n")
}

// factPiece shows an icon, a caption and details.
type factPiece struct{ fact *widgets.Fact }

func (p *factPiece) objects() []fyne.CanvasObject { return []fyne.CanvasObject{p.fact} }
func (p *factPiece) hide()                        { p.fact.Hide() }
func (p *factPiece) fits() bool                   { return p.fact.Fits() }

func (p *factPiece) show(v *View, it screen.Item) {
	text := v.style.Text
	view := widgets.FactView{
		Icon:    widgets.Icon(it.Glyph),
		Caption: v.localize(it.Label),
		Text:    v.localizeLines(it.Detail),
		Least:   v.style.MinText,
	}

	// A tall fact gets larger text. Size is the size of the bold text, and Quiet is the size of the
	// lines around it. The special kinds of fact below replace both.
	const maxTextScale, boldScale, quietScale = 1.5, 1.15, 0.72

	// The height holds FactLines text sizes for each detail, and FactFrame for everything else.
	sizeByHeight := it.Rect.H / (flow.FactLines*float32(len(it.Detail)) + flow.FactFrame)
	view.Size = max(text, min(sizeByHeight, text*maxTextScale)) * boldScale
	view.Quiet = view.Size * quietScale

	switch {
	case it.Role == screen.Caption: // a large value under its explanation; it has at least one detail
		const (
			valueScale       = 1.8
			explanationScale = 1.15
			prominentShare   = 0.4 // of the height
			minLineEms       = 8   // that the width must hold
		)

		view.Size = text * valueScale
		view.Quiet = text * explanationScale
		if it.Value == flow.Prominent {
			view.Size = max(view.Size, min(it.Rect.H*prominentShare, it.Rect.W/minLineEms))
		}
		// Only the last detail is bold. The others join the label above it.
		last := len(it.Detail) - 1
		view.Text = v.localize(it.Detail[last])
		view.Caption = v.localizeLines(append([]phrase.Text{it.Label}, it.Detail[:last]...))
		view.Caption = strings.ReplaceAll(view.Caption, ". ", ".\n") // one instruction per line
	case v.style.Large:
		view.Icon = widgets.NoIcon
		view.Size, view.Quiet = flow.LargeFactSizes(it, text, v.style.MinText, it.Rect.W)
	case it.Value == flow.Leading || it.Minor:
		view.Size, view.Quiet = flow.PlainFactSizes(it, text, it.Rect.W)
	}

	// If a fact gives only the wait, the time alone is bold, and the words before it join the caption.
	if w, ok := flow.EmphasizeWait(it, v.lang, view.Size, it.Rect.W); ok {
		view.Caption = strings.TrimSpace(view.Caption + "\n" + w.Lead)
		view.Text = w.Time
		view.Size = w.Size
	}

	if it.Minor { // the label takes the bold line, and the details go below it
		view.More = view.Text
		view.Text = view.Caption
		view.Caption = ""
	}

	place(p.fact, it.Rect)
	p.fact.Set(view)
}

// posterPiece is the one message of a screen.
type posterPiece struct{ poster *widgets.Poster }

func (p *posterPiece) objects() []fyne.CanvasObject { return []fyne.CanvasObject{p.poster} }
func (p *posterPiece) hide()                        { p.poster.Hide() }
func (p *posterPiece) fits() bool                   { return p.poster.Fits() }

func (p *posterPiece) show(v *View, it screen.Item) {
	const minorScale = 0.8
	size := v.style.Text
	if it.Minor {
		size *= minorScale
	}
	large, rest := flow.SplitHeadline(it)
	place(p.poster, it.Rect)
	p.poster.Set(widgets.PosterView{
		Icon: widgets.Icon(it.Glyph), Text: v.localizeLines(large), More: v.localizeLines(rest), Size: size, Least: v.style.MinText,
	})
}

// noticeSqueeze is how much of its two margins a notice may lose, as a multiple of its text size.
const noticeSqueeze = 0.5

// noticePiece is a sentence across the screen. It is never amber, which is the colour of a call.
type noticePiece struct {
	band     *widgets.NoticeBand
	textFits bool
}

func (p *noticePiece) objects() []fyne.CanvasObject { return []fyne.CanvasObject{p.band} }
func (p *noticePiece) hide()                        { p.band.Hide() }
func (p *noticePiece) fits() bool                   { return p.textFits }

func (p *noticePiece) show(v *View, it screen.Item) {
	view := widgets.NoticeView{Weight: widgets.Info, Icon: widgets.Icon(it.Glyph), Text: v.localize(it.Label)}
	for _, more := range it.Detail {
		view.Text += " " + v.localize(more)
	}
	if it.Value == flow.Failure {
		view.Weight = widgets.Alarm
	}

	const (
		maxTextScale   = 1.2
		alarmHeightEms = 2.2
	)

	maxSize := v.style.Text * maxTextScale
	if it.Value == flow.UrgentTitles {
		view.Weight = widgets.Alarm
		maxSize = v.style.Text * flow.UrgentScale
	}
	if it.Value == flow.Alarm {
		view.Weight = widgets.Alarm
		maxSize = max(v.style.MinText, it.Rect.H/alarmHeightEms)
	}

	// Shrink the text until it fits, or has the smallest size allowed.
	for size := maxSize; ; size = max(v.style.MinText, size*shrinkStep) {
		view.Size = size
		overflow := widgets.NewNoticeBand(view).HeightFor(it.Rect.W) - it.Rect.H
		p.textFits = overflow <= size*noticeSqueeze
		if p.textFits || size <= v.style.MinText {
			break
		}
	}

	place(p.band, it.Rect)
	p.band.Set(view)
}

// headingPiece is the title of a screen, beside the pictogram or letter of its service.
type headingPiece struct {
	plate    *widgets.LetterPlate
	title    *widgets.Paragraph
	textFits bool
}

func newHeading() *headingPiece {
	return &headingPiece{plate: widgets.NewLetterPlate(""), title: widgets.NewParagraph("", widgets.TextStyle{})}
}

func (p *headingPiece) objects() []fyne.CanvasObject { return []fyne.CanvasObject{p.plate, p.title} }
func (p *headingPiece) fits() bool                   { return p.textFits }

func (p *headingPiece) hide() {
	p.plate.Hide()
	p.title.Hide()
}

func (p *headingPiece) show(v *View, it screen.Item) {
	const (
		titleScale      = 2 // of the body text
		largeTitleScale = 1.35
		minorScale      = 0.72 // of an ordinary title
		prominentScale  = 1.09
		plateEms        = 2.4
		plateGapEms     = 0.45
	)

	r := it.Rect
	maxSize := v.style.Text * titleScale
	if v.style.Large {
		maxSize = v.style.Text * largeTitleScale
	}
	if it.Minor {
		maxSize = max(v.style.MinText, maxSize*minorScale)
	}

	p.plate.Hide()

	// The plate is a square at the left, centred vertically. The title gets the rest of r.
	if it.Glyph != "" {
		side := min(r.H, maxSize*plateEms)
		gap := maxSize * plateGapEms
		if it.Value == flow.Prominent {
			side = r.H
			gap = maxSize
			maxSize *= prominentScale
		}
		place(p.plate, screen.Rect{X: r.X, Y: r.Y + (r.H-side)/2, W: side, H: side})
		p.plate.Set(it.Glyph)
		r.X = r.X + side + gap
		r.W = r.W - side - gap
	}

	// Shrink the title until it fits, or has the smallest size allowed.
	style := widgets.TextStyle{Size: maxSize, Bold: true, Colour: widgets.Foreground, Middle: true}
	for ; ; style.Size = max(v.style.MinText, style.Size*shrinkStep) {
		p.title.SetIn(v.localize(it.Label), style)
		p.textFits = p.title.Fits(fyne.NewSize(r.W, r.H))
		if p.textFits || style.Size <= v.style.MinText {
			break
		}
	}
	place(p.title, r)
}

// dayPiece shows a weekday with its date and hours, and the reason for any exception below.
type dayPiece struct {
	name, hours, reason *widgets.Paragraph
	textFits            bool
}

func newDay() *dayPiece {
	empty := func() *widgets.Paragraph { return widgets.NewParagraph("", widgets.TextStyle{}) }
	return &dayPiece{name: empty(), hours: empty(), reason: empty()}
}

func (p *dayPiece) objects() []fyne.CanvasObject {
	return []fyne.CanvasObject{p.name, p.hours, p.reason}
}
func (p *dayPiece) fits() bool { return p.textFits }

func (p *dayPiece) hide() {
	for _, o := range p.objects() {
		o.Hide()
	}
}

// show lays out the day, in bold if it is today. The name and the hours share a row, and the reason
// is below them.
func (p *dayPiece) show(v *View, it screen.Item) {
	r, below := it.Rect, it.Rect // r becomes the row, and below becomes the rest
	lines := float32(flow.DayLines(it))
	date, hours, why := it.Detail[0], it.Detail[1], it.Detail[2:]
	if len(why) > 0 { // the lines of hours and the reason share the height, as the flow has planned it
		r.H *= lines * flow.DayLine / (lines*flow.DayLine + flow.DayWhy)
	}

	const (
		oneLineEms      = 15.6
		severalLinesEms = 16.5
	)

	// ems is the width that the row needs, as a multiple of the text size.
	ems := float32(oneLineEms)
	if lines > 1 { // an afternoon's hours have a digit more
		ems = severalLinesEms
	}
	below.Y = r.Y + r.H
	below.H = it.Rect.H - r.H

	const (
		maxTextScale = 1.3  // of the body text
		maxLineShare = 0.68 // of a line's height
	)

	style := widgets.TextStyle{
		Size:   max(v.style.MinText, min(v.style.Text*maxTextScale, r.H/lines*maxLineShare, r.W/ems)),
		Colour: widgets.Foreground,
		Bold:   it.Primary,
		Lines:  1,
		Middle: true,
	}

	// On a wide screen the row is cut to maxRowEms text sizes, so that the hours stay near the name.
	const maxRowEms, nameShare = 20, 0.62
	r.W = min(r.W, style.Size*maxRowEms)
	left, right := r, r
	left.W = r.W * nameShare
	right.X = r.X + left.W
	right.W = r.W - left.W

	name := []rune(v.localize(it.Label))
	weekday := strings.ToUpper(string(name[:1])) + string(name[1:])
	p.name.SetIn(weekday+" "+v.localize(date), style)
	style.Lines = int(lines)
	p.hours.SetIn(strings.ReplaceAll(v.localize(hours), ", ", "\n"), style)

	const reasonScale = 0.75
	style.Size = max(v.style.MinText, style.Size*reasonScale)
	style.Bold = false
	style.Lines = 1
	p.reason.SetIn(v.localizeLines(why), style)

	const heightTolerance = 1.2

	// A text counts as fitting even if it is somewhat higher than its rectangle.
	fits := func(text *widgets.Paragraph, in screen.Rect) bool {
		return text.Fits(fyne.NewSize(in.W, in.H*heightTolerance))
	}
	p.textFits = fits(p.name, left) && fits(p.hours, right) && (len(why) == 0 || fits(p.reason, below))
	place(p.name, left)
	place(p.hours, right)
	place(p.reason, below)
}

// clockPiece shows the time and, unless the text is large, the date.
type clockPiece struct{ clock *widgets.Clock }

func (p *clockPiece) objects() []fyne.CanvasObject { return []fyne.CanvasObject{p.clock} }
func (p *clockPiece) hide()                        { p.clock.Hide() }
func (p *clockPiece) fits() bool                   { return true }

func (p *clockPiece) show(v *View, it screen.Item) {
	date := ""
	if t, err := time.Parse("2006-01-02", it.Value); err == nil && !v.style.Large {
		date = i18n.ShortDate(v.lang, t)
	}
	place(p.clock, it.Rect)
	p.clock.Set(v.localize(it.Label), date)
}
