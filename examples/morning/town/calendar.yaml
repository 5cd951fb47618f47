
# What the example's office has announced. All of it comes after the morning, and so changes neither that nor the past.
calendar:
  - days: 2.10.2026
    departments: [environment]
    closed: from 13
    sentence: {pl: Szkolenie pracowników., en: Staff training., uk: Навчання працівників.}
  - {from: 1.10.2026, weekdays: [sat], nth: last, services: [collect-identity-card], open: 9-13}
  - {days: 12-16.10.2026, departments: [roads], room: 9, floor: {pl: parter, en: ground floor, uk: рівень входу}}
  - {days: 19-23.10.2026, desks: [8], away: true, stand_ins: [10]}
  - {days: 2.11.2026, closed: true}
  - {days: 2.11.2026, services: [death], open: 9-12}
