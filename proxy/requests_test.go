package proxy

import (
	"bufio"
	"io"
	"net"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/gangway-serving/gangway/gateway/ir"
)

// raw sends bytes and returns the first response, or the error of the connection.
func raw(t *testing.T, b *bed, text string) (*http.Response, string, error) {
	t.Helper()
	c, err := net.Dial("tcp", b.address("80")) //nolint:noctx // On loopback.
	if err != nil {
		t.Fatal(err)
	}
	defer c.Close() //nolint:errcheck // The response was read.
	if err := c.SetDeadline(time.Now().Add(waitLimit)); err != nil {
		t.Fatal(err)
	}
	if _, err := io.WriteString(c, text); err != nil {
		return nil, "", err
	}
	r, err := http.ReadResponse(bufio.NewReader(c), nil)
	if err != nil {
		return nil, "", err
	}
	defer r.Body.Close() //nolint:errcheck // Read only.
	body, err := io.ReadAll(r.Body)
	return r, string(body), err
}

// TestNoRequestIsHiddenInAnother sends requests whose end different servers can see at different places. The hidden
// request has no route, so it must not reach the backend.
func TestNoRequestIsHiddenInAnother(t *testing.T) {
	received := make(chan string, 100)
	b := newBed(t, withRoutes([]*ir.Route{{
		Name: "all", Match: ir.Match{Path: ir.Value{Kind: ir.Exact, Value: "/"}}, Backends: []ir.WeightedBackend{{Backend: "llm", Weight: 1}},
	}}, backend(t, http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		body, err := io.ReadAll(r.Body)
		if err != nil {
			body = []byte("incomplete")
		}
		received <- r.RequestURI + " " + string(body)
	}))))
	const hidden = "GET /hidden HTTP/1.1\r\nHost: a\r\n\r\n"
	for name, tc := range map[string]struct {
		request string
		status  int
		want    string
	}{
		"one length":                  {"Content-Length: 4\r\n\r\nbody", 200, "/ body"},
		"chunks":                      {"Transfer-Encoding: chunked\r\n\r\n4\r\nbody\r\n0\r\n\r\n", 200, "/ body"},
		"a length and chunks":         {"Content-Length: 38\r\nTransfer-Encoding: chunked\r\n\r\n0\r\n\r\n" + hidden, 200, "/ "},
		"chunks and a shorter length": {"Transfer-Encoding: chunked\r\nContent-Length: 4\r\n\r\n21\r\n" + hidden + "\r\n0\r\n\r\n", 200, "/ " + hidden},
		"two lengths":                 {"Content-Length: 0\r\nContent-Length: 33\r\n\r\n" + hidden, 400, ""},
		"a length with a sign":        {"Content-Length: +33\r\n\r\n" + hidden, 400, ""},
		"a list of lengths":           {"Content-Length: 33, 0\r\n\r\n" + hidden, 400, ""},
		"an unknown encoding":         {"Transfer-Encoding: xchunked\r\n\r\n0\r\n\r\n" + hidden, 501, ""},
		"two encodings":               {"Transfer-Encoding: chunked\r\nTransfer-Encoding: identity\r\n\r\n0\r\n\r\n" + hidden, 501, ""},
		"a space before the colon":    {"Transfer-Encoding : chunked\r\nContent-Length: 33\r\n\r\n" + hidden, 400, ""},
		"a null character":            {"X-A: a\x00b\r\n\r\n", 400, ""},
		"two hosts":                   {"Host: b\r\n\r\n", 400, ""},
		"a chunk with a wrong length": {"Transfer-Encoding: chunked\r\n\r\n2\r\nbody\r\n0\r\n\r\n", 0, "/ incomplete"},
	} {
		t.Run(name, func(t *testing.T) {
			r, _, err := raw(t, b, "POST / HTTP/1.1\r\nHost: a\r\n"+tc.request)
			if tc.status != 0 && (err != nil || r.StatusCode != tc.status) {
				t.Errorf("response %v with the error %v, want status %d", r, err, tc.status)
			}
			// All that the proxy sent has arrived when another request has.
			if r, _, err := raw(t, b, "GET / HTTP/1.1\r\nHost: a\r\n\r\n"); err != nil || r.StatusCode != http.StatusOK {
				t.Fatalf("response %v with the error %v", r, err)
			}
			want := []string{"/ "}
			if tc.want != "" {
				want = append(want, tc.want)
			}
			got := make([]string, 0, len(want))
			for len(got) < len(want) || len(received) > 0 {
				got = append(got, <-received)
			}
			slices.Sort(want)
			slices.Sort(got)
			if diff := cmp.Diff(want, got); diff != "" {
				t.Errorf("the backend received (-want +got):\n%s", diff)
			}
		})
	}
}

func TestHeadersThatDescribeTheClient(t *testing.T) {
	s := snapshot(backend(t, http.HandlerFunc(echo)))
	b := newBed(t, s)
	const spoofed = "GET / HTTP/1.1\r\nHost: a\r\nX-Forwarded-For: 1.1.1.1\r\nX-Forwarded-For: 2.2.2.2, 3.3.3.3\r\nX-Forwarded-Proto: https\r\nX-Forwarded-Host: b\r\n" +
		"X-Forwarded-Port: 1\r\nX-Real-Ip: 1.1.1.1\r\nForwarded: for=1.1.1.1\r\nConnection: close, X-Forwarded-For, X-Secret\r\nX-Secret: 1\r\nKeep-Alive: 1\r\nProxy-Authorization: a\r\n\r\n"
	_, body, err := raw(t, b, spoofed)
	if err != nil {
		t.Fatal(err)
	}
	if diff := cmp.Diff("GET a / \nX-Forwarded-For: 127.0.0.1\r\nX-Forwarded-Host: a\r\nX-Forwarded-Proto: http\r\n", body); diff != "" {
		t.Errorf("request (-want +got):\n%s", diff)
	}
	for hops, want := range map[int]string{1: "3.3.3.3, 127.0.0.1", 2: "2.2.2.2, 3.3.3.3, 127.0.0.1", 9: "1.1.1.1, 2.2.2.2, 3.3.3.3, 127.0.0.1"} {
		trustHops(t, b, s, hops)
		_, body, err := raw(t, b, spoofed)
		if err != nil {
			t.Fatal(err)
		}
		if !strings.Contains(body, "X-Forwarded-For: "+want+"\r\nX-Forwarded-Host: b\r\n") || !strings.Contains(body, "X-Forwarded-Proto: https") {
			t.Errorf("request with %d trusted proxies:\n%s", hops, body)
		}
	}
}

// TestOnlyWebSocketsCanChangeTheProtocol has a server that would accept any protocol, after which requests would not
// pass through the routes.
func TestOnlyWebSocketsCanChangeTheProtocol(t *testing.T) {
	b := newBed(t, snapshot(backend(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if protocol := r.Header.Get("Upgrade"); protocol != "" {
			w.Header().Set("Connection", "Upgrade")
			w.Header().Set("Upgrade", protocol)
			w.WriteHeader(http.StatusSwitchingProtocols)
		}
	}))))
	for protocol, want := range map[string]int{"websocket": 101, "h2c": 200, "other": 200} {
		r, _, err := raw(t, b, "GET / HTTP/1.1\r\nHost: a\r\nConnection: Upgrade, HTTP2-Settings\r\nHTTP2-Settings: AA\r\nUpgrade: "+protocol+"\r\n\r\n")
		if err != nil || r.StatusCode != want {
			t.Errorf("%s: response %v with the error %v, want status %d", protocol, r, err, want)
		}
	}
}

func TestRequestsWithoutAPath(t *testing.T) {
	b := newBed(t, snapshot(backend(t, http.HandlerFunc(echo))))
	for line, want := range map[string]int{
		"CONNECT other.example.com:443": 400,
		"CONNECT /":                     400,
		"GET *":                         400,
		"OPTIONS *":                     200,
		"GET http://b/c":                200,
		"GET //c":                       200,
	} {
		r, body, err := raw(t, b, line+" HTTP/1.1\r\nHost: a\r\n\r\n")
		if err != nil || r.StatusCode != want {
			t.Errorf("%s: response %v with the error %v, want status %d", line, r, err, want)
		}
		if line == "GET http://b/c" && !strings.HasPrefix(body, "GET b /c") || line == "GET //c" && !strings.HasPrefix(body, "GET a //c") {
			t.Errorf("%s: the backend received %q", line, body)
		}
	}
}

// TestBothDirectionsAtOnce has a server that responds to each line of a request before the next one is sent, as gRPC
// does. This needs HTTP/2.
func TestBothDirectionsAtOnce(t *testing.T) {
	s := snapshot(backend(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		c := http.NewResponseController(w)
		for lines := bufio.NewScanner(r.Body); lines.Scan(); {
			_, _ = io.WriteString(w, lines.Text()+"\n")
			_ = c.Flush()
		}
		w.Header().Set(http.TrailerPrefix+"Grpc-Status", "0")
	})))
	s.Backends[0].Protocol = ir.H2C
	c := newBed(t, s).client(t, (*http.Protocols).SetUnencryptedHTTP2)
	c.Timeout = waitLimit
	body, lines := io.Pipe()
	go func() { _, _ = io.WriteString(lines, "0\n") }()
	response, err := c.Post("http://llm.example.com/", "application/grpc", body) //nolint:noctx // The client has a time-out.
	if err != nil {
		t.Fatal(err)
	}
	defer response.Body.Close() //nolint:errcheck // Read only.
	answers := bufio.NewScanner(response.Body)
	for _, line := range []string{"0", "1", "2"} {
		if line != "0" {
			if _, err := io.WriteString(lines, line+"\n"); err != nil {
				t.Fatal(err)
			}
		}
		hasLine := answers.Scan()
		if !hasLine || answers.Text() != line {
			t.Fatalf("response %q to line %s: %v", answers.Text(), line, answers.Err())
		}
	}
	_ = lines.Close()
	hasMore := answers.Scan()
	if hasMore || answers.Err() != nil || response.Trailer.Get("Grpc-Status") != "0" {
		t.Errorf("the response ends with %q, the trailers %v and the error %v", answers.Text(), response.Trailer, answers.Err())
	}
}

func TestAClientThatSendsNothingIsDisconnected(t *testing.T) {
	t.Parallel()
	bothVersions(t, func(t *testing.T, version func(*http.Protocols, bool)) {
		t.Parallel()
		incomplete := make(chan struct{}, 1)
		b := newBed(t, snapshot(backend(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if _, err := io.Copy(io.Discard, r.Body); err != nil {
				incomplete <- struct{}{}
				return
			}
			// The response may take longer.
			select {
			case <-time.After(shortTimeout * 5 / 4):
				_, _ = io.WriteString(w, "complete")
			case <-r.Context().Done():
				incomplete <- struct{}{}
			}
		}))), impatient)
		c := b.client(t, version)
		for _, complete := range []bool{true, false} {
			body, sent := io.Pipe()
			go func() {
				_, _ = io.WriteString(sent, "question")
				if !complete {
					// The client keeps the request open until the backend does not wait for the rest any more.
					<-incomplete
				}
				_ = sent.Close()
			}()
			response, err := c.Post("http://llm.example.com/", "text/plain", body) //nolint:noctx // Ended by the proxy.
			if err == nil {
				_ = response.Body.Close()
			}
			if complete && (err != nil || response.StatusCode != http.StatusOK) {
				t.Fatalf("a complete request: response %v with the error %v", response, err)
			}
			if !complete && err == nil && response.StatusCode == http.StatusOK {
				t.Error("an incomplete request has a response")
			}
		}
	})
}
