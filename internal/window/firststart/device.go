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
	answers flow.Device
}

func askDevice(look page.Look, onlyPIN bool) (flow.Questions, []flow.ForDevice) {
	if onlyPIN {
		return questions{Model: device.EarlyPIN(look)}, nil
	}
	return questions{}.applyIntents(device.Early(look))
}

func (q questions) Update(msg flow.Msg) (flow.Questions, []flow.ForDevice) {
	return q.applyIntents(device.Update(q.Model, msg))
}

func (q questions) applyIntents(next device.Model, asked []device.Intent) (_ flow.Questions, intents []flow.ForDevice) {
	q.Model = next
	for _, i := range asked {
		switch i := i.(type) {
		case device.SavePIN:
			q.answers.PIN = i.Digits
		case device.Save:
			q.answers.Printer, q.answers.Paper = i.Printer, i.Paper
		case device.FindPrinters, device.TestTicket:
			intents = append(intents, flow.ForDevice{Wanted: i})
		}
	}
	return q, intents
}

func (q questions) Result() (flow.Device, bool) { return q.answers, !q.Asks() }

func (s *wizard) forDevice(ctx context.Context, wanted any) {
	switch i := wanted.(type) {
	case device.FindPrinters:
		go devicesetup.FindPrinters(ctx, s.machine, i, func(p device.Printers) { s.loop.Send(p) }, s.dialled...)
	case device.TestTicket:
		go func() { s.loop.Send(devicesetup.PrintTest(ctx, s.machine, i, time.Now())) }()
	}
}
