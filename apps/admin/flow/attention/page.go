package attention

import (
	"strconv"

	"okienko/apps/admin/flow/section"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/internal/ui/refusal"
	"okienko/internal/ui/screen"
	"okienko/office"
	"okienko/office/machines"
)

// The list shows each warning as a note with buttons: the warning's own remedies, and a button that
// acknowledges or accepts it, if it allows that.

// Page describes what is shown.
func (m Model) Page(w section.Env) page.Page {
	return m.nav.CompletePage(m.buildPage(w).page, func(string) phrase.Text { return phrase.T("attention.title") })
}

// pageBuilder builds the page, and binds each control to its action on the model.
type pageBuilder struct {
	*Model
	*builder.Builder
	env     section.Env
	page    page.Page
	intents []Intent
}

func (m *Model) buildPage(w section.Env) *pageBuilder {
	pb := &pageBuilder{Model: m, env: w}
	pb.Builder = builder.New(&pb.page)
	pb.UseColumn(&pb.page.Top) // across the whole width, each entry takes fewer lines
	if m.shown == nil && m.isComplete {
		pb.Body(phrase.T("attention.nothing"))
	}
	for _, e := range m.shown {
		pb.Add(pb.note(e))
	}
	return pb
}

func (pb *pageBuilder) note(e entry) page.Block {
	note := page.Block{Kind: page.Note, ID: e.Cause, Severity: e.Severity.Weight(), Text: e.Text, Hint: e.Detail, Off: e.isOver}
	if e.IsAccepted {
		note.Text = phrase.T("attention.accepted", "Risk", i18n.Localize(pb.env.Lang, e.Text))
	}

	for i, r := range e.Remedies {
		note.Items = append(note.Items, pb.remedyButton(e, strconv.Itoa(i), r))
	}
	note.Items = append(note.Items, pb.dismissButtons(e)...)
	return note
}

// dismissButtons returns the buttons that acknowledge an entry or accept its risks. An office that
// has not finished an upgrade may lack their commands.
func (pb *pageBuilder) dismissButtons(e entry) (all []screen.Item) {
	acknowledge := machines.AcknowledgeNotice{Notice: e.Notice}
	if e.Notice.Kind != "" && pb.level >= office.Needs(acknowledge) {
		remedy := section.Remedy{Label: phrase.T("attention.do_acknowledge"), Command: acknowledge}
		all = append(all, pb.remedyButton(e, "acknowledge", remedy))
	}

	commands := pb.commandsToAccept(e.Warning)
	if !e.IsAccepted && commands != nil && pb.level >= office.Needs(commands[0]) {
		accept := pb.Button(e.Cause+":accept", phrase.T("attention.do_accept"), func() {
			pb.intents = pb.nav.Send(struct{}{}, commands...)
		})
		all = append(all, pb.restricted(accept, e, commands[0]))
	}
	return all
}

func (pb *pageBuilder) remedyButton(e entry, name string, r section.Remedy) screen.Item {
	b := pb.Button(e.Cause+":"+name, r.Label, func() {
		if r.Command != nil {
			pb.intents = pb.nav.Send(struct{}{}, r.Command)
		} else {
			pb.intents = []Intent{r.Open}
		}
	})
	return pb.restricted(b, e, r.Command, r.NeedsRightTo)
}

// restricted switches a button off if its entry is over, or a command that it needs is forbidden.
func (pb *pageBuilder) restricted(b screen.Item, e entry, needs ...office.Command) screen.Item {
	b.Off = e.isOver
	for _, c := range needs {
		if c == nil {
			continue
		}
		if why := pb.env.Forbids(c); why != nil {
			b.Off, b.Detail = true, []phrase.Text{refusal.Text(why)}
		}
	}
	return b
}
