package view_test

import (
	"testing"
	"time"

	"okienko/apps/admin/flow"
	"okienko/apps/admin/flow/content/contenttest"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/office/signage"
)

// callOffRemarkScenes cancel a play with a sentence that another unit must approve.
func callOffRemarkScenes(t *testing.T) map[string]flow.Model {
	w := contenttest.Open(t, true)
	noon := queue.At(time.Date(2026, 12, 5, 12, 0, 0, 0, contenttest.Zone))
	evening := noon.Add(6 * time.Hour)
	hang := func(id signage.ItemID, title string, c signage.Content) {
		c.Title.PL = title
		edition := signage.Edition{Content: c, Audience: signage.Audience{Units: []plan.UnitID{"gok", "cs"}}, ForEver: true}
		w.ApplyCommand(signage.SaveItem{Ref: signage.Ref{Item: id}, Unit: "gok", Phase: signage.Published, Edition: edition})
	}

	hang("hours", "Kasa czynna: pon. 9.30–17.30, wt.–pt. 8.00–16.00", signage.Content{Kind: signage.Notice})
	hang("play", "Teatr lalek: Pinokio", signage.Content{Kind: signage.Notice, At: noon})
	hang("tickets", "Bilety na „Pinokia” już w sprzedaży", signage.Content{Kind: signage.Notice})
	hang("programme", "Grudzień w ośrodku", signage.Content{Kind: signage.Events, Data: signage.Data{Events: []signage.Event{
		{Title: "„Pinokio”, spektakl teatru lalek dla dzieci", Place: "sala widowiskowa", From: noon, Until: noon},
		{Title: "Wieczór kolęd", From: evening, Until: evening},
	}}})

	w.SignIn(contenttest.Editor)
	w.Pick("items", "Grudzień")
	w.Press("call_off")
	w.Pick("dates", "„Pinokio”")
	scenes := map[string]flow.Model{"calloff-remark-rows": w.Model}

	w.Press("back")
	w.Pick("items", "Teatr")
	w.Press("call_off")
	w.Pick("others", "„Pinokio”")
	w.Type("remark", "Zwrot biletów w kasie ośrodka do 20 grudnia.")
	scenes["calloff-remark"] = w.Model

	w.Press("mark")
	w.SignIn("zofia")
	w.Press("frame_awaited")
	scenes["calloff-remark-awaited"] = withPreview(t, w, "")
	return scenes
}
