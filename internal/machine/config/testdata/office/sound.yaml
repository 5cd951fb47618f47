revision: 1
name: Urząd
status_address: https://queue.example.pl/t/
hours: {mon: 08:00-16:00}
departments:
  help: {name: Pomoc}
series: [A]
services:
  ask: {department: help, name: Zapytać, series: A, minutes: 5}
halls:
  main: {name: Hol, announce: twise, volume: 0, quiet_hours: 13:00-13:00}
  side: {name: Bok, announce: true, volume: 101, quiet_hours: noon}
desks:
  1: {department: help}
kiosks: {door: }
menu: [ask]
pronunciations:
  - {written: USC}
  - {said: u es ce}
  - {written: PESEL, sayd: pesel}
  - USC
