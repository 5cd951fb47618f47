package sourceform

import (
	"reflect"
	"testing"

	"okienko/office/plan"
	"okienko/office/signage"
)

func TestASourceThatWasSetByHandIsSavedAsItWas(t *testing.T) {
	for _, o := range []signage.Origin{
		{Format: signage.IMGWWarnings, Area: signage.Area{Code: "1418032", Latitude: 52.09, Longitude: 20.93}, AlertFrom: signage.Red},
		{Format: signage.IMGWWarnings, Area: signage.Area{Code: "Z_O_PD_264"}},
		{Format: signage.IMGWWeather, Area: signage.Area{Code: "12375"}},
		{Format: signage.GIOSAir, Area: signage.Area{Latitude: 52.123, Longitude: 21}},
		{Format: signage.CAP, AlertFrom: signage.Yellow},
		{Format: signage.Spreadsheet, Columns: []string{"a", "b"}},
	} {
		o.Name, o.Address = "Nasze", "https://gmina.example/dane"
		f := Edit(o)
		if c, ok := f.Save(); !ok || f.HasChanges() || !reflect.DeepEqual(c.Origin, o) {
			t.Errorf("saving %+v unchanged: got %+v with the faults %v, want the same source", o, c.Origin, f.errors)
		}
	}
}

func TestWeatherIsForTheOfficesTown(t *testing.T) {
	f := New(Env{Plan: &plan.Plan{Name: plan.Names{PL: "Urząd Gminy Sanok"}}}, signage.Weather, "s", "")
	if c, ok := f.Save(); !ok || c.Origin.Format != signage.METForecast || c.Origin.Area.Code != "Sanok" {
		t.Errorf("got %+v with the faults %v, want the forecast for Sanok", c.Origin, f.errors)
	}
}
