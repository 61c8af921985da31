package genai

import (
	"cmp"
	"net/url"
	"strconv"
	"strings"

	"github.com/gangway-serving/gangway/internal/inference/payload"
)

// modalities maps the types of content parts that hold media to the modality names in OpenTelemetry's GenAI
// conventions.
var modalities = map[string]string{
	"image": "image", "image_url": "image", "input_image": "image", "image_generation_call": "image",
	"audio": "audio", "audio_url": "audio", "input_audio": "audio",
	"video": "video", "video_url": "video", "input_video": "video",
	"file": "document", "input_file": "document", "document": "document",
}

// media converts an image, audio clip, video or file to a part, and leaves other fields, such as the file name, in o.
// It returns the zero part if the object has no media in a known field.
func (e *encoder) media(modality string, o *object) part {
	source := o.takeFirst("image_url", "audio_url", "video_url", "file_url", "input_audio", "file", "file_data", "source", "result")
	if source.isObject() {
		*o = e.appendFields(*o, source)
		source = o.takeFirst("url", "data", "file_data")
	}
	mimeType, data := splitDataURL(source.text())
	declaredType := o.takeString("media_type").text()
	switch {
	case !source.isEmpty() && !source.isString():
		return part{}
	case o.get("type") == `"text"`: // Anthropic's documents can be plain text.
		return e.textPart("text", source.text())
	case data == "" && o.get("file_id").isString():
		return part{head: objectOf("type", `"file"`, "modality", e.quote(modality), "file_id", e.copyOf(o.take("file_id")))}
	case data == "":
		return part{}
	case mimeType == "" && strings.Contains(data, ":"):
		return part{head: objectOf("type", `"uri"`, "modality", e.quote(modality), "uri", e.quotePlain(e.withoutCredentials(source.decoded())))}
	}
	if format := o.takeString("format").text(); format != "" {
		mimeType = cmp.Or(mimeType, modality+"/"+format)
	}
	return e.mediaPart(modality, cmp.Or(mimeType, declaredType), decodedSize(data))
}

// mediaPart returns a "blob" part that records the media's size but not its bytes. A custom part type would be more
// precise, but the Phoenix viewer hides such parts, and a reader would not see that a message had an attachment.
func (e *encoder) mediaPart(modality, mimeType string, size int) part {
	e.omitted |= omittedMedia
	return part{head: objectOf("type", `"blob"`, "modality", e.quote(modality), "mime_type", e.optional(value(`"`+mimeType+`"`)),
		"content", `""`, "size", strconv.Itoa(size))}
}

// modalityOf returns the modality of a MIME type, or "" if the type is not for media.
func modalityOf(mimeType string) string {
	switch kind, _, _ := strings.Cut(mimeType, "/"); {
	case kind == "image", kind == "audio", kind == "video":
		return kind
	case mimeType == "application/pdf":
		return "document"
	}
	return ""
}

// splitDataURL returns the MIME type and the content of a data URL. Any other text is returned as the content.
func splitDataURL(text string) (mimeType, data string) {
	const maxHeader = 256
	header, _, found := strings.Cut(text[:min(len(text), maxHeader)], ",")
	if !found || !strings.HasPrefix(header, "data:") {
		return "", text
	}
	mimeType, _, _ = strings.Cut(header[len("data:"):], ";")
	return cmp.Or(mimeType, "text/plain"), text[len(header)+1:]
}

// isBase64 reports whether text looks like base64 data. It is false for short strings, which can be IDs or words.
func isBase64(text string) bool {
	const minSize = 256
	return len(text) >= minSize && !strings.ContainsFunc(text, func(c rune) bool { return !payload.IsBase64Character(c) && c != '\\' })
}

// decodedSize returns the number of bytes that base64 data decodes to. It allows for encoders that escape slashes or
// add line breaks.
func decodedSize(data string) int {
	digits := len(data) - strings.Count(data, `\`) - strings.Count(data, `\n`) - strings.Count(data, `\r`) - strings.Count(data, "=")
	return digits * 3 / 4
}

// withoutCredentials removes the user info, query and fragment from a URL. Signed URLs carry their token in the query.
func (e *encoder) withoutCredentials(link string) string {
	u, err := url.Parse(link)
	if err != nil || u.Opaque != "" {
		e.omitted |= omittedURLParts
		return Redacted
	}
	if u.User != nil || u.RawQuery != "" || u.Fragment != "" {
		e.omitted |= omittedURLParts
	}
	return (&url.URL{Scheme: u.Scheme, Host: u.Host, Path: u.Path}).String()
}
