package label

import (
	"strings"
	"testing"

	"okienko/internal/text/i18n"
)

func TestATextIsCutWhereAValueIsMissing(t *testing.T) {
	for _, key := range []string{"advice.request.met", "desk.help.calls", "editor.done.published"} {
		whole := i18n.Translate("pl", key, 0, nil)
		if got := Of(key); got == "" || strings.Contains(got, gap) || !strings.Contains(whole, got) {
			t.Errorf("got %q, want a part of %q between its values", got, whole)
		}
	}
}

func TestValuesAreFilledIn(t *testing.T) {
	if got, want := In("uk", "hall.desk", "Number", "3"), i18n.Translate("uk", "hall.desk", 0, map[string]string{"Number": "3"}); got != want {
		t.Errorf("got %q, want %q", got, want)
	}
	if got, want := Of("common.people", "Count", "2"), i18n.Translate("pl", "common.people", 2, nil); got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestStartAndEndCountWords(t *testing.T) {
	const key = "kiosk.question"
	words := strings.Fields(Of(key))
	for _, got := range []string{Start(1, key) + " " + End(len(words)-1, key), Start(99, key), End(99, key)} {
		if want := strings.Join(words, " "); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestAfterValueSkipsTheStart(t *testing.T) {
	const key = "online.computer_works"
	_, rest, _ := strings.Cut(Of(key, "Name", "Web"), "Web")
	if got := AfterValue(1, key); got == "" || !strings.Contains(rest, got) {
		t.Errorf("got %q, want a word of %q", got, rest)
	}
}

func TestAnUnknownKeyOrValuePanics(t *testing.T) {
	for _, args := range [][]string{{"kiosk.no_such_text"}, {"hall.desk", "NoSuchValue", "3"}} {
		t.Run(args[0], func(t *testing.T) {
			defer func() { _ = recover() }()
			t.Errorf("got %q, want a panic", Of(args[0], args[1:]...))
		})
	}
}
