# A key too many everywhere shows all that are allowed.
quux: 1
revision: 1
name: {pl: Urząd, quux: 1}
status_address: https://queue.example.pl/t/
hours: {mon: 08:00-16:00, quux: 1, closures: [{date: 2026-12-31, quux: 1}], special: [{date: 2026-12-30, hours: 08:00-12:00, quux: 1}]}
sites:
  main: {name: Urząd, quux: 1}
departments:
  help: {name: Pomoc, quux: 1}
series: [A]
services:
  ask: {department: help, name: Zapytać, series: A, minutes: 5, quux: 1}
halls:
  main: {name: Hol, quux: 1}
desks:
  1: {department: help, quux: 1}
kiosks:
  door: {quux: 1}
menu: [{name: Inne, entries: [ask], quux: 1}]
rules: {quux: 1}
park_reasons: {copy: {name: Ksero, quux: 1}}
break_reasons: {lunch: {name: Obiad, quux: 1}}
roles: {guide: {name: Hostessa, rights: [issue], quux: 1}}
people: {anna: {name: Anna, grants: [{role: manager, quux: 1}], quux: 1}}
appointments: {all: {services: [ask], hours: {mon: 8-12}, minutes: 10, quux: 1}}
absences: [{desk: 1, from: 2026-12-28, quux: 1}]
calendar: [{days: 2026-12-28, closed: true, except: {quux: 1}, quux: 1}]
