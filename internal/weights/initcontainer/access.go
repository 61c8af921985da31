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

// A download gets all that the engine has for reaching the hub. The hard part is the files: a variable from envFrom can name
// any path, and Gangway reads no ConfigMap or Secret of a model. So where a variable may be hidden, the download gets each
// volume that can hold no more than settings. It runs as the engine's user, and has the engine's envFrom anyway.

var (
	// usualAuthorities matches where libraries look for certificate authorities without any variable, and usualToken where they
	// look for the token of the hub.
	usualAuthorities = regexp.MustCompile(`^/(etc/ssl|etc/pki|usr/lib/ssl)(/|$)|/certifi(/|$)`)
	usualToken       = regexp.MustCompile(`/\.cache/huggingface(/token)?$`)
	// likelyAuthorities matches the paths that people choose for authorities.
	likelyAuthorities = regexp.MustCompile(`(?i)cert|ssl|tls|pki|trust|authorit|\bca\b|\.(pem|crt)$`)
	driverOfSecrets   = regexp.MustCompile(`secret|cert|vault`)
)

// AddHubAccess gives a download the engine's files and token for the hub, and lets the keys of a Secret take precedence. The name of
// the Secret can be empty. The engine's Pod must have all its volumes and variables by now. The download can be nil.
func AddHubAccess(c *corev1.Container, pod *corev1.PodSpec, secretName string) {
	if c == nil {
		return
	}
	server := engine.Read(pod).Container().DeepCopy()
	for _, mount := range server.VolumeMounts {
		if v := volumeOf(pod, mount); v != nil && mayHaveAccess(v, mount, server, secretName != "") {
			addMount(c, mount, server)
		}
	}
	if secretName != "" {
		preferSecret(c, server, secretName)
	}
	if isInitContainer := c == Of(pod); isInitContainer {
		followWriters(pod, server)
	}
}

// preferSecret adds the engine's token, since the Secret may have only a mirror. If the Secret has a token or a proxy, the script
// finds that key under a prefix, and prefers it.
func preferSecret(c, server *corev1.Container, secretName string) {
	addVariables(c, server, func(name string) bool { return name == tokenVariable })
	mayHideKey := func(v corev1.EnvVar) bool { return strings.HasSuffix(v.Name, "_TOKEN") || isForProxy(v.Name) }
	if len(server.EnvFrom) > 0 || slices.ContainsFunc(c.Env, mayHideKey) {
		c.EnvFrom = append(c.EnvFrom, keysOf(secretName, download.PrefixOfSecret))
	}
}

// mayHaveAccess reports whether a mount of the engine can have certificate authorities or a token. The weaker the evidence, the
// fewer kinds of volumes count, because a claim or a folder of the node can keep a Job from starting.
func mayHaveAccess(v *corev1.Volume, mount corev1.VolumeMount, server *corev1.Container, hasSecret bool) bool {
	hasHiddenVariables := len(server.EnvFrom) > 0 || slices.ContainsFunc(server.Env, func(v corev1.EnvVar) bool {
		return (namesFile(v.Name) || v.Name == "HF_HOME") && (v.ValueFrom != nil || strings.Contains(v.Value, "$("))
	})
	switch {
	case hasKnownFile(mount, server):
		isEmptyAtFirst := v.EmptyDir != nil || v.Ephemeral != nil
		return !isEmptyAtFirst
	case (hasHiddenVariables || hasSecret) && likelyAuthorities.MatchString(mount.MountPath):
		return hasOnlySettings(v) || v.HostPath != nil
	}
	return (hasHiddenVariables || isHomeOfToken(mount, server)) && hasOnlySettings(v)
}

// hasKnownFile reports whether a mount has the usual authorities, or a file that a variable names.
func hasKnownFile(mount corev1.VolumeMount, server *corev1.Container) bool {
	isNamed := func(v corev1.EnvVar) bool {
		// SSL_CERT_DIR can list several folders, and a mount can be one file in them.
		return namesFile(v.Name) && slices.ContainsFunc(strings.Split(v.Value, ":"), func(named string) bool {
			return path.IsAbs(named) && (isWithin(named, mount.MountPath) || isWithin(mount.MountPath, named))
		})
	}
	return usualAuthorities.MatchString(mount.MountPath) || slices.ContainsFunc(server.Env, isNamed)
}

func isHomeOfToken(mount corev1.VolumeMount, server *corev1.Container) bool {
	isHome := func(v corev1.EnvVar) bool { return v.Name == "HF_HOME" && isWithin(v.Value+"/token", mount.MountPath) }
	return usualToken.MatchString(path.Clean(mount.MountPath)) || slices.ContainsFunc(server.Env, isHome)
}

// hasOnlySettings reports whether a volume is small, and can be mounted by any Pod of the namespace on any node.
func hasOnlySettings(v *corev1.Volume) bool {
	// A file of the downward API can name the engine's container, which a Job lacks.
	describesPod := func(s corev1.VolumeProjection) bool { return s.DownwardAPI != nil }
	return v.ConfigMap != nil || v.Secret != nil ||
		v.Projected != nil && !slices.ContainsFunc(v.Projected.Sources, describesPod) ||
		v.CSI != nil && driverOfSecrets.MatchString(v.CSI.Driver)
}

// followWriters handles authorities or a token that the user's init containers write to an emptyDir. The download gets that
// volume and runs after them, unless one of them needs the weights.
func followWriters(pod *corev1.PodSpec, server *corev1.Container) {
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

// lastToMount returns the index of the last of the user's containers that mounts a volume, or -1.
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

// addMount adds a mount of the engine, with the variables of its subPathExpr.
func addMount(c *corev1.Container, mount corev1.VolumeMount, server *corev1.Container) {
	mount.MountPath = path.Clean(mount.MountPath)
	weightsmount.AddMounts(c, mount)
	addVariables(c, server, func(name string) bool { return refersTo(mount.SubPathExpr, name) })
}

// addVariables appends the engine's variables that are wanted and that the container lacks.
func addVariables(c, server *corev1.Container, isWanted func(name string) bool) {
	for _, v := range withReferences(server.Env, isWanted) {
		if !slices.ContainsFunc(c.Env, func(own corev1.EnvVar) bool { return own.Name == v.Name }) {
			c.Env = append(c.Env, v)
		}
	}
}
