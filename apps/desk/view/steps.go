package view

import (
	"slices"

	"fyne.io/fyne/v2"

	"okienko/apps/desk/flow/action"
	"okienko/apps/desk/flow/viewmodel"
	"okienko/widgets"
)

// steps is the filled button that does the next thing, and below it the other actions that apply. Its
// height is fixed, so the filled button never moves.
type steps struct {
	main    *widgets.DeskButton
	others  [5]*widgets.DeskButton
	actions [5]action.Action
	count   int
}

// outlinedSteps is how many of the others have an outline; the rest are quiet.
const outlinedSteps = 2

// stepSizes are the heights of the filled button and of the others, and the space between their rows.
type stepSizes struct{ main, other, gap float32 }

// stepSizesFor lowers the buttons in the lowest windows, where they would crowd out what the person needs.
func stepSizesFor(windowHeight float32) stepSizes {
	if windowHeight < 480 {
		return stepSizes{main: 36, other: 28, gap: 4}
	}
	return stepSizes{main: 52, other: controlHeight, gap: controlGap}
}

func (s stepSizes) height() float32 { return s.main + 2*(s.other+s.gap) }

func newSteps(v *View) *steps {
	p := &steps{main: v.newButton(func() { v.clickHandler(action.Action(v.screen.Step.ID))() })}
	for i := range p.others {
		p.others[i] = v.newButton(func() { v.clickHandler(p.actions[i])() })
	}
	return p
}

func (p *steps) objects() []fyne.CanvasObject {
	all := []fyne.CanvasObject{p.main}
	for _, b := range p.others {
		all = append(all, b)
	}
	return all
}

// stepView returns the button of the next step. While it is disabled, it says why.
func stepView(s viewmodel.Screen, textSize float32) widgets.ButtonView {
	view := buttonView(s, s.Step)
	view.Size = textSize
	if view.Off && len(s.Step.Detail) > 0 {
		view.Label = capitalize(say(s, s.Step.Detail[0]))
	}
	return view
}

func (p *steps) show(s viewmodel.Screen) {
	setVisible(s.Name == viewmodel.Working, p.main)
	p.main.Set(stepView(s, 18))
	p.count = min(len(s.Actions), len(p.others))
	for i, b := range p.others {
		setVisible(i < p.count, b)
		if i >= p.count {
			continue
		}
		view := buttonView(s, s.Actions[i])
		view.Shortcut = ""
		if i >= outlinedSteps {
			view.Kind = widgets.Quiet
		}
		p.actions[i] = action.Action(s.Actions[i].ID)
		b.Set(view)
	}
}

func (p *steps) place(x, y, width float32, sizes stepSizes) {
	place(p.main, x, y, width, sizes.main)
	y += sizes.main + sizes.gap
	// placeRow fills the rightmost of some equal columns, and moves y down to the next row.
	placeRow := func(row []*widgets.DeskButton, columns int) {
		each := (width + controlGap) / float32(max(1, columns))
		for i, b := range row {
			place(b, x+float32(columns-len(row)+i)*each, y, each-controlGap, sizes.other)
		}
		y += sizes.other + sizes.gap
	}
	outlined := min(p.count, outlinedSteps)
	placeRow(p.others[:outlined], outlined)
	columns := p.count - outlined
	// Finish, to the left of Transfer, comes and goes with the queue. The row keeps all its columns so that Transfer stays
	// put.
	if slices.Contains(p.actions[outlined:p.count], action.Transfer) {
		columns = len(p.others) - outlinedSteps
	}
	placeRow(p.others[outlined:p.count], columns)
}
