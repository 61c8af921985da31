// Package testhooks holds the proxy settings that only the simulation uses, to compare two runs of the same scenario.
//
// proxy.Options embeds an Option, which has no exported fields or methods, so the hooks do not become part of the
// released API.
package testhooks

import (
	"context"
	"net"
	"net/http"

	"github.com/gangway-serving/gangway/proxy/internal/random"
)

// Settings are the hooks that the simulation can set. All of them are zero in production.
type Settings struct {
	// LacksRules disables two protections that are on by default: the request quarantine, and serving the newest queued
	// request first. Comparing with such a run shows what these protections cost ordinary traffic.
	LacksRules bool
	Seed       random.Seed
	// BeforePick is called before a server is picked, so that the simulation can order requests that become runnable at
	// the same time. slotsAt is the ID of the server on which a queue has given the request its slots, or 0.
	BeforePick func(r *http.Request, slotsAt uint64)
	// DialAuditLog connects the audit log to an endpoint on the simulated network.
	DialAuditLog func(ctx context.Context, network, address string) (net.Conn, error)
}

// Option holds the Settings, and keeps them out of the public API of the struct that embeds it.
type Option struct{ settings Settings }

func (o *Option) option() *Option { return o }

// Options is implemented by a pointer to any struct that embeds an Option.
type Options interface{ option() *Option }

// Of returns a pointer to the Settings that are embedded in o.
func Of(o Options) *Settings { return &o.option().settings }
