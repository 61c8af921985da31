package webhooks

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"time"

	"github.com/tidwall/gjson"
	admissionv1 "k8s.io/api/admission/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	ctrl "sigs.k8s.io/controller-runtime"
)

const (
	// responseTimeout limits the time to handle a request. It is shorter than the 5-second timeout in the webhook
	// configurations, so that the user sees Gangway's message instead of a timeout error from the API server.
	responseTimeout = 4 * time.Second
	// readTimeout limits the time to read the request body.
	readTimeout = 4 * time.Second
)

// withSafeResponse wraps a webhook so that every request gets a well-formed response in time. A panic or an unreadable
// body rejects the request. controller-runtime limits the size of a body to 7 MiB.
func withSafeResponse(next http.Handler) http.Handler {
	return withSafeResponseTimeouts(next, readTimeout, responseTimeout)
}

func withSafeResponseTimeouts(next http.Handler, read, respond time.Duration) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		// If the connection does not support deadlines, the server's own timeouts apply.
		_ = http.NewResponseController(w).SetReadDeadline(time.Now().Add(read))
		ctx, cancel := context.WithTimeout(r.Context(), respond)
		defer cancel()

		body := serve(next, r.WithContext(ctx))
		w.Header().Set("Content-Type", "application/json")
		// An error means that the client closed the connection.
		_, _ = w.Write(body)
	})
}

func serve(next http.Handler, r *http.Request) (body []byte) {
	defer func() {
		if p := recover(); p != nil {
			ctrl.Log.WithName("webhooks").Error(fmt.Errorf("panic: %v", p), "Webhook panicked", "path", r.URL.Path)
			body = internalError()
		}
	}()
	buffer := &bufferedWriter{header: http.Header{}}
	next.ServeHTTP(buffer, r)
	return wellFormed(buffer.Bytes())
}

// wellFormed returns body as a valid AdmissionReview, or an internal error response if that is not possible.
// controller-runtime omits the kind when it cannot decode a request, so wellFormed adds it. Without the kind, the API
// server would report its own error and drop the webhook's message.
func wellFormed(body []byte) []byte {
	if rest, ok := bytes.CutPrefix(body, []byte(`{"response":`)); ok {
		return append([]byte(`{"kind":"AdmissionReview","apiVersion":"`+reviewType.APIVersion+`","response":`), rest...)
	}
	if gjson.GetBytes(body, "kind").Str != reviewType.Kind || !gjson.GetBytes(body, "response").IsObject() {
		return internalError()
	}
	return body
}

func internalError() []byte {
	review := admissionv1.AdmissionReview{
		TypeMeta: reviewType,
		Response: &admissionv1.AdmissionResponse{Result: &metav1.Status{
			Status:  metav1.StatusFailure,
			Code:    http.StatusInternalServerError,
			Reason:  metav1.StatusReasonInternalError,
			Message: "the webhook failed to process this request; retry it, and see the manager's log for the cause",
		}},
	}
	body, err := json.Marshal(review)
	if err != nil {
		panic(err) // The review contains only constants.
	}
	return body
}

// bufferedWriter is an http.ResponseWriter that keeps a response in memory until it is complete.
type bufferedWriter struct {
	bytes.Buffer
	header http.Header
}

func (b *bufferedWriter) Header() http.Header { return b.header }

// WriteHeader ignores the status code, because an AdmissionReview carries its result in the body.
func (b *bufferedWriter) WriteHeader(int) {}
