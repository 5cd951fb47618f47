package slide

import (
	"image"
	"image/color"
	"math"
	"slices"
	"strings"

	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/office/plan"
	"okienko/office/signage"
)

// An alert is an urgent message in all its languages. It either takes the whole panel, as here, or
// appears in a band above other content (see alert_band.go).
//
// Lengths in this layout are in steps, a unit that shrinks until the content fits the page. A bare
// number is a font size in bold and light, and spacing in stack, ruled and beside. The last number
// passed to set and fit is the largest step, as a multiple of the usual text size.

// Alert draws an alert in the size of the whole panel.
func Alert(a signage.Alert, params Params) *image.RGBA { return composeAlert(a, params).paint(nil) }

// languagesOf returns the languages of an alert, the main one first.
func (p *page) languagesOf(a signage.Alert) []signage.Variant {
	return a.Languages(p.params.Plan.Language)
}

// alertDetail says which optional parts of an alert are shown. Its titles and its text in the main
// language always are.
type alertDetail struct{ translations, footer bool }

// composeAlert lays out an alert. The main text is never cut short, since it may be an instruction.
func composeAlert(a signage.Alert, params Params) *page {
	p, _ := fittedAlert(a, params)
	return p
}

// fittedAlert lays out an alert with as much detail as fits, and returns that detail too. It gives
// up the footer before the translations, unless the footer credits a source. A page that is
// crowded, meaning that some text is illegible or has no room, does not fit. If no attempt fits,
// the last one is returned.
func fittedAlert(a signage.Alert, params Params) (p *page, d alertDetail) {
	attempts := []alertDetail{
		{translations: true, footer: true},
		{translations: true, footer: a.Source != ""},
		{translations: false, footer: true},
	}
	for _, d = range attempts {
		p = newPage(signage.Slide{}, params, params.Screen.Panel.Width, params.Screen.Panel.Height)
		p.alert(a, d)
		if !p.isCrowded() {
			break
		}
	}
	return p, d
}

// CheckAlert describes what of an alert would be lost or illegible on a screen. It returns an empty
// text if all is well.
func CheckAlert(a signage.Alert, params Params) phrase.Text {
	switch p, d := fittedAlert(a, params); {
	case p.isCrowded():
		return problem(params, "text", "slide.check.alert", 0).Text
	case !d.translations && slices.ContainsFunc(p.languagesOf(a)[1:], func(v signage.Variant) bool { return a.Text.Own(v) != "" }):
		return problem(params, "text", "slide.check.alert_translations", 0).Text
	}
	return phrase.Text{}
}

// alert lays out an alert on the page. Own returns a text only if it was written in the given
// language, and an empty text takes no room.
func (p *page) alert(a signage.Alert, d alertDetail) {
	const (
		signShare    = 0.17 // of the free width
		maxSignSteps = 6
		maxStepShare = 0.06 // of the page's shorter side
	)

	c := alertColours(a)
	if p.params.Screen.Settings.Contrast {
		c = colourPair{black, contrastPalette.accent}
	}
	p.background = c.background

	if d.footer {
		p.setAlertFooter(c.background, c.foreground, p.alertEnd(a), "")
	}
	if a.Drill {
		p.drillStrip()
	}
	p.addMargins()

	sign := alertSign(a).in(c.foreground)
	level := bold(1, c.foreground).text(strings.ToUpper(p.alertName(a)))
	var parts []block
	for i, v := range p.languagesOf(a) {
		title := bold(1.5, c.foreground).text(a.Title.Own(v))
		text := light(0.9, c.foreground).text(a.Text.Own(v))
		if i == 0 {
			title = bold(2.6, c.foreground).text(a.Title.Own(v))
			text = light(1.15, c.foreground).text(a.Text.Own(v))
		} else if !d.translations {
			text = nil
		}
		parts = append(parts, stack(0.15, title, text))
	}

	message := ruled(c.foreground, 0.5, parts...)
	if p.isWide() {
		side := signShare * p.free.w
		message = beside(sign, func(s sizes) float64 { return min(side, maxSignSteps*s.step) }, 1.2, start, stack(0.1, level, message))
	} else {
		message = stack(0.6, beside(sign, steps(4), 0.8, middle, level), message)
	}

	p.set(message, p.free, maxStepShare*min(p.whole.w, p.whole.h)/p.usualSize, optical)
}

func alertColours(a signage.Alert) colourPair {
	if a.AllClear {
		return colourPair{color.RGBA{0x0b, 0x5d, 0x2e, 0xff}, white}
	}
	return levelColoursOf(a.Level)
}

func alertSign(a signage.Alert) pictogram {
	if a.AllClear {
		return checkSign
	}
	if a.Level == signage.Advice {
		return infoSign
	}
	return warningSign
}

// alertEnd returns the footer's text, which says until when an alert applies in the languages of
// its title: "Do / Until / До 11:30". It names the issuer of an official warning, but not a person
// who raised an alert.
func (p *page) alertEnd(a signage.Alert) string {
	if !a.TellsEnd() {
		return ""
	}

	var words []string
	for _, v := range p.languagesOf(a) {
		if a.Title.Own(v) != "" {
			words = append(words, strings.TrimSpace(i18n.Localize(v.Language(), phrase.T("slide.until", "When", ""))))
		}
	}

	end := p.translate("slide.valid_until", "When", p.moment(a.Until))
	until := p.local(a.Until)
	if len(words) > 1 {
		end = capitalize(strings.Join(words, " / ")) + " " + phrase.Clock(until)
		if p.daysTo(until) != 0 {
			end += until.Format(" (2.01)")
		}
	}

	if a.Source == "" {
		return end
	}
	if a.Begins > p.params.Now {
		end = p.alertTime(a)
	}
	return joinWithDots(end, a.By)
}

// alertTime says until when an alert applies and, if it has not begun, also from when.
func (p *page) alertTime(a signage.Alert) string {
	if !a.TellsEnd() {
		return ""
	}
	if a.Begins > p.params.Now {
		return p.translate("slide.from_until", "From", p.moment(a.Begins), "Until", p.moment(a.Until))
	}
	return p.translate("slide.until", "When", p.moment(a.Until))
}

// alertName returns an official warning's level, or else a word for the alert's severity.
func (p *page) alertName(a signage.Alert) string {
	switch {
	case a.Source != "" || a.Level == signage.Advice:
		return p.levelName(a.Level)
	case a.Level == signage.Red:
		return p.translate("slide.alarm")
	}
	return p.translate("slide.attention")
}

// drillStrip sets a strip at the top that says in every language that this is a drill, so that
// nobody is frightened.
func (p *page) drillStrip() {
	const (
		maxTextHeight = 2.6 // usual text sizes, like the padding
		totalPadding  = 0.6
		topPadding    = 0.3
	)

	var words []string
	for _, lang := range plan.Languages(p.lang) {
		words = append(words, i18n.Translate(lang, "slide.drill", 0, nil))
	}
	c := colourPair{black, white}
	if p.background == black {
		c = plainColours
	}

	area := p.free.inset(p.margin(), 0)
	laid := p.fit(bold(1.4, c.foreground).aligned(middle).text(joinWithDots(words...)), rect{w: area.w, h: maxTextHeight * p.usualSize}, 1.2)
	height := math.Round(laid.height + totalPadding*p.usualSize)
	p.add(filled(rect{0, 0, p.whole.w, height}, c.background, 0))
	p.put(laid, area.x, topPadding*p.usualSize)
	p.free.y = height
	p.free.h = p.free.h - height
}
