package engine

import (
	"cmp"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"

	corev1 "k8s.io/api/core/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/engine/commandline"
	"github.com/gangway-serving/gangway/internal/podmeta"
	"github.com/gangway-serving/gangway/internal/spec/plugins"
	"github.com/gangway-serving/gangway/internal/wire/demand"
)

// VLLM describes the vLLM engine, which responds with 404 to a model name that it does not serve.
var VLLM = &Engine{
	Name:                plugins.VLLM,
	subcommand:          "serve",
	module:              "vllm.entrypoints.openai.api_server",
	imageNames:          []string{"vllm"},
	routerNames:         []string{"vllm-router"},
	officialImage:       vllmOfficialImage,
	Protocol:            workloadv1alpha1.ProtocolVLLM,
	DefaultPort:         podmeta.DefaultPort,
	MaxNames:            math.MaxInt,
	DTypes:              []string{"auto", "bfloat16", "float16", "float32", "half", "float"},
	ProbeTimeoutSeconds: ProbeTimeoutSeconds,

	ModelFlag:        []string{"--model"},
	NodesFlag:        vllmNodes,
	RankFlag:         vllmNodeRank,
	TensorFlag:       vllmTensorSize,
	PrefixFlag:       []string{"--root-path"},
	parserFlags:      []string{VLLMAutoToolsFlag, ToolParserFlag, ReasoningParserFlag},
	adapterFlag:      []string{vllmAdapterFlag},
	joinFlag:         []string{vllmJoinFlag},
	numberFlags:      [][]string{vllmTensorSize, vllmPipelineSize, vllmContextSize, vllmDataSize, vllmLocalSize, {VLLMShutdownFlag}},
	adapterVariables: []string{VLLMRuntimeAdapters, VLLMAdapterFolder},

	isEntrypointOf:  IsOfficialVLLMImage,
	isLateModel:     vllmIsLateModel,
	checksNames:     vllmChecksNames,
	size:            vllmSize,
	layout:          vllmLayout,
	transport:       vllmTransport,
	unusedRDMA:      vllmUnusedRDMA,
	settings:        vllmSettings,
	variables:       vllmVariables,
	shutdownSeconds: vllmShutdownSeconds,
	complete:        completeVLLM,

	ranks:            vllmRanks,
	reducedRanks:     vllmReducedRanks,
	rankFlagConflict: vllmRankFlagConflict,
	rankProblem:      vllmRankProblem,
}

// These are environment variables that vLLM reads.
const (
	VLLMKey             = "VLLM_API_KEY"
	VLLMDevelopmentMode = "VLLM_SERVER_DEV_MODE"
	VLLMRuntimeAdapters = "VLLM_ALLOW_RUNTIME_LORA_UPDATING"
	// VLLMAdapterFolder sets the directory in which vLLM looks for a LoRA adapter of any requested name.
	VLLMAdapterFolder = "VLLM_LORA_RESOLVER_CACHE_DIR"
	// EnvSideChannelHost sets the address at which other servers reach this server's NixlConnector.
	EnvSideChannelHost = "VLLM_NIXL_SIDE_CHANNEL_HOST"
)

// These are command-line flags of vLLM.
const (
	// VLLMConnectorFlag configures how the KV cache is transferred from prefill to decode.
	VLLMConnectorFlag = "--kv-transfer-config"
	// VLLMOffloadFlag sets the GiB of host memory into which each data-parallel rank offloads its KV cache. vLLM
	// implements offloading with a connector, which silently replaces the connector in VLLMConnectorFlag.
	VLLMOffloadFlag = "--kv-offloading-size"
	// VLLMShutdownFlag sets how many seconds vLLM waits for in-flight requests after SIGTERM. Without the flag, vLLM
	// 0.18 and later aborts those requests. Earlier versions fail to start with the flag, and their in-flight requests
	// hang until SIGKILL.
	VLLMShutdownFlag = "--shutdown-timeout"
	// VLLMContextSizeFlag sets the prefill context-parallel size, which is the newest of vLLM's parallel sizes.
	VLLMContextSizeFlag = "--prefill-context-parallel-size"

	vllmJoinFlag     = "--master-addr"
	vllmAdapterFlag  = "--lora-modules"
	vllmExecutorFlag = "--distributed-executor-backend"
)

var (
	// VLLMListFlags lists the flags that take several values, each as a separate argument. If the values are joined
	// with commas instead, the server starts but rejects the requests.
	VLLMListFlags = []string{ServedNameFlag, vllmAdapterFlag}

	// These flags divide a model among GPUs.
	vllmTensorSize   = []string{"--tensor-parallel-size", "-tp"}
	vllmPipelineSize = []string{"--pipeline-parallel-size", "-pp"}
	vllmContextSize  = []string{VLLMContextSizeFlag, "-pcp"}

	vllmNodes       = []string{"--nnodes", "-n"}
	vllmNodeRank    = []string{"--node-rank", "-r"}
	vllmServerCount = []string{"--api-server-count", "-asc"}

	// vllmSwitch matches vLLM's common boolean flags, which do not take a value.
	vllmSwitch = regexp.MustCompile(`^-(ep|dp[hem])$|^--data.parallel.*.lb$|^--(enable|no|enforce|trust|async|skip|disable.(log|custom|uvicorn))[-_][^.]*$`)
	// vllmNameList matches the flags that take several values, any of which could be mistaken for the positional model
	// argument.
	vllmNameList = regexp.MustCompile(`^--(served|lora|api.k|ignore)`)
)

// vllmIsLateModel reports whether the word argument is the positional model argument. That is the case if it cannot be
// a value of the preceding flag. When in doubt, it treats the word as a flag's value.
func vllmIsLateModel(before []string, word string) bool {
	if last := before[len(before)-1]; commandline.IsFlag(last) {
		return !vllmTakesValue(last)
	}
	owner := before[max(0, len(before)-2)]
	return commandline.IsFlag(owner) && !vllmNameList.MatchString(owner) && strings.Contains(word, "/")
}

// vllmTakesValue reports whether a word is a flag whose value is the next word.
func vllmTakesValue(word string) bool {
	return commandline.IsFlag(word) && !strings.Contains(word, "=") && !vllmSwitch.MatchString(word)
}

// vllmChecksNames reports whether vLLM rejects every model name that --served-model-name and --lora-modules do not
// list. It is false if other settings can add names or disable the check.
func vllmChecksNames(s *Server) bool {
	_, hasOtherAdapters := s.Arguments().Last(func(name string) bool {
		return name == "--default-mm-loras" || strings.HasPrefix(name, vllmAdapterFlag) && name != vllmAdapterFlag
	})
	return !hasOtherAdapters && !s.call.hasVariableForFlags() && !s.Has("--middleware") && !s.mayTurnOn("VLLM_SKIP_MODEL_NAME_VALIDATION")
}

func vllmLayout(c call) (l Layout, sizeFlags [][]string) {
	l.DataSize = c.number(1, vllmDataSize...)
	if flags := vllmPortFlags(c); len(flags) > 0 {
		l.PortsFlag = flags[0]
	}
	for _, names := range [][]string{vllmStartRank, vllmOwnRank} {
		if first, found := c.value(names...); found && IsReadable(first) {
			l.FixedFirstRank = names[0] + "=" + first
		}
	}
	// If every Pod has the same command, --data-parallel-address does not imply that the user starts the workers.
	isSameInAllPods := l.PortsFlag != "" && c.form == direct
	joinsRanksItself := c.has(vllmDataAddress...) && !isSameInAllPods
	executor, hasExecutor := c.value(vllmExecutorFlag)
	l.HasOwnCluster = vllmUsesLauncher(c) || joinsRanksItself
	l.MaySpread = hasExecutor && executor != "mp" || c.has(vllmDataBackend...) || c.has(vllmLocalSize...) || c.has(vllmOwnRank...)
	return l, [][]string{vllmTensorSize, vllmPipelineSize, vllmContextSize, vllmDataSize}
}

// vllmUsesLauncher reports whether Ray or another external launcher starts vLLM's ranks.
func vllmUsesLauncher(c call) bool {
	executor, _ := c.value(vllmExecutorFlag)
	dataParallel, _ := c.value(vllmDataBackend...)
	return executor == "ray" || executor == "external_launcher" || dataParallel == "ray"
}

// vllmSize returns how many sequences vLLM runs at once behind one port. That is --max-num-seqs for each data-parallel
// rank behind the port.
func vllmSize(c commandline.Command) demand.Size {
	// vLLM accepts any unambiguous prefix of a flag's name.
	value, found := c.Value(string(demand.VLLMFlag), "--max-num-seq", "--max-num-se")
	if !found {
		return demand.Size{}
	}
	size := demand.Size{Slots: commandline.Number(value), Origin: demand.VLLMFlag}
	if ranks := vllmWrittenRanks(call{arguments: c}); ranks.Ports != PortForEachRank {
		size.Slots *= ranks.Count
	}
	return size
}

func vllmShutdownSeconds(s *Server) int64 {
	text, isWritten := s.Value(VLLMShutdownFlag)
	written, isNumber := commandline.Integer(text)
	switch grace := s.template.Spec.TerminationGracePeriodSeconds; {
	case isNumber && written >= 0:
		return written
	case s.IsHeadless, !isWritten && !hasTimeoutFlags(s):
		return 0
	case grace != nil:
		return *grace - ExitSeconds
	default:
		return s.defaultShutdownSeconds()
	}
}

func vllmSettings(s *Server) (settings []Setting) {
	if s.JoinsPods() {
		settings = append(settings, NewSetting(PerReplica, vllmJoinFlag, Reference(podmeta.EnvEntryAddress)))
		if s.IsHeadless {
			settings = append(settings, NewSetting(PerReplica, headlessFlag))
		}
		if hasTimeoutFlags(s) {
			settings = append(settings, NewSetting(Optional, "--distributed-timeout-seconds", joinSeconds))
		}
	}
	settings = append(settings, vllmRankSettings(s)...)
	if !s.IsHeadless {
		settings = append(settings, VLLMCachedTokens)
	}
	if seconds := vllmShutdownSeconds(s); seconds > 0 {
		settings = append(settings, NewSetting(Optional, VLLMShutdownFlag, strconv.FormatInt(seconds, 10)))
	}
	return append(settings, connectorSettings(s)...)
}

// vllmVariables returns the environment variable that extends vLLM's startup timeout, so that only the startup probe
// ends a slow startup. If vLLM runs several API servers, as it does with data parallelism, they would otherwise give up
// on their engines after ten minutes. The Pod templates of VLLMServices depend on this function.
func vllmVariables(s *Server, c *corev1.Container) []corev1.EnvVar {
	maybeSeveral := func(names ...string) bool {
		number, isWritten := s.Value(names...)
		return isWritten && number != "1"
	}
	if s.ShowsAllFlags() && !maybeSeveral(vllmDataSize...) && !maybeSeveral(vllmServerCount...) {
		return nil
	}
	seconds := 2 * int64(StartupSeconds) // This is the longest time that a default startup probe waits.
	if p := c.StartupProbe; p != nil {
		period, failures := cmp.Or(p.PeriodSeconds, ProbePeriodSeconds), cmp.Or(p.FailureThreshold, ProbeFailureThreshold)
		seconds = max(seconds, int64(p.InitialDelaySeconds)+int64(period)*int64(failures))
	}
	const longest = math.MaxInt32 / 1000 // vLLM passes this timeout to ZeroMQ in milliseconds, which must fit in an int32.
	return []corev1.EnvVar{{Name: "VLLM_ENGINE_READY_TIMEOUT_S", Value: strconv.FormatInt(min(seconds, longest), 10)}}
}

// waitForEntry is a command prefix that waits until the entry Pod's name resolves, and then runs the words that follow
// it. Those words are passed as arguments, so they never become part of the shell script.
var waitForEntry = []string{"sh", "-c", `until getent hosts "$` + podmeta.EnvEntryAddress + `"; do sleep 2; done; exec "$@"`, "wait-for-entry"}

func completeVLLM(s *Server, c *corev1.Container) {
	if s.Phase != "" {
		AddSideChannel(c)
	}
	if !s.JoinsPods() || !s.IsDirect() {
		return
	}
	// An entry Pod whose workers also accept requests binds sockets to its own DNS name, and exits if that name does
	// not resolve yet.
	if s.IsWorker || s.Ranks().AreOnWorkers() {
		c.Command = slices.Concat(waitForEntry, c.Command)
	}
	if s.IsHeadless && s.Has(vllmServerCount...) {
		c.Args = append(c.Args, "--api-server-count=0") // The user's value is meant for the entry Pod, and a headless worker accepts only 0.
	}
}

// CannotBeWorker reports whether the server is unable to run as a worker. That is true for vLLM's Python module, which
// starts an API server even with --headless.
func (s *Server) CannotBeWorker() bool { return s.Engine == VLLM && s.IsModule() }
