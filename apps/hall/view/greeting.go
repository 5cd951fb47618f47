package view

import (
	"fyne.io/fyne/v2"

	"okienko/apps/hall/flow"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/widgets"
)

// greeting shows the logo, a title and a few lines when there is no call.
type greeting struct {
	box       *fyne.Container
	sign      *widgets.Logo
	title     *label
	lines     *label
	titleText string
	linesText string
}

func newGreeting() *greeting {
	g := &greeting{sign: widgets.NewLogo(widgets.LogoView{}), title: newLabel(), lines: newLabel()}
	g.box = group(g.sign, g.title, g.lines)
	return g
}

func (g *greeting) set(b flow.Board) {
	setVisible(g.box, b.Scene != flow.Calling)
	if b.Scene == flow.Calling {
		return
	}

	g.sign.Set(widgets.LogoView{Crest: b.Brand.Crest})
	g.titleText = localize(b, b.Greeting.Title)
	g.linesText = ""
	add := func(line string) {
		if g.linesText != "" {
			g.linesText += "\n"
		}
		g.linesText += line
	}
	for _, line := range b.Greeting.Lines {
		add(localize(b, line))
	}
	if at := b.Greeting.Opens; !at.IsZero() {
		add(localizeKey(b, "hall.opens"))
		add(i18n.ShortDate(b.Lang, at) + ", " + phrase.Clock(at))
	}
}

// arrange stacks the logo, title and lines in the middle of the dark panel.
func (g *greeting) arrange(p layout) {
	if !g.box.Visible() {
		return
	}

	// All in units.
	const (
		maxLogoSize, minLogoSize = 190, 60
		titleSize, linesSize     = 124, 58
		gapBelowLogo             = 34
		bothGaps                 = 54 // below the logo and below the title
		centringReserve          = 70
	)

	// The most that each text may take of the height.
	const (
		maxTitleShare = 0.4
		maxLinesShare = 0.45
	)

	u, r := p.unit, p.greeting

	title := widgets.TextStyle{Size: titleSize * u, Bold: true, Colour: widgets.Foreground, Lines: 2}
	title = shrinkToFit(g.titleText, title, rect{w: r.w, h: r.h * maxTitleShare})
	lines := widgets.TextStyle{Size: linesSize * u, Colour: widgets.Soft}
	lines = shrinkToFit(g.linesText, lines, rect{w: r.w, h: r.h * maxLinesShare})
	g.title.SetIn(g.titleText, title)
	g.lines.SetIn(g.linesText, lines)
	titleHeight, linesHeight := g.title.HeightFor(r.w), g.lines.HeightFor(r.w)

	// The logo gets only the height that the words leave.
	sign := max(0, min(maxLogoSize*u, r.h-titleHeight-linesHeight-bothGaps*u))
	setVisible(g.sign, sign > minLogoSize*u)

	y := r.y + max(0, (r.h-sign-titleHeight-linesHeight-centringReserve*u)/2)
	position(g.sign, rect{r.x, y, r.w, sign})
	position(g.title, rect{r.x, y + sign + gapBelowLogo*u, r.w, titleHeight})
	position(g.lines, rect{r.x, y + sign + titleHeight + bothGaps*u, r.w, linesHeight})

}
