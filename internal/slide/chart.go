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
		s.texts, _ = localised(p.lang, g.Rows, n)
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
		p.above(heading, 0.4, 1)
		p.set(p.lines(labels, all, p.free.h), p.free, 1, start)
	case p.Content.Shape == signage.Shares && least == 0:
		p.set(stack(0.8, heading, p.shares(labels, all[0])), p.free, 1.3, start)
	default:
		p.set(stack(0.8, heading, p.bars(labels, all)), p.free, 1.3, start)
	}
}

// bars lie, so that labels and values are read as text. On a narrow page a label stands above its bar.
func (p *page) bars(labels []string, all []series) block {
	least, most := extent(all)
	value, label := bold(1, p.ink), light(1, p.ink).atMost(p.brief)
	text := func(s series, i int) string {
		if len(all) > 1 {
			return joined(s.texts[i], s.name)
		}
		return s.texts[i]
	}
	var texts []string
	for _, s := range all {
		for i := range labels {
			texts = append(texts, text(s, i))
		}
	}
	reserved := value.widest(texts...)
	bar := func(n, i int) block {
		return func(width float64, s sizes) (out box) {
			room, v := width-reserved(s)-0.4*s.step, all[n].values[i]
			if room < 0.3*width {
				return tooWide
			}
			if math.IsNaN(v) {
				v = 0
			}
			from, to := room*(min(v, 0)-least)/(most-least), room*(max(v, 0)-least)/(most-least)
			out.put(value.line(text(all[n], i))(width, s), to+0.4*s.step, 0)
			out.add(filled(rect{from, 0.08 * out.height, max(to-from, 0.05*s.step), 0.84 * out.height}, p.series(n), 0.1*s.step))
			return out
		}
	}
	labelWidth := label.widest(labels...)
	return func(width float64, s sizes) box {
		var rows []block
		for i, name := range labels {
			var group []block
			for n := range all {
				group = append(group, bar(n, i))
			}
			if labelWidth(s) > 0.4*width && !p.wide() {
				rows = append(rows, stack(0.05, label.text(name), stack(0, group...)))
			} else {
				rows = append(rows, beside(label.text(name), func(sizes) float64 { return min(labelWidth(s), 0.42*width) }, 0.7, middle, stack(0, group...)))
			}
		}
		return stack(0.4, rows...)(width, s)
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
		label := light(1, p.ink).atMost(p.brief).text(part.label)
		if p.wide() {
			label = ending(label, 0.7, middle, value.line(part.text), value.widest(of.texts...))
		} else {
			label = stack(0, label, light(1, p.soft).line(part.text))
		}
		rows = append(rows, padded(0, 0.28, beside(percent.line(text), percent.widest("00%", text), 0.6, middle, label)))
	}
	return func(width float64, s sizes) (out box) {
		solid, reach := 0.11*width, 0.19*width
		tops := []float64{0}
		for _, row := range rows {
			out.put(row(width-reach-0.3*s.step, s), reach+0.3*s.step, out.height)
			tops = append(tops, out.height)
		}
		if out.height == tooWide.height {
			return tooWide
		}
		y, gap := 0.0, 0.06*s.step
		for i, part := range parts {
			h := out.height * part.value / total
			edge := min(gap, h/3)
			out.add(shape(p.surface, []point{{solid, y + edge}, {reach, tops[i] + gap}, {width, tops[i] + gap}, {width, tops[i+1] - gap}, {reach, tops[i+1] - gap}, {solid, y + h - edge}}))
			out.add(filled(rect{0, y + edge, solid + 1, h - 2*edge}, p.accent, 0))
			y += h
		}
		slices.SortStableFunc(out.elements, func(a, b element) int { return cmp.Compare(min(1, len(a.text)), min(1, len(b.text))) })
		return out
	}
}
