package search

import (
	"strings"
	"testing"
)

func TestOrdinaryWordsFindTheirService(t *testing.T) {
	services := []string{
		"Dowód osobisty; Identity card; Посвідчення особи", "Odebrać dowód osobisty", "Odebrać pismo", "Meldunek; Register your address",
		"Zawrzeć małżeństwo", "Odpis aktu urodzenia", "Zgłosić urodzenie dziecka", "Zgłosić zgon", "Podatek od nieruchomości", "Opłata za śmieci",
		"Zarejestrować pojazd", "Odebrać prawo jazdy", "Numer domu; Номер будинку", "Załatwić Kartę Dużej Rodziny; KDR, zniżki",
	}
	for typed, want := range map[string]string{
		"ślub":                    "Zawrzeć małżeństwo",
		"chcę wziąć SLUB cywilny": "Zawrzeć małżeństwo",
		"wedding":                 "Zawrzeć małżeństwo",
		"zameldowanie":            "Meldunek",
		"прописка":                "Meldunek",
		"dowodu":                  "Dowód osobisty|Odebrać dowód osobisty",
		"dow":                     "Dowód osobisty|Odebrać dowód osobisty",
		"odbiór dowodu":           "Odebrać dowód osobisty",
		"odpis aktu urodzenia":    "Odpis aktu urodzenia",
		"dziecko":                 "Zgłosić urodzenie dziecka",
		"podatku":                 "Podatek od nieruchomości",
		"odpady":                  "Opłata za śmieci",
		"rejestracja samochodu":   "Zarejestrować pojazd",
		"prawko":                  "Odebrać prawo jazdy",
		"будинок":                 "Numer domu",
		"karta dużej rodziny":     "Załatwić Kartę Dużej Rodziny",
		"zniżka":                  "Załatwić Kartę Dużej Rodziny",
		"zgłosić":                 "Zgłosić urodzenie dziecka|Zgłosić zgon",
		"odebrać paszport":        "",
		"na":                      "",
		"<b>zzz":                  "",
	} {
		q, top := Parse(typed), 1
		var found []string
		for _, s := range services {
			name, _, _ := strings.Cut(s, ";")
			if score := q.Score(s); score > top {
				top, found = score, []string{name}
			} else if score == top {
				found = append(found, name)
			}
		}
		if got := strings.Join(found, "|"); got != want {
			t.Errorf("%q finds %q, want %q", typed, got, want)
		}
	}
}
