package speech

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"okienko/apps/desk/flow/action"
	"okienko/apps/desk/flow/breaks"
	"okienko/apps/desk/flow/describe"
	"okienko/apps/desk/flow/lists"
	"okienko/apps/desk/flow/part"
	"okienko/apps/desk/flow/viewmodel"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/screen"
	"okienko/office/queue"
)

// The add methods in this file each turn one area of the screen into topics. A topic is one thing
// to say. It is said when its id is new, or when its state differs from the previous screen's. So
// the state leaves out whatever changes by itself, such as a running time. An empty state stands
// for the sentences themselves. The sentences in gone are said when the topic disappears, and a
// topic with onRequest is said only for the key that repeats the screen.

// newScript returns what there is to say about a scene.
func newScript(m *Model, w part.Env, scene Scene, cause Cause) *script {
	s := &script{m: m, w: w, scene: scene, cause: cause, screen: &scene.Screen, skipsFocus: m.usesReader()}
	s.addNotices()
	s.add(topic{id: aboutTitle, sentences: s.say(s.screen.Title, s.screen.Subtitle)})
	s.addResult()
	s.addIssued()
	s.addDialog()
	if s.screen.Name == viewmodel.Working {
		s.addCurrentTicket()
		s.addStatus()
		s.addStep()
		s.addList()
		s.addSummary()
	} else {
		s.addSignIn()
	}
	return s
}

// addNotices adds the notices. For calls for help, alerts and lost contact, the end is announced
// too.
func (s *script) addNotices() {
	if e := s.screen.Evacuation; e.Title != "" {
		s.add(topic{id: "evacuation", sentences: s.sayEach(phrase.Literal(e.Title), phrase.Literal(e.Text)), isUrgent: true})
	}

	for i, n := range s.screen.Notices {
		t := topic{id: n.Text.Key + n.Where, sentences: slices.Concat(s.say(phrase.Literal(n.Where), n.Text), s.say(n.Detail))}
		for _, it := range []screen.Item{n.Button, n.SecondButton} {
			if it.ID != "" && !it.Off {
				t.sentences = append(t.sentences, s.sayButton(it)...)
			}
		}

		switch {
		case discreetTexts[n.Text.Key] != "": // this desk's own call for help
			t = topic{id: "own help", sentences: s.say(n.Text), gone: s.say(phrase.T("desk.voice.ended")), isUrgent: true}
		case strings.HasPrefix(n.Text.Key, "desk.help."): // a colleague's call for help
			t.id = "help " + strconv.Itoa(i)
			t.state = i18n.Localize(s.w.Lang, n.Text)
			t.isUrgent = true
			t.repeatsWithBell = n.Text.Key == "desk.help.calls"
			t.gone = s.say(phrase.T("desk.voice.help_over"))
		case n.Text.Key == "alert.at_desk":
			t.id += n.Text.With["Title"]
			t.isUrgent = n.Severity == viewmodel.Alarm
			t.gone = s.say(phrase.T("desk.voice.alert_over", "Title", n.Text.With["Title"]))
			if t.isUrgent && s.screen.Evacuation.Title == n.Text.With["Title"] {
				title := s.say(phrase.Literal(n.Where), n.Text)
				t.sentences = t.sentences[len(title):] // the evacuation's topic above has said it
			}
			t.state = t.id + n.Button.ID
		case n.Text.Key == s.scene.NoContactKey:
			t.id = "contact"
			// Only a change of its button repeats it. Without the dot, add would replace an empty state by the words.
			t.state = n.Button.ID + "."
			t.isUrgent = true
			if s.w.Office != nil {
				t.gone = s.say(phrase.T("desk.voice.contact_back"))
			}
		case n.Text.Key == cannotSpeak: // the warning that the voice has failed is not spoken
			continue
		case n.Text.Key == calledOffKey:
			t.state = calledOffKey // told once, and not again as their hours pass
		case n.Severity == viewmodel.Info:
			t.when = onRequest
		default:
			t.state = strconv.Itoa(n.Text.N) // the count in its text, rather than its words, which may hold a time that runs
			t.isUrgent = n.Severity == viewmodel.Alarm
		}
		s.add(t)
	}

	if s.screen.Emergency {
		// In emergency calling, the notice of lost contact has gone although the contact is not
		// back. This silent topic takes its place, so that "contact is back" is not said.
		s.add(topic{id: "contact", when: onRequest, isUrgent: true})
	}
}

// addResult adds the result of the last action.
func (s *script) addResult() {
	text := s.w.Status.Text
	line := s.screen.StatusLine
	sentences := s.say(text)
	switch {
	case s.scene.IsEndHelpDialogOpen:
		return
	case s.scene.IsAuthenticating:
		sentences = s.sayEach(append([]phrase.Text{line.Text}, line.Detail...)...)
	case !line.Field.Label.Empty(): // the result replaces the field's label, and is told with that
		return
	case text.Empty() && breaks.IsOverdue(s.w):
		sentences = s.say(line.Text)
	case s.w.Status.Absent != "" && len(line.Items) > 0:
		sentences = append(sentences, s.sayButton(line.Items[0])...)
	}
	if len(sentences) > 0 {
		s.add(topic{id: aboutResult, sentences: sentences})
	}
}

// addIssued adds the ticket just issued here, whose number the clerk passes on.
func (s *script) addIssued() {
	if issued := s.screen.Issued; issued.Number != "" {
		sentences := slices.Concat(s.say(phrase.Literal(issued.Number), issued.Service, issued.Where), s.say(issued.Ahead, issued.Wait))
		s.add(topic{id: "given", state: issued.Number, sentences: sentences})
	}
}

// maxChoicesRead is how many choices are read out when a dialog opens.
const maxChoicesRead = 6

// addDialog adds the open dialog, which is either a form or a prompt in the status line.
func (s *script) addDialog() {
	line := s.screen.StatusLine
	open := s.w.Dialog
	if s.scene.IsEndHelpDialogOpen {
		s.add(topic{id: aboutDialog, sentences: slices.Concat(s.say(line.Text), s.sayButton(line.Items[0]), s.sayButton(line.Items[1]))})
		return
	}
	if !open.IsOpen() || s.screen.Name != viewmodel.Working {
		return
	}

	if s.screen.Card.IsOpen() && !s.scene.IsInDiary {
		s.addCard(s.screen.Card)
		return
	}
	if s.screen.Diary.IsOpen() {
		s.addCard(s.screen.Diary)
		return
	}

	label := line.Field.Label
	if s.skipsFocus {
		label = phrase.Text{}
	}
	sentences := s.sayEach(append([]phrase.Text{s.screen.Heading, line.Text, label}, line.Detail...)...)
	s.add(topic{id: aboutDialog, sentences: sentences})

	// This suffix makes the topics of each kind of dialog distinct, so a new dialog's choices and
	// keys are all read.
	suffix := fmt.Sprint(" ", open.Kind)

	if line.Field.Label.Empty() {
		s.addAnswers(suffix)
		s.addChoices(suffix)
		return
	}
	s.add(topic{id: aboutTyped + suffix, state: line.Field.Text, sentences: s.say(phrase.Literal(line.Field.Text)), isTyped: true})
	s.addChoices(suffix)
	s.addAnswers(suffix)
}

// addAnswers adds the buttons of the status line. suffix identifies the dialog.
func (s *script) addAnswers(suffix string) {
	for _, it := range s.screen.StatusLine.Items {
		id := "answer " + it.ID + suffix
		sentences := s.sayButton(it)
		old, _ := find(s.m.heard, id)
		wasOn := old.state == fmt.Sprint(it.Label, true) // the state is the label and On, as below
		if wasOn && !it.On {
			sentences = s.say(it.Label, phrase.T("speech.is_off"))
		}
		s.add(topic{id: id, state: fmt.Sprint(it.Label, it.On), sentences: sentences})
	}
}

// addChoices adds the selected choice and the number of choices. A short list is read whole.
func (s *script) addChoices(suffix string) {
	all := s.screen.Choices
	multiple := s.w.Dialog.IsMultiChoice()
	switch {
	case !s.screen.NoChoice.Empty():
		s.add(topic{id: aboutChoice, sentences: s.say(s.screen.NoChoice)})
		s.add(topic{id: aboutChoices, state: suffix, when: onRequest})
		return
	case len(all) == 0:
		return
	case !s.w.Dialog.HasChoices(): // earlier notes, which are only read
		for _, c := range all {
			s.add(topic{id: "read " + c.ID, sentences: s.say(c.Text, c.Detail, c.End)})
		}
		return
	}

	// The selected row has On, or Highlighted in a list where On means ticked.
	at := slices.IndexFunc(all, func(c viewmodel.Choice) bool { return c.Highlighted || c.On && !multiple })
	overview := s.say(phrase.T("desk.voice.choices", "Number", strconv.Itoa(len(all))))
	isShort := len(slices.DeleteFunc(slices.Clone(all), func(c viewmodel.Choice) bool { return c.IsAside })) <= maxChoicesRead
	for i, c := range all {
		tick := tickText(c.On && multiple)
		if i == at {
			sentences := s.say(phrase.Literal(c.Number), c.Text, c.Detail, c.End, tick, positionText(at, len(all)))
			sentences = append(sentences, s.say(c.Sentence)...)
			s.add(topic{id: aboutChoice, state: suffix + c.ID + i18n.Localize(s.w.Lang, c.Sentence), sentences: sentences})
		} else if isShort && !c.IsAside {
			overview = append(overview, s.say(phrase.Literal(c.Number), c.Text, tick)...)
		}
		if multiple {
			tick = checkText(c.On)
			s.add(topic{id: "tick " + c.ID + suffix, state: tick.Key, sentences: s.say(c.Text, tick), when: onChange})
		}
	}

	state := suffix
	if at < 0 && s.w.Dialog.AwaitsChoice { // no selected row tells that the search has found something else
		state = fmt.Sprint(suffix, overview)
	}
	s.add(topic{id: aboutChoices, state: state, sentences: overview})
}

func tickText(on bool) phrase.Text {
	if !on {
		return phrase.Text{}
	}
	return phrase.T("desk.voice.ticked")
}

func positionText(at, total int) phrase.Text {
	return phrase.T("speech.place", "At", strconv.Itoa(at+1), "Of", strconv.Itoa(total))
}

// addCurrentTicket adds who is at the desk. Running times are said only on request.
func (s *script) addCurrentTicket() {
	current := s.screen.Current
	ticket, _ := s.w.CurrentTicket()
	hand := topic{id: aboutHand, state: s.w.Lang + current.Number + string(ticket.Phase)}
	switch {
	case current.Number == "":
		hand.state = s.w.Lang + current.State.Key
		hand.sentences = s.say(current.State, current.Service)
	case s.screen.Emergency:
		hand.sentences = s.say(current.State, phrase.Literal(current.Number))
	case ticket.Phase == queue.Called:
		hand.sentences = s.say(phrase.T("desk.voice.called", "Number", current.Number))
	default:
		hand.sentences = s.say(phrase.T("desk.ask_switch.serving", "Number", current.Number))
	}
	s.add(hand)
	if current.Number == "" {
		return
	}

	s.add(topic{id: "holder", state: current.Number + i18n.Localize(s.w.Lang, current.Service), sentences: s.sayPerson(current.Person)})
	if current.Booking.ID != "" {
		s.add(topic{id: "booking", state: current.Number, sentences: s.sayButton(current.Booking)})
	}
	if current.HallWarning.Warn {
		s.add(topic{id: "shown", sentences: s.say(current.HallWarning.Text)})
	}
	if !s.screen.Emergency {
		since := phrase.Plural("common.minutes", s.w.MinutesSince(ticket.CalledAt))
		s.add(topic{id: "since", sentences: s.say(phrase.T("desk.voice.since"), since), when: onRequest})
	}
}

// sayPerson says the service, the language, the needs and the notes.
func (s *script) sayPerson(p viewmodel.Person) []string {
	return slices.Concat(s.say(p.Service), s.sayEach(badgeTexts(p.Badges)...), s.sayEach(p.Notes...))
}

func badgeTexts(badges []viewmodel.Badge) (all []phrase.Text) {
	for _, badge := range badges {
		all = append(all, badge.Text)
	}
	return all
}

// addStep adds what the main key does and, on request, the other actions. A newcomer is announced
// only to a clerk who has no ticket in hand.
func (s *script) addStep() {
	it := s.screen.Step
	next := s.screen.Next
	hand, _ := find(s.topics, aboutHand)
	step := topic{id: aboutStep, state: hand.state}
	if s.screen.Current.Number == "" {
		step.state += fmt.Sprint(next.Number == "") // changes when the queue empties, or ceases to be empty
	}

	label := phrase.T("desk.voice.step", "What", i18n.Localize(s.w.Lang, it.Label))
	switch {
	case it.Off && s.screen.Current.Number == "" && next.Number == "":
		step.sentences = s.say(next.Service) // without a next ticket, this field says why there is none
	case it.Off:
		step.sentences = s.sayButton(it)
	case s.m.isElsewhere:
		step.sentences = s.say(label)
	default:
		step.sentences = s.say(label, phrase.Literal(action.Shortcut(action.Action(it.ID))))
	}
	if s.screen.Current.Number == "" && next.Number != "" { // some needs are met before the call
		step.sentences = append(step.sentences, s.sayEach(badgeTexts(next.Badges)...)...)
	}
	s.add(step)
	if s.w.Dialog.IsOpen() {
		return
	}

	var others []string
	if next.Number != "" {
		others = s.say(next.Title, phrase.Literal(next.Number), next.Service)
	}
	others = append(others, s.say(s.screen.Appointment)...)
	for _, it := range s.screen.Actions {
		others = append(others, s.sayButton(it)...)
	}
	if it := s.screen.OpenCard; it.ID != "" {
		others = append(others, s.sayButton(it)...)
	}
	s.add(topic{id: "others", sentences: others, when: onRequest})
}

// addList adds which list is open, and the row that has the focus.
func (s *script) addList() {
	list := s.screen.List
	if at := slices.IndexFunc(list.Rows, func(row viewmodel.Row) bool { return row.ID == s.scene.Focus }); at >= 0 && !s.w.Dialog.IsOpen() {
		row := list.Rows[at]
		pieces := []phrase.Text{phrase.Literal(row.Number), row.Service}
		pieces = append(pieces, badgeTexts(row.Badges)...)
		pieces = append(pieces, row.End, positionText(at, len(list.Rows)))
		sentences := s.say(pieces...)
		if s.skipsFocus {
			sentences = nil
		}
		if t, known := s.w.FocusedTicket(); known {
			sentences = slices.Concat(sentences, s.sayEach(describe.Notes(s.w, t)...), s.say(lists.FocusHint(s.w, t)))
		}
		s.add(topic{id: "row", state: string(row.ID), sentences: sentences})
	}

	sentences := s.say(list.Title)
	if at := slices.IndexFunc(s.screen.Tabs, func(tab screen.Item) bool { return tab.On }); at >= 0 {
		sentences = s.say(s.screen.Tabs[at].Label, phrase.Literal(s.screen.Tabs[at].Value))
	}

	// The same sentences serve twice: when the clerk changes the tab, and for SayAgain, which skips
	// onChange topics.
	s.add(topic{id: aboutList, state: string(s.scene.OpenTab), sentences: sentences, when: onChange})
	s.add(topic{id: "count", sentences: sentences, when: onRequest})
}

// addSignIn adds the sign-in or the lock screen. Of a PIN, only the number of digits is said.
func (s *script) addSignIn() {
	form := s.screen.SignIn
	if form.Chosen.Empty() && !form.NameLabel.Empty() && !s.skipsFocus {
		s.add(topic{id: "name", sentences: s.say(form.NameLabel)})
		s.add(topic{id: aboutTyped, state: form.Name, sentences: s.say(phrase.Literal(form.Name)), isTyped: true})
	}
	if at := slices.IndexFunc(form.People, func(c viewmodel.Choice) bool { return c.On }); at >= 0 {
		c := form.People[at]
		s.add(topic{id: aboutPerson, state: c.ID, sentences: s.say(c.Text, c.Detail, positionText(at, len(form.People)))})
	}

	s.add(topic{id: "who", sentences: s.sayEach(form.Chosen, form.PIN.Label)})
	if form.PIN.Typed > 0 && !s.skipsFocus {
		s.add(topic{id: "digits", sentences: s.say(phrase.T("desk.voice.digits", "Number", strconv.Itoa(form.PIN.Typed)))})
	}

	if at := slices.IndexFunc(form.Desks, func(d viewmodel.Desk) bool { return d.Item.On }); at >= 0 {
		d := form.Desks[at]
		s.add(topic{id: aboutDesk, sentences: s.say(phrase.T("desk.title_desk", "Number", d.Number), d.Item.Label, d.Room, d.TakenBy)})
	} else if len(form.Desks) > 0 {
		s.add(topic{id: aboutDesk, sentences: s.say(phrase.T("desk.reason_no_desk"))})
	}

	for _, a := range []action.Action{action.SignIn, action.Cancel} {
		if it, there := s.screen.Item(string(a)); there {
			it.Off = false // pressing it says what is missing
			s.add(topic{id: it.ID, sentences: s.sayButton(it)})
		}
	}
}
