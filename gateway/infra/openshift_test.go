package infra

import (
	"context"
	"errors"
	"fmt"
	"os"
	"slices"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/yaml"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// The ranges that OpenShift has assigned to the namespace of these tests.
const (
	firstUser  = 1000680000
	firstGroup = 1000690000
	rangeSize  = 10000
)

// checkRestrictedV2 returns why OpenShift's SecurityContextConstraints restricted-v2 would refuse a Pod. OpenShift fills in the
// fields that are not set. The rules are those of the manifest in openshift/cluster-kube-apiserver-operator, as
// openshift/apiserver-library-go applies them. Of the allowed volumes, sysctls and capabilities, only Gangway's are listed.
func checkRestrictedV2(pod *corev1.PodSpec) error {
	var errs []error
	require := func(holds bool, rule string) {
		if !holds {
			errs = append(errs, errors.New(rule))
		}
	}
	checkProcess := func(user *int64, seLinux *corev1.SELinuxOptions, seccomp *corev1.SeccompProfile) {
		require(user == nil || *user >= firstUser && *user < firstUser+rangeSize, "runAsUser must be in the range of the namespace")
		require(seLinux == nil, "the SELinux context must be that of the namespace")
		require(seccomp == nil || seccomp.Type == corev1.SeccompProfileTypeRuntimeDefault, "the seccomp profile must be RuntimeDefault")
	}
	ofPod := ptr.Deref(pod.SecurityContext, corev1.PodSecurityContext{})
	checkProcess(ofPod.RunAsUser, ofPod.SELinuxOptions, ofPod.SeccompProfile)
	require(ptr.Deref(ofPod.FSGroup, firstGroup) == firstGroup, "fsGroup must be the first group of the namespace")
	require(!pod.HostNetwork && !pod.HostPID && !pod.HostIPC, "the namespaces of the host are not allowed")
	for _, sysctl := range ofPod.Sysctls {
		require(sysctl.Name == "net.ipv4.ip_unprivileged_port_start", sysctl.Name+" is not known to be safe")
	}
	for _, v := range pod.Volumes {
		require(v.Secret != nil || v.ConfigMap != nil || v.EmptyDir != nil, "the type of volume "+v.Name+" is not known to be allowed")
	}
	for _, c := range slices.Concat(pod.InitContainers, pod.Containers) {
		s := ptr.Deref(c.SecurityContext, corev1.SecurityContext{})
		checkProcess(s.RunAsUser, s.SELinuxOptions, s.SeccompProfile)
		require(!ptr.Deref(s.Privileged, false) && !ptr.Deref(s.AllowPrivilegeEscalation, false), "privileges are not allowed")
		require(s.Capabilities == nil || len(s.Capabilities.Add) == 0, "capabilities are not allowed")
		for _, port := range c.Ports {
			require(port.HostPort == 0, "ports of the host are not allowed")
		}
	}
	return errors.Join(errs...)
}

// installedPod returns the Pod template of a file in config. The chart has the same Pods, as its own tests show.
func installedPod(t *testing.T, file string) *corev1.PodTemplateSpec {
	t.Helper()
	manifest, err := os.ReadFile("../../config/" + file)
	if err != nil {
		t.Fatal(err)
	}
	deployment := &appsv1.Deployment{}
	if err := yaml.UnmarshalStrict(manifest, deployment); err != nil {
		t.Fatal(err)
	}
	return &deployment.Spec.Template
}

func TestOpenShiftAdmitsTheManagerAndTheControlPlane(t *testing.T) {
	for _, file := range []string{"manager/deployment.yaml", "certmanager/deployment_patch.yaml", "gateway/deployment.yaml"} {
		pod := &installedPod(t, file).Spec
		if err := checkRestrictedV2(pod); err != nil {
			t.Errorf("%s: %v", file, err)
		}
		for _, v := range pod.Volumes {
			if v.Secret != nil && ptr.Deref(v.Secret.DefaultMode, corev1.SecretVolumeSourceDefaultMode)&0o004 == 0 {
				t.Errorf("%s: on clusters that assign no fsGroup, only root can read volume %s", file, v.Name)
			}
		}
	}
}

// The namespace gets its ranges after the Gateway was created, as it can when one manifest has both.
func TestOpenShiftAdmitsDataPlanes(t *testing.T) {
	for proxy, parameters := range map[Proxy]map[string]string{
		ProxyGangway: {keyStore: "redis://valkey:6379", keyStoreSecret: "valkey"},
		ProxyEnvoy:   {"proxy": "envoy", keyImage: "envoy"},
	} {
		t.Run(string(proxy), func(t *testing.T) {
			f := newFixture(t)
			change(f, &corev1.ConfigMap{}, "parameters", func(c *corev1.ConfigMap) { c.Data = parameters })
			f.create(f.gateway())
			if checkRestrictedV2(&f.running().Spec.Template.Spec) == nil {
				t.Error("the check admits the user of other clusters")
			}
			change(f, &corev1.Namespace{}, f.namespace, func(n *corev1.Namespace) {
				n.Annotations = map[string]string{
					"openshift.io/sa.scc.uid-range":           fmt.Sprintf("%d/%d", firstUser, rangeSize),
					"openshift.io/sa.scc.supplemental-groups": fmt.Sprintf("%d/%d", firstGroup, rangeSize),
				}
			})
			gangwaytesting.Eventually(t, "restricted-v2 admits the Pods", func(context.Context) error {
				return checkRestrictedV2(&f.running().Spec.Template.Spec)
			})
		})
	}
}
