// Package distance asks from how far a screen is read, at its set-up and in its settings.
package distance

import (
	"cmp"
	"slices"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/signage"
)

// ID identifies the question.
const ID = "distance"

// Question offers signage.Distances. Zero is the usual one; a machine file may give one that is none of them.
func Question(millimetres int) page.Block {
	return page.Block{
		Kind: page.Choice, ID: ID, Text: phrase.T("distance.field"),
		Options: []phrase.Text{phrase.T("distance.near"), phrase.T("distance.middle"), phrase.T("distance.far")},
		Chosen:  slices.Index(signage.Distances(), cmp.Or(millimetres, signage.UsualPanel.Distance)),
	}
}
