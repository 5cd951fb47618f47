id: door
kiosk: {printer: "tcp:printer"}
