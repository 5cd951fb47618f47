package content

import (
	"slices"
	"strconv"
	"strings"

	"okienko/apps/admin/flow/screenform"
	"okienko/internal/sheets/table/meaning"
	"okienko/internal/text/noticetext"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/plan"
	"okienko/office/public"
	"okienko/office/signage"
)

// When a unit turns its web page on, only new items go there by themselves. Items that were published
// earlier were written for a screen in the building, so they are added only when the user ticks them.
// Beside their list, the page shows the very words that would become public.

// itemsToAdd returns a unit's current items that could go to the web, the newest first. Each has
// only the edition that would go there.
func (ov *officeView) itemsToAdd(unit plan.UnitID) (all []signage.Item) {
	for _, item := range slices.Backward(ov.signage.Items) {
		if item.Unit != unit {
			continue
		}
		e := ov.signage.EditionForWeb(item)
		if e == nil || ov.hasEnded(item, e) || ov.isUnreadableEverywhere(e) {
			continue
		}
		item.Version = signage.Version{Phase: signage.Published, Live: e, Cancelled: item.Cancelled}
		all = append(all, item)
	}
	return all
}

// storedItems lists the items that can be added, and shows the public text of the item that was
// picked last.
func (pb *itemPages) storedItems(unit plan.UnitID) {
	form, items := &pb.list.webForm, pb.office.itemsToAdd(unit)
	if len(items) == 0 {
		return
	}

	shown := items[0]
	var add signage.AddToWeb
	var rows []page.Row
	for _, item := range items {
		row := page.Row{ID: string(item.ID), Text: titleOf(item.Live), On: slices.Contains(form.ticked, item.Ref())}
		row.Detail = pb.office.spanText(actualSchedule(item))
		if noticetext.NeedsTextAlternative(item.Live.Content) {
			row.Detail, row.Warn = phrase.T("onweb.no_words"), true
		}
		rows = append(rows, row)
		if row.On {
			add.Items = append(add.Items, item.Ref())
		}
		if item.ID == form.lastPicked {
			shown = item
		}
	}

	pb.Body(phrase.T("onweb.stored"))
	pb.Rows(page.Block{Kind: page.List, ID: "web_items", Rows: rows, MultiSelect: true}, func(i int) {
		form.ticked = screenform.Toggled(form.ticked, items[i].Ref())
		form.lastPicked = items[i].ID
	})

	pb.UseRightColumn()
	pb.SmallPrint(phrase.T("onweb.will_read"))
	pb.Add(page.Block{Kind: page.Body, ID: "web_words", Text: phrase.Literal(pb.office.publicWords(shown))})
	pb.PrimaryButton(pb.Button("web_add", phrase.T("onweb.add"), func() {
		if len(add.Items) == 0 {
			pb.route.nav.Warn(phrase.T("onweb.none_ticked"))
			return
		}
		pb.sender.send(add, signage.Ref{}, phrase.Plural("onweb.done.added", len(add.Items)))
	}), mainKey)
}

// publicWords returns what the web and the kiosk would say of a published item, on a day when they
// have it.
func (ov *officeView) publicWords(item signage.Item) string {
	edition := *item.Live
	edition.Audience.Web = []plan.UnitID{item.Unit}
	edition.Schedule = signage.Schedule{}
	item.Live = &edition
	alone := signage.State{Items: []signage.Item{item}, WebUnits: edition.Audience.Web}
	notices, _ := public.ReadNotices(meaning.WithChartRoles(alone), ov.days, ov.now, ov.zone)

	var lines []string
	for _, unit := range notices.Units {
		for _, one := range noticetext.Items(unit, string(edition.Content.Main()), ov.local(ov.now)) {
			lines = append(lines, one.Title.String())
			for _, b := range slices.Concat(one.Blocks, one.Easy) {
				lines = append(lines, plainLines(b)...)
			}
		}
	}
	return strings.Join(slices.DeleteFunc(lines, func(line string) bool { return line == "" }), "\n")
}

// plainLines returns a block as lines of text, some of which may be empty.
func plainLines(b noticetext.Block) (lines []string) {
	for i, line := range b.Lines {
		marker := ""
		switch b.Kind {
		case noticetext.Bullets:
			marker = "• "
		case noticetext.Numbers:
			marker = strconv.Itoa(i+1) + ". "
		}
		lines = append(lines, marker+line.String())
	}
	for _, cells := range append([][]string{b.Header}, b.Rows...) {
		lines = append(lines, strings.Join(cells, " · "))
	}
	return append(lines, b.Address)
}
