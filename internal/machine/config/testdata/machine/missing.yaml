keys: keys
kiosk:
hall:
