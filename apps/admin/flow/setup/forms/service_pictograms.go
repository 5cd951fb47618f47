package forms

import (
	"cmp"
	"sync"

	"okienko/internal/brand/pictogram"
	"okienko/office/plan"
)

// pictogramOptions returns an option for each pictogram that a kiosk's tile can have, after one for
// no pictogram.
var pictogramOptions = sync.OnceValue(func() (all []Option) {
	for _, name := range append([]string{""}, pictogram.Names()...) {
		all = append(all, Option{ID: name, Glyph: cmp.Or(pictogram.Glyph(name), "dash"), Text: pictogram.Label(name)})
	}
	return all
})

// pictogram adds the field that picks a pictogram from a grid.
func (f *form) pictogram(at func(*plan.Plan) *string) *Field {
	added := f.selectOne("pictogram", func(*plan.Plan) []Option { return pictogramOptions() }, at)
	added.IsGrid = true
	return added
}
