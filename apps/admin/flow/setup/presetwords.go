package setup

import "okienko/office/plan"

// presetKeywords are the words by which residents look for the services of the presets, by matter.
var presetKeywords = map[string]plan.Names{
	"file-letter":         n("skarga, petycja, odwołanie, dziennik podawczy", "complaint, petition, appeal", "скарга, петиція, оскарження"),
	"ask":                 n("informacja, pytanie, pomoc", "information, question, help", "інформація, питання, допомога"),
	"identity-card":       n("zgubiony, kradzież, nieważny, zastrzec", "lost, stolen, expired", "втрачений, крадіжка"),
	"residence":           n("adres, mieszkanie, czasowy, stały", "address, flat, temporary, permanent", "адреса, житло, тимчасова"),
	"pesel":               n("cudzoziemiec, obcokrajowiec, UKR", "foreigner, refugee", "іноземець, біженець"),
	"certificates":        n("USC, skrócony, zupełny, wielojęzyczny", "copy, extract", "витяг, копія"),
	"birth":               n("USC, ojcostwo, imię", "paternity, child", "батьківство, ім’я"),
	"death":               n("USC, cmentarz, pochówek", "burial, cemetery", "кладовище"),
	"property-tax":        n("dom, mieszkanie, rolny, leśny, IN-1", "house, flat, land", "будинок, квартира, земля"),
	"waste-fee":           n("deklaracja, wywóz, pojemnik, kompostownik", "declaration, bin, recycling", "декларація, контейнер"),
	"dividing-land":       n("geodeta, granica, rozgraniczenie", "surveyor, boundary", "геодезист, межа"),
	"house-number":        n("porządkowy, adres, tabliczka", "address, plate", "адреса, табличка"),
	"trees":               n("krzew, usunięcie, ściąć", "shrub, cut, remove", "кущ, зрубати"),
	"building-conditions": n("WZ, wuzetka, dom", "house, planning permission", "будинок"),
	"driveway":            n("wjazd, pas drogowy, chodnik", "road, access, pavement", "в’їзд, дорога, тротуар"),
	"register-business":   n("CEIDG, działalność, zawiesić", "company, self-employed", "підприємець, бізнес"),
	"register-vehicle":    n("tablice, rejestracja, dowód rejestracyjny, zakup", "registration, import", "номери, техпаспорт"),
	"sold-vehicle":        n("zbycie, sprzedałem, darowizna", "sold, gift", "продав, дарування"),
	"new-licence":         n("PKK, profil kandydata, międzynarodowe, wymiana", "exchange, international", "обмін, міжнародне"),
	"building-permit":     n("dom, rozbiórka, projekt, dziennik", "house, demolition", "будинок, знесення"),
	"land-register":       n("wyrys, mapa, ewidencja, działka", "map, plot", "мапа, ділянка"),
}
