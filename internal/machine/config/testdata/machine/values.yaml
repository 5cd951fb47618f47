id: Front Door
listen: 7411
data:
members: {front-door: 10.0.0.5:7411, front-door: 10.0.0.6:7411, desk: 10.0.0.5:7411, hall: 0.0.0.0:7411, a: 10.0.0.7, b: 10.0.0.8:70000}
kiosk: {printer: usb, head: 76, diagonal_inch: -1, orientation: portait, mount_bottom_mm: 80 cm, viewing_distance_mm: 50, heigth: 3}
desk: {number: 0}
hall: {diagonal_inch: NaN, viewing_distance_mm: 5 m, contrast: high, layout: wide, hal: main}
