package audit

import (
	"slices"

	"okienko/apps/admin/flow/saving"
	"okienko/apps/admin/flow/section"
	"okienko/internal/text/calendartext"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/account"
	"okienko/office/audittrail"
	"okienko/office/queue"
)

// A resident says "I was skipped", and the manager looks the ticket up by its day and number. This file
// draws that tab. An account is the record of what happened to one ticket, and the statement is that
// account in words, which can be printed for the resident.

const ticketID = "ticket"

func (pb *pageBuilder) complaintPage(w section.Env) {
	pb.Page.Name = "skipped"
	pb.Page.Help = "skipped"
	pb.Page.Focus = ticketID
	pb.Page.LeftShare = 0 // drops the column widths that buildPage has set for the other tab

	button, why := w.Forbids.Allow(pb.Button("next", phrase.T("trace.do_search"), func() { pb.explain(0, w) }), audittrail.RecordAuditView{})
	pb.UseColumn(&pb.Page.Top)
	pb.Warning(why)

	day := pb.Field(fromID, phrase.T("skipped.field_day"), pb.typedDays()[0], func(text string) {
		pb.days = [2]string{text, text}
		pb.hasTypedDays = true
		pb.invalidField = ""
	})
	day.HalfWidth = true
	day.Form = true
	day.Today = pb.today().String()
	if pb.invalidField == fromID {
		day.Error = phrase.T(calendartext.ErrorKey(day.Value, "trace.fault_date"))
	}
	pb.Field(ticketID, phrase.T("trace.field_ticket"), pb.complaint.ticket, builder.Setter(&pb.complaint.ticket)).HalfWidth = true

	pb.addAnswer(w)

	button.Primary = !button.Off
	pb.HeaderButton(button, page.ForwardKey)
}

// addAnswer shows what is known about the ticket that was asked for.
func (pb *pageBuilder) addAnswer(w section.Env) {
	answer := pb.complaint.answer
	number := pb.complaint.query.Number
	switch pb.complaint.phase() {
	case nothingAsked:
		pb.SmallPrint(phrase.T("skipped.how"))
	case answerAwaited:
		pb.Page.Subtitle = phrase.T("trace.searching")
	case dayUnreadable:
		pb.Warning(phrase.T("skipped.missing"))
	case dayListed:
		pb.dayTickets(*answer.List, w)
	case ticketMayBeLost:
		pb.Heading(phrase.T("skipped.lost", "Number", number))
		for _, gap := range answer.Gaps {
			from, to := gapTimes(gap, pb.zone)
			pb.Body(phrase.T("skipped.lost_span", "From", from, "To", to))
		}
	case ticketUnknown:
		pb.Body(phrase.T("skipped.none", "Number", number))
	case ticketFound:
		pb.choices(answer.Issued, w)
		pb.account(*answer.Account)
		pb.printButtons(*answer.Account, w)
	}
}

// choices adds the choice among the tickets that share a number, and the choice of the language for
// printing.
func (pb *pageBuilder) choices(issued []queue.Moment, w section.Env) {
	c := &pb.complaint
	if len(issued) > 1 {
		var all []int
		for i := range issued {
			all = append(all, i)
		}
		name := func(i int) phrase.Text { return phrase.Literal(pb.longMoment(issued[i])) }
		pb.Select("nth", "skipped.field_nth", builder.OneOf(c.query.Nth, func(i int) { pb.explain(i, w) }, name, all...)).HalfWidth = true
	}

	name := func(code string) phrase.Text { return phrase.Literal(i18n.LanguagesStartingWith(code)[0].Name) }
	pb.Select("paper_lang", "skipped.field_lang", builder.OneOf(pb.paperLang(), builder.Setter(&c.lang), name, i18n.Codes()...)).HalfWidth = true
}

// paperLang returns the language of the printed account: the ticket's or the chosen one, or else
// the window's.
func (m Model) paperLang() string {
	if slices.Contains(i18n.Codes(), m.complaint.lang) {
		return m.complaint.lang
	}
	return m.lang
}

// account shows the statement that would be printed, in the window's language.
func (pb *pageBuilder) account(a account.Account) {
	statement := pb.statementWriter(a, pb.lang).statement()
	pb.Heading(statement.Lead)
	pb.Add(page.Block{Kind: page.Body, Text: statement.Body})
	for i, part := range statement.Parts {
		pb.UseColumn(&pb.Page.Left)
		if i == len(statement.Parts)-1 { // the last part lists the ticket's steps
			pb.UseRightColumn()
		}
		pb.Heading(part.Title)
		pb.LabelValues(builder.Map(part.Rows, func(r [2]phrase.Text) page.Row { return page.Row{Text: r[0], End: r[1]} })...)
	}
	pb.SmallPrint(statement.Note)
}

func (pb *pageBuilder) printButtons(a account.Account, w section.Env) {
	lang := pb.paperLang()
	name := pb.localize(phrase.T("skipped.file_name")) + "-" + a.Number + "-" + pb.complaint.query.Date
	document := func() screen.Document { return pb.statementWriter(a, lang).document() }

	// Printing or saving is first recorded in the audit trail, and happens only after that.
	export := func(i Intent) {
		pb.record(access{results: results{filter: pb.complaint.filter, found: SearchResult{Total: 1}}, export: i})
	}

	pb.HeaderButton(pb.Button("print", phrase.T("skipped.do_print"), func() {
		export(saving.Print{ID: saveID, Name: name, Document: document(), Lang: lang})
	}), "Ctrl+P")
	pb.HeaderButton(pb.Button(saveID, phrase.T("skipped.do_save"), func() {
		pb.intents = append(pb.intents, saving.ChoosePath(saveID, phrase.T("skipped.title", "Number", a.Number), w.Folder, name, saving.PDF))
	}), "F2")
	pb.On(saveID, func(f page.FileChosen) {
		export(saving.Save{ID: saveID, Path: f.Path, Format: saving.PDF, Document: document(), Lang: lang})
	})
}
