revision: one
name: {pl: Urząd, en: [Office], uk: }
zone: Europe/Warszawa
status_address: kolejka
hours: {mon: closed, tue: 24:00-08:00, wed: 8-16}
departments:
  help: Pomoc
  Pomoc społeczna: {name: Pomoc}
series: {A: 1-1000, b: , A: 5-9, C: 9-1, D: 1..9, ABCD: 1-9}
services:
  ask: {department: help, name: "", series: A, minutes: 5, quota: -1, longest_wait: 0, bring: Dowód}
  file: {department: help, name: "Z\nłożyć", series: A, minutes: 5.5, bring: [{en: Letter}, [a], ~]}
halls: {main: }
desks:
  0: {department: help}
  x: {department: help}
  3: {department: help, services: [], halls: []}
  4: {department: help, services: [ask, file, ask], halls: main, room: 012}
menu: [ask, [file], {name: Inne, entries: file}, ""]
rules: {weight_booked: 50, undo_seconds: long, grace: 5}
