package adminapi

import (
	"fmt"
	"os"
	"strings"

	"github.com/gangway-serving/gangway/internal/textfile"
)

const minTokenLength = 16

// ReadTokens reads a file with one admin API token per line. It ignores empty lines and lines that begin with #.
func ReadTokens(file string) ([]string, error) {
	text, err := os.ReadFile(file)
	if err != nil {
		return nil, err
	}
	var tokens []string
	for i, line := range strings.Split(strings.NewReplacer("\r\n", "\n", "\r", "\n").Replace(string(textfile.Decode(text))), "\n") {
		token := strings.TrimSpace(line)
		if token == "" || token[0] == '#' {
			continue
		}
		if len(token) < minTokenLength || strings.ContainsFunc(token, func(r rune) bool { return r <= ' ' || r > '~' }) {
			return nil, fmt.Errorf("line %d of %s is not a token of %d or more ASCII characters without spaces; make one with openssl rand -hex 32",
				i+1, file, minTokenLength)
		}
		tokens = append(tokens, token)
	}
	if len(tokens) == 0 {
		return nil, fmt.Errorf("%s has no token; make one with openssl rand -hex 32", file)
	}
	return tokens, nil
}
