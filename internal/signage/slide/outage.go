package slide

import (
	"regexp"
	"strings"

	"okienko/office/signage"
)

// Lengths in this layout are in steps, a unit that shrinks until the content fits the page. A bare
// number is a font size in bold and light, and spacing in stack, looseStack and beside. The last
// number passed to setAroundCode and setUnderBand is the largest step, as a multiple of the usual
// text size.

// topics have the same sign and colour in every town and style, as road signs do.
var topics = map[signage.Topic]struct {
	sign pictogram
	colourPair
}{
	signage.Water:      {dropSign, colourPair{rgb(0x8FD6FF), black}},
	signage.Power:      {boltSign, colourPair{rgb(0xF2F04B), black}},
	signage.Gas:        {flameSign, colourPair{rgb(0x86E8D0), black}},
	signage.Heating:    {radiatorSign, colourPair{rgb(0xFFB09C), black}},
	signage.Road:       {barrierSign, colourPair{rgb(0xA81E22), white}},
	signage.OtherTopic: {coneSign, colourPair{rgb(0xCBD3E0), black}},
}

// outage is the template of an outage or roadworks. It says what, when and where, in that order.
func (p *page) outage() {
	const (
		panelShare = 0.22 // of the free width
		signShare  = 0.7  // of the panel's width
	)

	topic, known := topics[p.Content.Topic]
	if !known {
		topic = topics[signage.OtherTopic]
	}
	if p.params.Screen.Settings.Contrast {
		topic.colourPair = colourPair{p.accent, black}
	}
	topic.colourPair = p.mutedIfCancelled(topic.colourPair)

	if len(p.Content.Media) > 0 {
		p.outagePicture(topic.sign)
		return
	}

	pages := p.Pages
	// Without a TypeSize the text was not divided, and any other pages are pictures. It is laid out as a single page,
	// just as the pager measured it.
	if p.TypeSize == 0 {
		p.Pages = 1
		defer func() { p.Pages = pages }()
	}

	period := capitalize(p.period(p.Content))
	details := looseStack(0.45, 0.4, placeSign.labelled(bold(1, p.foreground), p.Content.Place), p.streets(), p.prose(p.text()))
	if p.mayHaveTwoParts() && !p.isDivided() && p.setLargeHead(p.outageParts(topic.sign, topic.colourPair, period, details)) {
		return
	}

	body := looseStack(0.45, 0.4, clockSign.labelled(bold(1.05, p.accent), period), details)
	if !p.isWide() {
		maxScale := 1.35
		if p.isTall() {
			maxScale = 1.8
		}
		p.addMargins()
		p.setUnderBand(topic.colourPair, topic.sign, p.headline(1.7, topic.foreground), body, maxScale)
		return
	}

	panel, rest := p.free.splitLeft(panelShare * p.free.w)
	sign := topic.sign.in(topic.foreground)(min(signShare*panel.w, panel.h), sizes{})
	p.add(filled(panel, topic.background, 0))
	p.put(sign, (panel.w-sign.height)/2, (panel.h-sign.height)*optical)
	align := optical
	if p.Pages > 1 {
		align = start
	}
	p.setAroundCode(looseStack(0.45, 0.2, p.headline(1.9, p.foreground), body), p.padding(rest), 1.45, align)
}

// outageParts returns an outage as a head in the colours of its topic, and a body.
func (p *page) outageParts(sign pictogram, c colourPair, period string, details block) twoParts {
	ink := c.foreground // of the sign, which stands on white
	if ink == white {
		ink = c.background
	}
	return twoParts{
		badge:        piece{sign.onDisc(colourPair{white, ink}), steps(4.2)},
		head:         stack(0.3, p.headlineStyle(2.1, c.foreground).text(p.title()), clockSign.labelled(bold(1.05, c.foreground), period)),
		body:         details,
		fieldColour:  c.background,
		mosaicColour: white,
		paperColour:  p.background,
	}
}

// outagePicture sets a picture, such as the map of a detour, with the outage's title and dates.
func (p *page) outagePicture(sign pictogram) {
	title := sign.labelledIfRoom(bold(1.4, p.foreground).asHeadline(), p.title())
	when := clockSign.labelledIfRoom(bold(1.05, p.accent), capitalize(p.period(p.Content)))
	p.setLabelledPicture(stack(0.2, title, when, light(1, p.foreground).text(p.Content.Media[0].Caption.In(p.Variant))))
}

// streets returns the affected streets: a few with a sign each, or many in columns.
func (p *page) streets() block {
	const maxWithSigns = 3

	t := bold(1, p.foreground)
	streets := streetsOf(p.Content.Streets)
	if len(streets) <= maxWithSigns && p.Pages <= 1 {
		var places []block
		for _, street := range streets { // a sign for each, or those that wrap would run together
			places = append(places, placeSign.labelled(t, street))
		}
		return stack(0.15, places...)
	}

	dot := func(_ float64, s sizes) box {
		return box{elements: []element{disc(point{0.2 * s.fontSize(1), 0.66 * s.fontSize(1)}, 0.16*s.fontSize(1), p.accent)}}
	}
	var list []listEntry
	for _, street := range streets {
		list = append(list, listEntry{beside(dot, ems(0.7), 0, start, t.text(street)), sum(ems(0.7), t.widest(street))})
	}
	return columned(0.12, list)
}

// nextStreet matches a comma or semicolon before a capital letter, or before a Polish abbreviation such as "ul." (street).
var nextStreet = regexp.MustCompile(`[,;] +(\p{Lu}|(?:ul|al|pl|os)\.)`)

// streetsOf returns a street for each line. A long line is taken for a pasted list, and divided.
// One with a colon, such as "Zalesie: Polna, Leśna", stays whole, so that its streets keep their village.
func streetsOf(text string) (streets []string) {
	const long = 120 // bytes
	for line := range strings.Lines(text) {
		line = strings.TrimSpace(line)
		if len(line) > long && !strings.Contains(line, ":") {
			line = nextStreet.ReplaceAllString(line, "\n$1")
		}
		if line != "" {
			streets = append(streets, strings.Split(line, "\n")...)
		}
	}
	return streets
}
