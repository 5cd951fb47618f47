package newdepartment

import (
	"maps"
	"testing"

	"okienko/internal/ui/page"
	"okienko/office/plan"
)

func TestAStoredDepartmentReadsAndWritesTheSameTexts(t *testing.T) {
	stored := page.Fields{
		"name.pl": "Kultura", "name.en": "Culture", "first_service.pl": "Dotacja",
		"site": "main", "room": "7", "minutes": "15", "letters": "K", "desks": "2",
	}
	want := Department{
		Name: plan.Names{PL: "Kultura", EN: "Culture"}, FirstService: plan.Names{PL: "Dotacja"},
		Site: "main", Room: "7", Minutes: 15, Letters: "K", Desks: 2,
	}
	if got := FromStored(stored); got != want {
		t.Errorf("got %+v, want %+v", got, want)
	}
	if got := want.Stored(); !maps.Equal(got, stored) {
		t.Errorf("got %v, want %v", got, stored)
	}
}
