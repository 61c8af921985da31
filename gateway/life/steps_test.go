package life_test

import (
	"encoding/json"
	"slices"
	"strconv"
	"strings"
	"time"

	jsonpatch "github.com/evanphx/json-patch/v5"
	corev1 "k8s.io/api/core/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// step is a user action or an event that a script can name. A script line consists of the step's name and an argument,
// which is passed to do. A step that does not apply to the model does nothing.
type step struct {
	name string
	// weight is the relative frequency with which the generator picks the step, so 0 means that it is never picked at
	// random. When the generator picks the step, it also picks one of arguments.
	weight    int
	arguments []string
	do        func(w *world, argument string)
}

var adapters = []string{adapterPrefix + "sql", adapterPrefix + "math"}

const secondName = "other"

// edits holds the manifest changes that the "edit" step can make, by name.
var edits = map[string]func(m manifest, argument string){
	"image": func(m manifest, tag string) {
		for _, c := range m.containers {
			c.setTag(tag)
		}
	},
	"image-of-last-role": func(m manifest, tag string) { m.containers[len(m.containers)-1].setTag(tag) },
	"flag": func(m manifest, tokens string) {
		switch {
		case m.v != nil:
			m.v.Spec.EngineArgs.MaxModelLen = number(tokens)
		case m.isVLLM():
			m.setFlag("--max-model-len", tokens)
		default:
			m.setFlag("--context-length", tokens)
		}
	},
	"weights":           manifest.setWeights,
	"draft":             manifest.setDraft,
	"port":              func(m manifest, port string) { m.setPort(number(port)) },
	"rename":            func(m manifest, name string) { m.rename(name, false) },
	"rename-with-alias": func(m manifest, name string) { m.rename(name, true) },
	"adapter": func(m manifest, name string) {
		if len(list(m.models)) == 0 || !m.isVLLM() {
			return
		}
		setList(m.models, append(without(m.models, name), name))
		if !m.loadsAdapters() {
			// The flag replaces an earlier --lora-modules flag, so drop that adapter's name.
			earlier, _ := m.adapter()
			isReplaced := func(other string) bool {
				return other != name && (other == earlier || slices.Contains(adapters, other))
			}
			setList(m.models, slices.DeleteFunc(list(m.models), isReplaced))
			// With --enable-lora, a plugin treats every additional name as an adapter, so docs/pod-plugins.md advises
			// using an alias.
			if slices.Contains(list(m.models), secondName) {
				setList(m.models, without(m.models, secondName))
				setList(m.aliases, append(without(m.aliases, secondName), secondName))
			}
			m.addArgument("--enable-lora")
			m.setFlag("--lora-modules", name+"=/adapters/"+name)
		}
	},
	// The engine learns this name only if the model has a plugin.
	"second-name": func(m manifest, name string) {
		if len(list(m.models)) > 0 && !m.hasFlag("--enable-lora") {
			setList(m.models, append(without(m.models, name), name))
		}
	},
	"alias": func(m manifest, name string) {
		if len(list(m.models)) > 0 {
			setList(m.aliases, append(without(m.aliases, name), name))
		}
	},
	"drop": func(m manifest, name string) {
		if len(list(m.models)) > 0 && list(m.models)[0] != name {
			setList(m.models, without(m.models, name))
			setList(m.aliases, without(m.aliases, name))
		}
	},
	// With an empty argument, the next three edits remove their field.
	"weight": func(m manifest, weight string) {
		switch {
		case m.weight == nil:
		case weight == "":
			*m.weight = nil
		default:
			*m.weight = new(number(weight))
		}
	},
	"fallback": func(m manifest, name string) {
		if m.fallback != nil {
			*m.fallback = name
		}
	},
	"hold": func(m manifest, errors string) {
		if m.holdRolloutOn != nil {
			*m.holdRolloutOn = errors
		}
	},
	"leave":     manifest.setLeaveFailingNodes,
	"partition": manifest.setPartition,
	"in-place": func(m manifest, _ string) {
		if m.ms != nil {
			m.strategy().UpdateMethod = workloadv1alpha1.UpdateInPlace
		}
	},
}

// brokenVersions lists arguments of the "edit" step that roll out a version which never starts.
var brokenVersions = []string{
	"image=v0.36.9-broken", "image=v0.36.9-broken,rename=second", "image=v0.36.9-broken,rename-with-alias=third,weights=Org/b",
	"image=v0.36.9-broken,port=8001", "image=v0.36.9-broken,adapter=lora-sql", "weights=Org/missing,rename-with-alias=second,image=v0.36.9-broken",
}

// steps returns the general steps for a single model. Add an entry here for a new user action or event.
func steps() []step {
	return []step{
		{"edit", 10, []string{
			"image=v0.36.1", "image=v0.36.0", "image-of-last-role=v0.36.2", "flag=8192", "flag=4096", "weights=Org/b", "weights=Org/a", "port=8001", "port=8000",
			"adapter=lora-sql", "adapter=lora-math", "second-name=" + secondName, "alias=chat",
			"drop=chat", "drop=lora-sql", "drop=" + secondName, "drop=first", "in-place,image=v0.36.3",
		}, (*world).edit},
		{"edit", 8, []string{
			"rename=second", "rename=third", "rename=first", "rename-with-alias=second", "rename-with-alias=first",
			"rename=second,weights=Org/b", "rename-with-alias=second,weights=Org/b,port=8001", "rename-with-alias=third,image=v0.36.1",
		}, (*world).edit},
		{"edit", 7, []string{"partition=0", "partition=1", "partition=3", "partition=50%", "partition=75%", "partition=75%,rename=second", "partition=1,rename=second"}, (*world).edit},
		{"edit", 3, []string{"draft=Org/draft", "draft=Org/draft@v2", "draft=Org/small,rename=second", "draft=Org/missing", "draft="}, (*world).edit},
		{"edit", 3, brokenVersions, (*world).edit},
		{"gangway", 5, []string{"undo", "undo", "undo --to-revision=1", "restart", "pause", "pause", "resume"}, (*world).command},
		{"scale", 3, []string{"0", "1", "2", "3", "4"}, (*world).scale},
		{"scale-role", 1, []string{"1", "2", "3"}, (*world).scaleRole},
		{"autoscale", 3, []string{"model", "model", "role"}, (*world).autoscale},
		{"load", 5, []string{"first=1", "first=18", "second=1", "second=18", "chat=10", "lora-sql=10"}, (*world).setLoad},
		{"idle", 3, nil, func(w *world, _ string) { w.idle() }},
		{"lose", 3, []string{"one", "last", "all"}, (*world).lose},
		{"cluster", 2, []string{"full", "full", "has-room"}, (*world).setCapacity},
		{"hour", 1, nil, func(w *world, _ string) {
			w.tell("# An hour passes.")
			w.now = w.now.Add(time.Hour)
			clear(w.openUntil) // No response takes that long.
			w.translated = 0
			w.round()
		}},
		{"trip", 5, []string{"sleep", "sleep", "zero", "pause"}, (*world).roundTrip},
		{"trip", 2, brokenVersions, (*world).roundTrip},
		{"expect-ready", 0, nil, func(w *world, _ string) { w.expectReady() }},
		{"end-troubles", 0, nil, func(w *world, _ string) { w.endTroubles() }},
		// The generator puts "rest" or "rounds" after most other steps.
		{"rest", 0, nil, func(w *world, _ string) {
			w.tell("# Wait until nothing changes.")
			w.rest()
		}},
		{"rounds", 0, nil, func(w *world, n string) {
			w.tell("# Wait for %s passes of the manager.", n)
			for range number(n) {
				w.round()
			}
		}},
	}
}

func number(text string) int32 { return int32(must(strconv.Atoi(text))) }

// edit applies one or more entries of edits in a single update. text has the form NAME=ARGUMENT,NAME=ARGUMENT.
func (w *world) edit(text string) {
	w.apply(func(m manifest) {
		for edit := range strings.SplitSeq(text, ",") {
			name, argument, _ := strings.Cut(edit, "=")
			edits[name](m, argument)
		}
	})
}

func (w *world) apply(change func(manifest)) {
	before, m := editable(w.model()), editable(clone(w.model()))
	change(m)
	patch := must(jsonpatch.CreateMergePatch(must(json.Marshal(before.Object)), must(json.Marshal(m.Object))))
	if string(patch) == "{}" {
		return
	}
	w.tell("kubectl patch %s --type=merge -p '%s'", w.argument(), patch)
	if err := w.admit(m.Object); err != nil {
		w.tell("# Refused: %v", err)
		return
	}
	w.noteEdit(before, m)
}

// command runs a kubectl gangway command, such as "undo --to-revision=1", for the model.
func (w *world) command(line string) {
	args := slices.Insert(strings.Fields(line), 1, w.argument())
	w.run(args...)
}

func (w *world) run(args ...string) (succeeded bool) {
	version := w.version
	output, succeeded := w.kubectl.run(w, args...)
	w.tell("kubectl gangway %s\n# %s", strings.Join(args, " "), strings.ReplaceAll(output, "\n", "\n# "))
	if w.version != version {
		if !succeeded {
			w.violate("failed command: it has changed the model nevertheless")
		}
		w.forgetReplacedRevisions()
		w.noteRollout()
	}
	return succeeded
}

func (w *world) scale(replicas string) {
	m := editable(clone(w.model()))
	*m.replicas = new(number(replicas))
	w.tell("kubectl scale %s --replicas=%s", w.argument(), replicas)
	check(w.admit(m.Object))
	w.isScaled = true
}

func (w *world) scaleRole(replicas string) {
	if ms := w.modelServing(); ms != nil {
		roles := ms.Spec.Template.Roles
		w.run("scale", "role", w.argument(), roles[len(roles)-1].Name, "--replicas="+replicas)
		w.isScaled = true
	}
}

func (w *world) setLoad(text string) {
	name, requests, _ := strings.Cut(text, "=")
	w.tell("# Clients keep %s requests for %q open.", requests, name)
	w.load[name] = int(number(requests))
	w.activate()
}

func (w *world) endRequests() {
	clear(w.load)
	clear(w.openUntil)
	w.translated = 0
}

func (w *world) activate() {
	w.hasNoRequests = false
	w.decideScaleToZero()
}

func (w *world) idle() {
	w.tell("# No request comes for longer than idleSeconds.")
	w.endRequests()
	w.hasNoRequests = true
	w.decideScaleToZero()
}

// lose makes the kubelet evict the model's first Pod ("one"), its last Pod ("last"), or all of its Pods.
func (w *world) lose(which string) {
	pods := w.pods()
	switch {
	case len(pods) == 0:
	case which == "one":
		pods = pods[:1]
	case which == "last":
		pods = pods[len(pods)-1:]
	}
	w.evictPods(pods)
}

func (w *world) evictPods(pods []*corev1.Pod) {
	w.noteFailure(pods)
	for _, p := range pods {
		w.tell("# Pod %s is evicted by its node.", p.Name)
		if p.Spec.NodeName != "" {
			w.changePod(p, func(p *gangwaytesting.PodWrapper) { p.Failed(w.now, "Evicted", "the node was low on memory") })
		}
	}
	w.reportDeployment()
}

func (w *world) setCapacity(state string) {
	w.tell("# The cluster is %s.", state)
	w.isFull, w.podLimit = state == "full", w.countScheduledPods()
	w.noteRollout() // A rollout that was waiting for capacity continues.
}
