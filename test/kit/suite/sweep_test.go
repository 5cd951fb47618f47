package suite

import "testing"

func TestASweepTriesAFewCasesOrAll(t *testing.T) {
	for setting, want := range map[string]struct{ least, most, count int }{"": {70, 130, 3}, "whole": {1000, 1000, 60}} {
		t.Setenv("OKIENKO_SWEEP", setting)
		tried := 0
		for i := range 1000 {
			if OneIn(10, "scene", i) {
				tried++
			}
		}
		if count := Count(3, 60); tried < want.least || tried > want.most || count != want.count {
			t.Errorf("with %q it tries %d of 1000 cases and %d of 60, want %+v", setting, tried, count, want)
		}
	}
}
