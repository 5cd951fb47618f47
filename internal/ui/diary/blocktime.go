package diary

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"okienko/internal/text/calendartext"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/diary/card"
	"okienko/internal/ui/diary/session"
	"okienko/internal/ui/page"
	"okienko/office"
	"okienko/office/booking"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/queue"
)

// This file has the form with which the viewer (the person who uses the diary) blocks a desk's
// time. Saving a block has a side effect that the form must show first: the office assigns that
// day's appointments to desks again, and calls off each appointment for which no desk is left. A
// [booking.Seat] is an appointment together with the desk that it is assigned to.

// The controls of the form that blocks time.
const (
	blockPrefix   = "diary/block/"
	BlockDeskID   = blockPrefix + "desk"
	BlockDayID    = blockPrefix + "day"
	BlockHoursID  = blockPrefix + "hours"
	BlockReasonID = blockPrefix + "reason"
	BlockSaveID   = blockPrefix + "save"
	BlockRemoveID = blockPrefix + "remove"

	blockMovePrefix = blockPrefix + "move/" // before an appointment's ID
)

// blockRow is the prefix of the ID of a block, both as a row of the list and as a box in the week.
const blockRow = "block:"

// entryOfRow returns the calendar entry of a block's row, or false for any other row.
func entryOfRow(row string) (plan.EntryID, bool) {
	id, isBlockRow := strings.CutPrefix(row, blockRow)
	return plan.EntryID(id), isBlockRow
}

// blockForm makes a block, or shows a saved one. A block is a calendar entry that keeps some hours of one desk free of
// appointments, for example for a meeting.
type blockForm struct {
	entry      plan.EntryID // chosen when the form opens, so that saving twice makes only one block
	isStored   bool         // the form shows a saved block
	desk       plan.DeskID
	day, hours string
	reason     string
	hadReason  bool         // a reason was typed, so its field stays even if the block no longer calls anybody off
	wasTried   bool         // errors are shown only after an attempt to save
	warnedOf   []booking.ID // the appointments that the first Enter has warned about; see enterBlock
}

func (f blockForm) isOpen() bool { return f.entry != "" }

// isUnfinished reports whether something has been typed for a new block.
func (f blockForm) isUnfinished() bool { return !f.isStored && (f.hours != "" || f.reason != "") }

// isBlock reports whether e is an entry that the form could have made. All other entries are
// changed in Management's calendar.
func isBlock(e *plan.CalendarEntry) bool {
	return e.IsBlock() && !e.During.HasBreak() && e.Sentence.Main() == ""
}

// blockEntry returns the calendar entry that blocks some hours of a desk on one day.
func blockEntry(s session.Session, id plan.EntryID, desk plan.DeskID, day calendar.Date, hours calendar.Span) plan.CalendarEntry {
	return plan.CalendarEntry{
		ID:     id,
		What:   plan.Away,
		When:   calendar.Between(day, day),
		During: hours,
		Who:    plan.Subjects{Desks: []plan.DeskID{desk}},
		ByDesk: desk == s.Viewer.Desk.ID,
	}
}

// blockableDesks returns the desks whose time the viewer may block: her own desk, or in Management
// all desks within her rights.
func blockableDesks(s session.Session) []plan.Desk {
	return slices.DeleteFunc(slices.Clone(s.Office.Plan.Desks), func(d plan.Desk) bool {
		// The office checks rights only for whole commands, so they are tested with a made-up block
		// from 10:00 to 11:00 today, which is never sent.
		sample := blockEntry(s, "trial", d.ID, s.Today(), calendar.Span{From: 10 * 60, To: 11 * 60})
		isColleaguesDesk := s.AtDesk() && d.ID != s.Viewer.Desk.ID
		return isColleaguesDesk || s.Forbids(queue.SaveEntry{Entry: sample}) != nil
	})
}

// desksToBlock returns the blockable desks that belong to what the diary shows. While it shows one
// department, the desks of all others are left out, including the viewer's own.
func (m *Model) desksToBlock(s session.Session) []plan.Desk {
	return slices.DeleteFunc(blockableDesks(s), func(d plan.Desk) bool {
		return m.scope != defaultScope && !m.scope.isChosen(d.Department)
	})
}

// whyNoDeskToBlock returns the message for a viewer who cannot block any desk of the department
// that is shown.
func whyNoDeskToBlock(s session.Session) phrase.Text {
	if s.AtDesk() {
		return phrase.T("diary.block_only_own")
	}
	return phrase.T("diary.block_not_here")
}

// fitBlockToScope keeps a new block's desk among the desks that the diary shows. It chooses the
// desk if there is only one, and drops a desk that has gone out of sight.
func (m *Model) fitBlockToScope(s session.Session) {
	desks := m.desksToBlock(s)
	isChosen := func(d plan.Desk) bool { return d.ID == m.block.desk }

	switch {
	case len(desks) == 1:
		m.block.desk = desks[0].ID
	case !slices.ContainsFunc(desks, isChosen):
		m.block.desk = ""
	}
}

// newBlock opens the form for a new block on a day, or returns to the form that was put aside.
func (m *Model) newBlock(s session.Session, day calendar.Date) []Intent {
	if s.CanSignIn {
		return []Intent{session.SignIn{}}
	}
	if len(m.desksToBlock(s)) == 0 {
		m.warn(whyNoDeskToBlock(s))
		return nil
	}
	if !m.closeSidePanel() {
		return nil
	}

	aside := m.asideBlock
	m.asideBlock = blockForm{}
	if _, isSaved := s.Office.Plan.Entry(aside.entry); aside.isOpen() && !isSaved {
		m.block = aside
		return nil
	}

	// The model has no randomness, so a unique ID is made from the time, the clerk and a counter.
	id := booking.Digest(fmt.Sprint(int64(s.Now), s.Viewer.Desk.ID, s.Viewer.Person, m.newTag()))
	m.block = blockForm{entry: plan.EntryID("block-" + id[:12]), day: calendartext.FormatDate(day)}
	m.fitBlockToScope(s)
	return nil
}

// openBlock shows a saved block in the side panel, and turns to its day.
func (m *Model) openBlock(s session.Session, id plan.EntryID) {
	e, exists := s.Office.Plan.Entry(id)
	if !exists {
		return
	}

	if !m.closeSidePanel() {
		return
	}

	m.showDay(s, e.When.Bounds().From)
	m.block = blockForm{entry: id, isStored: true}
	m.selected = blockRow + string(id)
}

// refreshBlock closes the form when its new block appears in the plan, or when the saved block that it shows is removed.
// A form that is still being filled in follows the department that the diary shows.
func (m *Model) refreshBlock(s session.Session) {
	if !m.block.isOpen() {
		return
	}

	// A removed entry comes back as zero, which is no block.
	switch e, exists := s.Office.Plan.Entry(m.block.entry); {
	case m.block.isStored && !isBlock(&e):
		m.block = blockForm{}
		m.selected = ""
	case !m.block.isStored && exists:
		m.showDay(s, e.When.Bounds().From)
		m.block = blockForm{}
		m.selected = blockRow + string(e.ID)
		m.revealSelection(s)
	case !m.block.isStored:
		m.fitBlockToScope(s)
	}
}

// parse returns the calendar entry that the form describes. If a field is invalid, it returns the
// ID of the first such field and its error instead.
func (f blockForm) parse(s session.Session) (e plan.CalendarEntry, wrongField string, fieldError phrase.Text) {
	// ParseDay gets the earliest day that a date without a year may mean. If the text is no date,
	// it may be the beginning of a day's name, such as "tomo".
	day, isDay := calendartext.ParseDay(f.day, s.Today(), firstKeptDay(s))
	if !isDay {
		day, isDay = halfTypedDay(s, f.day)
	}
	hours, isHours := calendartext.ParseHours(f.hours)

	switch {
	case f.desk == "":
		return e, BlockDeskID, phrase.T("diary.choose_desk")
	case !isDay || day.Before(s.Today()):
		return e, BlockDayID, phrase.T(calendartext.ErrorKey(f.day, "diary.wrong_day"))
	case !isHours || !hours.Valid() || hours.HasBreak():
		return e, BlockHoursID, phrase.T("diary.wrong_hours")
	case day == s.Today() && hours.To <= s.Bookings.Zone.TimeOfDay(s.Now):
		return e, BlockHoursID, phrase.T("diary.past_hours")
	default:
		e = blockEntry(s, f.entry, f.desk, day, hours)
		e.Reason = plan.Tidy(f.reason)
		return e, "", phrase.Text{}
	}
}

// reasonError returns an error text if the reason is too long. It is separate from parse, so that
// the affected appointments stay listed while the clerk shortens the text.
func (f blockForm) reasonError() phrase.Text {
	if over := utf8.RuneCountInString(plan.Tidy(f.reason)) - plan.MaxText; over > 0 {
		return phrase.Plural("deskforms.too_long", over)
	}
	return phrase.Text{}
}

// wantedNames returns the contacts whose surnames must be decrypted: the contacts of the
// appointments on screen, and of the appointments that a new block would affect. The latter may
// belong to another week or department.
func (m *Model) wantedNames(s session.Session, c *content) []contactID {
	wanted := slices.Clip(c.namesToOpen)
	if !m.block.isOpen() || m.block.isStored {
		return wanted
	}

	if e, wrongField, _ := m.block.parse(s); wrongField == "" {
		// Concat joins the lost and the passed appointments.
		for _, seat := range slices.Concat(affectedByBlock(s, e)) {
			b := seat.Booking

			// InOutline is the least that a viewer must see of an appointment to have it listed:
			// its time, service and state.
			lacksName := b.Contact.HasName && !c.wantsName[b.ID]
			if lacksName && s.Sees(b) >= booking.InOutline && c.mayOpen(s, b) {
				wanted = append(wanted, contactIDOf(b))
			}
		}
	}
	return wanted
}

// affectedByBlock returns the appointments that a block would leave without a desk (lost), and the
// appointments that a colleague would get (passed). It assigns the day's appointments to desks
// twice, without the block and with it.
//
// For example, desk 1 blocks 10:00–12:00. Its 10:00 is passed to desk 2, which is free then. Its
// 11:00 is lost, because desk 2 has an appointment of its own.
func affectedByBlock(s session.Session, e plan.CalendarEntry) (lost, passed []booking.Seat) {
	p := &s.Office.Plan
	day := e.When.Bounds().From
	e.Version = p.CalendarVersion + 1 // the version that saving would give the entry

	// Both calls of SeatsAt return the same appointments in the same order, so before[i] is the
	// same appointment as after.
	before := s.Bookings.SeatsAt(p, day, s.Now)
	for i, after := range s.Bookings.SeatsAt(p.WithEntry(e), day, s.Now) {
		switch oldDesk := before[i].Desk; {
		case oldDesk == "" || after.Withdrawn || after.At < s.Now: // it had no desk anyway, is called off already, or is past
		case s.IsDisplaced(after): // it has no desk any more
			lost = append(lost, after)
		case oldDesk == e.Who.Desks[0] && after.Desk != oldDesk && after.Desk != "":
			passed = append(passed, after)
		}
	}
	return lost, passed
}

// enterBlock saves the form on Enter. If the block calls anybody off, it takes a second Enter, since the clerk may not
// have seen the list yet. If that list has changed meanwhile, she is asked again.
func (m *Model) enterBlock(s session.Session) []Intent {
	if m.block.isStored || !m.block.reasonError().Empty() {
		return nil
	}

	if e, wrongField, _ := m.block.parse(s); wrongField == "" {
		lost, _ := affectedByBlock(s, e)
		ids := builder.Map(lost, func(seat booking.Seat) booking.ID { return seat.ID })
		if len(ids) > 0 && !slices.Equal(ids, m.block.warnedOf) {
			m.block.warnedOf = ids
			m.line = page.Warn("diary.enter_again")
			return nil
		}
	}

	return m.saveBlock(s)
}

// saveBlock sends the form's entry, or makes the form show its errors.
func (m *Model) saveBlock(s session.Session) []Intent {
	e, wrongField, _ := m.block.parse(s)
	m.block.wasTried = true
	if wrongField != "" || !m.block.reasonError().Empty() {
		return nil
	}
	return m.send(s, queue.SaveEntry{Entry: e}, phrase.T("diary.block_saved"))
}

// blockPage builds the form. Once its fields are valid, it also lists the appointments that the
// block would affect.
func (pb *pageBuilder) blockPage() {
	s := pb.s
	f := &pb.block
	pb.page.Name = "diary-block"
	pb.page.Title = phrase.T("diary.block")
	pb.page.Focus = BlockHoursID
	pb.page.Line = pb.line
	if f.isStored {
		pb.storedBlockPage()
		return
	}

	pb.addBlockDesk()
	pb.Field(BlockDayID, phrase.T("appointments.date"), f.day, builder.Setter(&f.day)).Today = s.Today().String()
	pb.Field(BlockHoursID, phrase.T("diary.hours"), f.hours, builder.Setter(&f.hours)).Empty = phrase.T("diary.hours_example")

	e, wrongField, fieldError := f.parse(s)
	for i := range pb.page.Left {
		if b := &pb.page.Left[i]; b.ID == wrongField && f.wasTried {
			b.Error = fieldError
		}
	}

	var lost, passed []booking.Seat
	if wrongField == "" {
		lost, passed = affectedByBlock(s, e)
	}
	if len(lost) > 0 || f.hadReason {
		b := pb.Field(BlockReasonID, phrase.T("bookingcard.reason"), f.reason, func(text string) {
			f.reason = text
			f.hadReason = true
		})
		b.KeepsTextOnFocus = true
		b.Empty = phrase.T("deskforms.optional")
		b.Hint = phrase.T("blocked.reason_is_read")
		b.Error = f.reasonError()
	}
	if wrongField == "" {
		pb.addAffected(e, lost, passed)
	}

	save := pb.Button(BlockSaveID, phrase.T("diary.block_save"), func() { pb.intents = pb.saveBlock(s) })
	if len(lost) > 0 {
		// Enter in a field presses the primary button. This one calls appointments off, so it must not be primary.
		pb.FooterButton(builder.Danger(save), "" /* key */)
	} else {
		pb.PrimaryButton(save, "" /* key */)
	}
}

// addBlockDesk names the desk whose time is blocked. In Management, the user chooses that desk.
func (pb *pageBuilder) addBlockDesk() {
	s, f := pb.s, &pb.block
	switch desks := pb.desksToBlock(s); {
	case len(desks) == 0: // the diary has been turned to another department since the form opened
		pb.Warning(whyNoDeskToBlock(s))
	case s.AtDesk():
		pb.LabelValue("diary.desk", phrase.T("diary.own_desk", "Name", deskLabel(s, desks[0])))
	default:
		pb.page.Focus = BlockDeskID
		options := builder.Map(desks, func(d plan.Desk) builder.Option {
			return builder.Option{
				ID:     string(d.ID),
				Label:  phrase.Literal(deskLabel(s, d)),
				On:     d.ID == f.desk,
				Choose: func() { f.desk = d.ID },
			}
		})
		pb.Select(BlockDeskID, "diary.desk", options).Empty = phrase.T("now.choose")
	}
}

// deskLabel returns a desk's number and department, such as "10 · Planning".
func deskLabel(s session.Session, d plan.Desk) string {
	department, _ := s.Office.Plan.Department(d.Department)
	return fmt.Sprintf("%d · %s", d.Number, cmp.Or(department.Short.In(s.Lang), department.Name.In(s.Lang)))
}

// blockTime formats the day and the hours of a block.
func blockTime(s session.Session, e plan.CalendarEntry) phrase.Text {
	return phrase.Literal(s.DayName(e.When.Bounds().From) + ", " + calendartext.FormatHours(e.During))
}

// addAffected lists what a new block would do to the appointments; see affectedByBlock.
func (pb *pageBuilder) addAffected(e plan.CalendarEntry, lost, passed []booking.Seat) {
	s := pb.s
	pb.SmallPrint(blockTime(s, e))
	if len(lost) == 0 {
		pb.Note(page.Info, phrase.T("diary.hits_none")).Glyph = "check"
	} else {
		pb.Warning(phrase.Plural("diary.hits", len(lost)))
	}
	for _, seat := range lost {
		pb.addAffectedRow(seat, s.ReachabilityText(seat.Booking))
		pb.addMoveButton(seat)
	}

	if len(passed) > 0 {
		pb.SmallPrint(phrase.T("diary.passed_on"))
	}
	for _, seat := range passed {
		pb.addAffectedRow(seat, deskName(s, seat.Desk))
	}
}

// addAffectedRow adds a line with an appointment and what becomes of it, if the viewer may see it.
func (pb *pageBuilder) addAffectedRow(seat booking.Seat, outcome phrase.Text) {
	s := pb.s
	if s.Sees(seat.Booking) >= booking.InOutline {
		who := cmp.Or(pb.names.opened[contactIDOf(seat.Booking)].Name, s.ServiceNames(seat.Booking))
		pb.Body(s.Join(phrase.Literal(s.FormatTime(seat.At)+" "+who), outcome))
	}
}

// addMoveButton offers to move an appointment before the block calls it off, so that its holder
// gets only one message. There is no button for a holder who cannot be reached, and so would come
// at the old time.
func (pb *pageBuilder) addMoveButton(seat booking.Seat) {
	s := pb.s
	mayMove := seat.Phase == booking.Booked && s.MayChange(seat.Booking) && s.Sees(seat.Booking) >= booking.InOutline
	if !mayMove || session.IsUnreachable(seat.Booking) {
		return
	}

	id := blockMovePrefix + string(seat.ID)
	label := phrase.T("diary.move_first", "Time", s.FormatTime(seat.At))
	pb.Actions(id+"/row", pb.Button(id, label, func() { pb.intents = pb.moveBeforeBlock(s, seat.ID) }))
}

// moveBeforeBlock opens an appointment's card over the form, which comes back when the card is closed.
func (m *Model) moveBeforeBlock(s session.Session, id booking.ID) []Intent {
	opened, intents := card.OpenToMove(s, id)
	m.setCard(opened)
	return m.tagCardIntents(m.cardNo, intents)
}

// storedBlockPage shows a saved block and the button that removes it. If the viewer may not remove
// the block, it says whom to ask.
func (pb *pageBuilder) storedBlockPage() {
	e, _ := pb.s.Office.Plan.Entry(pb.block.entry)
	if !isBlock(&e) {
		return
	}

	pb.page.Name = "diary-blocked"
	pb.page.Title = phrase.T("diary.blocked_time")
	pb.page.Focus = ""
	pb.Body(pb.s.Join(blockTime(pb.s, e), deskName(pb.s, e.Who.Desks[0])))
	if e.Reason != "" {
		pb.Body(phrase.T("pause.reason", "Reason", e.Reason))
	}

	// Tell the clerk if Management made the block. In an office without PINs, nothing else keeps her from removing it.
	if !e.ByDesk && pb.s.AtDesk() {
		pb.Body(phrase.T("blocked.from_above"))
	}

	c := queue.RemoveEntry{Entry: e.ID, Version: e.Version}
	remove := pb.Button(BlockRemoveID, phrase.T("diary.block_remove"), func() {
		pb.intents = pb.send(pb.s, c, phrase.T("diary.block_removed"))
	})

	// Allow disables the button if the viewer may not remove the block, and returns the general
	// reason. The switch replaces that text with what removing will do, or with whom to ask. ByDesk
	// means that the desk's own clerk made the block, and not Management.
	remove, why := pb.s.Forbids.Allow(remove, c)
	switch r := pb.s.Forbids(c); {
	case r == nil:
		why = phrase.T("diary.block_restores")
	case r.Code != office.NoRight: // rights are not the obstacle, so why keeps the text from Allow
	case e.Who.Desks[0] != pb.s.Viewer.Desk.ID && e.ByDesk:
		why = phrase.T("blocked.ask_desk")
	case !e.ByDesk && pb.s.AtDesk():
		why = phrase.T("blocked.ask_supervisor")
	}

	pb.SmallPrint(why)
	pb.FooterButton(remove, "" /* key */)
}
