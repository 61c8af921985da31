// Package testhooks holds the proxy settings that only the simulation uses, to compare two runs of the same scenario.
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
