package computers

import (
	"strings"

	"okienko/apps/admin/flow/section"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/machines"
)

// webState says whether the web program runs. It has no window, and no copy of the office's data.
func (m Model) webState(one machines.Machine) (t phrase.Text, warn bool) {
	switch _, runs := m.window(one); {
	case runs:
		return phrase.T("admin.state_web"), false
	case m.webIsDown(one):
		return phrase.T("admin.state_dark"), true
	}
	return phrase.T("admin.state_unknown"), false
}

// webIsDown reports whether the web program has not reported for a while, at any hour.
func (m Model) webIsDown(one machines.Machine) bool {
	return one.Role == machines.Web && m.contact.Current && m.programs.seen.Misses(one, m.now)
}

// WebAlarm returns a warning while residents cannot reach a computer with the office's pages.
func (m Model) WebAlarm(w section.Window) []page.Block {
	m = m.in(w)
	for _, one := range m.list {
		if m.webIsDown(one) {
			return []page.Block{{Kind: page.Note, ID: "web_alarm", Weight: page.Warning, Glyph: "warning", Text: m.alarm(one)}}
		}
	}
	return nil
}

const (
	copyCommandID = "copy_command"
	webFileID     = "web_file"
)

// webCode shows the command by which the web program joins.
func (m Model) webCode() []page.Block {
	return []page.Block{
		{Kind: page.Lead, Text: phrase.T("admin.web_code_lead")},
		{Kind: page.Body, Text: phrase.T("admin.web_code_how")},
		{Kind: page.Lead, ID: "command", Text: phrase.Words(m.webCommand())},
		{Kind: page.Actions, Items: []screen.Item{page.Button(copyCommandID, phrase.T("admin.do_copy_command"), "document")}},
		{Kind: page.Quiet, Text: m.remaining()},
		{Kind: page.Body, Text: phrase.T("admin.web_code_user")},
		{Kind: page.Body, Text: phrase.T("admin.web_code_then")},
	}
}

func (m Model) webCommand() string {
	code := m.invite.code
	command := "okienko-web -join " + strings.ReplaceAll(code.Code, " ", "-")
	if code.Address != "" {
		command += " -at " + code.Address
	}
	return command
}

// webSettingsGo warns of what a web computer alone holds: neither the log nor a backup has it.
func webSettingsGo(r machines.Role) []page.Block {
	if r != machines.Web {
		return nil
	}
	return []page.Block{{Kind: page.Note, ID: "web_settings", Weight: page.Warning, Text: phrase.T("computers.web_settings_go")}}
}
