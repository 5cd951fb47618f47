package content

import (
	"slices"
	"strconv"

	"okienko/apps/admin/flow/itemname"
	"okienko/apps/admin/flow/section"
	"okienko/internal/text/phrase"
	"okienko/internal/text/webcode"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/office/plan"
	"okienko/office/signage"
)

// playlistPages builds the page of a screen's playlist, which shows what the screen plays and
// explains why other items are absent. The rules call one pass through the playlist a round, and an
// item's time in it a turn.
type playlistPages struct {
	*pageBuilder

	office   *officeView
	approval *approval
	out      *outbox
	route    *route
	monitor  *monitor
	list     *itemList
	sender   *sender
	editor   *editor
	preview  *previewer
	saver    *saver
	playlist *playlistPlayer
	thumbs   *thumbnailer
}

// ShowsUnderScreens reports whether the page is a playlist that section.OpenPlaylist has opened.
func (m Model) ShowsUnderScreens() bool { return m.parts().playlist.showsUnderScreens() }

func (pb *playlistPages) playlistPage() {
	pb.OnEscape(pb.route.back)
	if len(pb.office.signage.Screens) == 0 {
		pb.Body(phrase.T("editor.no_screens"))
		return
	}

	r := &pb.playlist.round
	display := pb.playlist.currentScreen()
	movable := pb.office.env.Forbids(signage.OrderRound{Screen: display.ID}) == nil
	const playlistShare = 0.58 // of the page's width
	pb.Page.LeftShare = playlistShare
	pb.Page.Focus = "round"

	pb.UseColumn(&pb.Page.Top)
	pb.dropDown("screen", pb.preview.screenOptions(pb.office.ownScreens()))
	pb.momentField()

	pb.UseColumn(&pb.Page.Left)
	pb.stateNote(display)
	pb.gapNote()
	if len(r.turns) > 0 {
		pb.turnStrip(movable)
	}
	pb.absentItems(display)
	if movable && len(r.turns) > 0 && len(display.Order) > 0 {
		pb.HeaderButton(pb.button("newest_first", func() { pb.playlist.reorder(nil) }), "")
	}

	pb.UseRightColumn()
	pb.chosenItem(movable)
	pb.saver.undoInNotice(pb.pageBuilder)
}

// momentField asks for which moment the playlist is shown. An empty field means now.
func (pb *playlistPages) momentField() {
	field := pb.Field("moment", phrase.T("editor.field.at"), pb.playlist.momentText, func(text string) {
		pb.playlist.momentText = pb.office.withTimeOf(pb.playlist.momentText, text)
	})
	field.Today = pb.office.dateOf(pb.office.now).String()
	field.Empty = phrase.T("editor.blank.moment")
	at, ok := pb.office.readMoment(pb.playlist.momentText, dayStart)
	if !ok {
		field.Error = phrase.T("editor.fault.date")
	} else if at != 0 && at < pb.office.minute() {
		field.Hint = phrase.T("playlist.past")
	} else if at != 0 {
		field.Hint = phrase.Literal(pb.office.momentInFull(at, dayStart))
	}
}

// chosenItem says whether the screen shows the chosen item, and offers what can be done to it.
func (pb *playlistPages) chosenItem(movable bool) {
	r := &pb.playlist.round
	if pb.list.chosen == webcode.ID && r.has(webcode.ID) {
		pb.player()
		pb.Heading(titleOf(r.webCode.Live))
		pb.Add(page.Block{Kind: page.Body, ID: "answer", Text: phrase.T("webcode.in_playlist")})
		return
	}

	item, known := pb.list.chosenItem()
	isInRound := r.has(item.ID)
	if !known || !isInRound && !r.keepsItem {
		return
	}

	if isInRound {
		pb.player()
	}
	pb.Heading(pb.playlist.titleOnScreen(item))
	pb.Add(page.Block{Kind: page.Body, ID: "answer", Text: pb.playlist.verdictText(item)})
	if isInRound && movable {
		pb.turnMoves()
	}
	pb.takeDown(item)
	if pb.office.may(plan.WriteContent, item.Unit) {
		pb.FooterButton(pb.button("edit", func() { pb.edit(item) }), "")
	}
}

func (pb *playlistPages) edit(item signage.Item) {
	if pb.playlist.showsUnderScreens() {
		pb.out.request(section.Open{NavItem: section.Content})
	}
	pb.editor.edit(item)
}

// turnStrip adds a thumbnail for each item of the playlist. If movable is true, they can be
// dragged.
func (pb *playlistPages) turnStrip(movable bool) {
	r := &pb.playlist.round
	times := map[signage.ItemID]int{} // how often each item comes in one round
	for _, t := range r.turns {
		if !t.Continues {
			times[t.Item]++
		}
	}

	once := r.withoutRepeats()
	rows := builder.Map(once, func(t signage.Turn) page.Row {
		c := &t.Slides[0].Content
		row := page.Row{
			ID: string(t.Item), Glyph: kindGlyphs[c.Kind], Text: orUntitled(itemname.Of(c)),
			End: phrase.Literal(phrase.Stopwatch(t.Length())), On: t.Item == pb.list.chosen,
		}
		if t.Item == webcode.ID {
			row.Glyph = "globe"
		}
		if n := times[t.Item]; n > 1 {
			row.End.Literal = strconv.Itoa(n) + " × " + row.End.Literal
		}
		return pb.thumbs.withPicture(row, turnPicture+row.ID)
	})

	b := pb.Rows(page.Block{Kind: page.Thumbs, ID: "round", Rows: rows, Movable: movable}, func(i int) {
		r.playingSince = 0
		r.keepsItem = true
		pb.playlist.showTurn(r.turnOf(once[i].Item))
	})
	b.Text = phrase.Plural("editor.round_length", len(once), "Length", phrase.Stopwatch(r.turns.Length()))
	if movable {
		b.Hint = phrase.T("editor.round_hint")
		pb.On(b.ID, func(to page.Moved) { pb.playlist.moveTurn(signage.ItemID(to.Row), to.To) })
	}
	pb.PressOnOpen(b.ID, "edit")
}

// player adds the picture of the current slide, its position in the playlist, and the buttons to play.
func (pb *playlistPages) player() {
	r := &pb.playlist.round
	title := orUntitled(itemname.Of(&r.shown().Content))
	at := r.turns[:r.turn].Length() + signage.Turn{Slides: r.turns[r.turn].Slides[:r.slide]}.Length()
	play := pb.button("play", func() { r.playingSince = pb.office.now })
	if r.playingSince != 0 {
		at += pb.office.now.Since(r.playingSince)
		play = pb.button("pause", func() { r.playingSince = 0 })
	}

	caption := phrase.Literal(phrase.Stopwatch(at) + " / " + phrase.Stopwatch(r.turns.Length()))
	pb.Add(page.Block{
		Kind: page.Photos, ID: "preview", Text: title, Size: page.SmallThumbs,
		Rows: []page.Row{{Text: caption, Image: orBlank(pb.preview.drawn.Image, pb.playlist.currentScreen())}},
	})
	pb.Actions("playing", builder.WithKey(play, otherKey), pb.button("next_slide", pb.playlist.nextSlide))
}

// turnMoves adds the buttons that move the chosen item one place earlier or later.
func (pb *playlistPages) turnMoves() {
	once := pb.playlist.round.movableTurns()
	at := slices.IndexFunc(once, func(t signage.Turn) bool { return t.Item == pb.list.chosen })
	before := pb.button("before", func() { pb.playlist.moveTurn(pb.list.chosen, at-1) })
	after := pb.button("after", func() { pb.playlist.moveTurn(pb.list.chosen, at+1) })
	before.Off = at == 0
	after.Off = at == len(once)-1
	pb.Actions("order", before, after)
}
