package request_test

import (
	"errors"
	"testing"

	"github.com/gangway-serving/gangway/proxy/internal/middleware/middlewaretest"
	"github.com/gangway-serving/gangway/proxy/internal/request"
)

func TestEachVersionOfABodyIsScannedOnceAndReleased(t *testing.T) {
	bed, r := middlewaretest.New(t), middlewaretest.Chat()
	req := bed.Begin(r)
	original, err := req.Body.Payload(r)
	if err != nil {
		t.Fatal(err)
	}
	changed, edited := r.Clone(t.Context()), original.With(original.ModelEdit("qwen"))
	if err := req.Body.SetPayload(changed, edited); err != nil {
		t.Fatal(err)
	}
	if got, err := req.Body.Payload(r); got != original {
		t.Errorf("the original body was scanned again, with the error %v", err)
	}
	if got, err := req.Body.Payload(changed); got != edited {
		t.Errorf("the edited body was scanned again, with the error %v", err)
	}
	if memory, used := req.Body.Memory(), bed.Budget.Used(); memory == 0 || memory != used {
		t.Errorf("the request counts %d bytes and the budget %d", memory, used)
	}

	req.Body.Release()
	if used := bed.Budget.Used(); used != 0 {
		t.Errorf("%d bytes are left after the release", used)
	}
	req.End()
	if req.Log.Model != "llama" {
		t.Errorf("the log has the model %q, want the one that the client has named", req.Log.Model)
	}
}

func TestAnUnreadableBodyIsScannedOnce(t *testing.T) {
	r := middlewaretest.Post("/v1/completions", "no JSON")
	req := middlewaretest.New(t).Begin(r)
	_, first := req.Body.Payload(r)
	_, second := req.Body.Payload(r)
	if !request.IsUnreadable(first) || !errors.Is(second, first) {
		t.Errorf("the errors are %v and %v, want the same value for an unreadable body", first, second)
	}
}
