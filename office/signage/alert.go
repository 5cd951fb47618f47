package signage

import (
	"cmp"
	"slices"
	"strconv"
	"time"

	"okienko/office/feature"
	"okienko/office/plan"
	"okienko/office/queue"
)

// Times are zero if they are not set, and earlier(a, b) returns the earlier time that is set. The
// state's lists are never modified in place: code changes a copy of an element, and stores the copy
// with put. In this file, "lit" means that a screen has confirmed showing an alert.

// AlertID identifies an alert. The window that raises it chooses it at random.
type AlertID string

// Alert is an emergency message, such as an order to leave the building. A person raises it with
// [RaiseAlert], or a [Source] raises it for an official warning. It fills the screen or appears as
// a band beside other content. An alert stays in the state for some time after it is over, as a
// record of which screens showed it.
type Alert struct {
	ID       AlertID      `json:"id"`
	Title    Text         `json:"title"`
	Text     Text         `json:"text,omitzero"`
	Level    Level        `json:"level,omitempty"`
	Drill    bool         `json:"drill,omitempty"`
	Sound    bool         `json:"sound,omitempty"` // screens with a speaker also chime and read it aloud
	Audience Audience     `json:"audience"`
	From     queue.Moment `json:"from"`
	Until    queue.Moment `json:"until"`
	Begins   queue.Moment `json:"begins,omitempty"`   // when the event that a warning announces starts, which may be after From
	Ended    queue.Moment `json:"ended,omitempty"`    // when a person or its source ended it, if that was before Until
	Unlisted bool         `json:"unlisted,omitempty"` // its source ended it, and may list it again
	By       string       `json:"by,omitempty"`       // the person who raised it, or the issuer of a warning
	Source   SourceID     `json:"source,omitempty"`   // of an official warning; empty if a person raised it
	Lit      []Lit        `json:"lit,omitempty"`      // the screens that have shown it
	Settled  bool         `json:"settled,omitempty"`  // it was over when a screen was added or moved, and Missed is final
	Missed   []ScreenID   `json:"missed,omitempty"`   // once Settled: the screens that never showed it

	Sites    []plan.SiteID `json:"sites,omitempty"`     // as in RaiseAlert
	AllClear bool          `json:"all_clear,omitempty"` // it announces that another alert is over
}

// Lit records that a screen has shown an alert.
type Lit struct {
	Screen ScreenID     `json:"screen"`
	At     queue.Moment `json:"at"`
}

const (
	// MaxAlertTime is the longest that an alert lasts.
	MaxAlertTime = 3 * day

	// An official warning is raised ahead of its time. It may last for days in which the hall must
	// still call people, so it fills the screen only at first, and then stays as a band.
	warningLead               = 2 * time.Hour
	warningFullScreenDuration = 2 * time.Minute
)

// StopsCalls reports whether nobody is to be called to a desk while the alert is in force, as in an evacuation.
func (a Alert) StopsCalls() bool { return a.Source == "" && a.Level == Red }

// UntilEnded reports whether the alert is meant to last until somebody ends it. Such an alert still
// expires after MaxAlertTime, since a screen that is disconnected from the office's other computers
// would never learn that it was ended.
func (a Alert) UntilEnded() bool { return a.Source == "" && a.Until.Since(a.From) >= MaxAlertTime }

// TellsEnd reports whether screens may show the time in Until. They do not show it for an alert
// that stops calls or lasts until somebody ends it, since nobody knows the real end, nor for an
// all-clear.
func (a Alert) TellsEnd() bool { return !a.StopsCalls() && !a.UntilEnded() && !a.AllClear }

// HasLit reports whether a screen has shown the alert.
func (a Alert) HasLit(id ScreenID) bool {
	return slices.ContainsFunc(a.Lit, func(l Lit) bool { return l.Screen == id })
}

// Alert returns the alert with this ID, which may have ended, or false if there is none.
func (s *State) Alert(id AlertID) (Alert, bool) { return find(s.Alerts, id) }

// Unlit returns the screens that should show an alert, or should have shown it, and have not
// confirmed it with [AlertShown].
func (s *State) Unlit(a Alert) []Screen {
	return without(s.Screens, func(v Screen) bool {
		isExpected := a.Settled && slices.Contains(a.Missed, v.ID) || !a.Settled && a.Audience.Includes(v)
		return a.HasLit(v.ID) || !isExpected
	})
}

func (a Alert) isOver(now queue.Moment) bool { return earlier(a.Until, a.Ended) <= now }

// putScreen adds or changes a screen. Before that, each alert that is over is settled: it records
// which screens missed it. Otherwise a screen that is added today would seem to have missed last
// week's alert.
func (s *State) putScreen(screen Screen, queueState *queue.State, now queue.Moment) {
	for _, a := range s.Alerts {
		if a.Settled || !a.isOver(now) || !queueState.AtLevel(feature.SettledAlerts) {
			continue
		}
		for _, v := range s.Unlit(a) {
			a.Missed = append(a.Missed, v.ID)
		}
		a.Settled = true
		s.Alerts = put(s.Alerts, a)
	}

	// A viewing distance that a technician has set overrides the distance that the screen reports.
	// It is copied into the panel, from which the size of the text is computed.
	screen.Panel.Distance = cmp.Or(screen.Settings.Distance, screen.Panel.Distance)
	s.Screens = put(s.Screens, screen)
}

// alertsOn returns the alerts in force on a screen at the time stable.at, and how many of them want
// the whole screen. These come first, and the bands follow; each group is sorted by urgency.
//
// checkPassed reports whether a time has been reached, and narrows the period in which the screen
// may keep the result; see [stablePeriod].
func (s *State) alertsOn(screen Screen, stable *stablePeriod) (alerts []Alert, fullScreen int) {
	var bands []Alert
	for _, a := range s.inForceOn(screen, stable) {
		// Official warnings and all-clears have the whole screen only at first.
		isBand := false
		if a.Source != "" {
			isBand = stable.checkPassed(a.From.Add(warningFullScreenDuration))
		}
		if a.AllClear && !isBand {
			isBand = stable.checkPassed(a.From.Add(allClearFullScreenDuration))
		}
		if isBand {
			bands = append(bands, a)
		} else {
			alerts = append(alerts, a)
		}
	}

	slices.SortStableFunc(alerts, byUrgency)
	slices.SortStableFunc(bands, byUrgency)
	return append(alerts, bands...), len(alerts)
}

// byUrgency compares alerts for sorting. Real alerts come before drills, then alerts raised by
// people before official warnings, then higher levels first, and then newer alerts first.
func byUrgency(a, b Alert) int {
	lastIf := func(set bool) int {
		if set {
			return 1
		}
		return 0
	}
	return cmp.Or(
		lastIf(a.Drill)-lastIf(b.Drill),
		lastIf(a.Source != "")-lastIf(b.Source != ""),
		cmp.Compare(b.Level, a.Level),
		cmp.Compare(b.From, a.From),
	)
}

// syncWarningAlerts raises an alert for each new warning of source that is severe enough, and ends the
// alerts whose warnings the source no longer lists. An alert that a person has ended is not raised
// again.
func (s *State) syncWarningAlerts(source Source, now queue.Moment) {
	var listed []AlertID
	for _, warning := range source.Data.Warnings {
		// AlertFrom is the lowest level that raises an alert. Its zero value, Advice, means that
		// the source raises no alerts at all.
		isSevere := source.AlertFrom != Advice && warning.Level >= source.AlertFrom
		isOver := warning.Until != 0 && warning.Until <= now
		if !isSevere || isOver {
			continue
		}

		id := AlertID(string(source.ID) + "/" + warning.ID)
		listed = append(listed, id)

		// A known alert is raised again only if its source had dropped it (Unlisted). If the list
		// of alerts is full, addAlert does nothing, and the source's next report tries again.
		if old, known := s.Alert(id); !known || old.Unlisted {
			from := max(now, warning.From.Add(-warningLead))
			s.addAlert(Alert{
				ID:       id,
				Title:    warning.Title,
				Text:     warning.Text,
				Level:    warning.Level,
				Drill:    warning.Drill,
				Audience: Audience{Everywhere: true},
				From:     from,
				Begins:   warning.From,
				Until:    earlier(warning.Until, from.Add(MaxAlertTime)),
				By:       warning.Issuer,
				Source:   source.ID,
			}, now)
		}
	}

	// End the alerts whose warnings are gone. Unlisted is set on a copy, which endAlert stores only
	// if the alert is not over yet. So an alert that a person has ended never becomes Unlisted, and
	// the loop above does not raise it again.
	for _, a := range s.Alerts {
		if a.Source == source.ID && !slices.Contains(listed, a.ID) {
			a.Unlisted = true
			s.endAlert(a, now)
		}
	}
}

// addAlert stores an alert, and reports whether there was room. If the list is full, it drops the
// oldest alert that is over. Official warnings may fill only half of the list, so that they cannot
// prevent people from raising an alert.
func (s *State) addAlert(a Alert, now queue.Moment) bool {
	over := func(v Alert) bool { return v.isOver(now) }
	open := len(without(s.Alerts, over))
	if open >= MaxAlerts || a.Source != "" && open >= MaxAlerts/2 {
		return false
	}

	// Fewer than MaxAlerts are open, so a full list has an alert that is over.
	if len(s.Alerts) >= MaxAlerts {
		s.Alerts = remove(s.Alerts, s.Alerts[slices.IndexFunc(s.Alerts, over)].ID)
	}
	s.Alerts = put(s.Alerts, a)
	return true
}

// endAlert stores a as ended at now, along with any other change that the caller has made to a. If
// the alert was ended before or has expired, it stores nothing.
func (s *State) endAlert(a Alert, now queue.Moment) {
	if a.Ended == 0 && now < a.Until {
		a.Ended = now
		s.Alerts = put(s.Alerts, a)
	}
}

// RaiseAlert puts a message on the screens at once.
type RaiseAlert struct {
	Alert    AlertID  `json:"alert"`
	Title    Text     `json:"title"`
	Text     Text     `json:"text,omitzero"`
	Level    Level    `json:"level,omitempty"`
	Drill    bool     `json:"drill,omitempty"`
	Sound    bool     `json:"sound,omitempty"`
	Audience Audience `json:"audience"`
	Minutes  int      `json:"minutes"`

	// Sites are the buildings whose kiosks and desks the alert concerns. If it is empty, the
	// buildings are derived from the audience.
	Sites []plan.SiteID `json:"sites,omitempty" level:"11"`
}

// Kind names the command in the log.
func (RaiseAlert) Kind() string { return "raise_alert" }

func (c RaiseAlert) apply(s *State, queueState *queue.State, now queue.Moment) *queue.Refusal {
	_, known := s.Alert(c.Alert)
	var check checker
	check.require("alert", !known)
	check.raiseAlert(c, Variant(queueState.Plan.Language))
	if r := check.refusal(); r != nil {
		return r
	}

	a := Alert{
		ID:       c.Alert,
		Title:    c.Title,
		Text:     c.Text,
		Level:    c.Level,
		Drill:    c.Drill,
		Sound:    c.Sound,
		Audience: c.Audience,
		From:     now,
		Until:    now.Add(time.Duration(c.Minutes) * time.Minute),
		By:       queueState.By.Person,
		Sites:    c.Sites,
	}
	if !s.addAlert(a, now) {
		return refuse(SignageFull, "limit", strconv.Itoa(MaxAlerts))
	}

	if a.StopsCalls() {
		s.endAllClears(now)
		s.noteEvacuation(queueState, now) // tells the queue until when calls are stopped
	}
	return nil
}

// EndAlert ends an alert before its time. If AllClear has a title, screens then show the all-clear.
type EndAlert struct {
	Alert    AlertID  `json:"alert"`
	AllClear AllClear `json:"all_clear,omitzero" level:"11"`
}

// Kind names the command in the log.
func (EndAlert) Kind() string { return "end_alert" }

func (c EndAlert) apply(s *State, queueState *queue.State, now queue.Moment) *queue.Refusal {
	a, known := s.Alert(c.Alert)
	if !known {
		return refuse(UnknownAlert)
	}

	var check checker
	check.words("title", c.AllClear.Title, MaxTitle)
	check.words("text", c.AllClear.Text, MaxText)
	if r := check.refusal(); r != nil {
		return r
	}

	s.endAlert(a, now)
	s.noteEvacuation(queueState, now)
	hasAllClear := c.AllClear.Title.In(Variant(queueState.Plan.Language)) != ""
	wasInForce := !a.isOver(now) // a is the alert as it was before this command
	if hasAllClear && wasInForce && !a.AllClear {
		s.raiseAllClear(a, c.AllClear, queueState.By.Person, now)
	}
	return nil
}

// AlertShown is sent by a screen once it has drawn an alert.
type AlertShown struct {
	Machine ScreenID `json:"machine"`
	Alert   AlertID  `json:"alert"`
}

// Kind names the command in the log.
func (AlertShown) Kind() string { return "alert_shown" }

// From returns the only machine that may send the command.
func (c AlertShown) From() string { return string(c.Machine) }

func (c AlertShown) apply(s *State, _ *queue.State, now queue.Moment) *queue.Refusal {
	a, known := s.Alert(c.Alert)
	if !known {
		return refuse(UnknownAlert)
	}
	if _, known := s.Screen(c.Machine); !known {
		return refuse(UnknownScreen)
	}

	if !a.HasLit(c.Machine) {
		a.Lit = append(slices.Clip(a.Lit), Lit{c.Machine, now})
		s.Alerts = put(s.Alerts, a)
	}
	return nil
}
