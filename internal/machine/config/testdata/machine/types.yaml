id: [a]
member: maybe
listen: {host: a}
data: [x]
members: [front-door]
kiosk: door
desk: 3
hall: main
