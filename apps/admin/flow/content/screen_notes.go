package content

import (
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/signage"
)

// A published item may reach fewer screens than its author expects. This file has the two notes in the
// item's details that say so: some screens have not reported it, or its screens show only the queue.

// someScreensNote says which screens have reported an item if only some have, and leads to the
// playlists of the others.
func (pb *itemPages) someScreensNote(c listItem) {
	const maxButtons = 3
	var reported, missing []string
	var buttons []screen.Item
	for _, id := range pb.monitor.due.on[c.ID] {
		v, _ := pb.office.signage.Screen(id)
		name := pb.office.screenName(v)
		// Every screen gets its button, since Update has no reports and must still know the one
		// that was pressed.
		button := pb.Button("playlist:"+string(id), phrase.T("playlist.of", "Name", name), func() { pb.playlist.openPlaylistAt(c.Item, id) })
		if pb.monitor.hasReported(id, c.Item) {
			reported = append(reported, name)
		} else {
			missing = append(missing, name)
			buttons = append(buttons, button)
		}
	}

	if c.isUnsaved || len(reported) == 0 || len(missing) == 0 {
		return
	}
	text := phrase.T("playlist.on_some", "Some", pb.office.joinFew(reported), "Others", pb.office.joinFew(missing))
	pb.Add(page.Block{Kind: page.Note, ID: "on_some", Glyph: "screen", Text: text, Items: buttons[:min(len(buttons), maxButtons)]})
}

// noScreenNote says why a published item has no screen, and offers to show content beside the
// queue. That takes room from the hall's calls, so it is offered only once there is something to
// show, and a person decides.
func (pb *itemPages) noScreenNote(item signage.Item) {
	const maxButtons = 3
	if item.Live == nil || pb.monitor.isOver(item) || len(pb.office.screensOf(item.Live.Audience)) > 0 {
		return
	}

	var buttons []screen.Item
	// The item has no screen, so any that its audience reaches show only the queue.
	reached := pb.office.signage.Reached(item.Live.Audience)
	for _, v := range reached {
		beside := signage.SetScreen{Screen: v.ID, Settings: v.Settings}
		beside.Settings.Layout = signage.Beside
		if len(buttons) == maxButtons || pb.office.env.Forbids(beside) != nil {
			continue
		}
		name := pb.office.screenName(v)
		send := func() { pb.sender.send(beside, item.Ref(), phrase.T("editor.done.beside", "Name", name)) }
		buttons = append(buttons, pb.Button("beside:"+string(v.ID), phrase.T("editor.show_beside", "Name", name), send))
	}

	text := phrase.T("editor.only_queue")
	if len(buttons) > 0 {
		pb.Warning(pb.office.sentences(text, phrase.T("editor.beside_costs")), buttons...)
	} else if len(reached) > 0 {
		pb.Warning(pb.office.sentences(text, phrase.T("editor.ask_technician")))
	}
}
