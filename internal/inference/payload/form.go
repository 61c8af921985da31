package payload

import (
	"bytes"
	"fmt"
	"mime"
	"regexp"
	"strings"
)

const (
	maxParts      = 1000
	maxPartHeader = 8 << 10
)

// extendedParameter matches a name or boundary parameter in RFC 2231 notation, which only some servers decode.
var extendedParameter = regexp.MustCompile(`(?i);\s*(name|boundary)\*`)

func formError(rule string) error { return fmt.Errorf("%w: %s", ErrSyntax, rule) }

// scanForm locates the fields of a multipart form. It does not use mime/multipart, which does not report positions and
// tolerates input that other servers interpret differently.
func (r *Request) scanForm(contentType string) error {
	_, parameters, err := mime.ParseMediaType(contentType)
	if err != nil || parameters["boundary"] == "" || extendedParameter.MatchString(contentType) {
		return formError("the Content-Type of a form must include a boundary")
	}
	delimiter := []byte("\n--" + parameters["boundary"])
	rest, ok := bytes.CutPrefix(bytes.TrimLeft(r.Data, "\r\n"), delimiter[1:])
	if !ok {
		return formError("a form must start with its boundary")
	}
	for range maxParts + 1 {
		if string(bytes.TrimRight(rest, "\r\n")) == "--" {
			return nil
		}
		part, next, closed := bytes.Cut(rest, delimiter)
		part, endsLine := bytes.CutSuffix(part, []byte("\r"))
		header, value, hasHeader := bytes.Cut(part, []byte("\r\n\r\n"))
		header, startsLine := bytes.CutPrefix(header, []byte("\r\n"))
		if !closed || !endsLine || !hasHeader || !startsLine || len(header) > maxPartHeader {
			return formError("each part of a form must have at most 8 KiB of headers, and must be enclosed by boundary lines that end with CRLF")
		}
		end := len(r.Data) - len(rest) + len(part)
		if err := r.recordPart(string(header), Span{end - len(value), end}); err != nil {
			return err
		}
		rest = next
	}
	return formError(fmt.Sprintf("a form must have at most %d parts", maxParts))
}

func (r *Request) recordPart(header string, value Span) error {
	var disposition map[string]string
	encoded := false
	for line := range strings.SplitSeq(header, "\r\n") {
		key, text, ok := strings.Cut(line, ":")
		if !ok || strings.ContainsAny(key, " \t") || strings.ContainsAny(line, "\r\n") {
			return formError("each header in a form must be a single line with a name and a value")
		}
		switch strings.ToLower(key) {
		case "content-disposition":
			kind, parameters, err := mime.ParseMediaType(text)
			if err != nil || kind != "form-data" || disposition != nil || extendedParameter.MatchString(text) {
				return formError(`each part of a form must have exactly one Content-Disposition, such as form-data; name="model"`)
			}
			disposition = parameters
		case "content-transfer-encoding":
			text = strings.ToLower(strings.TrimSpace(text))
			encoded = encoded || text != "7bit" && text != "8bit" && text != "binary"
		}
	}
	name := disposition["name"]
	if name == Model.String() && (encoded || disposition["filename"] != "") {
		return ErrAmbiguousModel
	}
	if name == "file" {
		r.File = value
	}
	return r.record([]byte(name), value, nil)
}
