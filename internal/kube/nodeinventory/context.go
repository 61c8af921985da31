package nodeinventory

import "context"

type contextKey struct{}

// NewContext lets a command pass its Inventory to a command that it runs, so that both list the cluster only once. The options
// of the commands are a released struct, and cannot carry it. Read ignores the context, so only a caller of FromContext is affected.
func NewContext(ctx context.Context, known Inventory) context.Context {
	return context.WithValue(ctx, contextKey{}, known)
}

// FromContext returns the Inventory of NewContext, if there is one.
func FromContext(ctx context.Context) (_ Inventory, isKnown bool) {
	known, isKnown := ctx.Value(contextKey{}).(Inventory)
	return known, isKnown
}
