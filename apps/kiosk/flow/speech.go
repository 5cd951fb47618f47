package flow

import (
	"slices"
	"strconv"
	"time"

	"okienko/internal/status/feed"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/screen"
	"okienko/office"
	"okienko/office/queue"
)

// The kiosk reads its screens aloud for people who cannot see them, called listeners here. This
// file starts, stops and adjusts speech. speech_narrate.go decides what is said.

// SpeechReady reports what this machine has for speaking. It is sent at the start and whenever
// that was checked again.
type SpeechReady struct {
	Languages []string
	Output    bool // there is a loudspeaker or a socket for headphones
	Now       queue.Moment
}

// SpeechFailed reports that an utterance could not be heard.
type SpeechFailed struct{}

// HeadphonesChanged reports that headphones were plugged in or pulled out.
type HeadphonesChanged struct {
	Plugged bool
	Now     queue.Moment
}

// Interrupted reports that some key went down. Which one is reported a moment later.
type Interrupted struct{}

// Speak asks to say sentences.
type Speak struct {
	Sentences  []Sentence
	After      bool    // wait for what is being said, instead of interrupting it
	Gain       float64 // in decibels, at most 0
	Rate       int     // per cent faster than usual
	Headphones bool    // play it only in the headphones, since it may be private
	Public     bool    // the loudspeaker may say it, if the headphones cannot be found
}

// Sentence is a text in its spoken form, with the language of the voice that says it.
type Sentence struct{ Lang, Text string }

// StopSpeech asks to stop speaking.
type StopSpeech struct{}

// voice is the state of speech in one session. Speech is in one of three states:
//
//   - off: the zero value. Any key, plugging headphones in or holding a finger on the screen starts
//     it.
//   - on: the kiosk speaks. If exploring is set too, touches read items instead of choosing them.
//     Otherwise a touch turns speech off again.
//   - declined: it was switched off, or has failed. Only headphones or a held finger start it
//     again.
type voice struct {
	on              bool
	declined        bool
	volume          int    // from minVolume to maxVolume
	rate            int    // per cent faster than usual
	exploring       bool   // a touch reads instead of choosing
	exploredID      string // the item under the finger, if that is no control
	hasChosen       bool   // something was chosen, so Back no longer changes the language
	startedAtTicket bool   // speech began at a ticket, which may be the last person's
	privateAloud    bool   // the listener wants private things on the loudspeaker too

	heardTitles bool // the last key was the help key, and it read the titles of the notices
}

// Volumes are steps of 3 dB: 24 dB in all, and by default 12 dB below the loudest.
const (
	minVolume, defaultVolume, maxVolume = 1, 5, 9
	volumeStep                          = 3
)

// Rates are per cent faster than usual.
const minRate, rateStep, maxRate = -40, 20, 80

// pluggedLifetime is how long after a keypad has reported headphones a restarted kiosk assumes that
// they are still plugged in.
const pluggedLifetime = 10 * time.Minute

func (m *Model) onSpeechReady(r SpeechReady) {
	isFirstCheck := !m.audio.isChecked()
	m.audio.ready = r
	if at := m.settings.PluggedAt; isFirstCheck && at != 0 && r.Now.Since(at) < pluggedLifetime {
		m.audio.headphones = true
	}
	if isFirstCheck && m.audio.headphones {
		m.askForSpeech()
	}
}

// onSpeechFailed marks the kiosk as unable to speak, until the next SpeechReady. A listener's
// speech ends, and askForSpeech then shows the page that says so.
func (m *Model) onSpeechFailed() {
	m.audio.ready.Output = false
	if m.session.voice.on {
		m.stopSpeech()
		m.askForSpeech()
	}
}

func (m *Model) onHeadphones(isPlugged bool) {
	if m.audio.headphones == isPlugged {
		return
	}

	m.audio.headphones = isPlugged
	m.session.touchedAt = m.now
	switch {
	case !isPlugged:
		m.stopSpeech()
		m.session.voice.declined = false // unplugging is no refusal, so a key may start speech again
		if m.session.page.isOfBulletin() {
			m.goBack()
		}

		// The listener has left, and the next person must not inherit their choices. A pinned page,
		// such as a new ticket, stays all the same.
		if !m.isPagePinned() {
			m.endSession()
		}
	case m.audio.isChecked():
		m.askForSpeech()
	}
}

// onJackKey handles a keypad's report of its socket. It is remembered, because a keypad cannot be asked
// after a restart.
func (m *Model) onJackKey(isPlugged bool) []Intent {
	m.onHeadphones(isPlugged)
	m.settings.PluggedAt = 0
	if isPlugged {
		m.settings.PluggedAt = m.now
	}
	return m.saveSettings()
}

// askForSpeech starts speech, or shows that the kiosk has none.
func (m *Model) askForSpeech() {
	switch {
	case m.session.page.isForStaff(): // staff pages are never spoken
	case m.audio.canSpeak():
		m.startSpeech()
	case m.session.page != pageIssuing:
		m.openOverlay(pageMute)
	}
}

func (m *Model) startSpeech() {
	if m.session.page == pageMute {
		m.goBack()
	}

	m.session.voice = voice{
		on:              true,
		volume:          m.settings.volume(),
		exploring:       m.audio.headphones || m.finger.down,
		startedAtTicket: m.session.page.isResult(),
	}
	m.session.usedKeys = true
	m.session.touchedAt = m.now
	m.cue.welcome = true
}

func (m *Model) stopSpeech() {
	if m.session.page == pageVoice {
		m.goBack()
	}
	m.session.voice = voice{declined: true}
}

// adjust handles the keys and buttons for volume and rate, and returns the new value, to be said.
func (v *voice) adjust(k Key) phrase.Text {
	switch k {
	case Louder:
		v.volume = min(maxVolume, v.volume+1)
	case Quieter:
		v.volume = max(minVolume, v.volume-1)
	case Volume:
		v.volume = v.volume%maxVolume + 1 // a single key steps up, and wraps from the loudest to the quietest
	case Faster:
		v.rate = min(maxRate, v.rate+rateStep)
	case Slower:
		v.rate = max(minRate, v.rate-rateStep)
	}

	if k == Faster || k == Slower {
		return v.rateText()
	}
	return volumeText(v.volume)
}

func volumeText(volume int) phrase.Text {
	return phrase.T("speech.volume", "Step", strconv.Itoa(volume), "Steps", strconv.Itoa(maxVolume))
}

func (v voice) rateText() phrase.Text {
	step := func(rate int) string { return strconv.Itoa((rate-minRate)/rateStep + 1) }
	return phrase.T("speech.rate", "Step", step(v.rate), "Steps", step(maxRate))
}

func gainOf(volume int) float64 { return float64((volume - maxVolume) * volumeStep) }

// nextLanguage switches to the next language, so that a listener can reach their own language
// without understanding the first.
func (m *Model) nextLanguage() {
	all := m.cfg.Languages
	at := slices.IndexFunc(all, func(l Language) bool { return l.Code == m.session.lang })
	m.session.lang = all[(at+1)%len(all)].Code
	m.session.langChosenAt = m.now
	m.cue.welcome = true
}

// voicePage builds the help page of a kiosk that speaks.
func (f *frame) voicePage() {
	l := list{
		title: phrase.T("kiosk.help"), back: backButton(), columns: 2,
		note: screen.Item{ID: "staff", Glyph: "hand", Label: phrase.T("kiosk.help_staff"), Detail: f.model.frontOfficeDirections()},
		items: []screen.Item{
			button(voicePrefix+string(Louder), "plus", "speech.louder"),
			button(voicePrefix+string(Quieter), "dash", "speech.quieter"),
			button(voicePrefix+string(Faster), "arrow-up", "speech.faster"),
			button(voicePrefix+string(Slower), "arrow-down", "speech.slower"),
			button(idSilence, "cross", "speech.off"),
		},
	}

	if titles := f.model.bulletin.titlesButton(); titles.ID != "" {
		l.items = slices.Insert(l.items, 0, titles)
	}
	if !f.model.maySayPrivate() {
		l.items = append(l.items, button(idAloud, "message", "speech.aloud"))
	}
	f.list(l)
}

// maySayPrivate reports whether private things, such as a person's needs, may be said.
func (m Model) maySayPrivate() bool { return m.audio.headphones || m.session.voice.privateAloud }

// stopSpeechOnTouch ends speech that a key has begun: the key was bumped, or the listener has
// left. The buttons that adjust it are the exception.
func (m *Model) stopSpeechOnTouch(id string) {
	if m.session.voice.on && m.session.page != pageVoice && id != idHelp {
		m.session.voice = voice{}
		m.cue.skipGoodbye = m.session.focus == "" // only somebody who has moved the focus hears a goodbye
	}
}

// reportSpeech tells the office whether this kiosk can speak, if the office's record is wrong. It
// sends each report once.
func (m *Model) reportSpeech() []Intent {
	report := queue.ReportSpeech{Place: m.cfg.Place, Works: m.audio.canSpeak()}
	_, listed := m.snapshot.plan.Kiosk(m.cfg.Kiosk)

	// knownMute is the office's record that this kiosk cannot speak, so it is right if it is the
	// opposite of Works.
	isRecordRight := m.snapshot.knownMute != report.Works

	switch {
	// Forgetting the last report lets it be sent again, should the record be wrong later or after
	// contact returns.
	case !m.inContact || isRecordRight:
		m.audio.reported = queue.ReportSpeech{}
		// The report waits until the devices were checked, the plan lists this kiosk, and the office's
		// feature level knows the command.
	case m.audio.reported != report && m.audio.isChecked() && listed && m.snapshot.level >= office.Needs(report):
		m.audio.reported = report
		return []Intent{feed.Send{Tag: "speech", Command: report}}
	}
	return nil
}
