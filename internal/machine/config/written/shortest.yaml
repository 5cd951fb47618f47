# The office file. docs/reference/office-file.md explains every key.
# A change takes effect when the revision is higher.

revision: 1
name: Urząd
status_address: https://queue.example.pl/t/

# A day that is not here is closed. Polish public holidays are known.
hours:
  mon: 08:00-16:00

# Who serves.
departments:
  help:
    name: Pomoc

# The letters on the tickets, with their numbers.
series:
  A: 1-999

# What residents come for.
services:
  ask:
    department: help
    name: Zapytać
    series: A
    minutes: 5

# Where people wait and see the calls.
halls:
  main: {name: Hol}

# A desk serves all of its department, and calls into all halls of its building, unless it says otherwise.
desks:
  1: {department: help}

# Where tickets are given.
kiosks:
  door:

# The tiles of the kiosk: at most seven on a page.
menu: [ask]
