package widgets

import (
	"bytes"
	"embed"
	"fmt"
	"image/color"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"

	"okienko/internal/brand/pictogram"
)

// Icon names an SVG drawing in icons/. All drawings have a stroke of 2 on a grid of 24, round caps
// and no fill, so that they have the same weight beside text. The name (glyph) of a service's
// pictogram is a valid Icon too.
type Icon string

// The icons. An icon is always accompanied by equivalent text.
const (
	NoIcon         Icon = ""
	IconPeople     Icon = "people"
	IconClock      Icon = "clock"
	IconPrinter    Icon = "printer"
	IconPrinterOff Icon = "printer-off"
	IconTicket     Icon = "ticket"
	IconArrowRight Icon = "arrow-right"
	IconArrowLeft  Icon = "arrow-left"
	IconArrowUp    Icon = "arrow-up"
	IconCheck      Icon = "check"
	IconCross      Icon = "cross"
	IconPause      Icon = "pause"
	IconRepeat     Icon = "repeat"
	IconUndo       Icon = "undo"
	IconWheelchair Icon = "wheelchair"
	IconContrast   Icon = "contrast"
	IconTextSize   Icon = "text-size"
	IconGlobe      Icon = "globe"
	IconDoor       Icon = "door"
	IconStairs     Icon = "stairs"
	IconDocument   Icon = "document"
	IconPhone      Icon = "phone"
	IconWarning    Icon = "warning"
	IconInfo       Icon = "info"
	IconStar       Icon = "star"
	IconHand       Icon = "hand"
	IconScreen     Icon = "screen"
	IconPlus       Icon = "plus"
	IconKey        Icon = "key"
	IconSquare     Icon = "square"
	IconSquareOn   Icon = "square-check"
	IconCircle     Icon = "circle" // single selection; squares are for multiple
	IconCircleOn   Icon = "circle-dot"
	IconCalendar   Icon = "calendar"
	IconBuilding   Icon = "building"
	IconSliders    Icon = "sliders"
	IconDesk       Icon = "desk"
	IconTiles      Icon = "tiles"
	IconArrowDown  Icon = "arrow-down"
	IconSave       Icon = "save"
	IconMessage    Icon = "message"
	IconBar        Icon = "bar"

	// What a resident can ask for.
	IconHearingLoop  Icon = "hearing-loop"
	IconSignLanguage Icon = "sign-language"
	IconSoundOff     Icon = "sound-off"

	// The status lights, each with a distinct outline.
	IconDash        Icon = "dash"
	IconCircleCheck Icon = "circle-check"

	// The signs of controls for a mouse, which a tooltip names.
	IconChevronDown  Icon = "chevron-down"
	IconChevronUp    Icon = "chevron-up"
	IconChevronLeft  Icon = "chevron-left"
	IconChevronRight Icon = "chevron-right"
	IconDots         Icon = "dots"
	IconMenu         Icon = "menu"
	IconSearch       Icon = "search"
	IconFolder       Icon = "folder"
	IconHelp         Icon = "help"
)

// Icons lists all icons.
func Icons() []Icon {
	return []Icon{
		IconPeople, IconClock, IconPrinter, IconPrinterOff, IconTicket,
		IconArrowRight, IconArrowLeft, IconArrowUp, IconCheck, IconCross,
		IconPause, IconRepeat, IconUndo, IconWheelchair, IconContrast,
		IconTextSize, IconGlobe, IconDoor, IconStairs, IconDocument,
		IconPhone, IconWarning, IconInfo, IconStar, IconHand,
		IconScreen, IconPlus, IconKey, IconSquare, IconSquareOn,
		IconCalendar, IconBuilding, IconSliders, IconDesk, IconTiles,
		IconArrowDown, IconSave, IconMessage, IconBar,
		IconDash, IconCircleCheck, IconCircle, IconCircleOn,
		IconHearingLoop, IconSignLanguage, IconSoundOff,
		IconChevronDown, IconChevronUp, IconChevronLeft, IconChevronRight, IconDots, IconMenu, IconSearch, IconFolder, IconHelp,
	}
}

// The geometry of the drawings in icons/, in SVG units.
const (
	iconGrid   = 24
	iconStroke = 2
)

//go:embed icons/*.svg
var iconFiles embed.FS

// resource returns the icon in colour c, or nil if it has no drawing. stroke is in device pixels,
// because the toolkit's SVG reader scales shapes but not strokes. The resource name includes
// colour and stroke, because the toolkit caches images by name.
func (i Icon) resource(c color.NRGBA, stroke float32) fyne.Resource {
	svg, err := iconFiles.ReadFile("icons/" + string(i) + ".svg")
	if pictogram.IsGlyph(string(i)) {
		svg = pictogram.SVG(string(i))
		stroke = stroke * iconGrid / pictogram.Grid // the caller assumed the icons' grid
	} else if err != nil {
		return nil
	}

	// The drawings are black with a stroke of 2. Replace both in the SVG text.
	tint := fmt.Sprintf("#%02x%02x%02x", c.R, c.G, c.B)
	strokeWidth := fmt.Sprintf("%.1f", stroke)
	svg = bytes.ReplaceAll(svg, []byte("#000000"), []byte(tint))
	svg = bytes.ReplaceAll(svg, []byte(`stroke-width="2"`), []byte(`stroke-width="`+strokeWidth+`"`))
	return fyne.NewStaticResource(string(i)+tint+"-"+strokeWidth+".svg", svg)
}

// IconImage shows an icon in a colour.
type IconImage struct {
	widgetBase
	icon     Icon
	colour   Colour
	image    *canvas.Image
	rendered iconRendering // what image now shows
}

// iconRendering holds the inputs from which an icon's image was rendered.
type iconRendering struct {
	icon   Icon
	colour color.NRGBA
	stroke float32
	sharp  bool // it was rendered for a canvas, and not at the toolkit's guess of the scale
}

// NewIconImage returns a widget that shows an icon.
func NewIconImage(icon Icon, colour Colour) *IconImage {
	g := &IconImage{icon: icon, colour: colour, image: &canvas.Image{FillMode: canvas.ImageFillContain}}
	g.ExtendBaseWidget(g)
	return g
}

// Set changes what is shown.
func (g *IconImage) Set(icon Icon, colour Colour) {
	if g.icon == icon && g.colour == colour {
		return
	}
	g.icon, g.colour = icon, colour
	g.Refresh()
}

// CreateRenderer implements fyne.Widget.
func (g *IconImage) CreateRenderer() fyne.WidgetRenderer {
	g.ExtendBaseWidget(g)
	return newRenderer(g)
}

func (g *IconImage) parts() []fyne.CanvasObject { return []fyne.CanvasObject{g.image} }
func (g *IconImage) minSize() fyne.Size         { return fyne.NewSquareSize(24) }

// paint replaces the image only if it has changed, since rendering an SVG costs far more than the
// comparison.
func (g *IconImage) paint(p Palette) {
	setVisible(g.image, g.icon != NoIcon)
	if g.icon == NoIcon || g.Size().IsZero() {
		return
	}

	// The toolkit knows the screen's scale only once the image is on a canvas. An image that was
	// rendered before that may be blurred, so it is rendered again.
	sharp := fyne.CurrentApp().Driver().CanvasForObject(g.image) != nil
	wanted := iconRendering{g.icon, p[g.colour], g.stroke(), sharp}
	if wanted == g.rendered {
		return
	}

	next := wanted.icon.resource(wanted.colour, wanted.stroke)
	if next == nil {
		return
	}

	// The resource's name has the stroke rounded to a tenth, so a tiny change of size renders
	// nothing.
	current := g.image.Resource
	isDifferent := current == nil || current.Name() != next.Name()
	becomesSharp := sharp && !g.rendered.sharp
	if isDifferent || becomesSharp {
		g.image.Resource = next
		g.rendered = wanted
		g.image.Refresh()
	}
}

func (g *IconImage) arrange(size fyne.Size) {
	if size != g.image.Size() && g.image.Resource != nil {
		// Resize would render the old drawing, only for paint to replace it: the stroke changes too.
		g.image.Resource, g.image.Image = nil, nil
		g.rendered = iconRendering{}
		g.image.Refresh()
	}

	place(g.image, 0, 0, size.Width, size.Height)
	g.paint(paletteOf(g))
}

// stroke returns the width of the icon's lines at its current size, in device pixels.
func (g *IconImage) stroke() float32 {
	scale := float32(1)
	if c := fyne.CurrentApp().Driver().CanvasForObject(g); c != nil {
		scale = c.Scale()
	}
	return min(g.Size().Width, g.Size().Height) * iconStroke / iconGrid * scale
}
