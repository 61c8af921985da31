package nodeinventory

import "context"

type contextKey struct{}

// NewContext returns a context that carries an Inventory, so that a command and another command that it runs list the
// cluster only once. The commands' options are a released struct and cannot carry the Inventory. Read ignores the
// context value, so only callers of FromContext are affected.
func NewContext(ctx context.Context, known Inventory) context.Context {
	return context.WithValue(ctx, contextKey{}, known)
}

// FromContext returns the Inventory that NewContext stored in ctx, if there is one.
func FromContext(ctx context.Context) (_ Inventory, isKnown bool) {
	known, isKnown := ctx.Value(contextKey{}).(Inventory)
	return known, isKnown
}
