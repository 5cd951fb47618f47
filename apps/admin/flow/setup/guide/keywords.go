package guide

import "okienko/office/plan"

// presetKeywords holds further words by which residents search for the services of the presets, by
// service ID.
var presetKeywords = map[string]plan.Names{
	"file-letter":         translated("skarga, petycja, odwołanie, dziennik podawczy", "complaint, petition, appeal", "скарга, петиція, оскарження"),
	"ask":                 translated("informacja, pytanie, pomoc", "information, question, help", "інформація, питання, допомога"),
	"identity-card":       translated("zgubiony, kradzież, nieważny, zastrzec", "lost, stolen, expired", "втрачений, крадіжка"),
	"residence":           translated("adres, mieszkanie, czasowy, stały", "address, flat, temporary, permanent", "адреса, житло, тимчасова"),
	"pesel":               translated("cudzoziemiec, obcokrajowiec, UKR", "foreigner, refugee", "іноземець, біженець"),
	"certificates":        translated("USC, skrócony, zupełny, wielojęzyczny", "copy, extract", "витяг, копія"),
	"birth":               translated("USC, ojcostwo, imię", "paternity, child", "батьківство, ім’я"),
	"death":               translated("USC, cmentarz, pochówek", "burial, cemetery", "кладовище"),
	"property-tax":        translated("dom, mieszkanie, rolny, leśny, IN-1", "house, flat, land", "будинок, квартира, земля"),
	"waste-fee":           translated("deklaracja, wywóz, pojemnik, kompostownik", "declaration, bin, recycling", "декларація, контейнер"),
	"dividing-land":       translated("geodeta, granica, rozgraniczenie", "surveyor, boundary", "геодезист, межа"),
	"house-number":        translated("porządkowy, adres, tabliczka", "address, plate", "адреса, табличка"),
	"trees":               translated("krzew, usunięcie, ściąć", "shrub, cut, remove", "кущ, зрубати"),
	"building-conditions": translated("WZ, wuzetka, dom", "house, planning permission", "будинок"),
	"driveway":            translated("wjazd, pas drogowy, chodnik", "road, access, pavement", "в’їзд, дорога, тротуар"),
	"register-business":   translated("CEIDG, działalność, zawiesić", "company, self-employed", "підприємець, бізнес"),
	"register-vehicle":    translated("tablice, rejestracja, dowód rejestracyjny, zakup", "registration, import", "номери, техпаспорт"),
	"sold-vehicle":        translated("zbycie, sprzedałem, darowizna", "sold, gift", "продав, дарування"),
	"new-licence":         translated("PKK, profil kandydata, międzynarodowe, wymiana", "exchange, international", "обмін, міжнародне"),
	"building-permit":     translated("dom, rozbiórka, projekt, dziennik", "house, demolition", "будинок, знесення"),
	"land-register":       translated("wyrys, mapa, ewidencja, działka", "map, plot", "мапа, ділянка"),
}
