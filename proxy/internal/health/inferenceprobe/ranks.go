package inferenceprobe

import (
	"cmp"
	"context"
	"fmt"
	"net/http"
	"sync/atomic"

	"github.com/gangway-serving/gangway/internal/inference/loadmetrics"
	"github.com/gangway-serving/gangway/internal/pythonjson"
)

// One data-parallel rank can freeze while the other ranks behind its port work. So a rank's check selects that rank in
// the request, and reads only that rank's counters.

// Rank identifies one of several data-parallel ranks behind a port.
type Rank struct {
	// Engine is the kind of engine, as in balancing.PortRanks.Engine.
	Engine string
	// Local is the number that selects the rank in a request, and Global is the rank's number in the engine's counters.
	Local, Global int
}

// ownMetrics returns the vLLM metrics that belong to this rank. It returns all metrics if r is nil, or if they do not
// list the rank separately.
func (r *Rank) ownMetrics(all []byte) []byte {
	if r == nil {
		return all
	}
	if own := loadmetrics.VLLM.ByRank(all)[r.Global]; own != nil {
		return own
	}
	return all
}

// sglangRankCheck is the format of a one-token request to a single SGLang rank. Its bootstrap_host is the fake host
// with which SGLang's own health checks tell a prefill or decode server not to wait for a partner.
const sglangRankCheck = `{"input_ids":[0],"sampling_params":{"max_new_tokens":1,"temperature":0},"log_metrics":false,` +
	`"routed_dp_rank":%[1]d,"bootstrap_host":"2.2.2.2","bootstrap_room":%[1]d}`

// askSGLangRank requests a token from one SGLang rank. It replaces /health_generate, which passes if any rank has
// output. canTell is false for a model that does not generate text. It is also false for an SGLang version without
// counters, where a rank that is merely full would appear frozen.
func (c *Check) askSGLangRank(ctx context.Context) (v ResultWithStatus, canTell bool) {
	counters, err := c.sglangCounters(ctx)
	if err != nil {
		return ResultWithStatus{Result: Unavailable}, true
	}
	if counters == "" {
		return ResultWithStatus{}, false
	}
	v = c.classify(c.exchange(ctx, "/generate", fmt.Appendf(nil, sglangRankCheck, c.Rank.Local)))
	return v, v.Result != Refused
}

// sglangCounters returns a string that changes while the SGLang engine, or the checked rank, works. It returns "" if
// the engine does not report counters.
func (c *Check) sglangCounters(ctx context.Context) (string, error) {
	_, loads, err := c.exchange(ctx, loadmetrics.SGLang.Path, nil)
	if c.Rank != nil {
		loads = loadmetrics.SGLang.ByRank(loads)[c.Rank.Global]
	}
	r := loadmetrics.SGLang.Read(loads)
	if !r.CountsOutput {
		return "", err
	}
	return fmt.Sprint(r.Input, r.Output, r.Cache), err
}

// IgnoresRanks reports whether an engine with the given number of ranks serves a request for a rank that does not
// exist. An engine that honors the rank rejects that request without doing any work. model can be empty.
func IgnoresRanks(ctx context.Context, server Server, model string, ranks int) bool {
	c := &Check{Server: server, Rank: &Rank{Local: ranks}, Proven: new(atomic.Bool)}
	_, models, _ := c.exchange(ctx, "/v1/models", nil) // If this request for the model list fails, the next request fails too.
	model = cmp.Or(model, pythonjson.Get(models, "data.0.id").Str)
	for index := range forms {
		if v := c.tryForm(ctx, index, model); v.Status != http.StatusNotFound {
			return v.Result == Working
		}
	}
	return false
}
