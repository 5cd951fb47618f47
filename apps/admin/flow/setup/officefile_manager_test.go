package setup

import (
	"testing"

	"okienko/office/officetest"
	"okienko/office/people"
)

func TestAFileWithoutPeopleKeepsTheManager(t *testing.T) {
	w := newManager(t, officetest.Plan())
	w.office.People.Pepper = people.Secret{ID: "a"}
	w.execute(officetest.SetFirstPIN("maria", "Maria Lis", "a", "735281"))
	w.sync()

	file := officetest.Plan()
	file.Name.PL = "Nowa nazwa"
	w.loadFile(file)

	next := *w.m.review().Next
	if next.Name.PL != "Nowa nazwa" || !w.office.People.Protected(&next) {
		t.Errorf("the draft is named %q and lists %v, want the file's name and the manager", next.Name.PL, next.People)
	}
}
