package download

import (
	_ "embed" // For the script.
	"strings"
)

// packed contains two lines. The first identifies the sources, and the second contains the modules of the script
// directory, minified and compressed by pack.py. The file is checked in, so that its bytes do not depend on the Go
// version.
//
//go:embed packed.txt
var packed string

// script returns the Python program that performs a download. The program is compressed, because it can only be
// delivered in the container's command, and etcd stores a copy of that command for every Pod. Decompressing it requires
// only Python modules that huggingface_hub also requires.
func script() string {
	_, modules, _ := strings.Cut(strings.TrimSpace(packed), "\n")
	return `import base64,zlib
s=zlib.decompress(base64.b85decode('` + modules + `'.translate({46:36,44:38,58:60,47:62}))).decode()
exec(compile(s,'download','exec'))
main(s)`
}
