package engine

import (
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/spec/prefilldecode"
)

const nixlConnector = "NixlConnector"

// writtenConnector returns the names and values of all --kv-transfer-config flags, including their dotted forms, as one
// string.
func writtenConnector(s *Server) string {
	var words []string
	for flag := range s.Arguments().Flags() {
		name, _, _ := strings.Cut(flag.Name, ".")
		if matchesFlag(name, []string{VLLMConnectorFlag}) {
			words = append(words, flag.Name, flag.Value)
		}
	}
	return strings.Join(words, " ")
}

func connectorSettings(s *Server) []Setting {
	const config, backends = VLLMConnectorFlag, `["` + libfabricBackend + `"]`
	role := map[Phase]string{Prefill: "kv_producer", Decode: "kv_consumer"}[s.Phase]
	if role == "" {
		return nil
	}
	if !hasDottedConnector(s) {
		fields := fmt.Sprintf(`"kv_connector":%q,"kv_role":%q`, nixlConnector, role)
		if s.usesEFA() {
			fields += `,"kv_connector_extra_config":{"backends":` + backends + `}`
		}
		return []Setting{NewSetting(Required, config, "{"+fields+"}")}
	}
	// vLLM merges dotted keys with each other, and then ignores the JSON form. The second name of each Setting is the
	// spelling that Gangway's flag parser produces.
	connector := Setting{[]string{config + ".kv_connector", config + ".kv-connector"}, []string{nixlConnector}, Required}
	settings := []Setting{connector, {[]string{config + ".kv_role", config + ".kv-role"}, []string{role}, Required}}
	written, isWritten := s.Value(connector.Names...)
	usesNIXL := !isWritten || written == nixlConnector
	if usesNIXL && s.usesEFA() && !strings.Contains(writtenConnector(s), "backends") {
		settings = append(settings, NewSetting(Required, config+".kv_connector_extra_config.backends", backends))
	}
	return settings
}

func hasDottedConnector(s *Server) bool {
	_, isDotted := s.Arguments().Last(func(name string) bool { return strings.HasPrefix(name, VLLMConnectorFlag+".") })
	return isDotted
}

// vllmTransport returns the NIXL backend that transfers the KV cache. It recognizes only NIXL's default, UCX, and the
// libfabric backend that the Pod plugin sets, and otherwise returns "".
func vllmTransport(s *Server) string {
	connector := writtenConnector(s)
	switch {
	case !strings.Contains(connector, nixlConnector) || !s.ShowsAllFlags() || !IsReadable(connector):
		return ""
	case !strings.Contains(connector, "backends"):
		return "UCX"
	case strings.Contains(connector, `["`+libfabricBackend+`"]`):
		return libfabricBackend
	default:
		return ""
	}
}

// vllmUnusedRDMA returns a warning if the prefill and decode roles both request EFA (AWS's Elastic Fabric Adapter), but
// NIXL is not configured to use it. Only EFA is checked, because NIXL's default backend finds other RDMA devices by
// itself.
func vllmUnusedRDMA(s *Server) string {
	if !s.usesEFA() || hasDottedConnector(s) || vllmTransport(s) != "UCX" {
		return ""
	}
	return fmt.Sprintf(`it requests %s: add "kv_connector_extra_config":{"backends":[%q]} to %s`, efaResource, libfabricBackend, VLLMConnectorFlag)
}

func isSideChannel(v corev1.EnvVar) bool { return v.Name == EnvSideChannelHost }

// AddSideChannel sets EnvSideChannelHost to the Pod's IP address, unless the container already sets that variable.
func AddSideChannel(c *corev1.Container) {
	if !slices.ContainsFunc(c.Env, isSideChannel) {
		address := &corev1.EnvVarSource{FieldRef: &corev1.ObjectFieldSelector{APIVersion: "v1", FieldPath: "status.podIP"}}
		c.Env = slices.Insert(c.Env, 0, corev1.EnvVar{Name: EnvSideChannelHost, ValueFrom: address})
	}
}

// LacksSideChannel reports whether a vLLM prefill Pod does not set EnvSideChannelHost, as can happen if the Pod
// predates the model's prefill and decode settings. Such a Pod would tell decode servers to fetch the KV cache from
// localhost, and a decode engine crashes when it reaches itself at that address.
func LacksSideChannel(ms *workloadv1alpha1.ModelServing, pod *corev1.PodSpec) bool {
	return prefilldecode.Of(ms).Protocol == workloadv1alpha1.ProtocolVLLM && !slices.ContainsFunc(pod.Containers, func(c corev1.Container) bool {
		return slices.ContainsFunc(c.Env, isSideChannel) || mentions(&c, []string{EnvSideChannelHost + "="})
	})
}
