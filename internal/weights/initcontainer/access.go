package initcontainer

import (
	"path"
	"regexp"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/internal/spec/weightsmount"
	"github.com/gangway-serving/gangway/internal/weights/download"
)

// The download container gets everything that the engine uses to reach the Hugging Face Hub. Files are the difficult
// part. A variable from envFrom can name any path, and Gangway cannot see its value, because it does not read a model's
// ConfigMaps or Secrets. So if a variable may be hidden in this way, the download mounts every volume that can contain
// nothing but settings. This grants little extra access, because the download runs as the engine's user and has the
// engine's envFrom anyway.

var (
	// standardCAPaths matches the paths where libraries look for CA certificates by default. standardTokenPath matches
	// the default location of the Hugging Face token.
	standardCAPaths   = regexp.MustCompile(`^/(etc/ssl|etc/pki|usr/lib/ssl)(/|$)|/certifi(/|$)`)
	standardTokenPath = regexp.MustCompile(`/\.cache/huggingface(/token)?$`)
	// likelyCAPaths matches the paths at which users commonly mount CA certificates.
	likelyCAPaths   = regexp.MustCompile(`(?i)cert|ssl|tls|pki|trust|authorit|\bca\b|\.(pem|crt)$`)
	driverOfSecrets = regexp.MustCompile(`secret|cert|vault`)
)

// AddHubAccess gives the download container c the files and the token that the engine uses to reach the Hugging Face
// Hub. Keys in the named Secret take precedence. c can be nil, and secretName can be empty. Call it only after all
// volumes and environment variables have been added to the engine's Pod.
func AddHubAccess(c *corev1.Container, pod *corev1.PodSpec, secretName string) {
	if c == nil {
		return
	}
	server := engine.Read(pod).Container().DeepCopy()
	for _, mount := range server.VolumeMounts {
		if v := volumeOf(pod, mount); v != nil && mayContainHubFiles(v, mount, server, secretName != "") {
			addMount(c, mount, server)
		}
	}
	if secretName != "" {
		preferSecret(c, server, secretName)
	}
	if isInitContainer := c == Of(pod); isInitContainer {
		runAfterWriters(pod, server)
	}
}

// preferSecret configures a download that has its own Secret. It still adds the engine's token, because the Secret may
// specify only a mirror. If the Secret does contain a token or a proxy, the download script finds that value in an
// environment variable with a prefixed name, and prefers it.
func preferSecret(c, server *corev1.Container, secretName string) {
	addVariables(c, server, func(name string) bool { return name == tokenVariable })
	mayHideKey := func(v corev1.EnvVar) bool { return strings.HasSuffix(v.Name, "_TOKEN") || isForProxy(v.Name) }
	if len(server.EnvFrom) > 0 || slices.ContainsFunc(c.Env, mayHideKey) {
		c.EnvFrom = append(c.EnvFrom, keysOf(secretName, download.PrefixOfSecret))
	}
}

// mayContainHubFiles reports whether one of the engine's mounts may contain CA certificates or a Hugging Face token.
// The weaker the evidence, the fewer volume types qualify, because mounting a PersistentVolumeClaim or a hostPath can
// keep a Job from starting.
func mayContainHubFiles(v *corev1.Volume, mount corev1.VolumeMount, server *corev1.Container, hasSecret bool) bool {
	hasHiddenVariables := len(server.EnvFrom) > 0 || slices.ContainsFunc(server.Env, func(v corev1.EnvVar) bool {
		return (namesFile(v.Name) || v.Name == "HF_HOME") && (v.ValueFrom != nil || strings.Contains(v.Value, "$("))
	})
	switch {
	case hasKnownFile(mount, server):
		isEmptyAtFirst := v.EmptyDir != nil || v.Ephemeral != nil
		return !isEmptyAtFirst
	case (hasHiddenVariables || hasSecret) && likelyCAPaths.MatchString(mount.MountPath):
		return hasOnlySettings(v) || v.HostPath != nil
	}
	return (hasHiddenVariables || isHomeOfToken(mount, server)) && hasOnlySettings(v)
}

// hasKnownFile reports whether a mount is at a standard location for CA certificates, or provides a certificate or
// token file that one of the server's environment variables names.
func hasKnownFile(mount corev1.VolumeMount, server *corev1.Container) bool {
	isNamed := func(v corev1.EnvVar) bool {
		// SSL_CERT_DIR can list several directories, and a mount can be a single file in one of them.
		return namesFile(v.Name) && slices.ContainsFunc(strings.Split(v.Value, ":"), func(named string) bool {
			return path.IsAbs(named) && (isWithin(named, mount.MountPath) || isWithin(mount.MountPath, named))
		})
	}
	return standardCAPaths.MatchString(mount.MountPath) || slices.ContainsFunc(server.Env, isNamed)
}

func isHomeOfToken(mount corev1.VolumeMount, server *corev1.Container) bool {
	isHome := func(v corev1.EnvVar) bool { return v.Name == "HF_HOME" && isWithin(v.Value+"/token", mount.MountPath) }
	return standardTokenPath.MatchString(path.Clean(mount.MountPath)) || slices.ContainsFunc(server.Env, isHome)
}

// hasOnlySettings reports whether a volume is of a type that contains only configuration or secrets. Such a volume is
// small, and any Pod in the namespace can mount it on any node.
func hasOnlySettings(v *corev1.Volume) bool {
	// A downward API file can refer to the engine's container, which does not exist in a Job's Pod.
	describesPod := func(s corev1.VolumeProjection) bool { return s.DownwardAPI != nil }
	return v.ConfigMap != nil || v.Secret != nil ||
		v.Projected != nil && !slices.ContainsFunc(v.Projected.Sources, describesPod) ||
		v.CSI != nil && driverOfSecrets.MatchString(v.CSI.Driver)
}

// runAfterWriters handles CA certificates or a token that the user's init containers write to an emptyDir. It mounts
// that volume in the download container, and moves the download after those init containers, unless one of them needs
// the weights.
func runAfterWriters(pod *corev1.PodSpec, server *corev1.Container) {
	for _, mount := range server.VolumeMounts {
		if v := volumeOf(pod, mount); v == nil || v.EmptyDir == nil || !hasKnownFile(mount, server) {
			continue
		}
		writers := pod.InitContainers[:lastToMount(pod.InitContainers, mount.Name)+1]
		if len(writers) == 0 || slices.ContainsFunc(writers, mentionsWeights) {
			continue
		}
		addMount(Of(pod), mount, server)
		if i := slices.IndexFunc(writers, isDownload); i >= 0 {
			copy(writers[i:], slices.Concat(writers[i+1:], writers[i:i+1]))
		}
	}
}

// lastToMount returns the index of the last container, other than the download, that mounts the volume, or -1.
func lastToMount(containers []corev1.Container, volume string) int {
	for i, c := range slices.Backward(containers) {
		if !isDownload(c) && slices.ContainsFunc(c.VolumeMounts, func(m corev1.VolumeMount) bool { return m.Name == volume }) {
			return i
		}
	}
	return -1
}

func isDownload(c corev1.Container) bool { return c.Name == Container }

func mentionsWeights(c corev1.Container) bool {
	text := strings.Join(slices.Concat(c.Command, c.Args), " ")
	return !isDownload(c) && (strings.Contains(text, weightsmount.EnvModelPath) || strings.Contains(text, weightsmount.ClaimPath))
}

func volumeOf(pod *corev1.PodSpec, mount corev1.VolumeMount) *corev1.Volume {
	i := slices.IndexFunc(pod.Volumes, func(v corev1.Volume) bool { return v.Name == mount.Name })
	if i < 0 {
		return nil
	}
	return &pod.Volumes[i]
}

// addMount copies one of the engine's volume mounts to c, along with the environment variables that its subPathExpr
// refers to.
func addMount(c *corev1.Container, mount corev1.VolumeMount, server *corev1.Container) {
	mount.MountPath = path.Clean(mount.MountPath)
	weightsmount.AddMounts(c, mount)
	addVariables(c, server, func(name string) bool { return refersTo(mount.SubPathExpr, name) })
}

// addVariables copies the server's environment variables that isWanted selects, and the variables that they refer to,
// unless c already has them.
func addVariables(c, server *corev1.Container, isWanted func(name string) bool) {
	for _, v := range withReferences(server.Env, isWanted) {
		if !slices.ContainsFunc(c.Env, func(own corev1.EnvVar) bool { return own.Name == v.Name }) {
			c.Env = append(c.Env, v)
		}
	}
}
