//go:build cgo

package main

import (
	"context"
	"errors"
	"strings"

	"fyne.io/fyne/v2"

	"okienko/apps/admin/flow"
	"okienko/apps/admin/flow/setup"
	"okienko/apps/admin/flow/setup/planeditor"
	"okienko/apps/admin/flow/setup/preview"
	"okienko/apps/admin/flow/simulation"
	"okienko/apps/admin/flow/staff"
	"okienko/internal/devices/speech"
)

// performSetup performs an intent of the set-up or of the PINs, and reports whether it was one.
func (m *manager) performSetup(ctx context.Context, i flow.Intent) bool {
	switch i := i.(type) {
	case staff.Draw:
		m.drawPIN(i)
	case setup.ReadFile:
		go func() { m.loop.Send(readOfficeFile(i)) }()
	case setup.ReadHolidays:
		go func() { m.loop.Send(readHolidays(i)) }()
	case planeditor.ReadCrest:
		go func() { m.loop.Send(readCrest(ctx, i)) }()
	case setup.ReadCopied:
		fyne.Do(func() {
			copied := m.app.Clipboard().Content()
			go func() { m.loop.Send(readList("", []byte(strings.ToValidUTF8(copied, "\ufffd")))) }()
		})
	case setup.WriteFile:
		go func() { m.loop.Send(writeOfficeFile(i.Path, i.Plan)) }()
	case setup.SaveDrafts:
		err := m.drafts.Update(func(d *setup.Drafts) { *d = i.Drafts })
		if err != nil {
			m.log.Warn("changes that are not applied are not kept", "error", err)
		}
		m.loop.Send(flow.DraftSaved{Failed: err != nil})
	case simulation.Run:
		m.beginSimulation(ctx, i)
	case simulation.Stop:
		m.endSimulation()
	case preview.PlaySample:
		go func() {
			if err := m.sampler.play(ctx, m.bell.Output(), i); err != nil {
				m.log.Warn("a sample is not heard", "error", err)
				m.loop.Send(setup.SampleFailed{NoVoice: errors.Is(err, speech.ErrNoVoice)})
			}
		}()
	default:
		return false
	}
	return true
}
