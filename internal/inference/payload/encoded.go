package payload

import (
	"bytes"
	"encoding/base64"
	"net/http"
	"slices"
	"strings"
)

const (
	// maxLink is too short to hide more text than one image costs.
	maxLink = 4 << 10
	// minEncoded is less than the smallest PNG. A shorter string of letters can be a word.
	minEncoded = 80
	// sampleSize is how much of a string is decoded. An image has megabytes.
	sampleSize = 512
)

// isLink reports whether a string can be a URL, the path of a file, or an ID.
func isLink(text []byte) bool {
	return len(text) > 0 && len(text) <= MaxEscape*maxLink && UnescapedSize(text) <= maxLink
}

// isEncoded reports whether a string is base64, alone or in a data URL.
func isEncoded(text []byte) bool {
	header, content := sampleOf(text)
	hasWords := bytes.IndexByte(text[min(len(text), sampleSize):], ' ') >= 0
	return (header != "" || len(content) >= minEncoded) && !strings.ContainsFunc(content, isNoBase64) && !hasWords
}

// encodesText reports whether base64 has a file in plain text, which costs a model tokens by its size.
func encodesText(text []byte) bool {
	header, content := sampleOf(text)
	start, _ := base64.StdEncoding.DecodeString(content) // It returns the bytes before the place where the sample is cut.
	return strings.HasPrefix(header, "data:text/") || len(start) > 0 && strings.HasPrefix(http.DetectContentType(start), "text/")
}

// sampleOf returns the start of a string without escapes. header is empty unless the string is a data URL.
func sampleOf(text []byte) (header, content string) {
	end := 0
	for n := 0; n < sampleSize && end < len(text); n++ {
		length := 1
		if text[end] == '\\' {
			length, _ = EscapeSize(text[end:])
		}
		end += length
	}
	sample := nameOf(slices.Concat([]byte(`"`), text[:end], []byte(`"`)))
	header, content, found := strings.Cut(sample, ";base64,")
	if !found || !strings.HasPrefix(header, "data:") {
		return "", sample
	}
	return header, content
}

// isNoBase64 reports whether a character cannot occur in base64 text. It allows the line breaks that some encoders add.
func isNoBase64(c rune) bool { return !IsBase64Character(c) && c != '\r' && c != '\n' }

// IsBase64Character reports whether a character is padding or belongs to one of the two base64 alphabets.
func IsBase64Character(c rune) bool {
	return 'a' <= c && c <= 'z' || 'A' <= c && c <= 'Z' || '0' <= c && c <= '9' || strings.ContainsRune("+/-_=", c)
}
