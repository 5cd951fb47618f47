revision: 1
revision: 2
nmae: Urząd
statusaddress: https://queue.example.pl/t/
flavour: red
hours: {mon: 08:00-16:00, monday: 08:00-16:00, tue: 08:00-16:00, tue: 08:00-15:00}
departments:
  help: {nam: Pomoc, xyzzy: 123}
