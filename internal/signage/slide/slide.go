package slide

import (
	"errors"
	"fmt"
	"image"
	"image/color"
	"sort"
	"time"

	"okienko/internal/text/webcode"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/office/signage"
)

// Params holds everything besides a slide's content that its drawing depends on.
type Params struct {
	plan.Days
	Screen  signage.Screen
	Zone    *time.Location
	Now     queue.Moment                            // only its minute counts; zero if unknown, and then no time is shown
	Picture func(signage.File) (image.Image, error) // loads a picture; may be nil

	poster *palette // if not nil, the colours that Draw has taken from the slide's poster
}

// Draw draws a slide in the size of the screen's zone. It fails if a picture cannot be loaded,
// except that a story is then drawn without its photograph.
func Draw(s signage.Slide, params Params) (*image.RGBA, error) {
	p := compose(s, params)
	m := p.pictureElement().picture
	isFilmWithoutStill := s.Content.Kind == signage.Film && len(s.Content.Media) == 1
	if m == nil || isFilmWithoutStill {
		return p.paint(nil), nil
	}

	file := m.File
	if s.Content.Kind == signage.Film {
		file = s.Content.Media[1].File // its still
	}
	picture, err := params.load(file)

	if err != nil && s.Content.Kind == signage.News { // a story does without its photograph
		story := s.Content.Data.News[0]
		story.Picture = signage.Media{}
		s.Content.Data.News = []signage.Story{story}
		return Draw(s, params)
	}
	if err != nil {
		return nil, fmt.Errorf("picture %.12s: %w", file.Sum, err)
	}

	if isPosterWithText(s) && s.Content.Style == signage.Coloured && !params.Screen.Settings.Contrast {
		if colours, isColourful := params.posterPalette(picture); isColourful {
			params.poster = &colours
			p = compose(s, params)
		}
	}
	return p.paint(picture), nil
}

func (l Params) load(f signage.File) (image.Image, error) {
	if l.Picture == nil {
		return nil, errors.New("no pictures are at hand")
	}
	return l.Picture(f)
}

// FilmArea returns where in a film's slide its frames belong, and the strip for its subtitles, which may be empty.
func FilmArea(s signage.Slide, params Params) (film, strip image.Rectangle) {
	p := compose(s, params)
	return p.pictureElement().pixels(), p.subtitleStrip.pixels()
}

// templates holds the template of each kind of content. Any other kind is set as a notice.
var templates = map[signage.Kind]func(*page){
	signage.Outage:    (*page).outage,
	signage.Picture:   (*page).pictureSlide,
	signage.Gallery:   (*page).pictureSlide,
	signage.Document:  (*page).pictureSlide,
	signage.Film:      (*page).pictureSlide,
	signage.Table:     (*page).table,
	signage.Chart:     (*page).chart,
	signage.Events:    (*page).events,
	signage.Contacts:  (*page).contacts,
	signage.Hours:     (*page).openingHours,
	signage.Map:       (*page).floorPlan,
	signage.Countdown: (*page).countdown,
	signage.News:      (*page).news,
	signage.Warnings:  (*page).warnings,
	signage.Weather:   (*page).weather,
	signage.Air:       (*page).air,
	webcode.Kind:      (*page).webCode,
}

// slide sets the footer and runs the content's template.
func (p *page) slide() {
	const minPictureGain = 1.1 // in area, for which the footer is dropped

	if p.isPoster() {
		p.setPicture(p.Content.Media[0], p.whole)
		return
	}

	if p.isOnPhotograph() {
		p.foreground, p.soft, p.accent, p.brand = white, white, white, color.RGBA{} // any other colour would need a darker veil
	}

	template, known := templates[p.Content.Kind]
	if !known {
		template = (*page).notice
	}

	bare := *p // the page while still empty, for the second attempt below
	p.setUprightPicture()
	p.setFooter()
	template(p)

	c := p.Content
	isWholeMap := c.Kind == signage.Map && p.Pages <= 1
	isOutagePicture := c.Kind == signage.Outage && len(c.Media) > 0
	isForPicture := isPictureKind(c.Kind) || isWholeMap || isOutagePicture
	isDesignedPoster := p.finish >= withDesign && isPosterWithText(p.Slide)
	if isForPicture && !isDesignedPoster && p.link() == "" && p.Variant != signage.Easy {
		// The page is tried again without its footer, which is dropped if it crowds the words or shrinks the picture.
		template(&bare)
		hasLargerPicture := bare.pictureElement().area() > minPictureGain*p.pictureElement().area()
		if !bare.isCrowded() && (p.isCrowded() || hasLargerPicture) {
			*p = bare
		}
	}
}

// compose lays out a slide. Text that an editor has typed is shown whole, and Check reports if it
// is too much. Text from a source or from the plan is cut short to stay legible.
//
// If the first layout is crowded, meaning that some text is illegible or has no room, compose tries
// the smallest scale that the pager allows, then a story without its photograph, and then fewer
// lines.
func compose(s signage.Slide, params Params) *page {
	p := laidOut(s, params, (*page).slide, 0)
	if p.isCrowded() {
		tight := s
		tight.TypeSize = p.minStep() // as the pager measured it
		if other := laidOut(tight, params, (*page).slide, 0); !other.isCrowded() {
			p = other
		} else if bare, whole := withoutPhotograph(s, params); whole {
			p = bare
		} else if s.Content.Source != "" || s.Content.Kind == signage.Hours {
			p = shortenedToFit(s, params, (*page).slide)
		}
	}

	p = p.withLargerCode().finished().withSubtitleStrip()
	p.shrinkSmallPrint()
	return p
}

// shrinkSmallPrint shrinks small print, in its place, to the size of the smallest other text.
func (p *page) shrinkSmallPrint() {
	maxSize := p.smallest()
	for i := range p.elements {
		if e := &p.elements[i]; e.small && e.size > maxSize {
			e.w, e.size = e.w*maxSize/e.size, maxSize
		}
	}
}

// laidOut returns a new page in the size of the screen's zone for content, laid out by a template.
// maxLines limits the lines or rows of content that no editor can shorten; 0 means no limit.
func laidOut(s signage.Slide, params Params, template func(*page), maxLines int) *page {
	width, height := params.Screen.Zone()
	p := newPage(s, params, width, height)
	p.maxLines = maxLines
	p.setTemplate(template)
	return p
}

// shortenedToFit returns the legible page with the largest maxLines, or the whole page if none is
// legible.
func shortenedToFit(s signage.Slide, params Params, template func(*page)) *page {
	const searchLimit = 24
	whole := laidOut(s, params, template, 0)
	if !whole.isCrowded() {
		return whole
	}

	oneMoreCrowds := func(lines int) bool { return laidOut(s, params, template, lines+1).isCrowded() }
	if lines := sort.Search(searchLimit, oneMoreCrowds); lines > 0 {
		return laidOut(s, params, template, lines)
	}
	return whole
}
