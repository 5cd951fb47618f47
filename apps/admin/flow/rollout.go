package flow

import (
	"strconv"
	"strings"

	"okienko/internal/status/feed"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/machines"
)

// SaveAnswers asks for an invitation for several machines, and for an answer file with it. The result
// is FileSaved.
type SaveAnswers struct {
	Invite
	Places int
}

// The field and the button of the page.
const (
	placesID   = "places"
	withdrawID = "withdraw"
)

func (m Model) rollingOut() page.Page {
	save, _ := m.allowed(onward("admin.do_save_answers", "save"), machines.InviteMachine{})
	p := page.Page{
		Title: phrase.T("admin.way_roll_out"), Share: 0.6, Focus: roleID,
		Left:    append(m.roleAndPower(), page.Block{Kind: page.Field, ID: placesID, Text: phrase.T("admin.field_places"), Value: m.typed}),
		Right:   append(m.placeQuestion(), page.Block{Kind: page.Body, Text: phrase.T("admin.roll_out_how")}, page.Block{Kind: page.Body, Text: phrase.T("admin.roll_out_secret")}),
		Buttons: []screen.Item{back(), save},
	}
	if open := m.openRollOuts(); len(open) > 0 {
		places := 0
		for _, i := range open {
			places += i.Places
		}
		withdraw, _ := m.allowed(page.Button(withdrawID, phrase.T("admin.do_withdraw"), "cross"), machines.CancelInvitation{})
		p.Right = append(p.Right,
			page.Block{Kind: page.Note, ID: "open", Glyph: "key", Text: phrase.Plural("admin.roll_out_open", places)},
			page.Block{Kind: page.Actions, Items: []screen.Item{withdraw}},
		)
	}
	return p
}

// openRollOuts returns the invitations of answer files that still admit machines.
func (m Model) openRollOuts() (open []machines.Invitation) {
	for _, i := range m.office.invitations {
		if i.Places > 0 && i.Open(m.now) {
			open = append(open, i)
		}
	}
	return open
}

func (m Model) rollingOutDoes(id string) (Model, []Intent) {
	places, err := strconv.Atoi(strings.TrimSpace(m.typed))
	switch i := m.invite; {
	case id == backID:
		return m.turn(more), nil
	case id == withdrawID:
		return m.withdrawRollOuts()
	case i.asked:
		return m, nil
	case i.role == "":
		return m.say("admin.line_no_role"), nil
	case err != nil || places < 1 || places > machines.MaxPlaces:
		return m.say("admin.line_places", "Most", strconv.Itoa(machines.MaxPlaces)), nil
	}
	m.invite.asked, m.line = true, page.Line{Text: phrase.T("admin.line_running")}
	i := m.invite
	return m, []Intent{SaveAnswers{Invite{Name: i18n.Say(m.look.Lang, roleText(i.role)), Role: i.role, Keeps: i.staysOn, StaysOn: i.staysOn, Place: m.invitedPlace()}, places}}
}

func (m Model) withdrawRollOuts() (_ Model, intents []Intent) {
	for _, i := range m.openRollOuts() {
		intents = append(intents, feed.Send{Tag: withdrawTag + i.ID, Command: machines.CancelInvitation{Invitation: i.ID}})
	}
	m.line = page.Line{Text: phrase.T("admin.line_running")}
	return m, intents
}

// withdrawTag begins the tags of withdrawals. Several may be in flight, one for each file.
const withdrawTag = "withdraw-"

// withdrawn reports the result of a withdrawal. One file's success does not hide another's failure.
func (m Model) withdrawn(a feed.Answered) Model {
	switch why := failure(a); {
	case !why.Empty():
		m.line = page.Line{Weight: page.Warning, Text: why}
	case m.at == rollingOut && m.line.Text.Key == "admin.line_running":
		m.line = page.Line{Text: phrase.T("admin.line_withdrawn")}
	}
	return m
}
