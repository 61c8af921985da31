package engine

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"

	corev1 "k8s.io/api/core/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/engine/commandline"
	"github.com/gangway-serving/gangway/internal/naming"
	"github.com/gangway-serving/gangway/internal/spec/plugins"
	"github.com/gangway-serving/gangway/internal/wire/demand"
)

// SGLang answers to any name.
var SGLang = &Engine{
	Name:           plugins.SGLang,
	subcommand:     "serve",
	module:         "sglang.launch_server",
	imageNames:     []string{"sglang"},
	routerNames:    []string{"sglang_router", "sglang-router"},
	Protocol:       workloadv1alpha1.ProtocolSGLang,
	DefaultPort:    30000,
	listensLocally: true,
	MaxNames:       1,
	DTypes:         []string{"auto", "bfloat16", "float16", "float32", "half", "float"},
	// SGLang's /health generates a token.
	ProbeTimeoutSeconds: 10,

	ModelFlag:       []string{"--model-path"},
	NodesFlag:       []string{"--nnodes"},
	RankFlag:        []string{"--node-rank"},
	TensorFlag:      sglangTensorSize,
	PrefixFlag:      []string{"--fastapi-root-path"},
	adapterFlag:     []string{"--lora-paths"},
	repositoryFlags: []string{"--tokenizer-path", "--speculative-draft-model-path", "--speculative-draft-model"},

	size:     sglangSize,
	layout:   sglangLayout,
	settings: sglangSettings,
}

// The flags that divide a model among devices.
var (
	sglangTensorSize   = []string{"--tp-size", "--tensor-parallel-size"}
	sglangPipelineSize = []string{"--pp-size", "--pipeline-parallel-size"}
	sglangDataSize     = []string{"--dp-size", "--data-parallel-size", "--dp"}
)

// dpAttentionFlag changes the meaning of --dp-size. SGLang 1.0 replaces the pair with --attn-dp-size.
const dpAttentionFlag = "--enable-dp-attention"

func sglangLayout(c call) (l Layout, sizeFlags [][]string) {
	sizeFlags = [][]string{sglangTensorSize, sglangPipelineSize}
	if c.has(dpAttentionFlag) {
		return l, sizeFlags // The data-parallel ranks are among the tensor-parallel ones.
	}
	if size, _ := c.value(sglangDataSize...); c.showsAllFlags() {
		l.LocalCopies = commandline.Number(size)
	}
	return l, append(sizeFlags, sglangDataSize)
}

// sglangSize counts all data-parallel ranks. With data-parallel attention, they divide --max-running-requests among them.
func sglangSize(c commandline.Command) demand.Size {
	value, found := c.Value(string(demand.SGLangFlag))
	if !found {
		return demand.Size{}
	}
	size := demand.Size{Slots: commandline.Number(value), Origin: demand.SGLangFlag}
	if ranks, hasRanks := c.Value(sglangDataSize...); hasRanks && !c.Has(dpAttentionFlag) {
		size.Slots *= commandline.Number(ranks)
	}
	return size
}

func sglangSettings(s *Server) (settings []Setting) {
	if s.JoinsPods() {
		// SGLang itself waits until the name resolves.
		address := Setting{[]string{"--dist-init-addr", "--nccl-init-addr"}, []string{Reference(naming.EnvEntryAddress) + ":20000"}, PerReplica}
		settings = append(settings, address, NewSetting(Optional, "--dist-timeout", joinSeconds))
	}
	settings = append(settings,
		NewSetting(Required, HostFlag, "0.0.0.0"), NewSetting(Optional, "--enable-cache-report"), NewSetting(Optional, "--enable-metrics"))
	if s.Phase != "" {
		settings = append(settings, NewSetting(Required, SGLangModeFlag, string(s.Phase)), NewSetting(Optional, TransferBackendFlag, defaultBackend(s)))
	}
	// The Gateway expects a prefill server at the port of the annotation.
	if s.Phase == Prefill && annotatedBootstrapPort(s.entry) != "" {
		port, _ := BootstrapPort(s.entry)
		settings = append(settings, NewSetting(Required, bootstrapPortFlag, strconv.Itoa(port)))
	}
	return settings
}

// What SGLang needs for prefill and decode.
const (
	// SGLangModeFlag has the Phase of a server.
	SGLangModeFlag = "--disaggregation-mode"
	// TransferBackendFlag selects how SGLang moves the cache from prefill to decode.
	TransferBackendFlag = "--disaggregation-transfer-backend"
	// AnnotationBootstrapPort on a Pod template is also what the router of SGLang reads.
	AnnotationBootstrapPort = "sglang.ai/bootstrap-port"

	bootstrapPortFlag    = "--disaggregation-bootstrap-port"
	defaultBootstrapPort = 8998
)

// BootstrapPort returns the port on which a prefill server of SGLang meets decode servers: that of the annotation, or else
// that of the last flag. If this is no port, such as a variable, it returns the default, and the text as unreadable.
func BootstrapPort(t *workloadv1alpha1.PodTemplateSpec) (port int, unreadable string) {
	var text string
	for i := range t.Spec.Containers {
		if value, found := commandline.Text(&t.Spec.Containers[i]).Value(bootstrapPortFlag); found {
			text = value
		}
	}
	text = cmp.Or(annotatedBootstrapPort(t), text)
	if n, err := strconv.ParseUint(text, 10, 16); err == nil && n > 0 {
		return int(n), ""
	}
	return defaultBootstrapPort, text
}

func annotatedBootstrapPort(t *workloadv1alpha1.PodTemplateSpec) string {
	if t.Metadata == nil {
		return ""
	}
	return t.Metadata.Annotations[AnnotationBootstrapPort]
}

// TransferBackend returns the value of TransferBackendFlag in the command line that the plugin completes; "" if it has none.
func (s *Server) TransferBackend() string {
	if s.Engine != SGLang || s.Phase == "" {
		return ""
	}
	backend, isWritten := s.Value(TransferBackendFlag)
	if isWritten || !s.IsDirect() || s.HasConfigFile() {
		return backend
	}
	return defaultBackend(s)
}

// defaultBackend avoids SGLang's own default where that would not start, for lack of RDMA.
func defaultBackend(s *Server) string {
	if s.Has("--disaggregation-ib-device") || hasRDMA(s.Container()) {
		return "mooncake"
	}
	return "mooncake_tcp"
}

// rdmaResource matches the usual names of the resources of RDMA device plugins.
var rdmaResource = regexp.MustCompile(`rdma|roce|infiniband|mlnx|/ib\b`)

func hasRDMA(c *corev1.Container) bool {
	for name := range c.Resources.Limits {
		if rdmaResource.MatchString(string(name)) {
			return true
		}
	}
	return slices.ContainsFunc(c.VolumeMounts, func(m corev1.VolumeMount) bool { return strings.HasPrefix(m.MountPath, "/dev/infiniband") })
}
