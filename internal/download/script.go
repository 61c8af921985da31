package download

import (
	"embed"
	"regexp"
	"strings"
	"sync"
)

//go:embed script/*.py
var modules embed.FS

// packageImport matches the imports that one text cannot have.
var packageImport = regexp.MustCompile(`(?m)^from (\.\w+|__future__) import (\([^)]*\)|.*)\n`)

// script returns the modules as one text, because a container gets nothing from Gangway but its command. Each module
// comes after those that it imports.
var script = sync.OnceValue(func() string {
	var text strings.Builder
	text.WriteString("from __future__ import annotations\n")
	for _, name := range []string{"request", "choice", "access", "place", "hub", "folders", "room", "steps", "main"} {
		module, _ := modules.ReadFile("script/" + name + ".py") // A test checks that the script has every module.
		text.Write(packageImport.ReplaceAll(module, nil))
	}
	return text.String()
})
