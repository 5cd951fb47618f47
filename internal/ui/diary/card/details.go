package card

import (
	"slices"
	"strconv"

	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/office/booking"
	"okienko/office/plan"
	"okienko/office/queue"
)

// This file has the card's rarely used fields: the visit's length, number of people, language, needs
// and desk. Needs are the kinds of support that a resident asks for, such as sign language. These
// fields are under a fold, which hides them until the clerk opens it or one of them has a value.

// AllNeeds lists the kinds of support that a resident can ask for. The clerk ticks the first with the key 1, and so on.
var AllNeeds = []queue.Need{
	queue.WriteAndSpeakSlowly, queue.SignLanguage, queue.HearingLoop, queue.TimeToWalk,
	queue.GroundFloor, queue.FetchMe, queue.LargePrint, queue.WithoutVoice,
}

func needName(n queue.Need) phrase.Text { return phrase.T("desk.need." + string(n)) }

func languageName(code string) phrase.Text {
	for _, l := range i18n.Languages {
		if l.Code == code {
			return phrase.Literal(l.Name)
		}
	}
	return phrase.Literal(code)
}

func peopleText(n int) phrase.Text { return phrase.Plural("common.people", n) }

// offeredPeople returns the largest group that the service's offers (its hours set up for appointments) admit. A service
// without an offer has only the general limit.
func (e *editor) offeredPeople() int {
	if !e.s.Office.Plan.TakesBookings(e.form.service) {
		return plan.MaxPeople
	}
	return booking.MostPeople(e.s.Office, e.form.service, booking.ByStaff)
}

// addPerson counts up to the offer's limit, and then returns to one. The card's message line repeats the
// number, since its field may be out of sight.
func (e *editor) addPerson() {
	e.isUnfolded = true
	e.form.people++
	if e.form.people > e.offeredPeople() {
		e.form.people = 1
	}

	// The number of people changes the visit's length. If the clerk is still choosing a new appointment's time, and has not
	// named an exact one, search again from the start of the day that is shown.
	if e.isNew && e.focus.id == WhenID && !e.when.isToTheMinute {
		from := e.when.from // findTime starts at when.from, which is put back afterwards
		e.when.from = e.dateOf(e.form.at)
		e.findTime()
		e.when.from = from
	}

	e.line = page.StatusLine{Text: e.s.Join(peopleText(e.form.people), phrase.T("deskforms.no_companions"))}
}

func (e *editor) nextLanguage() {
	all := e.languages()
	next := (slices.Index(all, e.form.lang) + 1) % len(all)
	e.form.lang = all[next]
	e.isUnfolded = true
	e.line = page.StatusLine{Text: e.s.Join(phrase.T("desk.do.tongue"), languageName(e.form.lang))}
}

// toggleNeedsFocus jumps to the field for support, and records in focus.returnTo where the clerk
// came from. If returnTo is set already, it jumps back.
func (e *editor) toggleNeedsFocus() {
	if e.focus.returnTo != "" {
		e.focusOn(e.focus.returnTo)
		return
	}
	e.isUnfolded = true
	e.focus.returnTo = e.focus.id

	// focusOn is not used here, because it would replace the half-typed text of the field that she
	// leaves with what that text is taken to mean.
	e.focus.id = NeedsID
	e.focus.moves++
}

// onDigit ticks or unticks the need with that number, if the field for support has the focus.
func (e *editor) onDigit(digit int) {
	if e.focus.id != NeedsID {
		return
	}
	if !e.tryKey(Needs) {
		return
	}

	if digit < 1 || digit > len(AllNeeds) {
		e.line = page.StatusLine{Text: phrase.T("deskforms.support_digit")}
		return
	}
	e.form.needs = toggled(e.form.needs, AllNeeds[digit-1])
}

func (v *view) addLengthAndPeople() {
	length := v.Field(LengthID, phrase.T("bookingcard.minutes"), v.form.length, builder.Setter(&v.form.length))
	// The empty field shows the length that applies if the clerk types none. A saved appointment
	// keeps its own length while its slot (time, services, length, people and desk) is unchanged.
	if !v.isNew && v.form.hasSlotOf(v.base.visit) {
		length.Empty = phrase.Literal(strconv.Itoa(v.booking().Minutes))
	} else if v.form.service != "" {
		length.Empty = phrase.Literal(strconv.Itoa(v.usualMinutes(v.form.visit)))
	}

	var counts []int
	for n := range plan.MaxPeople { // staff may go beyond the offer
		counts = append(counts, n+1)
	}

	set := func(n int) {
		v.form.people = n
		v.refitTime()
		if n > 1 {
			v.line = page.StatusLine{Text: phrase.T("deskforms.no_companions")}
		}
	}
	v.Select(PeopleID, "desk.do.how_many", builder.OneOf(v.form.people, set, peopleText, counts...))
}

// hidesNeedsAndRemark reports whether the card is of another department's appointment. The needs
// and the remark then stay under the fold until the clerk opens it, for example to add a need that
// a caller names. A card that cannot be changed omits them.
func (e *editor) hidesNeedsAndRemark() bool {
	return !e.isNew && e.s.HidesNeedsAndRemark(e.booking())
}

// addRareFields adds the fold, and while it is open the fields under it.
func (v *view) addRareFields() {
	foldsRemark := v.hasRemarkField() && v.hidesNeedsAndRemark()
	label := "bookingcard.more"
	if foldsRemark {
		label = "bookingcard.more_with_remark"
	}

	v.Add(page.Block{Kind: page.Fold, ID: MoreID, Text: phrase.T(label), On: v.isUnfolded})
	v.OnPress(MoreID, func() { v.isUnfolded = !v.isUnfolded })
	if !v.isUnfolded {
		return
	}

	if foldsRemark {
		v.addRemark()
	}
	v.Select(LanguageID, "desk.do.tongue", builder.OneOf(v.form.lang, builder.Setter(&v.form.lang), languageName, v.languages()...))
	v.addNeeds()
	v.addFurtherServices()
	v.addLengthAndPeople()
	if desks := v.desks(); len(desks) > 0 {
		choices := append([]plan.DeskID{""}, desks...) // the first stands for any desk
		v.Select(DeskID, "bookingcard.desk", builder.OneOf(v.form.desk, builder.Setter(&v.form.desk), v.deskName, choices...))
	}
}

func (v *view) addNeeds() {
	var options []builder.Option
	for _, n := range AllNeeds {
		options = append(options, builder.Option{
			ID:     string(n),
			Label:  needName(n),
			On:     slices.Contains(v.form.needs, n),
			Choose: func() { v.form.needs = toggled(v.form.needs, n) },
		})
	}

	b := v.Select(NeedsID, "desk.do.needs", options)
	b.MultiSelect = true
	b.Empty = phrase.T("deskforms.no_support")
	if v.s.AtDesk() { // there a digit ticks its row
		for i := range b.Rows {
			b.Rows[i].Letter = strconv.Itoa(i + 1)
		}
	}
}

// desks returns the chosen desk and the desks that serve all of the visit's services. It returns
// none if there is no choice to make or take back.
func (e *editor) desks() (all []plan.DeskID) {
	for _, d := range e.s.Office.Plan.Desks {
		lacks := func(id plan.ServiceID) bool { return !d.Offers(id) }
		offersAll := d.Offers(e.form.service) && !slices.ContainsFunc(e.form.also.List(), lacks)
		if d.ID == e.form.desk || offersAll {
			all = append(all, d.ID)
		}
	}

	hasChoice := len(all) > 1 || e.form.desk != ""
	if !hasChoice {
		return nil
	}
	return all
}

func (e *editor) deskName(id plan.DeskID) phrase.Text {
	switch d, exists := e.s.Office.Plan.Desk(id); {
	case !exists:
		return phrase.T("bookingcard.any_desk")
	case id == e.s.Viewer.Desk.ID:
		return phrase.T("agenda.your_desk")
	default:
		return phrase.T("agenda.desk", "Number", strconv.Itoa(d.Number))
	}
}
