id: frontdoor
members: {front-door: 10.0.0.5:7411, hall: 10.0.0.6:7411}
