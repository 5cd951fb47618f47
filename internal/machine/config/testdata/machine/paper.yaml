id: door
voice: [espeak-ng]
kiosk:
  printer: "cups:"
  printer_model: {cut: 1d}
  roll_m: 80000
  headphones: [USB]
  sign_films: ~/films
