package source

import "okienko/office/signage"

// Presets returns the Polish public services, set for an area: each with its Name, Format, Address
// and Area. The area is given by its TERYT code and, for the nearest station of air quality, its
// coordinates. The caller adds ID, Unit and AlertFrom.
func Presets(area signage.Area) []signage.Origin {
	const imgw = "https://danepubliczne.imgw.pl/api/data/"
	const processed = " (dane przetworzone)" // IMGW's terms ask for it: texts are cut, and titles translated
	p, known := provinceOf(area)
	if !known {
		p.slug = "wszystkie"
	}
	air := signage.Area{Latitude: area.Latitude, Longitude: area.Longitude}
	if everywhere(air) {
		air.Code = p.town
	}
	return []signage.Origin{
		{Name: "IMGW-PIB" + processed, Format: signage.IMGWWarnings, Address: imgw + "warningsmeteo", Area: area},
		{Name: "IMGW-PIB, hydrologia" + processed, Format: signage.IMGWWarnings, Address: imgw + "warningshydro", Area: area},
		{Name: "Regionalny System Ostrzegania", Format: signage.RSO, Address: "https://komunikaty.tvp.pl/komunikatyxml/" + p.slug + "/ogolne/0?_format=xml", Area: area},
		{Name: "MeteoAlarm, IMGW-PIB", Format: signage.CAP, Address: "https://feeds.meteoalarm.org/api/v1/warnings/feeds-poland", Area: area},
		{Name: "IMGW-PIB", Format: signage.IMGWWeather, Address: imgw + "synop", Area: signage.Area{Code: p.town}},
		{Name: "GIOŚ", Format: signage.GIOSAir, Address: "https://api.gios.gov.pl/pjp-api/v1/rest" + stationsPath + "?size=500", Area: air},
	}
}
