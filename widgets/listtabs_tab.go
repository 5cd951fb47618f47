package widgets

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
)

// listTab is one tab of ListTabs: a label and a count.
type listTab struct {
	widgetBase
	touch
	view  TabView
	size  float32           // the text size, which ListTabs sets
	bar   *canvas.Rectangle // underlines the selected tab
	label *Paragraph
}

// newListTab returns the tab with index i in tabs.
func newListTab(tabs *ListTabs, i int) *listTab {
	tab := &listTab{bar: newRectangle(0), label: NewParagraph("", TextStyle{}), size: tabText}
	tab.touch = touch{onChange: tab.Refresh, onTap: func() { tabs.choose(i) }}
	tab.ExtendBaseWidget(tab)
	return tab
}

func (tab *listTab) set(view TabView) {
	if tab.view != view {
		tab.view = view
		tab.Refresh()
	}
}

// CreateRenderer implements fyne.Widget.
func (tab *listTab) CreateRenderer() fyne.WidgetRenderer {
	tab.ExtendBaseWidget(tab)
	return newRenderer(tab)
}

func (tab *listTab) parts() []fyne.CanvasObject { return []fyne.CanvasObject{tab.bar, tab.label} }

// paint marks the selected tab with a bar, not by colour alone.
func (tab *listTab) paint(p Palette) {
	tab.bar.FillColor = p[Action]
	setVisible(tab.bar, tab.view.On || tab.pressed)
}

func (tab *listTab) minSize() fyne.Size { return fyne.NewSize(24, tabHeight) }

func (tab *listTab) arrange(size fyne.Size) {
	style := TextStyle{Size: tab.size, Colour: Soft, Lines: 1, Middle: true}
	if tab.view.On {
		style.Bold, style.Colour = true, Foreground
	}
	tab.label.SetIn(tab.view.Label+" "+tab.view.Count, style)

	const barHeight = 3
	place(tab.label, tabPad, 0, size.Width-tabPad, size.Height-barHeight)
	place(tab.bar, tabPad, size.Height-barHeight, tab.label.Width(), barHeight)
}
