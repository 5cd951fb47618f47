# The shortest machine file of a member with a kiosk.
id: front-door
members: {front-door: 10.0.0.5:7411}
kiosk: {printer: tcp:10.0.0.9:9100}
