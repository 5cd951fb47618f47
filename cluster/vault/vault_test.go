package vault_test

import (
	"bytes"
	"os"
	"path/filepath"
	"reflect"
	"testing"
	"time"

	"okienko/cluster/vault"
)

var noon = time.Date(2026, 11, 23, 12, 0, 0, 0, time.UTC)

func open(t *testing.T, data string, keys ...vault.Key) *vault.Vault {
	t.Helper()
	v, err := vault.Open(data)
	if err != nil {
		t.Fatal(err)
	}
	for _, k := range keys {
		if added, err := v.Put(k); !added || err != nil {
			t.Fatal(added, err)
		}
	}
	return v
}

func wantReview(t *testing.T, got, want vault.Review) {
	t.Helper()
	if !reflect.DeepEqual(got, want) {
		t.Errorf("the review is %+v, not %+v", got, want)
	}
}

func TestAValueOpensOnlyWithItsKeyAndForItsOwner(t *testing.T) {
	data, k := t.TempDir(), vault.NewKey("one", noon, "mark")
	box := k.Seal([]byte("private"))
	open(t, data, k)
	stored := open(t, data).Marked("mark")
	if len(stored) != 1 || bytes.Contains(box, []byte("private")) {
		t.Fatalf("after a restart there is %+v; the box is %q", stored, box)
	}
	if value, ok := stored[0].Open(box, "one"); !ok || string(value) != "private" {
		t.Errorf("opened as %q", value)
	}
	_, forOther := k.Open(box, "two")
	_, withOther := vault.NewKey("one", noon).Open(box, "one")
	_, short := k.Open(box[:3], "one")
	if forOther || withOther || short {
		t.Error(forOther, withOther, short)
	}
	if _, err := open(t, data).Put(vault.Key{Secret: []byte("short")}); err == nil {
		t.Error("a short key was stored")
	}
}

func TestWhenAKeyIsSpent(t *testing.T) {
	k := vault.NewKey("one", noon)
	v, name := open(t, t.TempDir(), k), []string{k.Name()}
	wantReview(t, v.Review(nil, noon.Add(vault.Grace)), vault.Review{Waiting: 1})
	wantReview(t, v.Review(nil, noon.Add(vault.Grace+1)), vault.Review{Spent: name})
	wantReview(t, v.Review(nil, noon.AddDate(-1, 0, 0)), vault.Review{Spent: name})
	wantReview(t, v.Review([]string{k.Name(), "other"}, noon.AddDate(1, 0, 0)), vault.Review{Missing: []string{"other"}})
	wantReview(t, v.Review(nil, noon), vault.Review{Spent: name})
}

// A second link to the file shows what is left on the disk.
func TestDestroyingOverwrites(t *testing.T) {
	k := vault.NewKey("one", noon)
	for name, destroy := range map[string]func(data string) error{
		"Destroy": func(data string) error { return open(t, data).Destroy([]string{k.Name(), "absent"}) }, "Erase": vault.Erase,
	} {
		data := t.TempDir()
		open(t, data, k)
		file, link := filepath.Join(data, vault.Folder, k.Name()), filepath.Join(data, "link")
		if err := os.Link(file, link); err != nil {
			t.Fatal(err)
		}
		err := destroy(data)
		left, _ := os.ReadFile(link)
		if _, gone := os.Stat(file); err != nil || gone == nil || len(left) == 0 || len(bytes.Trim(left, "\x00")) > 0 {
			t.Errorf("%s: %v, %v, %q", name, err, gone, left)
		}
	}
}

func TestADamagedFileIsReplacedOrDestroyed(t *testing.T) {
	data, k := t.TempDir(), vault.NewKey("one", noon)
	open(t, data, k)
	for _, name := range []string{k.Name(), ".interrupted"} {
		if err := os.WriteFile(filepath.Join(data, vault.Folder, name), []byte(`{"secret":"AAAA"}`), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	needed := []string{k.Name()}
	wantReview(t, open(t, data).Review(needed, noon), vault.Review{Missing: needed, Spent: []string{".interrupted"}})
	wantReview(t, open(t, data, k).Review(needed, noon), vault.Review{Spent: []string{".interrupted"}})
}
