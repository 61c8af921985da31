//go:build tools

// Package tools pins GoReleaser, in the latest version that conda-forge has.
package tools

import _ "github.com/goreleaser/goreleaser/v2"
