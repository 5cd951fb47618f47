package planeditor

import (
	"okienko/apps/admin/flow/section"
	"okienko/apps/admin/flow/setup/listform"
	"okienko/apps/admin/flow/setup/preview"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
)

// After an item's form, most pages show how residents will see or hear the item. This file has the blocks
// and buttons that several pages use there.

func previewer(pg *listform.Page) preview.Previewer {
	return preview.Previewer{Plan: pg.Plan, Lang: pg.Lang, Office: pg.Office}
}

// looks adds a preview under the heading that says what it is, unless the preview is empty.
func looks(pg *listform.Page, blocks ...page.Block) {
	if len(blocks) > 0 {
		pg.SmallPrint(phrase.T("setup.looks"))
		pg.AddAll(blocks...)
	}
}

// listenButton adds the button that plays the selected item's sample, in the language that the names show.
func listenButton(pg *listform.Page, sample func(preview.Previewer, int) preview.PlaySample) {
	v := preview.Previewer{Plan: pg.Plan, Lang: pg.State.EditedLang(pg.Plan)}
	play := func() listform.Result { return listform.Result{Intent: sample(v, pg.Index)} }
	pg.Actions("sound", pg.ActionButton("listen", "setup.do_listen", "", play))
}

// onlineButton returns a button that leads to the page where the office's web address is set.
func onlineButton(pg *listform.Page) screen.Item {
	return pg.IntentButton("show_online", "frame.online", section.Open{NavItem: section.Online, Item: "address"})
}
