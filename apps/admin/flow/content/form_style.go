package content

import (
	"cmp"
	"slices"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/office/plan"
	"okienko/office/signage"
)

// Templates gives the section access to the code that draws slides. Its functions are pure. With
// the zero value, rows are counted rather than measured, and no styles are offered.
type Templates struct {
	Pages        signage.Pager
	Styles       func(signage.Content) []signage.Style
	DefaultStyle func(c signage.Content, colour plan.Colour) signage.Style
}

func (ov *officeView) hasStyles() bool {
	return ov.templates.Styles != nil
}

func styleName(s signage.Style) phrase.Text {
	return phrase.T("editor.style." + cmp.Or(string(s), "coloured"))
}

// firstStyle returns the style that new content begins with.
func (ov *officeView) firstStyle(c signage.Content, unit plan.UnitID) signage.Style {
	if !ov.hasStyles() {
		return signage.Coloured
	}
	colour, _ := ov.plan.BrandOf(unit)
	return ov.templates.DefaultStyle(c, colour)
}

// styleChoice offers a thumbnail of the edited item in each style that suits it.
func (pb *editorPages) styleChoice() {
	if !pb.office.hasStyles() {
		return
	}

	c := &pb.editor.buffer.Edition.Content
	suited := pb.office.templates.Styles(*c)
	styles := slices.DeleteFunc(signage.Styles(), func(v signage.Style) bool { return v != c.Style && !slices.Contains(suited, v) })

	// The coloured style is the empty string. The "=" gives its row an ID too.
	rows := builder.Map(styles, func(v signage.Style) page.Row {
		return pb.thumbs.withPicture(page.Row{ID: "=" + string(v), Text: styleName(v), On: v == c.Style}, stylePicture+string(v))
	})

	pb.Rows(page.Block{
		Kind:       page.Thumbs,
		ID:         "style",
		Text:       phrase.T("editor.field.style"),
		Rows:       rows,
		Size:       page.SmallThumbs,
		FullHeight: true,
	}, func(i int) {
		c.Style = styles[i]
		pb.editor.buffer.HasDefaultStyle = false
		pb.editor.markChanged()
	})
}
