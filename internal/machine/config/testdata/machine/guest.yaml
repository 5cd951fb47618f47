id: office-1
member: false
listen: 10.0.0.6:7411
office: office.yaml
backup: /mnt/nas
members: {office-1: 10.0.0.6:7411}
