# Plain HTTP for everybody, and keys of other programs.
id: web
member: true
members: {hall: "10.0.0.6:7411"}
kiosk: {}
web:
  listen: 0.0.0.0:80
