package view_test

import (
	"maps"
	"testing"
	"time"

	"okienko/apps/admin/flow"
	"okienko/apps/admin/flow/content/contenttest"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/office/signage"
)

// callOffScenes returns the pages on which an editor cancels a play and then moves it to another
// day.
func callOffScenes(t *testing.T) map[string]flow.Model {
	w := contenttest.Open(t, true)
	noon := queue.At(time.Date(2026, 12, 5, 12, 0, 0, 0, contenttest.Zone))
	evening := noon.Add(6 * time.Hour)
	w.ApplyCommand(signage.SaveItem{Ref: signage.Ref{Item: "a"}, Unit: "gok", Phase: signage.Published, Edition: signage.Edition{
		Audience: signage.Audience{Units: []plan.UnitID{"gok"}},
		Content: signage.Content{Kind: signage.Events, Title: signage.Text{PL: "Grudzień w ośrodku"}, Data: signage.Data{Events: []signage.Event{
			{Title: "„Pinokio”, spektakl teatru lalek dla dzieci", Place: "sala widowiskowa", From: noon, Until: noon},
			{Title: "Wieczór kolęd", From: evening, Until: evening},
		}}},
	}})

	w.SignIn(contenttest.Editor)
	w.Press("new")
	w.Type("title", "Teatr lalek: Pinokio", "at", "5.12 12:00")
	w.Press("publish", "call_off")
	w.Pick("others", "„Pinokio”")
	scenes := map[string]flow.Model{"calloff-others": w.Model}

	w.Press("mark")
	scenes["calloff-marked"] = withPreview(t, w, "")
	w.Pick("items", "Grudzień")
	scenes["calloff-programme"] = withPreview(t, w, "")
	w.Press("call_off")
	scenes["calloff-rows"] = w.Model

	w.Press("back")
	w.Edit("Teatr")
	w.Type("at", "12.12 12:00")
	w.Press("publish")
	scenes["calloff-moved"] = w.Model
	maps.Copy(scenes, standingInvitationScenes(t))

	w.Press("takes_place")
	scenes["calloff-old-day"] = withPreview(t, w, "")

	maps.Copy(scenes, callOffRemarkScenes(t))
	return scenes
}

// standingInvitationScenes cancel one day of a weekly class, and then take its invitation down.
func standingInvitationScenes(t *testing.T) map[string]flow.Model {
	w := contenttest.Open(t, true)
	w.ApplyCommand(signage.SaveItem{Ref: signage.Ref{Item: "yoga"}, Unit: "gok", Phase: signage.Published, Edition: signage.Edition{
		Audience: signage.Audience{Units: []plan.UnitID{"gok"}},
		Content:  signage.Content{Kind: signage.Notice, Title: signage.Text{PL: "Joga dla seniorów w każdy czwartek"}},
		ForEver:  true,
	}})
	w.SignIn(contenttest.Editor)
	w.Press("call_off")
	scenes := map[string]flow.Model{"calloff-standing": w.Model}
	w.Press("one_day")
	scenes["calloff-one-day"] = w.Model
	w.Press("back", "withdraw")
	scenes["calloff-withdrawn"] = withPreview(t, w, "")
	w.Press("edit")
	w.ChooseImportance("urgent")
	scenes["calloff-urgent"] = withPreview(t, w, "")
	return scenes
}
