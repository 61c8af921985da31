//go:build linux

package main

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"time"
)

var errNotForwarded = errors.New("the router responded without forwarding the request")

// proxy is the client of a router that forwards requests itself.
type proxy struct {
	address string
	chats   *chats
	engines *engines
}

func (p *proxy) send(ctx context.Context, _ int, prompt []block) ([]int, stream, error) {
	if len(p.engines.arrivals) > 0 {
		return nil, nil, errors.New("the router has sent an earlier request twice")
	}
	s := p.start(ctx, chatPath, prompt)
	select {
	case a := <-p.engines.arrivals:
		s.response = a.response
		return a.engines, s, nil
	case err := <-s.seen:
		return nil, nil, errors.Join(errNotForwarded, err)
	case <-time.After(patience):
		return nil, nil, errors.New("the request has reached no engine")
	}
}

func (p *proxy) start(ctx context.Context, path string, prompt []block) *proxied {
	s := &proxied{seen: make(chan error, 2), withCachedTokens: p.engines.setup.CachedTokens}
	go func() { s.seen <- s.read(ctx, "http://"+p.address+path, p.chats.body(prompt)) }()
	return s
}

// proxied has both ends of an answer.
type proxied struct {
	response         chan<- []byte
	withCachedTokens bool
	// seen gets a value when the client has the first token, and when it has the end.
	seen chan error
}

func (s *proxied) read(ctx context.Context, url string, body []byte) error {
	response, err := open(ctx, http.MethodPost, url, body)
	if err != nil {
		return err
	}
	defer response.Close() //nolint:errcheck // Read only.
	if _, err := io.ReadFull(response, make([]byte, 1)); err != nil {
		return err
	}
	s.seen <- nil
	rest, err := io.ReadAll(response)
	if err == nil && !bytes.Contains(rest, []byte("data: [DONE]")) {
		return fmt.Errorf("the stream is incomplete: %s", rest)
	}
	return err
}

func (s *proxied) firstToken() error {
	s.response <- []byte(firstEvent)
	return s.awaitClient()
}

func (s *proxied) end(u usage) error {
	s.response <- lastEvents(u, s.withCachedTokens)
	close(s.response)
	return s.awaitClient()
}

func (s *proxied) awaitClient() error {
	select {
	case err := <-s.seen:
		return err
	case <-time.After(patience):
		return errors.New("the router does not pass the answer on")
	}
}
