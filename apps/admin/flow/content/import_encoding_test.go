package content_test

import (
	"fmt"
	"strings"
	"testing"

	"okienko/apps/admin/flow/content"
	"okienko/apps/admin/flow/content/contenttest"
	"okienko/office/signage"
)

// lastImport returns the newest import that a window with deferred intents has requested.
func lastImport(w *contenttest.Window) (last content.Import) {
	for _, intent := range w.PendingIntents() {
		if i, ok := intent.(content.Import); ok {
			last = i
		}
	}
	return last
}

func TestEachDroppedFileIsAskedForItsEncoding(t *testing.T) {
	w := as(t, contenttest.Editor)
	w.DefersIntents = true
	w.Send(content.FilesDropped{Paths: []string{"/a.csv", "/b.csv"}})
	w.Send(content.Imported{Tag: lastImport(w).Tag, Files: []content.ImportedFile{
		{Name: "a.csv", Path: "/a.csv", Sample: []byte("Wie\x9c")},
		{Name: "b.csv", Path: "/b.csv", Sample: []byte("Wie\xb6")},
	}})
	w.WantText("w pliku „a.csv”", "poprawne: „Wieś”")

	w.Pick("encoding_other", "=IBM852")
	again := lastImport(w)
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

// card returns a contact card that was read in an encoding.
func card(path, name, encoding string) content.ImportedFile {
	data := signage.Data{Contacts: []signage.Contact{{Name: name}}}
	return content.ImportedFile{Name: path, Path: path, Kind: signage.Contacts, Data: data, Encoding: encoding}
}

func TestADroppedFileCanBeReadAgainInAnotherEncoding(t *testing.T) {
	w := as(t, contenttest.Editor)
	w.DefersIntents = true
	w.Send(content.FilesDropped{Paths: []string{"a.vcf"}})
	w.Send(content.Imported{Tag: lastImport(w).Tag, Files: []content.ImportedFile{card("a.vcf", "Urzšd", "ISO-8859-2")}})

	w.Pick("encoding", "=Windows-1250")
	again := lastImport(w)
	equal(t, "the next import", fmt.Sprint(again.Paths, again.Encodings), "[a.vcf] map[a.vcf:Windows-1250]")

	w.Send(content.Imported{Tag: again.Tag, Files: []content.ImportedFile{card("a.vcf", "Urząd", "Windows-1250")}})
	w.WantText("Urząd")
	equal(t, "the old name is shown", strings.Contains(w.Text(), "Urzšd"), false)
}

func TestAnAnswerDoesNotReplaceTheOtherDroppedFile(t *testing.T) {
	w := as(t, contenttest.Editor)
	w.DefersIntents = true
	w.Send(content.FilesDropped{Paths: []string{"a.vcf", "b.vcf"}})
	w.Send(content.Imported{Tag: lastImport(w).Tag, Files: []content.ImportedFile{
		card("a.vcf", "Zofia Lis", ""),
		{Name: "b.vcf", Path: "b.vcf", Sample: []byte("Pawe\xb3")},
	}})

	w.Press("encoding_yes")
	w.Send(content.Imported{Tag: lastImport(w).Tag, Files: []content.ImportedFile{card("b.vcf", "Paweł", "Windows-1250")}})
	w.WantText("Zofia Lis")
	equal(t, "a choice for a file that is not open", w.HasControl("encoding"), false)
}

func TestAFeedAsksForItsEncodingAndItsFormOffersTheChoice(t *testing.T) {
	w := as(t, contenttest.Editor)
	begin(w, signage.News)
	w.Press("source_add")
	w.Type("address", "gmina.example/rss")
	w.Press("source_save")
	w.ReportInvalidText(&signage.Data{News: []signage.Story{{Title: "Wie"}}}, "\x9c")
	w.WantText("poprawne: „ś”")
	w.Press("encoding_yes")
	equal(t, "the answer", w.State.Signage.Sources[0].Encoding, "Windows-1250")

	w.Press("source_edit")
	w.Pick("encoding", "=")
	w.Press("source_save")
	equal(t, "the withdrawn answer", w.State.Signage.Sources[0].Encoding, "")

	w.Press("source_edit")
	w.Type("address", "gmina.example/atom")
	w.Pick("encoding", "=IBM852")
	w.Press("source_save")
	equal(t, "the choice for a new address", w.State.Signage.Sources[0].Encoding, "IBM852")
}
