
# The institutions that have information screens. Add this to office.yaml once every
# computer is upgraded. Their hours are INVENTED.
units:
  rok:
    name: {pl: Urząd Gminy (przykład), en: Town hall (example), uk: Адміністрація (приклад)}
  gops:
    name: {pl: GOPS (przykład), en: Social Care (example), uk: Соцдопомога (приклад)}
    colour: teal
    hours: {mon: "09:00-17:00", tue: "08:00-16:00", wed: "08:00-16:00", thu: "08:00-16:00", fri: "08:00-15:00"}
  cs:
    name: {pl: Centrum Sportu (przykład), en: Sports Centre (example), uk: Спортцентр (приклад)}
    colour: green
    hours:
      mon: "07:00-22:00"
      tue: "07:00-22:00"
      wed: "07:00-22:00"
      thu: "07:00-22:00"
      fri: "07:00-22:00"
      sat: "09:00-20:00"
      sun: "09:00-20:00"
  gok:
    name: {pl: GOK (przykład), en: Culture Centre (example), uk: Центр культури (приклад)}
    colour: purple
    hours: {tue: "12:00-20:00", wed: "12:00-20:00", thu: "12:00-20:00", fri: "12:00-20:00", sat: "10:00-18:00"}
