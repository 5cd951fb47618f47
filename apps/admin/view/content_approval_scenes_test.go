package view_test

import (
	"testing"

	"okienko/apps/admin/flow"
	"okienko/apps/admin/flow/content/contenttest"
	"okienko/office/plan"
	"okienko/office/signage"
)

// approvalScenes returns the pages about the approval of content.
func approvalScenes(t *testing.T) map[string]flow.Model {
	w := contenttest.Open(t, true)
	w.ApplyCommand(signage.SaveItem{Ref: signage.Ref{Item: "a"}, Unit: "cs", Phase: signage.Submitted, For: signage.ListOf[plan.UnitID]("cs"), Edition: signage.Edition{
		Content: signage.Content{Kind: signage.Notice, Title: signage.Text{PL: "Turniej siatkówki"}}, Audience: signage.Audience{Everywhere: true},
	}})
	w.SignIn("zofia")
	told := w.Model
	w.SignIn(contenttest.Editor)
	return map[string]flow.Model{"approval-told": told, "approval-half": withPreview(t, w, "")}
}
