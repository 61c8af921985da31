package webhooks_test

import (
	"regexp"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/yaml"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
)

// podTemplateCase is a change to a valid Pod template. The YAML is the value of one field of the template.
type podTemplateCase struct {
	name string
	// container and spec are fields of the container "server" and of the Pod spec.
	container, spec, metadata string
	// fields are the invalid fields that the error names, relative to the template.
	fields []string
}

// newFields matches the fields of Pods that Kubernetes 1.34 drops.
var newFields = regexp.MustCompile(`podCertificate:|fileKeyRef:|restartPolicyRules:|image: {`)

// template returns the Pod template of the case.
func (c podTemplateCase) template(t testing.TB) workloadv1alpha1.PodTemplateSpec {
	t.Helper()
	template := workloadv1alpha1.PodTemplateSpec{Spec: corev1.PodSpec{Containers: []corev1.Container{{Name: "server", Image: "llm:1"}}}}
	parse(t, c.container, &template.Spec.Containers[0])
	parse(t, c.spec, &template.Spec)
	if c.metadata != "" {
		template.Metadata = &workloadv1alpha1.PodMetadata{}
		parse(t, c.metadata, template.Metadata)
	}
	return template
}

func parse(t testing.TB, text string, into any) {
	t.Helper()
	if text == "" {
		return
	}
	if err := yaml.UnmarshalStrict([]byte(text), into); err != nil {
		t.Fatalf("%s: %v", text, err)
	}
}

func rejected(fields ...string) []string { return fields }

// acceptedPodTemplates are valid, and must be accepted without warnings.
func acceptedPodTemplates() []podTemplateCase {
	return []podTemplateCase{
		{name: "scheduler of the spec", spec: `schedulerName: volcano`},
		{name: "sidecar with a probe", spec: `initContainers: [{name: proxy, image: a, restartPolicy: Always, readinessProbe: {tcpSocket: {port: 80}}}]`},
		{name: "one port for TCP and UDP", container: `ports: [{containerPort: 8000}, {containerPort: 8000, protocol: UDP}]`},
		{name: "lowest and highest port", container: `ports: [{containerPort: 1}, {containerPort: 65535}]`},
		{name: "image by digest", container: `image: "registry.example:5000/team/llm:1@sha256:0000000000000000000000000000000000000000000000000000000000000000"`},
		{name: "resource claim", spec: `resourceClaims: [{name: gpu, resourceClaimTemplateName: gpu}]`, container: `resources: {claims: [{name: gpu, request: one}]}`},
		{name: "Pod-level resources", spec: `resources: {requests: {cpu: "1", memory: 1Gi}, limits: {cpu: "2", memory: 2Gi}}`},
		{name: "certificate for the Pod", spec: `volumes: [{name: tls, projected: {sources: [{podCertificate: {signerName: example.com/a, keyType: ED25519, credentialBundlePath: tls.pem}}]}}]`},
		{name: "volume from an image", spec: `volumes: [{name: model, image: {reference: "registry.example/weights:1"}}]`},
		{name: "variable from a file", spec: `volumes: [{name: env, emptyDir: {}}]`, container: `env: [{name: A, valueFrom: {fileKeyRef: {volumeName: env, path: a.env, key: A}}}]`},
		{name: "resize policy", container: `resizePolicy: [{resourceName: cpu, restartPolicy: NotRequired}, {resourceName: memory, restartPolicy: RestartContainer}]`},
	}
}

// rejectedPodTemplates contain one error each.
func rejectedPodTemplates() []podTemplateCase {
	return []podTemplateCase{
		// Containers
		{name: "no containers", spec: `containers: []`, fields: rejected("spec.containers")},
		{name: "container without a name", container: `name: ""`, fields: rejected("spec.containers[0].name")},
		{name: "container name in upper case", container: `name: vLLM`, fields: rejected("spec.containers[0].name")},
		{name: "container and init container with one name", spec: `initContainers: [{name: server, image: a}]`, fields: rejected("spec.initContainers[0].name")},
		{name: "no image", container: `image: ""`, fields: rejected("spec.containers[0].image")},
		{name: "image in upper case", container: `image: registry.example/LLM:1`, fields: rejected("spec.containers[0].image")},
		{name: "image with two tags", container: `image: llm:1:2`, fields: rejected("spec.containers[0].image")},
		{name: "image with a space", container: `image: " llm:1"`, fields: rejected("spec.containers[0].image")},
		{name: "init container with a probe", spec: `initContainers: [{name: fetch, image: a, readinessProbe: {exec: {command: ["true"]}}}]`, fields: rejected("spec.initContainers[0].readinessProbe")},
		{name: "init container with a hook", spec: `initContainers: [{name: fetch, image: a, lifecycle: {preStop: {sleep: {seconds: 1}}}}]`, fields: rejected("spec.initContainers[0].lifecycle")},
		{name: "unknown image pull policy", container: `imagePullPolicy: Sometimes`, fields: rejected("spec.containers[0].imagePullPolicy")},
		{name: "unknown termination message policy", container: `terminationMessagePolicy: Log`, fields: rejected("spec.containers[0].terminationMessagePolicy")},
		{name: "restart rule with an unknown action", container: `{restartPolicyRules: [{action: Stop, exitCodes: {operator: In, values: [1]}}], restartPolicy: Always}`, fields: rejected("spec.containers[0].restartPolicyRules[0].action")},
		{name: "restart rule with an unknown operator", container: `{restartPolicyRules: [{action: Restart, exitCodes: {operator: Is, values: [1]}}], restartPolicy: Always}`, fields: rejected("spec.containers[0].restartPolicyRules[0].exitCodes.operator")},
		{name: "resize policy of a GPU", container: `resizePolicy: [{resourceName: gpu, restartPolicy: NotRequired}]`, fields: rejected("spec.containers[0].resizePolicy")},
		{name: "resize policy with an unknown restart policy", container: `resizePolicy: [{resourceName: cpu, restartPolicy: Maybe}]`, fields: rejected("spec.containers[0].resizePolicy")},
		{name: "ephemeral container", spec: `ephemeralContainers: [{name: debug, image: a}]`, fields: rejected("spec.ephemeralContainers")},

		// Ports
		{name: "port 0", container: `ports: [{containerPort: 0}]`, fields: rejected("spec.containers[0].ports[0].containerPort")},
		{name: "port 65536", container: `ports: [{containerPort: 65536}]`, fields: rejected("spec.containers[0].ports[0].containerPort")},
		{name: "port name of more than 15 characters", container: `ports: [{containerPort: 8000, name: metrics-and-health}]`, fields: rejected("spec.containers[0].ports[0].name")},
		{name: "port listed twice", container: `ports: [{containerPort: 8001, name: http}, {containerPort: 8001}]`, fields: rejected("spec.containers[0].ports[1]")},
		{name: "port name used twice", container: `ports: [{containerPort: 8001, name: http}, {containerPort: 8002, name: http}]`, fields: rejected("spec.containers[0].ports[1].name")},
		{name: "unknown protocol", container: `ports: [{containerPort: 8000, protocol: QUIC}]`, fields: rejected("spec.containers[0].ports[0].protocol")},
		{name: "host port used twice", container: `ports: [{containerPort: 8003, hostPort: 9000}, {containerPort: 8004, hostPort: 9000}]`, fields: rejected("spec.containers[0].ports[1].hostPort")},
		{name: "host port 70000", container: `ports: [{containerPort: 8000, hostPort: 70000}]`, fields: rejected("spec.containers[0].ports[0].hostPort")},
		{name: "other host port with hostNetwork", spec: `hostNetwork: true`, container: `ports: [{containerPort: 8000, hostPort: 9000}]`, fields: rejected("spec.containers[0].ports[0].hostPort")},

		// Environment variables
		{name: "variable without a name", container: `env: [{name: ""}]`, fields: rejected("spec.containers[0].env[0].name")},
		{name: "variable with '=' in its name", container: `env: [{name: A=B}]`, fields: rejected("spec.containers[0].env[0].name")},
		{name: "variable set twice", container: `env: [{name: HF_HOME, value: /a}, {name: HF_HOME, value: /b}]`, fields: rejected("spec.containers[0].env[1]")},
		{name: "variable with a value and a source", container: `env: [{name: C, value: x, valueFrom: {fieldRef: {fieldPath: metadata.name}}}]`, fields: rejected("spec.containers[0].env[0].valueFrom")},
		{name: "variable with an empty source", container: `env: [{name: D, valueFrom: {}}]`, fields: rejected("spec.containers[0].env[0].valueFrom")},
		{name: "variable from a Secret without a name", container: `env: [{name: A, valueFrom: {secretKeyRef: {name: "", key: ""}}}]`, fields: rejected("spec.containers[0].env[0].valueFrom.secretKeyRef.key", "spec.containers[0].env[0].valueFrom.secretKeyRef.name")},
		{name: "variable from an unknown field", container: `env: [{name: B, valueFrom: {fieldRef: {fieldPath: spec.replicas}}}]`, fields: rejected("spec.containers[0].env[0].valueFrom.fieldRef.fieldPath")},
		{name: "variable from no resource", container: `env: [{name: C, valueFrom: {resourceFieldRef: {resource: ""}}}]`, fields: rejected("spec.containers[0].env[0].valueFrom.resourceFieldRef.resource")},
		{name: "variables from nothing", container: `envFrom: [{}]`, fields: rejected("spec.containers[0].envFrom")},
		{name: "variables from a ConfigMap without a name", container: `envFrom: [{configMapRef: {}}]`, fields: rejected("spec.containers[0].envFrom[0].configMapRef.name")},

		// Probes and hooks
		{name: "probe without a handler", container: `startupProbe: {periodSeconds: 5}`, fields: rejected("spec.containers[0].startupProbe")},
		{name: "negative probe period", container: `startupProbe: {periodSeconds: -1, tcpSocket: {port: 80}}`, fields: rejected("spec.containers[0].startupProbe.periodSeconds")},
		{name: "liveness probe with successThreshold 2", container: `livenessProbe: {successThreshold: 2, tcpSocket: {port: 80}}`, fields: rejected("spec.containers[0].livenessProbe.successThreshold")},
		{name: "probe of port 0", container: `livenessProbe: {httpGet: {port: 0}}`, fields: rejected("spec.containers[0].livenessProbe.httpGet.port")},
		{name: "probe with an unknown scheme", container: `livenessProbe: {httpGet: {port: 80, scheme: http}}`, fields: rejected("spec.containers[0].livenessProbe.httpGet.scheme")},
		{name: "probe with two handlers", container: `readinessProbe: {tcpSocket: {port: 80}, grpc: {port: 80}}`, fields: rejected("spec.containers[0].readinessProbe.grpc")},
		{name: "probe of a port with an invalid name", container: `readinessProbe: {tcpSocket: {port: not a port}}`, fields: rejected("spec.containers[0].readinessProbe.tcpSocket.port")},
		{name: "gRPC probe of port 70000", container: `readinessProbe: {grpc: {port: 70000}}`, fields: rejected("spec.containers[0].readinessProbe.grpc.port")},
		{name: "readiness probe with a grace period", container: `readinessProbe: {terminationGracePeriodSeconds: 5, exec: {command: ["true"]}}`, fields: rejected("spec.containers[0].readinessProbe.terminationGracePeriodSeconds")},
		{name: "probe without a command", container: `readinessProbe: {exec: {}}`, fields: rejected("spec.containers[0].readinessProbe.exec.command")},
		{name: "hook without a handler", container: `lifecycle: {postStart: {}}`, fields: rejected("spec.containers[0].lifecycle.postStart")},
		{name: "hook without a command", container: `lifecycle: {preStop: {exec: {}}}`, fields: rejected("spec.containers[0].lifecycle.preStop.exec.command")},
		{name: "hook that sleeps for -1 s", container: `lifecycle: {preStop: {sleep: {seconds: -1}}}`, fields: rejected("spec.containers[0].lifecycle.preStop.sleep")},
		{name: "hook with an invalid header", container: `lifecycle: {preStop: {httpGet: {port: 80, httpHeaders: [{name: a b, value: c}]}}}`, fields: rejected("spec.containers[0].lifecycle.preStop.httpGet.httpHeaders")},

		// Resources
		{name: "unknown resource", container: `resources: {limits: {gpu: 1}}`, fields: rejected("spec.containers[0].resources.limits[gpu]")},
		{name: "half of a device", container: `resources: {limits: {example.com/half: 500m}}`, fields: rejected("spec.containers[0].resources.limits[example.com/half]")},
		{name: "negative limit", container: `resources: {limits: {cpu: -1}}`, fields: rejected("spec.containers[0].resources.limits[cpu]")},
		{name: "request above the limit", container: `resources: {requests: {memory: 16Gi}, limits: {memory: 8Gi}}`, fields: rejected("spec.containers[0].resources.requests")},
		{name: "fewer devices requested than the limit", container: `resources: {requests: {nvidia.com/gpu: 1}, limits: {nvidia.com/gpu: 2}}`, fields: rejected("spec.containers[0].resources.requests")},
		{name: "devices without a limit", container: `resources: {requests: {nvidia.com/gpu: 1}}`, fields: rejected("spec.containers[0].resources.limits")},
		{name: "claim that the Pod does not have", container: `resources: {claims: [{name: gpu}]}`, fields: rejected("spec.containers[0].resources.claims[0]")},
		{name: "resource claim without a source", spec: `resourceClaims: [{name: gpu}]`, fields: rejected("spec.resourceClaims[0]")},
		{name: "resource claim in upper case", spec: `resourceClaims: [{name: A, resourceClaimName: a}]`, fields: rejected("spec.resourceClaims[0].name")},
		{name: "resource claim with an empty name", spec: `resourceClaims: [{name: gpu, resourceClaimName: ""}]`, fields: rejected("spec.resourceClaims[0].resourceClaimName")},
		{name: "GPU as a resource of the Pod", spec: `resources: {limits: {nvidia.com/gpu: 1}}`, fields: rejected("spec.resources.limits[nvidia.com/gpu]")},
		{name: "claim as a resource of the Pod", spec: `{resourceClaims: [{name: gpu, resourceClaimName: a}], resources: {claims: [{name: gpu}]}}`, fields: rejected("spec.resources.claims")},

		// Volumes
		{name: "volume without a name", spec: `volumes: [{name: "", emptyDir: {}}]`, fields: rejected("spec.volumes[0].name")},
		{name: "volume name in upper case", spec: `volumes: [{name: Cache, emptyDir: {}}]`, fields: rejected("spec.volumes[0].name")},
		{name: "volume name used twice", spec: `volumes: [{name: models, emptyDir: {}}, {name: models, emptyDir: {}}]`, fields: rejected("spec.volumes[1]")},
		{name: "volume with two sources", spec: `volumes: [{name: both, emptyDir: {}, hostPath: {path: /a}}]`, fields: rejected("spec.volumes[0].hostPath")},
		{name: "volume of a claim without a name", spec: `volumes: [{name: a, persistentVolumeClaim: {claimName: ""}}]`, fields: rejected("spec.volumes[0].persistentVolumeClaim.claimName")},
		{name: "volume of a ConfigMap without a name", spec: `volumes: [{name: b, configMap: {}}]`, fields: rejected("spec.volumes[0].configMap.name")},
		{name: "volume of a Secret without a name", spec: `volumes: [{name: c, secret: {}}]`, fields: rejected("spec.volumes[0].secret.secretName")},
		{name: "host path with '..'", spec: `volumes: [{name: d, hostPath: {path: /a/../b}}]`, fields: rejected("spec.volumes[0].hostPath.path")},
		{name: "NFS volume without a server", spec: `volumes: [{name: e, nfs: {server: "", path: /models}}]`, fields: rejected("spec.volumes[0].nfs.server")},
		{name: "NFS volume with a relative path", spec: `volumes: [{name: e, nfs: {server: a, path: models}}]`, fields: rejected("spec.volumes[0].nfs.path")},
		{name: "CSI volume without a driver", spec: `volumes: [{name: f, csi: {driver: ""}}]`, fields: rejected("spec.volumes[0].csi.driver")},
		{name: "volume with a negative size limit", spec: `volumes: [{name: g, emptyDir: {sizeLimit: -1}}]`, fields: rejected("spec.volumes[0].emptyDir.sizeLimit")},
		{name: "mount of a volume that does not exist", container: `volumeMounts: [{name: model, mountPath: /a}]`, fields: rejected("spec.containers[0].volumeMounts[0].name")},
		{name: "mount without a path", spec: `volumes: [{name: m, emptyDir: {}}]`, container: `volumeMounts: [{name: m, mountPath: ""}]`, fields: rejected("spec.containers[0].volumeMounts[0].mountPath")},
		{name: "mount path used twice", spec: `volumes: [{name: m, emptyDir: {}}]`, container: `volumeMounts: [{name: m, mountPath: /e}, {name: m, mountPath: /e}]`, fields: rejected("spec.containers[0].volumeMounts[1]")},
		{name: "subPath outside the volume", spec: `volumes: [{name: m, emptyDir: {}}]`, container: `volumeMounts: [{name: m, mountPath: /f, subPath: ../secret}]`, fields: rejected("spec.containers[0].volumeMounts.subPath")},
		{name: "subPath and subPathExpr", spec: `volumes: [{name: m, emptyDir: {}}]`, container: `volumeMounts: [{name: m, mountPath: /g, subPath: a, subPathExpr: b}]`, fields: rejected("spec.containers[0].volumeMounts[0].subPathExpr")},
		{name: "device of a volume that does not exist", container: `volumeDevices: [{name: a, devicePath: /dev/a}]`, fields: rejected("spec.containers[0].volumeDevices[0].name")},

		{
			name: "certificate with an unknown type of key", spec: `volumes: [{name: tls, projected: {sources: [{podCertificate: {signerName: example.com/a, keyType: DSA, credentialBundlePath: tls.pem}}]}}]`,
			fields: rejected("spec.volumes[0].projected.sources[0].podCertificate.keyType"),
		},
		{name: "volume from an image without a reference", spec: `volumes: [{name: model, image: {}}]`, fields: rejected("spec.volumes[0].image.reference")},
		{
			name: "variable from a file in a volume that does not exist", container: `env: [{name: A, valueFrom: {fileKeyRef: {volumeName: env, path: a.env, key: A}}}]`,
			fields: rejected("spec.containers[0].env[0].valueFrom.fileKeyRef.volumeName"),
		},

		// Metadata
		{name: "label with a space in its value", metadata: `labels: {app: my app}`, fields: rejected("metadata.labels")},
		{name: "label with an invalid key", metadata: `labels: {a/b/c: d}`, fields: rejected("metadata.labels")},
		{name: "annotation with an invalid key", metadata: `annotations: {not a key: ""}`, fields: rejected("metadata.annotations")},

		// Settings of the Pod
		{name: "invalid ServiceAccount name", spec: `serviceAccountName: My_Account`, fields: rejected("spec.serviceAccountName")},
		{name: "invalid PriorityClass name", spec: `priorityClassName: High Priority`, fields: rejected("spec.priorityClassName")},
		{name: "invalid node name", spec: `nodeName: node 1`, fields: rejected("spec.nodeName")},
		{name: "invalid RuntimeClass name", spec: `runtimeClassName: NVIDIA`, fields: rejected("spec.runtimeClassName")},
		{name: "unknown DNS policy", spec: `dnsPolicy: Cluster`, fields: rejected("spec.dnsPolicy")},
		{name: "DNS policy None without a name server", spec: `dnsPolicy: None`, fields: rejected("spec.dnsConfig")},
		{name: "name server without an address", spec: `dnsConfig: {nameservers: [dns]}`, fields: rejected("spec.dnsConfig.nameservers[0]")},
		{name: "four name servers", spec: `dnsConfig: {nameservers: [10.0.0.1, 10.0.0.2, 10.0.0.3, 10.0.0.4]}`, fields: rejected("spec.dnsConfig.nameservers")},
		{name: "search domain with a space", spec: `dnsConfig: {searches: [a b]}`, fields: rejected("spec.dnsConfig.searches[0]")},
		{name: "DNS option without a name", spec: `dnsConfig: {options: [{}]}`, fields: rejected("spec.dnsConfig.options[0]")},
		{name: "host alias without an address", spec: `hostAliases: [{ip: db, hostnames: [db]}]`, fields: rejected("spec.hostAliases[0].ip")},
		{name: "host alias in upper case", spec: `hostAliases: [{ip: 10.0.0.1, hostnames: [DB]}]`, fields: rejected("spec.hostAliases[0].hostnames[0]")},
		{name: "deadline of 0 s", spec: `activeDeadlineSeconds: 0`, fields: rejected("spec.activeDeadlineSeconds")},
		{name: "priority without a class", spec: `priority: 1000`, fields: rejected("spec.priority")},
		{name: "preemption policy without a class", spec: `preemptionPolicy: Never`, fields: rejected("spec.preemptionPolicy")},
		{name: "unknown preemption policy", spec: `preemptionPolicy: Sometimes`, fields: rejected("spec.preemptionPolicy")},
		{name: "overhead without a RuntimeClass", spec: `overhead: {cpu: 1}`, fields: rejected("spec.overhead")},
		{name: "operating system without a name", spec: `os: {name: ""}`, fields: rejected("spec.os.name")},
		{name: "readiness gate with a space", spec: `readinessGates: [{conditionType: a b}]`, fields: rejected("spec.readinessGates[0].conditionType")},
		{name: "scheduling gate used twice", spec: `schedulingGates: [{name: gate}, {name: gate}]`, fields: rejected("spec.schedulingGates[1]")},
		{name: "node name and scheduling gate", spec: `{nodeName: node, schedulingGates: [{name: gate}]}`, fields: rejected("spec.nodeName")},

		// Security context
		{name: "user -1", spec: `securityContext: {runAsUser: -1}`, fields: rejected("spec.securityContext.runAsUser")},
		{name: "supplemental group above the limit", spec: `securityContext: {supplementalGroups: [1099511627776]}`, fields: rejected("spec.securityContext.supplementalGroups[0]")},
		{name: "unknown policy for supplemental groups", spec: `securityContext: {supplementalGroupsPolicy: None}`, fields: rejected("spec.securityContext.supplementalGroupsPolicy")},
		{name: "group -2 of a container", container: `securityContext: {runAsGroup: -2}`, fields: rejected("spec.containers[0].securityContext.runAsGroup")},
		{name: "privileged container that cannot escalate", container: `securityContext: {privileged: true, allowPrivilegeEscalation: false}`, fields: rejected("spec.containers[0].securityContext")},
		{name: "local seccomp profile without a file", spec: `securityContext: {seccompProfile: {type: Localhost}}`, fields: rejected("spec.securityContext.seccompProfile.localhostProfile")},
		{name: "seccomp profile of the runtime with a file", container: `securityContext: {seccompProfile: {type: RuntimeDefault, localhostProfile: a.json}}`, fields: rejected("spec.containers[0].securityContext.seccompProfile.localhostProfile")},
		{name: "unknown AppArmor profile", spec: `securityContext: {appArmorProfile: {type: Strict}}`, fields: rejected("spec.securityContext.appArmorProfile.type")},

		// Scheduling
		{name: "node selector with a space in the key", spec: `nodeSelector: {gpu type: a100}`, fields: rejected("spec.nodeSelector")},
		{name: "node selector with a space in the value", spec: `nodeSelector: {zone: a b}`, fields: rejected("spec.nodeSelector")},
		{name: "toleration Exists with a value", spec: `tolerations: [{key: gpu, operator: Exists, value: "true"}]`, fields: rejected("spec.tolerations[0].operator")},
		{name: "toleration Equal without a key", spec: `tolerations: [{operator: Equal}]`, fields: rejected("spec.tolerations[0].operator")},
		{name: "toleration with an invalid key", spec: `tolerations: [{key: a b, operator: Exists}]`, fields: rejected("spec.tolerations[0].key")},
		{name: "toleration with an unknown operator", spec: `tolerations: [{key: gpu, operator: Like}]`, fields: rejected("spec.tolerations[0].operator")},
		{name: "toleration with an unknown effect", spec: `tolerations: [{key: gpu, operator: Exists, effect: Evict}]`, fields: rejected("spec.tolerations[0].effect")},
		{name: "toleration seconds without NoExecute", spec: `tolerations: [{key: gpu, operator: Exists, tolerationSeconds: 5}]`, fields: rejected("spec.tolerations[0].effect")},
		{
			name: "node affinity with an unknown operator", spec: `affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchExpressions: [{key: zone, operator: Is, values: [a]}]}]}}}`,
			fields: rejected("spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms[0].matchExpressions[0].operator"),
		},
		{
			name: "node affinity with weight 0", spec: `affinity: {nodeAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [{weight: 0, preference: {}}]}}`,
			fields: rejected("spec.affinity.nodeAffinity.preferredDuringSchedulingIgnoredDuringExecution[0].weight"),
		},
		{
			name: "node affinity without terms", spec: `affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: []}}}`,
			fields: rejected("spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms"),
		},
		{
			name: "Pod affinity without a topology key", spec: `affinity: {podAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: ""}]}}`,
			fields: rejected("spec.affinity.podAffinity.requiredDuringSchedulingIgnoredDuringExecution[0].topologyKey"),
		},
		{
			name: "Pod affinity with weight 101", spec: `affinity: {podAntiAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [{weight: 101, podAffinityTerm: {topologyKey: zone}}]}}`,
			fields: rejected("spec.affinity.podAntiAffinity.preferredDuringSchedulingIgnoredDuringExecution[0].weight"),
		},
		{
			name: "Pod affinity with an empty selector list", spec: `affinity: {podAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: zone, labelSelector: {matchExpressions: [{key: app, operator: In}]}}]}}`,
			fields: rejected("spec.affinity.podAffinity.requiredDuringSchedulingIgnoredDuringExecution[0].labelSelector.matchExpressions[0].values"),
		},
		{
			name: "Pod affinity to an invalid namespace", spec: `affinity: {podAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: zone, namespaces: [A]}]}}`,
			fields: rejected("spec.affinity.podAffinity.requiredDuringSchedulingIgnoredDuringExecution[0].namespace"),
		},
		{
			name: "Pod affinity with label keys and no selector", spec: `affinity: {podAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: zone, matchLabelKeys: [app]}]}}`,
			fields: rejected("spec.affinity.podAffinity.requiredDuringSchedulingIgnoredDuringExecution[0].matchLabelKeys"),
		},
		{name: "spread constraint with maxSkew 0", spec: `topologySpreadConstraints: [{maxSkew: 0, topologyKey: zone, whenUnsatisfiable: DoNotSchedule, labelSelector: {}}]`, fields: rejected("spec.topologySpreadConstraints[0].maxSkew")},
		{name: "spread constraint without a topology key", spec: `topologySpreadConstraints: [{maxSkew: 1, topologyKey: "", whenUnsatisfiable: DoNotSchedule, labelSelector: {}}]`, fields: rejected("spec.topologySpreadConstraints[0].topologyKey")},
		{name: "spread constraint without whenUnsatisfiable", spec: `topologySpreadConstraints: [{maxSkew: 1, topologyKey: zone, whenUnsatisfiable: ""}]`, fields: rejected("spec.topologySpreadConstraints[0].whenUnsatisfiable")},
	}
}
