# A key too many everywhere shows all that are allowed.
id: door
quux: 1
kiosk: {printer: folder:out, quux: 1}
desk: {quux: 1}
hall: {hall: main, quux: 1}
web: {quux: 1, statement: {quux: 1}}
