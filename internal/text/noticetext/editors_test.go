package noticetext_test

import (
	"fmt"
	"slices"
	"time"

	"pgregory.net/rapid"

	"okienko/office"
	"okienko/office/officetest"
	"okienko/office/people"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/office/signage"
)

// secret begins every word that must never be public, and secretSum every file's sum.
const secret, secretSum = "zqsecret", "5ec2e7"

var (
	units   = []plan.UnitID{"", "culture", "sport"}
	itemIDs = []signage.ItemID{"a", "b"}
	owners  = map[signage.ItemID]plan.UnitID{"a": "culture", "b": ""}
)

func pick[T any](t *rapid.T, from ...T) T { return rapid.SampledFrom(from).Draw(t, "pick") }

// editors is an office with PINs and a screen in each unit, in which people with different rights write at random.
type editors struct {
	*office.State
	t    *rapid.T
	now  queue.Moment
	sent uint64

	shown map[string][]string // the words that each edition may show the public, by its Highlight, which is never shown
}

func newEditors(t *rapid.T) *editors {
	script := officetest.NewScript()
	_, err := script.Run(`people work here
		at 8:10
		a secret a is shared for pins
		boss: zofia gets the PIN 735281
		boss: zofia signs in with 735281
		boss: anna gets the PIN 246801`)
	if err != nil {
		t.Fatal(err)
	}

	e := &editors{State: script.State, t: t, now: script.State.Queue.Now, shown: make(map[string][]string)}
	e.Queue.Plan.Units = []plan.Unit{{ID: "culture"}, {ID: "sport"}}
	for _, u := range units {
		e.Signage.Screens = append(e.Signage.Screens, signage.Screen{ID: "in-" + signage.ScreenID(u), Settings: signage.Settings{Unit: u, Layout: signage.ContentAlone}})
	}
	e.Signage.WebUnits = units[:2:2]

	fed := signage.Data{News: []signage.Story{{Title: secret + "feed"}}}
	e.Signage.Sources = []signage.Source{{Origin: signage.Origin{ID: "feed", Name: secret + "source", Format: signage.Feed}, Data: fed, Answered: e.now}}
	text := signage.Text{PL: secret + "alert"}
	e.Signage.Alerts = []signage.Alert{{ID: "x", Title: text, Text: text, Audience: signage.Audience{Everywhere: true}, From: e.now, Until: e.now.Add(48 * time.Hour)}}
	return e
}

func (e *editors) apply(c office.Command) (accepted bool) {
	e.sent++
	step := e.Apply(office.Envelope{At: e.now, Origin: "pc1", Client: "editor", Seq: e.sent, Level: office.Level, Command: c})
	if step.Fault != "" {
		e.t.Fatalf("%s: %s", c.Kind(), step.Fault)
	}
	return step.Answer.Refusal == nil
}

// send lets somebody with these grants sign in and send a command.
func (e *editors) send(by []plan.Grant, c office.Command) (accepted bool) {
	e.apply(queue.PassTime{})
	e.Queue.Plan.People[0].Grants = by
	e.People.SignedIn = []people.Presence{{Person: "anna", Machine: "pc1", Client: "editor", Since: e.now}}
	return e.apply(c)
}

// anyPerson returns the grants of somebody who has to do with an item of a unit.
func (e *editors) anyPerson(own plan.UnitID) []plan.Grant {
	others := slices.DeleteFunc(slices.Clone(units), func(u plan.UnitID) bool { return u == own })
	author := plan.Grant{Role: plan.Author, Units: []plan.UnitID{own}}
	neighbour := plan.Grant{Role: plan.Editor, Units: others, Outages: true}
	editor := plan.Grant{Role: plan.Editor, Units: author.Units, Outages: true}
	both := []plan.Grant{editor, neighbour}
	return pick(e.t, both, both, []plan.Grant{author, neighbour}, []plan.Grant{editor}, []plan.Grant{author})
}

func (e *editors) anyCommand(id signage.ItemID) office.Command {
	t, own := e.t, owners[id]
	item, _ := e.Signage.Item(id)
	ref := signage.Ref{Item: id, Revision: item.Revision}
	some := signage.ListOf(pick(t, []plan.UnitID{own}, []plan.UnitID{"sport"}, units[:1], units[1:2], nil)...)

	if pick(t, false, false, false, true) {
		save := signage.SaveItem{Ref: ref, Unit: own, Edition: e.anyEdition(own), Phase: pick(t, signage.Submitted, signage.Published, signage.Draft)}
		if save.Phase == signage.Submitted {
			save.For, save.Retracts, save.WordsFirst = some, pick(t, false, true), save.Edition.Content.Kind == signage.Outage && pick(t, true, false)
		}
		return save
	}

	if !e.Signage.HasWeb(own) && pick(t, true, false) {
		return signage.SetWeb{Unit: own, On: true}
	}

	approve := signage.ApproveItem{Ref: ref, For: some, Retracts: pick(t, false, false, true), WordsFirst: pick(t, false, false, false, true)}
	rare := pick[office.Command](t,
		signage.WithdrawItem{Ref: ref, For: some}, signage.ReturnItem{Ref: ref, For: some, Note: secret + "note"},
		signage.CancelItems{Items: []signage.Cancellation{{Ref: ref, Remark: "Przepraszamy."}}},
		signage.DeleteItem{Ref: ref}, signage.EndConsent{Item: id}, signage.SetWeb{Unit: own},
	)
	return pick[office.Command](t, approve, approve, signage.AddToWeb{Items: []signage.Ref{ref}}, signage.UndoItem{Ref: ref}, rare)
}

func (e *editors) anyEdition(own plan.UnitID) signage.Edition {
	t := e.t
	edition := signage.Edition{Content: e.anyContent()}
	edition.Audience = pick(t, signage.Audience{Units: units[2:]}, signage.Audience{Everywhere: true}, signage.Audience{Units: []plan.UnitID{own}}, signage.Audience{})
	edition.Audience.Web = pick(t, nil, []plan.UnitID{own}, nil, []plan.UnitID{own}, nil, units[2:])
	soon := func() queue.Moment {
		return e.now.Add(time.Duration(rapid.IntRange(1, 600).Draw(t, "minutes")) * time.Minute)
	}
	edition.Schedule = pick(t, signage.Schedule{}, signage.Schedule{}, signage.Schedule{From: soon()}, signage.Schedule{Until: soon()},
		signage.Schedule{Weekdays: []time.Weekday{time.Tuesday, time.Thursday}}, signage.Schedule{Parts: []signage.DayPart{{From: 600, To: 660}}})
	if pick(t, false, false, false, true) {
		edition.Consent = signage.Consent{Record: secret + "record", Until: e.now.Add(100 * 24 * time.Hour)}
		e.shown[edition.Content.Highlight] = nil
	}
	return edition
}

// anyContent fills every field with a word of its own, also the fields that the kind does not show.
func (e *editors) anyContent() signage.Content {
	kind := pick(e.t, signage.Notice, signage.Outage, signage.Picture, signage.Table, signage.Events, signage.News, signage.Contacts)
	c := signage.Content{Kind: kind, Untitled: pick(e.t, false, true), Highlight: fmt.Sprint(secret, len(e.shown))}
	if kind == signage.News {
		c.Source = pick[signage.SourceID](e.t, "", "feed")
	}
	suitsWeb := kind != signage.Contacts && c.Source == ""

	var shown []string
	word := func(field string, isShown bool) string {
		if !isShown || !suitsWeb {
			return secret + field
		}
		shown = append(shown, fmt.Sprint("zq", len(e.shown), field))
		return shown[len(shown)-1]
	}

	c.Title = signage.Text{PL: word("title", !c.Untitled), EN: word("english", !c.Untitled), Easy: word("easytitle", !c.Untitled)}
	c.Text = signage.Text{PL: word("text", true), Easy: word("easy", true)}
	c.Place, c.Streets = word("place", kind.TakesPictures()), word("street", kind == signage.Outage)
	c.Footnote.PL = word("footnote", kind == signage.Table)
	c.Subtitles = []signage.Cue{{Until: 1, Text: word("subtitle", false)}}
	file := signage.File{Sum: fmt.Sprintf("%s%058d", secretSum, len(e.shown)), Size: 1}
	c.Media = []signage.Media{{File: file, Width: 4, Height: 3, Description: signage.Text{PL: word("description", kind.TakesPictures())}}}
	c.Data.Table = signage.Grid{
		Header: []string{word("heading", kind == signage.Table)}, Rows: [][]string{{word("cell", kind == signage.Table)}},
		Outline: signage.Outline{Sheet: word("sheet", false), Aside: []signage.SheetRow{{Text: word("aside", false)}}},
		Omitted: signage.Omitted{Rows: word("omitted", false)},
	}
	later := e.now.Add(100 * 24 * time.Hour)
	c.Data.Events = []signage.Event{{Title: word("past", false), From: 1, Until: 2}, {Title: word("event", kind == signage.Events), From: later, Until: later}}
	c.Data.News = []signage.Story{{Title: word("story", kind == signage.News), Picture: c.Media[0]}}
	c.Data.Contacts = []signage.Contact{{Name: word("contact", false)}}
	e.shown[c.Highlight] = shown
	return c
}
