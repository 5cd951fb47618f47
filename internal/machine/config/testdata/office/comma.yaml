revision: 1
name: {pl: Drogi, mosty i place, en: "Roads, bridges"}
departments:
  help: {name: Pomoc, short: Po, moc}
