package slide

import (
	"image/color"
	"slices"
)

// pictogram is a list of lines on a grid of 24 by 24, like the icons of package widgets.
type pictogram [][]point

var (
	ring         = arc(point{12, 12}, 10, 0, 360)
	warningSign  = pictogram{{{12, 2.5}, {22.5, 21}, {1.5, 21}, {12, 2.5}}, {{12, 9.5}, {12, 14}}, {{12, 17.4}, {12, 17.6}}}
	infoSign     = pictogram{ring, {{12, 11.5}, {12, 17}}, {{12, 7.4}, {12, 7.6}}}
	checkSign    = pictogram{ring, {{7.5, 12.5}, {10.7, 15.7}, {16.5, 9}}}
	closedSign   = pictogram{ring, {{7, 12}, {17, 12}}}
	unknownSign  = pictogram{ring, append(arc(point{12, 9.5}, 3, 190, 420), point{12, 13.5}), {{12, 17.1}, {12, 17.3}}}
	calendarSign = pictogram{{{3.5, 5}, {20.5, 5}, {20.5, 21}, {3.5, 21}, {3.5, 5}}, {{3.5, 10.5}, {20.5, 10.5}}, {{8, 2.5}, {8, 6.5}}, {{16, 2.5}, {16, 6.5}}}
	placeSign    = pictogram{append(append([]point{{12, 22}}, arc(point{12, 9.5}, 7.5, 145, 395)...), point{12, 22}), arc(point{12, 9.5}, 2.4, 0, 360)}
	clockSign    = pictogram{ring, {{12, 6.5}, {12, 12}, {15.5, 14.5}}}

	dropSign  = pictogram{slices.Concat([]point{{12, 2}}, arc(point{12, 14.5}, 7.5, -37, 217), []point{{12, 2}}), arc(point{12, 14.5}, 3.8, 10, 80)}
	boltSign  = pictogram{{{13.5, 2}, {4, 14}, {11.5, 14}, {10.5, 22}, {20, 10}, {12.5, 10}, {13.5, 2}}}
	flameSign = pictogram{
		slices.Concat([]point{{12.5, 2}, {14.5, 6}}, arc(point{12, 14.5}, 7.5, -40, 205), []point{{6.8, 8.5}, {9, 10.5}, {9.8, 6}, {12.5, 2}}),
		slices.Concat([]point{{12, 14}}, arc(point{12, 19}, 2.8, -35, 215), []point{{12, 14}}),
	}
	radiatorSign = pictogram{
		{{2, 13}, {22, 13}}, {{2, 19.5}, {22, 19.5}}, {{5, 10.5}, {5, 22}}, {{9.7, 10.5}, {9.7, 22}}, {{14.3, 10.5}, {14.3, 22}}, {{19, 10.5}, {19, 22}},
		{{7.5, 2}, {6.5, 3.6}, {7.5, 5.2}, {6.5, 6.8}}, {{12.5, 2}, {11.5, 3.6}, {12.5, 5.2}, {11.5, 6.8}}, {{17.5, 2}, {16.5, 3.6}, {17.5, 5.2}, {16.5, 6.8}},
	}
	barrierSign = pictogram{
		{{2, 7}, {22, 7}, {22, 14}, {2, 14}, {2, 7}}, {{4, 14}, {9, 7}}, {{9.5, 14}, {14.5, 7}}, {{15, 14}, {20, 7}},
		{{6, 14}, {6, 21}}, {{18, 14}, {18, 21}}, {{3.5, 21}, {8.5, 21}}, {{15.5, 21}, {20.5, 21}}, {{6, 3.4}, {6, 3.6}}, {{18, 3.4}, {18, 3.6}},
	}
	coneSign        = pictogram{{{5, 21}, {10.5, 3}, {13.5, 3}, {19, 21}}, {{2, 21}, {22, 21}}, {{8.6, 9.5}, {15.4, 9.5}}, {{7, 15}, {17, 15}}}
	thermometerSign = pictogram{
		slices.Concat(arc(point{12, 5}, 3, 180, 360), arc(point{12, 17}, 5, -53, 233), []point{{9, 5}}),
		{{12, 9}, {12, 16}}, arc(point{12, 17}, 0.8, 0, 360),
	}
)

// faceSign smiles for a mood of 1 and frowns for -1.
func faceSign(mood float64) pictogram {
	var mouth []point
	for x := -1.0; x <= 1; x += 0.125 {
		mouth = append(mouth, point{12 + 4.2*x, 15.5 + mood*(1.2-2.4*x*x)})
	}
	return pictogram{ring, {{8.5, 9}, {8.5, 10}}, {{15.5, 9}, {15.5, 10}}, mouth}
}

// in returns the pictogram as a square as wide as its block.
func (g pictogram) in(c color.RGBA) block {
	onGrid := stroke(c, 2, g...) // once, since a block is laid out many times
	return func(width float64, _ sizes) box {
		e, k := onGrid, width/24
		e.rect = rect{k * e.x, k * e.y, k * e.w, k * e.h}
		e.zoom = k
		return box{width, []element{e}}
	}
}

// onDisc returns the pictogram on a disc as wide as its block.
func (g pictogram) onDisc(c colourPair) block {
	const share = 0.64 // of the disc's width
	sign := g.in(c.foreground)
	return func(width float64, s sizes) box {
		out := box{width, []element{shape(c.background, arc(point{width / 2, width / 2}, width/2, 0, 360))}}
		out.put(sign(share*width, s), (1-share)*width/2, (1-share)*width/2)
		return out
	}
}

func (g pictogram) scaled(k float64) pictogram {
	lines := make(pictogram, len(g))
	for i, line := range g {
		for _, p := range line {
			lines[i] = append(lines[i], point{p.x * k, p.y * k})
		}
	}
	return lines
}

// labelled sets the pictogram before the first line of a text.
func (g pictogram) labelled(t style, text string) block {
	if text == "" {
		return nil
	}
	size := func(s sizes) float64 { return 1.05 * s.fontSize(t.steps) }
	return beside(padded(0, 0.1*t.steps, g.in(t.colour)), size, 0.45, start, t.text(text))
}

// banner sets the pictogram and some words on a coloured tile.
func (g pictogram) banner(c colourPair, size float64, words block) block {
	return tile(c.background, 0.6, 0.45, beside(g.in(c.foreground), steps(size), 0.6, middle, words))
}
