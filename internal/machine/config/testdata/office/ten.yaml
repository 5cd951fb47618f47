revision: 1
name: {en: Town hall}
status_adress: https://queue.example.pl/t/
hours:
  mon: "9.30/17:30"
  tue: 16:00-08:00
departments:
  help: {name: Pomoc}
series: [A, B]
services:
  ask:
    department: hepl
    name: Zapytać
    series: C
    minutes: ten
  file: {department: help, name: Złożyć, series: A, minutes: 500}
halls:
  main: {name: Hol}
desks:
  1: {department: help, room: "1", services: [ask, fiel]}
  1: {department: help, room: "2"}
menu: [ask, file]
