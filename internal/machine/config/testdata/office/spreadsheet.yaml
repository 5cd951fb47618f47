"revision: 1"
"name: ""Urząd"""
