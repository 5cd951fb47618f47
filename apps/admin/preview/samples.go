package preview

import (
	"image"
	"strconv"
	"sync"
	"time"

	"okienko/examples/lesznowola/screens"
	"okienko/internal/signage/media"
	"okienko/internal/signage/slide"
	"okienko/office/queue"
	"okienko/office/signage"
)

// samples has an example of each kind, most of them from the example office.
var samples struct {
	sync.Once
	at     queue.Moment
	byKind map[signage.Kind]signage.Content
	files  map[signage.File][]byte
}

// sample returns an example of a kind, a moment at which it is current, and the source of its pictures.
func sample(k signage.Kind, now queue.Moment, zone *time.Location, others loader) (*signage.Post, queue.Moment, loader) {
	samples.Do(func() { makeSamples(now.Time().In(zone)) })
	c := samples.byKind[k]
	c.Kind = k
	c.Style = slide.DefaultStyle(c, nil)
	return &signage.Post{Content: c}, samples.at, func(f signage.File) (image.Image, error) {
		if data, own := samples.files[f]; own {
			return media.DecodePicture(data)
		}
		return others(f)
	}
}

func makeSamples(now time.Time) {
	samples.at, samples.files = queue.At(now), map[signage.File][]byte{}
	items, _ := screens.Week{Now: now, Put: func(data []byte) (signage.File, error) { // only Put can fail
		f := signage.File{Sum: "sample " + strconv.Itoa(len(samples.files))}
		samples.files[f] = data
		return f, nil
	}}.Items()
	all, byID := map[signage.Kind]signage.Content{}, map[signage.ItemID]signage.Content{}
	for _, i := range items {
		all[i.Post.Content.Kind], byID[i.Item] = i.Post.Content, i.Post.Content
	}
	pictureOf := func(id signage.ItemID) signage.Media { return byID[id].Media[0] }
	tomorrow := func(hour int) queue.Moment {
		return queue.At(time.Date(now.Year(), now.Month(), now.Day()+1, hour, 0, 0, 0, now.Location()))
	}
	all[signage.Notice] = byID["concert"]
	all[signage.Picture] = signage.Content{Untitled: true, Media: byID["picnic"].Media}
	all[signage.Document] = signage.Content{Untitled: true, Media: byID["floor-plan"].Media}
	all[signage.Film] = signage.Content{Untitled: true, Media: []signage.Media{pictureOf("swimming"), pictureOf("swimming")}}
	all[signage.Outage] = signage.Content{Title: signage.Words{PL: "Brak wody"}, Topic: signage.Water, Streets: "ul. Polna\nul. Szkolna", At: tomorrow(8), Until: tomorrow(14)}
	all[signage.News] = signage.Content{Title: signage.Words{PL: "Aktualności"}, Data: signage.Data{News: []signage.Story{
		{Title: "Pływalnia znów otwarta", Text: "Remont zakończył się przed terminem.", At: samples.at, Picture: pictureOf("swimming")},
	}}}
	all[signage.Warnings] = signage.Content{Title: signage.Words{PL: "Ostrzeżenia"}, Data: signage.Data{Warnings: []signage.Warning{
		{Title: signage.Words{PL: "Silny wiatr"}, Level: signage.Orange, From: tomorrow(8), Until: tomorrow(20)},
	}}}
	samples.byKind = all
}
