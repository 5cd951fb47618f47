revision: 1
name: &n Urząd
zone: *n
departments: {help: {name: *n}}
<<: {quota: 1}
