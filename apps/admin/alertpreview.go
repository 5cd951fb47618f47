//go:build cgo

package main

import (
	"okienko/apps/admin/flow/screens"
	"okienko/apps/admin/preview"
	"okienko/internal/signage/slide"
	"okienko/office/plan"
	"okienko/office/signage"
)

// drawAlert draws the preview of an alert. It does not wait its turn behind previews, which may be fetching pictures.
func drawAlert(d screens.Draw) screens.Drawn {
	look := slide.Look{Days: plan.Days{Plan: d.Plan}, Screen: d.Screen, Zone: d.Zone, Now: d.Alert.From}
	drawn := screens.Drawn{Image: preview.Reduced(slide.Alert(d.Alert, look), preview.Side), Caution: slide.CheckAlert(d.Alert, look)}
	checked := map[signage.Panel]bool{d.Screen.Panel: true}
	for _, look.Screen = range d.Others {
		if panel := look.Screen.Panel; drawn.Caution.Empty() && !checked[panel] {
			drawn.Caution, checked[panel] = slide.CheckAlert(d.Alert, look), true
		}
	}
	return drawn
}
