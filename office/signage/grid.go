package signage

import (
	"slices"
	"strings"
)

// Grid is the table of a [Table] or [Chart] item. Every row has as many cells as Header.
//
// A grid that was read from a spreadsheet also records how the sheet was understood: what its
// columns contain, which rows are sums, and what the editor has corrected.
type Grid struct {
	Header []string   `json:"header,omitempty"`
	Rows   [][]string `json:"rows,omitempty"`

	// Typed is set if the cells are shown as they are, and Columns says what type each column has.
	// Otherwise numbers are in Go's format, and templates format them for the screen's language.
	Typed   bool     `json:"typed,omitempty" level:"11"`
	Columns []Column `json:"columns,omitempty" level:"11"` // what a typed grid's columns hold; none, or one for each
	Sums    []Sum    `json:"sums,omitempty" level:"11"`    // the rows that repeat the amounts of others, such as totals

	Reading Reading `json:"reading,omitzero" level:"11"` // the corrections with which Columns and Sums were found, for the next edit
	Outline Outline `json:"outline,omitzero" level:"11"` // never on a screen

	Omitted Omitted `json:"omitted,omitzero" level:"14"`

	// Caption has the lines above and below a source's table that the editor chose to show. A table from an imported file
	// has none: there such lines become the item's own title, text and footnote.
	Caption string `json:"caption,omitempty" level:"15"`
}

// Unsaid splits a text into lines, and returns the lines that the content does not already show in
// variant v, as its title or as a line of its text or footnote.
func (c Content) Unsaid(lines string, v Variant) []string {
	said := strings.Split(c.Text.In(v)+"\n"+c.Footnote.In(v), "\n")
	if !c.Untitled {
		said = append(said, c.Title.In(v))
	}
	return without(strings.Split(lines, "\n"), func(line string) bool {
		return line == "" || slices.ContainsFunc(said, func(own string) bool { return strings.EqualFold(own, line) })
	})
}

// withCaption returns the content with the lines of its table's caption appended to the text of
// variant v. Lines that were below the table go to the footnote instead.
func (c Content) withCaption(v Variant) Content {
	outline := c.Data.Table.Outline
	for _, line := range c.Unsaid(c.Data.Table.Caption, v) {
		text := &c.Text
		isBelowTable := outline.Below > 0 && slices.Index(outline.Lines, line) >= len(outline.Lines)-outline.Below
		if isBelowTable {
			text = &c.Footnote
		}
		*text.At(v) = strings.TrimSpace(text.In(v) + "\n" + line)
	}
	return c
}

// Omitted describes the columns and rows of a file that did not fit into the grid. A screen then
// says that something is missing.
type Omitted struct {
	Columns []string `json:"columns,omitempty"` // their headings
	Rows    string   `json:"rows,omitempty"`    // the labels of the first and the last omitted row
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

	// Values has an element for each row: the full amount in Go's format, or "" if the cell has no
	// amount. It may be empty instead.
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
		check.oneOf("table", c.Role, TextColumn, LabelColumn, NumberColumn, SeriesColumn)
		check.require("table", len(c.Values) == 0 || len(c.Values) == len(g.Rows))
		check.cells("table", c.Unit)
		check.cells("table", c.Values...)
	}
	for _, s := range g.Sums {
		check.between("table", s.Row, 0, len(g.Rows)-1)
		check.oneOf("table", s.Kind, Total, Subtotal, OfWhich)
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

// Reading contains an editor's corrections to the program's guesses about a spreadsheet. A field
// that is zero is guessed.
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

	TopLine TopLine `json:"top_line,omitzero" level:"17"` // in a Grid, Text is the line that was found in the sheet

	Language string `json:"-"` // the office's language; set by the code that reads the file
	Level    int    `json:"-"` // the office's feature level, set likewise; zero means the newest
}

func (check *checker) reading(r Reading) {
	check.cells("reading", r.Sheet, r.Labels, r.TopLine.Text)
	check.oneOf("reading", r.TopLine.Heads, "", WholeTable, FirstSection)
	check.oneOf("reading", r.Decimal, "", ",", ".")
	check.require("reading", r.HeadingRow >= -1 && len(r.Keep) <= maxList)
	for _, names := range [][]string{r.Series, r.Totals, r.Parts} {
		check.require("reading", len(names) <= maxList)
		check.cells("reading", names...)
	}
}
