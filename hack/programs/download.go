package main

import (
	"archive/tar"
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/google/go-containerregistry/pkg/name"
	v1 "github.com/google/go-containerregistry/pkg/v1"
	"github.com/google/go-containerregistry/pkg/v1/remote"
)

// Limits of a download. Without a network a build starts after little more than dialTimeout.
const (
	dialTimeout     = 3 * time.Second
	idleTimeout     = 15 * time.Second
	downloadTimeout = 5 * time.Minute
)

// newTransport returns a transport whose connections fail when nothing arrives for idle.
func newTransport(idle time.Duration) http.RoundTripper {
	dialer := net.Dialer{Timeout: dialTimeout}
	return &http.Transport{
		Proxy:             http.ProxyFromEnvironment,
		ForceAttemptHTTP2: true,
		DialContext: func(ctx context.Context, network, address string) (net.Conn, error) {
			c, err := dialer.DialContext(ctx, network, address)
			return idleConn{c, idle}, err
		},
	}
}

type idleConn struct {
	net.Conn
	timeout time.Duration
}

func (c idleConn) Read(b []byte) (int, error) {
	if err := c.SetReadDeadline(time.Now().Add(c.timeout)); err != nil {
		return 0, err
	}
	return c.Conn.Read(b)
}

// downloadAll downloads programs in parallel, and returns those that it could not get.
func (p *provider) downloadAll(ctx context.Context, missing []target) (misses []miss) {
	ctx, cancel := context.WithTimeout(ctx, downloadTimeout)
	defer cancel()
	published := slices.DeleteFunc(slices.Clone(missing), func(t target) bool { return t.image == "" })
	if len(published) == 0 {
		return nil
	}
	p.printf("getting %s\n", joined(published))
	errs := make([]error, len(published))
	var group sync.WaitGroup
	for i, t := range published {
		group.Go(func() { errs[i] = p.download(ctx, t) })
	}
	group.Wait()
	for i, t := range published {
		// Not in parallel: a file that a process is about to be started with must not be open elsewhere.
		if errs[i] == nil {
			errs[i] = p.install(ctx, t)
		}
		if errs[i] != nil {
			_ = os.Remove(p.downloaded(t)) // It may not exist.
			misses = append(misses, miss{t, t.image, errs[i]})
		}
	}
	return misses
}

// download takes a program out of the image that its project publishes. The registry client compares
// the checksum of all that it reads.
func (p *provider) download(ctx context.Context, t target) error {
	ref, err := name.ParseReference(t.image + ":" + t.version)
	if err != nil {
		return err
	}
	image, err := remote.Image(ref,
		remote.WithContext(ctx),
		remote.WithTransport(p.transport),
		remote.WithPlatform(v1.Platform{OS: runtime.GOOS, Architecture: runtime.GOARCH}),
		remote.WithRetryBackoff(remote.Backoff{Duration: time.Second, Steps: 2}),
	)
	if err != nil {
		return rootCause(err)
	}
	layers, err := image.Layers()
	if err != nil {
		return rootCause(err)
	}
	// The program is in the last layer or close to it.
	for _, layer := range slices.Backward(layers) {
		found, err := extract(layer, t.name, p.downloaded(t))
		if err != nil {
			return fmt.Errorf("read %s: %w", ref, rootCause(err))
		}
		if found {
			return nil
		}
	}
	return fmt.Errorf("%s holds no program %s", ref, t.name)
}

// downloaded is where a program is until it has been checked.
func (p *provider) downloaded(t target) string { return filepath.Join(p.cache, "."+t.name) }

// install keeps a downloaded program when it runs on this machine and is of the pinned version.
func (p *provider) install(ctx context.Context, t target) error {
	reported, err := p.reportedVersion(ctx, t)
	if err != nil {
		return err
	}
	if !strings.Contains(reported, strings.TrimPrefix(t.version, "v")) {
		return fmt.Errorf("the published program is not %s, but reports %q", t.version, reported)
	}
	return os.Rename(p.downloaded(t), p.cached(t))
}

// reportedVersion runs a downloaded program.
func (p *provider) reportedVersion(ctx context.Context, t target) (string, error) {
	args := t.versionArgs
	if args == nil {
		args = []string{"--version"}
	}
	out, err := exec.CommandContext(ctx, p.downloaded(t), args...).CombinedOutput()
	if err != nil {
		return "", fmt.Errorf("the published program does not run: %w: %s", err, bytes.TrimSpace(out))
	}
	return string(bytes.TrimSpace(out)), nil
}

// extract writes the program of that name, in whatever folder of the layer it is, to a file.
func extract(layer v1.Layer, program, file string) (found bool, err error) {
	content, err := layer.Uncompressed()
	if err != nil {
		return false, err
	}
	defer content.Close()
	for r := tar.NewReader(content); !found; {
		header, err := r.Next()
		if errors.Is(err, io.EOF) {
			return false, nil
		}
		if err != nil {
			return false, err
		}
		if header.Typeflag != tar.TypeReg || path.Base(header.Name) != program || header.Mode&0o111 == 0 {
			continue
		}
		if err := write(r, file); err != nil {
			return false, err
		}
		found = true
	}
	// The checksum is compared at the end of the layer.
	_, err = io.Copy(io.Discard, content)
	return found, err
}

func write(from io.Reader, file string) error {
	f, err := os.OpenFile(file, os.O_CREATE|os.O_WRONLY|os.O_TRUNC, 0o755)
	if err != nil {
		return err
	}
	_, err = io.Copy(f, from)
	return errors.Join(err, f.Close())
}

// rootCause shortens an error of the network to its cause.
func rootCause(err error) error {
	var dns *net.DNSError
	if errors.As(err, &dns) {
		return fmt.Errorf("the name %s cannot be resolved", dns.Name)
	}
	var op *net.OpError
	if errors.As(err, &op) {
		return op.Err
	}
	return err
}
