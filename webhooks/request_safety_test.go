package webhooks

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	admissionv1 "k8s.io/api/admission/v1"
	"k8s.io/apimachinery/pkg/runtime"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

func handlers(t testing.TB) map[string]http.Handler {
	t.Helper()
	all, err := unreachable()
	if err != nil {
		t.Fatal(err)
	}
	return all
}

func TestInvalidBodyGetsResponse(t *testing.T) {
	for path, h := range handlers(t) {
		for _, tc := range []struct {
			name, body, want string
			code             int32
		}{
			{"empty", "", "body is empty", 400},
			{"not JSON", "hello", "couldn't get version/kind", 400},
			{"another kind", `{"kind":"Pod","apiVersion":"v1"}`, "", 0},
			{"no request", `{"kind":"AdmissionReview","apiVersion":"admission.k8s.io/v1"}`, "", 0},
			{"request is null", `{"kind":"AdmissionReview","apiVersion":"admission.k8s.io/v1","request":null}`, "", 0},
			{"object is null", review("CREATE", "null", "null"), "", 0},
			{"object is a list", review("CREATE", "[]", "null"), "", 0},
			{"too many levels", strings.Repeat("[", 1<<20), "", 0},
			{"object with too many levels", review("CREATE", strings.Repeat(`{"spec":`, 20_000)+"1"+strings.Repeat("}", 20_000), "null"), "", 0},
			{"too large", `{"a":"` + strings.Repeat("x", 7<<20) + `"}`, "too large", 413},
		} {
			t.Run(path+" "+tc.name, func(t *testing.T) {
				body := []byte(tc.body)
				r := httptest.NewRequest(http.MethodPost, path, bytes.NewReader(body))
				if len(body) == 0 {
					r = httptest.NewRequest(http.MethodPost, path, nil)
				}
				r.Header.Set("Content-Type", "application/json")
				resp := send(t, h, r)
				if tc.want == "" {
					return
				}
				if resp.Allowed || resp.Result.Code != tc.code || !strings.Contains(resp.Result.Message, tc.want) {
					t.Errorf("want %d with %q, got %+v", tc.code, tc.want, resp.Result)
				}
			})
		}
	}
}

func review(operation, object, old string) string {
	return fmt.Sprintf(`{"kind":"AdmissionReview","apiVersion":"admission.k8s.io/v1","request":{"uid":"u","operation":%q,"namespace":"default","name":"sample","object":%s,"oldObject":%s}}`,
		operation, object, old)
}

func TestPanicRejectsRequest(t *testing.T) {
	h := withSafeResponse(http.HandlerFunc(func(http.ResponseWriter, *http.Request) { panic("boom") }))
	if resp := post(t, h, []byte("{}")); resp.Allowed || resp.Result.Code != 500 {
		t.Errorf("want status code 500, got %+v", resp)
	}
}

func TestEmptyResponseRejectsRequest(t *testing.T) {
	h := withSafeResponse(http.HandlerFunc(func(http.ResponseWriter, *http.Request) {}))
	if resp := post(t, h, []byte("{}")); resp.Allowed || resp.Result.Code != 500 {
		t.Errorf("want status code 500, got %+v", resp)
	}
}

func TestDeadlineIsShorterThanWebhookTimeout(t *testing.T) {
	var left time.Duration
	h := withSafeResponse(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		if d, ok := r.Context().Deadline(); ok {
			left = time.Until(d)
		}
	}))
	post(t, h, []byte("{}"))
	if left <= 0 || left > 5*time.Second {
		t.Errorf("the deadline is in %v; the webhook timeout is 5s", left)
	}
}

// TestSlowRequestTimesOut sends a body that does not end.
func TestSlowRequestTimesOut(t *testing.T) {
	h := handlers(t)[PathPod]
	server := httptest.NewTLSServer(withSafeResponseTimeouts(h, 100*time.Millisecond, time.Second))
	defer server.Close()
	body, writer := io.Pipe()
	defer writer.Close()
	go func() { _, _ = io.WriteString(writer, "{") }()
	done := make(chan string, 1)
	go func() {
		resp, err := server.Client().Post(server.URL, "application/json", body)
		if err != nil {
			done <- err.Error()
			return
		}
		defer resp.Body.Close()
		body, _ := io.ReadAll(resp.Body)
		done <- string(body)
	}()
	select {
	case got := <-done:
		if !strings.Contains(got, "AdmissionReview") && !strings.Contains(got, "EOF") && !strings.Contains(got, "reset") {
			t.Errorf("want an error or a closed connection, got %s", got)
		}
	case <-time.After(20 * time.Second):
		t.Fatal("the request did not time out")
	}
}

// TestLargeObjectIsValidatedInTime validates objects of the maximum size that the API server accepts.
func TestLargeObjectIsValidatedInTime(t *testing.T) {
	const size = 3 << 20
	list := func(item string) string {
		n := size / 2 / (len(item) + 1)
		return "[" + strings.TrimSuffix(strings.Repeat(item+",", n), ",") + "]"
	}
	numbered := func(format string) string {
		var b strings.Builder
		for i := 0; b.Len() < size/2; i++ {
			fmt.Fprintf(&b, format+",", i)
		}
		return strings.TrimSuffix(b.String(), ",")
	}
	spec := func(roles, more string) string {
		return `{"apiVersion":"workload.serving.volcano.sh/v1alpha1","kind":"ModelServing","metadata":{"name":"sample","namespace":"default"},"spec":{"template":{"roles":` + roles + more + `}}}`
	}
	inPod := func(pod string) string {
		return spec(`[{"name":"a","entryTemplate":{"spec":`+pod+`}}]`, "")
	}
	for _, tc := range []struct{ name, object string }{
		{"roles", spec(list(`{"name":"a"}`), "")},
		{"minRoleReplicas", spec(`[{"name":"a"}]`, `,"gangPolicy":{"minRoleReplicas":{`+numbered(`"r%d":1`)+`}}`)},
		{"mounts of volumes", inPod(`{"volumes":[` + numbered(`{"name":"v%d"}`) + `],"containers":[{"name":"a","image":"a","volumeMounts":[` + numbered(`{"name":"w%d"}`) + `]}]}`)},
		{"containers", inPod(`{"containers":` + list(`{"name":"A","image":"A"}`) + `}`)},
		{"env", inPod(`{"containers":[{"name":"a","image":"a","env":` + list(`{"name":"GROUP_SIZE"}`) + `}]}`)},
		{"claims", inPod(`{"resourceClaims":[` + numbered(`{"name":"v%d"}`) + `],"containers":[{"name":"a","image":"a","resources":{"claims":` + list(`{"name":"x"}`) + `}}]}`)},
		{"an image", inPod(`{"containers":[{"name":"a","image":"` + strings.Repeat("a/", size/2) + `"}]}`)},
		{"tolerations", inPod(`{"containers":[{"name":"a","image":"a"}],"tolerations":` + list(`{"operator":"x"}`) + `}`)},
		{"a host", spec(`[{"name":"a"}]`, `},"gatewayRef":{"host":"`+strings.Repeat("*.", size/2)+`"`)},
	} {
		t.Run(tc.name, func(t *testing.T) {
			if !json.Valid([]byte(tc.object)) {
				t.Fatal("the object is not JSON")
			}
			before := gangwaytesting.CPUTime()
			resp := post(t, handlers(t)[PathModelServing], []byte(review("UPDATE", tc.object, strings.Replace(tc.object, `"metadata":{`, `"metadata":{"labels":{"a":"b"},`, 1))))
			// Code whose time grows with the square of the size would need minutes. The limit is far above the usual time,
			// because other work on the machine also makes the CPU slower.
			if took := gangwaytesting.CPUTime() - before; took > 4*responseTimeout {
				t.Errorf("took %v", took)
			} else {
				t.Logf("took %v", took)
			}
			body, err := json.Marshal(resp)
			if err != nil || len(body) > 1<<20 {
				t.Errorf("the response has %d bytes (%v)", len(body), err)
			}
		})
	}
}

// seeds returns the first bodies for fuzz tests: well-formed requests for each operation, and invalid ones.
func seeds(t testing.TB) [][]byte {
	t.Helper()
	sample := gangwaytesting.Sample().GatewayRef("llm", "http", "llm.example.com").Obj()
	encoded, err := json.Marshal(sample)
	if err != nil {
		t.Fatal(err)
	}
	var bodies [][]byte
	for _, op := range []string{"CREATE", "UPDATE", "DELETE", "CONNECT", "?"} {
		bodies = append(bodies, []byte(review(op, string(encoded), string(encoded))))
	}
	typed, err := json.Marshal(admissionv1.AdmissionReview{Request: &admissionv1.AdmissionRequest{Object: runtime.RawExtension{Raw: encoded}}})
	if err != nil {
		t.Fatal(err)
	}
	return append(bodies, typed, []byte(`{}`), []byte(`null`), []byte(`[`), nil,
		[]byte(strings.Repeat("[", 200)), []byte(strings.ReplaceAll(string(typed), "/v1", "/v1beta1")))
}
