package content_test

import (
	"testing"

	"okienko/apps/admin/flow/content/contenttest"
)

func TestAWrongWeekdayIsNamedBeforePublishing(t *testing.T) {
	w := as(t, contenttest.Editor)
	w.Press("new")
	w.Type("title", "Zebranie", "text", "Zapraszamy w piątek 3 grudnia 2026.", "until", "10.12")
	w.Press("publish")
	w.WantText("3 grudnia to czwartek", "w piątek 3 grudnia 2026")
	equal(t, "items before the answer", len(w.State.Signage.Items), 0)

	w.Press("weekday_edit")
	w.Type("text", "Zapraszamy w piątek 4 grudnia 2026.")
	w.Press("publish")
	equal(t, "items after the correction", len(w.State.Signage.Items), 1)
}
