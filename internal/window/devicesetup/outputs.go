package devicesetup

import (
	"sync"

	"okienko/internal/devices/outputs"
	"okienko/internal/status/systemvolume"
	"okienko/internal/window/devicesetup/flow"
	"okienko/office/machines"
)

// settingOutputs makes quick touches act one after another.
var settingOutputs sync.Mutex

// SetOutputs turns the picture or chooses a loudspeaker, and lists the loudspeakers. It may take seconds.
func SetOutputs(change flow.SetOutputs, role machines.Role) (now flow.Outputs) {
	settingOutputs.Lock()
	defer settingOutputs.Unlock()

	isKiosk := role == machines.Kiosk
	switch {
	case change.Rotation != "":
		now.Failed = outputs.SetRotation(change.Rotation) != nil
	case change.Loudspeaker != "":
		now.Failed = outputs.ChooseLoudspeaker(change.Loudspeaker, isKiosk) != nil
	}

	now.Asked = change
	now.Rotation = outputs.Rotation()
	for _, l := range outputs.Loudspeakers(isKiosk) {
		now.Loudspeakers = append(now.Loudspeakers, flow.Loudspeaker{ID: l.ID, Name: l.Name, InUse: l.InUse})
	}
	return now
}

// setOutputs calls SetOutputs and answers the flow. A loudspeaker that somebody chooses at a display
// becomes its usual output, so Management does not report the change.
func (wz *Wizard) setOutputs(change flow.SetOutputs) {
	now := SetOutputs(change, wz.role)
	if wz.role == machines.Hall && change.Loudspeaker != "" && !now.Failed {
		// The chime that confirms the choice has recorded the output's name.
		if err := outputs.OpenUsual(wz.shell.Machine.Data).Set(systemvolume.LastOutput()); err != nil {
			wz.shell.Log.Warn("the chosen sound output is not saved", "error", err)
		}
	}
	wz.loop.Send(now)
}
