//go:build cgo

package main

import (
	"context"
	"path/filepath"

	"okienko/apps/admin/convert"
	"okienko/apps/admin/flow"
	"okienko/apps/admin/flow/setup/planeditor"
	"okienko/internal/brand"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/screen"
	"okienko/office/plan"
)

// readCrest converts a picture file to the office's crest, or says why it cannot.
func readCrest(ctx context.Context, r planeditor.ReadCrest) planeditor.CrestRead {
	read := planeditor.CrestRead{ReadCrest: r}
	picture, err := convert.DecodeFile(ctx, r.Path, 3*brand.MaxSide) // a crest may be small on its page
	if err != nil {
		read.Why = convert.ErrorText(err)
		return read
	}
	read.Crest = plan.Crest(brand.NewCrest(picture))
	if read.Crest == "" {
		read.Why = phrase.T("brand.line_blank", "Name", filepath.Base(r.Path))
	}
	return read
}

// branded returns a document with the office's crest and colour.
func (m *manager) branded(d screen.Document) screen.Document {
	m.loop.Read(func(model flow.Model) { d.Brand = model.Brand() })
	return d
}
