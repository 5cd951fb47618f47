package systemscale

import (
	"os"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/driver/desktop"
)

// These stand for Windows at 150 %.
type (
	scaledApp    struct{ fyne.App }
	scaledDriver struct{ desktopDriver }
	scaledDevice struct{ fyne.Device }
)

func (scaledApp) Driver() fyne.Driver                         { return scaledDriver{} }
func (scaledDriver) Device() fyne.Device                      { return scaledDevice{} }
func (scaledDevice) SystemScaleForWindow(fyne.Window) float32 { return 1.5 }

func TestAPublicScreenTakesNoScale(t *testing.T) {
	t.Setenv(scaleVariable, "2")
	fyne.SetCurrentApp(scaledApp{})
	Ignore()
	if own, system := os.Getenv(scaleVariable), fyne.CurrentDevice().SystemScaleForWindow(nil); own != "1" || system != 1 {
		t.Errorf("got the scales %s and %v, want 1 and 1", own, system)
	}
	if _, ok := fyne.CurrentApp().Driver().(desktop.Driver); !ok {
		t.Error("the driver is no desktop's any more, so fields would not notice Shift")
	}
}
