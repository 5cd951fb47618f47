package wire

import (
	"bytes"
	"reflect"
	"strings"
	"testing"

	"okienko/office"
	"okienko/office/queue"
)

func TestACapturedStateStaysAsItWas(t *testing.T) {
	s := office.New()
	var captured []*Captured
	var want [][]byte
	script := busy(t)
	script.Do(queue.CloseDay{})
	for _, e := range script.Log {
		c, err := Capture(s)
		if err != nil {
			t.Fatal(err)
		}
		captured, want = append(captured, c), append(want, snapshot(t, s))
		s.Apply(e)
	}
	for i, c := range captured {
		var got bytes.Buffer
		if err := c.Write(&got); err != nil || !bytes.Equal(got.Bytes(), want[i]) {
			t.Fatalf("the state before command %d has become\n%s\nfrom\n%s\n%v", i, &got, want[i], err)
		}
	}
}

// references returns the paths of what a copy of a value would share with it.
func references(path string, t reflect.Type) (paths []string) {
	switch t.Kind() {
	case reflect.Struct:
		for field := range t.Fields() {
			paths = append(paths, references(path+"."+field.Name, field.Type)...)
		}
	case reflect.Array:
		return references(path, t.Elem())
	case reflect.Slice, reflect.Pointer:
		return append([]string{path}, references(path, t.Elem())...)
	case reflect.Map, reflect.Interface:
		return []string{path}
	}
	return paths
}

// A script cannot make every change, so each thing that Capture shares is listed once it is known
// that no rule changes it in place.
func TestCaptureSharesOnlyWhatIsNeverChangedInPlace(t *testing.T) {
	shared := references("", reflect.TypeFor[queue.Ticket]())
	for _, e := range office.Events() {
		shared = append(shared, references(e.Kind(), reflect.TypeOf(e))...)
	}
	const checked = ".Needs .Told .Joined.Needs .Done .Returns .Legs .Legs.Done .Notes .Notes.Text .Moves .Moves.Why .Moves.Why.PassedOver .Moves.To .Moves.Done .Moves.Shown ticket_corrected.To"
	if got := strings.Join(shared, " "); got != checked {
		t.Errorf("Capture shares\n%s\nnot\n%s", got, checked)
	}
}
