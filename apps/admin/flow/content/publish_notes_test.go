package content_test

import (
	"strings"
	"testing"

	"okienko/apps/admin/flow/content/contenttest"
)

func withPublishedScan(t *testing.T) *contenttest.Window {
	w := as(t, contenttest.Editor)
	drop(w, "Skan.jpg")
	w.Type("until", "30.06")
	w.Press("publish")
	w.Pick("items", string(w.Item("Skan").ID))
	return w
}

func TestADeletedItemCanBeErased(t *testing.T) {
	w := withPublishedScan(t)
	equal(t, "erasing is offered before deleting", w.HasControl("erase_deleted"), false)
	w.Press("delete")
	w.Pick("items", string(w.Item("Skan").ID))
	w.Press("erase_deleted")
	w.WantText("kopie zapasowe")
	w.Press("erase")
	equal(t, "it is still listed", strings.Contains(w.Text(), "Skan"), false)
}

func TestALaterStartWarnsOnlyOfWhatIsUp(t *testing.T) {
	w := withPublishedScan(t)
	warns := func() bool { return strings.Contains(w.Text(), "obecna wersja od razu zniknie") }
	for _, from := range []string{"24.12", "jutro"} {
		w.Edit("Skan")
		equal(t, "a warning before any change", warns(), false)
		w.Type("from", from)
		equal(t, "a warning for "+from, warns(), from != "jutro") // by then it is only planned
		w.Press("publish")
	}
}

func TestAFilmsFormSaysThatItIsSilent(t *testing.T) {
	w := as(t, contenttest.Editor)
	drop(w, "a.mp4")
	w.WantText("bez dźwięku")
}
