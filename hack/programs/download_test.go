package main

import (
	"archive/tar"
	"bytes"
	"context"
	"io"
	"log"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/google/go-containerregistry/pkg/name"
	"github.com/google/go-containerregistry/pkg/registry"
	"github.com/google/go-containerregistry/pkg/v1/empty"
	"github.com/google/go-containerregistry/pkg/v1/mutate"
	"github.com/google/go-containerregistry/pkg/v1/remote"
	"github.com/google/go-containerregistry/pkg/v1/static"
	"github.com/google/go-containerregistry/pkg/v1/types"
)

const published = "#!/bin/sh\necho published 1.2.3\n"

func TestPublishedProgramIsDownloaded(t *testing.T) {
	p, out := newProvider(t)
	requests := 0
	p.transport = publish(t, "usr/bin/tool", published, func(next http.Handler) http.Handler {
		return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			requests++
			next.ServeHTTP(w, r)
		})
	})
	provide(t, p)
	if got := runTool(t, p); got != "published 1.2.3" {
		t.Errorf("the program prints %q; the run:\n%s", got, out)
	}
	requests = 0
	provide(t, p)
	if requests != 0 {
		t.Errorf("a program that is present caused %d requests", requests)
	}
}

func TestProgramIsBuiltWhenItsDownloadFails(t *testing.T) {
	tests := map[string]struct {
		file, content string
		blob          func(w http.ResponseWriter, r *http.Request, content []byte) // serves the layers
		idle          time.Duration
		reason        string
	}{
		"wrong checksum": {
			blob: func(w http.ResponseWriter, _ *http.Request, content []byte) {
				_, _ = w.Write(bytes.Replace(content, []byte("published"), []byte("corrupted"), 1))
			},
			reason: "checksum",
		},
		"connection that ends early": {
			blob: func(w http.ResponseWriter, _ *http.Request, content []byte) {
				_, _ = w.Write(content[:len(content)/2])
				_ = http.NewResponseController(w).Flush()
				panic(http.ErrAbortHandler)
			},
			reason: "unexpected EOF",
		},
		"truncated layer": {
			blob: func(w http.ResponseWriter, _ *http.Request, content []byte) {
				_, _ = w.Write(content[:len(content)/2])
			},
			reason: "size",
		},
		"server that stops sending": {
			blob: func(w http.ResponseWriter, r *http.Request, content []byte) {
				_, _ = w.Write(content[:len(content)/2])
				_ = http.NewResponseController(w).Flush()
				<-r.Context().Done()
			},
			idle:   200 * time.Millisecond,
			reason: "timeout",
		},
		"another version":            {content: "#!/bin/sh\necho published 1.2.2\n", reason: `not v1.2.3, but reports "published 1.2.2"`},
		"program of another machine": {content: "\x7fELF of another machine", reason: "does not run"},
		"image without the program":  {file: "usr/bin/other", reason: "holds no program tool"},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			p, out := newProvider(t)
			if test.file == "" {
				test.file = "usr/bin/tool"
			}
			if test.content == "" {
				test.content = published
			}
			transport := publish(t, test.file, test.content, func(next http.Handler) http.Handler {
				return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
					if test.blob == nil || !strings.Contains(r.URL.Path, "/blobs/") {
						next.ServeHTTP(w, r)
						return
					}
					recorder := httptest.NewRecorder()
					next.ServeHTTP(recorder, r)
					test.blob(w, r, recorder.Body.Bytes())
				})
			})
			if test.idle != 0 {
				transport.RoundTripper = newTransport(test.idle)
			}
			p.transport = transport
			provide(t, p)
			checkBuilt(t, p, out, test.reason)
		})
	}
}

func TestProgramIsBuiltWithoutNetwork(t *testing.T) {
	tests := map[string]struct {
		dial   func(context.Context, string, string) (net.Conn, error)
		reason string
	}{
		"no name server": {
			dial: func(context.Context, string, string) (net.Conn, error) {
				return nil, &net.DNSError{Err: "no such host", Name: "registry.example", IsNotFound: true}
			},
			reason: "the name registry.example cannot be resolved",
		},
		"refused connections": {
			dial: func(ctx context.Context, _, _ string) (net.Conn, error) {
				return (&net.Dialer{}).DialContext(ctx, "tcp", "127.0.0.1:1")
			},
			reason: "connection refused",
		},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			p, out := newProvider(t)
			p.transport = &http.Transport{DialContext: test.dial}
			provide(t, p)
			checkBuilt(t, p, out, test.reason)
		})
	}
}

func checkBuilt(t *testing.T, p *provider, out *bytes.Buffer, reason string) {
	t.Helper()
	if got := runTool(t, p); got != "built v1.2.3" {
		t.Errorf("the program prints %q, not what the built one does", got)
	}
	file := filepath.Join(p.cache, missesFile)
	before, after, found := strings.Cut(out.String(), "no published build of tool v1.2.3, so it makes its own; details are in "+file)
	if !found || strings.Contains(before+after, reason) {
		t.Errorf("the output must say that the program is built instead, without the error %q:\n%s", reason, out)
	}
	if details, err := os.ReadFile(file); !strings.Contains(string(details), reason) {
		t.Errorf("the details do not name the reason %q: %v\n%s", reason, err, details)
	}
}

func provide(t *testing.T, p *provider) {
	t.Helper()
	if err := p.provide(t.Context(), []string{"tool"}); err != nil {
		t.Fatal(err)
	}
}

// runTool returns what the provided program prints.
func runTool(t *testing.T, p *provider) string {
	t.Helper()
	out, err := exec.Command(p.path("bin", "assets", "tool")).CombinedOutput()
	if err != nil {
		t.Fatalf("run the provided program: %v\n%s", err, out)
	}
	return strings.TrimSpace(string(out))
}

// publish serves an image that holds an executable file, and returns a transport that reaches it.
func publish(t *testing.T, file, content string, wrap func(http.Handler) http.Handler) reroute {
	t.Helper()
	handler := registry.New(registry.Logger(log.New(io.Discard, "", 0)))
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) { handler.ServeHTTP(w, r) }))
	t.Cleanup(server.Close)
	transport := reroute{newTransport(idleTimeout), server.Listener.Addr().String()}

	var archive bytes.Buffer
	w := tar.NewWriter(&archive)
	for _, member := range []struct {
		name, content string
		mode          int64
	}{{"etc/tool", "not a program", 0o644}, {file, content, 0o755}, {"etc/more", strings.Repeat("more", 20000), 0o644}} {
		if err := w.WriteHeader(&tar.Header{Name: member.name, Mode: member.mode, Size: int64(len(member.content))}); err != nil {
			t.Fatal(err)
		}
		if _, err := io.WriteString(w, member.content); err != nil {
			t.Fatal(err)
		}
	}
	if err := w.Close(); err != nil {
		t.Fatal(err)
	}
	// Not compressed, so that only the checksum finds a changed byte.
	image, err := mutate.AppendLayers(empty.Image,
		static.NewLayer(archive.Bytes(), types.OCIUncompressedLayer),
		static.NewLayer(make([]byte, 1024), types.OCIUncompressedLayer))
	if err != nil {
		t.Fatal(err)
	}
	if err := remote.Write(name.MustParseReference(testImage+":v1.2.3"), image, remote.WithTransport(transport)); err != nil {
		t.Fatal(err)
	}
	handler = wrap(handler)
	return transport
}

// reroute sends every request to one server.
type reroute struct {
	http.RoundTripper
	to string
}

func (r reroute) RoundTrip(request *http.Request) (*http.Response, error) {
	request = request.Clone(request.Context())
	request.URL.Scheme, request.URL.Host = "http", r.to
	return r.RoundTripper.RoundTrip(request)
}
