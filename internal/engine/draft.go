package engine

import (
	"cmp"
	"errors"
	"strings"
)

// Draft is the small model that proposes tokens in speculative decoding.
type Draft struct {
	// Model is a name on the hub or a folder. It is empty without a draft, and for a model that drafts with its own layers.
	Model, Revision string
	// IsUndivided says that tensor parallelism leaves the draft whole.
	IsUndivided bool
}

// Draft returns what the flags of vLLM or SGLang say about a draft.
func (s *Server) Draft() (Draft, error) {
	if s.Engine == SGLang {
		model, _ := s.Value(sglangDraftFlag...)
		// s.Value would take --speculative-draft-model, which names the draft, for an abbreviation of this flag.
		revision, _ := s.Arguments().Value("--speculative-draft-model-revision")
		return Draft{Model: model, Revision: revision}, nil
	}
	settings := s.Object(vllmDraftSettings...)
	inSettings, _ := settings["model"].(string)
	inFlag, _ := s.Value(vllmDraftFlag...)
	if inSettings != "" && inFlag != "" {
		return Draft{}, errors.New(`vLLM would reject a draft model that is specified twice: remove --spec-model, or "model" from --speculative-config`)
	}
	d := Draft{Model: cmp.Or(inSettings, inFlag), IsUndivided: settings["draft_tensor_parallel_size"] == 1.0}
	d.Revision, _ = settings["revision"].(string)
	if strings.Trim(d.Model, "[]") == "ngram" { // This method needs no model.
		return Draft{}, nil
	}
	return d, nil
}
