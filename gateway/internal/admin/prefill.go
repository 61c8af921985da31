package admin

import (
	"fmt"

	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/internal/wire/adminapi"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
)

// setRoles replaces a backend's endpoints with the prefill and decode servers that the proxy uses.
func setRoles(b *adminapi.Backend, settings *balancing.PrefillDecode) {
	b.Servers, b.Draining = nil, nil
	b.PrefillDecode = &adminapi.PrefillDecode{Protocol: settings.Protocol, MinPromptBytes: settings.MinPromptBytes}
	withPrefill, withDecode := sets.New[string](), sets.New[string]()
	for _, s := range settings.Servers {
		if s.Role == balancing.Prefill {
			withPrefill.Insert(s.Group)
		} else {
			withDecode.Insert(s.Group)
		}
		switch {
		case s.Draining:
			b.Draining = append(b.Draining, s.Address)
		case s.Role == balancing.Prefill:
			b.PrefillDecode.Prefill = append(b.PrefillDecode.Prefill, s.Address)
		default:
			b.Servers = append(b.Servers, s.Address)
		}
	}
	b.PrefillDecode.Groups = withPrefill.Intersection(withDecode).Len()
}

// describeCalls describes which of a backend's roles, prefill and decode, the proxy calls for an operation. served is
// false if the proxy rejects the request.
func describeCalls(roles *adminapi.PrefillDecode, operation *inference.Operation) (text string, served bool) {
	switch isSGLang := roles.Protocol == balancing.SGLang; {
	case operation.Work != inference.Generates:
		return "decode only, because the operation does not generate tokens", true
	case isSGLang && operation.Prompt == nil, !isSGLang && !operation.SupportsKVTransfer:
		return "decode only, because the engine does not support KV cache transfer for the operation", true
	case roles.Groups == 0 && isSGLang:
		return "with SGLang, decode cannot serve requests without prefill", false
	case roles.Groups == 0:
		return "decode only", true
	case isSGLang:
		return "prefill and decode concurrently, in the same group", true
	case roles.MinPromptBytes > 0:
		return fmt.Sprintf("prefill, then decode in the same group; decode only for prompts shorter than %d bytes", roles.MinPromptBytes), true
	default:
		return "prefill, then decode in the same group", true
	}
}
