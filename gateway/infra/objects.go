package infra

import (
	"cmp"
	"fmt"
	"maps"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/gateway/infra/envoy"
	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/internal/pod/runasuser"
	"github.com/gangway-serving/gangway/internal/wire/auditlog"
	"github.com/gangway-serving/gangway/plan/names"
)

const (
	// exitSeconds is the time that the proxy gets to exit after it has drained.
	exitSeconds = 10

	proxyCommand   = "/gangway-proxy"
	certificateDir = "/etc/gangway/tls"
	stateDir       = "/var/lib/gangway"
)

// dataPlane contains the inputs from which the objects for one Gateway's proxy Pods are built.
type dataPlane struct {
	gateway *gatewayv1.Gateway
	// listenerSets are the ListenerSets that the Gateway has accepted.
	listenerSets        []gatewayv1.ListenerSet
	parameters          Parameters
	user                runasuser.User
	controlPlaneAddress string
	certificate         map[string][]byte
	// secretUID is the UID of the existing Secret, from which the certificate may have been copied. It makes the write
	// fail if that Secret has been deleted, so that a deleted private key is not restored.
	secretUID types.UID
	// valkeyPassword is the password of the Gateway's user in the built-in Valkey, or empty.
	valkeyPassword string
	// auditDestination is the last audit log destination that the proxy Pods have confirmed, or nil.
	auditDestination *auditlog.Destination
}

// objects returns all objects that run the Gateway's proxy Pods, in the order in which they are created.
func (d dataPlane) objects() []client.Object {
	return []client.Object{
		&corev1.ServiceAccount{ObjectMeta: d.meta(), AutomountServiceAccountToken: new(false)},
		d.secret(),
		&corev1.Service{ObjectMeta: d.meta(), Spec: corev1.ServiceSpec{
			Type: d.serviceType(), Selector: d.selector(), Ports: d.ports(), LoadBalancerIP: d.address(),
			ExternalTrafficPolicy: d.trafficPolicy(),
		}},
		&policyv1.PodDisruptionBudget{ObjectMeta: d.meta(), Spec: policyv1.PodDisruptionBudgetSpec{
			MaxUnavailable: new(intstr.FromInt32(1)), Selector: &metav1.LabelSelector{MatchLabels: d.selector()},
			UnhealthyPodEvictionPolicy: ptr.To(policyv1.AlwaysAllow),
		}},
		d.deployment(),
	}
}

func (d dataPlane) deployment() *appsv1.Deployment {
	meta := d.meta()
	metav1.SetMetaDataAnnotation(&meta, annotationReplicas, strconv.Itoa(int(d.parameters.Replicas)))
	return &appsv1.Deployment{ObjectMeta: meta, Spec: appsv1.DeploymentSpec{
		Replicas: &d.parameters.Replicas,
		Selector: &metav1.LabelSelector{MatchLabels: d.selector()},
		Strategy: appsv1.DeploymentStrategy{Type: appsv1.RollingUpdateDeploymentStrategyType, RollingUpdate: &appsv1.RollingUpdateDeployment{
			MaxUnavailable: new(intstr.FromInt32(0)), MaxSurge: new(intstr.FromInt32(1)),
		}},
		Template: d.template(),
	}}
}

// secret returns the Secret that the proxy Pods mount at certificateDir.
func (d dataPlane) secret() *corev1.Secret {
	files := maps.Clone(d.certificate)
	if d.parameters.Proxy == ProxyEnvoy {
		maps.Copy(files, envoy.Secrets(d.controlPlaneAddress))
	}
	secret := &corev1.Secret{ObjectMeta: d.meta(), Type: corev1.SecretTypeTLS, Data: files}
	secret.UID = d.secretUID
	d.addValkeyUser(secret)
	d.addAuditDestination(secret)
	return secret
}

func (d dataPlane) selector() map[string]string {
	return map[string]string{names.LabelGateway: d.gateway.Name, names.LabelGatewayClass: string(d.gateway.Spec.GatewayClassName)}
}

func (d dataPlane) meta() metav1.ObjectMeta {
	meta := metav1.ObjectMeta{
		Namespace: d.gateway.Namespace,
		Name:      names.DataPlane(d.gateway.Name, string(d.gateway.Spec.GatewayClassName)),
		Labels:    map[string]string{},
		OwnerReferences: []metav1.OwnerReference{
			*metav1.NewControllerRef(d.gateway, schema.GroupVersion(gatewayv1.GroupVersion).WithKind("Gateway")),
		},
	}
	if infrastructure := d.gateway.Spec.Infrastructure; infrastructure != nil {
		for key, value := range infrastructure.Labels {
			meta.Labels[string(key)] = string(value)
		}
		for key, value := range infrastructure.Annotations {
			metav1.SetMetaDataAnnotation(&meta, string(key), string(value))
		}
	}
	maps.Copy(meta.Labels, d.selector())
	meta.Labels[names.LabelManagedBy] = names.ManagedByGangway
	return meta
}

// serviceType returns the type of the Service. If all of the Gateway's addresses restrict their routability, the type
// is ClusterIP regardless of the parameters, because any other type could make the Gateway public.
func (d dataPlane) serviceType() corev1.ServiceType {
	if addresses := d.gateway.Spec.Addresses; len(addresses) > 0 && !slices.ContainsFunc(addresses, hasDefaultRoutability) {
		return corev1.ServiceTypeClusterIP
	}
	return d.parameters.ServiceType
}

func hasDefaultRoutability(a gatewayv1.GatewaySpecAddress) bool {
	return a.Routability == gatewayv1.GatewayAddressRoutabilityDefault
}

// address returns the IP address to request from the load balancer, or "". It is the Gateway's first IP address,
// because a Service can request only one.
func (d dataPlane) address() string {
	if d.serviceType() != corev1.ServiceTypeLoadBalancer {
		return ""
	}
	for _, address := range d.gateway.Spec.Addresses {
		if ptr.Deref(address.Type, gatewayv1.IPAddressType) == gatewayv1.IPAddressType && address.Value != "" && hasDefaultRoutability(address) {
			return address.Value
		}
	}
	return ""
}

func (d dataPlane) trafficPolicy() corev1.ServiceExternalTrafficPolicy {
	if d.serviceType() == corev1.ServiceTypeClusterIP {
		return ""
	}
	return d.parameters.ExternalTrafficPolicy
}

// drainSeconds returns the time in seconds from a Pod's deletion until its remaining requests are cut off.
func (d dataPlane) drainSeconds() int64 {
	return wholeSeconds(d.parameters.preStop()) + wholeSeconds(d.parameters.drainTimeout())
}

func wholeSeconds(d time.Duration) int64 { return int64(math.Ceil(d.Seconds())) }

// ports returns one Service port for each distinct port and protocol of the Gateway's listeners.
func (d dataPlane) ports() []corev1.ServicePort {
	var ports []corev1.ServicePort
	add := func(port int32, of gatewayv1.ProtocolType) {
		if port == ir.AdminPort {
			return // A listener on the admin port is not accepted, and the Service must not expose the proxy's metrics to clients.
		}
		protocol := corev1.ProtocolTCP
		if of == gatewayv1.UDPProtocolType {
			protocol = corev1.ProtocolUDP
		}
		ports = append(ports, corev1.ServicePort{
			Name: fmt.Sprintf("%s-%d", strings.ToLower(string(protocol)), port), Protocol: protocol, Port: port, TargetPort: intstr.FromInt32(port),
		})
	}
	for i := range d.gateway.Spec.Listeners {
		add(d.gateway.Spec.Listeners[i].Port, d.gateway.Spec.Listeners[i].Protocol)
	}
	for i := range d.listenerSets {
		for j := range d.listenerSets[i].Spec.Listeners {
			add(d.listenerSets[i].Spec.Listeners[j].Port, d.listenerSets[i].Spec.Listeners[j].Protocol)
		}
	}
	slices.SortFunc(ports, func(a, b corev1.ServicePort) int {
		return cmp.Or(cmp.Compare(a.Port, b.Port), cmp.Compare(a.Protocol, b.Protocol))
	})
	return slices.CompactFunc(ports, func(a, b corev1.ServicePort) bool { return a.Name == b.Name })
}

func (d dataPlane) template() corev1.PodTemplateSpec {
	template := corev1.PodTemplateSpec{Labels: d.meta().Labels, Annotations: d.meta().Annotations, Spec: d.pod()}
	d.addAuditLog(&template)
	return template
}

func (d dataPlane) pod() corev1.PodSpec {
	probe := func(path string) corev1.ProbeHandler {
		return corev1.ProbeHandler{HTTPGet: &corev1.HTTPGetAction{Path: path, Port: intstr.FromString("admin")}}
	}
	pod := corev1.PodSpec{
		ServiceAccountName:            d.meta().Name,
		AutomountServiceAccountToken:  new(false),
		TerminationGracePeriodSeconds: new(d.drainSeconds() + exitSeconds),
		ImagePullSecrets:              d.parameters.ImagePullSecrets,
		NodeSelector:                  d.parameters.NodeSelector,
		Tolerations:                   d.parameters.Tolerations,
		Affinity:                      d.parameters.Affinity,
		PriorityClassName:             d.parameters.PriorityClassName,
		SecurityContext: &corev1.PodSecurityContext{
			RunAsNonRoot: new(true), RunAsUser: &d.user.ID, RunAsGroup: &d.user.Group, FSGroup: &d.user.Group,
			SeccompProfile: &corev1.SeccompProfile{Type: corev1.SeccompProfileTypeRuntimeDefault},
			// This lets listeners bind to their own ports, such as 80, without privileges.
			Sysctls: []corev1.Sysctl{{Name: "net.ipv4.ip_unprivileged_port_start", Value: "0"}},
		},
		TopologySpreadConstraints: []corev1.TopologySpreadConstraint{{
			TopologyKey: corev1.LabelHostname, MaxSkew: 1, WhenUnsatisfiable: corev1.ScheduleAnyway,
			LabelSelector: &metav1.LabelSelector{MatchLabels: d.selector()}, MatchLabelKeys: []string{appsv1.DefaultDeploymentUniqueLabelKey},
		}},
		Containers: []corev1.Container{{
			Name:    "proxy",
			Image:   d.parameters.Image,
			Command: []string{proxyCommand},
			Args: append([]string{
				"--control-plane=" + d.controlPlaneAddress,
				"--node=" + d.gateway.Namespace + "/" + d.gateway.Name + "/$(POD_NAME)",
				"--tls-dir=" + certificateDir,
				"--state-file=" + stateDir + "/config",
			}, d.parameters.flags()...),
			Env:            []corev1.EnvVar{podField("POD_NAME", "metadata.name")},
			Ports:          []corev1.ContainerPort{{Name: "admin", ContainerPort: ir.AdminPort, Protocol: corev1.ProtocolTCP}},
			LivenessProbe:  &corev1.Probe{ProbeHandler: probe("/healthz"), PeriodSeconds: 10, FailureThreshold: 6},
			ReadinessProbe: &corev1.Probe{ProbeHandler: probe("/readyz"), PeriodSeconds: 5},
			Lifecycle:      &corev1.Lifecycle{PreStop: &corev1.LifecycleHandler{Sleep: &corev1.SleepAction{Seconds: wholeSeconds(d.parameters.preStop())}}},
			Resources:      d.parameters.Resources,
			SecurityContext: &corev1.SecurityContext{
				AllowPrivilegeEscalation: new(false), ReadOnlyRootFilesystem: new(true),
				Capabilities: &corev1.Capabilities{Drop: []corev1.Capability{"ALL"}},
			},
			VolumeMounts: []corev1.VolumeMount{
				{Name: "tls", MountPath: certificateDir, ReadOnly: true},
				{Name: "state", MountPath: stateDir},
			},
		}},
		Volumes: []corev1.Volume{
			{Name: "tls", Secret: &corev1.SecretVolumeSource{
				SecretName: d.meta().Name, DefaultMode: ptr.To[int32](0o440),
			}},
			// The saved configuration contains the listeners' private keys, so it is kept in memory and not written to
			// the node's disk.
			{Name: "state", EmptyDir: &corev1.EmptyDirVolumeSource{Medium: corev1.StorageMediumMemory}},
		},
	}
	d.parameters.mountValkeySecret(&pod)
	if d.parameters.Proxy == ProxyEnvoy {
		d.useEnvoy(&pod.Containers[0])
	}
	return pod
}

func podField(name, path string) corev1.EnvVar {
	return corev1.EnvVar{Name: name, ValueFrom: &corev1.EnvVarSource{FieldRef: &corev1.ObjectFieldSelector{APIVersion: "v1", FieldPath: path}}}
}

// useEnvoy changes the gangway-proxy container so that it runs Envoy instead.
func (d dataPlane) useEnvoy(c *corev1.Container) {
	node := d.gateway.Namespace + "/" + d.gateway.Name
	c.Command = []string{"/usr/local/bin/envoy"}
	// Envoy does not accept --flag=value.
	c.Args = []string{
		"--service-cluster", node,
		"--service-node", node + "/$(POD_NAME)",
		"--disable-hot-restart",
		"--config-yaml", envoy.Bootstrap(d.controlPlaneAddress),
	}
	c.Env = append(c.Env, podField("POD_IP", "status.podIP"), podField("POD_IPS", "status.podIPs"))
	for _, key := range slices.Sorted(maps.Keys(envoyVariables)) {
		c.Env = append(c.Env, corev1.EnvVar{Name: envoyVariables[key], Value: d.parameters.Settings[key]})
	}
	c.LivenessProbe = nil
	// Envoy closes all connections when it receives SIGTERM, so delay the signal for as long as possible.
	c.Lifecycle.PreStop.Sleep.Seconds = d.drainSeconds()
}

// mountOptionalSecret mounts a Secret in the proxy's container. The volume is optional, so that the proxy starts
// without the Secret and can report that it is missing.
func mountOptionalSecret(pod *corev1.PodSpec, volume, secret, dir string) {
	pod.Volumes = append(pod.Volumes, corev1.Volume{Name: volume, Secret: &corev1.SecretVolumeSource{
		SecretName: secret, DefaultMode: ptr.To[int32](0o440), Optional: new(true),
	}})
	c := &pod.Containers[0]
	c.VolumeMounts = append(c.VolumeMounts, corev1.VolumeMount{Name: volume, MountPath: dir, ReadOnly: true})
}
