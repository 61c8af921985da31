package simulation

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/gangway-serving/gangway/internal/autoscale"
	"github.com/gangway-serving/gangway/internal/wire/demand"
)

// These times are shorter than on a real cluster, so that the replica count changes several times in a run of a few
// minutes.
const (
	loadingTime    = 20 * time.Second
	scaleDownDelay = 30 * time.Second
)

// replica is the Kubernetes state of an engine.
type replica struct {
	created time.Duration
	// isRouted is true if the proxy Pods may send new requests to the engine. isLeaving is true once the engine is
	// being removed. It keeps its GPU until it has finished its requests.
	isRouted, isLeaving bool
}

// replicas is the scaling state of a model. The real autoscaler decides when engines are added and removed.
type replicas struct {
	wanted, created int
	memory          autoscale.History
	// scaling contains the autoscaler's state for each second of the run.
	scaling []scaling
}

type scaling struct {
	size demand.Size
	// needed is the number of replicas that the current load requires, and wanted is the autoscaler's decision. withGPU
	// is the number of engines that exist.
	needed, wanted, withGPU int
}

func (d *deployment) routed() []*engine {
	return slices.DeleteFunc(slices.Clone(d.engines), func(e *engine) bool { return !e.isRouted })
}

// listed returns the engines that appear in the proxy Pods' endpoints, which include draining engines if ListsDraining
// is set.
func (d *deployment) listed() []*engine {
	return slices.DeleteFunc(slices.Clone(d.engines), func(e *engine) bool { return !e.isRouted && (!e.isLeaving || !d.ListsDraining) })
}

func (d *deployment) staying() []*engine {
	return slices.DeleteFunc(slices.Clone(d.engines), func(e *engine) bool { return e.isLeaving })
}

func (m *model) flag() demand.Size {
	return demand.Size{Slots: m.StatedSlots, Origin: demand.VLLMFlag}
}

// autoscale runs the real autoscaler as the control plane would, and records the result. It is called once per second.
func (d *deployment) autoscale(total demand.Total) {
	s := scaling{withGPU: len(d.engines)}
	if d.MaxReplicas > 0 {
		s.size = demand.BetterSize(d.flag(), total.Sizes[demand.Main])
		delay := cmp.Or(d.ScaleDownDelay, scaleDownDelay)
		policy := autoscale.Policy{Min: d.Engines, Max: d.MaxReplicas, Target: autoscale.DefaultTarget(s.size), Delay: delay}
		seen := autoscale.Observation{
			Time: time.Now(), Requests: total.InSequences()[demand.Main], Complete: true, Replicas: d.wanted, Serving: len(d.routed()),
		}
		var decision autoscale.Decision
		decision, d.memory = autoscale.Decide(policy, d.memory, seen)
		d.wanted, s.needed = decision.Replicas, (seen.Demand()+policy.Target-1)/policy.Target
	}
	s.wanted = d.wanted
	d.scaling = append(d.scaling, s)
}

// manage simulates the manager: it advances the rollout, and adds or removes engines to reach the desired count. It is
// called once per second, and returns the engines to start.
func (d *deployment) manage(now time.Duration) (added []*engine) {
	isOld := func(e *engine) bool { return e.created < d.Rollout && d.Rollout <= now }
	loading := cmp.Or(d.LoadingTime, loadingTime)
	available := slices.DeleteFunc(d.routed(), func(e *engine) bool { return e.isNew() && now < e.created+loading+d.MinReady })
	if staying := d.staying(); len(available) > d.wanted && isOld(staying[0]) && !d.isHeld(now) {
		staying[0].isLeaving = true
	}
	count, staying := d.wanted, d.staying()
	if slices.ContainsFunc(staying, isOld) {
		count++ // Add one replica for the rollout's maxSurge.
	}
	for _, e := range staying[min(count, len(staying)):] {
		e.isLeaving = true
	}
	for range count - len(staying) {
		added = append(added, d.addEngine(now))
	}
	d.engines = slices.DeleteFunc(d.engines, func(e *engine) bool { return e.isLeaving && !e.isRouted && e.isIdle() })
	for _, e := range d.engines {
		e.isRouted = !e.isLeaving && (e.isRouted || now >= e.created+loading)
	}
	return added
}

func (d *deployment) addEngine(now time.Duration) *engine {
	e := &engine{
		model: d.model, name: fmt.Sprint(cmp.Or(d.Name, "engine"), " ", d.created), ip: fmt.Sprint("198.51.100.", d.firstIP+d.created),
		created: now, cached: map[uint64]bool{},
	}
	if e.isNew() {
		e.defect = d.Defect
	}
	d.equip(e)
	d.created++
	d.engines = append(d.engines, e)
	return e
}
