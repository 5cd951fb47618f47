revision: 1
name: @lesznowola
