package firststart

import (
	"okienko/internal/ui/page"
	device "okienko/internal/window/devicesetup/flow"
	"okienko/internal/window/firststart/flow"
)

// questions lends a kiosk's own set-up to the first start, and holds back what that would store.
type questions struct {
	device.Model
	told flow.Device
}

func askDevice(look page.Look) (flow.Questions, []flow.Intent) {
	m, intents := device.Early(look)
	return questions{Model: m}, intents
}

func (q questions) Update(msg flow.Msg) (_ flow.Questions, intents []flow.Intent) {
	next, asked := device.Update(q.Model, msg)
	q.Model = next
	for _, i := range asked {
		switch i := i.(type) {
		case device.KeepPIN:
			q.told.PIN = i.Digits
		case device.Keep:
			q.told.Printer, q.told.Paper = i.Printer, i.Paper
		case device.FindPrinters, device.TestTicket:
			intents = append(intents, i)
		}
	}
	return q, intents
}

func (q questions) Result() (flow.Device, bool) { return q.told, !q.Asks() }
