package modelaccess

import (
	"net/http"
	"slices"
	"strings"

	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/proxy/internal/clients/account"
	"github.com/gangway-serving/gangway/proxy/internal/request"
)

var errAdapterIgnored = &request.Error{
	Status: http.StatusBadRequest, Code: "adapter_ignored", Format: request.API,
	Message: "the client can access only the adapter, but the engine would run its base model at this path; use /v1/chat/completions",
}

// selectAdapters lists the operations in which SGLang interprets the model name BASE:ADAPTER as selecting a LoRA
// adapter.
var selectAdapters = []string{inference.Chat, inference.Messages, "completions", "embeddings", "invocations", "score", "decisions", "systemone"}

// runsHiddenBase reports whether SGLang would ignore the adapter in a BASE:ADAPTER name, and serve the request with a
// base model that the client may not use. Ordinary names such as llama3:8b contain colons too, so the engine's model
// list decides.
func (rt *route) runsHiddenBase(req *request.Request, client account.Accounts, name string) bool {
	if rules := req.Config.Rules(req.Route); name != "" && rules.Alias == name {
		name = rules.Model
	}
	end := strings.LastIndexByte(name, ':')
	if end < 0 || slices.Contains(selectAdapters, req.Operation().Name) || client.MayUse(name[:end]) {
		return false
	}
	if isOwnName, _ := rt.catalog.ListsAny(req, rt.engines, []string{name}); isOwnName {
		return false
	}
	hasBase, _ := rt.catalog.ListsAny(req, rt.engines, []string{name[:end]})
	return hasBase
}
