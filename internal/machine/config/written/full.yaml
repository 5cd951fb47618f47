# The office file. docs/reference/office-file.md explains every key.
# A change takes effect when the revision is higher.

revision: 7
name: {pl: Urząd, en: Urząd en, uk: Urząd uk}
zone: Europe/London
status_address: http://10.0.0.5/t/
front_office: help

# A day that is not here is closed. Polish public holidays are known.
hours:
  mon: 09:30-17:30
  sun: 00:00-24:00
  closures:
    - {date: 2026-12-31, reason: Inwentaryzacja}
  special:
    - {date: 2026-12-19, hours: '08:00-12:00', reason: Sobota}

# The buildings.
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
        - {date: 2026-12-20, hours: '09:00-10:00', reason: Niedziela}
  east: {name: {pl: Wschód, en: Wschód en, uk: Wschód uk}}

# Who serves.
departments:
  help:
    name: {pl: Pomoc, en: Pomoc en, uk: Pomoc uk}
    short: {pl: P, en: P en, uk: P uk}
    site: east
    floor: {pl: parter, en: parter en, uk: parter uk}
    room: 1A
    hours:
      mon: 10:00-15:00
    calls_before_missed: none
    helps: {pay: 20}
    can_help: [pay]
  pay:
    name: Kasa
    site: east

# The letters on the tickets, with their numbers.
series:
  A: 1-499
  ZZ: 1-999

# What residents come for.
services:
  ask:
    department: help
    name: {pl: Zapytać, en: Zapytać en, uk: Zapytać uk}
    pictogram: question
    series: ZZ
    minutes: 5
    bring:
      - Dowód.
      - {pl: Pismo., en: Pismo. en, uk: Pismo. uk}
    quota: 20
    longest_wait: 30
    hours:
      mon: 09:00-12:00
    exceptions:
      - {from: 2026-12-07, to: 2026-12-18}
      - {from: 2026-12-14, to: 2026-12-14, hours: '09:00-14:00'}
    by_appointment: true
    overnight: true
    resting: true
    keywords: {pl: pytanie, en: 'question, help', uk: питання}
    displaces: ask

# Where people wait and see the calls.
halls:
  one: {name: {pl: Jeden, en: Jeden en, uk: Jeden uk}, site: east, quiet_hours: '22:00-06:00'}
  two: {name: {pl: Dwa, en: Dwa en, uk: Dwa uk}, site: west, announce: twice, volume: 60, quiet_hours: '13:00-12:00'}

# A desk serves all of its department, and calls into all halls of its building, unless it says otherwise.
desks:
  12:
    department: help
    room: "012"
    floor: {pl: parter, en: parter en, uk: parter uk}
    spoken: {pl: okienko dwanaście, en: window twelve, uk: вікно дванадцять}
    halls: [two]
    weights: {ask: 150}
  13: {id: desk-3, department: help}

# Where tickets are given.
kiosks:
  door: {name: {pl: Drzwi, en: Drzwi en, uk: Drzwi uk}, site: east, also_for: [west]}

# Institutions with information screens and editors of their own.
units:
  library:
    name: {pl: Biblioteka, en: Biblioteka en, uk: Biblioteka uk}
    colour: green
    site: west
    hours:
      tue: 12:00-19:00
      closures:
        - {date: 2026-12-29, reason: Spis}
      special:
        - {date: 2026-12-28, hours: '10:00-12:00', reason: Kiermasz}
    crest: |
      iVBORw0KGgoAAAANSUhEUgAAAAMAAAAEBAMAAAC5A5g0AAAAGFBMVEUZT5Beh7dHcaE5bqlGd65Ne61sl8eJrNF1fk+SAAAABnRSTlPn9oXq6/
      TbO4YLAAAAGElEQVR4nGJgZWAQF2BwM2BQVgAEAAD//wPvAObfFTO/AAAAAElFTkSuQmCC

# Names that the voice reads wrongly, spelled as they sound.
pronunciations:
  - {written: USC, said: {pl: Urząd, en: Urząd en, uk: Urząd uk}}

# The tiles of the kiosk: at most seven on a page.
menu:
  - name: {pl: Inne, en: Inne en, uk: Inne uk}
    pictogram: other
    entries: [ask]
  - ask

# What can be booked, when, and at which desks.
appointments:
  mornings:
    services: [ask]
    desks: [12, 13]
    hours:
      mon: 10:00-12:00
    minutes: 10
    places: 2
    online: 1
    notice: none
    notice_days: 2
    horizon: 14
    walk_in: 40
    people: 3
    from: 2026-12-14
    before: {hours: {tue: '09:00-11:00'}, minutes: 15}
  all-day:
    services: [ask]
    minutes: 20
    from: 2026-12-21
    before: {minutes: 30}

# Days on which nobody is expected at a desk.
absences:
  - {desk: 13, from: 2026-12-28, to: 2026-12-30}
  - {desk: 12, from: 2026-12-21, to: 2026-12-21}

# Days off, other hours and the like. A new entry needs no id and no version.
calendar:
  - weekdays: [sat]
    nth: [2, last]
    services: [ask]
    open: 09:00-12:00
    tickets: 00:00-10:00
    booking: 10:00-24:00
    id: duty
    version: 3
  - from: 2026-12-07
    to: further notice
    office: true
    units: [library]
    closed: true
    except: {sites: [west], departments: [pay], services: [ask]}
    hours: from 10:00
    keeps: [duty]
    withdraw_until: 2026-12-11
    sentence: {pl: Awaria, en: Awaria en, uk: Awaria uk}
    id: flood
  - {days: 2026-12-12, closed: '09:00-10:00', cancels: [duty], id: meeting}
  - days: 21.12.2026, 28.12.2026
    sites: [west]
    except: {units: [library]}
    hours: until 14:00
    only_shorter: true
    id: short
  - {from: 2026-12-01, departments: [help], hours: {mon: '08:00-18:00'}, beyond: true, id: long}
  - from: 2026-12-01
    to: 2026-12-04
    departments: [help]
    except: {desks: [13]}
    room: "07"
    floor: {pl: parter, en: parter en, uk: parter uk}
    id: move
  - {days: 2026-12-14, desks: [12], away: true, stand_ins: [13], id: leave}
  - {days: 2026-12-15, desks: [12], away: '10:00-12:00', reason: Szkolenie, by_desk: true, id: block}
  - {from: 2026-12-16, to: 2026-12-18, departments: [help], no_new_bookings: '12:00-16:00', id: short-staffed}
  - {days: 2026-12-15, departments: [help], address: ul. Polna 7, id: street}

# Leave this as it is: it tells which entries were made after this file.
calendar_version: 4

# Who is served first, as residents read it.
priority: {pl: Seniorzy, en: Seniorzy en, uk: Seniorzy uk}

# Only what is not usual.
rules:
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
  tickets_before: 15
  tickets_end_before: 20
  no_come_back: true
  keep_names_months: 12

# Why somebody is put aside.
park_reasons:
  forms: {name: {pl: Po wniosek, en: For the form, uk: По заяву}}

# Why a desk calls nobody for a while.
break_reasons:
  training: {name: {pl: Szkolenie, en: Training, uk: Навчання}, work: true}
  lunch: {name: Obiad}

# Rights under a name, besides the roles that every office has.
roles:
  hostess:
    name: {pl: Hostessa, en: Hostess, uk: Адміністраторка}
    rights: [issue, cherry_pick]

# Who works here. PINs are never written down.
people:
  jan:
    name: Jan Nowak
    last_day: 2027-03-31
    grants:
      - {role: clerk}
  anna:
    name: Anna Kowalska
    grants:
      - {role: clerk, departments: [help], books_everywhere: true}
      - {role: hostess}
      - {role: editor, units: [library], outages_everywhere: true}
      - {role: manager}
    serves: [ask]
    weights: {ask: 200}

# The office's part of the privacy notice on the web pages.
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

# The town's colour. Shades are derived from it.
colour: '#00843d'

# A small PNG in base64. The manager's window makes it from any picture.
crest: |
  iVBORw0KGgoAAAANSUhEUgAAAAMAAAAEBAMAAAC5A5g0AAAAGFBMVEUZT5Beh7dHcaE5bqlGd65Ne61sl8eJrNF1fk+SAAAABnRSTlPn9oXq6/
  TbO4YLAAAAGElEQVR4nGJgZWAQF2BwM2BQVgAEAAD//wPvAObfFTO/AAAAAElFTkSuQmCC
