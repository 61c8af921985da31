// Package hidden gives a released type a field that Gangway's other packages can use, and other programs cannot: an exported
// name would have to be kept for ever. Embed a Field under an unexported alias.
package hidden

// Field holds a value.
type Field[T any] struct{ value T }

func (f *Field[T]) field() *T { return &f.value }

// Of returns the value of the Field that is embedded in v.
func Of[T any](v interface{ field() *T }) T { return *v.field() }

// Set changes it.
func Set[T any](v interface{ field() *T }, value T) { *v.field() = value }
