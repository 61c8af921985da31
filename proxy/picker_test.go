package proxy

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"io"
	"net"
	"net/http"
	"strconv"
	"strings"
	"testing"
	"time"

	corev3 "github.com/envoyproxy/go-control-plane/envoy/config/core/v3"
	extprocv3 "github.com/envoyproxy/go-control-plane/envoy/service/ext_proc/v3"
	typev3 "github.com/envoyproxy/go-control-plane/envoy/type/v3"
	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/credentials"
	"google.golang.org/grpc/status"
	"google.golang.org/protobuf/types/known/structpb"

	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/internal/pki"
	"github.com/gangway-serving/gangway/proxy/routing"
)

const (
	pickerNamespace = "envoy.lb"
	destinationKey  = "x-gateway-destination-endpoint"
	servedKey       = "x-gateway-destination-endpoint-served"
)

// testPicker is an endpoint picker. As the reference implementation, it answers when the request is complete, and returns the
// body in parts.
type testPicker struct {
	extprocv3.UnimplementedExternalProcessorServer
	// pick returns the addresses, or a response for the client, or an error.
	pick func(ctx context.Context, headers map[string]string, body string) (string, *extprocv3.ImmediateResponse, error)
	// observe gets the parts of the response. Optional.
	observe func(context.Context, *extprocv3.HttpBody) error
	// frozen pickers answer no other call.
	frozen bool
}

func (p *testPicker) Process(s extprocv3.ExternalProcessor_ProcessServer) error {
	headers, body := map[string]string{}, ""
	for complete := false; !complete; {
		r, err := s.Recv()
		if err != nil {
			return err
		}
		for _, h := range r.GetRequestHeaders().GetHeaders().GetHeaders() {
			headers[h.GetKey()] = string(h.GetRawValue())
		}
		body += string(r.GetRequestBody().GetBody())
		complete = r.GetRequestHeaders().GetEndOfStream() || r.GetRequestBody().GetEndOfStream()
	}
	addresses, immediate, err := p.pick(s.Context(), headers, body)
	if err != nil {
		return err
	}
	if immediate != nil {
		return s.Send(&extprocv3.ProcessingResponse{Response: &extprocv3.ProcessingResponse_ImmediateResponse{ImmediateResponse: immediate}})
	}
	metadata, err := structpb.NewStruct(map[string]any{pickerNamespace: map[string]any{destinationKey: addresses}})
	if err != nil {
		return err
	}
	if err := s.Send(&extprocv3.ProcessingResponse{
		DynamicMetadata: metadata,
		Response: &extprocv3.ProcessingResponse_RequestHeaders{RequestHeaders: &extprocv3.HeadersResponse{Response: &extprocv3.CommonResponse{
			HeaderMutation: set(destinationKey, addresses, "content-length", "1"),
		}}},
	}); err != nil {
		return err
	}
	for body = strings.ToUpper(body); body != ""; {
		part := body[:min(len(body), 62_000)]
		body = body[len(part):]
		if err := s.Send(&extprocv3.ProcessingResponse{Response: &extprocv3.ProcessingResponse_RequestBody{RequestBody: returned([]byte(part), body == "")}}); err != nil {
			return err
		}
	}
	r, err := s.Recv()
	if err != nil {
		return err
	}
	served := r.GetMetadataContext().GetFilterMetadata()[pickerNamespace].GetFields()[servedKey].GetStringValue()
	if err := s.Send(&extprocv3.ProcessingResponse{Response: &extprocv3.ProcessingResponse_ResponseHeaders{ResponseHeaders: &extprocv3.HeadersResponse{
		Response: &extprocv3.CommonResponse{HeaderMutation: set("x-served", served)},
	}}}); err != nil {
		return err
	}
	for {
		r, err = s.Recv()
		if err != nil {
			return err
		}
		if p.observe != nil {
			if err := p.observe(s.Context(), r.GetResponseBody()); err != nil {
				return err
			}
		}
		if err := s.Send(&extprocv3.ProcessingResponse{Response: &extprocv3.ProcessingResponse_ResponseBody{
			ResponseBody: returned(r.GetResponseBody().GetBody(), r.GetResponseBody().GetEndOfStream()),
		}}); err != nil {
			return err
		}
	}
}

func returned(part []byte, last bool) *extprocv3.BodyResponse {
	return &extprocv3.BodyResponse{Response: &extprocv3.CommonResponse{BodyMutation: &extprocv3.BodyMutation{
		Mutation: &extprocv3.BodyMutation_StreamedResponse{StreamedResponse: &extprocv3.StreamedBodyResponse{Body: part, EndOfStream: last}},
	}}}
}

func set(headers ...string) *extprocv3.HeaderMutation {
	m := &extprocv3.HeaderMutation{}
	for i := 0; i < len(headers); i += 2 {
		m.SetHeaders = append(m.SetHeaders, &corev3.HeaderValueOption{Header: &corev3.HeaderValue{Key: headers[i], RawValue: []byte(headers[i+1])}})
	}
	return m
}

// start serves the picker with a certificate that nobody trusts.
func (p *testPicker) start(t *testing.T) ir.Endpoint {
	t.Helper()
	certificate, key := newAuthority(t).issue(t, pki.Leaf{CommonName: "picker", Usage: x509.ExtKeyUsageServerAuth})
	pair, err := tls.X509KeyPair(certificate, key)
	if err != nil {
		t.Fatal(err)
	}
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	server := grpc.NewServer(grpc.Creds(credentials.NewServerTLSFromCert(&pair)), grpc.UnknownServiceHandler(func(any, grpc.ServerStream) error {
		if p.frozen {
			<-t.Context().Done()
		}
		return status.Error(codes.Unimplemented, "unknown service")
	}))
	extprocv3.RegisterExternalProcessorServer(server, p)
	go func() { _ = server.Serve(l) }()
	t.Cleanup(server.Stop)
	return endpoint(t, l.Addr())
}

// withPicker returns a configuration whose picker is at an endpoint.
func withPicker(at ir.Endpoint, failOpen bool, servers ...ir.Endpoint) *ir.Snapshot {
	s := withRoutes([]*ir.Route{{Name: "all", Match: all, Backends: []ir.WeightedBackend{
		{Backend: "llm", Weight: 1, Picker: &ir.Picker{Backend: "picker", FailOpen: failOpen}},
	}}}, servers...)
	s.Backends[0].Picked = true
	s.Backends = append(s.Backends, ir.Backend{Name: "picker", Protocol: ir.H2C, TLS: &ir.BackendTLS{Unverified: true}})
	s.Endpoints = append(s.Endpoints, ir.Endpoints{Backend: "picker", Addresses: []ir.Endpoint{at}})
	return s
}

func hostPort(e ir.Endpoint) string { return net.JoinHostPort(e.Address, strconv.Itoa(int(e.Port))) }

// post sends a body, and returns the response with its body.
func post(t *testing.T, c *http.Client, body io.Reader, headers ...string) (*http.Response, string) {
	t.Helper()
	r, err := http.NewRequestWithContext(t.Context(), http.MethodPost, "http://llm.example.com/v1/completions", body)
	if err != nil {
		t.Fatal(err)
	}
	for i := 0; i < len(headers); i += 2 {
		r.Header.Set(headers[i], headers[i+1])
	}
	response, err := c.Do(r)
	if err != nil {
		t.Fatal(err)
	}
	defer response.Body.Close() //nolint:errcheck // Read only.
	content, err := io.ReadAll(response.Body)
	if err != nil {
		t.Fatal(err)
	}
	return response, string(content)
}

func TestPickerSelectsTheServer(t *testing.T) {
	named := func(name string) ir.Endpoint {
		return backend(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			body, _ := io.ReadAll(r.Body) // Compared below.
			_, _ = io.WriteString(w, name+" "+string(body))
		}))
	}
	a, b, foreign := named("a"), named("b"), named("foreign")
	refusing := refusingBackend(t)
	selected := ""
	p := &testPicker{pick: func(_ context.Context, headers map[string]string, _ string) (string, *extprocv3.ImmediateResponse, error) {
		if headers[":path"] != "/v1/completions" || headers[":method"] != http.MethodPost || headers["x-model"] != "qwen" || headers[destinationKey] != "" {
			return "", nil, status.Errorf(codes.InvalidArgument, "headers %v", headers)
		}
		return selected, nil, nil
	}}
	client := newBed(t, withPicker(p.start(t), false, a, b, refusing)).client(t)
	for _, size := range []int{0, 10, 62_001, 300_000} {
		for _, tc := range []struct {
			selected string
			want     ir.Endpoint
			name     string
		}{
			{hostPort(a), a, "a"},
			{hostPort(b), b, "b"},
			{hostPort(refusing) + ", " + hostPort(b) + "," + hostPort(a), b, "b"},
			{hostPort(foreign) + "," + hostPort(a), a, "a"},
		} {
			selected = tc.selected
			r, body := post(t, client, strings.NewReader(strings.Repeat("x", size)), "X-Model", "qwen", destinationKey, hostPort(foreign))
			if want := tc.name + " " + strings.Repeat("X", size); r.StatusCode != http.StatusOK || body != want || r.Header.Get("X-Served") != hostPort(tc.want) {
				t.Errorf("with %d bytes and %s selected: status %d, %d bytes that begin with %.30q, served by %q", size, tc.selected, r.StatusCode, len(body), body, r.Header.Get("X-Served"))
			}
		}
	}
	selected = hostPort(foreign)
	if _, body := post(t, client, strings.NewReader("x"), "X-Model", "qwen"); body != "a X" && body != "b X" {
		t.Errorf("with a server of others, the response is %q", body)
	}
}

func TestPickerRejectsRequests(t *testing.T) {
	p := &testPicker{pick: func(context.Context, map[string]string, string) (string, *extprocv3.ImmediateResponse, error) {
		return "", &extprocv3.ImmediateResponse{Status: &typev3.HttpStatus{Code: typev3.StatusCode_TooManyRequests}, Headers: set("x-reason", "load"), Body: []byte("busy")}, nil
	}}
	client := newBed(t, withPicker(p.start(t), true, backend(t, http.HandlerFunc(echo)))).client(t)
	if r, body := post(t, client, strings.NewReader("x")); r.StatusCode != http.StatusTooManyRequests || r.Header.Get("X-Reason") != "load" || body != "busy" {
		t.Errorf("the response is %s with the headers %v and the body %q", r.Status, r.Header, body)
	}
}

func TestPickerFailures(t *testing.T) {
	failing := &testPicker{pick: func(context.Context, map[string]string, string) (string, *extprocv3.ImmediateResponse, error) {
		return "", nil, status.Error(codes.Internal, "broken")
	}}
	hanging := &testPicker{pick: func(ctx context.Context, _ map[string]string, _ string) (string, *extprocv3.ImmediateResponse, error) {
		<-ctx.Done()
		return "", nil, ctx.Err()
	}}
	server := backend(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		body, _ := io.ReadAll(r.Body) // Compared below.
		_, _ = w.Write(body)
	}))
	for name, at := range map[string]ir.Endpoint{
		"an error":      failing.start(t),
		"no answer":     hanging.start(t),
		"no connection": refusingBackend(t),
	} {
		for _, size := range []int{0, 100_000, maxBuffered} {
			t.Run(name+" "+strconv.Itoa(size), func(t *testing.T) {
				short := func(o *Options) { o.PickerTimeout = 300 * time.Millisecond }
				want := strings.Repeat("x", size)
				if r, body := post(t, newBed(t, withPicker(at, false, server), short).client(t), strings.NewReader(want)); r.StatusCode != http.StatusServiceUnavailable {
					t.Errorf("FailClose: status %s and %.50q", r.Status, body)
				}
				r, body := post(t, newBed(t, withPicker(at, true, server), short).client(t), strings.NewReader(want))
				if r.StatusCode != http.StatusOK || body != want {
					t.Errorf("FailOpen: status %s and %d bytes", r.Status, len(body))
				}
			})
		}
	}
}

func anyServer(context.Context, map[string]string, string) (string, *extprocv3.ImmediateResponse, error) {
	return "", nil, nil
}

func TestPickerAndTheMemoryForBodies(t *testing.T) {
	s := withPicker((&testPicker{pick: anyServer}).start(t), false, backend(t, http.HandlerFunc(echo)))
	b := newBed(t, s, func(o *Options) { o.BodyBufferBudget = maxBuffered * 3 / 2 })
	client := b.client(t)
	for name, tc := range map[string]struct {
		body   string
		status int
	}{
		"an unchanged body is in memory once": {strings.Repeat("X", maxBuffered), 200},
		"a late change":                       {strings.Repeat("X", 120_000) + "y", 200},
		"past the budget":                     {strings.Repeat("x", maxBuffered), 503},
		"past the limit":                      {strings.Repeat("X", maxBuffered+1), 413},
	} {
		for _, content := range []io.Reader{strings.NewReader(tc.body), io.MultiReader(strings.NewReader(tc.body))} {
			b.awaitFreeBudget(t)
			r, got := post(t, client, content)
			if r.StatusCode != tc.status || (r.Header.Get("Retry-After") != "") != (tc.status == 503) ||
				tc.status == 200 && !strings.Contains(got, " "+strings.ToUpper(tc.body)+"\n") {
				t.Errorf("%s: %s with the headers %v: %.100s", name, r.Status, r.Header, got)
			}
		}
	}
}

func TestPickerMovesToAnotherServer(t *testing.T) {
	server := backend(t, text("ok"))
	old := resources(t, withPicker(refusingBackend(t), false, server))
	moved := resources(t, withPicker((&testPicker{pick: anyServer}).start(t), false, server))
	moved.Clusters = old.Clusters
	b := newBed(t, snapshot())
	client := b.client(t)
	for i, r := range []*routing.Resources{old, moved} {
		if err := b.Apply(r); err != nil {
			t.Fatal(err)
		}
		if r, got := post(t, client, http.NoBody); (got == "ok") != (i == 1) {
			t.Errorf("configuration %d: %s: %s", i, r.Status, got)
		}
	}
}

// A model's server gets a copy of the request with another ID, which other servers do not.
func TestPickerLearnsWhichServerOfAModelHasResponded(t *testing.T) {
	t.Parallel()
	server := backend(t, http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { _, _ = io.WriteString(w, "{}") }))
	p := &testPicker{pick: func(context.Context, map[string]string, string) (string, *extprocv3.ImmediateResponse, error) {
		return hostPort(server), nil, nil
	}}
	s := withPicker(p.start(t), false, server)
	s.Backends[0].Model = true
	r, _ := post(t, newBed(t, s).client(t), strings.NewReader("{}"))
	if got := r.Header.Get("X-Served"); got != hostPort(server) {
		t.Errorf("the picker was told of %q, want %q", got, hostPort(server))
	}
}
