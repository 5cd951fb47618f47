package meaning

import (
	"slices"
	"strings"

	"okienko/office/signage"
)

// Doubt is what a chart's check could not confirm.
type Doubt string

// The doubts.
const (
	AreHeadings Doubt = "headings"
	IsFraction  Doubt = "fraction"
	AreSums     Doubt = "sums"
	ArePeriods  Doubt = "periods"
	AreWhole    Doubt = "whole"
	AreAlike    Doubt = "alike"    // no answer helps: the table must tell the rows apart
	AreInexact  Doubt = "inexact"  // nor here: words and estimates have no bar
	AreNameless Doubt = "nameless" // nor here: the table needs a column of names
)

var questions = map[Doubt]string{
	AreHeadings: "table.note.maybe_headings", IsFraction: "table.note.maybe_fraction", AreSums: "table.note.maybe_sums", ArePeriods: "table.note.maybe_periods",
	AreWhole: "table.note.maybe_whole", AreAlike: "table.note.alike", AreInexact: NoteUnread, AreNameless: "table.note.nameless",
}

// Question is answered by yes or no.
type Question struct {
	Doubt Doubt
	Names []string // of rows, as a Reading calls them, or a cell's text
	shown []string // a row without a label is known by its cells
}

// Asked reports whether there is a question.
func (q Question) Asked() bool { return q.Doubt != "" }

// Answerable reports whether an answer can bring the chart back. Otherwise the table itself has to change.
func (q Question) Answerable() bool {
	return q.Doubt != AreAlike && q.Doubt != AreInexact && q.Doubt != AreNameless
}

// OfShape reports whether the answer "no" calls for bars, and leaves the Reading as it is.
func (q Question) OfShape() bool { return q.Doubt == ArePeriods || q.Doubt == AreWhole }

// Note puts the question to an editor. A few rows show whether they are periods.
func (q Question) Note() signage.Note {
	const few = 3
	names := q.shown
	if q.OfShape() && len(names) > few {
		names = append(slices.Clone(names[:few]), "…")
	}
	return signage.Note{Key: questions[q.Doubt], Pairs: []string{"Names", strings.Join(names, "; ")}}
}

// Repeats reports whether a reader's note only says what the question asks.
func (q Question) Repeats(n signage.Note) bool {
	return n.Key == questions[q.Doubt] ||
		q.Doubt == AreSums && n.Key == "table.note.unequal" ||
		q.Doubt == IsFraction && (n.Key == "table.note.thousands" || n.Key == "table.note.fraction")
}

// Answer returns a grid's Reading with the answer to its chart's question.
func Answer(g signage.Grid, q Question, yes bool) signage.Reading {
	r := g.Reading
	switch {
	case q.Doubt == ArePeriods:
		r.Periods = yes
	case q.Doubt == AreWhole:
		if yes {
			r.Parts = slices.Concat(r.Parts, filter(q.Names, func(name string) bool { return !slices.Contains(r.Parts, name) }))
		}
	case q.Doubt == IsFraction:
		r.Decimal = ","
		if strings.Contains(amountOf(q.Names[0]).digits, ".") == yes {
			r.Decimal = "."
		}
	case yes:
		r.Totals = slices.Concat(r.Totals, q.Names)
	default:
		r.Parts = slices.Concat(r.Parts, q.Names)
	}
	return r
}
