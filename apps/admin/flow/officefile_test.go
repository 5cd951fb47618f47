package flow

import (
	"testing"

	"okienko/apps/admin/flow/section"
	"okienko/internal/status/feed"
	"okienko/office"
	"okienko/office/queue"
)

func TestAnAdoptedFileIsToldUntilItIsUndone(t *testing.T) {
	g := guard(t)
	g.signInAs("zofia", pins["zofia"])
	file := g.s.Queue.Plan
	file.Revision, file.Name.PL = 9, "Inny urząd"
	g.apply(office.Envelope{Origin: "a", Client: "member", Own: true, Command: queue.AdoptPlan{Plan: file}})
	g.tell(feed.News{State: g.s, Now: g.now})
	for _, tab := range []section.Entry{section.Now, section.Computers} {
		g.press(string(tab))
		g.shows("a file on Office replaced the office’s settings")
	}
	later := g.m
	if later.now = g.now.Add(fileToldFor); later.fileNotice() != nil {
		t.Error("the notice outlasts its day")
	}
	g.press(string(section.Services))
	g.press("undo")
	g.does(nextID)
	if g.s.Queue.Plan.Name == file.Name || g.m.fileNotice() != nil {
		t.Errorf("the file still counts, or is still told:\n%s", g.all())
	}
}
