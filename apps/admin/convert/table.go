package convert

import (
	"context"

	"okienko/internal/sheets/table"
	"okienko/office/signage"
)

// readTable reads a spreadsheet or a text table. It returns no notes: the editor makes them, since
// they change with each correction.
func readTable(ctx context.Context, data []byte) (Imported, error) {
	book, err := table.OpenIn(table.ToUTF8(data, encodingOf(ctx)), languageOf(ctx))
	if err != nil {
		return Imported{}, err
	}
	found, err := book.Table(nil, signage.Reading{})
	return Imported{Kind: signage.Table, Data: signage.Data{Table: found.Grid}, Book: book}, err
}
