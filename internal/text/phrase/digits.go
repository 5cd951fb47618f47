package phrase

// InThrees splits a code of six digits into two groups, as people read it out.
func InThrees(digits string) string {
	if len(digits) != 6 {
		return digits
	}
	return digits[:3] + " " + digits[3:]
}
