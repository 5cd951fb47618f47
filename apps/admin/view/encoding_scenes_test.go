package view_test

import (
	"testing"

	"okienko/apps/admin/flow"
	"okienko/apps/admin/flow/setup"
	"okienko/internal/text/textfile"
	"okienko/internal/ui/page"
	"okienko/office"
	"okienko/office/signage"
)

func TestQuestionsAboutAnEncoding(t *testing.T) {
	sample := []byte("Dzia\xb3 O\x9cwiata Zarz\xb9dzanie kraj\xf3w")
	s := townWithScreens()
	s.Machines.Level = office.Level
	s.Signage.Sources = []signage.Source{{
		Origin:  signage.Origin{ID: "gok", Name: "Wydatki gminy", Format: signage.Spreadsheet, Address: "https://example.org/wydatki.csv"},
		Failing: morning,
		Tries:   []signage.Try{{At: morning, Failure: signage.UnknownEncoding}},
		Sample:  (&textfile.AmbiguousError{Sample: sample}).Letters(),
	}}

	asking := townWithScreens()
	asking.Machines.Level = office.Level
	asking.Signage.Sources = []signage.Source{{
		Origin:   signage.Origin{ID: "news", Name: "Gmina Lipowo", Format: signage.Feed, Address: "https://example.org/rss"},
		Data:     signage.Data{News: []signage.Story{{Title: "Dzia Owiata"}}},
		Answered: morning,
		Tries:    []signage.Try{{At: morning}},
		Sample:   s.Signage.Sources[0].Sample,
	}}

	const path = "/home/anna/Dokumenty/sprawy.csv"
	checkScenes(t, "", map[string]flow.Model{
		"sources-encoding":   amongScreens(s, press("sources")),
		"feed-encoding":      amongScreens(asking, press("sources")),
		"feed-encoding-form": amongScreens(asking, press("sources"), press("source_form")),
		"list-encoding":      open("services", page.FileChosen{ID: "import_list", Path: path}, setup.FileRead{Path: path, Sample: sample}),
	}, "sources-encoding", "list-encoding")
}
