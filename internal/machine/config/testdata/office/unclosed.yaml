revision: 1
name: {pl: Urząd, en: Office
status_address: https://queue.example.pl/t/
hours:
  mon: 08:00-16:00
