package webhooks

import "context"

// warningRecorder collects the warnings that the API server returns for a request.
type warningRecorder struct {
	texts []string
}

type warningRecorderKey struct{}

// context returns a context that makes warningHandler send a request's warnings to r.
func (r *warningRecorder) context(ctx context.Context) context.Context {
	return context.WithValue(ctx, warningRecorderKey{}, r)
}

// warningHandler passes each API server warning to the warningRecorder in the request's context.
type warningHandler struct{}

// HandleWarningHeaderWithContext implements rest.WarningHandlerWithContext.
func (warningHandler) HandleWarningHeaderWithContext(ctx context.Context, code int, _, text string) {
	const miscellaneous = 299 // This is the only warning code that the API server uses.
	if r, ok := ctx.Value(warningRecorderKey{}).(*warningRecorder); ok && code == miscellaneous && text != "" {
		r.texts = append(r.texts, text)
	}
}
