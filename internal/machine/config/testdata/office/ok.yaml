# The shortest office that works.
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
  main: {name: Hol}
desks:
  1: {department: help}
kiosks: {door: }
menu: [ask]
