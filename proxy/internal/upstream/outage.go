package upstream

import "github.com/gangway-serving/gangway/proxy/internal/health"

// IsDown is health.Group.IsDown. Frozen prefill servers show as the silence of decode.
func (c *Cluster) IsDown() bool { return c.health.IsDown() }

// Admit is health.Group.Admit.
func (c *Cluster) Admit() (_ health.Visit, isAdmitted bool) { return c.health.Admit() }

// FailsEverywhere is health.Group.FailsEverywhere for either role. The Cluster can be nil.
func (c *Cluster) FailsEverywhere() bool {
	return c != nil && (c.health.FailsEverywhere() || c.prefill.FailsEverywhere())
}
