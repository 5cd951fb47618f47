package e2e

import (
	"testing"

	"okienko/test/kit/label"
)

// A computer that has joined for editing signs in with a PIN, publishes a poster and sees it on the screen.
func TestAComputerOnlyForEditing(t *testing.T) {
	t.Parallel()
	manager, foyer := managerAndScreen(t, "hall: {layout: information}\n", 1280, 720)
	editor := at(t, manager.ctx, manager.lab, "admin", "editor", "", 1100, 720)
	manager.invitesAs(editor, "Dom kultury", "editor")
	editor.start()
	manager.setsFirstPIN()

	editor.sees(label.Of("signin.title"))
	editor.signsInWithPIN("Zofia", managersPIN)
	editor.publishesPoster(foyer)
	editor.sees(label.Of("admin.order.picture"), "ctrl+e")
	editor.sees("Koncert")
	editor.points(label.Of("admin.order.picture"))
	editor.sees(label.Of("admin.picture_at"))
	if editor.reads(label.Of("frame.statistics")) {
		t.Error("the manager has her other pages here")
	}
}
