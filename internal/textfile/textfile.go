// Package textfile decodes the text that users give Gangway in files, Secrets and ConfigMaps. Windows programs often
// start a file with a byte order mark, and PowerShell writes UTF-16.
package textfile

import (
	"bytes"

	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"
)

// Decode converts a file that starts with a byte order mark to UTF-8 without the mark. Other files are returned
// unchanged.
func Decode(file []byte) []byte {
	text, _, _ := transform.Bytes(unicode.BOMOverride(transform.Nop), file) // The decoder replaces invalid characters instead of failing.
	return text
}

// Value decodes a file that contains a single value, such as a token, and removes the white space around that value.
func Value(file []byte) string { return string(bytes.TrimSpace(Decode(file))) }

// Password is like Value, but removes only line breaks, because a password can begin or end with a space.
func Password(file []byte) string { return string(bytes.Trim(Decode(file), "\r\n")) }

// PEM decodes a file of certificates or keys. A bundle is often several files joined together, and pem.Decode would
// skip each block that follows one of their byte order marks.
func PEM(file []byte) []byte { return bytes.ReplaceAll(Decode(file), []byte("\ufeff"), nil) }
