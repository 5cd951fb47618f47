revision: 1
name: Urz±d
