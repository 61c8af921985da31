package modelaccess

import (
	"bytes"
	"cmp"
	"net/http"
	"path"
	"slices"
	"strings"

	"github.com/tidwall/gjson"

	"github.com/gangway-serving/gangway/internal/inference/payload"
	"github.com/gangway-serving/gangway/proxy/internal/clients/account"
	"github.com/gangway-serving/gangway/proxy/internal/modelchoice"
	"github.com/gangway-serving/gangway/proxy/internal/request"
)

var errAdapterByID = &request.Error{
	Status: http.StatusBadRequest, Code: "adapter_by_id", Format: request.API,
	Message: `the client can access only specific models, so its requests cannot contain "lora" or "lora_id"; specify the adapter in "model"`,
}

// readName returns the model name that a server would read from the request, or "" if there is none. It returns an
// error if the path, the query or the body (if readsBody is true) names a model that the client may not use.
func readName(req *request.Request, client account.Accounts, r *http.Request, readsBody bool) (name string, err error) {
	names := r.URL.Query()["model"]
	if _, entry, found := strings.Cut(decodedPath(req), "/models/"); found && isRead(r) {
		names = append(names, entry)
	}
	if err := checkPath(req, client, r); err != nil {
		return "", err
	}
	// Servers use the query only if the request has no body.
	if r.Body == nil {
		name = cmp.Or(names...)
	} else if readsBody {
		p, err := modelchoice.ReadPayload(req, r)
		if err == nil {
			err = checkAdapters(p, client)
		}
		if err != nil {
			return "", err
		}
		name, names = p.Model, append(names, p.Model)
	}
	for _, named := range names {
		if named != "" && !client.MayUse(named) {
			return "", modelchoice.UnknownModel(named)
		}
	}
	return name, nil
}

// checkPath checks the client's access for APIs that take the model name from the path, regardless of the body:
// KServe's /v1/models/NAME:predict, Triton's /v2/models/NAME/generate, and Gemini's
// /v1beta/models/NAME:generateContent.
func checkPath(req *request.Request, client account.Accounts, r *http.Request) error {
	before, rest, found := strings.Cut(decodedPath(req), "/models/")
	if !found || isRead(r) || !slices.Contains([]string{"v1", "v2", "v1beta"}, path.Base(before)) {
		return nil
	}
	name := rest
	if end := strings.LastIndexAny(rest, "/:"); end >= 0 {
		name, _, _ = strings.Cut(rest[:end], "/versions/")
	}
	if !client.MayUse(name) {
		return modelchoice.UnknownModel(name)
	}
	return nil
}

// checkAdapters checks the client's access to the LoRA adapters that the body selects. SGLang and llama.cpp have
// separate fields for that, which apply regardless of the request's model name.
func checkAdapters(p *payload.Request, client account.Accounts) error {
	// This quick search avoids parsing most bodies a second time. A body with a Unicode escape is still parsed, because
	// the escape could hide a field name.
	if p.Form || !bytes.Contains(p.Data, []byte(`"lora`)) && !bytes.Contains(p.Data, []byte(`\u00`)) {
		return nil
	}
	return checkFields(gjson.ParseBytes(p.Data), client, 0)
}

// maxDepth is how deeply checkFields descends into a body. It is enough to reach the requests in Vertex AI's envelope,
// which is a list of instances.
const maxDepth = 2

func checkFields(object gjson.Result, client account.Accounts, depth int) error {
	for key, value := range object.ForEach {
		isEnvelope := object.IsArray() || key.Str == "parameters" || key.Str == "instances"
		switch {
		case key.Str == "lora_path":
			for _, adapter := range value.Array() {
				if adapter.Type != gjson.Null && !client.MayUse(adapter.String()) {
					return modelchoice.UnknownModel(adapter.String())
				}
			}
		case (key.Str == "lora" || key.Str == "lora_id") && len(value.Array()) > 0:
			return errAdapterByID
		case isEnvelope && value.Type == gjson.JSON && depth < maxDepth:
			if err := checkFields(value, client, depth+1); err != nil {
				return err
			}
		}
	}
	return nil
}
