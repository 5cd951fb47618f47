package content_test

import (
	"regexp"
	"testing"
	"time"

	"okienko/apps/admin/flow/content/contenttest"
	"okienko/office/signage"
)

func TestAWarningEndsAfterItBegins(t *testing.T) {
	for _, c := range []struct {
		begins, ends string
		hours        time.Duration
	}{{"15:00", "3:00", 12}, {"15:00", "18:00", 3}, {"15:00", "jutro 18:00", 27}, {"jutro 15:00", "18:00", 3}} {
		w := as(t, contenttest.Editor)
		begin(w, signage.Warnings)
		w.Type("title", "Wiatr", "begins", c.begins, "ends", c.ends)
		w.Press("publish", "level0_no")
		got := w.Item("Wiatr").Live.Content.Data.Warnings[0]
		equal(t, c.begins+" to "+c.ends, got.Until, got.From.Add(c.hours*time.Hour))
	}
}

func TestTypedWarningsEndWithTheLast(t *testing.T) {
	w := as(t, contenttest.Editor)
	begin(w, signage.Warnings)
	w.Type("title", "Grad", "begins", "15:00", "ends", "jutro 6:00")
	w.Press("add_warnings")
	w.Type("title:row", "Grad", "begins", "15:00", "ends", "18:00")
	w.Press("done")
	w.Type("title", "Burze")
	w.WantText("24 listopada, 6:00.")
	w.Press("publish", "level0_no", "level1_no")
	for _, isLive := range []bool{true, false} {
		w.Advance(12 * time.Hour)
		w.SignIn(contenttest.Editor)
		w.Pick("items", "Burze")
		w.WantText("24 listopada, 6:00.")
		equal(t, "says that it is still shown", regexp.MustCompile(`Gdzie +Na \d+ ekran`).MatchString(w.Text()), isLive)
		equal(t, "can be taken down", w.HasControl("withdraw"), isLive)
	}
}
