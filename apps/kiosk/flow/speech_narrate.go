package flow

import (
	"slices"
	"strings"

	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/screen"
)

// Handlers of messages do not speak. After each message, narrate compares the screen before and
// after, and says what has changed. A handler can add to that by setting the Model's cue.

// speechCue is what a message asks to be said beyond the changes that it causes on the screen.
type speechCue struct {
	welcome     bool // say how to use the kiosk
	readScreen  bool
	readHelp    bool // the help key was pressed
	readItem    bool // the focused or explored item
	sayAgain    bool // a key was ignored
	skipFocus   bool // the focus has moved, but the remarks say enough
	skipGoodbye bool // speech ends without a goodbye
	remarks     []phrase.Text
}

// remark adds a text to what is said after the current message.
func (m *Model) remark(t phrase.Text) { m.cue.remarks = append(m.cue.remarks, t) }

// narrate returns the speech for the difference between two models. Nothing else speaks to a
// resident, so no change can be forgotten.
func narrate(before, after Model) []Intent {
	was, is := before.session.voice, after.session.voice
	listensAtAlert := after.audio.headphones && after.session.page == pageAlert
	hasHeardAlert := before.audio.headphones && before.shownAlert == after.shownAlert

	switch {
	case is.on:
		return describeChange(before, after)
	case listensAtAlert && !hasHeardAlert:
		after.session.voice.volume = after.settings.volume() // speech has failed or is off, but somebody listens
		s := after.script()
		s.alert()
		return s.intents(interrupting)
	case !was.on: // speech was off and stays off
		return nil
		// Speech ends without a goodbye if headphones were plugged or pulled, if the kiosk can no
		// longer speak, or if the handler asks for that.
	case before.audio.headphones != after.audio.headphones || !after.audio.canSpeak() || after.cue.skipGoodbye:
		return []Intent{StopSpeech{}}
	}

	// Speech has just been switched off. The goodbye keeps the language and volume from before.
	s := before.script()
	s.say(phrase.T("speech.goodbye"))
	if after.audio.headphones {
		s.say(phrase.T("speech.take_headphones"))
	}
	return s.intents(interrupting)
}

// describeChange returns the speech for a listener. A new screen is read whole, and otherwise only
// what has changed on it is read.
func describeChange(before, after Model) []Intent {
	s := after.script()
	c := after.cue
	was, is := before.script().screen, s.screen

	if c.welcome && after.session.page != pageAlert {
		s.welcome()
	}
	if after.session.lang != s.lang && (c.welcome || before.session.lang != after.session.lang) {
		s.say(phrase.T("speech.other_language"))
	}
	for _, t := range c.remarks {
		s.say(t)
	}

	// it is the item that has the focus or is under the finger, and old is the same item before the
	// message. Either is zero if there is no such item.
	it, _ := is.Item(after.pointedAt(is))
	old, _ := was.Item(it.ID)
	readsWholeScreen := c.welcome || c.readScreen || before.scene(was) != after.scene(is)
	switch {
	case readsWholeScreen:
		s.wholeScreen()
		s.afterword()
	case it.On != old.On:
		s.change(it)
	case c.readItem || it.ID != before.pointedAt(was) && !c.skipFocus:
		s.item(it)
	}

	// What has been collected so far answers the listener's action, and interrupts the current
	// speech. Notices that have changed by themselves only wait their turn, if they are all that
	// there is to say.
	interrupts := len(s.sentences) > 0
	if !readsWholeScreen && !s.mayBeOthersTicket() {
		s.changedNotices(was)
	}
	return s.intents(!interrupts)
}

// afterword says what only some listeners need. It comes after the screen, so that the others need
// not wait for it.
func (s *script) afterword() {
	switch c := s.model.cue; {
	case s.model.session.page == pageAlert: // nothing may distract from an alert
	case c.welcome:
		s.otherLanguages()
		s.wayToNotices()
	case c.readHelp && s.model.session.page == pageStart:
		s.instructions("speech.how_keys", "speech.how_touch")
		s.noticeTitles()
	}
}

// pointedAt returns the item under the finger, or else the focus.
func (m Model) pointedAt(s screen.Screen) string {
	if _, there := s.Item(m.session.voice.exploredID); there {
		return m.session.voice.exploredID
	}
	return s.Focus
}

// scene identifies a screen for speech. When any of its fields changes, the whole screen is read.
type scene struct {
	name, lang, title string
	menuPart, part    int
	readingPart       int
	isEasy            bool
}

func (m Model) scene(s screen.Screen) scene {
	if s.Name == string(pageCode) { // its title changes while the listener is among the digits
		s.Title = phrase.Text{}
	}
	return scene{
		name:        s.Name,
		lang:        m.session.lang,
		title:       s.Title.Key + s.Title.Literal,
		menuPart:    m.session.menuPart,
		part:        m.session.part,
		readingPart: m.session.reading.part,
		isEasy:      m.session.reading.easy,
	}
}

// wholeScreen reads the title, everything that is no control, and then the focused control. On a
// service's page the button "take a ticket" comes directly after the title instead, since most
// listeners want nothing else.
func (s *script) wholeScreen() {
	if s.model.session.page == pageAlert {
		s.alert()
		return
	}
	if stay, warns := s.screen.Item(idMoreTime); warns { // the idle warning; the page below it has been heard
		s.say(s.screen.Title)
		s.item(stay)
		return
	}
	if s.mayBeOthersTicket() {
		s.say(phrase.T("speech.ticket_taken", "Number", s.model.session.ticket.number))
		done, _ := s.screen.Item(s.screen.Focus)
		s.item(done)
		return
	}

	focus, focused := s.screen.Item(s.screen.Focus)
	focusComesFirst := focus.ID == idTake && s.screen.Name == string(pageService)
	_, hasUrgentBand := s.screen.Item(idUrgent)
	if _, hasHeading := s.screen.Item("title"); hasUrgentBand && !hasHeading && s.screen.Name == string(pageClosed) {
		s.say(s.screen.Title) // the band has taken the heading's place
	}

	// An empty case skips an item, for the reason given beside it.
	for _, it := range s.screen.Items {
		switch {
		case it.Role == screen.Heading && focusComesFirst:
			s.item(it)
			e, _ := s.model.service()
			if s.model.session.part == 0 { // the office's sentences precede the button, or the listener would take the ticket without them
				s.say(officeTexts(s.lang, s.model.sentencesOf(e, s.model.now)...)...)
				if s.model.advisesOneTicket(e) {
					s.say(phrase.T("kiosk.one_ticket"))
				}
			}
			s.say(focus.Label, phrase.T("speech.button"))
			s.nameHiddenControls()
		case focusComesFirst && s.model.session.part == 0 && strings.HasPrefix(it.ID, sentencePrefix): // said after the heading
		case focusComesFirst && it.ID == idOneTicket: // said after the heading
		case it.Label.Key == "kiosk.question" && s.model.cue.welcome: // the welcome has said what to do
		case strings.HasPrefix(it.ID, calendarNoticePrefix) && s.screen.Name == string(pageStart): // buildingNotices says it last
		case it.ID == idUrgent: // it follows the focus, so that a ticket takes no longer
		case it.Role == screen.Number:
			s.fact(s.screen.Title, it.Label)
		case it.Label.Key == "kiosk.printing", it.Label.Key == "comeback.printing": // out of date by the time it is said
		case it.Role == screen.Heading && s.screen.Name == string(pageTicket): // said with the number
		case slices.Contains(rolesReadWithScreen, it.Role):
			s.item(it)
		}
	}

	switch s.screen.Name {
	case string(pageTicket):
		s.ticket()
	case string(pageBooked):
		s.bookedCode("comeback.say_code_again")
	case string(pageVoice):
		s.instructions("speech.how_keys", "speech.how_touch")
	case string(pageCode):
		s.say(phrase.T("arrival.how"))
		if code := s.model.checkIn.typed; !code.isEmpty() {
			s.say(code.spoken())
		}
	}

	if focused && !focusComesFirst {
		s.item(focus)
		s.nameHiddenControls()
	}
	if hasUrgentBand {
		s.urgentTitles()
	}
	s.buildingNotices()
}

// nameHiddenControls mentions the controls that a listener would miss, because the focus starts
// elsewhere.
func (s *script) nameHiddenControls() {
	offers := func(id string) bool {
		_, ok := s.screen.Item(id)
		return ok
	}

	if offer, made := s.screen.Item(idOffer); made && s.screen.Focus == idTake {
		s.say(phrase.T("comeback.say_offer"), offer.Label)
		if other, made := s.screen.Item(idOtherDayOffer); made {
			s.say(phrase.T("comeback.say_other_day"), other.Label)
		}
	}

	switch focus := s.screen.Focus; {
	case offers(idPriority) && focus == idTake:
		s.say(phrase.T("speech.favour_before"))
	case offers(idEasy) && focus != idEasy && !s.model.session.reading.easy:
		s.say(phrase.T("reading.say_easy"))
	case offers(idNoCode) && strings.HasPrefix(focus, codePrefix):
		s.say(phrase.T("arrival.no_code_last"))
	case offers(idOrdinary) && focus == idBack:
		s.say(phrase.T("arrival.ordinary_next"))
	case offers(idArrive) && s.screen.Name == string(pageUnavailable) && focus != idArrive:
		s.say(phrase.T("kiosk.say_arrive"))
	case offers(idArrive) && strings.HasPrefix(focus, tilePrefix):
		s.say(phrase.T("arrival.after_services"))
	}
}

// mayBeOthersTicket reports whether the ticket on the screen may not be the listener's, because it
// was there already when speech began. Only its number is read then.
func (s *script) mayBeOthersTicket() bool {
	return s.model.session.voice.startedAtTicket && s.screen.Name == string(pageTicket)
}

// rolesReadWithScreen are the roles of the items that wholeScreen reads. The header and the QR code
// are read only under a finger.
var rolesReadWithScreen = []screen.Role{screen.Heading, screen.Body, screen.Notice, screen.Status, screen.Message, screen.Row}

// changedNotices reads the notices that have appeared or changed, such as the result of printing.
func (s *script) changedNotices(before screen.Screen) {
	for _, it := range s.screen.Items {
		old, _ := before.Item(it.ID)
		isNotice := it.Role == screen.Notice || it.Role == screen.Status || it.Role == screen.Message
		isWarningFact := it.ID == idRefusal || it.ID == idReturn || strings.HasPrefix(it.ID, sentencePrefix)
		hasChanged := isNotice && it.Label.Key != old.Label.Key
		hasAppeared := isWarningFact && old.ID == ""
		if hasChanged || hasAppeared {
			s.item(it)
		}
		if it.ID == idUrgent && it.Label.Literal != old.Label.Literal {
			s.urgentTitles()
		}
		isOffer := it.ID == idOffer || it.ID == idOtherDayOffer
		if isOffer && i18n.Localize(s.lang, it.Label) != i18n.Localize(s.lang, old.Label) { // nobody may book a time unheard
			s.item(it)
		}
	}
}
