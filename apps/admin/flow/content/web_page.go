package content

import (
	"slices"
	"strconv"
	"strings"

	"okienko/apps/admin/flow/screenform"
	"okienko/internal/sheets/table/meaning"
	"okienko/internal/text/noticetext"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/office/plan"
	"okienko/office/public"
	"okienko/office/signage"
)

// On this page a unit turns its public web page on or off, which the kiosk shows too. New items go
// there by default. Items that were published earlier are added only when the user ticks them here.

// webForm is what the user has chosen on the page of the web and the kiosk.
type webForm struct {
	unit         plan.UnitID
	ticked       []signage.Ref // with their revisions, so that an item loses its tick when somebody changes it
	lastPicked   signage.ItemID
	isTurningOff bool // the confirmation is shown
}

// ownUnits returns the units for which the user writes or approves.
func (ov *officeView) ownUnits() []plan.UnitID {
	return slices.DeleteFunc(screenform.Units(ov.plan), func(u plan.UnitID) bool { return !ov.worksFor(u) })
}

func (ov *officeView) offersWebPage() bool { return len(ov.ownUnits()) > 0 }

// openWeb opens the page for the wanted unit if it is one of the user's, or else for the first of
// them.
func (il *itemList) openWeb(wanted plan.UnitID) {
	if !il.office.offersWebPage() {
		return
	}
	if own := il.office.ownUnits(); !slices.Contains(own, wanted) {
		wanted = own[0]
	}
	il.webForm = webForm{unit: wanted}
	il.route.open(pageWeb)
}

// webPage builds the page.
func (pb *itemPages) webPage() {
	unit := pb.list.webForm.unit
	isOn := pb.office.signage.HasWeb(unit)
	pb.Page.Focus = builder.BackID
	pb.FooterButton(pb.Back(pb.route.back), page.BackKey)

	pb.webUnitChoice()
	if isOn {
		pb.Heading(phrase.T("onweb.is_on"))
	} else {
		pb.Heading(phrase.T("onweb.is_off"))
	}
	pb.Body(phrase.T("onweb.about"))
	pb.webAddress(unit)
	if leftOut := pb.monitor.leftOutText(unit); !leftOut.Empty() {
		pb.Warning(pb.office.sentences(leftOut, limitsText()))
	}

	switch {
	case !pb.office.may(plan.PublishContent, unit):
		pb.Note(page.Info, phrase.T("onweb.ask", "Who", pb.approval.approverNames(unit)))
	case isOn:
		pb.turningOff(unit)
		pb.storedItems(unit)
	default:
		pb.Body(phrase.T("onweb.once_on"))
		pb.Actions("web_switch", pb.Button("web_on", phrase.T("onweb.turn_on"), func() {
			pb.sender.send(signage.SetWeb{Unit: unit, On: true}, signage.Ref{}, phrase.T("onweb.done.on"))
		}))
	}
}

func (pb *itemPages) webUnitChoice() {
	form, own := &pb.list.webForm, pb.office.ownUnits()
	name := func(u plan.UnitID) phrase.Text { return phrase.Literal(pb.office.unitName(u)) }
	if len(own) == 1 {
		pb.Page.Subtitle = name(form.unit)
		return
	}
	pb.dropDown("unit", builder.OneOf(form.unit, func(u plan.UnitID) { *form = webForm{unit: u} }, name, own...))
}

func (pb *itemPages) webAddress(unit plan.UnitID) {
	address := noticetext.Address(pb.office.plan, unit)
	if address == "" {
		pb.Body(phrase.T("onweb.no_address"))
		return
	}
	pb.Body(phrase.T("onweb.address", "Address", address))
}

// turningOff offers to turn the web off, and first says what that takes away.
func (pb *itemPages) turningOff(unit plan.UnitID) {
	form := &pb.list.webForm
	if !form.isTurningOff {
		pb.Actions("web_switch", pb.Button("web_ask_off", phrase.T("onweb.ask_off"), func() { form.isTurningOff = true }))
		return
	}

	keep := pb.Button("web_keep", phrase.T("onweb.keep_on"), func() { form.isTurningOff = false })
	turnOff := pb.Button("web_off", phrase.T("onweb.turn_off"), func() {
		pb.sender.send(signage.SetWeb{Unit: unit}, signage.Ref{}, phrase.T("onweb.done.off"))
	})
	pb.Warning(pb.office.turningOffText(unit), keep, builder.Danger(turnOff))
}

func (ov *officeView) turningOffText(unit plan.UnitID) phrase.Text {
	var all, onlyThere []signage.ItemID
	for _, item := range ov.signage.Items {
		e := item.WebEdition()
		if item.Unit != unit || e == nil || ov.hasEnded(item, e) {
			continue
		}
		all = append(all, item.ID)
		if len(ov.screensOf(e.Audience)) == 0 {
			onlyThere = append(onlyThere, item.ID)
		}
	}

	sentences := []phrase.Text{phrase.T("onweb.off.page")}
	if len(all) > 0 {
		sentences = append(sentences, phrase.Plural("onweb.off.items", len(all)))
	}
	if len(onlyThere) > 0 {
		sentences = append(sentences, phrase.T("onweb.off.only_there", "Titles", ov.titles(onlyThere)))
	}
	return ov.sentences(sentences...)
}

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
