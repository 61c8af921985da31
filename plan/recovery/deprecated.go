package recovery

// Note is the former name of Event.
//
// Deprecated: Use [Event].
type Note = Event

// Lost is the former name of FindDeleted.
//
// Deprecated: Use [FindDeleted].
func Lost(had, has int, units []Incomplete) []int { return FindDeleted(had, has, units) }
