package screen

import "okienko/internal/text/phrase"

// Document is a titled set of tables to export or print.
type Document struct {
	Title  phrase.Text
	Under  []phrase.Text // subtitle lines: office, period, subject
	Tables []Table
	Notes  []phrase.Text // sentences below the tables
	Gaps   []phrase.Text // notes on missing data; every format must include them
}

// Table holds rows of cells and their headers. A document's first table is the complete one, with
// every column.
type Table struct {
	Title   phrase.Text
	Columns []Column
	Rows    [][]phrase.Cell
	Total   []phrase.Cell // totals row, if meaningful
	Wide    bool          // too wide for paper
	Chart   Chart         // beside it on paper, if it has series
}

// Column is the header of a column.
type Column struct {
	Head phrase.Text
	Unit phrase.Text // of its numbers; none for counts and words
}
