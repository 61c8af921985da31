package download

import (
	"cmp"
	"net/http"
	"net/http/httptest"
	"net/url"
	"os"
	"strings"
	"testing"
	"time"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/hubtest"
	"github.com/gangway-serving/gangway/internal/weights/download"
)

func TestRefusalsNameTheirCause(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct{ model, revision, token, reason, words string }{
		"unknown model":              {model: "org/typo", reason: "ModelNotFound", words: "Correct weights.model, or set weights.secretName"},
		"unknown model with a token": {model: "org/typo", token: token, reason: "ModelNotFound", words: "org/typo does not exist"},
		"unknown revision":           {revision: "refs/pr/$(HF_TOKEN)", reason: "RevisionNotFound", words: "'refs/pr/$(HF_TOKEN)'"},
		"gated without a token":      {reason: "ModelGated", words: "set weights.secretName"},
		"gated for this token":       {token: token, reason: "ModelGated", words: "Accept its terms"},
		"revoked token":              {model: "org/private", token: token + "Old", reason: "AccessDenied", words: "HF_TOKEN is valid"},
	} {
		t.Run(name, func(t *testing.T) {
			withEachClient(t, func(_ *testing.T, j job) {
				j.hub.Push(model, smallModel("1"))
				j.hub.Gate(model, "hf_OfSomeoneElse")
				j.hub.MakePrivate("org/private", token)
				j.Model, j.Revision, j.env = cmp.Or(c.model, model), c.revision, []string{"HF_TOKEN=" + c.token}
				j.start().fails(download.ExitNeedsUser, c.reason, c.words)
			})
		})
	}
}

func TestLastingFaultsNameTheirCause(t *testing.T) {
	t.Parallel()
	hubsLimit := http.Header{"Ratelimit": {`"api";r=0;t=240`}}
	for name, c := range map[string]struct {
		fault         hubtest.Fault
		exitCode      int
		reason, words string
		retryAfter    int
	}{
		"429 with Retry-After": {hubtest.Fault{Call: hubtest.Resolve, Status: 429, RetryAfter: 120}, 1, "RateLimited", "answered 429", 120},
		"429 with RateLimit":   {hubtest.Fault{Call: hubtest.Tree, Status: 429, Header: hubsLimit}, 1, "RateLimited", "mirror", 240},
		"503":                  {hubtest.Fault{Status: 503}, 1, "HubUnavailable", "answered 503", 0},
		"403 that quotes the token": {
			hubtest.Fault{Call: hubtest.Resolve, Status: 403, Message: token + " lacks a permission"},
			download.ExitNeedsUser, "AccessDenied", "*** lacks a permission", 0,
		},
		"403 of the storage":   {hubtest.Fault{Call: hubtest.Storage, Status: 403}, 1, "HubUnavailable", "answered 403", 0},
		"damaged weights":      {hubtest.Fault{File: weightsFile, Corrupt: true}, 1, "ChecksumMismatch", weightsFile, 0},
		"a damaged small file": {hubtest.Fault{File: "config.json", Corrupt: true}, 1, "ChecksumMismatch", "config.json", 0},
	} {
		t.Run(name, func(t *testing.T) {
			withEachClient(t, func(t *testing.T, j job) {
				j.env = []string{"HF_TOKEN=" + token}
				j.hub.Push(model, smallModel("1"))
				j.hub.Fail(c.fault)
				report := j.start().fails(c.exitCode, c.reason, c.words)
				must(t, gangwaytesting.Equal(c.retryAfter, report.RetryAfterSeconds))
			})
		})
	}
}

// The clients repeat these calls themselves for half a minute, and then blame the connection.
func TestALastingRateLimitOnFiles(t *testing.T) {
	gangwaytesting.Variant(t)
	withEachClient(t, func(_ *testing.T, j job) {
		j.constants["RETRY_SECONDS"] = "()"
		commit := j.hub.Push(model, smallModel("1"))
		j.hub.Fail(hubtest.Fault{File: weightsFile, Status: 429})
		j.start().fails(1, "RateLimited", "set HF_TOKEN")
		j.hub.Recover()
		j.start().publishes(commit, smallModel("1"))
		j.wantDownloads("config.json", 1)
	})
}

func TestShortFaultsDoNotFailTheJob(t *testing.T) {
	withEachClient(t, func(_ *testing.T, j job) {
		j.env = []string{"HF_HUB_DOWNLOAD_TIMEOUT=2"}
		commit := j.hub.Push(model, largeModel())
		j.hub.Fail(hubtest.Fault{Call: hubtest.Tree, Status: 502, Times: 2})
		j.hub.Fail(hubtest.Fault{File: "config.json", Status: 429, Times: 1})
		j.hub.Fail(hubtest.Fault{Call: hubtest.Storage, Cut: true, Times: 1})
		j.hub.Fail(hubtest.Fault{Call: hubtest.Storage, Hang: true, Times: 1})
		j.start().publishes(commit, largeModel())
		// The rest came as a range.
		j.wantDownloads(weightsFile, 1)
	})
}

func TestAShortRetryAfterIsAwaited(t *testing.T) {
	j := newJob(t)
	commit := j.hub.Push(model, smallModel("1"))
	j.hub.Fail(hubtest.Fault{Status: 429, RetryAfter: 3, Times: 1})
	arrivals := make(chan time.Time, 2)
	front := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if strings.Contains(r.URL.Path, "/revision/") {
			arrivals <- time.Now()
		}
		j.hub.ServeHTTP(w, r)
	}))
	defer front.Close()
	j.env = []string{"HF_ENDPOINT=" + front.URL}
	j.start().publishes(commit, smallModel("1"))
	first, second := <-arrivals, <-arrivals
	if waited := second.Sub(first); waited < 3*time.Second {
		t.Errorf("the second call came after %s", waited)
	}
}

func TestAStalledDownloadEnds(t *testing.T) {
	j := newJob(t)
	j.constants["STALL_SECONDS"] = "5"
	j.hub.Push(model, smallModel("1"))
	// The clients have no timeout for this call.
	j.hub.Fail(hubtest.Fault{Call: hubtest.Tree, Hang: true})
	j.start().fails(1, "Stalled", "Nothing arrived for 5 s")
}

func TestAMirrorWithAPasswordAndAPath(t *testing.T) {
	withEachClient(t, func(_ *testing.T, j job) {
		commit := j.hub.Push(model, filesNamed(weightsFile))
		mirror := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if _, got, _ := r.BasicAuth(); got != password {
				w.Header().Set("X-Error-Message", "wrong password "+got)
				w.WriteHeader(http.StatusUnauthorized)
				return
			}
			http.StripPrefix("/hub", j.hub).ServeHTTP(w, r)
		}))
		defer mirror.Close()
		address := "@" + mirror.Listener.Addr().String() + "/hub/\n"

		j.env = []string{"HF_ENDPOINT=http://user:old" + password + address}
		j.start().fails(download.ExitNeedsUser, "AccessDenied", "password in HF_ENDPOINT")
		j.env = []string{"HF_ENDPOINT=http://user:" + url.QueryEscape(password) + address}
		j.start().publishes(commit, filesNamed(weightsFile))
	})
}

func TestAnEndpointThatIsNoHub(t *testing.T) {
	withEachClient(t, func(_ *testing.T, j job) {
		page := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
			_, _ = w.Write([]byte("<html>Please sign in</html>"))
		}))
		defer page.Close()
		j.env = []string{"HF_ENDPOINT=" + page.URL}
		j.start().fails(download.ExitNeedsUser, "InvalidAnswer", "not JSON", "HF_ENDPOINT")
	})
}

func TestARealModelFromHuggingFace(t *testing.T) {
	gangwaytesting.Variant(t)
	withEachClient(t, func(t *testing.T, j job) {
		j.Model, j.constants = "HuggingFaceTB/SmolLM2-135M-Instruct", nil
		// The machine may need its own proxy, certificates or mirror.
		j.env = append([]string{"HF_ENDPOINT="}, os.Environ()...)
		report := j.start().ends(0, "")
		weights := stat(t, j.folder(report.Commit), weightsFile).Size()
		must(t, gangwaytesting.Equal(269_060_552, weights))
		stat(t, j.folder(report.Commit), "tokenizer.json")
		if report.Total > weights+10<<20 {
			t.Errorf("%d bytes are more than one format", report.Total)
		}
	})
}
