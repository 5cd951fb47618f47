package content_test

import (
	"fmt"
	"testing"

	"okienko/apps/admin/flow/content"
	"okienko/apps/admin/flow/content/contenttest"
	"okienko/office/signage"
)

func TestEachDroppedFileIsAskedForItsEncoding(t *testing.T) {
	w := as(t, contenttest.Editor)
	w.DefersIntents = true
	lastImport := func() (last content.Import) {
		for _, intent := range w.PendingIntents() {
			if i, ok := intent.(content.Import); ok {
				last = i
			}
		}
		return last
	}

	w.Send(content.FilesDropped{Paths: []string{"/a.csv", "/b.csv"}})
	w.Send(content.Imported{Tag: lastImport().Tag, Files: []content.ImportedFile{
		{Name: "a.csv", Path: "/a.csv", Sample: []byte("Wie\x9c")},
		{Name: "b.csv", Path: "/b.csv", Sample: []byte("Wie\xb6")},
	}})
	w.WantText("w pliku „a.csv”", "poprawne: „Wieś”")

	w.Pick("encoding_other", "=IBM852")
	again := lastImport()
	equal(t, "the next import", fmt.Sprint(again.Paths, again.Encodings), "[/a.csv /b.csv] map[/a.csv:IBM852]")
}

func TestASourceAsksOnceForItsEncoding(t *testing.T) {
	w := as(t, contenttest.Editor)
	begin(w, signage.Table)
	w.Press("source_add")
	w.Type("address", "gmina.example/wsie.csv")
	w.Press("source_save")
	w.ReportSheet("Wie\x9c;Ile\nWola;1\nLipowo;2")
	w.WantText("poprawne: „ś”")

	w.Press("encoding_yes")
	equal(t, "still asked", w.HasControl("encoding_yes"), false)
	equal(t, "due at once", w.State.Signage.Sources[0].Due() == 0, true)
	w.ReportSheet("Wie\x9c;Ile\nWola;1\nLipowo;2")
	equal(t, "the heading", w.State.Signage.Sources[0].Data.Table.Header[0], "Wieś")

	w.Press("source_edit")
	w.Pick("encoding", "=ISO-8859-2")
	w.Press("source_save")
	equal(t, "the corrected encoding", w.State.Signage.Sources[0].Encoding, "ISO-8859-2")

	w.Press("source_edit")
	w.Type("address", "gmina.example/inne.csv")
	w.Press("source_save")
	equal(t, "the encoding of another file", w.State.Signage.Sources[0].Encoding, "")
}
