package payload

import (
	"bytes"
	"encoding/base64"
	"net/http"
	"slices"
	"strings"
)

const (
	// maxLink is the maximum length of a media link in bytes. It is short enough that text disguised as a link cannot
	// cost more tokens than one image.
	maxLink = 4 << 10
	// minEncoded is the minimum length of bare base64 that counts as media. It is less than the smallest PNG, and a
	// shorter string of letters could be a word.
	minEncoded = 80
	// sampleSize is how many characters at the start of a string are decoded. A whole image can be megabytes long.
	sampleSize = 512
)

// isLink reports whether a string is non-empty and short enough to be a URL, a file path or an ID.
func isLink(text []byte) bool {
	return len(text) > 0 && len(text) <= MaxEscape*maxLink && UnescapedSize(text) <= maxLink
}

// isEncoded reports whether a string looks like base64, either bare or in a data URL.
func isEncoded(text []byte) bool {
	header, content := sampleOf(text)
	hasWords := bytes.IndexByte(text[min(len(text), sampleSize):], ' ') >= 0
	return (header != "" || len(content) >= minEncoded) && !strings.ContainsFunc(content, isNoBase64) && !hasWords
}

// encodesText reports whether a base64 string contains a plain-text file, whose token cost depends on its size.
func encodesText(text []byte) bool {
	header, content := sampleOf(text)
	start, _ := base64.StdEncoding.DecodeString(content) // The sample may be cut anywhere. DecodeString still returns the bytes before the error.
	return strings.HasPrefix(header, "data:text/") || len(start) > 0 && strings.HasPrefix(http.DetectContentType(start), "text/")
}

// sampleOf unescapes the start of a JSON string, and splits it into a data URL header and the content. header is empty
// unless the string is a base64 data URL.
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
