package providerclient

import (
	"maps"
	"net/http"

	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/internal/inference/payload"
	"github.com/gangway-serving/gangway/internal/wire/aiservice"
	"github.com/gangway-serving/gangway/proxy/internal/engines/responsewatch"
	"github.com/gangway-serving/gangway/proxy/internal/providers/anthropic"
	"github.com/gangway-serving/gangway/proxy/internal/providers/parameters"
)

// maxCorrections limits how often a request is sent again with less. A provider names one member in each refusal.
const maxCorrections = 8

// setJSON makes the body. What the AIService drops need not have a translation, and what it sets is in the provider's API.
func (c *Call) setJSON(p *payload.Request) (err error) {
	config, operation := &c.client.Config, c.call.Name
	data := p.Data
	if !c.translated {
		data = p.With(p.ModelEdit(config.Model)).Data
	}
	data = parameters.Adapt(parameters.Dropped(config, operation).Apply(data), config.Format, operation)
	if c.translated {
		data, c.wanted, err = anthropic.Request(data, config)
		if err != nil {
			return err
		}
	} else if operation == inference.Messages {
		data = anthropic.WithCache(anthropic.WithoutOtherModels(data), config.PromptCache)
	}
	if c.call.Work != inference.NoWork {
		c.set = parameters.Set(config, c.path)
	}
	c.data, c.correctable = c.set.Apply(data), true
	return nil
}

// correct changes the body if the provider has refused only what the request can do without, and reports whether it has.
// The response that it returns takes the place of r.
func (c *Call) correct(r *http.Response) (_ *http.Response, corrected bool) {
	invalid := r.StatusCode == http.StatusBadRequest || r.StatusCode == http.StatusUnprocessableEntity
	if !invalid || !c.correctable || c.corrections == maxCorrections {
		return r, false
	}
	text, r := responsewatch.Refusal(r)
	message := inference.ReadError(r.StatusCode, text).Message
	edits := parameters.Refused(c.data, c.path, message)
	if c.client.Format == aiservice.Anthropic {
		maps.Copy(edits, anthropic.RefusedThinking(c.data, message))
	}
	// Only the author of the AIService can correct what that sets.
	if len(edits) == 0 || edits.Overlap(c.set) {
		return r, false
	}
	c.data = edits.Apply(c.data)
	c.corrections++
	return r, true
}
