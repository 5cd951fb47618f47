package firststart

import (
	"context"
	"time"

	"okienko/internal/ui/page"
	"okienko/internal/window/devicesetup"
	device "okienko/internal/window/devicesetup/flow"
	"okienko/internal/window/firststart/flow"
)

// questions lends a kiosk's own set-up to the first start, and holds back what that would store.
type questions struct {
	device.Model
	told flow.Device
}

func askDevice(look page.Look) (flow.Questions, []flow.ForDevice) {
	return questions{}.after(device.Early(look))
}

func (q questions) Update(msg flow.Msg) (flow.Questions, []flow.ForDevice) {
	return q.after(device.Update(q.Model, msg))
}

func (q questions) after(next device.Model, asked []device.Intent) (_ flow.Questions, intents []flow.ForDevice) {
	q.Model = next
	for _, i := range asked {
		switch i := i.(type) {
		case device.KeepPIN:
			q.told.PIN = i.Digits
		case device.Keep:
			q.told.Printer, q.told.Paper = i.Printer, i.Paper
		case device.FindPrinters, device.TestTicket:
			intents = append(intents, flow.ForDevice{Wanted: i})
		}
	}
	return q, intents
}

func (q questions) Result() (flow.Device, bool) { return q.told, !q.Asks() }

func (s *start) forDevice(ctx context.Context, wanted any) {
	switch i := wanted.(type) {
	case device.FindPrinters:
		go devicesetup.FindPrinters(ctx, s.machine, i, func(p device.Printers) { s.loop.Send(p) }, s.dialled...)
	case device.TestTicket:
		go func() { s.loop.Send(devicesetup.PrintTest(ctx, s.machine, i, time.Now())) }()
	}
}
