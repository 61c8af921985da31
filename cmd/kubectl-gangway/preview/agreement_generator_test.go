package preview_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
)

// generator draws manifests for two teams that share a Gateway. It has few names and hosts, so that models often conflict.
type generator struct {
	*rand.Rand
	// owner and guest are namespaces. The Gateway is in the first.
	owner, guest string
	// allowsGuest is true if the owner's models share their hosts with the guest.
	allowsGuest bool
}

func (g *generator) pick(from ...string) string { return from[g.IntN(len(from))] }

func (g *generator) oneIn(n int) bool { return g.IntN(n) == 0 }

func object(apiVersion, kind, namespace, name, spec string) string {
	return fmt.Sprintf("---\n{apiVersion: %s, kind: %s, metadata: {namespace: %s, name: %s}, spec: {%s}}\n", apiVersion, kind, namespace, name, spec)
}

// generatedModel has a field for each part of a manifest that an edit can change.
type generatedModel struct {
	kind, namespace, name                  string
	replicas                               int
	image, flag, claim, weights, extraSpec string
	listener, host, models, routing        string
	// scheduler is a field of the spec, and queue a field of the metadata. roleReplicas is 0 for the default.
	scheduler, queue string
	roleReplicas     int
}

func (m generatedModel) group() string {
	if m.kind == "VLLMService" {
		return "aiinfra.example.com"
	}
	return "workload.serving.volcano.sh"
}

func (g *generator) model(namespace, name string) generatedModel {
	m := generatedModel{kind: g.pick("ModelServing", "VLLMService"), namespace: namespace, name: name, replicas: 1 + g.IntN(2), image: "v0.36.0"}
	g.route(&m)
	g.schedule(&m, "open")
	m.roleReplicas = g.IntN(3)
	if g.oneIn(4) {
		m.claim = "gpu"
	}
	return m
}

func (g *generator) route(m *generatedModel) {
	m.listener, m.host = g.pick("http", "http", "http", "http", "other"), g.pick("llm.test", "llm.test", "llm.test", "llm.test", `"*.test"`, "")
	m.models = g.pick(m.name, m.name, m.name, "code", m.name+", code", "")
	m.routing = g.pick("", "aliases: [chat]", "aliases: [chat], weight: 50", "aliases: [chat], weight: 10", "fallback: code", "fallback: hosted")
	if m.models == "" {
		m.routing = ""
	}
}

// schedule chooses a scheduler and a queue. volcanoQueue is "open" or "closed".
func (g *generator) schedule(m *generatedModel, volcanoQueue string) {
	switch g.IntN(5) {
	case 0:
		m.scheduler, m.queue = "", ""
	case 1:
		m.scheduler, m.queue = "schedulerName: default-scheduler", ""
	case 2:
		m.scheduler, m.queue = "schedulerName: volcano", "annotations: {scheduling.volcano.sh/queue-name: "+g.owner+"-"+volcanoQueue+"}"
	default:
		m.scheduler, m.queue = "schedulerName: default-scheduler", "labels: {kueue.x-k8s.io/queue-name: "+g.pick("a", "b")+"}"
	}
}

func (g *generator) edit(m generatedModel) generatedModel {
	for range g.IntN(3) {
		switch g.IntN(12) {
		case 0:
			m.replicas = g.IntN(4)
		case 1:
			m.image = "v0.36.1"
		case 2:
			m.flag = g.pick("--max-num-seqs=4", "--tensor-parallel-size=2")
		case 3:
			m.claim = g.pick("", "gpu", "new-gpu")
		case 4:
			m.extraSpec = g.pick("replica: 2", "minReadySeconds: -1", "revisionHistoryLimit: many")
		case 5:
			m.models = g.pick("code", m.name+", code", m.name+", chat")
		case 6, 7:
			g.schedule(&m, g.pick("open", "closed"))
		case 8:
			m.roleReplicas = g.IntN(4)
		default:
			g.route(&m)
		}
	}
	return m
}

func (g *generator) manifest(m generatedModel) string {
	served, _, _ := strings.Cut(m.models+",", ",")
	if served == "" {
		served = m.name
	}
	podClaims, resources := "", "resources: {}"
	if m.claim != "" {
		podClaims, resources = "resourceClaims: [{name: gpu, resourceClaimTemplateName: "+m.claim+"}]", "resources: {claims: [{name: gpu}]}"
	}
	image := `image: "vllm/vllm-openai:` + m.image + `"`
	spec := []string{fmt.Sprint("replicas: ", m.replicas), m.extraSpec, m.weights, m.scheduler}
	if m.kind == "VLLMService" {
		spec = append(spec, image, "modelName: "+served, "modelPath: org/m", "extraArgs: ["+m.flag+"]", podClaims, resources)
	} else {
		args := join("serve", "org/m", "--served-model-name="+served, m.flag)
		container := join("name: vllm", image, "command: [vllm]", "args: ["+args+"]", "ports: [{containerPort: 8000}]", resources)
		role := "name: main"
		if m.roleReplicas > 0 {
			role += fmt.Sprint(", replicas: ", m.roleReplicas)
		}
		spec = append(spec, "template: {roles: [{"+role+", entryTemplate: {spec: {"+join("containers: [{"+container+"}]", podClaims)+"}}}]}")
	}
	if m.host != "" {
		ref := []string{"name: llm", "namespace: " + g.owner, "sectionName: " + m.listener, "host: " + m.host, m.routing}
		if m.models != "" {
			ref = append(ref, "models: ["+m.models+"]")
		}
		if m.namespace == g.owner && g.allowsGuest {
			ref = append(ref, "allowedNamespaces: ["+g.guest+"]")
		}
		spec = append(spec, "gatewayRef: {"+join(ref...)+"}")
	}
	return object(m.group()+"/v1alpha1", m.kind, m.namespace, join(m.name, m.queue), join(spec...))
}

func join(fields ...string) string {
	return strings.Join(slices.DeleteFunc(fields, func(field string) bool { return field == "" }), ", ")
}

const allNamespaces = "allowedRoutes: {namespaces: {from: All}}"

func (g *generator) gatewayWith(class, http, other string) string {
	return object("gateway.networking.k8s.io/v1", "Gateway", g.owner, "llm", fmt.Sprintf(
		"gatewayClassName: %s, listeners: [{name: http, protocol: HTTP, port: 80, %s}, {name: other, protocol: HTTP, port: 81, %s}]", class, http, other))
}

func (g *generator) gateway() string {
	selector := "allowedRoutes: {namespaces: {from: Selector, selector: {matchLabels: {kubernetes.io/metadata.name: " + g.guest + "}}}}"
	return g.gatewayWith(g.pick("gangway", "gangway", "example"), allNamespaces, g.pick(allNamespaces, selector, "hostname: elsewhere.example"))
}

func (g *generator) claimTemplate(namespace, name string) string {
	return object("resource.k8s.io/v1", "ResourceClaimTemplate", namespace, name,
		fmt.Sprintf("spec: {devices: {requests: [{name: gpu, exactly: {deviceClassName: gpu.nvidia.com, count: %d}}]}}", 1+g.IntN(2)))
}

func scaleTarget(m generatedModel) string {
	return fmt.Sprintf("scaleTargetRef: {apiVersion: %s/v1alpha1, kind: %s, name: %s}", m.group(), m.kind, m.name)
}

func (g *generator) autoscaler(m generatedModel, name string, least int) string {
	return object("gangway.dev/v1alpha1", "ModelAutoscaler", m.namespace, name,
		fmt.Sprintf("%s, minReplicas: %d, maxReplicas: 4, targetRequests: %s", scaleTarget(m), least, g.pick("2", "200")))
}

// companion returns an object that affects what admission or the controllers do with a model.
func (g *generator) companion(m generatedModel) string {
	switch g.IntN(6) {
	case 0:
		return g.autoscaler(m, m.name, 1)
	case 1:
		return object("autoscaling/v2", "HorizontalPodAutoscaler", m.namespace, m.name, scaleTarget(m)+", maxReplicas: 4")
	case 2:
		return object("gangway.dev/v1alpha1", "RoleScalingAdapter", m.namespace, m.name, join("modelServing: "+m.name, "role: main", g.pick("", "replicas: 3")))
	case 3:
		return object("gangway.dev/v1alpha1", "BackendLBPolicy", m.namespace, m.name,
			fmt.Sprintf("targetRefs: [{group: %s, kind: %s, name: %s}], queue: {requestsPerServer: 32}", m.group(), m.kind, m.name))
	default:
		return object("gangway.dev/v1alpha1", "TokenPolicy", m.namespace, m.name,
			fmt.Sprintf("targetRefs: [{group: gateway.networking.k8s.io, kind: HTTPRoute, name: %s}], apiKeys: {secret: keys}", m.name))
	}
}

// surroundings returns the objects beside the models, except for the Gateway.
func (g *generator) surroundings() (manifests []string) {
	for _, namespace := range []string{g.owner, g.guest} {
		manifests = append(manifests, g.claimTemplate(namespace, "gpu"), object("v1", "PersistentVolumeClaim", namespace, "weights",
			"accessModes: ["+g.pick("ReadWriteMany", "ReadWriteOnce", "ReadOnlyMany")+"], resources: {requests: {storage: 1Ti}}"))
		for _, queue := range []string{"a", "b"} {
			manifests = append(manifests, object("kueue.x-k8s.io/v1beta2", "LocalQueue", namespace, queue, "clusterQueue: all"))
		}
	}
	const queue = "---\n{apiVersion: scheduling.volcano.sh/v1beta1, kind: Queue, metadata: {name: %s}%s}\n"
	manifests = append(manifests, fmt.Sprintf(queue, g.owner+"-open", ""), fmt.Sprintf(queue, g.owner+"-closed", ", status: {state: Closed}"))
	if g.oneIn(2) {
		manifests = append(manifests, object("gateway.networking.k8s.io/v1", "HTTPRoute", g.owner, g.pick("provider", "provider", "new0"),
			"parentRefs: [{name: llm}], rules: [{matches: [{headers: [{name: X-Gateway-Model-Name, value: hosted}]}]}]"))
	}
	if g.oneIn(2) {
		manifests = append(manifests, object("gangway.dev/v1alpha1", "TokenPolicy", g.owner, "gateway",
			"targetRefs: [{group: gateway.networking.k8s.io, kind: Gateway, name: llm"+g.pick("", ", sectionName: other")+"}], apiKeys: {secret: keys}"))
	}
	return manifests
}

// input returns new and edited manifests.
func (g *generator) input(stored []generatedModel) string {
	var manifests []string
	stored = slices.Clone(stored)
	g.Shuffle(len(stored), func(i, j int) { stored[i], stored[j] = stored[j], stored[i] })
	for i := range 1 + g.IntN(3) {
		m := g.model(g.pick(g.owner, g.owner, g.guest), fmt.Sprint("new", i))
		switch {
		case i < len(stored) && !g.oneIn(3):
			m = stored[i]
		case g.oneIn(4):
			m.weights = "weights: {model: org/m, claimName: weights}"
		case g.oneIn(2):
			g.schedule(&m, "closed")
		}
		m = g.edit(m)
		manifests = append(manifests, g.manifest(m))
		switch g.IntN(12) {
		case 0, 1:
			manifests = append(manifests, g.autoscaler(m, g.pick(m.name, m.name+"-second"), 1+g.IntN(3)))
		case 2:
			manifests = append(manifests, g.companion(m))
		case 3: // This breaks both the schema and a CEL rule.
			manifests = append(manifests, object("gangway.dev/v1alpha1", "ModelAutoscaler", m.namespace, m.name+"-invalid",
				scaleTarget(m)+", minReplicas: 3, maxReplicas: 2, targetRequests: -1"))
		case 4:
			manifests = append(manifests, g.claimTemplate(m.namespace, "new-gpu"))
		}
	}
	if g.oneIn(8) {
		manifests = append(manifests, g.gateway())
	}
	return strings.Join(manifests, "")
}
