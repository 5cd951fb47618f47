package content

import (
	"slices"

	"okienko/apps/admin/flow/screenform"
	"okienko/internal/text/noticetext"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/office/plan"
	"okienko/office/signage"
)

// On this page a unit, such as a library, turns its public web page on or off. The kiosk shows the
// same items. Only somebody who publishes for the unit may do so, and others are told whom to ask.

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
