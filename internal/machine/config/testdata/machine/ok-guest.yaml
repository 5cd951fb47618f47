# A clerk's computer that keeps no log.
id: office-2
member: false
members: {front-door: 10.0.0.5:7411}
desk:
