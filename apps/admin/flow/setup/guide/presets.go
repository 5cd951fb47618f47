package guide

import "okienko/office/plan"

// preset is a template of departments and services for one kind of office.
type preset struct {
	id          string // its name in the catalogue, after "setup.preset."
	departments []presetDepartment
}

// presetDepartment is a department with its services, which share the letter of a series.
type presetDepartment struct {
	id, letter string
	name       plan.Names
	short      plan.Names // if the name is long
	services   []presetService
}

// presetService is a service in a preset. The common ones go on the kiosk's first page.
type presetService struct {
	id        string
	pictogram string
	name      plan.Names
	minutes   int
	isCommon  bool
}

// translated returns a name in Polish, English and Ukrainian.
func translated(pl, en, uk string) plan.Names { return plan.Names{PL: pl, EN: en, UK: uk} }

// frontOffice is the department that the presets have in common.
var frontOffice = presetDepartment{
	id: "front-office", letter: "A", name: translated("Kancelaria", "Front office", "Канцелярія"),
	services: []presetService{
		{"file-letter", "hand-in", translated("Złożyć pismo", "Hand in a letter", "Подати лист або заяву"), 5, true},
		{"ask", "question", translated("Zapytać o sprawę", "Ask about a matter", "Запитати про справу"), 5, false},
	},
}

// presets lists the kinds of office that the guide offers. The first is the default, and the last
// is empty. A service's values are its ID, pictogram, name, minutes, and whether it is common.
var presets = []preset{
	{"town_hall", []presetDepartment{
		frontOffice,
		{
			id: "citizens", letter: "B", name: translated("Sprawy obywatelskie", "Citizens’ affairs", "Справи громадян"),
			services: []presetService{
				{"identity-card", "identity-card", translated("Dowód osobisty", "Identity card", "Посвідчення особи"), 12, true},
				{"residence", "residence", translated("Meldunek", "Register your address", "Реєстрація місця проживання"), 15, true},
				{"pesel", "personal-number", translated("Numer PESEL", "PESEL number", "Номер PESEL"), 15, false},
			},
		},
		{
			id: "registry", letter: "C", name: translated("Urząd Stanu Cywilnego", "Civil Registry Office", "Відділ реєстрації актів цивільного стану"),
			short: translated("Stan cywilny", "Civil registry", "Цивільний стан"),
			services: []presetService{
				{"certificates", "certificate", translated("Odpis aktu urodzenia, małżeństwa, zgonu", "Birth, marriage or death certificate",
					"Свідоцтво про народження, шлюб, смерть"), 12, true},
				{"birth", "birth", translated("Zgłosić urodzenie dziecka", "Register a birth", "Зареєструвати народження дитини"), 20, false},
				{"death", "death", translated("Zgłosić zgon", "Register a death", "Зареєструвати смерть"), 25, false},
			},
		},
		{
			id: "taxes", letter: "D", name: translated("Podatki i opłaty", "Taxes and fees", "Податки і збори"),
			services: []presetService{
				{"property-tax", "property-tax", translated("Podatek od nieruchomości", "Property tax", "Податок на нерухомість"), 12, true},
				{"waste-fee", "waste", translated("Opłata za śmieci", "Waste collection fee", "Плата за вивезення сміття"), 10, true},
			},
		},
		{
			id: "land", letter: "E", name: translated("Geodezja i nieruchomości", "Land survey and real estate", "Геодезія та нерухомість"),
			short: translated("Geodezja", "Land survey", "Геодезія"),
			services: []presetService{
				{"dividing-land", "land", translated("Podział działki", "Divide a plot of land", "Поділ земельної ділянки"), 20, false},
				{"house-number", "house-number", translated("Numer domu", "House number", "Номер будинку"), 10, false},
			},
		},
		{
			id: "planning", letter: "F", name: translated("Budowa i planowanie", "Building and planning", "Будівництво та планування"),
			short: translated("Budowa", "Building", "Будівництво"),
			services: []presetService{
				{"building-conditions", "construction", translated("Warunki zabudowy", "Decision on building conditions", "Умови забудови"), 20, false},
			},
		},
		{
			id: "environment", letter: "G", name: translated("Ochrona środowiska", "Environment", "Охорона довкілля"),
			short: translated("Środowisko", "Environment", "Довкілля"),
			services: []presetService{
				{"trees", "tree", translated("Wycinka drzew", "Fell a tree", "Вирубка дерев"), 12, false},
			},
		},
		{
			id: "roads", letter: "H", name: translated("Drogi i inwestycje", "Roads and public works", "Дороги та інвестиції"),
			short: translated("Drogi", "Roads", "Дороги"),
			services: []presetService{
				{"driveway", "road", translated("Zjazd z drogi gminnej", "Driveway permit", "Дозвіл на з’їзд із дороги"), 15, false},
			},
		},
		{
			id: "business", letter: "J", name: translated("Działalność gospodarcza", "Business", "Підприємництво"),
			services: []presetService{
				{"register-business", "business", translated("Założyć lub zmienić firmę", "Register or change a business", "Відкрити або змінити фірму"), 20, false},
			},
		},
	}},
	{"county", []presetDepartment{
		frontOffice,
		{
			id: "vehicles", letter: "B", name: translated("Rejestracja pojazdów", "Vehicle registration", "Реєстрація транспорту"),
			short: translated("Pojazdy", "Vehicles", "Транспорт"),
			services: []presetService{
				{"register-vehicle", "car", translated("Zarejestrować pojazd", "Register a vehicle", "Зареєструвати транспорт"), 20, true},
				{"sold-vehicle", "car-sale", translated("Zgłosić sprzedaż pojazdu", "Report the sale of a vehicle", "Повідомити про продаж транспорту"), 8, true},
			},
		},
		{
			id: "licences", letter: "C", name: translated("Prawa jazdy", "Driving licences", "Посвідчення водія"),
			services: []presetService{
				{"new-licence", "driving-licence", translated("Złożyć wniosek o prawo jazdy", "Apply for a driving licence", "Подати заяву на посвідчення водія"), 12, true},
				{"collect-licence", "collect", translated("Odebrać prawo jazdy", "Collect a driving licence", "Отримати посвідчення водія"), 5, true},
			},
		},
		{
			id: "building", letter: "D", name: translated("Budownictwo", "Building", "Будівництво"),
			services: []presetService{
				{"building-permit", "construction", translated("Pozwolenie na budowę", "Building permit", "Дозвіл на будівництво"), 20, true},
			},
		},
		{
			id: "land", letter: "E", name: translated("Geodezja", "Land survey", "Геодезія"),
			services: []presetService{
				{"land-register", "land", translated("Wypis z rejestru gruntów", "Extract from the land register", "Витяг із земельного реєстру"), 12, true},
			},
		},
	}},
	{"own", nil},
}
