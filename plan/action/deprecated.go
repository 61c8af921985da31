package action

// Lane is the former name of Sequence.
//
// Deprecated: Use [Sequence].
type Lane = Sequence

// Overruled is the former name of Overwritten.
//
// Deprecated: Use [Overwritten].
const Overruled = Overwritten
