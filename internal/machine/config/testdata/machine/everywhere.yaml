id: door
listen: 0.0.0.0:7411
