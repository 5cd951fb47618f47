package setup

import (
	"fmt"
	"reflect"
	"strings"
	"testing"

	"okienko/apps/admin/flow/setup/changes"
	"okienko/apps/admin/flow/setup/live"
	"okienko/internal/machine/config"
	"okienko/office/plan"
	"okienko/office/plan/edit"
)

// TestEachFieldOfAPlanIsOnAForm changes one field at a time in a plan that has something
// in each (internal/machine/config tests that), and expects to read of it among the changes, which
// come from the forms.
func TestEachFieldOfAPlanIsOnAForm(t *testing.T) {
	full, err := config.ReadOffice("../../../../internal/machine/config/testdata/office/ok-full.yaml")
	if err != nil {
		t.Fatal(err)
	}
	var names []string
	eachField(".", reflect.ValueOf(&full).Elem(), func(name string, _ reflect.Value) { names = append(names, name) })
	for _, name := range names {
		changed := edit.Clone(full)
		eachField(".", reflect.ValueOf(&changed).Elem(), func(other string, v reflect.Value) {
			if other == name {
				change(t, v)
			}
		})
		if len(changes.Between(&full, &changed, live.Activity{}, "pl")) == 0 {
			t.Errorf("%s is on no form: nobody reads that it changes", name)
		}
	}
}

// eachField calls f for every text, number and switch of a plan that can differ between
// two valid ones: each plan has a revision of its own, and a tile has the name and pictogram of its service.
func eachField(name string, v reflect.Value, f func(string, reflect.Value)) {
	switch v.Kind() {
	case reflect.Struct:
		tile, isTile := v.Interface().(plan.MenuItem)
		for i := range v.NumField() {
			field := v.Type().Field(i).Name
			if hall, isHall := v.Interface().(plan.Hall); isHall && field == "QuietOutside" && !hall.QuietHours.Valid() {
				continue // it means nothing without the hours
			}
			if offer, _ := v.Interface().(plan.Offer); offer.WhenOpen && field == "Hours" || strings.HasSuffix(name+field, "QuietHours.Break") {
				continue // no valid plan has one
			}
			if field == "Later" {
				continue // further breaks arise where hours are combined, and are not typed
			}
			if field == "Version" || field == "CalendarVersion" {
				continue // the office counts them
			}
			if field == "Displaces" {
				continue // it means nothing without a season; see TestASeasonalServiceDisplacesATileOnlyInItsSeason
			}
			if field == "ByDesk" {
				continue // it records who made a block, and adopting a plan ignores a change of it alone
			}
			if field == "MainLang" || field == "Holidays" && name != ".Hours." {
				continue // they follow from the office's
			}
			if field != "Revision" && !(isTile && tile.Service != "" && (field == "Name" || field == "Pictogram")) {
				eachField(name+field+".", v.Field(i), f)
			}
		}
	case reflect.Slice, reflect.Array:
		for i := range v.Len() {
			eachField(fmt.Sprintf("%s%d.", name, i), v.Index(i), f)
		}
	default:
		f(name, v)
	}
}

func change(t *testing.T, v reflect.Value) {
	switch v.Kind() {
	case reflect.String:
		v.SetString(v.String() + "x")
	case reflect.Bool:
		v.SetBool(!v.Bool())
	case reflect.Int:
		v.SetInt(v.Int() + 1)
	default:
		t.Fatalf("a plan has a field of the kind %s now: change it here", v.Kind())
	}
}
