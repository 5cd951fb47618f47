id: door
members: {}
