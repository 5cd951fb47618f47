package signage

import (
	"slices"
	"strings"
)

// Grid is a table. Every row has as many cells as Header.
type Grid struct {
	Header []string   `json:"header,omitempty"`
	Rows   [][]string `json:"rows,omitempty"`

	// Typed says that the cells are shown as they are. Otherwise a number is written as Go writes it,
	// and templates show it as the language does.
	Typed   bool     `json:"typed,omitempty" level:"11"`
	Columns []Column `json:"columns,omitempty" level:"11"` // what a typed grid's columns hold; none, or one for each
	Sums    []Sum    `json:"sums,omitempty" level:"11"`    // the rows that repeat the amounts of others, such as totals

	Reading Reading `json:"reading,omitzero" level:"11"` // what Columns and Sums were found with, for the next edit
	Outline Outline `json:"outline,omitzero" level:"11"` // never on a screen

	Omitted Omitted `json:"omitted,omitzero" level:"14"`

	// Caption has the lines above and below a source's table that the editor chose to show. A table from an imported file
	// has none: there such lines become the item's own title, text and footnote.
	Caption string `json:"caption,omitempty" level:"15"`
}

// Unsaid splits a text into lines, and returns those that the content does not show yet in variant v: as its title,
// or as a line of its text or footnote.
func (c Content) Unsaid(lines string, v Variant) []string {
	said := strings.Split(c.Text.In(v)+"\n"+c.Footnote.In(v), "\n")
	if !c.Untitled {
		said = append(said, c.Title.In(v))
	}
	return without(strings.Split(lines, "\n"), func(line string) bool {
		return line == "" || slices.ContainsFunc(said, func(own string) bool { return strings.EqualFold(own, line) })
	})
}

// withCaption returns the content with each line of its table's caption after the text or the footnote of a variant.
func (c Content) withCaption(v Variant) Content {
	o := c.Data.Table.Outline
	for _, line := range c.Unsaid(c.Data.Table.Caption, v) {
		words := &c.Text
		standsBelowTable := o.Below > 0 && slices.Index(o.Lines, line) >= len(o.Lines)-o.Below
		if standsBelowTable {
			words = &c.Footnote
		}
		*words.At(v) = strings.TrimSpace(words.In(v) + "\n" + line)
	}
	return c
}

// Omitted is what a file had beyond the room of a grid. A screen says that something is missing.
type Omitted struct {
	Columns []string `json:"columns,omitempty"` // their headings
	Rows    string   `json:"rows,omitempty"`    // the labels of the first and the last
}

// Outline says where in a file a grid was found, and what a Reading could choose instead.
type Outline struct {
	Sheet      string     `json:"sheet,omitempty"`
	Sheets     []string   `json:"sheets,omitempty"`
	HeadingRow int        `json:"heading_row,omitempty"` // as in Reading
	Starts     []SheetRow `json:"starts,omitempty"`      // rows that could hold the headings
	Aside      []SheetRow `json:"aside,omitempty"`       // rows that are left out unless Reading.Keep names them
	Headings   []string   `json:"headings,omitempty"`    // of all the sheet's columns; Grid.Header has only the shown ones

	Lines []string `json:"lines,omitempty" level:"16"` // above and below a source's table, shown or not
	Below int      `json:"below,omitempty" level:"16"` // how many of Lines are below it
}

// SheetRow is the beginning of a spreadsheet's row. A hidden row has no text.
type SheetRow struct {
	Line int    `json:"line"`
	Text string `json:"text,omitempty"`
}

// Column is how a column of a typed grid was understood.
type Column struct {
	Role ColumnRole `json:"role,omitempty"`
	Unit string     `json:"unit,omitempty"` // of Values, without "tys." or "mln": "zł", "%", "os."
	// Values has, for each row of amounts, the whole number as Go writes it, or "" if the cell has none.
	Values []string `json:"values,omitempty"`
}

// ColumnRole is what a column is for.
type ColumnRole string

// The roles.
const (
	TextColumn   ColumnRole = ""       // also ordinals, codes, times and dates
	LabelColumn  ColumnRole = "label"  // names the rows of a chart
	NumberColumn ColumnRole = "number" // aligned right
	SeriesColumn ColumnRole = "series" // numbers that a chart draws
)

// Sum marks a row that a chart must not count beside the others.
type Sum struct {
	Row  int     `json:"row"`
	Kind SumKind `json:"kind,omitempty"`
}

// SumKind is how a row repeats the amounts of others.
type SumKind string

// The kinds of sums.
const (
	Total    SumKind = ""
	Subtotal SumKind = "subtotal"
	OfWhich  SumKind = "of_which" // a part of a row above it
)

func (check *checker) grid(g Grid) {
	check.require("table", len(g.Header) <= check.maxColumns() && len(g.Rows) <= MaxRows)
	check.cells("table", g.Header...)
	for _, row := range g.Rows {
		check.require("table", len(row) == len(g.Header) && len(row) > 0)
		for _, cell := range row {
			check.text("table", cell, check.maxCellLength())
		}
	}
	check.text("table", g.Caption, MaxText)
	check.require("table", (len(g.Columns) == 0 || len(g.Columns) == len(g.Header)) && len(g.Sums) <= len(g.Rows))
	for _, c := range g.Columns {
		checkOneOf(check, "table", c.Role, TextColumn, LabelColumn, NumberColumn, SeriesColumn)
		check.require("table", len(c.Values) == 0 || len(c.Values) == len(g.Rows))
		check.cells("table", c.Unit)
		check.cells("table", c.Values...)
	}
	for _, s := range g.Sums {
		check.between("table", s.Row, 0, len(g.Rows)-1)
		checkOneOf(check, "table", s.Kind, Total, Subtotal, OfWhich)
	}
	check.require("table", len(g.Omitted.Columns) <= maxList)
	check.cells("table", g.Omitted.Columns...)
	check.cells("table", g.Omitted.Rows)
	check.reading(g.Reading)
	check.outline(g.Outline)
}

func (check *checker) outline(o Outline) {
	check.require("table", max(len(o.Sheets), len(o.Starts), len(o.Aside), len(o.Headings)) <= maxList)
	check.cells("table", slices.Concat([]string{o.Sheet}, o.Sheets, o.Headings)...)
	check.choices("table", o.Lines)
	check.between("table", o.Below, 0, len(o.Lines))
	for _, r := range slices.Concat(o.Starts, o.Aside) {
		check.cells("table", r.Text)
	}
}

// Reading holds an editor's corrections of the guesses about a sheet. What is zero is guessed.
type Reading struct {
	Sheet      string   `json:"sheet,omitempty"`
	HeadingRow int      `json:"heading_row,omitempty"` // as the spreadsheet counts; -1 is none
	Labels     string   `json:"labels,omitempty"`      // a column's heading
	Series     []string `json:"series,omitempty"`      // columns' headings
	Totals     []string `json:"totals,omitempty"`      // labels of rows that are sums
	Parts      []string `json:"parts,omitempty"`       // labels of rows that look like sums but are not
	Keep       []int    `json:"keep,omitempty"`        // rows to keep although they would be left out
	Decimal    string   `json:"decimal,omitempty"`     // "," or ".", for numbers that leave it open

	Periods bool `json:"periods,omitempty" level:"14"` // the rows follow one another in time, whatever they are called

	TopLine TopLine `json:"top_line,omitzero" level:"17"` // in a grid, the reader has filled in the line that it found

	Language string `json:"-"` // the office's, which whoever reads the file fills in
	Level    int    `json:"-"` // likewise; zero is the newest
}

func (check *checker) reading(r Reading) {
	check.cells("reading", r.Sheet, r.Labels, r.TopLine.Text)
	checkOneOf(check, "reading", r.TopLine.Heads, "", WholeTable, FirstSection)
	checkOneOf(check, "reading", r.Decimal, "", ",", ".")
	check.require("reading", r.HeadingRow >= -1 && len(r.Keep) <= maxList)
	for _, names := range [][]string{r.Series, r.Totals, r.Parts} {
		check.require("reading", len(names) <= maxList)
		check.cells("reading", names...)
	}
}
