package view

import (
	"fyne.io/fyne/v2"

	"okienko/apps/hall/flow"
	"okienko/widgets"
)

// dropped lists the numbers that were still waiting at closing, in place of the week.
type dropped struct {
	box           *fyne.Container
	title, advice *words
	numbers       []*words
}

func newDropped() *dropped {
	d := &dropped{title: newWords(), advice: newWords()}
	d.box = group(d.title, d.advice)
	return d
}

func (d *dropped) arrange(b flow.Board, p places, n need) {
	list := b.Greet.Dropped
	if show(d.box, len(list) > 0); len(list) == 0 {
		return
	}
	r := p.list
	set := widgets.TextStyle{Size: p.text, Bold: true, Colour: widgets.Ink, Lines: 1, Middle: true}
	head := p.head
	if p.dated { // the clock stands above, not in this line
		head.h, set.Lines = p.text*2.6, 2
		r.y, r.h = head.y+head.h, r.y+r.h-head.y-head.h
	}
	write(d.title, text(b, "hall.dropped"), set, head)
	foot := min(p.text*3.4, r.h*0.3)
	r.h -= foot
	set.Size, set.Bold, set.Lines = p.text*0.85, false, 3
	write(d.advice, text(b, "hall.dropped_advice"), set, rect{r.x, r.y + r.h, r.w, foot})

	// As many columns as make the numbers largest.
	const gap, pitch = 0.5, 1.32 // in ems
	wide := n.widest
	for _, number := range list {
		wide = max(wide, ems(number))
	}
	set = widgets.TextStyle{Bold: true, Colour: widgets.Ink, Lines: 1, Middle: true}
	columns := 1
	for c := 1; c <= len(list); c++ {
		down := (len(list) + c - 1) / c
		size := min(wantedSize(n.least, p.unit), r.w/(float32(c)*(wide+gap)-gap+0.1), r.h/float32(down)/pitch)
		if size > set.Size {
			set.Size, columns = size, c
		}
	}
	for len(d.numbers) < len(list) {
		d.numbers = append(d.numbers, newWords())
		d.box.Add(d.numbers[len(d.numbers)-1])
	}
	em := set.Size
	for i, w := range d.numbers {
		if show(w, i < len(list)); i < len(list) {
			write(w, list[i], set, rect{r.x + float32(i%columns)*(wide+gap)*em, r.y + float32(i/columns)*pitch*em, (wide + 0.1) * em, pitch * em})
		}
	}
}
