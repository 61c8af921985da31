//go:build tools

// Package tools pins Pebble, the server with which Let's Encrypt tests clients of ACME.
package tools

import _ "github.com/letsencrypt/pebble/v2/cmd/pebble"
