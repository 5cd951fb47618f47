package trace

// completeLevel is the feature level from which the trail names who admitted a machine, and records lost time, a
// reopened booking and all of a device's set-up.
const completeLevel = 14

// byDateLevel is the feature level from which each changed day and absence has an entry of its own.
const byDateLevel = 16
