package screen

import "okienko/internal/text/phrase"

// Chart describes a chart. A second series is drawn hollow behind the first.
type Chart struct {
	Form   ChartForm
	Axis   phrase.Text // title of the label axis
	Note   phrase.Text // footnote, such as what is omitted
	Labels []phrase.Text
	Series []Series
	Digits int // decimals of all values
}

// Series holds a value for each label, in units of the last decimal, or NoValue.
type Series struct {
	Name   phrase.Text
	Values []int
}

// NoValue marks a missing value.
const NoValue = -1

// ChartForm is how a chart is drawn.
type ChartForm int

// The forms.
const (
	BarChart    ChartForm = iota // horizontal bars, for named categories
	ColumnChart                  // columns, for times
	LineChart                    // a line, for very many times
)
