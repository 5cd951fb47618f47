package slide

import (
	"bytes"
	"encoding/json"
	"reflect"
	"testing"

	"okienko/office/signage"
)

// reworded returns a copy of content with all its texts changed.
func reworded(c signage.Content, change func(signage.Text) signage.Text) (out signage.Content) {
	text, _ := json.Marshal(c)
	_ = json.Unmarshal(text, &out) // it has just been written
	var walk func(reflect.Value)
	walk = func(v reflect.Value) {
		if t, is := v.Addr().Interface().(*signage.Text); is {
			*t = change(*t)
		} else if v.Kind() == reflect.Struct {
			for _, field := range v.Fields() {
				walk(field)
			}
		} else if v.Kind() == reflect.Slice {
			for i := range v.Len() {
				walk(v.Index(i))
			}
		}
	}
	walk(reflect.ValueOf(&out).Elem())
	return out
}

func TestAnItemWithoutPolishLooksLikeATranslation(t *testing.T) {
	l := lookAt(screen(320, 180, 55, 5, signage.ContentAlone))
	for i, translated := range samples() {
		v, alone := []signage.Variant{signage.English, signage.Ukrainian}[i%2], translated
		translated.content = reworded(translated.content, func(text signage.Text) signage.Text { *text.At(v) = text.In(v); return text })
		alone.content = reworded(translated.content, func(text signage.Text) (only signage.Text) { *only.At(v) = text.Own(v); return only })
		alone.content.Language = v
		want, got := translated.slides(l.Screen, v), alone.slides(l.Screen, signage.Polish) // a screen that asks for what it lacks
		if len(got) != len(want) || !bytes.Equal(mustDraw(t, got[0], l).Pix, mustDraw(t, want[0], l).Pix) {
			t.Errorf("%s differs in %s", alone.name, v)
		}
	}
}

func TestAnAlertBeginsInTheOfficesLanguage(t *testing.T) {
	l := lookAt(landscape)
	l.Plan.Language = "uk"
	a := signage.Alert{Title: storm.Title}
	if first := newPage(signage.Slide{}, l, 1920, 1080).bandTitle(a); first != storm.Title.UK {
		t.Errorf("the band says %q, want %q", first, storm.Title.UK)
	}
}
