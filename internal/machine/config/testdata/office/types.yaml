revision: [1]
name: [Urząd]
zone: {name: Europe/Warsaw}
status_address:
hours: 08:00-16:00
departments: [help]
series: A
services: ask
halls: 3
desks: [1, 2]
kiosks: door
menu: {ask: 1}
rules: none
