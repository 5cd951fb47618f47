// Package plot computes the geometry of a chart of one or two series, so that it looks the same on
// screen and in a report. The caller measures the texts and does the drawing. The second series is
// drawn first, so that it lies behind the first.
package plot

import "slices"

import "strings"

// NoValue marks a missing value.
const NoValue = -1

// Data is what a chart shows.
type Data struct {
	Categories int     // the number of categories along the axis
	Series     [][]int // a value for each category, in units of the last decimal
	Digits     int     // decimals of all values
}

func (d Data) value(series, category int) int {
	if s := d.Series[series]; category < len(s) {
		return s[category]
	}
	return NoValue
}

// Max returns the greatest value of all series.
func (d Data) Max() (maximum int) {
	for _, s := range d.Series {
		for _, v := range s {
			maximum = max(maximum, v)
		}
	}
	return maximum
}

// Label returns the text at the end of a bar: the values of one category.
func (d Data) Label(category int, format func(int) string) string {
	var all []string
	for series := range d.Series {
		if v := d.value(series, category); v != NoValue {
			all = append(all, format(v))
		}
	}
	return strings.Join(all, " · ")
}

// Unit returns how the number 1 is stored: 100 if values have two decimals.
func (d Data) Unit() int {
	unit := 1
	for range d.Digits {
		unit *= 10
	}
	return unit
}

// Scale returns the spacing and the top of a grid of at most maxIntervals. The spacing is 1, 2 or 5
// times a power of ten, and at least one whole unit.
func (d Data) Scale(maxIntervals int) (step, top int) {
	maximum := d.Max()
	for power := d.Unit(); ; power *= 10 {
		for _, factor := range []int{1, 2, 5} {
			step = power * factor
			if maximum <= step*maxIntervals {
				lines := (maximum + step - 1) / step // rounded up
				return step, max(step, lines*step)
			}
		}
	}
}

// Length is a distance in pixels or millimetres.
type Length interface{ float32 | float64 }

// The thickness of a column or a bar, as a share of the room for its category.
const (
	columnShare      = 0.78
	innerColumnShare = 0.42
	barShare         = 0.66
)

// Area is the area of columns or lines. Y grows downwards.
type Area[L Length] struct {
	Data
	X, Y, W, H L
	Top        int // the value at the upper edge
}

// Pitch returns the width of one category.
func (f Area[L]) Pitch() L { return f.W / L(f.Categories) }

// CentreX returns the x of a category's centre.
func (f Area[L]) CentreX(category int) L { return f.X + (L(category)+0.5)*f.Pitch() }

// ValueY returns the y of a value.
func (f Area[L]) ValueY(v int) L { return f.Y + f.H - f.height(v) }

func (f Area[L]) height(v int) L { return f.H * L(v) / L(f.Top) }

// Columns draws a column, at least minWidth wide, for each value above zero.
func (f Area[L]) Columns(minWidth L, draw func(series int, x, y, w, h L)) {
	for series := range slices.Backward(f.Series) {
		share := L(columnShare)
		if f.isInner(series) {
			share = innerColumnShare
		}
		width := max(minWidth, f.Pitch()*share)
		for category := range f.Categories {
			if v := f.value(series, category); v > 0 {
				draw(series, f.CentreX(category)-width/2, f.ValueY(v), width, f.height(v))
			}
		}
	}
}

// isInner reports whether a series is drawn narrower, within the other.
func (d Data) isInner(series int) bool { return series == 0 && len(d.Series) > 1 }

// Lines joins neighbouring values. A missing value leaves a gap.
func (f Area[L]) Lines(draw func(series int, x1, y1, x2, y2 L)) {
	for series := range slices.Backward(f.Series) {
		for category := 1; category < f.Categories; category++ {
			before, here := f.value(series, category-1), f.value(series, category)
			if before != NoValue && here != NoValue {
				draw(series, f.CentreX(category-1), f.ValueY(before), f.CentreX(category), f.ValueY(here))
			}
		}
	}
}

// Rows is the geometry of horizontal bars, one row for each category.
type Rows[L Length] struct {
	Data
	X, Y      L // where the first row's bars begin
	Pitch     L // the height of a row
	Scale     L // the length of a value of 1
	MinLength L // the minimum length of a bar
	Inner     L // the thickness of a bar drawn within another, as a share of Pitch
}

// Top returns the y of a row.
func (r Rows[L]) Top(category int) L { return r.Y + L(category)*r.Pitch }

// Bars draws a bar for each of a row's values above zero, and returns the x where the longest ends.
func (r Rows[L]) Bars(category int, draw func(series int, x, y, w, h L)) (end L) {
	end = r.X
	for series := range slices.Backward(r.Series) {
		height := r.Pitch * barShare
		if r.isInner(series) {
			height = r.Pitch * r.Inner
		}
		if v := r.value(series, category); v > 0 {
			width := max(r.MinLength, L(v)*r.Scale)
			draw(series, r.X, r.Top(category)+(r.Pitch-height)/2, width, height)
			end = max(end, r.X+width)
		}
	}
	return end
}
