package backups

import (
	"slices"
	"strconv"

	"okienko/apps/admin/flow/section"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/refusal"
	"okienko/internal/ui/screen"
	"okienko/office/queue"
)

// Home reports whether the first page is shown.
func (m Model) Home() bool { return m.nav.AtHome() }

// Hits returns what the search can find here.
func Hits() (all []section.Hit) {
	for _, id := range []string{makeID, tryID, folderID} {
		all = append(all, section.Hit{Open: section.Open{Entry: section.Backups, Item: id}, Name: label(id)})
	}
	return all
}

// Page describes what is shown.
func (m Model) Page(w section.Window) (p page.Page) {
	if m.Home() {
		p = m.overviewPage(w)
	} else {
		p = m.trialPage(w)
	}
	return m.nav.Dress(p, title)
}

func title(of place) phrase.Text {
	if of == trial {
		return label(tryID)
	}
	return phrase.T("frame.backups")
}

func label(id string) phrase.Text { return phrase.T("backups.control." + id) }

func button(id, key string, w section.Window) screen.Item {
	b := page.Button(id, label(id), "")
	if b.Value = key; forbids(w) != nil {
		b.Off, b.Detail = true, []phrase.Text{refusal.Text(forbids(w))}
	}
	return b
}

func when(at queue.Moment, w section.Window) string {
	t := at.Time().In(w.Zone)
	return t.Format(page.DateLayout) + ", " + phrase.Clock(t)
}

func column(head string) page.Column { return page.Column{Head: phrase.T("backups.head." + head)} }

func (m Model) overviewPage(w section.Window) page.Page {
	c := m.computer(w)
	if c.id == "" {
		return page.Page{Left: []page.Block{{Kind: page.Body, Text: phrase.T("admin.connecting")}}}
	}
	_, some := m.selected(w)
	_, changed := m.folder(c.id)
	try, now, move := button(tryID, "F7", w), button(makeID, "F2", w), button(moveID, page.ForwardKey, w)
	now.Off = now.Off || !m.hasKey || slices.Contains(m.making, c.id)
	try.Off, move.Off = !some, now.Off || !changed
	now.Primary, move.Primary = !now.Off && !changed, !move.Off
	p := page.Page{
		Name: string(overview) + m.focus, Focus: m.focus, Share: 0.6, Header: []screen.Item{try, now},
		Top: m.alarms(w), Left: []page.Block{m.makers(c, w), m.files(try, w)},
		Right: []page.Block{{Kind: page.Lead, Text: phrase.Words(c.name)}, m.folderField(c, w), {Kind: page.Actions, Items: []screen.Item{move}}},
	}
	if p.Focus == "" {
		p.Focus = makersID
	}
	if newest := m.newest(); newest > 0 {
		p.Under = phrase.T("backups.newest", "When", when(newest, w))
	}
	if changed {
		p.Right = append(p.Right, page.Block{Kind: page.Note, Weight: page.Warning, Text: phrase.T("backups.folder_unused")})
	} else if m.allLocal() {
		p.Right = append(p.Right, page.Block{Kind: page.Note, Text: phrase.T("backups.all_local")})
	}
	if m.hasKey {
		p.Right = append(p.Right,
			page.Block{Kind: page.Lead, Text: phrase.T("backups.key")}, page.Block{Kind: page.Quiet, Text: phrase.T("backups.key_why")},
			page.Block{Kind: page.Actions, Items: []screen.Item{page.Button(checkKeyID, label(checkKeyID), ""), button(newKeyID, "", w)}})
	}
	return p
}

func (m Model) makers(chosen computer, w section.Window) page.Block {
	b := page.Block{Kind: page.Table, ID: makersID, Whole: len(m.computers) <= 7, Columns: []page.Column{column("computer"), column("newest"), column("where")}}
	for _, c := range m.computers {
		s := m.status[c.id]
		newest, where := page.Cell{Order: int64(s.Newest)}, page.Cell{Text: phrase.Words(s.Folder)}
		switch {
		case slices.Contains(m.making, c.id):
			newest.Text, newest.Tone = phrase.T("backups.making"), page.Strong
		case !s.Reachable:
			newest.Text, newest.Tone = phrase.T("backups.unknown"), page.Dim
		case s.Fails:
			newest.Text, newest.Tone = phrase.T("backups.failed"), page.Bad
		case s.Newest == 0:
			newest.Text, newest.Tone = phrase.T("backups.none"), page.Dim
		default:
			newest.Text = phrase.Words(when(s.Newest, w))
		}
		if s.Local {
			where.Text = phrase.T("backups.own_disk")
		}
		b.Rows = append(b.Rows, page.Row{ID: string(c.id), Text: phrase.Words(c.name), On: c == chosen, Cells: []page.Cell{newest, where}})
	}
	return b
}

func (m Model) files(try screen.Item, w section.Window) page.Block {
	b := page.Block{
		Kind: page.Table, ID: filesID, Items: []screen.Item{try}, Empty: phrase.T("backups.no_files"),
		Columns: []page.Column{column("backup"), {Head: phrase.T("now.head.note")}, {Head: column("size").Head, Number: true}},
	}
	l := m.list(w)
	switch why := forbids(w); {
	case why != nil:
		b.Empty = refusal.Text(why)
	case l.Machine == "":
		b.Empty = phrase.T("sending.running")
	case l.Why != "":
		b.Empty = phrase.T(l.Why)
	}
	selected, _ := m.selected(w)
	for _, f := range l.Files {
		var note phrase.Text
		if f.Update {
			note = phrase.T("backups.before_upgrade")
		}
		size := i18n.Number(w.Lang, int((f.Size+99_999)/100_000), 1) + " MB"
		b.Rows = append(b.Rows, page.Row{ID: f.Name, Text: phrase.Words(when(f.Made, w)), Order: int64(f.Made), On: f == selected, Cells: []page.Cell{
			{Text: note}, {Text: phrase.Words(size), Order: f.Size},
		}})
	}
	return b
}

// folderField has a dialog only for this computer: it would show another one the wrong disks.
func (m Model) folderField(c computer, w section.Window) page.Block {
	b := page.Block{Kind: page.Field, ID: folderID, Text: label(folderID), Off: forbids(w) != nil}
	if m.status[c.id].Folder != "" { // otherwise an empty field means that it is not known
		b.Empty = phrase.T("backups.own_disk")
	}
	switch b.Value, _ = m.folder(c.id); {
	case m.list(w).Fixed:
		b.Off, b.Hint = true, phrase.T("refusal.backup_folder_in_file")
	case c.id == w.Self:
		b.Hint, b.Browse = phrase.T("backups.folder_here"), &page.ChooseFile{ID: folderID, Purpose: page.OpenFolder, Title: b.Text, Folder: w.Folder, Field: true}
	default:
		b.Hint = phrase.T("backups.folder_there")
	}
	return b
}

func (m Model) trialPage(w section.Window) page.Page {
	h, verdict := m.tried.Holds, page.Block{Kind: page.Note, ID: "verdict"}
	facts := page.Block{Kind: page.Facts, ID: "holds"}
	fact := func(head, value string) {
		facts.Rows = append(facts.Rows, page.Row{Text: column(head).Head, End: phrase.Words(value)})
	}
	count := func(head string, n, lack int) {
		row := page.Row{Text: column(head).Head, End: phrase.Words(strconv.Itoa(n)), Warn: lack > 0}
		if lack > 0 {
			row.End = phrase.T("now.out_of", "Number", strconv.Itoa(n), "All", strconv.Itoa(n+lack))
			verdict.Text, verdict.Weight, verdict.Glyph = phrase.T("backups.lacks"), page.Warning, ""
		}
		facts.Rows = append(facts.Rows, row)
	}
	fact("computer", m.find(m.trying.Machine).name)
	fact("made", when(m.trying.File.Made, w))
	switch {
	case m.tried.Try != m.trying:
		verdict.Text = phrase.T("backups.reading")
	case m.tried.Why != "":
		verdict.Text, verdict.Weight = phrase.T(m.tried.Why), page.Warning
	default:
		verdict.Text, verdict.Glyph = phrase.T("backups.whole"), "check"
		fact("office", h.Office.In(w.Lang))
		count("services", h.Services, 0)
		count("people", h.People, 0)
		count("tickets", h.Tickets, 0)
		count("appointments", h.Appointments, 0)
		count("days", h.Days, h.DaysLack)
		count("media", h.Media, h.MediaLack)
	}
	p := page.Page{
		Left:    []page.Block{verdict, facts, {Kind: page.Quiet, Text: phrase.T("backups.harmless")}},
		Buttons: []screen.Item{page.Back(backID, phrase.T("admin.do_back"), ""), page.Button(checkKeyID, label(checkKeyID), "")},
	}
	if h.OldKey {
		p.Left = slices.Insert(p.Left, 1, page.Block{Kind: page.Note, Weight: page.Warning, Glyph: "key", Text: phrase.T("backups.old_key")})
	}
	return p
}
