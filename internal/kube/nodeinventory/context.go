package nodeinventory

import "context"

type contextKey struct{}

// NewContext returns a context that carries an Inventory. When one command runs another, this lets them list the
// cluster's objects only once. The commands' options cannot carry the Inventory, because their struct is part of the
// published API. The Read function ignores the context value, so only callers of FromContext are affected.
func NewContext(ctx context.Context, known Inventory) context.Context {
	return context.WithValue(ctx, contextKey{}, known)
}

// FromContext returns the Inventory that NewContext stored in ctx, if there is one.
func FromContext(ctx context.Context) (_ Inventory, isKnown bool) {
	known, isKnown := ctx.Value(contextKey{}).(Inventory)
	return known, isKnown
}
