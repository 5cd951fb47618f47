// Command morning runs the example office on one machine: three members, each with its own data
// folder and address, three windows and the web program. The hall's display shows a week of
// content beside the queue. With a display it runs until stopped. Without one it simulates a short
// morning and saves screenshots, tickets, sound and a ticket's page.
//
//	go run ./examples/morning [-headless]
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/signal"
	"path/filepath"
	"slices"
	"syscall"
	"time"

	"okienko/examples/lesznowola"
	"okienko/examples/lesznowola/screens"
	"okienko/test/lab"
)

// Paths relative to the repository root.
const (
	programs   = "build/bin"
	runFolder  = "build/run"
	demoFolder = "build/demo"
	ticketPage = "ticket.html" // in demoFolder
)

func main() {
	headless := flag.Bool("headless", false, "play a short morning without a screen")
	flag.Parse()
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	play := onScreen
	if *headless {
		play = withoutScreen
	}
	if err := play(ctx); err != nil && !errors.Is(err, context.Canceled) {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

// prepare empties folder and writes the office's files into it.
func prepare(folder string, open func(string) (*lab.Lab, error)) (*lab.Lab, *lab.Office, error) {
	if err := os.RemoveAll(folder); err != nil {
		return nil, nil, err
	}
	bin, err := filepath.Abs(programs)
	if err != nil {
		return nil, nil, err
	}
	l, err := open(folder)
	if err != nil {
		return nil, nil, err
	}
	officeFile := filepath.Join(l.Dir, "office.yaml")
	if err := os.WriteFile(officeFile, slices.Concat(lesznowola.Office, screens.Units), 0o600); err != nil {
		return nil, nil, err
	}
	o, err := l.Office(lab.Settings{Programs: bin, OfficeFile: officeFile, Printer: "folder:tickets", Desk: 3, Web: true})
	return l, o, err
}

// onScreen opens the three windows on the user's display.
func onScreen(ctx context.Context) error {
	l, o, err := prepare(runFolder, lab.OnScreen)
	if err != nil {
		return err
	}
	defer l.Close()
	windows, err := startWindows(o)
	if err != nil {
		return err
	}
	if err := o.Watch(); err != nil {
		return err
	}
	defer o.Observer.Close()
	if err := o.OpenDay(ctx); err != nil {
		return err
	}
	go func() { // it waits for the hall's window, whose failure untilClosed must still report
		if err := hangUp(ctx, o); err != nil && ctx.Err() == nil {
			fmt.Fprintln(os.Stderr, "The display got no content:", err)
		}
	}()
	if _, err := o.StartWeb(ctx); err != nil {
		return fmt.Errorf("%w\nWhat the web program said is in %s/web.log", err, runFolder)
	}
	fmt.Printf("The office is open. Tickets are printed to %s/tickets.\nIts web pages are at %s\n", runFolder, o.WebURL())
	fmt.Println("Close the windows, or press Ctrl+C here, to end it.")
	return untilClosed(ctx, windows)
}

// untilClosed waits until every window is closed, or one has failed.
func untilClosed(ctx context.Context, windows []*lab.Process) error {
	ended := make(chan *lab.Process, len(windows))
	for _, w := range windows {
		go func() { <-w.Ended(); ended <- w }()
	}
	for range windows {
		select {
		case w := <-ended:
			if w.ExitCode() != 0 {
				return fmt.Errorf("the window %q has failed: %s/%s.log says why.\n"+
					"If it found no screen: DISPLAY is %q, and has to name one that you may use. With \"make run DISPLAY=\" none is needed",
					w.Name, runFolder, w.Name, os.Getenv("DISPLAY"))
			}
		case <-ctx.Done():
			return nil
		}
	}
	return nil
}

// startWindows starts the windows; each starts the member of its machine.
func startWindows(o *lab.Office) ([]*lab.Process, error) {
	var windows []*lab.Process
	for i, app := range []string{"kiosk", "desk", "hall"} {
		args := []string{o.Machines()[i].File}
		if app != "desk" {
			args = append([]string{"-windowed"}, args...) // they share one screen here
		}
		w, err := o.Start(app, nil, filepath.Join(o.Programs, "okienko-"+app), args...)
		if err != nil {
			return nil, err
		}
		windows = append(windows, w)
	}
	return windows, nil
}

// withoutScreen simulates a morning and prints where its output is.
func withoutScreen(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, 10*time.Minute)
	defer cancel()
	l, o, err := prepare(demoFolder, lab.New)
	if err != nil {
		return err
	}
	defer l.Close()
	m := &morning{Office: o}
	if err := m.play(ctx); err != nil {
		return fmt.Errorf("%w\nWhat the programs said is in %s/*.log", err, demoFolder)
	}
	if err := paste(demoFolder); err != nil {
		return err
	}
	fmt.Printf("Pictures: %s/*.png\nTickets:  %s/tickets/*.png\nSound:    %s/hall.wav\nPage:     %s/%s\n",
		demoFolder, demoFolder, demoFolder, demoFolder, ticketPage)
	return nil
}
