package certs

// Remake is the former name of Recreate.
//
// Deprecated: Use [Recreate].
const Remake = Recreate

// Verdict is the former name of Decision.
//
// Deprecated: Use [Decision].
type Verdict = Decision
