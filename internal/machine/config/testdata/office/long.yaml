# The shortest office that works.
revision: 1
name: Bardzo długa nazwa, Bardzo długa nazwa, Bardzo długa nazwa, Bardzo długa nazwa, Bardzo długa nazwa, Bardzo długa nazwa, Bardzo długa nazwa, Bardzo długa nazwa
status_address: https://queue.example.pl/t/
hours: {mon: 08:00-16:00}
departments:
  help: {name: {pl: Pomoc, en: 'Bardzo długa nazwa, Bardzo długa nazwa, Bardzo długa nazwa, Bardzo długa nazwa, Bardzo długa nazwa, Bardzo długa nazwa, Bardzo długa nazwa, Bardzo długa nazwa, '}, room: 'Bardzo_długa_nazwa,_Bardzo_długa_nazwa,_Bardzo_długa_nazwa,_B'}
series: [A]
services:
  ask: {department: help, name: Zapytać, series: A, minutes: 5}
halls:
  main: {name: Hol}
desks:
  1: {department: help}
kiosks: {door: }
menu: [ask]
