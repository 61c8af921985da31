package cluster

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"
)

// These are the names in Kueue's default kustomization.
const (
	kueueNamespace = "kueue-system"
	kueueAccount   = "kueue-controller-manager"
	kueueService   = "kueue-webhook-service"
	kueueSecret    = "kueue-webhook-server-cert"
)

const (
	kueueName       = "kueue"
	kueueHealthPort = "kueue-health"
	// Kueue's files are in pki, so that they are deleted with the cluster's certificates.
	kueueCertDir        = "pki/kueue"
	kueueKubeconfigFile = "pki/kueue.kubeconfig"
	kueueConfigFile     = "pki/kueue.yaml"
)

// KueueOptions select Kueue's files and configuration.
type KueueOptions struct {
	// BinDir and ManifestDir have the same meaning and defaults as in Options.
	BinDir, ManifestDir string
	// Configuration is YAML with top-level fields of Kueue's configuration file, such as waitForPodsReady.
	Configuration string
}

// StartKueue runs Kueue as a process with the webhooks and RBAC rules of its default kustomization, and waits until
// the API server can call it. The first call installs these objects. A later call restarts Kueue with the new options.
func (c *Cluster) StartKueue(ctx context.Context, o KueueOptions) error {
	dirs := Options{StateDir: c.dir, BinDir: o.BinDir, ManifestDir: o.ManifestDir}
	if err := dirs.complete(); err != nil {
		return err
	}
	program := filepath.Join(dirs.BinDir, kueueName)
	if _, err := os.Stat(program); err != nil {
		return fmt.Errorf("%s is missing: run `make need-kueue`", program)
	}
	settings := map[string]any{}
	if err := yaml.UnmarshalStrict([]byte(o.Configuration), &settings); err != nil {
		return fmt.Errorf("decode the configuration of Kueue: %w", err)
	}
	cl, err := c.client()
	if err != nil {
		return err
	}
	if err := c.StopKueue(); err != nil {
		return err
	}
	if c.state.process(kueueName) == nil {
		if err := c.installKueue(ctx, cl, dirs); err != nil {
			return err
		}
	}
	if err := c.writeKueueConfiguration(settings); err != nil {
		return err
	}
	args := []string{"--kubeconfig=" + filepath.Join(c.dir, kueueKubeconfigFile), "--config=" + filepath.Join(c.dir, kueueConfigFile), "--zap-log-level=2"}
	p, err := c.launch(kueueName, program, args, nil, address(c.state.Ports[kueueName]))
	if err != nil {
		return err
	}
	return p.Await(ctx, func(ctx context.Context) error {
		if err := c.mountKueueCertificate(ctx, cl); err != nil {
			return err
		}
		return errors.Join(c.probe(kueueHealthPort, "http", "/readyz")(ctx), kueueWebhookReady(ctx, cl))
	})
}

// StopKueue stops Kueue's process, if it runs. Kueue's webhooks stay registered, as they do during an outage, so the API
// server rejects new Pods and Jobs.
func (c *Cluster) StopKueue() error {
	if p := c.state.process(kueueName); p != nil {
		return p.stop(terminationGracePeriod)
	}
	return nil
}

// installKueue applies Kueue's kustomization, adapted to a process on this machine.
func (c *Cluster) installKueue(ctx context.Context, cl client.Client, dirs Options) error {
	objs, err := kustomize(ctx, filepath.Join(dirs.BinDir, "kubectl"), filepath.Join(dirs.ManifestDir, "kueue-config", "default"))
	if err != nil {
		return err
	}
	// The APIService of the visibility API would be unavailable, which blocks the deletion of all namespaces.
	objs = slices.DeleteFunc(objs, func(u *unstructured.Unstructured) bool {
		return slices.Contains([]string{"Deployment", "Service", "APIService"}, u.GetKind())
	})
	if err := c.choosePorts([]string{kueueName, kueueHealthPort}); err != nil {
		return err
	}
	for _, u := range objs {
		setServicePort(u.Object, int64(c.state.Ports[kueueName]))
	}
	// Kueue issues its own certificate for the name of this Service, so the API server cannot call it by URL.
	objs = append(objs, &unstructured.Unstructured{Object: map[string]any{
		"apiVersion": "v1", "kind": "Service",
		"metadata": map[string]any{"namespace": kueueNamespace, "name": kueueService},
		"spec":     map[string]any{"type": string(corev1.ServiceTypeExternalName), "externalName": loopback},
	}})
	if err := applyAll(ctx, cl, objs); err != nil {
		return err
	}
	if err := c.writeAccountKubeconfig(ctx, cl, client.ObjectKey{Namespace: kueueNamespace, Name: kueueAccount}, kueueKubeconfigFile); err != nil {
		return err
	}
	// Until the garbage collector has discovered Workloads, it does not delete them together with their Pods and Jobs.
	return c.restart(ctx, kcmName, c.probe(kcmName, "https", "/healthz"))
}

// setServicePort sets the port in each clientConfig of a webhook configuration or of a CRD's conversion webhook.
func setServicePort(value any, port int64) {
	switch value := value.(type) {
	case []any:
		for _, element := range value {
			setServicePort(element, port)
		}
	case map[string]any:
		if service, ok := value["service"].(map[string]any); ok && service["name"] == kueueService {
			service["port"] = port
		}
		for _, field := range value {
			setServicePort(field, port)
		}
	}
}

// writeKueueConfiguration writes the settings, and those that Kueue needs on this machine.
func (c *Cluster) writeKueueConfiguration(settings map[string]any) error {
	configuration := map[string]any{
		"apiVersion":     "config.kueue.x-k8s.io/v1beta2",
		"kind":           "Configuration",
		"namespace":      kueueNamespace,
		"health":         map[string]any{"healthProbeBindAddress": address(c.state.Ports[kueueHealthPort])},
		"metrics":        map[string]any{"bindAddress": "0"},
		"webhook":        map[string]any{"host": loopback, "port": c.state.Ports[kueueName], "certDir": filepath.Join(c.dir, kueueCertDir)},
		"leaderElection": map[string]any{"leaderElect": false},
		"featureGates":   map[string]any{"VisibilityOnDemand": false},
		"integrations":   map[string]any{"frameworks": []string{"batch/job", "pod", "deployment", "statefulset"}},
		// Kueue's releases use this concurrency, so tests meet the same races.
		"controller": map[string]any{"groupKindConcurrency": map[string]int{"Job.batch": 5, "Pod": 5, "Workload.kueue.x-k8s.io": 10}},
	}
	maps.Copy(configuration, settings)
	text, err := yaml.Marshal(configuration)
	if err != nil {
		return fmt.Errorf("encode the configuration of Kueue: %w", err)
	}
	return os.WriteFile(filepath.Join(c.dir, kueueConfigFile), text, 0o600)
}

// mountKueueCertificate does the kubelet's work: Kueue writes its certificate to a Secret, and waits for it to appear in a volume.
func (c *Cluster) mountKueueCertificate(ctx context.Context, cl client.Client) error {
	dir := filepath.Join(c.dir, kueueCertDir)
	if _, err := os.Stat(filepath.Join(dir, corev1.TLSCertKey)); err == nil {
		return nil
	}
	secret := &corev1.Secret{}
	if err := cl.Get(ctx, client.ObjectKey{Namespace: kueueNamespace, Name: kueueSecret}, secret); err != nil {
		return fmt.Errorf("get the certificate of Kueue: %w", err)
	}
	if len(secret.Data) == 0 {
		return errors.New("the Secret of Kueue's certificate is still empty")
	}
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return fmt.Errorf("create the directory of the volume: %w", err)
	}
	return writeVolume(dir, secret.Data)
}

// kueueWebhookReady returns an error until the API server can create Pods, for which it must call Kueue.
func kueueWebhookReady(ctx context.Context, cl client.Client) error {
	probe := &corev1.Pod{
		Namespace: metav1.NamespaceDefault, GenerateName: "probe-",
		Spec: corev1.PodSpec{Containers: []corev1.Container{{Name: "probe", Image: "probe"}}},
	}
	if err := cl.Create(ctx, probe, client.DryRunAll); err != nil {
		return fmt.Errorf("call Kueue's webhook: %w", err)
	}
	return nil
}
