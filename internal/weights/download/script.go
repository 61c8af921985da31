package download

import (
	_ "embed" // For the script.
	"slices"
	"strings"
)

// packed contains two lines. The first identifies the sources, and the second contains the modules of the script
// directory, minified and compressed by pack.py. The file is checked in, so that its bytes do not depend on the Go
// version.
//
//go:embed packed.txt
var packed string

// script returns the Python program that performs a download. The container's command is the only way to deliver the
// program, and every Pod stores its own copy of the command in etcd. The program is therefore compressed, in a way that
// needs only Python modules that huggingface_hub also needs.
func script() string {
	_, modules, _ := strings.Cut(strings.TrimSpace(packed), "\n")
	return `import base64,zlib
s=zlib.decompress(base64.b85decode('` + modules + `'.translate({46:36,44:38,58:60,47:62}))).decode()
exec(compile(s,'download','exec'))
main(s)`
}

// HasCurrentScript reports whether a container's command contains this release's version of the download script.
func HasCurrentScript(command []string) bool { return slices.Contains(command, script()) }
