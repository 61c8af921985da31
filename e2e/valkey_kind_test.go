//go:build kind

package e2e

import (
	"context"
	"encoding/base64"
	"errors"
	"fmt"
	"net/http"
	"os/exec"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/rand"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan/names"
)

const (
	builtInStore = "gangway-gateway-store"
	storePod     = builtInStore + "-0"
)

// It changes the installation, so it runs alone.
func TestUsageOutlastsTheStoresPodAndAnUpgrade(t *testing.T) {
	installStore(t)
	ms, gateway := routedModel(t, "gangway")
	ms.Spec.Replicas, entryContainer(ms).Args = new(int32(1)), []string{"--model", "coder"}
	ns, definition := ms.Namespace, gateway.DeepCopy()
	c := startGateway(t, gateway, map[string]string{"replicas": "1", "preStop": "1s"})
	neighbour := definition.DeepCopy()
	neighbour.Name, neighbour.Spec.Infrastructure = "llm-2", gateway.Spec.Infrastructure
	create(t, ms, neighbour)
	waitReady(t, ms)
	kubectl(t, "-n", ns, "create", "secret", "generic", "api-keys", "--from-literal=alice=sk-alice")
	kubectl(t, "-n", ns, "wait", "gateway/llm-2", "--for=condition=Programmed", "--timeout="+timeout.String())
	policy := &gangwayv1alpha1.TokenPolicy{}
	readManifest(t, "config/samples/policies/tokenpolicy.yaml", policy)
	policy.Namespace, policy.Spec.Prices = ns, []gangwayv1alpha1.TokenPolicyPrice{{Model: ms.Name, Input: "100000", Output: "200000"}}
	create(t, policy)
	awaitStatus(t, c, ms.Status.Address, "", http.StatusUnauthorized)
	awaitStatus(t, c, ms.Status.Address, "sk-alice", http.StatusOK)
	// The stand-in repeats the one word of the question.
	const once, twice = "alice,1,1,0,1,0.3,,0,0,0,0,0,0\n", "alice,2,2,0,2,0.6,,0,0,0,0,0,0\n"
	awaitUsage(t, ns, once)

	// New data planes have nothing with which they could mend the store, so what follows comes from its volume.
	dataPlanes := "deployment/" + names.DataPlane("llm", "gangway")
	kubectl(t, "-n", ns, "delete", "pods", "-l", names.LabelGateway+"=llm", "--timeout="+timeout.String())
	kubectl(t, "-n", ns, "rollout", "status", dataPlanes, "--timeout="+timeout.String())
	kubectl(t, "-n", gangwayNamespace, "scale", "statefulset/"+builtInStore, "--replicas=0")
	awaitUsage(t, ns, "error: cannot read the usage of Gateway "+ns+"/llm: usage cannot be read from Valkey")
	kubectl(t, "-n", gangwayNamespace, "scale", "statefulset/"+builtInStore, "--replicas=1")
	awaitUsage(t, ns, once)

	administrator, pod := secretValue(t, gangwayNamespace, builtInStore, "password"), storePodUID(t)
	if err := upgrade(t.Context(), "podAnnotations.upgraded=again"); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := upgrade(context.Background(), "podAnnotations.upgraded=null"); err != nil {
			t.Error(err)
		}
	})
	if secretValue(t, gangwayNamespace, builtInStore, "password") != administrator || storePodUID(t) == pod {
		t.Error("the upgrade must replace the Pod of the store, and keep the administrator's password")
	}
	awaitStatus(t, c, ms.Status.Address, "sk-alice", http.StatusOK)
	awaitUsage(t, ns, twice)

	key := strings.Fields(valkey(t, "keys", ns+"/llm:gangway:usage:{*}"))[0]
	asNeighbour := []string{"--user", ns + "/llm-2", "--pass", secretValue(t, ns, names.DataPlane("llm-2", "gangway"), "password")}
	for _, command := range [][]string{{"hscan", key, "0"}, {"del", key}, {"keys", "*"}} {
		mustContain(t, valkey(t, append(asNeighbour, command...)...), "NOPERM")
	}

	kubectl(t, "-n", ns, "delete", "gateway/llm", "--cascade=foreground", "--timeout="+timeout.String())
	gangwaytesting.EventuallyWithin(t, timeout, "the user of the deleted Gateway is gone", func(context.Context) error {
		return gangwaytesting.Equal([]string{"default", ns + "/llm-2"}, strings.Fields(valkey(t, "acl", "users")))
	})
	definition.Spec.Infrastructure = gateway.Spec.Infrastructure
	create(t, definition)
	awaitUsage(t, ns, twice)
}

// installStore does what docs/valkey.md says, in a namespace that enforces the strictest Pod Security Standard.
func installStore(t *testing.T) {
	const class, value = "store", "gateway.store.enabled=true"
	mustContain(t, string(readSample(t, repositoryPath("docs/valkey.md"))), "--reset-then-reuse-values --set="+value)
	// Like the disk of a cloud, a local volume belongs to root until the kubelet gives it to the fsGroup.
	node, folder := strings.TrimSuffix(controlPlane(), "control-plane")+"worker", "/var/store-"+rand.String(8)
	if out, err := exec.CommandContext(t.Context(), "docker", "exec", node, "mkdir", folder).CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	create(t, &corev1.PersistentVolume{ObjectMeta: metav1.ObjectMeta{Name: class}, Spec: corev1.PersistentVolumeSpec{
		StorageClassName: class, AccessModes: []corev1.PersistentVolumeAccessMode{corev1.ReadWriteOnce},
		Capacity:               corev1.ResourceList{corev1.ResourceStorage: resource.MustParse("8Gi")},
		PersistentVolumeSource: corev1.PersistentVolumeSource{Local: &corev1.LocalVolumeSource{Path: folder}},
		NodeAffinity: &corev1.VolumeNodeAffinity{Required: &corev1.NodeSelector{NodeSelectorTerms: []corev1.NodeSelectorTerm{{
			MatchExpressions: []corev1.NodeSelectorRequirement{{Key: corev1.LabelHostname, Operator: corev1.NodeSelectorOpIn, Values: []string{node}}},
		}}}},
	}})
	t.Cleanup(func() {
		ctx := context.Background()
		upgradeErr := upgrade(ctx, "gateway.store.enabled=false")
		// It is an error if the claim has gone with the store.
		_, deleteErr := runKubectl(ctx, "-n", gangwayNamespace, "delete", "pvc/"+builtInStore, "pv/"+class, "secret/"+builtInStore,
			"--timeout="+timeout.String())
		if err := errors.Join(upgradeErr, deleteErr, waitForManager(ctx)); err != nil {
			t.Error(err)
		}
	})
	kubectl(t, "label", "--overwrite", "namespace", gangwayNamespace, "pod-security.kubernetes.io/enforce=restricted")
	if err := upgrade(t.Context(), value, "gateway.store.storageClassName="+class, "gateway.store.image=gangway.local/valkey:e2e"); err != nil {
		t.Fatal(err)
	}
}

func upgrade(ctx context.Context, values ...string) error {
	out, err := exec.CommandContext(ctx, repositoryPath("bin/assets/helm"), "upgrade", "gangway", repositoryPath("charts/gangway"),
		"--kubeconfig="+kubeconfig, "--namespace="+gangwayNamespace, "--reset-then-reuse-values", "--force-conflicts", "--wait",
		"--timeout="+timeout.String(), "--set="+strings.Join(values, ",")).CombinedOutput()
	if err != nil {
		return fmt.Errorf("helm upgrade: %w: %s", err, out)
	}
	return nil
}

// awaitStatus waits until a chat request with an API key gets a status.
func awaitStatus(t *testing.T, c *http.Client, address, key string, want int) {
	t.Helper()
	gangwaytesting.EventuallyWithin(t, timeout, fmt.Sprint("status ", want), func(ctx context.Context) error {
		_, err := askCoder(ctx, c, address+"/v1/chat/completions", key, want)
		return err
	})
}

// awaitUsage waits until the usage of the Gateway llm, or the error, has a text.
func awaitUsage(t *testing.T, ns, want string) {
	t.Helper()
	gangwaytesting.EventuallyWithin(t, timeout, "usage shows "+want, func(ctx context.Context) error {
		out, _ := exec.CommandContext(ctx, repositoryPath("bin/kubectl-gangway"), "usage", "--kubeconfig="+kubeconfig, "--gateway="+ns+"/llm", "-o=csv").CombinedOutput()
		if !strings.Contains(string(out), want) || strings.Contains(string(out), "does not use Valkey") {
			return errors.New(string(out))
		}
		return nil
	})
}

// valkey runs a command in the store, by default as its administrator.
func valkey(t *testing.T, args ...string) string {
	t.Helper()
	return kubectl(t, append([]string{"-n", gangwayNamespace, "exec", storePod, "--", "valkey-cli", "--no-auth-warning"}, args...)...)
}

func storePodUID(t *testing.T) string {
	t.Helper()
	return kubectl(t, "-n", gangwayNamespace, "get", "pod", storePod, "-o=jsonpath={.metadata.uid}")
}

func secretValue(t *testing.T, ns, name, key string) string {
	t.Helper()
	value, err := base64.StdEncoding.DecodeString(kubectl(t, "-n", ns, "get", "secret", name, "-o=jsonpath={.data."+key+"}"))
	if err != nil || len(value) == 0 {
		t.Fatalf("Secret %s/%s has no %s: %v", ns, name, key, err)
	}
	return string(value)
}
