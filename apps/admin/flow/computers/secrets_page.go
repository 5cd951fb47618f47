package computers

import (
	"okienko/apps/admin/flow/nav"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/machines"
)

// On this page a manager changes the office's secrets after a theft: its key, the PINs and the
// passwords. The left column explains that, and the right one shows why a change is advisable and
// how far the last change has come.

func (pb *pageBuilder) secretsPage() {
	pb.page.Title = phrase.T("place.way")
	pb.page.Focus = backID
	pb.page.LeftShare = 0.42 // of the page's width
	pb.Heading(phrase.T("place.change_lead"))
	pb.Body(phrase.T("place.change_how"))
	pb.Body(phrase.T("place.change_pins"))

	change := pb.Bind(page.Button(nextID, phrase.T("place.do_change"), "key"), pb.changeSecrets)
	pb.buttons(pb.backTo(overview), pb.restrictedWithReason(change, machines.ChangeSecrets{}))

	pb.UseRightColumn()
	if text := pb.keyExpiryText(); !text.Empty() {
		pb.Add(page.Block{Kind: page.Note, ID: "key_ends", Severity: page.Warning, Glyph: "key", Text: text})
	}
	removed, knowsSecrets := pb.removedWithSecrets()
	if knowsSecrets {
		pb.Add(page.Block{Kind: page.Note, ID: "known", Severity: page.Warning, Glyph: "key", Text: phrase.T("place.still_known", "Name", removed.Title())})
	}

	if at := pb.office.secrets.exposure.At; at > 0 {
		pb.SmallPrint(phrase.T("place.changed_at", "Date", pb.date(at), "Time", pb.clock(at)))
		if !knowsSecrets { // the steps of a change before the removal protect nothing
			pb.Add(page.Block{Kind: page.List, ID: "steps", FullHeight: true, Rows: pb.secretRows()})
		}
	}
}

// askingToChange is the topic of the question whether to change the secrets.
const askingToChange nav.Topic = "change_secrets"

// changeSecrets asks at the first press, since the change costs everybody a new PIN, and begins the
// change at the second.
func (m *Model) changeSecrets() {
	if !m.nav.HasNoticeAbout(askingToChange) {
		m.nav.SetNoticeAbout(askingToChange, page.Warn("place.line_sure"))
		return
	}
	m.sendWithNotice(changingSecrets, phrase.T("place.line_begun"), machines.ChangeSecrets{})
}

// secretRows returns a row for each step of the last change.
func (f fleet) secretRows() (rows []page.Row) {
	for _, step := range f.secretSteps() {
		row := page.Row{ID: step.id, Glyph: "check", Text: phrase.T("place.step." + step.id), Detail: phrase.T("place.step_done")}
		if step.isOpen() {
			row.Glyph = "clock"
			row.Warn = true
			row.Detail = step.todo
		}
		rows = append(rows, row)
	}

	// The addresses of the screens' sources may contain secrets too. Only their owners know, so this
	// row is advice and not a step.
	if f.office.secrets.links > 0 {
		rows = append(rows, page.Row{ID: "links", Glyph: "info", Text: phrase.T("place.step.links"), Detail: phrase.T("place.todo_links")})
	}
	return rows
}
