package genai

import (
	"cmp"
	"net/url"
	"slices"
	"strings"
)

// Redacted is the text that replaces a credential in an audit record.
const Redacted = "[redacted]"

var (
	credentialSuffixes = []string{"authorization", "token", "secret", "secrets", "password", "credential", "credentials", "connection_string", "headers", "salt"}
	// secretKeys are the words that mark a name ending in "key" as a credential. They distinguish api_key from
	// prompt_cache_key, for example.
	secretKeys = []string{"api", "access", "secret", "extra"}
)

// isCredential reports whether a field's name suggests that it holds a credential. It runs for every field of every
// tool, so it avoids a regular expression, which would cost more than the rest of the conversion.
func isCredential(name string) bool {
	name = strings.ToLower(name)
	prefix, isKey := strings.CutSuffix(name, "key")
	if !isKey {
		return slices.ContainsFunc(credentialSuffixes, func(suffix string) bool { return strings.HasSuffix(name, suffix) })
	}
	return prefix == "" || slices.ContainsFunc(secretKeys, func(kind string) bool {
		return strings.HasSuffix(prefix, kind) || strings.HasSuffix(prefix[:len(prefix)-1], kind) // Any separator is allowed between the preceding word and "key".
	})
}

func (e *encoder) tools(definitions value) (encoded []string) {
	for _, definition := range e.lastItems(definitions) {
		encoded = append(encoded, e.tool(definition))
	}
	return encoded
}

// tool converts a tool definition, and redacts credentials in its top-level fields. Only a tool that the server runs,
// such as an MCP server, can have credentials.
func (e *encoder) tool(definition value) string {
	o := e.object(definition)
	if !definition.isObject() {
		o = object{{"value", definition}}
	}
	kind := cmp.Or(o.takeString("type").text(), "function")
	e.flatten(&o, kind) // Chat Completions nests the definition.
	name := cmp.Or(o.takeString("name").text(), o.get("server_label").text(), kind)
	for i, m := range o {
		if m.name == "type" || m.name == "name" { // Rename duplicates, because a second "type" or "name" field would replace the real one in a viewer.
			o[i].name = "other_" + m.name
		}
	}
	known := object{{"type", value(`"` + kind + `"`)}, {"name", value(`"` + name + `"`)}}
	if schema := o.take("input_schema"); schema != "" {
		o = append(o, objectField{"parameters", schema})
	}
	o.drop(func(m objectField) bool { return m.name == "cache_control" && isBookkeeping(m) })
	return e.join(append(known, o...), e.setting)
}

// parameters encodes the request fields that are not messages or tools.
func (e *encoder) parameters(request object) list {
	if len(request) == 0 {
		return list{}
	}
	encoded := e.join(request, func(m objectField) string {
		if m.name == "mcp_servers" || m.name == "data_sources" { // Anthropic and Azure take the credentials for other services here.
			const levels = 6
			return e.nestedSetting(m, levels)
		}
		return e.setting(m)
	})
	return stringList([]string{encoded})
}

func (e *encoder) nestedSetting(m objectField, depth int) string {
	switch {
	case depth == 0, isCredential(m.name):
	case m.value.isObject():
		return e.join(e.object(m.value), func(inner objectField) string { return e.nestedSetting(inner, depth-1) })
	case m.value.isArray():
		var items []string
		for _, item := range e.lastItems(m.value) {
			items = append(items, e.nestedSetting(objectField{m.name, item}, depth-1))
		}
		return arrayOf(items)
	}
	return e.setting(m)
}

// setting encodes a field's value, and redacts it if the field is a credential. It does not check nested names, which
// the client chooses: a prompt could otherwise be hidden in a template variable named "key".
func (e *encoder) setting(m objectField) string {
	switch {
	case m.value.isEmpty(), m.value.isNumber(), m.value == "true", m.value == "false":
	case isCredential(m.name):
		e.omitted |= omittedCredentials
		return e.quote(Redacted)
	case m.name == "url", m.name == "server_url": // Some MCP servers have their secret in the path.
		u, err := url.Parse(m.value.decoded())
		if err != nil {
			e.omitted |= omittedURLParts
			return e.quote(Redacted)
		}
		origin := (&url.URL{Scheme: u.Scheme, Host: u.Host}).String()
		if origin != strings.TrimSuffix(m.value.decoded(), "/") {
			e.omitted |= omittedURLParts
		}
		return e.quotePlain(origin)
	}
	return e.copyWithoutMedia(m.value)
}
