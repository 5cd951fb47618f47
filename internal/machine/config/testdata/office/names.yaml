revision: 1
name: Urząd
status_address: https://queue.example.pl/t/
hours: {mon: 08:00-16:00}
sites: {east: {name: Wschód}, west: {name: Zachód}}
departments:
  help: {name: Pomoc, site: wets}
  help: {name: Pomoc, site: east}
  tax: {name: Podatki, site: east}
series: [A, A]
services:
  ask: {department: taxes, name: Zapytać, series: B, minutes: 5}
  ask: {department: tax, name: Zapytać, series: a, minutes: 5}
halls:
  main: {name: Hol, site: north}
desks:
  1: {department: tex, services: [aks], halls: [man]}
kiosks: {door: {site: eats}}
menu:
  - askk
  - {name: {pl: Inne}, entries: [pay, {name: Pusto, entries: []}, {entries: [ask]}]}
  - ask
