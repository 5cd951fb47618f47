package main

import (
	"errors"
	"os"
	"path/filepath"
	"reflect"
	"testing"

	"okienko/test/kit/virtual"
)

func TestAMonthIsUsedAgainOnlyIfItWouldBeTheSame(t *testing.T) {
	lab, dir := t.TempDir(), filepath.Join(t.TempDir(), "past")
	for _, name := range []string{"keys/office.key", "data/room-1/log.db", "data/room-1/reserve", "share/one.backup"} {
		path := filepath.Join(lab, name)
		if err := errors.Join(os.MkdirAll(filepath.Dir(path), 0o700), os.WriteFile(path, []byte(name), 0o600)); err != nil {
			t.Fatal(err)
		}
	}
	played := cachedPast{Program: "a", Lang: "pl", Started: virtual.Today, Addresses: map[string]string{"web": "127.0.0.9:80"}}
	if _, found := findPast(dir, played); found {
		t.Error("a month is found before one is kept")
	}
	if err := played.save(lab, dir); err != nil {
		t.Fatal(err)
	}
	if files, _ := filepath.Glob(filepath.Join(dir, "data", "room-1", "*")); len(files) != 1 {
		t.Errorf("%v are kept, want the log alone", files)
	}
	for _, c := range []struct {
		now  cachedPast
		want bool
	}{
		{cachedPast{Program: "a", Lang: "pl", Started: virtual.Today.AddDate(0, 0, 3)}, true},
		{cachedPast{Program: "b", Lang: "pl", Started: virtual.Today}, false},
		{cachedPast{Program: "a", Lang: "en", Started: virtual.Today}, false},
		{cachedPast{Program: "a", Lang: "pl", Started: virtual.Today.AddDate(0, 2, 0)}, false},
	} {
		want := c.now
		if c.want {
			want = played
		}
		if got, found := findPast(dir, c.now); found != c.want || !reflect.DeepEqual(got, want) {
			t.Errorf("for %+v it gives %+v, %v; want %+v", c.now, got, found, want)
		}
	}
}
