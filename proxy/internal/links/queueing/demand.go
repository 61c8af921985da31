package queueing

import (
	"errors"
	"hash/maphash"
	"net/http"

	"github.com/gangway-serving/gangway/proxy/internal/body"
	"github.com/gangway-serving/gangway/proxy/internal/load"
	"github.com/gangway-serving/gangway/proxy/internal/queue"
	"github.com/gangway-serving/gangway/proxy/internal/request"
)

var fingerprintSeed = maphash.MakeSeed()

// noteDemand lets the autoscaler know of a request whose wait has ended without slots. err is the result of the wait.
func noteDemand(req *request.Request, attempt *request.Attempt, r *http.Request, err error) {
	if !attempt.RunsModel() {
		return
	}
	refusal, refused := errors.AsType[*queue.Refusal](err)
	// The fallback link counts its own requests. Those of a data plane that stops come again through another one.
	isCountedElsewhere := refused && (req.HasFallback || refusal.Reason == queue.Stopped)
	gaveUp := errors.Is(err, r.Context().Err())
	switch {
	case err == nil:
		attempt.Cluster.Load().NoteAdmission(fingerprint(req, r))
	case gaveUp, refused && !isCountedElsewhere:
		attempt.Cluster.Load().NoteRefusal(attempt.Weight, fingerprint(req, r))
	}
}

// fingerprint hashes the client and the body. Headers are left out, because SDKs number their retries in them.
func fingerprint(req *request.Request, r *http.Request) load.Fingerprint {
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
