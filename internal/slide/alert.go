package slide

import (
	"image"
	"math"
	"strconv"
	"strings"

	"okienko/internal/i18n"
	"okienko/internal/phrase"
	"okienko/office/signage"
)

// Alert returns an alert in the size of the whole panel.
func Alert(a signage.Alert, l Look) *image.RGBA { return composeAlert(a, l).paint(nil) }

// detail is how much of an alert is shown, besides its titles and the Polish text.
type detail struct{ translations, footer bool }

// composeAlert keeps the title in every language and the Polish text, which is never cut short: it may
// be an instruction. The other texts count for more than the footer, unless that credits a source.
func composeAlert(a signage.Alert, l Look) *page {
	p, _ := fittedAlert(a, l)
	return p
}

func fittedAlert(a signage.Alert, l Look) (p *page, d detail) {
	for _, d = range []detail{{true, true}, {true, a.Source != ""}, {false, true}} {
		p = newPage(signage.Slide{}, l, l.Screen.Panel.Width, l.Screen.Panel.Height)
		if p.alert(a, d); !p.crowded() {
			break
		}
	}
	return p, d
}

// CheckAlert says what of an alert would be lost or illegible on a screen, or nothing.
func CheckAlert(a signage.Alert, l Look) phrase.Text {
	switch p, d := fittedAlert(a, l); {
	case p.crowded():
		return problem(l, "text", "slide.check.alert", 0).Text
	case !d.translations && a.Text.EN+a.Text.UK != "":
		return problem(l, "text", "slide.check.alert_translations", 0).Text
	}
	return phrase.Text{}
}

func (p *page) alert(a signage.Alert, d detail) {
	c := levelSignal(a.Level)
	if p.look.Screen.Settings.Contrast {
		c = signal{black, contrast.accent}
	}
	p.ground = c.ground
	if d.footer {
		p.footer(c.ground, c.ink, p.alertEnd(a), "")
	}
	if a.Drill {
		p.drillStrip()
	}
	p.indent()
	sign, level := levelSign(a.Level).in(c.ink), bold(1, c.ink).text(strings.ToUpper(p.alertName(a)))
	var parts []block
	for _, v := range []signage.Variant{signage.Polish, signage.English, signage.Ukrainian} {
		title, text := bold(1.5, c.ink).text(a.Title.Own(v)), light(0.9, c.ink).text(a.Text.Own(v))
		if v == signage.Polish {
			title, text = bold(2.6, c.ink).text(a.Title.PL), light(1.15, c.ink).text(a.Text.PL)
		} else if !d.translations {
			text = nil
		}
		parts = append(parts, stack(0.15, title, text))
	}
	message := ruled(c.ink, 0.5, parts...)
	if p.wide() {
		side := 0.17 * p.free.w
		message = beside(sign, func(s sizes) float64 { return min(side, 6*s.step) }, 1.2, start, stack(0.1, level, message))
	} else {
		message = stack(0.6, beside(sign, steps(4), 0.8, middle, level), message)
	}
	p.set(message, p.free, 0.06*min(p.whole.w, p.whole.h)/p.unit, optical)
}

// alertEnd says until when, in the languages of the title: "Do / Until / До 11:30". Of a warning it
// also names the issuer; a person's name the public need not know.
func (p *page) alertEnd(a signage.Alert) string {
	var words []string
	for _, v := range []signage.Variant{signage.Polish, signage.English, signage.Ukrainian} {
		if a.Title.Own(v) != "" {
			words = append(words, strings.TrimSpace(i18n.Say(v.Language(), phrase.T("slide.until", "When", ""))))
		}
	}
	end := p.say("slide.valid_until", "When", p.moment(a.Until))
	if until := p.local(a.Until); len(words) > 1 {
		end = capital(strings.Join(words, " / ")) + " " + phrase.Clock(until)
		if p.daysTo(until) != 0 {
			end += until.Format(" (2.01)")
		}
	}
	if a.Source == "" {
		return end
	}
	if a.Begins > p.look.Now {
		end = p.alertTime(a)
	}
	return joined(end, a.By)
}

// alertTime says until when an alert holds, and of a warning that is raised ahead also from when.
func (p *page) alertTime(a signage.Alert) string {
	if a.Begins > p.look.Now {
		return p.say("slide.from_until", "From", p.moment(a.Begins), "Until", p.moment(a.Until))
	}
	return p.say("slide.until", "When", p.moment(a.Until))
}

// alertName is an official warning's level, or else a word for how grave an alert is.
func (p *page) alertName(a signage.Alert) string {
	switch {
	case a.Source != "" || a.Level == signage.Advice:
		return p.levelName(a.Level)
	case a.Level == signage.Red:
		return p.say("slide.alarm")
	}
	return p.say("slide.attention")
}

// drillStrip says in every language that this is a drill, so that nobody is frightened.
func (p *page) drillStrip() {
	var words []string
	for _, lang := range i18n.Codes() {
		words = append(words, i18n.Translate(lang, "slide.drill", 0, nil))
	}
	c := signal{black, white}
	if p.ground == black {
		c = plain
	}
	area := p.free.inset(p.margin(), 0)
	laid := p.fit(bold(1.4, c.ink).aligned(middle).text(joined(words...)), rect{w: area.w, h: 2.6 * p.unit}, 1.2)
	height := math.Round(laid.height + 0.6*p.unit)
	p.add(filled(rect{0, 0, p.whole.w, height}, c.ground, 0))
	p.put(laid, area.x, 0.3*p.unit)
	p.free.y, p.free.h = height, p.free.h-height
}

// BandHeight returns the height of Band.
func BandHeight(s signage.Screen) int { return int(3.2 * s.Panel.UsualText()) }

// Band returns alerts as a strip as wide as the panel. Those that find no room are counted.
func Band(alerts []signage.Alert, l Look) *image.RGBA { return composeBand(alerts, l).paint(nil) }

// Call returns a strip like Band that says who is called, for the time in which an alert hides the board.
func Call(words string, l Look) *image.RGBA {
	p := newPage(signage.Slide{}, l, l.Screen.Panel.Width, BandHeight(l.Screen))
	p.ground = black
	p.set(bold(2.4, white).aligned(middle).text(words), p.whole.inset(0.7*p.unit, 0.1*p.unit), 1, middle)
	return p.paint(nil)
}

// InBand returns how many of the alerts Band names.
func InBand(alerts []signage.Alert, l Look) int {
	return newPage(signage.Slide{}, l, l.Screen.Panel.Width, BandHeight(l.Screen)).roomFor(alerts)
}

func composeBand(alerts []signage.Alert, l Look) *page {
	p := newPage(signage.Slide{}, l, l.Screen.Panel.Width, BandHeight(l.Screen))
	shown := alerts[:p.roomFor(alerts)]
	for i, a := range shown {
		c, width := levelSignal(a.Level), p.whole.w/float64(len(shown))
		cell := rect{float64(i) * width, 0, width, p.whole.h}
		p.add(filled(cell, c.ground, 0))
		if i > 0 {
			p.add(filled(rect{cell.x, 0, p.unit / 8, cell.h}, black, 0))
		}
		row := p.bandRow(a, c)
		if more := "+" + strconv.Itoa(len(alerts)-len(shown)); i == len(shown)-1 && len(alerts) > len(shown) {
			row = ending(row, 0.5, middle, bold(1.2, c.ink).line(more), bold(1.2, c.ink).widest(more))
		}
		p.set(row, cell.inset(0.7*p.unit, 0.1*p.unit), 1, middle)
	}
	return p
}

// roomFor returns how many alerts stand side by side without a title being cut.
func (p *page) roomFor(alerts []signage.Alert) int {
	const sign, words = 6.5, 14 // units
	width := words * p.unit
	for i, a := range alerts {
		width = max(width, bold(1.2, black).widest(p.bandTitle(a))(sizes{step: p.unit}))
		if i > 0 && float64(i+1)*(width+sign*p.unit) > p.whole.w {
			return i
		}
	}
	return len(alerts)
}

func (p *page) bandTitle(a signage.Alert) string {
	if a.Drill {
		return p.say("slide.drill") + ": " + a.Title.PL
	}
	return a.Title.PL
}

// bandRow puts the translations beside the title, or else below it if the level can move up.
func (p *page) bandRow(a signage.Alert, c signal) block {
	title, level, until := p.bandTitle(a), p.alertName(a), p.alertTime(a)
	upper, lower, translated := bold(1.2, c.ink), light(1, c.ink), joined(a.Title.EN, a.Title.UK)
	words := func(width float64, s sizes) box {
		fits := func(t style, text string) bool { return t.widest(text)(s) <= width }
		if !fits(upper, joined(title, translated)) && fits(upper, joined(title, level)) && fits(lower, translated) {
			return stack(0, upper.line(joined(title, level)), lower.longest(joined(translated, until), translated))(width, s)
		}
		return stack(0, upper.longest(joined(title, translated), title), lower.longest(joined(level, until), level))(width, s)
	}
	return beside(levelSign(a.Level).in(c.ink), steps(2.2), 0.6, middle, words)
}
