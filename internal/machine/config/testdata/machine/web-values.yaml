web:
  certificate: chain.pem
  proxies: [proxy.example, "10.0.0.8:80", 0.0.0.0/0]
  statement:
    email: dostepnosc
    published: 2026-02-30
    buildings: gmina.example/budynki
