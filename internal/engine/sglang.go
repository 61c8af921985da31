package engine

import (
	"cmp"
	"fmt"
	"strconv"

	corev1 "k8s.io/api/core/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/engine/commandline"
	"github.com/gangway-serving/gangway/internal/podmeta"
	"github.com/gangway-serving/gangway/internal/spec/plugins"
	"github.com/gangway-serving/gangway/internal/wire/demand"
)

// SGLang describes the SGLang engine, which serves chat and completion requests for any model name.
var SGLang = &Engine{
	Name:           plugins.SGLang,
	subcommand:     "serve",
	module:         "sglang.launch_server",
	imageNames:     []string{"sglang"},
	routerNames:    []string{"sglang_router", "sglang-router"},
	officialImage:  "lmsysorg/sglang",
	Protocol:       workloadv1alpha1.ProtocolSGLang,
	DefaultPort:    30000,
	listensLocally: true,
	NeedsModel:     true,
	MaxNames:       1,
	DTypes:         []string{"auto", "bfloat16", "float16", "float32", "half", "float"},
	// The timeout is longer than the default, because SGLang's /health endpoint generates a token.
	ProbeTimeoutSeconds: 10,

	ModelFlag:   []string{"--model-path", "--model"},
	NodesFlag:   []string{"--nnodes"},
	RankFlag:    []string{"--node-rank"},
	TensorFlag:  sglangTensorSize,
	PrefixFlag:  []string{"--fastapi-root-path"},
	parserFlags: []string{ToolParserFlag, ReasoningParserFlag},
	adapterFlag: []string{"--lora-paths"},
	joinFlag:    []string{"--dist-init-addr", "--nccl-init-addr"},
	numberFlags: [][]string{sglangTensorSize, sglangPipelineSize, sglangDataSize, sglangAttentionSize},

	size:       sglangSize,
	layout:     sglangLayout,
	transport:  sglangTransport,
	unusedRDMA: sglangUnusedRDMA,
	settings:   sglangSettings,
	variables:  sglangVariables,

	ranks:            sglangRanks,
	reducedRanks:     func(r Ranks) []string { return []string{sglangAttentionSize[0], strconv.Itoa(r.Count)} },
	rankFlagConflict: sglangRankFlagConflict,
	rankProblem:      sglangRankProblem,
}

// These are SGLang's flags for dividing a model among GPUs.
var (
	sglangTensorSize   = []string{"--tp-size", "--tensor-parallel-size"}
	sglangPipelineSize = []string{"--pp-size", "--pipeline-parallel-size"}
	sglangDataSize     = []string{"--dp-size", "--data-parallel-size", "--dp"}
	// sglangAttentionSize is the flag that divides the tensor-parallel ranks into data-parallel ranks, so it does not
	// require more GPUs. --dwdp-size also sets this size.
	sglangAttentionSize = []string{"--attn-dp-size", "--attention-data-parallel-size", "--dwdp-size"}
)

// dpAttentionFlag makes --dp-size divide the tensor-parallel ranks instead of adding copies of the model. SGLang 1.0
// replaces this pair of flags with --attn-dp-size.
const dpAttentionFlag = "--enable-dp-attention"

func sglangLayout(c call) (l Layout, sizeFlags [][]string) {
	sizeFlags = [][]string{sglangTensorSize, sglangPipelineSize}
	if c.has(dpAttentionFlag) {
		return l, sizeFlags // The data-parallel ranks are a subdivision of the tensor-parallel ranks.
	}
	if size, _ := c.value(sglangDataSize...); c.showsAllFlags() {
		l.LocalCopies = commandline.Number(size)
	}
	return l, append(sizeFlags, sglangDataSize)
}

// sglangRanks returns SGLang's data-parallel ranks, which are all behind the entry Pod's port.
func sglangRanks(c call) Ranks {
	if backend, isElastic := c.value("--elastic-ep-backend"); isElastic && backend != "none" {
		return Ranks{} // Elastic ranks are added and removed at runtime.
	}
	return Ranks{Count: c.number(1, sglangDataSize...) * c.number(1, sglangAttentionSize...)}
}

func sglangRankFlagConflict(s *Server) *FlagConflict {
	c := s.call
	copies, tensor, attention := c.number(1, sglangDataSize...), c.number(1, sglangTensorSize...), c.number(1, sglangAttentionSize...)
	flag := sglangAttentionSize[0]
	switch {
	case copies > 1 && attention > 1:
		return &FlagConflict{
			fmt.Sprintf("%s=%d %s=%d", sglangDataSize[0], copies, flag, attention),
			"SGLang accepts only one of them: remove " + sglangDataSize[0],
		}
	case c.has(dpAttentionFlag):
		flag, attention = sglangDataSize[0], copies
	}
	if attention > 1 && tensor%attention != 0 && s.ShowsAllFlags() {
		return &FlagConflict{
			fmt.Sprintf("%s=%d", flag, attention),
			fmt.Sprintf("these ranks are a subdivision of the %d tensor-parallel ranks: set %s to %d or a multiple of that", tensor, sglangTensorSize[0], attention),
		}
	}
	return nil
}

// sglangRankProblem checks the node ranks and parallel sizes. It does not check a Pod's data-parallel ranks, because
// SGLang derives them from the node rank.
func sglangRankProblem(r Replica) *RankProblem {
	entry := r.Servers[0]
	nodes, _ := entry.call.integer(1, entry.Engine.NodesFlag...)
	if problem := r.nodeProblem(); problem != nil || nodes <= 1 {
		return problem
	}
	if copies := entry.Layout().LocalCopies; copies > 1 {
		return &RankProblem{Problem: fmt.Sprint(sglangDataSize[0], "=", copies), Fix: SGLangCopiesFix}
	}
	return cmp.Or(r.differingSize(sglangDataSize, sglangAttentionSize), r.sizeProblem(nodes))
}

// SGLangCopiesFix is the advice for a multi-Pod replica that uses SGLang's --dp-size to run copies of the model
// (Layout.LocalCopies).
const SGLangCopiesFix = "SGLang does not support this flag across nodes: raise the role's replicas instead, or use --attn-dp-size"

// sglangSize returns the concurrency limit that --max-running-requests sets, summed over all data-parallel ranks. With
// data-parallel attention, the ranks divide the flag's value among themselves.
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
		// SGLang itself waits until the entry Pod's name resolves.
		address := Setting{s.Engine.joinFlag, []string{Reference(podmeta.EnvEntryAddress) + ":20000"}, PerReplica}
		settings = append(settings, address, NewSetting(Optional, "--dist-timeout", joinSeconds))
	}
	settings = append(settings,
		NewSetting(Required, HostFlag, "0.0.0.0"), NewSetting(Optional, "--enable-cache-report"), NewSetting(Optional, "--enable-metrics"))
	if s.Phase != "" {
		settings = append(settings, NewSetting(Required, SGLangModeFlag, string(s.Phase)), NewSetting(Optional, TransferBackendFlag, defaultBackend(s)))
	}
	// The Gateway expects a prefill server to use the bootstrap port in the annotation.
	if s.Phase == Prefill && annotatedBootstrapPort(s.entry) != "" {
		port, _ := BootstrapPort(s.entry)
		settings = append(settings, NewSetting(Required, bootstrapPortFlag, strconv.Itoa(port)))
	}
	return settings
}

// These constants configure SGLang for separate prefill and decode servers.
const (
	// SGLangModeFlag sets whether an SGLang server computes prefill or decode.
	SGLangModeFlag = "--disaggregation-mode"
	// TransferBackendFlag selects how SGLang transfers the KV cache from prefill to decode.
	TransferBackendFlag = "--disaggregation-transfer-backend"
	// AnnotationBootstrapPort sets a prefill server's bootstrap port on a Pod template. SGLang's own router reads the
	// same annotation.
	AnnotationBootstrapPort = "sglang.ai/bootstrap-port"

	bootstrapPortFlag    = "--disaggregation-bootstrap-port"
	defaultBootstrapPort = 8998
)

// BootstrapPort returns the port on which decode servers contact an SGLang prefill server. The port comes from the
// annotation, or else from the last --disaggregation-bootstrap-port flag. If that text is not a port number, for
// example because it is a variable, BootstrapPort returns the default port, with the text as its second result.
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

// TransferBackend returns the value that TransferBackendFlag will have after the Pod plugin has completed the command
// line, or "" if the flag will not be set.
func (s *Server) TransferBackend() string {
	if s.Engine != SGLang || s.Phase == "" {
		return ""
	}
	return completedBackend(s)
}

func completedBackend(s *Server) string {
	backend, isWritten := s.Value(TransferBackendFlag)
	if isWritten || !s.IsDirect() || s.HasConfigFile() {
		return backend
	}
	return defaultBackend(s)
}

// These are values of TransferBackendFlag. backendMooncake is SGLang's default.
const (
	backendMooncake    = "mooncake"
	backendMooncakeTCP = "mooncake_tcp"
	backendNIXL        = "nixl"
)

// sglangNIXLBackend is the environment variable that selects the network backend that NIXL uses in SGLang.
const sglangNIXLBackend = "SGLANG_DISAGGREGATION_NIXL_BACKEND"

// defaultBackend chooses the KV cache transfer backend for the server's network devices. It avoids SGLang's own default
// if that backend would fail to start for lack of RDMA.
func defaultBackend(s *Server) string {
	switch {
	case s.usesEFA() && s.Arguments().Variable("MOONCAKE_PROTOCOL") == "efa":
		return backendMooncake // The user has a build of Mooncake for EFA.
	case s.Has("--disaggregation-ib-device"):
		return backendMooncake
	case s.usesEFA():
		return backendNIXL
	case s.usesRDMA():
		return backendMooncake
	default:
		return backendMooncakeTCP
	}
}

// mooncakeTCPLimits holds the environment variables that let a prompt of any length fit into Mooncake's TCP transfer
// queue. For each layer and each contiguous range of the KV cache, SGLang queues one entry for the keys and one for the
// values. By default, Mooncake fails a request with more than 2,048 entries, and SGLang then considers the decode
// server dead. A chat with a 28-layer model reaches that number after a few dozen turns.
//
// Even the longest queue that Mooncake allows is too short for a long prompt in a fragmented cache. So SGLang is also
// told to send the prompt in batches. For a model with up to 127 layers, the batches of SGLang's four threads fit into
// the queue together.
var mooncakeTCPLimits = []corev1.EnvVar{
	{Name: "MC_TCP_MAX_QUEUED_TRANSFERS_PER_PEER", Value: "65535"},
	{Name: "SGLANG_MOONCAKE_MAX_TRANSFER_BATCH_INDICES", Value: "64"},
}

func sglangVariables(s *Server, _ *corev1.Container) []corev1.EnvVar {
	if s.Phase == "" {
		return nil
	}
	backend := completedBackend(s)
	if backend == "" || !IsReadable(backend) {
		backend = defaultBackend(s) // A config file or a script chooses the backend. The variables do no harm if it chooses a different one.
	}
	switch {
	case backend == backendNIXL && s.usesEFA():
		return []corev1.EnvVar{{Name: sglangNIXLBackend, Value: libfabricBackend}}
	case backend == backendMooncakeTCP, backend == backendMooncake && s.Arguments().Variable("MC_FORCE_TCP") != "":
		return mooncakeTCPLimits
	default:
		return nil
	}
}

func sglangTransport(s *Server) string {
	backend, isWritten := s.Value(TransferBackendFlag)
	switch {
	case backend == backendNIXL && s.Arguments().Variable(sglangNIXLBackend) == libfabricBackend:
		return backend + " " + libfabricBackend
	case isWritten && IsReadable(backend):
		return backend
	case !isWritten && s.ShowsAllFlags():
		return backendMooncake
	default:
		return ""
	}
}

func sglangUnusedRDMA(s *Server) string {
	if s.Has(TransferBackendFlag) || completedBackend(s) != backendMooncakeTCP {
		return ""
	}
	for _, resource := range []corev1.ResourceName{efaResource, hostDeviceResource} {
		if requests(s.Container(), resource) {
			return fmt.Sprintf("only this role requests %s: request it in both, or pass %s=%s", resource, TransferBackendFlag, backendMooncakeTCP)
		}
	}
	if s.isPrivilegedOnHostNetwork() {
		return fmt.Sprintf("it runs privileged on the host network: in both roles, pass %s=%s for InfiniBand or RoCE, or %s otherwise",
			TransferBackendFlag, backendMooncake, backendMooncakeTCP)
	}
	return ""
}
