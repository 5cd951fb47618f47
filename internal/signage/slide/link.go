package slide

import (
	"math"
	"net/url"
	"strings"

	"github.com/skip2/go-qrcode"
)

// code returns a link as a QR code, and the side of its square.
func (p *page) code(link string) (block, measure) {
	code, err := qrcode.New(link, qrcode.Low) // a screen is not smudged; larger modules carry farther
	if err != nil {
		return nil, steps(0) // longer than signage.MaxLink allows; its address is still shown
	}
	modules := code.Bitmap()
	n := float64(len(modules))
	least := max(0.125*float64(p.look.Screen.Panel.Height), 0.19*min(p.whole.w, p.whole.h), 2*n)
	side := math.Ceil(least/n) * n
	square := func(float64, sizes) box { return box{side, []element{{rect: rect{0, 0, side, side}, code: modules}}} }
	return square, func(sizes) float64 { return side }
}

// shortAddress returns what a person would type: the site, and the path if that is short.
func shortAddress(link string) (site, path string) {
	const longestPath = 24
	u, err := url.Parse(link)
	if err != nil {
		return "", ""
	}
	site, path = strings.TrimPrefix(u.Host, "www."), strings.TrimSuffix(u.Path, "/")
	if u.RawQuery != "" || len(path) > longestPath {
		path = ""
	}
	return site, path
}

// address sets a short address in one line, or broken before its path or after a dot.
func (p *page) address(link string) block {
	site, path := shortAddress(link)
	t := bold(1, p.accent).atMost(3)
	return func(width float64, s sizes) box {
		text := site + path
		switch {
		case t.widest(site)(s) > width:
			text = strings.Replace(site, ".", ".\n", 1) + "\n" + path
		case t.widest(text)(s) > width:
			text = site + "\n" + path
		}
		return t.text(text).in(width, s)
	}
}

// linkRow is a QR code with its address beside it.
func (p *page) linkRow(link string) block {
	if link == "" {
		return nil
	}
	code, side := p.code(link)
	return beside(code, side, 0.7, middle, stack(0, light(1, p.soft).text(p.say("slide.more")), p.address(link)))
}

// linkColumn is a QR code above its address.
func (p *page) linkColumn(link string) block {
	if link == "" {
		return nil
	}
	code, _ := p.code(link)
	return stack(0.4, code, p.address(link))
}

func (p *page) linkWidth(link string) float64 {
	site, path := shortAddress(link)
	_, side := p.code(link)
	s := sizes{step: p.unit}
	return max(side(s), min(bold(1, p.accent).widest(site, path)(s), 9*p.unit, 0.42*p.free.w))
}

// linked sets a link in a column of its own if the page is wide, or else at the bottom.
func (p *page) linked(link string) {
	switch {
	case link == "":
	case p.wide():
		p.set(p.linkColumn(link), p.aside(p.linkWidth(link)), 1, end)
	default:
		p.below(p.linkRow(link), 0.6, 1)
	}
}
