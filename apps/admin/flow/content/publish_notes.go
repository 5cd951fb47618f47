package content

import (
	"slices"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/office/signage"
)

// soundNote says where a film will be heard, which is a setting of each screen.
func (pb *editorPages) soundNote() {
	screens := pb.office.screensOf(pb.editor.buffer.Edition.Audience)
	audible := slices.DeleteFunc(slices.Clone(screens), func(v signage.Screen) bool { return v.Settings.Volume == 0 })
	if len(audible) > 0 {
		pb.SmallPrint(phrase.T("editor.film_audible", "Names", pb.office.joinFew(builder.Map(audible, pb.office.screenName))))
	} else if len(screens) > 0 {
		pb.SmallPrint(phrase.T("editor.film_silent"))
	}
}
