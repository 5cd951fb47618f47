package main

import (
	"context"
	"errors"
	"fmt"
	"image/png"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"time"

	"okienko/examples/morning/town"
	"okienko/internal/text/i18n"
	"okienko/office"
	"okienko/office/queue"
	"okienko/test/kit/lab"
)

// These files in demoFolder hold the web page and the printout of the ticket that is taken at the
// kiosk.
const (
	ticketPage    = "ticket.html"
	ticketPicture = "ticket.png"
)

// runHeadless plays the scenes on virtual screens, and prints where they are saved.
func runHeadless(ctx context.Context, folder, lang string) error {
	ctx, cancel := context.WithTimeout(ctx, 30*time.Minute) // nobody is there to press Ctrl+C
	defer cancel()

	e, err := prepare(folder, lang, lab.New)
	if err != nil {
		return err
	}
	defer e.Close()

	e.printedAddress = "https://queue.town.example/" // nobody can follow a ticket in a picture, so it may look like a real one
	if err := (&morning{example: e}).play(ctx); err != nil {
		return e.withLogs(err)
	}
	if err := writePoster(folder, lang); err != nil {
		return err
	}

	fmt.Printf("All people and figures are invented.\nPictures: %[1]s/*.png\nTickets:  %[1]s/tickets/*.png\n"+
		"Sound:    %[1]s/hall.wav\nPage:     %[1]s/%s\n", folder, ticketPage)
	return nil
}

// morning is the example office without a visitor, with a virtual screen for each window. Its
// methods are the scenes. The town is paused until the last scene, so that no colleague's call comes
// between a key press and its picture.
type morning struct {
	*example
	kiosk, desk, hall, manager *lab.Display
	ticket                     queue.Ticket // taken at the kiosk
}

// A scene is a step of the morning, with the line that announces it.
type scene struct {
	what string
	do   func(context.Context) error
}

// A thread is a list of scenes that follow each other.
type thread []scene

// play plays the morning in acts. Most of the time a window waits for a person's pace, so the threads
// of an act run side by side. Two threads of one act must not use the same screen.
func (m *morning) play(ctx context.Context) error {
	if err := m.open(ctx); err != nil {
		return err
	}

	acts := [][]thread{
		{
			{{"Starting four windows", m.start}},
			{{"Starting the web pages", m.openWeb}},
		},
		{
			{{"A resident takes a ticket", m.takeTicket}},
			{{"You take desk 3", m.signIn}},
			{{"Nothing needs the manager's attention", m.showNoWarning}},
		},
		{
			{
				{"The resident follows the ticket on the web", m.saveTicketPage},
				{"More residents queue behind", m.lengthenQueue},
				{"You call", m.callNext},
				{"You serve and finish", m.finishVisit},
				{"A week of content is published", m.publishWeek},
			},
			{{"A long queue gets a time to come back", m.showComeBack}},
			{{"The manager looks at the morning and the month", m.showManagerPages}},
		},
		{
			{{"The hall, and the screens of four units", m.showScreens}},
			{
				{"The leader loses its power, and the office goes on", m.killLeader},
				{"The kiosk in each language, with contrast and large letters", m.showKioskModes},
			},
		},
		{
			{{"The clerks keep calling", m.awaitColleaguesCall}},
		},
	}
	for _, act := range acts {
		if err := playTogether(ctx, act); err != nil {
			return err
		}
	}
	return nil
}

// playTogether plays threads side by side. The first failure stops the others, and is returned.
func playTogether(ctx context.Context, threads []thread) error {
	ctx, stop := context.WithCancelCause(ctx)
	defer stop(nil)

	var playing sync.WaitGroup
	for _, scenes := range threads {
		playing.Go(func() {
			for _, s := range scenes {
				fmt.Println(s.what)
				if err := s.do(ctx); err != nil {
					stop(fmt.Errorf("%s: %w", s.what, err))
					return
				}
			}
		})
	}
	playing.Wait()
	return context.Cause(ctx)
}

// start opens the four windows, each on its own virtual screen and all with virtual sound.
func (m *morning) start(ctx context.Context) error {
	sound, err := m.Sound(ctx)
	if err != nil {
		return err
	}
	if _, err := sound.Headphones(ctx); err != nil {
		return err
	}

	for _, w := range []struct {
		app           string
		machine       *lab.Machine
		screen        **lab.Display
		width, height int
	}{
		{"kiosk", m.FrontDoor, &m.kiosk, 1080, 1920},
		{"hall", m.Hall, &m.hall, 1920, 1080},
		{"desk", m.Clerk, &m.desk, 1100, 720},
		{"admin", m.Manager, &m.manager, 1100, 720},
	} {
		*w.screen, err = m.Display(w.app, w.width, w.height)
		if err != nil {
			return err
		}
		if _, err := m.Window(w.app, w.machine, (*w.screen).Env(), sound.Env()); err != nil {
			return err
		}
	}
	return nil
}

// captureText waits until a screen shows the catalogue's text for key, and saves its picture under
// name.
func (m *morning) captureText(ctx context.Context, d *lab.Display, name, key string) error {
	if err := d.WaitForText(ctx, name, i18n.Translate(m.lang, key, 0, nil)); err != nil {
		return err
	}
	return d.WaitStable(ctx, name)
}

func (m *morning) signIn(ctx context.Context) error {
	departments := m.town.Plan.Departments
	lastName := departments[len(departments)-1].Name.In(m.lang)
	if err := m.desk.WaitForText(ctx, "desk-sign-in", lastName); err != nil {
		return err
	}

	return m.pressAndCapture(ctx, "Return", "desk-ready", func(s *queue.State) bool {
		d, _ := s.Desk(visitorsDesk)
		return d.Taken()
	})
}

// pressAndCapture presses a key at the desk, waits for its effect, and takes the desk's picture.
func (m *morning) pressAndCapture(ctx context.Context, key, name string, done func(*queue.State) bool) error {
	if err := m.desk.Key(ctx, key); err != nil {
		return err
	}
	if err := m.Observer.Until(ctx, name, func(s *office.State) bool { return done(&s.Queue) }); err != nil {
		return err
	}
	return m.desk.WaitStable(ctx, name)
}

func (m *morning) takeTicket(ctx context.Context) (err error) {
	if err := m.captureText(ctx, m.kiosk, "kiosk-start", "kiosk.question"); err != nil {
		return err
	}
	m.ticket, err = m.Resident(m.kiosk).Take(ctx, "identity-card")
	if err != nil {
		return err
	}

	paper := filepath.Join(m.Dir, "tickets", m.ticket.Number()+".png")
	linkPaper := func() bool { return os.Link(paper, filepath.Join(m.Dir, ticketPicture)) == nil }
	if err := lab.Until(ctx, "the paper", linkPaper); err != nil {
		return err
	}

	// The ticket's screen closes soon after printing, so its picture is taken before the slow OCR.
	if err := m.kiosk.WaitStable(ctx, "kiosk-ticket"); err != nil {
		return err
	}
	if err := m.kiosk.WaitForText(ctx, "kiosk-ticket", i18n.Translate(m.lang, "kiosk.your_number", 0, nil)); err != nil {
		return err
	}
	return m.Resident(m.kiosk).Leave(ctx)
}

// saveTicketPage saves the web page to which the ticket's QR code leads.
func (m *morning) saveTicketPage(ctx context.Context) error {
	address, err := readTicketAddress(filepath.Join(m.Dir, ticketPicture))
	if err != nil {
		return err
	}

	url := m.WebURL() + "t/" + string(address) + "?lang=" + m.lang
	var page string
	if err := lab.Until(ctx, "the page of "+m.ticket.Number(), func() bool {
		page, _ = lab.Page(ctx, url)
		return strings.Contains(page, m.ticket.Number())
	}); err != nil {
		return err
	}
	return os.WriteFile(filepath.Join(m.Dir, ticketPage), []byte(page), 0o600)
}

// readTicketAddress reads a ticket's address from the QR code in the picture of its printout, the
// only place that has it.
func readTicketAddress(paper string) (queue.Address, error) {
	file, err := os.Open(paper)
	if err != nil {
		return "", err
	}
	defer file.Close()
	picture, err := png.Decode(file)
	if err != nil {
		return "", fmt.Errorf("read %s: %w", paper, err)
	}

	url, err := lab.ReadQR(picture)
	address, _ := queue.AddressIn(url)
	return address, err
}

// lengthenQueue gives a few more residents a ticket for the same service as the kiosk's ticket.
func (m *morning) lengthenQueue(ctx context.Context) error {
	for i, lang := range []string{"pl", "pl", "uk", "pl"} {
		answer, err := m.Observer.Client().Do(ctx, queue.IssueTicket{
			Ticket:  queue.TicketID(fmt.Sprintf("%032x", i+1)),
			Service: m.ticket.Service,
			Class:   queue.Ordinary,
			Source:  queue.FromKiosk,
			Lang:    lang,
			Place:   string(m.town.Plan.Kiosks[0].ID),
			NoPaper: true,
		})
		if err != nil {
			return err
		}
		if answer.Refusal != nil {
			return answer.Refusal
		}
	}
	return nil
}

// callNext calls the kiosk's ticket. It takes the hall's picture during the call, and the desk's
// picture once the display has confirmed the call.
func (m *morning) callNext(ctx context.Context) error {
	if err := m.pressAndCapture(ctx, "F2", "desk-called", ticketInPhase(queue.Called)); err != nil {
		return err
	}

	state, err := m.Observer.State(ctx)
	if err != nil {
		return err
	}
	if called, _ := state.Queue.InHand(visitorsDesk); called.ID != m.ticket.ID {
		return fmt.Errorf("the desk has called %s, and not the kiosk's ticket %s", called.Number(), m.ticket.Number())
	}

	if err := m.hall.WaitStable(ctx, "hall-calling"); err != nil {
		return err
	}
	if err := m.Observer.Until(ctx, "the display's word", func(s *office.State) bool {
		return len(s.Queue.Calls[len(s.Queue.Calls)-1].Shown) > 0
	}); err != nil {
		return err
	}
	return m.desk.WaitStable(ctx, "desk-called")
}

func (m *morning) finishVisit(ctx context.Context) error {
	return m.pressAndCapture(ctx, "F8", "desk-finished", ticketInPhase(""))
}

// ticketInPhase returns a function that reports whether the ticket at the visitor's desk is in
// phase p. The empty phase means that the desk has no ticket.
func ticketInPhase(p queue.Phase) func(*queue.State) bool {
	return func(s *queue.State) bool {
		t, _ := s.InHand(visitorsDesk)
		return t.Phase == p
	}
}

// showNoWarning waits until Management says that nothing needs attention, which it does once every
// program has reported.
func (m *morning) showNoWarning(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, 2*time.Minute)
	defer cancel()
	return m.captureText(ctx, m.manager, "manager-start", "attention.nothing")
}

func (m *morning) showManagerPages(ctx context.Context) error {
	for _, tab := range []struct{ key, name, shows string }{
		{"F3", "manager-now", "advice.do.why"},
		{"F4", "manager-figures", "figures.topic.summary"},
		{"F6", "manager-computers", "admin.do_add"},
	} {
		if err := m.manager.Key(ctx, tab.key); err != nil {
			return err
		}
		if err := m.captureText(ctx, m.manager, tab.name, tab.shows); err != nil {
			return err
		}
	}
	return nil
}

// showComeBack takes a picture of the kiosk's offer of a time to come back, which the busy department's long queue causes.
func (m *morning) showComeBack(ctx context.Context) error {
	screen, err := m.Resident(m.kiosk).Choose(ctx, town.BusyService)
	if err != nil {
		return err
	}
	if _, offered := screen.Item("come-back"); !offered {
		return errors.New("the kiosk offers no time to come back")
	}
	if err := m.kiosk.WaitStable(ctx, "kiosk-come-back"); err != nil {
		return err
	}
	return m.Resident(m.kiosk).Leave(ctx)
}

// showKioskModes takes pictures of the kiosk in the other languages and in its accessibility modes.
func (m *morning) showKioskModes(ctx context.Context) error {
	others := i18n.LanguagesStartingWith(m.lang)[1:]
	var touched []string

	for _, mode := range []struct {
		name    string
		touches []string
	}{
		{others[0].Code, []string{"lang:" + others[0].Code}},
		{others[1].Code, []string{"lang:" + others[1].Code}},
		{"low", []string{"lang:" + m.lang, "low"}},
		{"contrast-large", []string{"low", "contrast", "large"}},
	} {
		done := len(touched)
		touched = append(touched, mode.touches...)
		if err := m.Resident(m.kiosk).Repeat(ctx, done, touched...); err != nil {
			return err
		}
		if err := m.kiosk.WaitStable(ctx, "kiosk-"+mode.name); err != nil {
			return err
		}
	}
	return nil
}

// killLeader cuts the leader's power. Then a resident takes a ticket.
func (m *morning) killLeader(ctx context.Context) error {
	status, err := m.toggleLeader(ctx)
	if err != nil {
		return err
	}

	ticket, err := m.Resident(m.kiosk).Take(ctx, "file-letter")
	if err != nil {
		return err
	}
	fmt.Printf("%s\nTicket %s was still issued.\n", status.EN, ticket.Number())
	return m.Resident(m.kiosk).Leave(ctx)
}

// awaitColleaguesCall lets the town play until a colleague has called somebody.
func (m *morning) awaitColleaguesCall(ctx context.Context) error {
	before, err := m.Observer.State(ctx)
	if err != nil {
		return err
	}
	running, stop := context.WithCancel(ctx)
	defer stop()
	go func() {
		_ = m.Observer.Until(running, "a call", func(s *office.State) bool { return s.Queue.LastCall > before.Queue.LastCall })
		stop()
	}()
	err = m.runTown(running)
	stoppedByCall := running.Err() != nil && ctx.Err() == nil
	if !stoppedByCall {
		return err
	}
	return m.manager.WaitStable(ctx, "manager-computer-off")
}
