package balancer

import (
	"testing"

	"github.com/gangway-serving/gangway/internal/wire/balancing"
)

func TestARemovedServerDoesNotCountAsTried(t *testing.T) {
	p := isolatedPlanes(t, 1, 3, balancing.Settings{})[0]
	config := p.config
	r := &Request{Affinity: new(Affinity), Tried: []*Record{config.Servers[0].Record, config.Servers[1].Record}}
	config.Servers = config.Servers[1:]
	latest := p.shared.NewPicker(config)
	if latest.HasTriedAll(r) {
		t.Error("HasTriedAll is true, but the last server has not been tried")
	}
	r.Tried = append(r.Tried, config.Servers[1].Record)
	if !latest.HasTriedAll(r) {
		t.Error("HasTriedAll is false after every server was tried")
	}
}
