package feature

// CorrectedDates keeps the queue through every wrong date that is corrected within the hour.
const CorrectedDates = 21
