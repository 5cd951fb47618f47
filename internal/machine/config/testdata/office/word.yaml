Urząd
