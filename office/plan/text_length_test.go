package plan_test

import (
	"reflect"
	"slices"
	"strings"
	"testing"

	"okienko/office/officetest"
	"okienko/office/plan"
)

func TestTooLong(t *testing.T) {
	p := officetest.Plan()
	if found := p.TooLong(); len(found) > 0 {
		t.Fatalf("got %+v, want none", found)
	}
	p.Services[0].Name.UK = strings.Repeat("ї", plan.MaxText)
	p.Departments[0].Room = strings.Repeat("ż", plan.MaxPlace)
	if found := p.TooLong(); len(found) > 0 {
		t.Fatalf("as long as may be: got %+v, want none", found)
	}
	p.Services[0].Name.UK += "ї"
	p.Departments[0].Room += "ż"
	found := p.TooLong()
	paths := []string{found[0].Path, found[1].Path}
	if len(found) != 2 || !slices.Equal(paths, []string{"departments[0].room", "services[0].name.uk"}) || found[0].To != plan.MaxPlace || found[1].To != plan.MaxText {
		t.Errorf("one more: %+v", found)
	}
	if problems := p.Check(); len(problems) > 0 {
		t.Errorf("an office that has such texts has to go on: got %+v, want none", problems)
	}
}

// TestEveryTextHasALimit fills every text field of a plan, so that new fields are covered too.
func TestEveryTextHasALimit(t *testing.T) {
	var p plan.Plan
	texts := 0
	var fill func(v reflect.Value)
	fill = func(v reflect.Value) {
		switch v.Kind() {
		case reflect.Struct:
			for i := range v.NumField() {
				if v.Type().Field(i).Tag.Get("text") != "-" {
					fill(v.Field(i))
				}
			}
		case reflect.Slice:
			if v.Type() != reflect.TypeFor[[]plan.MenuItem]() || p.Menu == nil { // groups hold groups
				v.Set(reflect.MakeSlice(v.Type(), 1, 1))
				fill(v.Index(0))
			}
		case reflect.String:
			if v.Type() == reflect.TypeFor[string]() {
				texts++
				v.SetString(strings.Repeat("x", plan.MaxText+1))
			}
		}
	}
	fill(reflect.ValueOf(&p).Elem())
	if found := p.TooLong(); len(found) != texts || texts < 50 {
		t.Errorf("of %d texts %d are told: %+v", texts, len(found), found)
	}
}
