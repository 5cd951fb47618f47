package feature

// Level 21.
const (
	// FirstPINEverywhere makes the first PIN count for subcommands and for office files too.
	FirstPINEverywhere = 21

	// KeyReplacedByMember lets a trusted member replace the recovery key without a sign-in.
	KeyReplacedByMember = 21
)
