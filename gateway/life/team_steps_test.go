package life_test

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/wire/demand"
)

// This file defines the steps and features for team scripts. A line that begins with a model's name either creates that
// model or is a step for it:
//
//	team nodes=2+1 quota=2
//	a ModelServing loads-slowly
//	clients a=18
//	a autoscale model
//	wait 2m

// The real swapping logic runs on reports from two proxy Pods, and the checks count free GPUs independently. The mock
// scheduler counts only GPUs.

const (
	yieldTime = 15 * time.Second
	// progressDeadline is the progress deadline of a team's ModelServings. It is far below the default, so that short
	// lives reach it.
	progressDeadline = 4 * time.Minute
)

// teamSteps holds the steps that apply to the whole team instead of one model. A script's first line can also list them
// as NAME=ARGUMENT.
var teamSteps = map[string]func(t *team, argument string){
	"nodes": (*team).setNodes, "quota": (*team).setQuota, "queue": (*team).setQueue, "foreign": (*team).setForeignPod,
	// The engines that are serving on the node do not notice that its GPU breaks.
	"break-gpu-of": func(t *team, node string) {
		t.tell("# The GPU of %s breaks, but only new engines fail.", node)
		t.machine(node).hasBrokenGPU, t.machine(node).sparesServers = true, true
	},
	"repair-gpus":         func(t *team, _ string) { t.repairGPUs() },
	"packs":               func(t *team, _ string) { t.packs = true },
	"ignores-preferences": func(t *team, _ string) { t.ignoresPreferences = true },
	"drain":               func(t *team, _ string) { t.setCordon(true) },
	"uncordon":            func(t *team, _ string) { t.setCordon(false) },
	"clients": func(t *team, text string) {
		name, n, _ := strings.Cut(text, "=")
		t.tell("# Clients keep %s requests for %q open.", n, name)
		t.clients = slices.DeleteFunc(t.clients, func(c *caller) bool { return c.name == name })
		for range number(n) {
			t.clients = append(t.clients, &caller{name: name})
		}
	},
	"poll": func(t *team, text string) {
		name, pause, _ := strings.Cut(text, "=")
		pause = cmp.Or(pause, "40s")
		t.tell("# A client requests %q with pauses of %s.", name, pause)
		t.clients = append(t.clients, &caller{name: name, pause: must(time.ParseDuration(pause))})
	},
	"alternate": (*team).addAlternatingClients,
	"retry": func(t *team, name string) {
		t.tell("# A client requests %q with a timeout of 20 seconds, and retries after 5 seconds.", name)
		t.clients = append(t.clients, &caller{name: name, patience: 20 * time.Second, pause: 5 * time.Second})
	},
	"ask": func(t *team, name string) {
		t.tell("# One request comes for %q.", name)
		t.send(&caller{name: name})
	},
	"ask-and-leave": func(t *team, name string) {
		t.tell("# One request comes for %q, and its client waits for 20 seconds.", name)
		t.send(&caller{name: name, patience: 20 * time.Second})
	},
	"wait": func(t *team, d string) {
		t.tell("sleep %s", d)
		t.wait(must(time.ParseDuration(d)))
	},
	"rest": func(t *team, _ string) {
		t.tell("# Wait until nothing changes.")
		t.rest()
	},
}

// addAlternatingClients takes a list of models, as in "a,b". Each model gets requests at a fixed rate, and the requests are
// staggered so that every model is idle from time to time, but never all of them at once.
func (t *team) addAlternatingClients(list string) {
	// A model is in use for responseTime plus yieldTime after each request, which is longer than the gap.
	const gap = 30 * time.Second
	models := strings.Split(list, ",")
	t.tell("# Every %s, a request arrives for the next of %v.", gap, models)
	for i, name := range models {
		t.clients = append(t.clients, &caller{name: name, interval: time.Duration(len(models)) * gap, next: t.now.Add(time.Duration(i) * gap)})
	}
}

// memberSteps holds the steps that a team member has in addition to the steps for a single model. The generator never
// picks "has" and "says", which scripts use to assert a result.
var memberSteps = map[string]func(m *teamMember, argument string){
	"follow-advice": func(m *teamMember, _ string) { m.followAdvice() },
	"says": func(m *teamMember, text string) {
		if explanation := m.why(); !strings.Contains(explanation, text) {
			m.violate("unexpected: why does not say %q: %s", text, explanation)
		}
	},
	"has": func(m *teamMember, result string) {
		holds := map[string]bool{
			"moved": m.allMoves > 0, "never-moved": m.allMoves == 0, "no-pending-pod": !slices.ContainsFunc(m.pods(), isPending),
			"a-server": m.serves(), "answered": m.servedRequests > 0, "given-way": m.yields > 0, "never-given-way": m.yields == 0, "followed-advice": m.advised > 0,
		}
		if !holds[result] {
			m.violate("unexpected: it is not true that %s has %s", m, result)
		}
	},
}

func (t *team) play(lines ...string) {
	for _, line := range lines {
		subject, rest, _ := strings.Cut(line, " ")
		name, argument, _ := strings.Cut(rest, " ")
		switch m := t.member(subject); {
		case t.violation != nil:
		case teamSteps[subject] != nil:
			teamSteps[subject](t, rest)
		case name == modelServing || name == vllmService:
			t.add(subject, name, strings.Fields(argument))
		case len(subject) > 1:
			panic(fmt.Sprintf("there is no step %q", subject))
		case m == nil: // Shrinking has removed the line that creates this model.
		case memberSteps[name] != nil:
			memberSteps[name](m, argument)
		default:
			m.play(rest)
			m.noteChange()
		}
	}
}

// memberFeatures returns the features that a team member can have in addition to the general features, which are
// applied first. Some of them modify p.
func memberFeatures(p *pace) []feature {
	tag := func(suffix string) func(manifest) { return func(m manifest) { edits["image"](m, "v0.36.0"+suffix) } }
	return []feature{
		{"two-replicas", "", 20, func(m manifest) { *m.replicas = new(int32(2)) }},
		{"two-gpus", "", 15, func(m manifest) { m.setGPUs(2) }},
		{"three-gpus", "", 0, func(m manifest) { m.setGPUs(3) }},
		{"high-priority", "", 12, func(m manifest) {
			if m.v != nil {
				m.v.Spec.PriorityClassName = highPriority
				return
			}
			for _, pod := range m.pods() {
				pod.PriorityClassName = highPriority
			}
		}},
		{"keeps-one-in-a-drain", modelServing, 30, manifest.keepOneInADrain},
		{"holds-briefly", "", 30, func(m manifest) { m.scaleToZero().HoldSeconds = 2 }},
		{"holds-a-minute", "", 10, func(m manifest) { m.scaleToZero().HoldSeconds = 60 }},
		{"sleeps-soon", "", 20, func(m manifest) { m.scaleToZero().IdleSeconds = 60 }},
		{"never-sleeps", "", 4, func(m manifest) { m.setScaleToZero(nil) }},
		{"crashes", "", 8, tag(crashingTag)},
		{"hangs", "", 3, tag(hangingTag)},
		{"lacks-its-image", "", 3, tag(brokenTag)},
		{"loads-slowly", "", 50, func(manifest) { p.load = 90 * time.Second }},
		{"stops-slowly", "", 50, func(manifest) { p.stop = gracePeriod }},
		// A hung driver keeps these Pods terminating far beyond their grace period.
		{"gets-stuck", "", 6, func(manifest) { p.stop = gracePeriod + 80*time.Second }},
	}
}

// add creates a team member with the features named in with. By default, it takes part in model swapping, and has one
// replica and one GPU for each Pod.
func (t *team) add(name, kind string, with []string) {
	m := &teamMember{world: t.newWorld(name), lastCrashOn: map[string]time.Time{}}
	for i := range m.proxies {
		m.proxies[i].Tracker = demand.NewTracker(t.now)
	}
	base := feature{name: "member", add: func(model manifest) { t.enroll(model, name) }}
	isAccepted := m.create(newModel(kind, append([]string{base.name}, with...), slices.Concat([]feature{base}, features, memberFeatures(&m.pace))))
	if !isAccepted {
		t.hasRejection = true
		return
	}
	t.tell("# Its Pods load for %s, and stop in %s.", m.pace.load, m.pace.stop)
	t.members = append(t.members, m)
	m.noteChange()
}

func (t *team) enroll(m manifest, name string) {
	m.SetName(name)
	m.rename(name, false)
	*m.replicas = new(int32(1))
	m.setGPUs(1)
	m.setScaleToZero(&workloadv1alpha1.ScaleToZero{YieldSeconds: int32(yieldTime.Seconds()), IdleSeconds: 86400})
	if m.ms != nil {
		m.ms.Spec.Template.ProgressDeadlineSeconds = new(int32(progressDeadline.Seconds()))
	}
	switch {
	case t.queue() == nil:
	case m.ms != nil:
		m.SetAnnotations(inQueue())
	default:
		m.v.Spec.SchedulerName, m.v.Spec.PodAnnotations = "volcano", inQueue()
	}
}

func (m manifest) setGPUs(n int) {
	resources := corev1.ResourceRequirements{Limits: amount(gpu, n)}
	if m.v != nil {
		m.v.Spec.Resources = resources
		return
	}
	for _, c := range m.engines() {
		c.Resources = resources
	}
}

func (m manifest) scaleToZero() *workloadv1alpha1.ScaleToZero {
	if m.v != nil {
		return (*workloadv1alpha1.ScaleToZero)(m.v.Spec.GatewayRef.ScaleToZero)
	}
	return m.ms.Spec.GatewayRef.ScaleToZero
}

func (m manifest) setScaleToZero(s *workloadv1alpha1.ScaleToZero) {
	if m.v != nil {
		m.v.Spec.GatewayRef.ScaleToZero = (*aiinfrav1alpha1.ScaleToZero)(s)
	} else {
		m.ms.Spec.GatewayRef.ScaleToZero = s
	}
}
