package changes

import (
	"html"
	"regexp"
	"strings"

	hall "okienko/apps/hall/flow"
	kiosk "okienko/apps/kiosk/flow"
	"okienko/apps/kiosk/kiosktest"
	"okienko/apps/web/site"
	"okienko/internal/status/feed"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/screen"
	"okienko/office"
	"okienko/office/officetest"
	"okienko/office/queue"
)

// These functions read the channels of a mixedDay, in English.

// kiosk returns a kiosk in English, on a copy of the office.
func (o *mixedDay) kiosk() *kiosktest.Kiosk { return o.kioskAt(o.now()) }

// kioskAt is like kiosk, at a later time until which nobody has done anything.
func (o *mixedDay) kioskAt(at queue.Moment) *kiosktest.Kiosk {
	k := o.untouchedKioskAt(at)
	k.Touch("lang:en") // which takes a second
	return k
}

func (o *mixedDay) untouchedKioskAt(at queue.Moment) *kiosktest.Kiosk {
	k := kiosktest.NewKiosk(kiosktest.Machines()[0].Config, office.New())
	k.Office, k.Now = officetest.Copy(o.office), at
	kiosktest.Do(k.Office, queue.PassTime{}, at)
	k.Send(feed.Update{State: k.Office, Now: at, Jump: true})
	k.Send(feed.Tick{Now: at})
	return k
}

func isTile(item screen.Item) bool { return strings.HasPrefix(item.ID, "tile:") }

// touchTile touches the watched service's tile, if there is one, and returns the words on it.
func (o *mixedDay) touchTile(k *kiosktest.Kiosk) string {
	for _, item := range k.Screen().Items {
		if isTile(item) && item.Label.Literal == o.service.Name.EN {
			k.Touch(item.ID)
			return words("en", item.Detail...)
		}
	}
	return ""
}

// messageOf returns the kiosk's title and message, without the notices about other days and services.
func messageOf(k *kiosktest.Kiosk) string {
	item, _ := k.Screen().Item("message")
	return words("en", append([]phrase.Text{k.Screen().Title, item.Label}, item.Detail...)...)
}

// scan reads a ticket's standing at the very moment at which the phone does. The kiosk turns to the ticket's language.
func (o *mixedDay) scan(id queue.TicketID) string {
	k := o.untouchedKioskAt(o.now())
	k.Send(kiosk.Scanned{Text: k.Office.Queue.Plan.StatusPage() + string(k.Address(id)), Now: k.Now})
	return messageOf(k)
}

func (o *mixedDay) hallBoard() hall.Board {
	m := hall.New(hall.Config{Hall: "h1", Lang: "en", Zone: kiosktest.Zone, Width: 1920, Height: 1080, Diagonal: 43, Distance: 5000})
	for _, msg := range []hall.Msg{feed.Contact{Current: true}, feed.Update{State: o.office, Now: o.now(), Jump: true}, feed.Tick{Now: o.now()}} {
		m, _ = hall.Update(m, msg)
	}
	return m.Board()
}

// hallRow returns the words in the watched service's row, which an empty queue may not have.
func (o *mixedDay) hallRow() string {
	for _, q := range o.hallBoard().Queues {
		if q.Letters == o.service.Series {
			return words("en", q.Notes...)
		}
	}
	return ""
}

func (o *mixedDay) webRow(web *site.Site) string {
	row := regexp.MustCompile(`>` + o.service.Name.EN + `</a>.*?</ul>(<p>.*?</p>)`)
	found := row.FindStringSubmatch(get(web, "", "en"))
	if found == nil {
		return ""
	}
	return textOf(found[1])
}

var standingOnPage = regexp.MustCompile(`(?s)<div id="standing".*?</div>`)

func phoneWords(web *site.Site, id queue.TicketID) string {
	return textOf(standingOnPage.FindString(get(web, "t/"+queue.ShortCode(id), "en")))
}

func textOf(markup string) string {
	return plain(html.UnescapeString(tag.ReplaceAllString(markup, " ")))
}
