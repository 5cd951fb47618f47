package sourceform

import (
	"cmp"
	"math"
	"net/url"
	"regexp"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"okienko/internal/text/phrase"
	"okienko/office/plan"
	"okienko/office/signage"
)

// This file reads the typed fields of a [Form] into a source, and validates it. A provider is a known
// service, such as one for weather, whose address follows from a town. A source's area is the place that
// its data is about: a code, coordinates, or both.

var (
	// areaCodePattern matches a code of TERYT, Poland's register of territorial units, such as "14",
	// "1418" or "1418032". It also matches the code of a river basin, which has an underscore.
	areaCodePattern = regexp.MustCompile(`^((\d\d){1,3}|\d{7}|\w+_\w+)$`)

	// pointPattern matches a latitude and a longitude, such as "52.08, 20.93" or "52,08°N 20,93°E".
	pointPattern = regexp.MustCompile(`^(-?\d+(?:[.,]\d+)?)[°N ]*(?:[,;] *| +)(-?\d+(?:[.,]\d+)?)[°E ]*$`)
)

// pointText formats an area's coordinates, or returns "" if it has none.
func pointText(a signage.Area) string {
	if a.Latitude == 0 && a.Longitude == 0 {
		return ""
	}
	return strconv.FormatFloat(a.Latitude, 'f', -1, 64) + ", " + strconv.FormatFloat(a.Longitude, 'f', -1, 64)
}

// parsePoint parses coordinates, such as "52.08, 20.93" or "52,08 20,93".
func parsePoint(text string) (latitude, longitude float64, ok bool) {
	if found := pointPattern.FindStringSubmatch(text); found != nil {
		latitude, _ = strconv.ParseFloat(strings.Replace(found[1], ",", ".", 1), 64)
		longitude, _ = strconv.ParseFloat(strings.Replace(found[2], ",", ".", 1), 64)
	}
	return latitude, longitude, latitude != 0 && math.Abs(latitude) <= 90 && math.Abs(longitude) <= 180
}

func (f Form) text(id string) string { return plan.Tidy(f.typed[id]) }

// defaults returns the values that empty fields stand for. With a provider (a known service, such
// as one for weather), they follow from the chosen town, as amended by any typed code and
// coordinates. Without a provider, the only default is the name, which is the address's host.
func (f Form) defaults() signage.Origin {
	if f.provider == noProvider {
		u, _ := url.Parse(webAddress(f.typed[addressID])) // webAddress returns only texts that parse
		return signage.Origin{Name: strings.TrimPrefix(u.Hostname(), "www.")}
	}

	town := f.town
	town.Area.Code = cmp.Or(f.text(codeID), town.Area.Code)
	if latitude, longitude, ok := parsePoint(f.text(pointID)); ok {
		town.Name = ""
		town.Area.Latitude = latitude
		town.Area.Longitude = longitude
	}
	return town.Sources()[f.provider]
}

// Save validates the form and returns the command that saves the source. If ok is false, the form
// shows its errors instead.
func (f *Form) Save() (c signage.SetSource, ok bool) {
	c.Origin, f.errors = f.read()
	for id := range f.errors {
		f.isUnfolded = f.isUnfolded || id != townID
	}
	return c, len(f.errors) == 0
}

// read returns the source as typed, and its validation errors.
func (f Form) read() (signage.Origin, fieldErrors) {
	o := f.Origin
	defaults := f.defaults()
	errs := fieldErrors{}
	o.Name = cmp.Or(f.text(nameID), defaults.Name)
	o.Address = webAddress(cmp.Or(f.text(addressID), defaults.Address))
	if o.Address != f.Address && !f.hasNewEncoding { // the encoding was chosen for another file
		o.Encoding = ""
	}
	o.Area = defaults.Area
	o.Area.Code = cmp.Or(f.text(codeID), o.Area.Code)

	for id, text := range map[string]string{nameID: o.Name, codeID: o.Area.Code} {
		if utf8.RuneCountInString(text) > signage.MaxCell {
			errs[id] = tooLongText(signage.MaxCell)
		}
	}

	switch {
	case o.Address == "":
		errs[addressID] = phrase.T("screens.wrong_address")
	case signage.IsHint(o.Address) && o.Address != f.Address: // the stored address is shown with a part hidden, and the user has edited that text
		errs[addressID] = phrase.T("place.link_partial")
	case utf8.RuneCountInString(o.Address) > signage.MaxLink:
		errs[addressID] = tooLongText(signage.MaxLink)
	}

	if f.provider != noProvider {
		f.checkArea(o, o.Address == defaults.Address, errs)
	}
	return o, errs
}

// checkArea adds the errors in the town, code and coordinates to errs. isPublic says whether the
// source uses the provider's own address, which needs an area. A source with a typed address needs
// one only if it raises alerts.
func (f Form) checkArea(o signage.Origin, isPublic bool, errs fieldErrors) {
	givesWarnings := o.Format.Feeds(signage.Warnings)
	lacksCode := givesWarnings && o.Area.Code == ""
	lacksPoint := o.Format == signage.METForecast && o.Area.Latitude == 0
	lacksArea := o.Area == signage.Area{} || lacksCode || lacksPoint

	// An AlertFrom other than Advice means that the source's warnings raise alerts. Without an area, a
	// storm anywhere in the country would raise one. Sources in the format CAP are exempt.
	alertsNeedArea := o.AlertFrom != signage.Advice && o.Format != signage.CAP

	// A name is typed but no town is chosen, and the other fields give no new area either.
	isTownUndecided := f.text(townID) != "" && f.town.Name == "" && (lacksArea || o.Area == f.Area)

	if _, _, ok := parsePoint(f.text(pointID)); !ok && f.text(pointID) != "" {
		errs[pointID] = phrase.T("screens.wrong_point")
	}
	switch {
	case isTownUndecided, lacksArea && (isPublic || alertsNeedArea):
		errs[townID] = phrase.T("feeds.wrong_place")
	case givesWarnings && isPublic && !areaCodePattern.MatchString(o.Area.Code):
		errs[codeID] = phrase.T("screens.wrong_teryt")
	}
}

func tooLongText(maxLength int) phrase.Text {
	return phrase.T("screens.too_long", "Most", strconv.Itoa(maxLength))
}

// webAddress completes a pasted address: "example.org/a" and "webcal://example.org/a" both become
// "https://example.org/a". It returns "" if the result is not a valid HTTP or HTTPS address.
func webAddress(text string) string {
	text = plan.Tidy(text)
	scheme, rest, has := strings.Cut(text, "://")
	scheme = strings.ToLower(scheme)
	if !has {
		scheme = "https"
		rest = text
	} else if scheme == "webcal" {
		scheme = "https"
	}

	text = scheme + "://" + rest
	u, err := url.Parse(text)
	isWeb := scheme == "http" || scheme == "https"
	if err != nil || u.Host == "" || !isWeb || strings.ContainsFunc(text, unicode.IsSpace) {
		return ""
	}
	return text
}
