package engine

import (
	"cmp"
	"encoding/json"
	"fmt"
	"strings"

	"github.com/gangway-serving/gangway/internal/engine/commandline"
)

// DraftMethod is a speculative decoding method, identified by its name in vLLM.
type DraftMethod string

const (
	// MethodDraftModel runs a small, complete language model that has the same vocabulary as the main model.
	MethodDraftModel DraftMethod = "draft_model"
	// MethodEAGLE runs a draft head that reads the main model's last hidden state.
	MethodEAGLE DraftMethod = "eagle"
	// MethodEAGLE3 runs a draft head that reads the hidden states of several of the main model's layers.
	MethodEAGLE3 DraftMethod = "eagle3"
	// MethodDFlash proposes a whole block of tokens from the hidden states of several layers.
	MethodDFlash DraftMethod = "dflash"
	// MethodDSpark is a variant of MethodDFlash whose weights can also be part of the model.
	MethodDSpark DraftMethod = "dspark"
	// MethodMTP runs the model's own multi-token prediction layers.
	MethodMTP DraftMethod = "mtp"
	// MethodLookup represents the methods that propose tokens by searching earlier text, such as ngram and suffix.
	MethodLookup DraftMethod = "ngram"
	// MethodOther represents all other methods of the engine versions that Gangway pins. Gangway assumes nothing about
	// them.
	MethodOther DraftMethod = "other"
)

const (
	// VLLMDraftMethodFlag selects vLLM's speculative decoding method.
	VLLMDraftMethodFlag = "--spec-method"
	// VLLMDraftTokensFlag sets the number of tokens that vLLM proposes in each step.
	VLLMDraftTokensFlag = "--spec-tokens"
	// SGLangDraftMethodFlag turns on speculative decoding. Without it, SGLang ignores the draft model.
	SGLangDraftMethodFlag = "--speculative-algorithm"
	// SGLangDraftTokensFlag sets the number of tokens that SGLang verifies in each step.
	SGLangDraftTokensFlag = "--speculative-num-draft-tokens"

	// maxDraftTokens is far above any useful number, and keeps the estimates from overflowing.
	maxDraftTokens = 1 << 16
)

var (
	vllmDraftMethods = map[string]DraftMethod{
		"draft_model": MethodDraftModel, "eagle": MethodEAGLE, "eagle3": MethodEAGLE3, "dflash": MethodDFlash, "dspark": MethodDSpark,
		"mtp": MethodMTP, "ngram": MethodLookup, "ngram_gpu": MethodLookup, "suffix": MethodLookup,
		"dfly": MethodOther, "single_forward": MethodOther, "double_forward": MethodOther, "extract_hidden_states": MethodOther,
	}
	sglangDraftMethods = map[string]DraftMethod{
		"STANDALONE": MethodDraftModel, "EAGLE": MethodEAGLE, "EAGLE3": MethodEAGLE3, "DFLASH": MethodDFlash, "DSPARK": MethodDSpark,
		"NEXTN": MethodMTP, "FROZEN_KV_MTP": MethodMTP, "NGRAM": MethodLookup, "DFLY": MethodOther, "UNO": MethodOther,
	}
)

// DraftMethodArgument returns the engine argument that selects a speculative decoding method, such as
// --spec-method=eagle3.
func (e *Engine) DraftMethodArgument(method DraftMethod) string {
	if e != SGLang {
		return VLLMDraftMethodFlag + "=" + string(method)
	}
	name := map[DraftMethod]string{MethodDraftModel: "STANDALONE", MethodMTP: "NEXTN"}[method]
	return SGLangDraftMethodFlag + "=" + cmp.Or(name, strings.ToUpper(string(method)))
}

// Draft holds the speculative decoding settings from an engine's flags. It is zero if there are no such flags.
type Draft struct {
	// Model is the draft model, as a Hugging Face Hub repository or a directory, and Revision is its revision. Model is
	// empty if there is no separate draft model, as when the main model drafts with its own layers.
	Model, Revision string
	// IsUndivided is true if tensor parallelism does not split the draft model across GPUs.
	IsUndivided bool
	// MethodName is the speculative decoding method as the user wrote it, and Method is its parsed form. Method is
	// empty if the engine version that Gangway pins does not know that name.
	MethodName string
	Method     DraftMethod
	// HasTokens is true if the flags set the number of speculative tokens. Tokens is that number, or 0 if it is known
	// only when the Pod runs.
	HasTokens bool
	Tokens    int
	// ReusesState is true if the engine verifies the speculative tokens without keeping a separate recurrent state for
	// each token.
	ReusesState bool
}

// Draft returns the speculative decoding settings of a vLLM or SGLang server, or an error if the engine would reject
// them.
func (s *Server) Draft() (Draft, error) {
	if s.Engine == SGLang {
		return s.sglangDraft()
	}
	return s.vllmDraft()
}

func (s *Server) sglangDraft() (d Draft, err error) {
	d.Model, _ = s.Value(sglangDraftFlag...)
	d.Revision, _ = s.Value("--speculative-draft-model-revision")
	d.MethodName, _ = s.Value(SGLangDraftMethodFlag)
	d.Method = sglangDraftMethods[strings.ToUpper(d.MethodName)]
	if d.Method == MethodEAGLE && d.Model == "" {
		d.Method = MethodMTP // SGLang treats EAGLE and NEXTN as one algorithm.
	}
	for _, flag := range []string{SGLangDraftTokensFlag, "--speculative-dflash-block-size", "--speculative-dspark-block-size"} {
		if text, isWritten := s.Value(flag); isWritten {
			err = d.setTokens(flag, text)
			break
		}
	}
	return d, err
}

func (s *Server) vllmDraft() (Draft, error) {
	settings, err := s.vllmDraftSettings()
	if err != nil || len(settings) == 0 {
		return Draft{}, err
	}
	d := Draft{
		Model: settings["model"], Revision: settings["revision"], MethodName: settings["method"],
		IsUndivided: settings["draft_tensor_parallel_size"] == "1",
		ReusesState: s.call.turnsOn("--use-replayssm") || settings["prefill_skip_draft_verification"] == "true",
	}
	if strings.Trim(d.Model, "[]") == "ngram" { // This name selects a method, and is not a model.
		d.Model, d.MethodName = "", cmp.Or(d.MethodName, "ngram")
	}
	d.Method = vllmDraftMethods[d.MethodName]
	if strings.HasSuffix(d.MethodName, "_mtp") { // These are deprecated aliases, such as qwen3_next_mtp.
		d.Method = MethodMTP
	}
	if text, isWritten := settings["num_speculative_tokens"]; isWritten {
		err = d.setTokens(VLLMDraftTokensFlag, text)
	}
	return d, err
}

// vllmDraftSettings merges --speculative-config with the flags that are shortcuts for its keys.
func (s *Server) vllmDraftSettings() (map[string]string, error) {
	object := s.Object(vllmDraftSettings...)
	whole, _ := s.Value(vllmDraftSettings...)
	if object == nil && whole != "" && whole != "None" && IsReadable(whole) && !json.Valid([]byte(whole)) {
		return nil, fmt.Errorf("vLLM would reject %s=%+.100q, because it is not JSON: put the JSON object in single quotes", vllmDraftSettings[0], whole)
	}
	settings := map[string]string{}
	for key, value := range object {
		if value != nil {
			settings[strings.ReplaceAll(key, "-", "_")] = fmt.Sprint(value)
		}
	}
	for _, shortcut := range []struct {
		names     []string
		key, what string
	}{
		{vllmDraftFlag, "model", "a draft model"},
		{[]string{VLLMDraftMethodFlag}, "method", "a speculative method"},
		{[]string{VLLMDraftTokensFlag}, "num_speculative_tokens", "a number of speculative tokens"},
	} {
		value, _ := s.Value(shortcut.names...)
		if value == "" {
			continue
		}
		if settings[shortcut.key] != "" {
			return nil, fmt.Errorf("vLLM would reject %s that is specified twice: remove %s, or %q from %s",
				shortcut.what, shortcut.names[0], shortcut.key, vllmDraftSettings[0])
		}
		settings[shortcut.key] = value
	}
	return settings, nil
}

func (d *Draft) setTokens(flag, text string) error {
	d.HasTokens = true
	if !IsReadable(text) {
		return nil
	}
	tokens, isNumber := commandline.Integer(text)
	if !isNumber || tokens < 1 || tokens > maxDraftTokens {
		return fmt.Errorf("the engine would reject %+.20q speculative tokens: set %s to a small whole number of at least 1, such as 3", text, flag)
	}
	d.Tokens = int(tokens)
	return nil
}
