package view_test

import (
	"reflect"
	"slices"
	"testing"

	. "okienko/apps/desk/flow"
)

// In at least one scene, each key must send something or change the window compared with an unbound
// key. A hint or an excuse in the status line does not count.
func TestEachKeyDoesSomething(t *testing.T) {
	idle := Actions()
	for _, scene := range scenes() {
		after := func(a Action) (Screen, int) {
			d := scene()
			d.Press(a)
			s := d.Screen()
			if len(s.Line.Items) < 2 && s.Line.Field.Label.Empty() { // no question
				s.Line = Line{}
			}
			return s, len(d.Sent) + len(d.Kept)
		}
		nothing, none := after("no such key")
		idle = slices.DeleteFunc(idle, func(a Action) bool {
			is, sent := after(a)
			return sent > none || !reflect.DeepEqual(is, nothing)
		})
	}
	if len(idle) > 0 {
		t.Errorf("nothing ever comes of %v", idle)
	}
}
