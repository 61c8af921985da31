package weights

import (
	"fmt"
	"slices"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/yaml"

	"github.com/gangway-serving/gangway/internal/spec/weightsmount"
	"github.com/gangway-serving/gangway/internal/weights/download"
	"github.com/gangway-serving/gangway/internal/weights/initcontainer"
)

// eachDownload calls check with the Pod and the container of each kind of download, for the engine in a Pod.
func eachDownload(t *testing.T, secretName, podYAML string, check func(*testing.T, *corev1.PodSpec, *corev1.Container)) {
	t.Helper()
	input := func(t *testing.T) *model {
		m := newModel(t)
		m.Spec.SecretName, m.Pod.Spec = secretName, corev1.PodSpec{}
		if err := yaml.UnmarshalStrict([]byte(podYAML), &m.Pod.Spec); err != nil {
			t.Fatal(err)
		}
		return m
	}
	t.Run("Job for a claim", func(t *testing.T) {
		pod := jobPod(&input(t).Input)
		check(t, &pod, &pod.Containers[0])
	})
	t.Run("Job for a node", func(t *testing.T) {
		m := input(t)
		m.Spec.ClaimName, m.Spec.HostPath = "", "/mnt/models"
		pod := jobPod(onNode(&m.Input, "a", 0, 1))
		check(t, &pod, &pod.Containers[0])
	})
	t.Run("init container", func(t *testing.T) {
		m := input(t)
		m.Spec.ClaimName = ""
		initcontainer.AddWeights(&m.Pod.Spec, weightsmount.Files{Spec: m.Spec, Commit: first}, "")
		initcontainer.AddHubAccess(initcontainer.Of(&m.Pod.Spec), &m.Pod.Spec, secretName)
		check(t, &m.Pod.Spec, initcontainer.Of(&m.Pod.Spec))
	})
}

func TestADownloadGetsTheFilesThatTheEngineMayNeedForTheHub(t *testing.T) {
	const (
		configMap, hostPath, claim = "configMap: {name: c}", "hostPath: {path: /h}", "persistentVolumeClaim: {claimName: c}"
		envFrom                    = "envFrom: [{prefix: SSL_, configMapRef: {name: settings}}]"
	)
	variable := func(name, value string) string { return fmt.Sprintf("env: [{name: %s, value: %q}]", name, value) }
	for name, c := range map[string]struct {
		variables, secretName, mount, volume string
		isGiven                              bool
	}{
		"envFrom":                       {envFrom, "", "mountPath: /x", configMap, true},
		"envFrom and a subPath":         {envFrom, "", "mountPath: /x/y, subPath: y", "secret: {secretName: s}", true},
		"envFrom and a store":           {envFrom, "", "mountPath: /x", "csi: {driver: secrets-store.csi.k8s.io}", true},
		"envFrom and the node's bundle": {envFrom, "", "mountPath: /certs", hostPath, true},
		"valueFrom":                     {"env: [{name: CURL_CA_BUNDLE, valueFrom: {configMapKeyRef: {name: c, key: k}}}]", "", "mountPath: /x", configMap, true},
		"a reference":                   {variable("REQUESTS_CA_BUNDLE", "$(DIR)/ca.crt"), "", "mountPath: /x", configMap, true},
		"a file in a list of folders":   {variable("SSL_CERT_DIR", "/a:/x"), "", "mountPath: /x/1a2b.0, subPath: k", configMap, true},
		"a slash at the end":            {variable("SSL_CERT_FILE", "/x/ca.crt"), "", "mountPath: /x/", configMap, true},
		"a named file on a claim":       {variable("SSL_CERT_FILE", "/x/ca.crt"), "", "mountPath: /x", claim, true},
		"a token in HF_HOME":            {variable("HF_HOME", "/x"), "", "mountPath: /x/token, subPath: token", "secret: {secretName: s}", true},
		"the usual token":               {"env: []", "", "mountPath: /root/.cache/huggingface/token, subPath: token", "secret: {secretName: s}", true},
		"certifi's bundle":              {"env: []", "", "mountPath: /usr/lib/python3/certifi/cacert.pem, subPath: k", configMap, true},
		"a variable in the Secret":      {"env: []", "hub", "mountPath: /company/ca", configMap, true},

		"templates":                {"env: []", "hub", "mountPath: /templates", configMap, false},
		"the engine's own key":     {"env: []", "", "mountPath: /tls", "secret: {secretName: s}", false},
		"envFrom and a claim":      {envFrom, "", "mountPath: /x", claim, false},
		"envFrom and a driver":     {envFrom, "", "mountPath: /usr/local/nvidia", hostPath, false},
		"envFrom and a bucket":     {envFrom, "", "mountPath: /x", "csi: {driver: gcsfuse.csi.storage.gke.io}", false},
		"a cache in HF_HOME":       {variable("HF_HOME", "/x"), "", "mountPath: /x", claim, false},
		"a folder that none fills": {"env: []", "", "mountPath: /etc/ssl/certs", "emptyDir: {}", false},
	} {
		t.Run(name, func(t *testing.T) {
			pod := fmt.Sprintf("{volumes: [{name: v, %s}], containers: [{name: e, %s, volumeMounts: [{name: v, %s}]}]}", c.volume, c.variables, c.mount)
			eachDownload(t, c.secretName, pod, func(t *testing.T, pod *corev1.PodSpec, fetch *corev1.Container) {
				mounts := slices.DeleteFunc(slices.Clone(fetch.VolumeMounts), func(m corev1.VolumeMount) bool { return m.Name != "v" })
				hasVolume := slices.ContainsFunc(pod.Volumes, func(v corev1.Volume) bool { return v.Name == "v" })
				if c.isGiven != (len(mounts) == 1 && hasVolume) || len(mounts) > 1 {
					t.Errorf("the download has the mounts %v of the volumes %v", fetch.VolumeMounts, pod.Volumes)
				}
			})
		})
	}
}

func TestADownloadGetsTheEnginesTokenBesideASecret(t *testing.T) {
	const pod = `containers: [{name: e, env: [{name: T, valueFrom: {secretKeyRef: {name: token, key: k}}}, {name: HF_TOKEN, value: $(T)}]}]`
	eachDownload(t, "mirror", pod, func(t *testing.T, _ *corev1.PodSpec, fetch *corev1.Container) {
		last := fetch.Env[len(fetch.Env)-2:]
		want(t, []string{"T", "HF_TOKEN"}, []string{last[0].Name, last[1].Name})
		// The script prefers a token with the prefix.
		want(t, []string{"", download.PrefixOfSecret}, []string{fetch.EnvFrom[0].Prefix, fetch.EnvFrom[1].Prefix})
		want(t, "mirror", fetch.EnvFrom[1].SecretRef.Name)
	})
}

func TestADownloadFollowsTheInitContainerThatWritesItsAuthorities(t *testing.T) {
	for command, wantOrder := range map[string][]string{
		"update-ca-certificates": {"trust", initcontainer.Container, "later"},
		"ls $(MODEL_PATH)":       {initcontainer.Container, "trust", "later"},
	} {
		m := newModel(t)
		m.Spec.ClaimName, m.Pod.Spec = "", corev1.PodSpec{}
		const mount = "volumeMounts: [{name: v, mountPath: /etc/ssl/certs}]"
		text := fmt.Sprintf("{volumes: [{name: v, emptyDir: {}}], initContainers: [{name: trust, args: [%q], %s}, {name: later}], containers: [{name: e, %[2]s}]}", command, mount)
		pod := &m.Pod.Spec
		if err := yaml.UnmarshalStrict([]byte(text), pod); err != nil {
			t.Fatal(err)
		}
		initcontainer.AddWeights(pod, weightsmount.Files{Spec: m.Spec, Commit: first}, "")
		initcontainer.AddHubAccess(initcontainer.Of(pod), pod, "")
		want(t, wantOrder, []string{pod.InitContainers[0].Name, pod.InitContainers[1].Name, pod.InitContainers[2].Name})
		want(t, wantOrder[0] == "trust", len(initcontainer.Of(pod).VolumeMounts) == 2)
	}
}
