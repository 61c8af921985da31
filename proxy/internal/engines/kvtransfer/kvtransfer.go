// Package kvtransfer removes from a request the parameters by which engines hand a prompt's cache to each other. They make an
// engine connect to whatever address they name.
package kvtransfer

import (
	"bytes"
	"errors"
	"io"
	"maps"
	"mime"
	"mime/multipart"
	"net/http"
	"strings"

	"github.com/gangway-serving/gangway/internal/inference/payload"
	"github.com/gangway-serving/gangway/proxy/internal/engines/dataparallel"
)

// ErrForm says that a form has such parameters. No router sends them so, and they can hide in the text of a field.
var ErrForm = errors.New("the request's form data contains a field that can carry transfer parameters, such as kv_transfer_params or vllm_xargs; remove it")

// Request is what Remove needs of a request.
type Request interface {
	Header() http.Header
	// Payload returns nil for a request without a body.
	Payload() (*payload.Request, error)
	SetPayload(*payload.Request) error
}

// Remove leaves all other bytes of the body as they are. It fails for a body that it cannot read, because an engine may: those
// in Python take UTF-16 and NaN for JSON.
func Remove(r Request) error { return remove(r, isParam) }

// RemoveWithRank is Remove for a request that the data plane itself sends to prefill and decode. It also removes the choice of a
// data-parallel rank: the two servers can have different ranks, and SGLang hangs if that of prefill contradicts its room.
func RemoveWithRank(r Request) error {
	maps.DeleteFunc(r.Header(), func(name string, _ []string) bool { return dataparallel.IsHeader(name) })
	return remove(r, func(name string) bool { return isParam(name) || dataparallel.IsField(name) })
}

func remove(r Request, isUnwanted func(member string) bool) error {
	// SGLang can be set to take its parameters from headers.
	maps.DeleteFunc(r.Header(), func(name string, _ []string) bool {
		return strings.HasPrefix(name, "X-Override-Bootstrap-") || name == "X-Override-Disagg-Prefill-Dp-Rank"
	})
	p, err := r.Payload()
	if p == nil {
		return err
	}
	if p.Form {
		return checkForm(p.Data, r.Header().Get("Content-Type"))
	}
	if edited := p.Without(isUnwanted, holdsParams); edited != p {
		return r.SetPayload(edited)
	}
	return nil
}

func checkForm(data []byte, contentType string) error {
	_, parameters, _ := mime.ParseMediaType(contentType) // Without a boundary, the reader fails.
	for form := multipart.NewReader(bytes.NewReader(data), parameters["boundary"]); ; {
		part, err := form.NextRawPart()
		if err == io.EOF { //nolint:errorlint // A form that is cut short has a wrapped one.
			return nil
		}
		if err != nil || isParam(part.FormName()) || holdsParams(part.FormName()) {
			return ErrForm
		}
	}
}

// isParam includes the rank of the prefill server, which SGLang's decode server believes without a check.
func isParam(name string) bool {
	return name == "kv_transfer_params" || name == "ec_transfer_params" || name == "disagg_prefill_dp_rank" || strings.HasPrefix(name, "bootstrap_")
}

// holdsParams names the objects in which engines look for the parameters too: vLLM in vllm_xargs and in
// sampling_params.extra_args, and SGLang in the parameters of /vertex_generate.
func holdsParams(name string) bool {
	return name == "vllm_xargs" || name == "sampling_params" || name == "extra_args" || name == "parameters"
}
