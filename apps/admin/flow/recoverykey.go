package flow

import (
	"strings"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/keypaper"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/machines"
)

// The recovery key can be checked against the paper at any time, and replaced when the
// paper is lost.

// MakeKey asks for a new recovery key. It takes effect only once its paper copy is confirmed.
type MakeKey struct{}

// ReadKey asks to parse a typed or pasted recovery key.
type ReadKey struct{ Text string }

// Key is the result of MakeKey or ReadKey. The office identifies a recovery key by its recipient.
type Key struct {
	Printed   string // set only for a new key
	Recipient string
	Why       string // catalogue key of the error
}

// keyRows returns the recovery key rows of morePage.
func (m Model) keyRows() []page.Row {
	if m.office.recovery == "" {
		return []page.Row{m.firstKeyRow()}
	}
	seen := phrase.T("admin.key_never_seen")
	if m.office.confirmed > 0 {
		seen = phrase.T("admin.key_seen", "Date", m.date(m.office.confirmed))
	}
	rows := []page.Row{
		{ID: checkRow, Glyph: "check", Text: phrase.T("admin.way_check_key"), Detail: seen, Warn: m.office.confirmed == 0},
		{ID: newKeyRow, Glyph: "key", Text: phrase.T("admin.way_new_key"), Detail: phrase.T("admin.way_new_key_detail")},
	}
	if r := m.auth.forbids(machines.ConfirmRecoveryKey{}); r != nil {
		for i := range rows {
			rows[i].Off = true
		}
	}
	return rows
}

// firstKeyRow offers a recovery key to an office that was set up from files, without one.
func (m Model) firstKeyRow() page.Row {
	row := page.Row{
		ID: newKeyRow, Glyph: "key", Text: phrase.T("admin.way_new_key"), Detail: phrase.T("admin.first_key_why"),
		Warn: true, Off: m.auth.forbids(machines.ConfirmRecoveryKey{}) != nil,
	}
	if !m.office.keyInLog {
		row.Detail, row.Off = phrase.T("admin.first_key_file"), true
	}
	return row
}

// withoutPaper returns a warning until a paper copy of the recovery key has been confirmed.
func (m Model) withoutPaper() phrase.Text {
	switch {
	case m.office.confirmed > 0 || !m.cfg.CanRescue:
	case m.office.recovery != "":
		return phrase.T("admin.alarm_no_paper")
	case m.office.founded:
		return phrase.T("admin.alarm_no_key")
	}
	return phrase.Text{}
}

func (m Model) checkingKey() page.Page {
	return page.Page{
		Title: phrase.T("admin.way_check_key"),
		Left: []page.Block{
			{Kind: page.Lead, Text: phrase.T("rescue.key_lead")},
			{Kind: page.Body, Text: phrase.T("admin.check_key_why")},
			{Kind: page.Field, ID: keyID, Text: phrase.T("rescue.field_key"), Value: m.typed},
		},
		Buttons: []screen.Item{back(), onward("admin.do_check_key", "check")},
	}
}

func (m Model) checkingKeyDoes(id string) (Model, []Intent) {
	switch {
	case id == backID:
		return m.turn(more), nil
	case id != nextID:
		return m, nil
	case strings.TrimSpace(m.typed) == "":
		return m.say("rescue.line_key_short"), nil
	}
	return m, []Intent{ReadKey{Text: m.typed}}
}

func (m Model) replacingKey() page.Page {
	p := page.Page{
		Title: phrase.T("admin.way_new_key"),
		Left: []page.Block{
			{Kind: page.Lead, Text: phrase.T("admin.new_key_lead")},
			{Kind: page.Body, Text: phrase.T("admin.new_key_effect")},
			{Kind: page.Note, Weight: page.Warning, Text: phrase.T("admin.new_key_backups")},
		},
		Buttons: []screen.Item{back(), onward("admin.do_new_key", "key")},
	}
	if m.office.recovery == "" {
		p.Left = []page.Block{
			{Kind: page.Lead, Text: phrase.T("admin.first_key_lead")},
			{Kind: page.Body, Text: phrase.T("admin.first_key_effect")},
		}
	}
	return p
}

func (m Model) replacingKeyDoes(id string) (Model, []Intent) {
	switch id {
	case backID:
		return m.turn(more), nil
	case nextID:
		if m.paper.Key != "" { // it was shown already, and may be on paper
			return m.turn(copyingKey), nil
		}
		return m, []Intent{MakeKey{}}
	}
	return m, nil
}

// gotKey shows a new key, or compares a typed one with the office's.
func (m Model) gotKey(k Key) (Model, []Intent) {
	switch {
	case m.auth.forgot.step == forgotKey:
		m.auth.forgot = m.auth.forgot.checked(k, m.office.recovery)
	case k.Why != "":
		return m.say(k.Why), nil
	case m.at == replacingKey:
		m = m.turn(copyingKey)
		m.paper, m.recipient = keypaper.Model{Key: k.Printed, Chance: int(m.now)}, k.Recipient
		m.replacesKey = m.office.recovery != ""
	case m.at == checkingKey && k.Recipient != m.office.recovery:
		return m.say("admin.line_other_key"), nil
	case m.at == checkingKey:
		m = m.dropKey()
		m.recipient = k.Recipient
		return m.send(machines.ConfirmRecoveryKey{Recovery: k.Recipient}, keptKey)
	}
	return m, nil
}

func (m Model) copyingKey() page.Page {
	return page.Page{
		Title: phrase.T("admin.way_new_key"), Left: m.paper.Shown(),
		Buttons: []screen.Item{back(), onward("welcome.do_written", "check")},
	}
}

func (m Model) copyingKeyDoes(id string) (Model, []Intent) {
	switch id {
	case backID:
		return m.turn(replacingKey), nil
	case keypaper.SaveID:
		return m, []Intent{keypaper.Save{Key: m.paper.Key, Office: m.office.name.In(m.look.Lang), Lang: m.look.Lang}}
	case keypaper.OpenID:
		return m, []Intent{keypaper.Open{Path: m.paper.Path}}
	case nextID:
		return m.turn(provingKey), nil
	}
	return m, nil
}

func (m Model) provingKey() page.Page {
	return page.Page{
		Title: phrase.T("admin.way_new_key"), Left: m.paper.Asked(),
		Buttons: []screen.Item{back(), onward("welcome.do_check", "check")},
	}
}

func (m Model) provingKeyDoes(id string) (Model, []Intent) {
	switch {
	case id == backID:
		return m.turn(copyingKey), nil
	case id != nextID:
		return m, nil
	case !m.paper.Right():
		return m.say("welcome.line_other_group"), nil
	}
	return m.send(machines.ConfirmRecoveryKey{Recovery: m.recipient}, keptKey)
}

func (m Model) keptKey() page.Page {
	p := page.Page{
		Title: phrase.T("admin.title_key_kept"),
		Left: []page.Block{
			{Kind: page.Note, Glyph: "check", Text: phrase.T("admin.key_kept")},
			{Kind: page.Body, Text: phrase.T("admin.key_kept_where")},
		},
		Buttons: []screen.Item{onward("admin.do_machines", "arrow-right")},
	}
	if m.paper.Key != "" && m.replacesKey {
		p.Left = append(p.Left, page.Block{Kind: page.Note, Weight: page.Warning, Text: phrase.T("admin.new_key_backups")})
	}
	return p
}

func (m Model) keptKeyDoes(id string) (Model, []Intent) {
	if id != nextID {
		return m, nil
	}
	return m.dropKey().turn(overview), nil
}

// dropKey clears the key once it need not be shown any more.
func (m Model) dropKey() Model {
	m.paper, m.recipient = keypaper.Model{}, ""
	return m
}
