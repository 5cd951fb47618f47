# Each thing lacks something.
zone: Europe/Warsaw
departments:
  help:
sites: {east: {name: Wschód}, west: {}}
services:
  ask: {}
halls:
  main: {name: Hol}
desks:
  1:
