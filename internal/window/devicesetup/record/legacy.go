package record

import (
	"errors"
	"time"

	"okienko/internal/devices/outputs"
	"okienko/internal/sys/statefile"
	"okienko/internal/window/devicesetup/flow"
	"okienko/office/machines"
)

// olderFiles are the files in which releases up to feature level 16 store some of the settings. The
// monitor and the outputs are kept up to date there, because the files are read whenever the
// record lacks a value, and an outdated value would come back.
type olderFiles struct {
	firstStart *statefile.File[flow.Settings]
	monitor    *statefile.File[int]
	// outputs is nil on a desktop. It lies outside the data folder, so the rotation survives when the data are set aside.
	outputs *statefile.File[flow.Settings]
	// staff is only read here. It also holds the PIN, so the kiosk alone writes it, and copies the controls there itself.
	staff *statefile.File[staffFile]
}

// staffFile is the part of the kiosk's staff file that holds its controls.
type staffFile struct {
	Settings struct {
		Volume int               `json:"volume"`
		Keypad string            `json:"keypad"`
		Keys   map[string]string `json:"keys"`
	} `json:"settings"`
}

func (f staffFile) controls() flow.Controls {
	return flow.Controls{Volume: f.Settings.Volume, Keypad: f.Settings.Keypad, Keys: flow.FormatKeys(f.Settings.Keys)}
}

func openOlder(data string, role machines.Role) olderFiles {
	o := olderFiles{
		firstStart: statefile.Open[flow.Settings](data, string(role)+"-first-start"),
		monitor:    statefile.Open[int](data, string(role)+"-monitor"),
		staff:      statefile.Open[staffFile](data, string(role)+"-staff"),
	}
	if outputs.IsManaged() {
		o.outputs = statefile.Open[flow.Settings](outputs.Folder(), "outputs")
	}
	return o
}

// complete returns a with the values that it lacks taken from the older files. A file that an older
// release has changed since the record was written also overrides a.
func (o olderFiles) complete(a flow.Settings, written time.Time) flow.Settings {
	adopt(&a.Monitor, o.monitor.Read(), o.monitor.ModTime().After(written))
	if o.outputs != nil {
		chosen := o.outputs.Read()
		isLater := o.outputs.ModTime().After(written)
		adopt(&a.Rotation, chosen.Rotation, isLater)
		adopt(&a.Loudspeaker, chosen.Loudspeaker, isLater)
	}

	chosen := o.staff.Read().controls()
	if o.staff.ModTime().After(written) {
		a.Controls = chosen.Or(a.Controls)
	} else {
		a.Controls = a.Controls.Or(chosen)
	}
	return a
}

// adopt takes an older file's value, if the record has none or that file was written later.
func adopt[T comparable](field *T, value T, isLater bool) {
	var unset T
	if value != unset && (*field == unset || isLater) {
		*field = value
	}
}

// write copies the monitor and the outputs to the older files.
func (o olderFiles) write(a flow.Settings) error {
	return errors.Join(
		copyTo(o.monitor, a.Monitor),
		copyTo(o.outputs, flow.Settings{Rotation: a.Rotation, Loudspeaker: a.Loudspeaker}),
	)
}

// copyTo stores value in f, unless f is nil or has that value already.
func copyTo[T comparable](f *statefile.File[T], value T) error {
	if f == nil || f.Read() == value {
		return nil
	}
	return f.Update(func(kept *T) { *kept = value })
}
