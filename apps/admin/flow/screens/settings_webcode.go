package screens

import (
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/office/signage"
)

// webCodeChoice offers the QR code of the unit's notices, where the screen could show it.
func (pb *pageBuilder) webCodeChoice() {
	f := &pb.settings
	showsContent := f.Layout != signage.QueueAlone
	if !showsContent || !pb.state.HasWeb(f.Unit) {
		return
	}
	if pb.plan.WebAddress() == "" {
		pb.SmallPrint(phrase.T("webcode.no_address"))
		return
	}
	pb.Checkbox("web_code", "webcode.field", f.WebCode, builder.Setter(&f.WebCode))
}
