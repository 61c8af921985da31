package request

import (
	"hash/maphash"
	"net/http"

	"github.com/gangway-serving/gangway/proxy/internal/load"
	"github.com/gangway-serving/gangway/proxy/internal/transport/body"
)

var fingerprintSeed = maphash.MakeSeed()

// Fingerprint hashes the client and the body. Headers are left out, because SDKs number their retries in them.
func (req *Request) Fingerprint(r *http.Request) load.Fingerprint {
	content := body.Of(r)
	if content == nil {
		return 0
	}
	data, isInMemory := content.Borrow()
	if !isInMemory {
		return 0
	}
	return load.Fingerprint(maphash.String(fingerprintSeed, req.Client.Name()) ^ maphash.Bytes(fingerprintSeed, data))
}
