package advicetest

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"os/exec"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"

	"github.com/gangway-serving/gangway/plan/names"
)

// This file stands for the kubelet, which starts the command of a container, and for vLLM and SGLang, which refuse some. It
// shares no code with Gangway's reader of command lines. The tests in e2e/engines have the real engines.

// process is an engine that has read its command line.
type process struct {
	pod       *corev1.Pod
	container *corev1.Container
	env       map[string]string
	// program is vllm, sglang or ray.
	program string
	// flags has the last values of each flag, under its long name with hyphens. The model is always --model.
	flags map[string][]string
}

func (p *process) flag(name string) string { return strings.Join(p.flags[name], " ") }

func (p *process) has(name string) bool { return p.flags[name] != nil }

func (p *process) number(name string, otherwise int) int {
	if n, err := strconv.Atoi(p.flag(name)); err == nil {
		return n
	}
	return otherwise
}

func (p *process) port() int {
	return p.number("--port", map[string]int{"vllm": 8000, "sglang": 30000}[p.program])
}

// listensOnPodIP reports whether other machines can connect to the engine.
func (p *process) listensOnPodIP() bool {
	host := cmp.Or(p.flag("--host"), map[string]string{"vllm": "0.0.0.0", "sglang": "127.0.0.1"}[p.program])
	return !p.has("--headless") && host != "127.0.0.1" && host != "localhost" && host != "::1"
}

// knows reports whether the engine answers for a model. SGLang does so for any.
func (p *process) knows(name string) bool {
	isAdapter := func(module string) bool { return strings.HasPrefix(module, name+"=") }
	return p.program == "sglang" || slices.Contains(p.names(), name) || slices.ContainsFunc(p.flags["--lora-modules"], isAdapter)
}

func (p *process) names() []string {
	if p.has("--served-model-name") {
		return p.flags["--served-model-name"]
	}
	return p.flags["--model"]
}

var kubeletVariable = regexp.MustCompile(`\$\$|\$\([^)]+\)`)

// expanded replaces $(NAME) as the kubelet does, which leaves an unknown one as it is.
func expanded(text string, env map[string]string) string {
	return kubeletVariable.ReplaceAllStringFunc(text, func(reference string) string {
		if reference == "$$" {
			return "$"
		}
		if value, isSet := env[reference[2:len(reference)-1]]; isSet {
			return value
		}
		return reference
	})
}

func (w *world) environment(pod *corev1.Pod, c *corev1.Container) map[string]string {
	env := map[string]string{}
	if service := w.deploy("model").route.Service; service != nil && ptr.Deref(pod.Spec.EnableServiceLinks, true) {
		env[strings.ToUpper(service.Name)+"_PORT"] = "tcp://10.96.0.2:8000"
	}
	maps.Copy(env, w.settings().Variables)
	for _, v := range c.Env {
		switch {
		case v.ValueFrom == nil:
			env[v.Name] = expanded(v.Value, env)
		case v.ValueFrom.FieldRef != nil:
			env[v.Name] = pod.Status.PodIP
		}
	}
	return env
}

// commandLine returns the words with which the program of a container starts, also through a shell; nil for an unknown image.
func (w *world) commandLine(c *corev1.Container, env map[string]string) ([]string, error) {
	command := c.Command
	if len(command) == 0 && strings.HasPrefix(c.Image, "vllm/") {
		command = []string{"vllm", "serve"}
	}
	if len(command) == 0 {
		return nil, nil
	}
	var words []string
	for _, word := range slices.Concat(command, c.Args) {
		words = append(words, expanded(word, env))
	}
	if shell := path.Base(words[0]); shell != "sh" && shell != "bash" {
		return words, nil
	}
	programs, err := filepath.Abs("testdata/programs")
	if err != nil {
		return nil, err
	}
	shell := exec.CommandContext(w.t.Context(), "/bin/sh", words[1:]...)
	for name, value := range env {
		shell.Env = append(shell.Env, name+"="+value)
	}
	shell.Env = append(shell.Env, "PATH="+programs+":/bin")
	printed, err := shell.CombinedOutput()
	if err != nil {
		return nil, fmt.Errorf("the shell fails: %w: %s", err, printed)
	}
	return strings.Split(strings.TrimSuffix(string(printed), "\x00"), "\x00"), nil
}

// launchers are the words with which an engine starts.
var launchers = map[string]string{
	"vllm serve": "vllm", "python3 -m vllm.entrypoints.openai.api_server": "vllm",
	"sglang serve": "sglang", "python3 -m sglang.launch_server": "sglang",
	"ray start": "ray",
}

var (
	flagName = regexp.MustCompile(`^--?[a-z][-\w.]*$`)
	isSwitch = regexp.MustCompile(`^--(enable-|enforce-|headless$|block$|data-parallel-.*-lb$)`)
	// longNames has the other names of flags, also those of SGLang.
	longNames = map[string]string{
		"-tp": "--tensor-parallel-size", "--tp-size": "--tensor-parallel-size", "--tp": "--tensor-parallel-size",
		"-pp": "--pipeline-parallel-size", "--pp-size": "--pipeline-parallel-size", "--dp-size": "--data-parallel-size", "--model-path": "--model",
	}
)

// parse reads arguments as Python's argparse does.
func (p *process) parse(words, configFile []string) error {
	// vLLM looks for exactly this word, and lets the command line override the file.
	if i := slices.Index(words, "--config"); i >= 0 {
		if err := p.parse(configFile, nil); err != nil {
			return err
		}
		words = slices.Concat(words[:i], words[i+2:])
	}
	isValue := func(word string) bool {
		return !strings.HasPrefix(word, "-") || strings.Trim(word, "-0123456789") == ""
	}
	for len(words) > 0 {
		word := words[0]
		words = words[1:]
		name, value, hasValue := strings.Cut(word, "=")
		name = strings.ReplaceAll(name, "_", "-")
		name = cmp.Or(longNames[name], name)
		switch {
		case isValue(word) && !p.has("--model"):
			p.flags["--model"] = []string{word}
		case !flagName.MatchString(name):
			return fmt.Errorf("unrecognized arguments: %s", word)
		case hasValue, isSwitch.MatchString(name):
			p.flags[name] = []string{value}
		case len(words) == 0 || !isValue(words[0]):
			return fmt.Errorf("argument %s: expected one argument", name)
		default:
			p.flags[name], words = words[:1:1], words[1:]
			takesSeveral := p.program == "vllm" && (name == "--served-model-name" || name == "--lora-modules")
			for takesSeveral && len(words) > 0 && isValue(words[0]) {
				p.flags[name], words = append(p.flags[name], words[0]), words[1:]
			}
		}
	}
	return nil
}

// start returns the engine of a Pod, or nil if it has none.
func (w *world) start(pod *corev1.Pod) (*process, error) {
	for i := range pod.Spec.Containers {
		p := &process{pod: pod, container: &pod.Spec.Containers[i], flags: map[string][]string{}}
		p.env = w.environment(pod, p.container)
		words, err := w.commandLine(p.container, p.env)
		if err != nil {
			return nil, err
		}
		for launcher, program := range launchers {
			if n := len(strings.Fields(launcher)); len(words) >= n && slices.Equal(words[:n], strings.Fields(launcher)) {
				p.program = program
				if err := p.parse(words[n:], w.settings().ConfigFile); err != nil || program == "ray" {
					return p, err
				}
				return p, cmp.Or(p.checkValues(), w.checkFiles(p), p.checkPort())
			}
		}
		isOfAnEngine := strings.HasPrefix(p.container.Image, "vllm/") || strings.HasPrefix(p.container.Image, "lmsysorg/")
		if isOfAnEngine || len(words) > 0 && (words[0] == "vllm" || words[0] == "sglang") {
			return nil, fmt.Errorf("the image %s starts no engine with %q", p.container.Image, words)
		}
	}
	return nil, nil
}

func (p *process) checkValues() error {
	for name, least := range map[string]int{
		"--max-model-len": 1, "--max-num-seqs": 1, "--tensor-parallel-size": 1, "--pipeline-parallel-size": 1, "--nnodes": 1,
		"--node-rank": 0, "--port": 1, "--shutdown-timeout": 0, "--disaggregation-bootstrap-port": 1,
	} {
		if p.has(name) && p.number(name, -1) < least {
			return fmt.Errorf("argument %s: invalid value %q", name, p.flag(name))
		}
	}
	share, err := strconv.ParseFloat(cmp.Or(p.flag("--gpu-memory-utilization"), "0.9"), 64)
	hasOwnProgram := strings.Contains(p.container.Image, p.program)
	switch {
	case !hasOwnProgram:
		return fmt.Errorf("%s: executable file not found", p.program)
	case err != nil || share <= 0 || share > 1:
		return errors.New("argument --gpu-memory-utilization: invalid value")
	case !slices.Contains([]string{"", "auto", "half", "float16", "bfloat16", "float", "float32"}, p.flag("--dtype")):
		return errors.New("argument --dtype: invalid choice")
	case p.has("--shutdown-timeout") && strings.HasSuffix(p.container.Image, ":v0.17.1"):
		return errors.New("unrecognized arguments: --shutdown-timeout")
	case p.program == "vllm" && strings.Contains(p.env["VLLM_PORT"], "://"):
		return errors.New("VLLM_PORT appears to be a URI")
	case p.program == "sglang" && strings.Contains(p.flag("--served-model-name"), ":"):
		return errors.New("served_model_name cannot contain a colon")
	}
	return nil
}

func (p *process) checkPort() error {
	for _, c := range p.pod.Spec.Containers {
		isSame := func(port corev1.ContainerPort) bool { return int(port.ContainerPort) == p.port() }
		if c.Name != p.container.Name && slices.ContainsFunc(c.Ports, isSame) {
			return fmt.Errorf("port %d: address already in use", p.port())
		}
	}
	return nil
}

// claimTemplates maps the ResourceClaimTemplates of the cluster to their numbers of GPUs.
var claimTemplates = map[string]int{"two-gpus": 2, "four-gpus": 4}

// devices returns how many GPUs or other devices the engine sees.
func (p *process) devices() (n int) {
	for name, limit := range p.container.Resources.Limits {
		if strings.Contains(string(name), "gpu") || strings.Contains(string(name), "gaudi") {
			n += int(limit.Value())
		}
	}
	for _, claim := range p.pod.Spec.ResourceClaims {
		if slices.Contains(p.container.Resources.Claims, corev1.ResourceClaim{Name: claim.Name}) {
			n += claimTemplates[*claim.ResourceClaimTemplateName]
		}
	}
	return n
}

// ranks is the number of workers of the whole server.
func (p *process) ranks() int {
	return p.number("--tensor-parallel-size", 1) * p.number("--pipeline-parallel-size", 1) * p.number("--data-parallel-size", 1) *
		p.number("--prefill-context-parallel-size", 1)
}

// replicas returns the engines of each role replica, the entry first. It leaves out the Pods without one.
func (w *world) replicas() (map[string][]*process, error) {
	all := map[string][]*process{}
	for _, pod := range w.deploy("model").pods {
		p, err := w.start(pod)
		if err != nil {
			return nil, fmt.Errorf("in Pod %s: %w", pod.Name, err)
		}
		if replica := cmp.Or(pod.Labels[names.LabelGroup]+pod.Labels[names.LabelRoleID], pod.Name); p != nil {
			all[replica] = append(all[replica], p)
		}
	}
	return all, nil
}

// inEachReplica returns a harm that the engines of one role replica show.
func inEachReplica(check func(*world, []*process) error) harm {
	return func(w *world) error {
		replicas, err := w.replicas()
		for _, name := range slices.Sorted(maps.Keys(replicas)) {
			err = cmp.Or(err, check(w, replicas[name]))
		}
		return err
	}
}

// inEachEngine returns a harm that the engine of one entry Pod shows.
func inEachEngine(check func(*world, *process) error) harm {
	return inEachReplica(func(w *world, replica []*process) error { return check(w, replica[0]) })
}

// enginesFail starts the Pods of each role replica, which must form one server.
var enginesFail = inEachReplica(func(_ *world, replica []*process) error {
	entry, nodes := replica[0], len(replica)
	for rank, p := range replica {
		var err error
		switch usesRay := entry.flag("--distributed-executor-backend") == "ray"; {
		case usesRay && rank > 0 && p.program != "ray":
			err = errors.New("the worker does not join the cluster of Ray")
		case usesRay:
		case p.number("--nnodes", 1) != nodes:
			err = fmt.Errorf("it expects %d nodes, and there are %d", p.number("--nnodes", 1), nodes)
		case p.number("--node-rank", 0) != rank:
			err = fmt.Errorf("node rank %d is taken", p.number("--node-rank", 0))
		case p.checkRanks(entry, rank) != nil:
			err = p.checkRanks(entry, rank)
		case p.program == "vllm" && rank > 0 && !p.has("--headless") && entry.balancing() == "":
			err = errors.New("the worker starts a server of its own")
		case p.program == "sglang" && nodes > 1 && p.number("--data-parallel-size", 1) > 1:
			err = errors.New("multi-node data parallel is not supported")
		case p.ranks() != entry.ranks() || p.ranks()%nodes != 0:
			err = fmt.Errorf("%d ranks cannot be divided among %d nodes", p.ranks(), nodes)
		case p.ranks()/nodes > max(p.devices(), 1):
			err = fmt.Errorf("%d ranks need more than the %d devices", p.ranks()/nodes, p.devices())
		}
		if err != nil {
			return fmt.Errorf("in Pod %s: %w", p.pod.Name, err)
		}
	}
	return nil
})

// lacksFlag returns the harm that an engine does not run with a value.
func lacksFlag(name, value string) harm {
	return inEachEngine(func(_ *world, p *process) error {
		if p.flag(name) != value {
			return fmt.Errorf("%s is %q", name, p.flag(name))
		}
		return nil
	})
}
