Referat;Sprawa;Minuty
Pomoc;Zapytaæ;5
