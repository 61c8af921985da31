package engine

import (
	"regexp"
	"slices"
	"strings"

	"github.com/gangway-serving/gangway/internal/engine/commandline"
	"github.com/gangway-serving/gangway/internal/weights/download"
)

// These flags can name another repository than the model, as can the adapterFlag of each engine.
var (
	tokenizerFlag     = []string{"--tokenizer", "--tokenizer-path"}
	configurationFlag = []string{"--hf-config-path"}
	sglangDraftFlag   = []string{"--speculative-draft-model-path", "--speculative-draft-model"}
	vllmDraftFlag     = []string{"--spec-model", "--speculative-model"}
	vllmDraftSettings = []string{"--speculative-config", "-sc"}
)

// repositoryInJSON matches the member of an adapter or of a speculative config that says where its files are. The words of
// a script have lost their quotes.
var repositoryInJSON = regexp.MustCompile(`\b(?:model|path|lora_path)"?\s*:\s*"?([^\s",}]+)`)

// maxRepositories limits the work for a command of any length.
const maxRepositories = 100

// IsRepository reports whether a text names a model on the hub. It requires an owner, because a single word is more often a
// mode or a folder.
func IsRepository(text string) bool { return strings.Contains(text, "/") && download.IsHubName(text) }

// OtherRepositories returns the adapters, draft models and tokenizers that a command of any engine names on the hub.
func OtherRepositories(command commandline.Command) []string {
	names := slices.Concat(tokenizerFlag, configurationFlag, sglangDraftFlag, vllmDraftFlag)
	for _, name := range vllmDraftSettings {
		names = append(names, name, name+".model")
	}
	for _, e := range engines {
		names = append(names, e.adapterFlag...)
	}
	return repositoriesIn(command, func(flag string) bool { return slices.Contains(names, flag) })
}

// AdapterRepositories returns the LoRA adapters that the arguments name on the hub.
func (s *Server) AdapterRepositories() []string {
	return repositoriesIn(s.call.arguments, func(flag string) bool { return s.Engine != nil && standsFor(flag, s.Engine.adapterFlag) })
}

// Tokenizer returns the repository or folder that replaces the model's own tokenizer, or "".
func (s *Server) Tokenizer() (name, revision string) {
	name, _ = s.Value(tokenizerFlag...)
	revision, _ = s.Arguments().Value("--tokenizer-revision")
	return name, revision
}

// Configuration returns the repository or folder that replaces the model's own config.json, or "".
func (s *Server) Configuration() string {
	name, _ := s.Value(configurationFlag...)
	return name
}

func repositoriesIn(command commandline.Command, matches func(flag string) bool) []string {
	var values, candidates []string
	for flag := range command.Flags() {
		if matches(flag.Name) {
			values = append(values, command.List(flag)...)
		}
	}
	for _, match := range repositoryInJSON.FindAllStringSubmatch(strings.Join(values, " "), maxRepositories) {
		candidates = append(candidates, match[1])
	}
	for _, value := range values {
		candidates = append(candidates, value[strings.LastIndex(value, "=")+1:]) // An adapter is NAME=PATH.
	}
	slices.Sort(candidates)
	return slices.DeleteFunc(slices.Compact(candidates), func(text string) bool { return !IsRepository(text) })
}
