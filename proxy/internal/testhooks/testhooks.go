// Package testhooks has the settings of a data plane that only the simulation uses, to compare two runs of the same scenario.
//
// proxy.Options embeds an Option, which has no exported field or method. So it adds nothing to what a release promises to keep.
package testhooks

import (
	"context"
	"net"
	"net/http"

	"github.com/gangway-serving/gangway/proxy/internal/random"
)

// Settings are zero for the ordinary data plane.
type Settings struct {
	// LacksRules removes the rules for trouble that apply by default: the quarantine, and newest first in a queue. Such a twin
	// shows what the rules cost ordinary traffic.
	LacksRules bool
	Seed       random.Seed
	// BeforePick lets the simulation order the requests that wake together. slotsAt is the ID of the server on which a queue has
	// given the request its slots, or 0.
	BeforePick func(r *http.Request, slotsAt uint64)
	// DialAuditLog connects the audit log to an endpoint on the simulated network.
	DialAuditLog func(ctx context.Context, network, address string) (net.Conn, error)
}

// Option holds the Settings.
type Option struct{ settings Settings }

func (o *Option) option() *Option { return o }

// Options is a struct that embeds an Option.
type Options interface{ option() *Option }

// Of returns the Settings in the options.
func Of(o Options) *Settings { return &o.option().settings }
