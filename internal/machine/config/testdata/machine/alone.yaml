id: office-1
member: false
