//go:build linux

package main

import (
	"context"
	"encoding/json"
	"fmt"
)

// client talks to one replica of a router.
type client interface {
	// send returns when the router has chosen a port or buffered the call. If the router has not named a rank, engines lists all ranks
	// of that port.
	send(ctx context.Context, call int, prompt []block) (engines []int, _ stream, _ error)
}

// stream is an answer. Each method returns when the router has seen that part of it.
type stream interface {
	firstToken() error
	end(usage) error
}

// replay does each command completely before the next, so the router sees everything in the order of the simulation.
type replay struct {
	setup    setup
	engines  *engines
	replicas *replicas
	clients  []client
	clock    clock
	open     map[int]stream
	buffered *buffered
}

func (r *replay) connect(ctx context.Context) error {
	if err := r.replicas.awaitChecks(ctx); err != nil {
		return err
	}
	for _, replica := range r.setup.Replicas {
		c, err := r.newClient(ctx, replica.Address)
		if err != nil {
			return fmt.Errorf("connect to %s: %w", replica.Address, err)
		}
		r.clients = append(r.clients, c)
	}
	r.clock = clock{pace: r.setup.Pace}
	return nil
}

func (r *replay) newClient(ctx context.Context, address string) (client, error) {
	chats := newChats(r.setup.Seed)
	switch r.setup.Protocol {
	case "proxy":
		p := proxy{address: address, chats: chats, engines: r.engines}
		if r.setup.ShortPromptsFirst {
			return &bufferingProxy{p, r.buffered}, nil
		}
		return &p, nil
	case "picker":
		// It knows an engine once it has read its metrics.
		if err := r.engines.awaitScrapes(len(r.setup.Replicas)); err != nil {
			return nil, err
		}
		return newPicker(address, chats, r.setup.Engines)
	case "selector":
		return newSelector(ctx, address, r.setup.Engines)
	}
	return nil, fmt.Errorf("the protocol %q is unknown", r.setup.Protocol)
}

func (r *replay) do(ctx context.Context, c command, out *json.Encoder) error {
	if c.Op == "publish" {
		return r.publish(c.Stats)
	}
	r.clock.waitUntil(c.At)
	r.replicas.clock.advanceTo(c.At)
	switch c.Op {
	case "send":
		engines, err := r.send(ctx, c)
		if err != nil {
			return err
		}
		return out.Encode(choice{engines, r.clock.late})
	case "collect":
		released, err := r.buffered.collect(ctx)
		if err != nil {
			return err
		}
		return out.Encode(released)
	case "first_token":
		return r.open[c.Call].firstToken()
	case "end":
		defer delete(r.open, c.Call)
		return r.open[c.Call].end(c.Usage)
	}
	return fmt.Errorf("the command %q is unknown", c.Op)
}

func (r *replay) publish(all []stats) error {
	r.engines.publish(all)
	if !r.setup.AwaitsScrapes {
		return nil
	}
	return r.engines.awaitScrapes(len(r.setup.Replicas))
}

func (r *replay) send(ctx context.Context, c command) (engines []int, err error) {
	// Routers take in first tokens, metrics and KV events in the background. In life that is over long before the next
	// request, and in lockstep it must be too, however busy the machine is.
	if r.setup.Pace == nil {
		if err := r.replicas.awaitIdle(); err != nil {
			return nil, err
		}
	}
	engines, r.open[c.Call], err = r.clients[c.Replica].send(ctx, c.Call, c.Blocks)
	return engines, err
}
