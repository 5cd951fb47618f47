revision: 1
name Urząd
status_address: https://queue.example.pl/t/
