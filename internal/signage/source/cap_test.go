package source

import (
	"fmt"
	"strings"
	"testing"

	"okienko/office/signage"
)

const (
	county      = `<geocode><valueName>EMMA_ID</valueName><value>PL1418</value></geocode>`
	otherCounty = `<geocode><valueName>EMMA_ID</valueName><value>PL1465</value></geocode>`
	capExpiry   = `<expires>2026-10-23T22:00:00+02:00</expires>`
	gale        = "2 23.10 14:00 CEST to 23.10 22:00 CEST "
)

func capBlock(language, event, area string) string {
	return fmt.Sprintf(`<info><language>%s</language><event>%s</event><severity>Severe</severity><onset>2026-10-23T12:00:00-00:00</onset>%s<area>%s</area></info>`, language, event, capExpiry, area)
}

func capMessage(id, status, kind, references string, blocks ...string) string {
	return fmt.Sprintf(`<alert xmlns="urn:oasis:names:tc:emergency:cap:1.2"><identifier>%s</identifier><sender>s</sender><sent>2026-10-23T11:00:00+02:00</sent><status>%s</status><msgType>%s</msgType><scope>Public</scope><references>%s</references>%s</alert>`,
		id, status, kind, references, strings.Join(blocks, ""))
}

func capFeed(messages ...string) string {
	return "<feed><entry><content>" + strings.Join(messages, "</content></entry><entry><content>") + "</content></entry></feed>"
}

func TestWhichCAPMessagesAreShown(t *testing.T) {
	block := capBlock("pl", "Wichura", county)
	first := capMessage("a", "Actual", "Alert", "", block)
	for name, c := range map[string]struct{ body, want string }{
		"a test":                     {capMessage("a", "Test", "Alert", "", block), ""},
		"an exercise":                {capMessage("a", "Exercise", "Alert", "", block), gale + "Wichura (drill)"},
		"a restricted one":           {strings.Replace(first, "Public", "Restricted", 1), ""},
		"all clear":                  {strings.Replace(first, "<event>", "<responseType>AllClear</responseType><event>", 1), ""},
		"an expired one":             {strings.Replace(first, "T22:", "T12:", 1), ""},
		"no expiry":                  {strings.Replace(first, capExpiry, "", 1), "2 23.10 14:00 CEST to 24.10 14:00 CEST Wichura"},
		"unknown severity":           {strings.Replace(first, "Severe", "Unknown", 1), "1" + gale[1:] + "Wichura"},
		"cancelled before it comes":  {capFeed(capMessage("b", "Actual", "Cancel", "s,x,t s,a,t"), first), ""},
		"cancelled by a test":        {capFeed(first, capMessage("b", "Test", "Cancel", "s,a,t")), gale + "Wichura"},
		"cancelled by somebody else": {capFeed(first, capMessage("b", "Actual", "Cancel", "other,a,t")), gale + "Wichura"},
		"updated":                    {capFeed(first, capMessage("b", "Actual", "Update", "s,a,t", capBlock("pl", "Orkan", county))), gale + "Orkan"},
		"moved elsewhere":            {capFeed(first, capMessage("b", "Actual", "Update", "s,a,t", capBlock("pl", "Orkan", otherCounty))), ""},
		"two areas in two languages": {
			capMessage("a", "Actual", "Alert", "", capBlock("en-GB", "Hurricane", otherCounty), capBlock("en-GB", "Gale", county), capBlock("pl-PL", "Orkan", otherCounty), block),
			gale + "Wichura/Gale",
		},
		"Meteoalarm's JSON": {
			`{"warnings":[{"alert":{"identifier":"a","status":"Actual","msgType":"Alert","info":[{"language":"pl-PL","event":"Upał","headline":"Upał dla Polski","description":"Gorąco","instruction":"Pij wodę.","severity":"Moderate",
			"onset":"2026-10-23T14:00:00+02:00","expires":"2026-10-23T22:00:00+02:00","parameter":[{"valueName":"awareness_level","value":"3; orange; Severe"}],"area":[{"geocode":[{"valueName":"EMMA_ID","value":"PL1418"}]}]}]}}]}`,
			gale + "Upał: Gorąco. Pij wodę.",
		},
		"markup in the description": {
			strings.Replace(first, "<event>", "<description>Miejsce: Olszyna&lt;br /&gt;Zamknij okna przy temperaturze &lt;5 st.</description><event>", 1),
			gale + "Wichura: Miejsce: Olszyna; Zamknij okna przy temperaturze <5 st.",
		},
		"Atom without CAP's identifiers": {
			`<feed xmlns:cap="c"><entry><id>a</id>` + county + capExpiry + `<cap:event>Fog</cap:event><cap:onset>2026-10-23T12:00:00+00:00</cap:onset>
			<cap:severity>Severe</cap:severity><cap:msgType>Alert</cap:msgType><cap:status>Actual</cap:status></entry></feed>`,
			gale + "Fog/Fog",
		},
		"Meteoalarm's Atom": {
			`<feed xmlns:cap="c"><entry>` + county + capExpiry + `<cap:event>Fog</cap:event><cap:onset>2026-10-23T12:00:00+00:00</cap:onset><cap:severity>Severe</cap:severity>
			<cap:message_type>Update</cap:message_type><cap:status>Actual</cap:status><cap:identifier>a</cap:identifier></entry></feed>`,
			gale + "Fog/Fog",
		},
	} {
		t.Run(name, func(t *testing.T) {
			if c.want == "" {
				wantRead(t, signage.CAP, c.body)
			} else {
				wantRead(t, signage.CAP, c.body, c.want)
			}
		})
	}
}

func TestEveryPartOfACAPAreaCounts(t *testing.T) {
	const far, around = "<polygon>50,19 50,20 51,20 50,19</polygon>", "<polygon>52,20 52,22 53,21 52,20</polygon>"
	for area, want := range map[string]int{
		"": 1, "<polygon/>": 1, far: 0, far + around: 1, far + "</area><area>" + around: 1, far + county: 1, otherCounty: 0, otherCounty + county: 1,
		"<polygon>52,20 52,22 53,22 53,20 52.2,20 52.2,21.5 52.05,21.5 52.05,20 52,20</polygon>": 0, // in the gap of a C
		"<circle>52.23,21.01 20</circle>": 1, "<circle>52.23,21.01 15</circle>": 0,
		strings.Replace(county, "PL1418", "PL14", 1): 1, strings.Replace(county, "PL1418", "PL141", 1): 0, strings.Replace(county, "PL", "DE", 1): 0,
	} {
		if d, err := read(signage.CAP, lesznowola, capMessage("a", "Actual", "Alert", "", capBlock("pl", "Wichura", area))); err != nil || len(d.Warnings) != want {
			t.Errorf("%s: %v, %v, want %d warnings", area, lines(d), err, want)
		}
	}
}

func TestALongDescriptionLeavesRoomForWhatToDo(t *testing.T) {
	texts := "<description>" + strings.Repeat("Wieje. ", 200) + "</description><instruction>Zostań w domu.</instruction><area>"
	d, err := read(signage.CAP, lesznowola, strings.Replace(examples[signage.CAP].body, "<area>", texts, 1))
	if err != nil || !strings.HasSuffix(d.Warnings[0].Text.PL, "Wieje… Zostań w domu.") {
		t.Errorf("got %v, %v, want a shortened description before the whole instruction", lines(d), err)
	}
}
