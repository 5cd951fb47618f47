package player

import (
	"cmp"
	"image"
	"math"
	"slices"
	"time"

	"okienko/internal/text/webcode"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/office/signage"
)

// The signage rules (signage.State.What) say what a screen shows at a moment, and give a Reason,
// such as Dark outside its lit hours, Emergency for an alert that fills it, or Call. This file
// turns that answer into a Frame. The board is the list of called tickets. The band is a strip at
// the bottom, for alerts that do not fill the screen.

// Frame is everything that the screen shows at one moment, besides the board's content.
type Frame struct {
	Reason signage.Reason
	Screen signage.Screen // without the band's height, and without what a wide board takes
	Board  BoardPosition
	Main   Picture // beside the board, under it, or alone
	Band   Picture // below all else
	Next   Picture // the coming Main, to be drawn ahead of time

	Turn    int           // counts the plays; zero without a slide
	Elapsed time.Duration // of the slide
	Paused  bool
	Fades   bool // from the slide before
	Shift   image.Point

	StopsCalls bool
}

// BoardPosition says where the queue's board is on the screen.
type BoardPosition int

// The positions of the board.
const (
	FullScreen BoardPosition = iota
	InZone                   // beside or below the content
	Hidden
)

// Picture says what to draw. Equal pictures look the same.
type Picture struct {
	Kind   PictureKind
	Slide  signage.Slide
	Alerts []signage.Alert
	Call   string
	plan.Days
	Screen signage.Screen
	Zone   *time.Location
	Minute queue.Moment // zero if the clock is wrong
}

// PictureKind is the kind of a picture.
type PictureKind int

// The kinds.
const (
	NoPicture PictureKind = iota
	IdlePicture
	SlidePicture
	AlertPicture
	BandPicture
	CallPicture // in the band's place, under an alert
)

// IsFilm reports whether the picture is the surround of a film.
func (p Picture) IsFilm() bool {
	return p.Slide.Content.Kind == signage.Film && len(p.Slide.Content.Media) > 0
}

// MayBePlain reports whether the screen may rightly show a single colour, because it is dark or
// shows only a picture or a film.
func (f Frame) MayBePlain() bool {
	return f.Reason == signage.Dark || f.Board == Hidden && len(f.Main.Slide.Content.Media) > 0
}

// awakeDuration is how long a call keeps a dark screen lit. A television takes longer to wake than a
// call is announced.
const awakeDuration = 10 * time.Minute

// decide asks the signage rules what to show now and what comes next, and sets m.frame.
func (m Model) decide() Model {
	m = m.withClosures()
	state := m.playable()
	now := m.clock.now
	showing, screen := m.showingAt(state, now)

	// A rotation is one run of the playlist, identified by when it began. m.pause adds up how long
	// calls have held it, so a new rotation starts without a pause.
	if m.pause.Rotation != showing.Rotation {
		m.pause = signage.Pause{Rotation: showing.Rotation}
	}
	m.playlistPosition = showing.Place
	m = m.advancePlay(showing)

	m.frame = Frame{
		Reason:     showing.Reason,
		Screen:     screen,
		Board:      m.boardPosition(showing, screen),
		Turn:       m.play.turn,
		Elapsed:    showing.Elapsed,
		Paused:     showing.Reason == signage.Call,
		Fades:      m.fades && m.play.turn != 0 && !screen.Settings.Still,
		StopsCalls: stopsCalls(showing),
	}
	m.frame.Main, m.frame.Band = m.pictures(showing, screen, now)

	// The frame changes when the rules say so, and at each full minute, since pictures show the
	// time.
	m.nextChangeAt = min(showing.Until, minuteOf(now).Add(time.Minute))
	if screen.Settings.Layout != signage.QueueAlone {
		m.frame.Shift = shiftAt(now)
	}

	// The next picture is computed ahead, so that it can be drawn in time. That is skipped during a
	// call, and if no change is due, which Until says with MaxInt64.
	if showing.Until < math.MaxInt64 && !m.calling {
		next, screen := m.showingAt(state, showing.Until)
		m.frame.Next, _ = m.pictures(next, screen, showing.Until)
	}
	return m
}

// showingAt returns what is shown at a moment, and the part of the screen that a band and a wide
// board leave for it.
func (m Model) showingAt(s signage.State, at queue.Moment) (signage.Showing, signage.Screen) {
	q := signage.Query{
		Screen: m.screen(),
		At:     at,
		Zone:   m.config.Zone,
		Pager:  m.config.Pager,
		Paused: m.pause,
		Days:   m.snapshot.Days,
		Has:    m.canRead,
	}
	q.Place = m.playlistPosition
	q.Holidays = m.snapshot.Holidays()
	s, q = webcode.AddToPlaylist(s, q)
	showing := s.What(q)
	wholeScreen := q.Screen

	// The rules are asked a second time if the screen is kept awake, loses a part, or is calling.
	mustStayLit := m.calling || at < m.awakeUntil || m.clock.isWrong
	awake := showing.Reason == signage.Dark && mustStayLit
	if awake {
		// Without these two settings, the rules take the screen to be always on.
		q.Screen.Settings.Lit, q.Screen.Settings.WhenOpen = signage.Schedule{}, false
	} else if showing.Reason == signage.Dark {
		return showing, q.Screen
	}

	if len(bandOf(showing)) > 0 || m.showsCallUnderAlert(showing) {
		q.Screen = cropped(q.Screen, 0, m.config.BandHeight(q.Screen))
	}

	if m.needsHalf && showing.Reason != signage.Emergency {
		q.Screen = besideWideBoard(q.Screen)
	}

	q.Calling = m.calling
	if q.Calling || awake || q.Screen.Panel != wholeScreen.Panel {
		showing = s.What(q)
	}
	return showing, q.Screen
}

// bandOf returns the alerts for the band. In an emergency the first alert is the main picture, so the band has the rest.
func bandOf(s signage.Showing) []signage.Alert {
	switch s.Reason {
	case signage.Dark:
		return nil
	case signage.Emergency:
		return s.Alerts[1:]
	}
	return s.Alerts
}

func stopsCalls(s signage.Showing) bool {
	return slices.ContainsFunc(s.Alerts, signage.Alert.StopsCalls)
}

// showsCallUnderAlert reports whether the band shows a call, because an alert hides the board. If
// other alerts need the band, the call replaces them only while it is announced.
func (m Model) showsCallUnderAlert(s signage.Showing) bool {
	if s.Reason != signage.Emergency || m.awaited == "" || stopsCalls(s) {
		return false
	}
	return m.calling || len(bandOf(s)) == 0
}

func (m Model) boardPosition(s signage.Showing, screen signage.Screen) BoardPosition {
	switch layout := screen.Settings.Layout; {
	case s.Reason == signage.Emergency || s.Reason == signage.Dark:
		return Hidden
	case layout == signage.QueueAlone,
		layout == signage.ContentAlone && s.Reason == signage.Call,
		layout == signage.Beside && m.needsRoom:
		return FullScreen
	case layout == signage.Beside:
		return InZone
	}
	return Hidden
}

// pictures returns the main picture and the band for what is shown. Either may be the zero Picture.
func (m Model) pictures(s signage.Showing, screen signage.Screen, at queue.Moment) (main, band Picture) {
	picture := Picture{Days: m.snapshot.Days, Screen: screen, Zone: m.config.Zone}
	picture.Plan = cmp.Or(picture.Plan, noPlan)
	if !m.clock.isWrong {
		picture.Minute = minuteOf(at)
	}

	// screen lacks the band's height, so the band itself is drawn for the whole panel.
	if m.showsCallUnderAlert(s) {
		band = picture
		band.Kind, band.Call = CallPicture, m.awaited
		band.Screen.Panel = m.panel()
	} else if alerts := bandOf(s); len(alerts) > 0 {
		band = picture
		band.Kind, band.Alerts = BandPicture, withoutLit(alerts)
		band.Screen.Panel = m.panel()
	}

	switch {
	case s.Reason == signage.Dark || s.Reason != signage.Emergency && screen.Settings.Layout == signage.QueueAlone:
		return Picture{}, band
	case s.Reason == signage.Emergency:
		picture.Kind, picture.Alerts = AlertPicture, withoutLit(s.Alerts[:1])
	case s.Slide != nil:
		picture.Kind, picture.Slide = SlidePicture, *s.Slide
	default:
		picture.Kind = IdlePicture
	}
	return picture, band
}

// noPlan stands in for the plan before the first contact with the office.
var noPlan = &plan.Plan{}

// withoutLit returns a copy of alerts without the screens' acknowledgements (Lit), which would make
// equal pictures differ.
func withoutLit(alerts []signage.Alert) []signage.Alert {
	alerts = slices.Clone(alerts)
	for i := range alerts {
		alerts[i].Lit = nil
	}
	return alerts
}

func minuteOf(at queue.Moment) queue.Moment { return queue.At(at.Time().Truncate(time.Minute)) }

// shifts is the path, in pixels, along which the whole picture moves to prevent burn-in. It takes a
// step every shiftPeriod.
var shifts = []image.Point{
	{0, 0}, {2, 0}, {4, 2}, {2, 4}, {0, 2}, {-2, 4}, {-4, 2},
	{-2, 0}, {-4, -2}, {-2, -4}, {0, -2}, {2, -4}, {4, -2}, {2, -2},
}

const shiftPeriod = 5 * time.Minute

func shiftAt(at queue.Moment) image.Point {
	return shifts[int(max(0, at.Since(0))/shiftPeriod)%len(shifts)]
}

// switchPower turns the panel off when the frame goes dark, and on again afterwards. It repeats the
// request to turn off every minute, since a touch or another program may wake the panel.
func (m Model) switchPower() (Model, []Intent) {
	dark := m.frame.Reason == signage.Dark

	// last.power is zero before the first request, which is therefore always sent.
	isUnchanged := m.last.power != 0 && dark == m.last.dark
	repeatsOff := dark && m.hasElapsed(time.Minute, m.last.power)
	if isUnchanged && !repeatsOff {
		return m, nil
	}

	m.last.dark = dark
	m.last.power = m.clock.now
	return m, []Intent{SetPanelPower{On: !dark}}
}

// Drawn returns the message to send once the frame is on the screen.
func (f Frame) Drawn() (d FrameDrawn) {
	if f.Board != FullScreen {
		d.Turn = f.Turn
	}
	for _, a := range slices.Concat(f.Main.Alerts, f.Band.Alerts) {
		d.Alerts = append(d.Alerts, a.ID)
	}
	return d
}
