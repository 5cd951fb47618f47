package widgets

import (
	"slices"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/driver/desktop"
)

// QueueList is a list of selectable rows, such as the tickets that wait for a desk. It is a single
// tab stop. It draws only the visible rows, so hundreds of tickets cost no more than ten.
//
// The cursor is the row that the keyboard points at. The arrow keys move the cursor without
// selecting, and Enter, Space or a tap selects. The list only reports a selection; its owner marks
// the row by setting [LineView.On].
//
// The toolkit clips scrollable widgets, so unlike other widgets a list reserves the space for its
// focus ring inside its bounds: RingReach on each side of the rows.
//
// A row's pitch is its height plus the gap below it. The last row has no gap, so n rows take
// n*pitch - gap, and (height + gap) / pitch rows fit into a height.
type QueueList struct {
	widgetBase

	// The callbacks are optional.
	Keys    func(*fyne.KeyEvent) // receives unhandled keys
	Types   func(rune)           // receives typed characters
	Moved   func(id string)      // receives the ID of the cursor's row, or "" if no cursor is shown
	Menu    func(id string)      // called on the Right or Menu key, or a right click
	Clicked func(id string)      // if set, a tap calls it, and neither selects nor takes the focus
	Refused func(id string)      // called when a disabled row is chosen
	Reached func()               // called on gaining focus

	Ticks bool // several rows can be ticked: Space selects a row, and Enter goes to Keys
	Twice bool // selecting takes two taps: the first only moves the cursor
	Wary  bool // regaining the focus places no cursor, if the list had none when it lost the focus
	Dense bool // low rows in columns, for a mouse; set it before the first rows
	Wraps bool // dense rows take two lines if one would cut a text

	views    []LineView          // all rows
	columns  denseColumns        // the column widths, if Dense
	rows     []*queueRow         // the widgets that show the visible rows; reused while scrolling
	objects  []fyne.CanvasObject // the parts to draw, collected by arrange
	onSelect func(id string)

	top            int    // the index of the first visible row
	boldNames      bool   // emphasise the rows' texts rather than their details
	revealSelected bool   // the next layout scrolls the selected row into view
	cursor         string // ID of the cursor's row; empty if none
	lastTapped     string // ID of the last tapped row, while focused
	focused        bool
	hadNoCursor    bool // the list had rows and no cursor when it lost the focus

	ring  *canvas.Rectangle // the focus ring
	track *canvas.Rectangle // the scroll bar's track
	thumb *canvas.Rectangle // the scroll bar's thumb
}

var (
	_ fyne.Focusable  = (*QueueList)(nil)
	_ desktop.Keyable = (*QueueList)(nil)
	_ fyne.Scrollable = (*QueueList)(nil)
)

// The dimensions of a list, in pixels. A pitch is the distance between the tops of adjacent rows.
const (
	linePitch      = 52 // the minimum pitch, unless the list is Dense
	maxLinePitch   = 64
	lineGap        = 5 // between rows
	listMinWidth   = 300
	trackWidth     = 10 // of the scroll bar
	trackGap       = 6  // between the rows and the scroll bar
	minThumbHeight = 24
)

// NewQueueList returns a list that calls act with the ID of each selected row.
func NewQueueList(act func(id string)) *QueueList {
	l := &QueueList{
		onSelect: act,
		ring:     newRectangle(0),
		track:    newRectangle(trackWidth / 2),
		thumb:    newRectangle(trackWidth / 2),
	}
	l.ExtendBaseWidget(l)
	return l
}

// Set replaces the rows. The cursor follows its row, and is cleared if that row is gone, so that
// Enter cannot select the wrong person.
func (l *QueueList) Set(views []LineView) {
	if slices.Equal(l.views, views) {
		return
	}

	wasEmpty := len(l.views) == 0
	l.views = slices.Clone(views)
	if l.Dense {
		l.columns = columnsOf(views)
	}

	hasDetail := func(v LineView) bool { return v.Detail != "" }
	hasNumber := func(v LineView) bool { return v.Number != "" }

	// In a list with details but without ticket numbers, the text identifies a row, so it is bold.
	l.boldNames = slices.ContainsFunc(views, hasDetail) && !slices.ContainsFunc(views, hasNumber)

	// A focused list that gets its first rows gets a cursor too. If the cursor's row has gone, the
	// cursor is not moved to another row.
	switch {
	case l.cursorIndex() >= 0: // its row is still there
	case wasEmpty && l.focused:
		l.placeCursor()
	default:
		l.setCursor("")
	}

	// Scroll to the selected row, unless the user is working in the list.
	l.revealSelected = !l.focused
	l.Refresh()
}

// selectedIndex returns the index of the row that counts as selected, or -1. A row with
// [LineView.Aim] takes precedence over a row that is On.
func (l *QueueList) selectedIndex() int {
	isShortcutTarget := func(v LineView) bool { return v.Aim }
	if i := slices.IndexFunc(l.views, isShortcutTarget); i >= 0 {
		return i
	}
	isSelected := func(v LineView) bool { return v.On }
	return slices.IndexFunc(l.views, isSelected)
}

// reveal scrolls row i into view: up if it is above the visible rows, and down if it is below them.
func (l *QueueList) reveal(i int) {
	l.top = min(l.top, i)
	l.top = max(l.top, i-l.visibleRows()+1)
}

// HeightFor returns the height needed for a number of rows, including the focus ring.
func (l *QueueList) HeightFor(lines int) float32 {
	return float32(lines)*l.minPitch() - l.gap() + 2*RingReach
}

// gap returns the space between rows.
func (l *QueueList) gap() float32 {
	if l.Dense {
		return 0
	}
	return lineGap
}

// minPitch returns the smallest distance between the tops of adjacent rows.
func (l *QueueList) minPitch() float32 {
	if l.Dense {
		return l.densePitch()
	}
	return linePitch
}

// LineWidth returns the width of the rows in a list of the given size.
func (l *QueueList) LineWidth(size fyne.Size) float32 {
	width := size.Width - 2*RingReach
	rowsThatFit := max(1, int((size.Height-2*RingReach+l.gap())/l.minPitch()))
	if len(l.views) > rowsThatFit { // the scroll bar needs room
		width -= trackWidth + trackGap
	}
	return width
}

// innerHeight returns the height available for rows.
func (l *QueueList) innerHeight() float32 { return l.Size().Height - 2*RingReach }

// AccessibilityLabel returns the text of the row under the cursor.
func (l *QueueList) AccessibilityLabel() string {
	if i := l.cursorIndex(); i >= 0 {
		return l.views[i].spokenText()
	}
	return ""
}

// AccessibilityRole implements fyne.Accessible.
func (l *QueueList) AccessibilityRole() fyne.AccessibleRole { return fyne.AccessibleRoleButton }

// CreateRenderer implements fyne.Widget.
func (l *QueueList) CreateRenderer() fyne.WidgetRenderer {
	l.ExtendBaseWidget(l)
	return newRenderer(l)
}

// FocusGained shows the cursor. If there is none, it starts on the selected row, or else on the
// first visible row. The toolkit also calls FocusGained when the window is activated again.
func (l *QueueList) FocusGained() {
	l.focused = true

	// With Wary, a list whose cursor was cleared does not put it on another row just because the
	// window is activated again, since Enter would then select that row.
	staysWithoutCursor := l.Wary && l.hadNoCursor
	if l.cursorIndex() >= 0 {
		l.notifyMoved(l.cursor)
	} else if !staysWithoutCursor {
		l.placeCursor()
	}

	l.Refresh()
	if l.Reached != nil {
		l.Reached()
	}
}

// placeCursor puts the cursor on the selected row, or else on the first visible row.
func (l *QueueList) placeCursor() {
	if len(l.views) == 0 {
		return
	}

	at := min(l.top, len(l.views)-1)
	if i := l.selectedIndex(); i >= 0 {
		at = i
		l.reveal(i)
	}
	l.setCursor(l.views[at].ID)
}

// setCursor moves the cursor to a row and, if the list has the focus, calls Moved.
func (l *QueueList) setCursor(id string) {
	l.cursor = id
	if l.focused {
		l.notifyMoved(id)
	}
}

func (l *QueueList) notifyMoved(id string) {
	if l.Moved != nil {
		l.Moved(id)
	}
}

// FocusLost hides the cursor.
func (l *QueueList) FocusLost() {
	l.focused = false
	l.lastTapped = ""
	l.hadNoCursor = l.cursorIndex() < 0 && len(l.views) > 0
	l.notifyMoved("")
	l.Refresh()
}

// Rewind clears the cursor and scrolls to the first row.
func (l *QueueList) Rewind() {
	l.lastTapped = ""
	l.hadNoCursor = false
	l.setCursor("")
	l.scrollTo(0)
}

// KeyDown selects the cursor's row or opens its menu, once per press, and forwards unused keys to
// Keys. If the cursor's row is out of sight, a key that would select it only scrolls it into view.
func (l *QueueList) KeyDown(e *fyne.KeyEvent) {
	// Enter and Space both select, but in a list with Ticks only Space does.
	selects := isActivationKey(e) && (e.Name == fyne.KeySpace || !l.Ticks)
	i := l.cursorIndex()
	isInSight := i >= l.top && i < l.top+l.visibleRows()

	switch {
	case selects && i >= 0 && !isInSight:
		l.reveal(i)
		l.Refresh()
	case selects:
		l.choose(l.cursor)
	case e.Name == desktop.KeyMenu || e.Name == fyne.KeyRight:
		l.openMenu(l.cursor)
	case !navigationKeys[e.Name] && l.Keys != nil:
		l.Keys(e)
	}
}

// KeyUp does nothing.
func (l *QueueList) KeyUp(*fyne.KeyEvent) {}

// TypedRune forwards the character to Types.
func (l *QueueList) TypedRune(c rune) {
	if l.Types != nil {
		l.Types(c)
	}
}

// navigationKeys is the set of keys that move a list's cursor. TypedKey handles them.
var navigationKeys = map[fyne.KeyName]bool{
	fyne.KeyUp: true, fyne.KeyDown: true, fyne.KeyPageUp: true, fyne.KeyPageDown: true, fyne.KeyHome: true, fyne.KeyEnd: true,
}

// TypedKey moves the cursor. A held key repeats.
func (l *QueueList) TypedKey(e *fyne.KeyEvent) {
	// Without a cursor i is -1, so Up and Down both lead to the first row.
	i := l.cursorIndex()
	last := len(l.views) - 1
	switch e.Name {
	case fyne.KeyUp:
		i--
	case fyne.KeyDown:
		i++
	case fyne.KeyPageUp:
		i -= l.visibleRows()
	case fyne.KeyPageDown:
		i += l.visibleRows()
	case fyne.KeyHome:
		i = 0
	case fyne.KeyEnd:
		i = last
	default:
		return
	}

	if last < 0 {
		return
	}
	i = max(0, min(i, last))
	l.setCursor(l.views[i].ID)
	l.reveal(i)
	l.Refresh()
}

// Scrolled scrolls by one row.
func (l *QueueList) Scrolled(e *fyne.ScrollEvent) {
	step := 1
	if e.Scrolled.DY > 0 {
		step = -1
	}
	l.scrollTo(l.top + step)
}

// Tapped scrolls by a page if the tap is on the scroll track.
func (l *QueueList) Tapped(e *fyne.PointEvent) {
	isOnTrack := l.track.Visible() && e.Position.X >= l.track.Position().X-lineGap
	if !isOnTrack {
		return
	}

	if e.Position.Y < l.thumb.Position().Y {
		l.scrollTo(l.top - l.visibleRows())
	} else {
		l.scrollTo(l.top + l.visibleRows())
	}
}

// scrollTo makes the row with index top the first visible row, as far as the list can scroll.
func (l *QueueList) scrollTo(top int) {
	l.top = max(0, min(top, len(l.views)-l.visibleRows()))
	l.Refresh()
}

// choose selects the row with the given ID, or calls Refused if that row is disabled.
func (l *QueueList) choose(id string) {
	i := slices.IndexFunc(l.views, func(v LineView) bool { return v.ID == id })
	switch {
	case id == "" || i < 0: // there is no such row
	case !l.views[i].Off:
		l.cursor = id
		l.onSelect(id)
	case l.Refused != nil:
		l.Refused(id)
	}
}

// onRowTapped selects a tapped row. With Twice set, the first tap only moves the cursor.
func (l *QueueList) onRowTapped(id string) {
	if l.Clicked != nil {
		l.Clicked(id)
		return
	}

	if !l.Twice || l.lastTapped == id {
		l.lastTapped = ""
		l.choose(id)
		return
	}

	// The cursor is set before the list takes the focus, or FocusGained would report another row.
	// setCursor then reports this row even if the list had the focus already.
	l.cursor = id
	if c := fyne.CurrentApp().Driver().CanvasForObject(l); c != nil {
		c.Focus(l)
	}
	l.setCursor(id)
	l.lastTapped = id
	l.Refresh()
}

// openMenu calls Menu for a row.
func (l *QueueList) openMenu(id string) {
	if l.Menu != nil && id != "" {
		l.Menu(id)
	}
}

// cursorIndex returns the cursor's index, or -1.
func (l *QueueList) cursorIndex() int {
	return slices.IndexFunc(l.views, func(v LineView) bool { return v.ID == l.cursor })
}

// visibleRows returns the number of rows that fit.
func (l *QueueList) visibleRows() int { return max(1, int((l.innerHeight()+l.gap())/l.minPitch())) }

// pitch returns the distance between the tops of adjacent rows. It divides the height so that no
// row is clipped, in whole pixels to keep the borders sharp.
func (l *QueueList) pitch() float32 {
	if l.Dense {
		return l.densePitch()
	}

	// Share the height evenly among the rows that fit, but keep the pitch between minPitch and
	// maxLinePitch.
	evenPitch := int(l.innerHeight()+l.gap()) / l.visibleRows()
	return max(l.minPitch(), float32(min(maxLinePitch, evenPitch)))
}

func (l *QueueList) parts() []fyne.CanvasObject { return l.objects }
func (l *QueueList) minSize() fyne.Size         { return fyne.NewSize(listMinWidth, l.HeightFor(1)) }

func (l *QueueList) paint(p Palette) {
	l.track.FillColor, l.thumb.FillColor = p[Highlight], p[Line]
	l.ring.StrokeColor = p[Focus]
	for _, r := range l.rows {
		r.paint(p)
	}
}

// arrange settles the scroll position, and assigns the visible rows to the row widgets.
func (l *QueueList) arrange(size fyne.Size) {
	visible := l.visibleRows()

	// Scrolling to the selected row has to wait until the list has a size.
	if i := l.selectedIndex(); l.revealSelected && i >= 0 && size.Height > 0 {
		l.reveal(i)
		l.revealSelected = false
	}

	// Do not scroll beyond the last row, as after rows were removed or the list has grown taller.
	l.top = max(0, min(l.top, len(l.views)-visible))

	width := l.LineWidth(size)
	isScrollable := len(l.views) > visible
	l.objects = append(l.objects[:0], l.ring, l.track, l.thumb)

	for i := l.top; i < min(l.top+visible, len(l.views)); i++ {
		slot := i - l.top
		if slot == len(l.rows) {
			l.rows = append(l.rows, newQueueRow(l))
		}

		row, view := l.rows[slot], l.views[i]
		place(row, RingReach, RingReach+float32(slot)*l.pitch(), width, l.pitch()-l.gap())
		hasCursor := l.focused && view.ID == l.cursor
		row.set(view, hasCursor)
		l.objects = append(l.objects, row)
	}

	l.arrangeScrollBar(size, visible, isScrollable)
}

// arrangeScrollBar lays out the scroll bar, and the ring that a focused list without a cursor shows
// around itself.
func (l *QueueList) arrangeScrollBar(size fyne.Size, visible int, isScrollable bool) {
	setVisible(l.ring, l.focused && l.cursorIndex() < 0)
	l.ring.CornerRadius = rowRadius + RingReach
	l.ring.StrokeWidth = ringWidth
	place(l.ring, 0, 0, size.Width, size.Height)

	setVisible(l.track, isScrollable)
	setVisible(l.thumb, isScrollable)
	if !isScrollable {
		return
	}

	x := size.Width - RingReach - trackWidth
	height := float32(visible)*l.pitch() - l.gap()
	place(l.track, x, RingReach, trackWidth, height)

	rowCount := float32(len(l.views))
	thumbTop := RingReach + height*float32(l.top)/rowCount
	thumbHeight := max(minThumbHeight, height*float32(visible)/rowCount)
	place(l.thumb, x, thumbTop, trackWidth, thumbHeight)
}
