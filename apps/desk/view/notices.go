package view

import (
	"fyne.io/fyne/v2"

	"okienko/apps/desk/flow"
	"okienko/internal/ui/screen"
	"okienko/widgets"
)

// notices shows the bands below the header, most severe first. Those that do not fit appear once
// earlier ones are resolved.
type notices struct {
	bands   [4]*widgets.NoticeBand
	buttons [4]*widgets.DeskButton
	actions [4]flow.Action
	weights [4]flow.Weight
	count   int
}

func newNotices(v *View) *notices {
	n := &notices{}
	for i := range n.bands {
		n.bands[i] = widgets.NewNoticeBand(widgets.NoticeView{})
		n.buttons[i] = v.newButton(func() { v.click(n.actions[i])() })
	}
	return n
}

func (n *notices) objects() []fyne.CanvasObject {
	var all []fyne.CanvasObject
	for i := range n.bands {
		all = append(all, n.bands[i], n.buttons[i])
	}
	return all
}

func (n *notices) show(s flow.Screen) {
	n.count = min(len(s.Notices), len(n.bands))
	for i := range n.count {
		n.showOne(s, i, s.Notices[i])
	}
}

func (n *notices) showOne(s flow.Screen, i int, notice flow.Notice) {
	text := say(s, notice.Text)
	if notice.Where != "" {
		text = notice.Where + ": " + text
	}
	if !notice.Also.Empty() {
		text += " " + say(s, notice.Also)
	}
	n.bands[i].Set(widgets.NoticeView{
		Weight: widgets.Weight(notice.Weight), Icon: widgets.Icon(notice.Glyph), Text: text, Size: plainText, Compact: true,
	})
	n.weights[i] = notice.Weight
	it := notice.Item
	n.actions[i] = flow.Action(it.ID)
	n.buttons[i].Set(button(s, it))
}

// button returns the small button for an item.
func button(s flow.Screen, it screen.Item) widgets.ButtonView {
	view := widgets.ButtonView{
		Label: say(s, it.Label), Shortcut: flow.Shortcut(flow.Action(it.ID)), Compact: true, Size: plainText, Off: it.Off,
	}
	if len(view.Shortcut) == 1 { // "5 minutes 1" would read as one label
		view.Shortcut = "[" + view.Shortcut + "]"
	}
	switch { // not by colour alone
	case it.Role == screen.Toggle && it.On:
		view.Icon = widgets.IconSquareOn
	case it.Role == screen.Toggle:
		view.Icon = widgets.IconSquare
	case it.On:
		view.Icon = widgets.IconCheck
	}
	if it.Primary {
		view.Kind = widgets.Primary
	}
	return view
}

const noticeColumns = 2

// place lays out the first count bands in columns, a lone band at full width, and returns the y
// below them. It hides the others.
func (n *notices) place(x, y, width float32, count int) float32 {
	for i := range n.bands {
		visible(i < count, n.bands[i])
		visible(i < count && n.actions[i] != "", n.buttons[i])
	}
	for i := 0; i < count; i += noticeColumns {
		last := min(i+noticeColumns, count)
		each := (width - gap*float32(last-i-1)) / float32(last-i)
		high := float32(control)
		for j := i; j < last; j++ {
			high = max(high, n.bands[j].HeightFor(each-n.room(j)))
		}
		for j := i; j < last; j++ {
			at := x + float32(j-i)*(each+gap)
			place(n.bands[j], at, y, each-n.room(j), high)
			place(n.buttons[j], at+each-n.room(j)+gap, y+(high-control)/2, n.room(j)-gap, control)
		}
		y += high + between
	}
	return y
}

// urgent returns how many notices come before the informational ones.
func (n *notices) urgent() int {
	count := n.count
	for count > 0 && n.weights[count-1] == flow.Info {
		count--
	}
	return count
}

// room returns the width reserved for a band's button.
func (n *notices) room(i int) float32 {
	if !n.buttons[i].Visible() {
		return 0
	}
	return n.buttons[i].MinSize().Width + gap
}
