package overview

import (
	"cmp"
	"strings"

	"okienko/internal/text/i18n"
	"okienko/internal/text/periodtext"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office"
	"okienko/office/plan"
	"okienko/office/queue"
)

// The manager can show a message on the displays of one hall (a waiting room) or of all halls, such
// as "Card payments do not work". This file has that action, and the action that removes the message.

// hallChoices returns the possible targets of a message: all halls together, if there are several, then
// each hall.
func (m Model) hallChoices() [][]plan.HallID {
	var each [][]plan.HallID
	var all []plan.HallID
	for _, h := range m.office.Queue.Plan.Halls {
		each = append(each, []plan.HallID{h.ID})
		all = append(all, h.ID)
	}
	if len(each) > 1 {
		return append([][]plan.HallID{all}, each...)
	}
	return each
}

// chosenHalls returns the halls selected in the form.
func (m Model) chosenHalls() []plan.HallID {
	all := m.hallChoices()
	if m.form.hall >= len(all) {
		return nil
	}
	return all[m.form.hall]
}

// addMessageFields asks where, what and for how long, and offers to remove the message that is shown.
func (pb *pageBuilder) addMessageFields() {
	if choices := pb.hallChoices(); len(choices) > 1 {
		var options []builder.Option
		for i, halls := range choices {
			options = append(options, builder.Option{
				Label:  pb.hallsName(halls),
				On:     i == pb.form.hall,
				Choose: func() { pb.setter(&pb.form.hall)(i) },
			})
		}
		pb.Choice("hall", "now.field_hall", options)
	}

	pb.addTextFields("now.field_message")
	pb.addDurationChoice(defaultDurations())

	if shown := pb.shownMessages(); len(shown) > 0 {
		remove := pb.Button("clear", clearMessage.label(), func() { *pb.Model = pb.openForm(clearMessage) })
		remove.Glyph = "cross"
		remove.Value = secondKey
		text := phrase.T("now.message_now", "Text", shown[0].Text.In(pb.lang))
		pb.Add(page.Block{Kind: page.Note, ID: "shown", Glyph: "message", Text: text, Items: []screen.Item{remove}})
	}
}

// hallsName returns the label of one of the [Model.hallChoices].
func (m Model) hallsName(ids []plan.HallID) phrase.Text {
	if len(ids) > 1 {
		return phrase.T("now.all_halls")
	}
	hall, _ := m.office.Queue.Plan.Hall(ids[0])
	return m.localized(hall.Name)
}

// shownMessages returns the current messages of the selected halls.
func (m Model) shownMessages() (list []queue.Message) {
	for _, id := range m.chosenHalls() {
		if message, shown := m.office.Queue.Message(id, m.now); shown {
			list = append(list, message)
		}
	}
	return list
}

// showMessageDecision returns the decision to show a message in halls.
func (m Model) showMessageDecision() decision {
	d := decision{
		done:   phrase.T("now.done.message"),
		undone: phrase.T("now.done.clear"),
	}
	if len(m.shownMessages()) > 0 {
		d.undone = phrase.T("now.done.message_before")
	}

	text := plan.Names{
		PL: strings.TrimSpace(m.form.text.PL),
		EN: strings.TrimSpace(m.form.text.EN),
		UK: strings.TrimSpace(m.form.text.UK),
	}
	switch {
	case text.Only(m.office.Queue.Plan.Lang()) == "":
		d.inputError = phrase.T("now.fault_no_text", "In", i18n.InLanguage(m.lang, m.office.Queue.Plan.Lang()))
	case isTooLong(text):
		d.inputError = phrase.T("now.fault_long")
	}

	for _, id := range m.chosenHalls() {
		d.commands = append(d.commands, queue.ShowMessage{Hall: id, Text: text, Until: m.messageEnd()})
		d.undo = append(d.undo, m.restoreMessage(id))
	}
	return d
}

// messageEnd returns when the form's message ends. A message for the rest of the day ends at
// midnight, since without an end it would stay until the next opening.
func (m Model) messageEnd() queue.Moment {
	return cmp.Or(m.until(), periodtext.EndOfDay(m.now, m.cfg.Zone))
}

// restoreMessage returns the command that restores what a hall shows now.
func (m Model) restoreMessage(id plan.HallID) office.Command {
	if before, shown := m.office.Queue.Message(id, m.now); shown {
		return queue.ShowMessage{Hall: id, Text: before.Text, Until: before.Until}
	}
	return queue.ClearMessage{Hall: id}
}

// clearMessageDecision returns the decision to remove messages.
func (m Model) clearMessageDecision() decision { return m.decisionToClear(m.shownMessages()) }

// decisionToClear returns the decision to remove the given messages.
func (m Model) decisionToClear(messages []queue.Message) decision {
	d := decision{
		effects: []phrase.Text{phrase.T("now.effect.clear")},
		done:    phrase.T("now.done.clear"),
		undone:  phrase.T("now.done.message_before"),
	}
	for _, message := range messages {
		d.effects = append(d.effects, phrase.T("now.message_now", "Text", message.Text.In(m.lang)))
		d.commands = append(d.commands, queue.ClearMessage{Hall: message.Hall})
		d.undo = append(d.undo, m.restoreMessage(message.Hall))
	}
	return d
}

// messageInterventions returns an [intervention] for each distinct text that halls show, so that
// the manager does not forget a message that is no longer true.
func (m Model) messageInterventions() (all []intervention) {
	var texts []string
	byText := map[string][]queue.Message{}
	for _, hall := range m.office.Queue.Plan.Halls {
		if message, shown := m.office.Queue.Message(hall.ID, m.now); shown {
			text := message.Text.In(m.lang)
			if byText[text] == nil {
				texts = append(texts, text)
			}
			byText[text] = append(byText[text], message)
		}
	}

	for _, text := range texts {
		all = append(all, intervention{
			id:    "clear:" + string(byText[text][0].Hall),
			text:  phrase.T("now.message_now", "Text", text),
			label: clearMessage.label(),
			undo:  m.decisionToClear(byText[text]),
		})
	}
	return all
}
