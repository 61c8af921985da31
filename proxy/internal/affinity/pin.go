package affinity

import "context"

type pinKey struct{}

// Pin returns the context of a request that only the server at this address may get, unlike one with a session.
func Pin(ctx context.Context, address string) context.Context {
	return context.WithValue(ctx, pinKey{}, address)
}

// Pinned returns the address of Pin, or "".
func Pinned(ctx context.Context) string {
	address, _ := ctx.Value(pinKey{}).(string)
	return address
}
