package preview

import (
	"cmp"
	"image"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"okienko/examples/lesznowola/screens"
	"okienko/internal/signage/media"
	"okienko/internal/signage/slide"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/office/signage"
)

// samples has an example of each kind of content, for the thumbnails from which the user picks the
// kind of a new item. Most come from the example office. They are made on first use.
var samples struct {
	sync.Once
	at     queue.Moment
	byKind map[signage.Kind]signage.Content
	files  map[signage.File][]byte
}

// sample returns an example of a kind, a moment at which it is current, and a loader for its
// pictures. That loader passes files that are not the sample's to others.
func sample(k signage.Kind, office *plan.Plan, now queue.Moment, zone *time.Location, others loader) (*signage.Edition, queue.Moment, loader) {
	samples.Do(func() { makeSamples(now.Time().In(zone)) })

	c := samples.byKind[k]
	c.Kind = k
	// The samples are written in Polish, the default language.
	if office.Language != "" {
		c = translated(c, office.Language)
	}
	c.Style = slide.DefaultStyle(c, office.Colour)

	return &signage.Edition{Content: c}, samples.at, func(f signage.File) (image.Image, error) {
		if data, own := samples.files[f]; own {
			return media.DecodePicture(data)
		}
		return others(f)
	}
}

// translated returns a sample in another language. Texts that the example office does not have in
// that language are replaced by generic ones, or removed.
func translated(c signage.Content, lang string) signage.Content {
	variant := signage.Variant(lang)
	sampleText := func(key string) string { return i18n.Localize(lang, phrase.T("sample."+key)) }
	inLang := func(text string) (t signage.Text) {
		*t.At(variant) = text
		return t
	}

	c.Language = variant
	c.Place, c.Highlight = "", ""
	c.Marks = nil
	kindName := i18n.Localize(lang, phrase.T("editor.kind."+string(c.Kind)))
	c.Title = inLang(cmp.Or(c.Title.Own(variant), kindName))
	c.Text = inLang(c.Text.Own(variant))
	c.Media = slices.Clone(c.Media)
	for i := range c.Media {
		c.Media[i].Caption, c.Media[i].Description = signage.Text{}, signage.Text{}
	}

	places := strings.Split(sampleText("places"), ", ")
	data := &c.Data
	switch c.Kind {
	case signage.Outage:
		c.Streets = sampleText("street")
	case signage.Table, signage.Chart:
		c.Shape = signage.Bars
		data.Table = signage.Grid{Header: strings.Split(sampleText("headings"), ", ")}
		for i, place := range places {
			data.Table.Rows = append(data.Table.Rows, []string{place, strconv.Itoa(420 - 130*i)}) // made-up amounts
		}
	case signage.Events:
		data.Events = slices.Clone(data.Events[:min(len(data.Events), len(places))])
		for i := range data.Events {
			data.Events[i].Title, data.Events[i].Place = sampleText("event"), places[i]
		}
	case signage.Contacts:
		data.Contacts = nil
		for i, place := range places {
			data.Contacts = append(data.Contacts, signage.Contact{Name: place, Phone: "555 010" + strconv.Itoa(i)})
		}
	case signage.News:
		data.News = []signage.Story{{Title: sampleText("news"), At: data.News[0].At, Picture: data.News[0].Picture}}
	case signage.Warnings:
		data.Warnings = slices.Clone(data.Warnings)
		data.Warnings[0].Title = inLang(sampleText("warning"))
	}
	return c
}

// makeSamples fills in samples, with dates around now.
func makeSamples(now time.Time) {
	samples.at = queue.At(now)
	samples.files = map[signage.File][]byte{}
	put := func(data []byte) (signage.File, error) {
		f := signage.File{Sum: "sample " + strconv.Itoa(len(samples.files))}
		samples.files[f] = data
		return f, nil
	}

	items, _ := screens.Week{Now: now, Put: put}.Items() // only Put can fail
	all := map[signage.Kind]signage.Content{}
	byID := map[signage.ItemID]signage.Content{}
	for _, i := range items {
		all[i.Edition.Content.Kind] = i.Edition.Content
		byID[i.Item] = i.Edition.Content
	}

	pictureOf := func(id signage.ItemID) signage.Media { return byID[id].Media[0] }
	tomorrow := func(hour int) queue.Moment {
		return queue.At(time.Date(now.Year(), now.Month(), now.Day()+1, hour, 0, 0, 0, now.Location()))
	}

	all[signage.Notice] = byID["concert"]
	all[signage.Picture] = signage.Content{Untitled: true, Media: byID["picnic"].Media}
	all[signage.Document] = signage.Content{Untitled: true, Media: byID["floor-plan"].Media}
	// A film's media are the film and its still. Only the still is drawn, so one picture stands for both.
	all[signage.Film] = signage.Content{Untitled: true, Media: []signage.Media{pictureOf("swimming"), pictureOf("swimming")}}
	all[signage.Outage] = signage.Content{
		Title:   signage.Text{PL: "Brak wody"},
		Topic:   signage.Water,
		Streets: "ul. Polna\nul. Szkolna",
		At:      tomorrow(8),
		Until:   tomorrow(14),
	}
	all[signage.News] = signage.Content{Title: signage.Text{PL: "Aktualności"}, Data: signage.Data{News: []signage.Story{
		{
			Title:   "Pływalnia znów otwarta",
			Text:    "Remont zakończył się przed terminem.",
			At:      samples.at,
			Picture: pictureOf("swimming"),
		},
	}}}
	all[signage.Warnings] = signage.Content{
		Title: signage.Text{PL: "Ostrzeżenia"},
		Data: signage.Data{Warnings: []signage.Warning{
			{Title: signage.Text{PL: "Silny wiatr"}, Level: signage.Orange, From: tomorrow(8), Until: tomorrow(20)},
		}},
	}
	samples.byKind = all
}
