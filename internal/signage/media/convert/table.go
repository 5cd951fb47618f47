package convert

import (
	"strings"

	"okienko/internal/sheets/table"
	"okienko/internal/text/phrase"
	"okienko/office/signage"
)

func readTable(data []byte) (Imported, error) {
	found, err := table.Parse(data, nil)
	imported := Imported{Kind: signage.Table, Data: signage.Data{Table: found.Grid}, Spare: found.Spare}
	if found.Cut {
		imported.Notes = append(imported.Notes, limited("convert.note_table"))
	}
	if g := found.Guess; g != nil {
		key := "convert.note_thousands"
		if strings.Contains(g.Read, ".") {
			key = "convert.note_fraction"
		}
		imported.Notes = append(imported.Notes, phrase.T(key, "Number", g.Written))
	}
	return imported, err
}
