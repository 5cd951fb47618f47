package source

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"okienko/office/signage"
)

// IMGW, Poland's institute of meteorology and water management, publishes weather warnings by
// county and hydrological warnings by river basin.

// imgwWarning is a row of IMGW's list warningsmeteo or warningshydro. The two name their fields
// differently.
type imgwWarning struct {
	Published scalar `json:"opublikowano"`
	Office    scalar `json:"biuro"`

	ID       scalar   `json:"id"`
	Event    scalar   `json:"nazwa_zdarzenia"`
	Level    scalar   `json:"stopien"`
	From     scalar   `json:"obowiazuje_od"`
	Until    scalar   `json:"obowiazuje_do"`
	Text     scalar   `json:"tresc"`
	Counties []scalar `json:"teryt"`

	Number     scalar `json:"numer"`
	HydroEvent scalar `json:"zdarzenie"`
	HydroLevel scalar `json:"stopień"`
	HydroFrom  scalar `json:"data_od"`
	HydroUntil scalar `json:"data_do"`
	HydroText  scalar `json:"przebieg"`
	Basins     []struct {
		Province scalar   `json:"wojewodztwo"`
		Name     scalar   `json:"opis"`
		Codes    []scalar `json:"kod_zlewni"`
	} `json:"obszary"`
}

// isNoWarningsMessage recognises the object that IMGW sends, with status 404, in place of an empty list.
func isNoWarningsMessage(text string) bool {
	var response struct {
		Message string `json:"Message"`
	}
	if fromJSON(text, &response) != nil {
		return false
	}
	message := strings.ToLower(response.Message)
	return strings.HasPrefix(message, "no products were found") || strings.HasPrefix(message, "brak ostrzeżeń")
}

// readIMGWWarnings returns the warnings for an area, whose code is from TERYT or, if it contains an
// underscore, a river basin's.
func readIMGWWarnings(text string, area signage.Area) (warnings []signage.Warning, err error) {
	if _, known := provinceOf(area); !known && !isEverywhere(area) && !strings.Contains(area.Code, "_") {
		return nil, errNoTERYT
	}
	if isNoWarningsMessage(text) {
		return nil, nil
	}

	var rows []imgwWarning
	if err := fromJSON(text, &rows); err != nil {
		return nil, err
	}
	if rows == nil {
		return nil, errors.New("the answer is not a list of IMGW's warnings")
	}

	for i, row := range rows {
		if row.Event+row.HydroEvent == "" || row.Counties == nil && row.Basins == nil {
			return nil, fmt.Errorf("row %d of the answer is not a warning of IMGW: it lacks the event or the area", i+1)
		}

		inCounty := slices.ContainsFunc(row.Counties, func(c scalar) bool { return terytOverlap(fmt.Sprintf("%04s", c), teryt(area.Code)) })
		if basins := row.basinsIn(area); isEverywhere(area) || inCounty || len(basins) > 0 {
			w, err := row.warning(basins)
			if err != nil {
				return nil, err
			}
			warnings = append(warnings, w)
		}
	}
	return warnings, nil
}

// basinsIn names the river basins in an area's province, or the one whose code the area has.
func (r imgwWarning) basinsIn(area signage.Area) (names []string) {
	p, _ := provinceOf(area)
	for _, b := range r.Basins {
		if isEverywhere(area) || p.is(b.Province.String()) || slices.Contains(b.Codes, scalar(area.Code)) {
			names = append(names, b.Name.String())
		}
	}
	slices.Sort(names)
	return names
}

func (r imgwWarning) warning(basins []string) (w signage.Warning, err error) {
	event := cmp.Or(r.Event, r.HydroEvent).String()
	until := cmp.Or(r.Until, r.HydroUntil).String()
	w = signage.Warning{
		ID:     cmp.Or(r.ID, r.Number+r.Office).String(),
		Title:  imgwEvents[slug(event)],
		Text:   signage.Text{PL: joinSentences(cmp.Or(r.Text, r.HydroText).String(), strings.Join(basins, "; "))},
		Level:  signage.Yellow,
		From:   firstTime(poland(), r.From, r.HydroFrom, r.Published),
		Issuer: "IMGW-PIB",
	}

	w.Title.PL = event
	if level, err := strconv.Atoi(cmp.Or(r.Level, r.HydroLevel).String()); err == nil {
		w.Level = min(max(signage.Level(level), signage.Advice), signage.Red) // a drought is -1
	}
	w.Until, err = endTime(until, poland())
	return w, err
}

// imgwEvents translates IMGW's usual events, which it names only in Polish.
var imgwEvents = map[string]signage.Text{
	"burze":                      {EN: "Thunderstorms", UK: "Грози"},
	"burzezgradem":               {EN: "Thunderstorms with hail", UK: "Грози з градом"},
	"gestamgla":                  {EN: "Dense fog", UK: "Густий туман"},
	"intensywneopadydeszczu":     {EN: "Heavy rain", UK: "Сильний дощ"},
	"intensywneopadysniegu":      {EN: "Heavy snow", UK: "Сильний снігопад"},
	"oblodzenie":                 {EN: "Icy roads", UK: "Ожеледиця"},
	"opadymarznace":              {EN: "Freezing rain", UK: "Крижаний дощ"},
	"opadysniegu":                {EN: "Snow", UK: "Снігопад"},
	"przymrozki":                 {EN: "Ground frost", UK: "Заморозки"},
	"roztopy":                    {EN: "Thaw", UK: "Відлига"},
	"silnydeszczzburzami":        {EN: "Heavy rain with thunderstorms", UK: "Сильний дощ із грозами"},
	"silnymroz":                  {EN: "Severe frost", UK: "Сильний мороз"},
	"silnywiatr":                 {EN: "Strong wind", UK: "Сильний вітер"},
	"upal":                       {EN: "Heat", UK: "Спека"},
	"zawiejezamieciesniezne":     {EN: "Blizzards", UK: "Хуртовини"},
	"suszahydrologiczna":         {EN: "Drought: low rivers", UK: "Посуха: маловоддя"},
	"gwaltownewzrostystanowwody": {EN: "Rapidly rising water", UK: "Різкий підйом рівня води"},
	"wezbraniezprzekroczeniemstanowostrzegawczych": {EN: "Rivers above warning levels", UK: "Вода вище попереджувального рівня"},
	"wezbraniezprzekroczeniemstanowalarmowych":     {EN: "Rivers above alarm levels", UK: "Вода вище небезпечного рівня"},
}
