package framed

// piece is something measured for a width, and ready to be drawn.
type piece struct {
	high    float32 // at least
	wants   float32 // the height at which it hides nothing, if greater
	stretch stretch
	draw    func(rect)
}

// stretch is how gladly a piece takes height that nothing wants.
type stretch int

const (
	rigid   stretch = iota
	willing         // a table, which gains only blank rows
	eager           // a chart
)

func fixed(high float32, draw func(rect)) piece { return piece{high: high, draw: draw} }

func (p piece) whole() float32 { return max(p.high, p.wants) }

// atMost returns p leaving empty what it would stretch beyond a height.
func (p piece) atMost(high float32) piece {
	return piece{p.high, p.wants, p.stretch, func(r rect) { p.draw(r.CutTop(min(r.H, max(high, p.whole())))) }}
}

// padded returns p within a margin. ground, if set, draws behind both.
func (p piece) padded(x, y float32, ground func(rect)) piece {
	return piece{p.high + 2*y, p.whole() + 2*y, p.stretch, func(r rect) {
		if ground != nil {
			ground(r)
		}
		p.draw(r.Inset(x, y))
	}}
}

// stack returns pieces one below the other. Those without height are left out.
func stack(apart float32, pieces ...piece) (all piece) {
	var shown []piece
	for _, p := range pieces {
		if p.high > 0 {
			shown = append(shown, p)
			all.high, all.wants, all.stretch = all.high+p.high+apart, all.wants+p.whole()+apart, max(all.stretch, p.stretch)
		}
	}
	all.high, all.wants = max(0, all.high-apart), max(0, all.wants-apart)
	least, most := all.high, all.stretch
	all.draw = func(r rect) {
		for i, high := range share(shown, r.H-least, most) {
			shown[i].draw(r.CutTop(high))
			r.CutTop(apart)
		}
	}
	return all
}

// share returns the heights of pieces. Spare height goes evenly to those that hide something, then to those that stretch most.
func share(pieces []piece, spare float32, most stretch) []float32 {
	heights := make([]float32, len(pieces))
	for i, p := range pieces {
		heights[i] = p.high
	}
	give := func(lack func(i int) float32) {
		var takers []int
		for i := range pieces {
			if lack(i) > 0 {
				takers = append(takers, i)
			}
		}
		for n, i := range takers {
			more := max(0, min(lack(i), float32(int(spare)/(len(takers)-n))))
			heights[i], spare = heights[i]+more, spare-more
		}
	}
	for range 2 { // what one did not need goes to the others
		give(func(i int) float32 { return pieces[i].wants - heights[i] })
	}
	give(func(i int) float32 {
		if most == rigid || pieces[i].stretch != most {
			return 0
		}
		return spare
	})
	return heights
}

// abreast returns pieces side by side, all of one height.
func abreast(widths []float32, pieces []piece) (all piece) {
	for _, p := range pieces {
		all.high, all.wants, all.stretch = max(all.high, p.high), max(all.wants, p.wants), max(all.stretch, p.stretch)
	}
	all.draw = func(r rect) {
		for i, p := range pieces {
			p.draw(r.CutLeft(widths[i]))
			r.CutLeft(gap)
		}
	}
	return all
}

// each returns the width of one of n pieces abreast.
func each(width float32, n int) float32 { return (width+gap)/float32(n) - gap }
