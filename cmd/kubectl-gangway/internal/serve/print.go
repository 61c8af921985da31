package serve

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"net"
	"strconv"
	"strings"
	"time"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/kueueflavors"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/listener"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/manifest"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/model"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/sizing"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/shell"
	"github.com/gangway-serving/gangway/internal/words"
)

// printChoices prints a summary of the main choices. The manifest contains all of them.
func (r *runner) printChoices(c *manifest.Choices) {
	row := func(label, format string, args ...any) {
		fmt.Fprintf(r.Out, "%-9s %s\n", label+":", words.Printable(fmt.Sprintf(format, args...)))
	}
	row("Model", "%s, for %s", c.Title(), c.Model.Task)
	if draft := c.Model.Draft; draft != nil {
		row("Draft", "%s", draft.Model)
	}
	row("Weights", "%s", c.WeightsReason)
	switch l := c.Layout; {
	case c.CPU:
		row("Engine", "%s on the CPU, with %s of memory", c.Image, c.Requests["memory"])
	case l.Nodes > 1:
		row("Engine", "%s on %d nodes, each with %d x %s", c.Image, l.Nodes, c.GPUsOfPod(), sizing.Size(l.Pool.Memory))
	default:
		row("Engine", "%s on %s with %s", c.Image, words.Count(l.GPUs, "GPU"), sizing.Size(l.Pool.Memory))
	}
	if p := c.Layout.Pool; p.UsesDRA() {
		row("Claim", "%s, through the DeviceClass %s", cmp.Or(p.GPU.Product, "any GPU with enough memory"), p.Claim.Class)
	}
	if c.OffloadReason != "" {
		row("Offload", "%s", c.OffloadReason)
	}
	if c.ShareGPUs {
		row("GPUs", "shared: the model is swapped out when it is idle and another model needs the GPUs, and a request swaps it back in")
	}
	if assigned := kueueflavors.Of(c.Hardware.Assigned); len(assigned) > 0 {
		row("Queue", "%s, a LocalQueue of Kueue, with %s", c.QueueName, kueueflavors.Describe(assigned))
	} else if c.QueueName != "" {
		row("Queue", "%s, a LocalQueue of Kueue", c.QueueName)
	}
	if c.Model.Task == model.Chat {
		row("Parsers", "%s for tools, %s for reasoning", c.Tools, c.Reasoning)
	}
	keys := "without API keys"
	if c.Listener.AccessPolicy != nil {
		keys = "with API keys"
	}
	row("Gateway", "%s, listener %s, %s", c.Listener.Gateway.Name, c.Listener.Listener.Name, keys)
}

// forwardedPort is the local port in the suggested kubectl port-forward command.
const forwardedPort = "8080"

// printRequest prints the commands that send an example request to the model from this machine. If the Gateway's
// address is known or forwarded, they work without a DNS record for the model's hostname.
func (r *runner) printRequest(ctx context.Context, c *manifest.Choices, address string) {
	address = strings.Replace(address, "*", "llm", 1)
	fmt.Fprintf(r.Out, "\nThe model %s is served at %s/v1.", c.ServedName, address)
	switch policy := c.Listener.AccessPolicy; {
	case policy == nil:
	case policy.Spec.APIKeys == nil:
		fmt.Fprintf(r.Out, " Set API_KEY to a token issued by %s.", policy.Spec.JWT[0].Issuer)
	default: // Also offer to create a key, because the Secret may contain only hashes.
		fmt.Fprintf(r.Out, " Set API_KEY to a key from the Secret %s/%s, or create one with kubectl gangway key create.", policy.Namespace, policy.Spec.APIKeys.Secret)
	}
	fmt.Fprint(r.Out, " Try it:\n\n")

	g, port := c.Listener.Gateway, strconv.Itoa(int(c.Listener.Listener.Port))
	// The proxy Pods learn of a new server a moment after the model becomes Ready, so curl may have to retry.
	options, target := "--retry 3", addressOf(g, port)
	if len(g.Services) > 0 && !isReachable(ctx, target) {
		fmt.Fprintf(r.Out, "  %s >/dev/null &\n", r.kubectl(g.Namespace, "port-forward", "service/"+g.Services[0].Name, forwardedPort+":"+port))
		options, target = options+" --retry-connrefused", net.JoinHostPort("localhost", forwardedPort)
	}
	if target != "" {
		options += " --connect-to " + shell.Word("::"+target)
	}
	if c.Listener.AccessPolicy != nil {
		options += ` -H "Authorization: Bearer $API_KEY"`
	}
	path, body := exampleRequest(c.Model.Task, c.ServedName)
	fmt.Fprintf(r.Out, "  curl %s %s \\\n    %s\n", shell.Word(address+path), options, body)
}

// addressOf returns the Gateway's first address as host:port, or "" if the Gateway has no address.
func addressOf(g *listener.Gateway, port string) string {
	if len(g.Status.Addresses) == 0 {
		return ""
	}
	return net.JoinHostPort(g.Status.Addresses[0].Value, port)
}

// isReachable reports whether this machine can open a TCP connection to address. If it cannot, as is usual for a
// ClusterIP, the user needs to forward a port.
func isReachable(ctx context.Context, address string) bool {
	if address == "" {
		return false
	}
	connection, err := (&net.Dialer{Timeout: 2 * time.Second}).DialContext(ctx, "tcp", address)
	if err == nil {
		connection.Close()
	}
	return err == nil
}

// exampleRequest returns the URL path of an example request for a task, and the curl arguments that send its body.
func exampleRequest(task model.Task, name string) (path, body string) {
	var bodyFields string
	switch task {
	case model.Transcription:
		return "/v1/audio/transcriptions", "--form-string " + shell.Word("model="+name) + " -F file=@speech.wav"
	case model.Embedding:
		path, bodyFields = "/v1/embeddings", `"input": "What is a gangway?"`
	case model.Reranking:
		path, bodyFields = "/v1/rerank", `"query": "What is a gangway?", "documents": ["A kind of fruit.", "A gangway is a bridge to a ship."]`
	case model.Completion:
		path, bodyFields = "/v1/completions", `"prompt": "A gangway is", "max_tokens": 30`
	case model.Chat:
		path, bodyFields = "/v1/chat/completions", `"messages": [{"role": "user", "content": "Say hello."}]`
	}
	quoted, _ := json.Marshal(name) // Marshaling a string cannot fail.
	return path, "-H 'Content-Type: application/json' \\\n    -d " + shell.Word(fmt.Sprintf(`{"model": %s, %s}`, quoted, bodyFields))
}
