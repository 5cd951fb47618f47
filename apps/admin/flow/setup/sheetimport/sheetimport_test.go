package sheetimport_test

import (
	"testing"

	"okienko/apps/admin/flow/setup/sheetimport"
	"okienko/apps/admin/listimport"
	"okienko/office/plan"
)

func TestImportKeepsAChangeMadeSinceThePreview(t *testing.T) {
	sheets, err := listimport.Read([]byte("Sprawa;Wydział;Minuty\nPaszport;Sprawy obywatelskie;10\n"))
	if err != nil {
		t.Fatal(err)
	}
	previewed := plan.Plan{Name: plan.Names{PL: "Urząd"}}
	preview := sheetimport.New(&previewed, sheets, sheetimport.Origin{})

	for _, name := range []string{"Urząd", "Urząd Gminy"} {
		p := plan.Plan{Name: plan.Names{PL: name}}
		preview.MergeInto(&p)
		if p.Name.PL != name || len(p.Services) != 1 {
			t.Errorf("got the office %q with %d services, want %q with one", p.Name.PL, len(p.Services), name)
		}
	}
}
