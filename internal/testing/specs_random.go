package gangwaytesting

import (
	"fmt"
	"math/rand/v2"
	"strings"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
)

// SpecGenerator generates random specs and spec changes that pass admission, in the notation of ParseSpec and
// ChangeSpec. They cover all fields that determine which Pods exist.
type SpecGenerator struct {
	*rand.Rand
	byRole bool
	tag    int
}

// NewSpecGenerator returns a generator whose output is determined by seed.
func NewSpecGenerator(seed uint64) SpecGenerator {
	return SpecGenerator{Rand: rand.New(rand.NewPCG(seed, 1))}
}

// Pick returns one of the given strings at random.
func (g *SpecGenerator) Pick(from ...string) string { return from[g.IntN(len(from))] }

// Spec returns random settings for ParseSpec.
func (g *SpecGenerator) Spec() string {
	spec := ""
	g.byRole = g.IntN(4) == 0
	if g.byRole {
		spec += "type=role recovery=" + g.Pick("RoleRecreate", "RoleRecreate", "None")
	} else {
		spec += "type=group recovery=" + g.Pick("RoleRecreate", "ServingGroupRecreate", "None")
		spec += g.limits()
	}
	spec += fmt.Sprintf(" replicas=%d grace=%s deadline=%s history=%s", g.IntN(5), g.Pick("0", "0", "60"), g.Pick("1800", "120"), g.Pick("10", "0", "1"))
	return spec + " roles=" + g.Pick("a:1:0", "a:1:0", "a:2:0", "a:1:1", "a:1:1,b:1:0", "a:2:0,b:1:1", "a:0:0,b:2:1")
}

// limits returns random maxUnavailable, maxSurge and partition settings.
func (g *SpecGenerator) limits() string {
	out := " maxUnavailable=" + g.Pick("1", "1", "2", "50%", "0")
	surge := g.Pick("0", "0", "1", "50%")
	if strings.HasSuffix(out, "=0") {
		surge = g.Pick("1", "2")
	}
	return out + " maxSurge=" + surge + " partition=" + g.Pick("0", "0", "0", "1", "2", "50%")
}

// Change returns a random change to ms, whose spec must come from this generator. Its words are the arguments for
// ChangeSpec.
func (g *SpecGenerator) Change(ms *workloadv1alpha1.ModelServing) string {
	roles := ms.Spec.Template.Roles
	role := roles[g.IntN(len(roles))].Name
	switch g.IntN(16) {
	case 0, 1, 2:
		g.tag++
		return fmt.Sprintf("image %s %d", role, 1+g.tag)
	case 3:
		return fmt.Sprintf("image %s %d", role, 1+g.IntN(g.tag+1))
	case 4:
		return "image " + role + " broken"
	case 5, 6, 7:
		return fmt.Sprintf("replicas %d", g.IntN(6))
	case 8:
		return fmt.Sprintf("roleReplicas %s %d", role, g.IntN(4))
	case 9:
		return fmt.Sprintf("workers %s %d", role, g.IntN(3))
	case 10:
		return "paused " + g.Pick("true", "false", "false")
	case 11:
		if g.byRole {
			return "recovery " + g.Pick("RoleRecreate", "None")
		}
		return "recovery " + g.Pick("RoleRecreate", "ServingGroupRecreate", "None")
	case 12, 13:
		if g.byRole {
			return g.Pick("rolePartition ", "roleMaxUnavailable ") + role + g.Pick(" 1", " 2", " 50%")
		}
		return g.limit(ms.Spec.RolloutStrategy.RollingUpdateConfiguration)
	case 14:
		if g.IntN(2) == 0 {
			return "norole b"
		}
		return fmt.Sprintf("role b %d %d", 1+g.IntN(2), g.IntN(2))
	default:
		return fmt.Sprintf("minimum %s %d", role, g.IntN(3))
	}
}

// limit returns a random change to the partition, maxUnavailable or maxSurge. It never makes maxUnavailable and
// maxSurge both 0.
func (g *SpecGenerator) limit(c *workloadv1alpha1.RollingUpdateConfiguration) string {
	switch g.IntN(3) {
	case 0:
		return "partition " + g.Pick("0", "0", "1", "3", "50%", "100%")
	case 1:
		if c != nil && c.MaxSurge != nil && c.MaxSurge.String() != "0" {
			return "maxUnavailable " + g.Pick("0", "1", "2")
		}
		return "maxUnavailable " + g.Pick("1", "2", "50%")
	default:
		if c != nil && c.MaxUnavailable != nil && c.MaxUnavailable.String() == "0" {
			return "maxSurge " + g.Pick("1", "2")
		}
		return "maxSurge " + g.Pick("0", "1", "50%")
	}
}
