//go:build cgo

package main

import (
	"context"
	"time"

	"fyne.io/fyne/v2"

	"okienko/apps/admin/flow/computers"
	"okienko/internal/machine/supervisor"
	"okienko/internal/status/feed"
	"okienko/internal/ui/keycopy"
	"okienko/internal/ui/pinslips"
	"okienko/internal/window/keysheet"
	"okienko/office/machines"
)

// performComputers performs an intent of the section Computers, and reports whether i is one. An
// intent is a side effect that the window's logic has asked for; its result goes back through
// m.loop.Send.
func (m *manager) performComputers(ctx context.Context, i any) bool {
	switch i := i.(type) {
	case computers.Invite:
		m.pairer.invite(i)
	case computers.DecideJoin:
		m.pairer.decide(i)
	case computers.CancelInvite:
		m.pairer.cancelCurrent()
		m.link.Send(feed.Send{Command: machines.CancelInvitation{Invitation: i.Invitation}}, func(feed.Answered) {}) // the page does not wait for the answer
	case computers.MakeKey:
		m.loop.Send(newKey())
	case computers.ReadKey:
		m.loop.Send(readKey(i.Text))
	case keycopy.Save:
		m.loop.Send(keysheet.Save(i, time.Now()))
	case keycopy.Delete:
		m.loop.Send(keysheet.Delete(i))
	case keycopy.ListPrinters:
		go func() { m.loop.Send(m.keyPrinter.List(ctx)) }()
	case keycopy.Print:
		go m.keyPrinter.Print(i, m.loop.Send)
	case pinslips.Print:
		go m.keyPrinter.PrintSlips(i, m.loop.Send)
	case keycopy.Withdraw:
		m.keyPrinter.Withdraw()
	case computers.Order:
		go m.order(ctx, i)
	case computers.SaveAnswerFile:
		go m.saveAnswerFile(ctx, i)
	case computers.SaveSupportFile:
		go m.saveSupport(ctx, i)
	case computers.SwitchOff:
		m.switchOff()
	case computers.RecoverBookings:
		go m.recoverBookings(ctx, i)
	case computers.ReadLostCalendar:
		go m.readLostCalendar(ctx, i)
	case computers.Survey:
		go m.rescuer.survey(ctx)
	case computers.Rescue:
		go m.rescuer.rescue(ctx, i)
	case computers.CopyToClipboard:
		fyne.Do(func() { m.app.Clipboard().SetContent(i.Text) })
	default:
		return false
	}
	return true
}

// switchOff stops this machine's member (the program that stores the office's data) and quits the
// window.
//
// One case differs. If a backup was restored on this machine while the original office works on and
// does not follow it, the member is a separate copy of the office. switchOff then records that the
// copy is to stay off, and restarts the window instead of quitting, so that its first page can say
// so.
func (m *manager) switchOff() {
	// The window may stop a member that a system service runs only if that member is such a copy.
	// StopCopy returns false for any other member, and the page then says that it runs as a
	// service.
	if !supervisor.IsRunByWindow(m.data) {
		hasStopped := m.link.StopCopy()
		if !hasStopped {
			m.loop.Send(computers.RunsAsService{})
			return
		}
	}

	m.link.StopMember()
	isCopy, err := m.link.MarkCopyStopped()
	switch {
	case err != nil:
		m.log.Warn("the restored copy will run again with its window", "error", err)
	case isCopy:
		m.link.Restart()
		return
	}
	fyne.Do(m.app.Quit)
}
