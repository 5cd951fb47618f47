package slide

import (
	"cmp"
	"math"
	"slices"
	"strconv"

	"okienko/office/signage"
)

// series is a column of a chart's table.
type series struct {
	name   string
	values []float64 // NaN where a cell is no number
	texts  []string
}

func (p *page) allSeries() (labels []string, all []series) {
	g := p.Content.Data.Table
	for _, row := range g.Rows {
		labels = append(labels, row[0])
	}
	for n := 1; n < len(g.Header); n++ {
		s := series{name: g.Header[n]}
		s.texts, _ = localised(p.lang, g, n)
		for i, row := range g.Rows {
			v, _ := strconv.ParseFloat(row[n], 64)
			if !number.MatchString(row[n]) {
				v, s.texts[i] = math.NaN(), "–"
			}
			s.values = append(s.values, v)
		}
		if slices.ContainsFunc(s.values, func(v float64) bool { return !math.IsNaN(v) }) {
			all = append(all, s)
		}
	}
	return labels, all
}

// extent returns the range of all values and of zero, which no chart leaves out.
func extent(all []series) (least, most float64) {
	for _, s := range all {
		for _, v := range s.values {
			if !math.IsNaN(v) {
				least, most = min(least, v), max(most, v)
			}
		}
	}
	if most-least < 1e-9 {
		most = least + 1
	}
	return least, most
}

func (p *page) chart() {
	labels, all := p.allSeries()
	if len(all) == 0 {
		p.table() // there are no numbers to draw
		return
	}
	p.listed()
	var measured block
	if len(all) == 1 || p.Content.Shape == signage.Shares {
		measured = light(0.9, p.soft).text(all[0].name)
	}
	heading := stack(0.1, p.heading(), measured)
	switch least, _ := extent(all[:1]); {
	case p.Content.Shape == signage.Line && len(labels) > 1:
		p.above(heading, 0.4, 1.15)
		p.set(p.lines(labels, all, min(p.free.h, 1.3*p.free.w)), p.free, 1, optical)
	case p.Content.Shape == signage.Shares && least == 0:
		p.headed(heading, p.shares(labels, all[0]), 1.3)
	default:
		p.headed(heading, p.bars(labels, all), 1.3)
	}
}

// bars lie, so that labels and values are read as text.
func (p *page) bars(labels []string, all []series) block {
	label := light(1, p.ink).atMost(p.brief)
	widest := label.widest(labels...)
	var inLine, stacked []block
	for i, name := range labels {
		var valued, captioned []block
		for n, s := range all {
			valued = append(valued, p.barWithValue(all, n, i))
			caption := name
			if len(all) > 1 {
				caption = joined(name, s.name)
			}
			value := bold(1, p.ink).aligned(end)
			captioned = append(captioned, stack(0.1, ending(label.text(caption), 0.6, end, value.line(s.texts[i]), value.widest(s.texts[i])), p.bareBar(all, n, i)))
		}
		inLine = append(inLine, func(width float64, s sizes) box {
			return beside(label.text(name), func(sizes) float64 { return min(widest(s), 0.42*width) }, 0.7, middle, airy(0, 0.1, valued...))(width, s)
		})
		stacked = append(stacked, stack(0.2, captioned...))
	}
	return func(width float64, s sizes) box {
		if p.wide() || float64(len(all)*len(labels))*2.6*p.unit > p.free.h && widest(s) < 0.4*width {
			return airy(0.2, 0.6, inLine...).in(width, s)
		}
		return airy(0.4, 0.9, stacked...).in(width, s)
	}
}

// barIn returns the bar of a series in a row, on a scale that fills an area.
func (p *page) barIn(all []series, n, row int, area rect) element {
	least, most := extent(all)
	v := all[n].values[row]
	if math.IsNaN(v) {
		v = 0
	}
	from, to := area.w*(min(v, 0)-least)/(most-least), area.w*(max(v, 0)-least)/(most-least)
	return filled(rect{from, area.y, max(to-from, area.h/20), area.h}, p.series(n), area.h/10)
}

func (p *page) bareBar(all []series, n, row int) block {
	return func(width float64, s sizes) box {
		h := (0.45 + 0.6*s.air) * s.step
		return box{h, []element{p.barIn(all, n, row, rect{0, 0, width, h})}}
	}
}

// barWithValue ends a bar in its value, and in the name of its series if there are several.
func (p *page) barWithValue(all []series, n, row int) block {
	value, name := bold(1, p.ink), light(1, p.soft)
	var texts, names []string
	for _, s := range all {
		texts, names = append(texts, s.texts...), append(names, s.name)
	}
	words, widestValue, widestName := value.line(all[n].texts[row]), value.widest(texts...), name.widest()
	if len(all) > 1 {
		words, widestName = beside(words, value.widest(all[n].texts[row]), 0.5, start, name.line(all[n].name)), name.widest(names...)
	}
	return func(width float64, s sizes) (out box) {
		room := width - widestValue(s) - widestName(s) - s.step
		if room < 0.3*width {
			return tooWide
		}
		laid, more := words(width, s), 0.4*s.air*s.step
		bar := p.barIn(all, n, row, rect{0, 0.08 * laid.height, room, 0.84*laid.height + more})
		out.add(bar)
		out.put(laid, bar.right()+0.4*s.step, more/2)
		out.height = laid.height + more
		return out
	}
}

// share is a part of a whole.
type share struct {
	label, text string
	value       float64
}

// largestShares returns the parts by size. The smallest are summed up, since a sliver says nothing.
func (p *page) largestShares(labels []string, s series) (parts []share, total float64) {
	const most = 7
	for i, v := range s.values {
		if !math.IsNaN(v) {
			parts, total = append(parts, share{labels[i], s.texts[i], v}), total+v
		}
	}
	slices.SortStableFunc(parts, func(a, b share) int { return cmp.Compare(b.value, a.value) })
	if len(parts) > most {
		rest := share{label: p.say("slide.others")}
		for _, part := range parts[most-1:] {
			rest.value += part.value
		}
		parts = append(parts[:most-1], rest)
	}
	return parts, max(total, 1e-9)
}

// shares draws the whole as a column, from each part of which a band leads to its label.
func (p *page) shares(labels []string, of series) block {
	parts, total := p.largestShares(labels, of)
	percent, value := bold(1.25, p.accent).aligned(end), light(1, p.soft).aligned(end)
	var rows []block
	for _, part := range parts {
		text := strconv.Itoa(int(math.Round(100*part.value/total))) + "%"
		if text == "0%" && part.value > 0 {
			text = "<1%"
		}
		name := light(1, p.ink).atMost(p.brief)
		inLine := sum(name.widest(labels...), value.widest(of.texts...))
		label := func(width float64, s sizes) box {
			if p.wide() || inLine(s)+0.5*s.step <= width {
				return ending(name.text(part.label), 0.5, middle, value.line(part.text), value.widest(of.texts...))(width, s)
			}
			return stack(0, name.text(part.label), light(1, p.soft).line(part.text))(width, s)
		}
		rows = append(rows, padded(0.45, 0.25, beside(percent.line(text), percent.widest("00%", text), 0.6, middle, label)))
	}
	return func(width float64, s sizes) (out box) {
		solid, reach := 0.1*width, 0.18*width
		var words box
		tops := []float64{0}
		for _, row := range rows {
			words.put(padded(0, 0.6*s.air, row)(width-reach, s), reach, words.height)
			tops = append(tops, words.height)
		}
		if words.height == tooWide.height {
			return tooWide
		}
		y, gap := 0.0, 0.08*s.step
		for i, part := range parts {
			h := words.height * part.value / total
			edge, top, bottom := min(gap, h/3), tops[i]+gap, tops[i+1]-gap
			out.add(shape(p.surface, []point{{solid, y + edge}, {reach, top}, {width, top}, {width, bottom}, {reach, bottom}, {solid, y + h - edge}}))
			out.add(filled(rect{0, y + edge, solid + 1, h - 2*edge}, p.accent, 0))
			y += h
		}
		out.put(words, 0, 0)
		return out
	}
}
