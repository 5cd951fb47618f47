revision: 7
name: {pl: Urząd, en: Urząd en, uk: Urząd uk}
zone: Europe/London
status_address: http://10.0.0.5/t/
front_office: help
hours:
  mon: 9:30-17:30
  tue: closed
  sun: 00:00-24:00
  closures:
    - {date: 2026-12-31, reason: Inwentaryzacja}
  special:
    - {date: 2026-12-19, hours: 08:00-12:00, reason: Sobota}
sites:
  west:
    name: {pl: Zachód, en: Zachód en, uk: Zachód uk}
    address: ul. Próbna 1, 00-001 Próbna
    phone: +48 22 000 00 00 wew. 4
    map: https://map.example/?q=1#z=17
    hours:
      mon: 10:00-18:00
      closures:
        - {date: 2026-12-30, reason: Remont}
      special:
        - {date: 2026-12-20, hours: 09:00-10:00, reason: Niedziela}
  east: {name: {pl: Wschód, en: Wschód en, uk: Wschód uk}}
departments:
  help:
    site: east
    name: {pl: Pomoc, en: Pomoc en, uk: Pomoc uk}
    short: {pl: P, en: P en, uk: P uk}
    floor: {pl: parter, en: parter en, uk: parter uk}
    room: 1A
    hours: {mon: 10-15}
    calls_before_missed: none
    helps: {pay: 20}
    can_help: [pay]
  pay:
    site: east
    name: Kasa
series: [A: 1-499, ZZ]
services:
  ask:
    department: help
    name: {pl: Zapytać, en: Zapytać en, uk: Zapytać uk}
    series: ZZ
    minutes: 5
    bring:
      - Dowód.
      - {pl: Pismo., en: Pismo. en, uk: Pismo. uk}
    quota: 20
    longest_wait: 30
    hours: {mon: 09:00-12:00}
    exceptions: [{from: 2026-12-07, to: 2026-12-18}, {from: 2026-12-14, hours: 9-14}]
    overnight: TRUE
    resting: true
    displaces: ask
    by_appointment: true
    pictogram: question
    keywords: {pl: pytanie, en: "question, help", uk: питання}
halls:
  one: {site: east, name: {pl: Jeden, en: Jeden en, uk: Jeden uk}, quiet_hours: 22:00-06:00}
  two: {site: west, name: {pl: Dwa, en: Dwa en, uk: Dwa uk}, announce: twice, volume: 60, quiet_hours: 13:00-12:00}
desks:
  12:
    department: help
    room: 012
    floor: {pl: parter, en: parter en, uk: parter uk}
    spoken: {pl: okienko dwanaście, en: window twelve, uk: вікно дванадцять}
    services: [ask]
    halls: [two]
    weights: {ask: 150}
  13: {id: desk-3, department: help}
kiosks:
  door: {site: east, also_for: [west], name: {pl: Drzwi, en: Drzwi en, uk: Drzwi uk}}
units:
  library:
    name: {pl: Biblioteka, en: Biblioteka en, uk: Biblioteka uk}
    colour: green
    crest: iVBORw0KGgoAAAANSUhEUgAAAAMAAAAEBAMAAAC5A5g0AAAAGFBMVEUZT5Beh7dHcaE5bqlGd65Ne61sl8eJrNF1fk+SAAAABnRSTlPn9oXq6/TbO4YLAAAAGElEQVR4nGJgZWAQF2BwM2BQVgAEAAD//wPvAObfFTO/AAAAAElFTkSuQmCC
    site: west
    hours:
      tue: 12:00-19:00
      closures:
        - {date: 2026-12-29, reason: Spis}
      special:
        - {date: 2026-12-28, hours: 10:00-12:00, reason: Kiermasz}
menu:
  - name: {pl: Inne, en: Inne en, uk: Inne uk}
    pictogram: other
    entries: [ask]
  - ask
appointments:
  mornings:
    services: [ask]
    desks: [12, desk-3]
    hours: {mon: 10-12}
    minutes: 10
    places: 2
    online: 1
    notice: none
    notice_days: 2
    horizon: 14
    walk_in: 40
    people: 3
    from: 2026-12-14
    before: {hours: {tue: 9-11}, minutes: 15}
  all-day: {services: [ask], minutes: 20, from: 2026-12-21, before: {minutes: 30}}
absences:
  - {desk: 13, from: 2026-12-28, to: 30.12.2026}
  - {desk: 12, from: 2026-12-21}
calendar:
  - {id: duty, version: 3, weekdays: [sat], nth: [2, last], services: [ask], open: 9-12, tickets: until 10, booking: from 10}
  - id: flood
    from: 2026-12-07
    to: further notice
    office: true
    units: [library]
    closed: true
    except: {sites: [west], departments: [pay], services: [ask]}
    hours: from 10
    keeps: [duty]
    withdraw_until: 2026-12-11
    sentence: {pl: Awaria, en: Awaria en, uk: Awaria uk}
  - {id: meeting, days: 12.12.2026, closed: 9-10, cancels: [duty]}
  - {id: short, days: 21 i 28.12.2026, sites: [west], except: {units: [library]}, hours: do 14, only_shorter: true}
  - {id: long, from: 1.12.2026, departments: [help], hours: {mon: 8-18}, beyond: true}
  - {id: move, days: 1-4.12.2026, departments: [help], except: {desks: [13]}, room: 07, floor: {pl: parter, en: parter en, uk: parter uk}}
  - {id: leave, days: 2026-12-14, desks: [12], away: true, stand_ins: [13]}
  - {id: block, days: 2026-12-15, desks: [12], away: 10-12, reason: Szkolenie, by_desk: true}
  - {id: short-staffed, from: 2026-12-16, to: 2026-12-18, departments: [help], no_new_bookings: 12-16}
  - {id: street, days: 2026-12-15, departments: [help], address: ul. Polna 7}
calendar_version: 4
priority: {pl: Seniorzy, en: Seniorzy en, uk: Seniorzy uk}
rules:
  tickets_before: 15
  tickets_end_before: 20
  weight_booked: 110
  weight_preferential: 120
  longest_wait: 31
  favoured_in_a_row: 3
  absent_pause: 4
  absent_pause_slow: 6
  calls_before_missed: 1
  undo_seconds: 20
  grace_minutes: 15
  order: strict
  early_minutes: 30
  limit_early: true
  late_minutes: none
  lock_minutes: 5
  assume_arrival: true
  phone_tickets: true
  no_come_back: true
  keep_names_months: 12
park_reasons:
  forms: {name: {pl: Po wniosek, en: For the form, uk: По заяву}}
break_reasons:
  training:
    name: {pl: Szkolenie, en: Training, uk: Навчання}
    work: true
  lunch: {name: Obiad}
roles:
  hostess:
    name: {pl: Hostessa, en: Hostess, uk: Адміністраторка}
    rights: [issue, cherry_pick]
people:
  jan:
    name: Jan Nowak
    last_day: 2027-03-31
    grants:
      - role: clerk
  anna:
    name: Anna Kowalska
    grants:
      - {role: clerk, departments: [help], books_everywhere: true}
      - role: hostess
      - {role: editor, units: [library], outages_everywhere: true}
      - role: manager
    serves: [ask]
    weights: {ask: 200}
pronunciations:
  - {written: USC, said: {pl: Urząd, en: Urząd en, uk: Urząd uk}}
colour: "#00843d"
crest: iVBORw0KGgoAAAANSUhEUgAAAAMAAAAEBAMAAAC5A5g0AAAAGFBMVEUZT5Beh7dHcaE5bqlGd65Ne61sl8eJrNF1fk+SAAAABnRSTlPn9oXq6/TbO4YLAAAAGElEQVR4nGJgZWAQF2BwM2BQVgAEAAD//wPvAObfFTO/AAAAAElFTkSuQmCC
privacy:
  controller: Wójt Gminy Próbna
  address: Rynek 2, 00-001 Próbna
  email: urzad@probna.example
  officer: Inspektor
  officer_email: iod@probna.example
  link: https://probna.example/rodo
  basis: {pl: Ustawa, en: Ustawa en, uk: Ustawa uk}
  recipients: {pl: Hosting, en: Hosting en, uk: Hosting uk}
  transfers: {pl: Kanada, en: Kanada en, uk: Kanada uk}
  authority: Organ
  surnames: true
