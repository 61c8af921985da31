package gateway

import (
	"context"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"net/http"
	"strings"
	"sync"
	"syscall"
	"testing"
	"testing/iotest"
	"time"

	"golang.org/x/sync/errgroup"
	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/e2e/modelserver"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// mixedClient sends one request.
type mixedClient func(ctx context.Context, prompt string) error

// strandsNoBlocks sends 200 requests: ten from each of 18 clients, and ten that leave each engine while it is frozen.
func (p *onePair) strandsNoBlocks(t *testing.T) {
	const each, atOnce = 10, 24
	chat := func(wantCode int, more members) mixedClient {
		return func(ctx context.Context, prompt string) error {
			return p.wantPlainAnswer(ctx, wantCode, chatPath, chatRequest(prompt).with(more))
		}
	}
	clients := []struct {
		name string
		send mixedClient
	}{
		{"a chat", chat(200, nil)},
		{"a stream", chat(200, streamed)},
		{"n: 2", chat(200, members{"n": 2})},
		{"n: 2, streamed", chat(200, streamed.with(members{"n": 2}))},
		{"other limits", chat(200, members{"max_completion_tokens": 4, "min_tokens": 3})},
		{"a stop at the first token", chat(200, members{"stop": " "})},
		{"a short prompt", func(ctx context.Context, prompt string) error { return chat(200, nil)(ctx, prompt[:9]) }},
		{"a prompt that both have", func(ctx context.Context, _ string) error {
			return chat(200, nil)(ctx, words("common", promptWords))
		}},
		{"a list of prompts", func(ctx context.Context, prompt string) error {
			return p.wantPlainAnswer(ctx, 200, completionsPath, completionRequest([]string{prompt, prompt[3:]}))
		}},
		{"a bad temperature", chat(400, members{"temperature": -1})},
		// Prefill does not get these members, so only decode refuses them.
		{"too many tokens", chat(400, members{"max_tokens": 1_000_000})},
		{"a bad minimum", chat(400, streamed.with(members{"min_tokens": 7}))},
		{"options without a stream", chat(400, streamed.with(members{"stream": false}))},
		{"leaves within its body", p.leaveWithinTheBody},
		{"leaves after a token", p.leaveAfterAToken},
		{"leaves a stream at any time", p.leaveAtAnyTime(streamed)},
		{"leaves at any time", p.leaveAtAnyTime(nil)},
		{"sends the members of engines", p.askForAHandOver},
	}
	transferred, _ := p.decodePrompts(t)
	var group errgroup.Group
	group.SetLimit(atOnce)
	for _, i := range rand.New(rand.NewPCG(1, 1)).Perm(each * len(clients)) {
		c := clients[i%len(clients)]
		group.Go(func() error {
			if err := c.send(t.Context(), words(fmt.Sprint("mixed ", i), promptWords)); err != nil {
				t.Errorf("request %d, %s: %v", i, c.name, err)
			}
			return nil
		})
	}
	_ = group.Wait() // Each has reported its error.
	p.wantNoCrash(t)
	p.waitNoBlocksHeld(t)
	if now, _ := p.decodePrompts(t); now-transferred < 6*each {
		t.Errorf("only %d prompts were transferred, so the test shows little", now-transferred)
	}

	for _, pod := range []*corev1.Pod{p.decode, p.prefill} {
		p.leaveWhileFrozen(t, pod, each)
		p.waitNoBlocksHeld(t)
	}
	p.wantNoCrash(t)
}

// wantPlainAnswer also notices blocks that were freed too early, and then overwritten.
func (p *onePair) wantPlainAnswer(ctx context.Context, wantCode int, path string, request members) error {
	plain, got, err := p.askBoth(ctx, path, request)
	plain.CachedTokens = got.CachedTokens
	return errors.Join(err, gangwaytesting.Equal(wantCode, plain.Code), gangwaytesting.Equal(plain, got))
}

// askForAHandOver would make decode hold blocks for a reader that never comes.
func (p *onePair) askForAHandOver(ctx context.Context, prompt string) error {
	r, err := p.post(ctx, chatRequest(prompt[:9]).with(members{"kv_transfer_params": members{"do_remote_decode": true}}))
	return errors.Join(err, gangwaytesting.Equal(http.StatusOK, r.Code))
}

// leave sends a request whose answer cannot be complete before ctx ends.
func (p *onePair) leave(ctx context.Context, prompt string, options members) error {
	if r, err := p.post(ctx, chatRequest(prompt).with(options).with(members{"max_tokens": endless})); ctx.Err() == nil {
		return fmt.Errorf("it ended before the client left, with %d %.300s: %w", r.Code, r.Body, err)
	}
	return nil
}

// leaveAtAnyTime covers the few steps of both engines up to the first tokens.
func (p *onePair) leaveAtAnyTime(options members) mixedClient {
	return func(ctx context.Context, prompt string) error {
		ctx, cancel := context.WithTimeout(ctx, time.Duration(prompt[1]-'a')*40*time.Millisecond)
		defer cancel()
		return p.leave(ctx, prompt, options)
	}
}

func (p *onePair) leaveAfterAToken(ctx context.Context, prompt string) error {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	if err := p.chat.stream(ctx, prompt, endless, func(string) { cancel() }); ctx.Err() == nil {
		return err
	}
	return nil
}

func (p *onePair) leaveWithinTheBody(ctx context.Context, prompt string) error {
	left := errors.New("the client leaves")
	body := io.MultiReader(strings.NewReader(chatRequest(prompt).String()[:len(prompt)]), iotest.ErrReader(left))
	request, err := http.NewRequestWithContext(ctx, http.MethodPost, p.address()+chatPath, body)
	if err != nil {
		return err
	}
	request.Header.Set("Content-Type", "application/json")
	response, err := p.http.Do(request)
	if errors.Is(err, left) {
		return nil
	}
	if err == nil {
		return errors.Join(fmt.Errorf("half a body gets %s", response.Status), response.Body.Close())
	}
	return err
}

// leaveWhileFrozen lets clients leave when a server has their requests, and its engine has not seen them.
func (p *onePair) leaveWhileFrozen(t *testing.T, pod *corev1.Pod, n int) {
	before := p.received(t, pod)
	signalEngine(t, pod, syscall.SIGSTOP)
	defer signalEngine(t, pod, syscall.SIGCONT)
	var clients sync.WaitGroup
	defer clients.Wait()
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	for i := range n {
		clients.Go(func() {
			if err := p.leave(ctx, words(fmt.Sprint(i, pod.Name), promptWords), members{"stream": i%2 == 0}); err != nil {
				t.Errorf("a request while %s is frozen: %v", pod.Name, err)
			}
		})
	}
	p.waitReceived(t, pod, before+n)
}

func (p *onePair) post(ctx context.Context, request members) (modelserver.Response, error) {
	return modelserver.Request(ctx, p.http, http.MethodPost, p.address()+chatPath, request.String())
}
