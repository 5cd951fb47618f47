package view

import (
	"fyne.io/fyne/v2"
	"github.com/skip2/go-qrcode"

	"okienko/apps/hall/flow"
	"okienko/widgets"
)

// phone is the QR code that gives a ticket, with its invitation.
type phone struct {
	box           *fyne.Container
	code          *widgets.QRCode
	title, advice *label
	address       string
}

func newPhone() *phone {
	p := &phone{code: widgets.NewQRCode(""), title: newLabel(), advice: newLabel()}
	p.box = group(p.code, p.title, p.advice)
	return p
}

// The side of the code, as a share of the display's shorter side. On 1080 pixels, a typical address
// gets modules of eight pixels, and of three at the least.
const (
	codeShare    = 0.275
	minCodeShare = 0.12
)

// shorterSide returns the length of the display's shorter side. Beside content, the board is a strip along it.
func shorterSide(board fyne.Size, zoned bool) float32 {
	if zoned {
		return max(board.Width, board.Height)
	}
	return min(board.Width, board.Height)
}

// placePhone takes the QR code's room from the end of the list in r, and returns the rest. The code
// keeps to the lower right corner, so that it stays put while calls come and go. If r is wide, the
// code and its invitation go beside the list. Otherwise they go below it, and leave room for one
// queue. A code that would be too small to scan is left out.
func (p *layout) placePhone(r rect, n constraints) rect {
	const (
		gapUnits           = 16
		wideAspect         = 2    // r's width over its height
		maxCodeShare       = 0.45 // of the width, below the list
		maxInvitationShare = 0.22 // of the width, beside the list
	)

	gap := gapUnits * p.unit
	side := min(codeShare*n.shorterSide, r.h)
	beside := r.w > wideAspect*r.h
	if !beside {
		side = min(side, r.w*maxCodeShare, r.h-minLightPanelHeight*p.unit-gap)
	}
	if !n.phone || side < minCodeShare*n.shorterSide {
		return r
	}

	p.code = rect{r.x + r.w - side, r.y + r.h - side, side, side}
	if beside {
		width := min(side, r.w*maxInvitationShare)
		p.invitation = rect{p.code.x - gap - width, p.code.y, width, side}
		r.w = p.invitation.x - 3*gap - r.x
	} else {
		p.invitation = rect{r.x, p.code.y, r.w - side - gap, side}
		r.h -= side + gap
	}
	return r
}

func (v *phone) arrange(b flow.Board, p layout) {
	setVisible(v.box, p.code.h > 0)
	if p.code.h == 0 {
		return
	}

	if v.address != b.PhoneAddress {
		// The error correction is low, since a screen is neither torn nor dirty, and fewer, larger
		// modules are read from farther away. If the address cannot be encoded, the old code stays.
		if code, err := qrcode.New(b.PhoneAddress, qrcode.Low); err == nil {
			v.code.Set(code.Bitmap(), localizeKey(b, "phone.board"))
		}
		v.address = b.PhoneAddress
	}
	position(v.code, p.code)

	const (
		titleTextShare = 0.16 // of the invitation's shorter side
		maxTitleShare  = 0.62 // of its height
		adviceScale    = 0.8  // of the title's text size
		adviceLineEms  = 1.5
	)

	// The invitation is a title and a smaller line of advice. Together they are centred vertically.
	r := p.invitation
	title := widgets.TextStyle{Size: min(r.w, r.h) * titleTextShare, Bold: true, Colour: widgets.Foreground, Align: fyne.TextAlignTrailing}
	title = shrinkToFit(localizeKey(b, "phone.board"), title, rect{w: r.w, h: r.h * maxTitleShare})
	advice := widgets.TextStyle{Size: title.Size * adviceScale, Colour: widgets.Soft, Lines: 1, Align: fyne.TextAlignTrailing}

	height := widgets.NewParagraph(localizeKey(b, "phone.board"), title).HeightFor(r.w) + 1
	top := r.y + (r.h-height-advice.Size*adviceLineEms)/2
	fitText(v.title, localizeKey(b, "phone.board"), title, rect{r.x, top, r.w, height})
	fitText(v.advice, localizeKey(b, "phone.board_advice"), advice, rect{r.x, top + height, r.w, advice.Size * adviceLineEms})
}
