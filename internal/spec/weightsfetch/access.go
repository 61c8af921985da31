package weightsfetch

import (
	"path"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
)

var (
	proxyVariables       = []string{"HTTP_PROXY", "HTTPS_PROXY", "ALL_PROXY", "NO_PROXY"}
	certificateVariables = []string{"SSL_CERT_FILE", "SSL_CERT_DIR", "REQUESTS_CA_BUNDLE", "CURL_CA_BUNDLE"}
)

// Env returns the variables of a download: those by which the engine would have reached the hub, and those of the Secret.
func Env(engine *corev1.Container, secretName string) (env []corev1.EnvVar, from []corev1.EnvFromSource) {
	// Backwards, because a value can refer to earlier variables, such as the password of a proxy.
	for _, v := range slices.Backward(engine.Env) {
		isReferenced := slices.ContainsFunc(env, func(later corev1.EnvVar) bool { return strings.Contains(later.Value, "$("+v.Name+")") })
		isReplaced := v.Name == "HF_HUB_OFFLINE" || v.Name == "HF_TOKEN" && secretName != ""
		if (isReferenced || configuresClient(v.Name)) && !isReplaced {
			env = append(env, v)
		}
	}
	slices.Reverse(env)
	env = append(env,
		corev1.EnvVar{Name: "HF_HUB_OFFLINE", Value: "0"},
		// CUDA images set this to "all", which gives a container that requests no GPU every GPU of its node.
		corev1.EnvVar{Name: "NVIDIA_VISIBLE_DEVICES", Value: "void"},
	)
	from = slices.Clone(engine.EnvFrom)
	if secretName != "" {
		secret := &corev1.SecretEnvSource{LocalObjectReference: corev1.LocalObjectReference{Name: secretName}}
		from = append(from, corev1.EnvFromSource{SecretRef: secret})
	}
	return env, from
}

func configuresClient(name string) bool {
	isForHub := strings.HasPrefix(name, "HF_") || name == "HUGGING_FACE_HUB_TOKEN"
	return isForHub || slices.Contains(proxyVariables, strings.ToUpper(name)) || slices.Contains(certificateVariables, name)
}

// CertificateMounts returns those mounts of the engine that have the authorities of a proxy or mirror, or the token.
func CertificateMounts(pod *corev1.PodSpec, engine *corev1.Container) (mounts []corev1.VolumeMount) {
	for _, mount := range engine.VolumeMounts {
		i := slices.IndexFunc(pod.Volumes, func(v corev1.Volume) bool { return v.Name == mount.Name })
		if i >= 0 && isConfiguration(&pod.Volumes[i]) && hasCertificates(mount.MountPath, engine.Env) {
			mounts = append(mounts, mount)
		}
	}
	return mounts
}

// isConfiguration reports whether a volume has the same content in any Pod, and can be mounted beside the engine.
func isConfiguration(v *corev1.Volume) bool {
	return v.ConfigMap != nil || v.Secret != nil || v.Projected != nil || v.HostPath != nil
}

func hasCertificates(mountPath string, env []corev1.EnvVar) bool {
	isNamed := slices.ContainsFunc(env, func(v corev1.EnvVar) bool {
		namesFile := slices.Contains(certificateVariables, v.Name) || v.Name == "HF_TOKEN_PATH"
		return namesFile && isWithin(v.Value, mountPath)
	})
	return isNamed || isWithin(mountPath, "/etc/ssl") || isWithin(mountPath, "/etc/pki")
}

func isWithin(file, folder string) bool {
	return strings.HasPrefix(path.Clean(file)+"/", path.Clean(folder)+"/")
}
