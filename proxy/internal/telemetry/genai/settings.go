package genai

import (
	"cmp"
	"net/url"
	"regexp"
	"slices"
)

// Redacted replaces a credential.
const Redacted = "[redacted]"

var credentialName = regexp.MustCompile(`(?i)((^|api.?|access.?|secret.?|extra.?)key|authorization|token|secrets?|password|credentials?|connection_string|headers|salt)$`)

// tool converts a tool definition. Only a tool that the server runs, such as an MCP server, can have credentials.
func (e *encoder) tool(definition value) string {
	o := e.object(definition)
	kind := cmp.Or(o.take("type").text(), "function")
	if inner := o.get(kind); inner.isObject() {
		o = e.object(inner) // Chat Completions nests the definition.
	}
	name := cmp.Or(o.take("name").text(), o.get("server_label").text(), kind)
	known := object{{"type", value(`"` + kind + `"`)}, {"name", value(`"` + name + `"`)}}
	if schema := o.take("input_schema"); schema != "" {
		o = append(o, member{"parameters", schema})
	}
	return e.join(append(known, slices.DeleteFunc(o, func(m member) bool { return m.value.isEmpty() })...), e.setting)
}

// parameters encodes the members of a request that are not messages or tools.
func (e *encoder) parameters(request object) string {
	return e.join(request, func(m member) string {
		if m.name == "mcp_servers" || m.name == "data_sources" { // Anthropic and Azure take the credentials for other services here.
			const maxDepth = 6
			return e.nestedSetting(m, maxDepth)
		}
		return e.setting(m)
	})
}

func (e *encoder) nestedSetting(m member, depth int) string {
	switch {
	case depth == 0, credentialName.MatchString(m.name):
	case m.value.isObject():
		return e.join(e.object(m.value), func(inner member) string { return e.nestedSetting(inner, depth-1) })
	case m.value.isArray():
		var items []string
		for _, item := range e.lastItems(m.value) {
			items = append(items, e.nestedSetting(member{m.name, item}, depth-1))
		}
		return arrayOf(items)
	}
	return e.setting(m)
}

// setting encodes a member's value without credentials. It does not look deeper, where the names belong to the client: a prompt
// could otherwise be hidden in a template variable named "key".
func (e *encoder) setting(m member) string {
	switch {
	case m.value.isEmpty(), m.value.isNumber(), m.value == "true", m.value == "false":
	case credentialName.MatchString(m.name):
		return e.quote(Redacted)
	case m.name == "url", m.name == "server_url": // Some MCP servers have their secret in the path.
		u, err := url.Parse(m.value.decoded())
		if err != nil {
			return e.quote(Redacted)
		}
		return e.quotePlain((&url.URL{Scheme: u.Scheme, Host: u.Host}).String())
	}
	return e.copyWithoutMedia(m.value)
}
