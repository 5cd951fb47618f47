revision: 1
name: Urząd
status_address: https://queue.example.pl/t/
hours:
  mon: 08:00-16:00
  closures:
    - {date: 24.12, reason: Wigilia}
    - {date: 2026-02-30}
    - reason: Remont
    - 2026-12-31
    - {date: 2026-12-31}
    - {date: 2026-12-31, hours: 08:00-12:00}
  special:
    - {date: 2026-12-19, hours: closed}
    - {date: 2026-12-20}
    - {date: 2026-12-21, hours: 08:00-12:00}
    - {date: 2026-12-21, hours: 08:00-13:00}
departments:
  help: {name: Pomoc}
series: [A]
services:
  ask: {department: help, name: Zapytać, series: A, minutes: 5}
halls:
  main: {name: Hol}
desks:
  1: {department: help}
menu: [ask]
