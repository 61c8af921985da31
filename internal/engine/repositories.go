package engine

import (
	"regexp"
	"slices"
	"strings"

	"github.com/gangway-serving/gangway/internal/engine/commandline"
	"github.com/gangway-serving/gangway/internal/weights/download"
)

// These flags can name a repository other than the model's, as can each engine's adapterFlag.
var (
	tokenizerFlag     = []string{"--tokenizer", "--tokenizer-path"}
	configurationFlag = []string{"--hf-config-path"}
	sglangDraftFlag   = []string{"--speculative-draft-model-path", "--speculative-draft-model"}
	vllmDraftFlag     = []string{"--spec-model", "--speculative-model"}
	vllmDraftSettings = []string{"--speculative-config", "-sc"}
)

// repositoryInJSON matches the JSON field that gives the location of an adapter's or a draft model's files. Quotes are
// optional, because parsing a script removes them.
var repositoryInJSON = regexp.MustCompile(`\b(?:model|path|lora_path)"?\s*:\s*"?([^\s",}]+)`)

// maxRepositories limits how many repositories are extracted from JSON arguments, which bounds the work for a very long
// command.
const maxRepositories = 100

// IsRepository reports whether text is the name of a repository on the Hugging Face Hub. It requires the form
// OWNER/NAME, because a single word is more often a mode or a directory.
func IsRepository(text string) bool { return strings.Contains(text, "/") && download.IsHubName(text) }

// OtherRepositories returns the Hugging Face Hub repositories that a command of any engine names in addition to its
// model, such as adapters, draft models and tokenizers.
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

// AdapterRepositories returns the Hugging Face Hub repositories of the LoRA adapters in the server's arguments.
func (s *Server) AdapterRepositories() []string {
	return repositoriesIn(s.call.arguments, func(flag string) bool { return s.Engine != nil && matchesFlag(flag, s.Engine.adapterFlag) })
}

// Tokenizer returns the repository or directory, and its revision, that the flags specify in place of the model's own
// tokenizer. name is "" if there is none.
func (s *Server) Tokenizer() (name, revision string) {
	name, _ = s.Value(tokenizerFlag...)
	revision, _ = s.Value("--tokenizer-revision")
	return name, revision
}

// Configuration returns the repository or directory that the flags specify in place of the model's own config.json, or
// "".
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
