package initcontainer

import (
	"path"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/internal/spec/weightsmount"
)

const tokenVariable = "HF_TOKEN"

var (
	proxyVariables       = []string{"HTTP_PROXY", "HTTPS_PROXY", "ALL_PROXY", "NO_PROXY"}
	certificateVariables = []string{"SSL_CERT_FILE", "SSL_CERT_DIR", "REQUESTS_CA_BUNDLE", "CURL_CA_BUNDLE"}
)

// NoGPUs overrides the value "all" that CUDA images set. With that value, a container that does not request a GPU would see every GPU
// on its node.
var NoGPUs = corev1.EnvVar{Name: "NVIDIA_VISIBLE_DEVICES", Value: "void"}

// NewDownload returns the download container for a Job or a Pod, without a command. The container has the engine's
// image and user, the engine's environment variables for the Hugging Face Hub, and the mounts that those variables
// refer to. It also gets the keys of the named Secret, unless secretName is empty.
func NewDownload(name string, pod *corev1.PodSpec, secretName string) corev1.Container {
	server := engine.Read(pod).Container().DeepCopy()
	c := ContainerBefore(server, name)
	c.VolumeMounts = []corev1.VolumeMount{{Name: weightsmount.ClaimVolume, MountPath: weightsmount.ClaimPath}}
	kept := slices.DeleteFunc(slices.Clone(server.Env), func(v corev1.EnvVar) bool {
		return v.Name == "HF_HUB_OFFLINE" || v.Name == tokenVariable && secretName != ""
	})
	c.Env = append(withReferences(kept, configuresClient), corev1.EnvVar{Name: "HF_HUB_OFFLINE", Value: "0"}, NoGPUs)
	c.EnvFrom = server.EnvFrom
	if secretName != "" {
		c.EnvFrom = append(c.EnvFrom, keysOf(secretName, ""))
	}
	weightsmount.AddMounts(&c, certificateMounts(pod, server)...)
	return c
}

func keysOf(secretName, prefix string) corev1.EnvFromSource {
	return corev1.EnvFromSource{Prefix: prefix, SecretRef: &corev1.SecretEnvSource{Name: secretName}}
}

// withReferences returns the environment variables that isWanted selects, plus the earlier variables that their values
// refer to, such as a proxy's password.
func withReferences(all []corev1.EnvVar, isWanted func(name string) bool) (env []corev1.EnvVar) {
	for _, v := range slices.Backward(all) {
		if isWanted(v.Name) || slices.ContainsFunc(env, func(later corev1.EnvVar) bool { return refersTo(later.Value, v.Name) }) {
			env = append(env, v)
		}
	}
	slices.Reverse(env)
	return env
}

func refersTo(text, variable string) bool { return strings.Contains(text, "$("+variable+")") }

func configuresClient(name string) bool {
	return strings.HasPrefix(name, "HF_") || name == "HUGGING_FACE_HUB_TOKEN" || isForProxy(name) || slices.Contains(certificateVariables, name)
}

func isForProxy(name string) bool { return slices.Contains(proxyVariables, strings.ToUpper(name)) }

func namesFile(variable string) bool {
	return slices.Contains(certificateVariables, variable) || variable == "HF_TOKEN_PATH"
}

// certificateMounts returns the engine's mounts that contain the CA certificates of a proxy or mirror, or the Hugging
// Face token.
func certificateMounts(pod *corev1.PodSpec, server *corev1.Container) (mounts []corev1.VolumeMount) {
	for _, mount := range server.VolumeMounts {
		if v := volumeOf(pod, mount); v != nil && isConfiguration(v) && hasCertificates(mount.MountPath, server.Env) {
			mounts = append(mounts, mount)
		}
	}
	return mounts
}

// isConfiguration reports whether a volume has the same content in every Pod, and can be mounted while the engine also
// mounts it.
func isConfiguration(v *corev1.Volume) bool {
	return v.ConfigMap != nil || v.Secret != nil || v.Projected != nil || v.HostPath != nil
}

func hasCertificates(mountPath string, env []corev1.EnvVar) bool {
	isNamed := slices.ContainsFunc(env, func(v corev1.EnvVar) bool { return namesFile(v.Name) && isWithin(v.Value, mountPath) })
	return isNamed || isWithin(mountPath, "/etc/ssl") || isWithin(mountPath, "/etc/pki")
}

func isWithin(file, folder string) bool {
	return strings.HasPrefix(path.Clean(file)+"/", path.Clean(folder)+"/")
}
