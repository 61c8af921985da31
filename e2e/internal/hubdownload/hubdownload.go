// Package hubdownload downloads a pinned model from Hugging Face. Its own client needs Python, which the demo does not.
package hubdownload

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/url"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"time"
)

// Model is one commit of a repository.
type Model struct {
	Repository, Commit string
	Files              []File
}

// File is a file in the top folder of a repository.
type File struct {
	Name   string
	Size   int64
	SHA256 string
}

// Client fills a cache of models, which several processes can share.
type Client struct {
	endpoint *url.URL
	offline  bool
	cache    string
	out      io.Writer
	// A request fails if its response does not begin within responseTimeout, or then stops for idleTimeout.
	responseTimeout, idleTimeout time.Duration
}

// NewClient returns a client that reports its progress to out. It reads HF_ENDPOINT and HF_HUB_OFFLINE as
// Hugging Face's own client does.
func NewClient(out io.Writer) (*Client, error) {
	return NewClientOf(cmp.Or(os.Getenv("HF_ENDPOINT"), "https://huggingface.co"), out)
}

// NewClientOf is NewClient for the hub at an address.
func NewClientOf(address string, out io.Writer) (*Client, error) {
	cache, err := os.UserCacheDir()
	if err != nil {
		return nil, fmt.Errorf("find a folder for models: %w; set XDG_CACHE_HOME to an absolute path", err)
	}
	endpoint, err := url.Parse(address)
	if err != nil || endpoint.Host == "" || !slices.Contains([]string{"http", "https"}, endpoint.Scheme) {
		// The value is not shown, because it can have a password.
		return nil, errors.New("HF_ENDPOINT is no URL; unset it, or give it the form https://HOST")
	}
	return &Client{
		endpoint:        endpoint,
		offline:         slices.Contains([]string{"1", "ON", "TRUE", "YES"}, strings.ToUpper(os.Getenv("HF_HUB_OFFLINE"))),
		cache:           filepath.Join(cache, "gangway", "models"),
		out:             out,
		responseTimeout: 10 * time.Second,
		idleTimeout:     30 * time.Second,
	}, nil
}

// Get returns a folder in which all files of the model have their checksums. It downloads those that are missing or damaged.
func (c *Client) Get(ctx context.Context, m Model) (string, error) {
	dir := filepath.Join(c.cache, path.Base(m.Repository)+"-"+m.Commit)
	lock, err := lockFolder(dir)
	if err != nil {
		return "", fmt.Errorf("open the cache of models: %w", err)
	}
	defer lock.Close()

	missing := slices.DeleteFunc(slices.Clone(m.Files), func(f File) bool { return f.isIn(dir) })
	if len(missing) > 0 && c.offline {
		return "", errors.New("HF_HUB_OFFLINE is set")
	}
	p := &progress{out: c.out, name: m.Repository, dir: dir}
	for _, f := range missing {
		p.total += f.Size
	}
	for _, f := range missing {
		if err := c.download(ctx, m, f, dir, p); err != nil {
			return "", fmt.Errorf("get %s from %s: %w", f.Name, c.endpoint.Host, withoutAddresses(err))
		}
	}
	return dir, nil
}

// lockFolder creates a folder, and waits until no other process uses it. Closing the result ends the lock.
func lockFolder(dir string) (io.Closer, error) {
	if err := os.MkdirAll(dir, 0o755); err != nil {
		return nil, err
	}
	f, err := os.Open(dir)
	if err != nil {
		return nil, err
	}
	if err := syscall.Flock(int(f.Fd()), syscall.LOCK_EX); err != nil {
		return nil, errors.Join(err, f.Close())
	}
	return f, nil
}

func (f File) isIn(dir string) bool {
	content, err := os.Open(filepath.Join(dir, f.Name))
	if err != nil {
		return false
	}
	defer content.Close()
	return f.verify(content) == nil
}

// verify reads at most one byte more than the file should have, so that a server cannot fill the disk.
func (f File) verify(content io.Reader) error {
	hash := sha256.New()
	if _, err := io.Copy(hash, io.LimitReader(content, f.Size+1)); err != nil {
		return err
	}
	if hex.EncodeToString(hash.Sum(nil)) != f.SHA256 {
		return errors.New("the content does not have the pinned checksum")
	}
	return nil
}

// download gives a file its name only when it has its checksum.
func (c *Client) download(ctx context.Context, m Model, f File, dir string, progress io.Writer) error {
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	silence := time.AfterFunc(c.responseTimeout, func() { cancel(errSilent) })
	defer silence.Stop()

	address := c.endpoint.JoinPath(m.Repository, "resolve", m.Commit, f.Name)
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, address.String(), http.NoBody)
	if err != nil {
		return err
	}
	response, err := http.DefaultClient.Do(request)
	if err != nil {
		return cmp.Or(context.Cause(ctx), err)
	}
	defer response.Body.Close()
	if response.StatusCode != http.StatusOK {
		return fmt.Errorf("status %d", response.StatusCode)
	}
	silence.Reset(c.idleTimeout)

	partial, err := os.Create(filepath.Join(dir, f.Name+".partial"))
	if err != nil {
		return err
	}
	err = f.verify(io.TeeReader(response.Body, io.MultiWriter(partial, progress, postponer{silence, c.idleTimeout})))
	if err = cmp.Or(err, partial.Close()); err != nil {
		_ = os.Remove(partial.Name()) // If it stays, the next download overwrites it.
		return cmp.Or(context.Cause(ctx), err)
	}
	return os.Rename(partial.Name(), filepath.Join(dir, f.Name))
}

var errSilent = errors.New("the server does not respond")

// postponer restarts a timer whenever data arrives.
type postponer struct {
	timer *time.Timer
	by    time.Duration
}

func (p postponer) Write(data []byte) (int, error) {
	p.timer.Reset(p.by)
	return len(data), nil
}

// withoutAddresses shortens an error of the network to its cause. The URL of a redirect has a long signature.
func withoutAddresses(err error) error {
	if _, ok := errors.AsType[*net.DNSError](err); ok {
		return errors.New("the name cannot be resolved")
	}
	if op, ok := errors.AsType[*net.OpError](err); ok {
		return op.Err
	}
	if request, ok := errors.AsType[*url.Error](err); ok {
		return request.Err
	}
	return err
}
