package audit

import (
	"context"
	"errors"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"

	"github.com/tidwall/gjson"

	"github.com/gangway-serving/gangway/e2e/internal/process"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/wire/auditlog"
)

const (
	promptSize   = 2 << 20
	lastQuestion = "What failed?"
	// logLine has escapes and multibyte characters, so that a cut at an arbitrary byte would produce invalid JSON or UTF-8.
	logLine = "<b>\"größer\"</b> C:\\日志 🚢\n"

	shortResponse = `{"choices":[{"message":{"role":"assistant","content":"The disk."},"finish_reason":"stop"}]}`
)

func TestTheCollectorAcceptsTruncatedRecordsOfLargePrompts(t *testing.T) {
	c, model := startCollector(t), startMockModel(t, shortResponse)
	prompts := map[string][]string{
		"one message":   {"Logs:\n" + strings.Repeat(logLine, promptSize/len(logLine)) + lastQuestion},
		"many messages": manyMessages(),
	}
	// Together, the records for each protocol exceed the 4 MiB that the collector accepts in one gRPC message.
	const repeats = 3
	sent := map[string][]string{}
	for _, endpoint := range c.endpoints {
		url := "http://" + startProxy(t, model, endpoint) + "/v1/chat/completions"
		protocol, _, _ := strings.Cut(endpoint, ":")
		for name, texts := range prompts {
			body := chatWith(t, texts)
			for i := range repeats {
				id := fmt.Sprintf("%s-%s-%d", protocol, strings.ReplaceAll(name, " ", "-"), i)
				post(t, url, id, body)
				sent[id] = texts
			}
		}
	}

	records := c.await(t, len(sent))
	for id, texts := range sent {
		t.Run(id, func(t *testing.T) { wantTruncated(t, records[id], texts) })
	}
	wantValidSchemas(t, records)
}

func manyMessages() (texts []string) {
	for size := 0; size < promptSize; size += len(texts[len(texts)-1]) {
		texts = append(texts, fmt.Sprintf("Part %d:\n%s", len(texts), strings.Repeat(logLine, 100)))
	}
	return append(texts, lastQuestion)
}

func chatWith(t *testing.T, texts []string) string {
	var messages []object
	for _, text := range texts {
		messages = append(messages, object{"role": "user", "content": text})
	}
	return string(toJSON(t, object{"model": modelName, "messages": messages}))
}

// wantTruncated expects the response and the newest messages. Only the oldest of those messages may lack its middle.
func wantTruncated(t *testing.T, r record, sent []string) {
	if r[truncatedKey] != "true" {
		t.Errorf("%s is %q", truncatedKey, r[truncatedKey])
	}
	if size, limit := len(r[inputKey]), auditlog.DefaultMaxRecordSize; size < limit*9/10 || size > limit {
		t.Errorf("the recorded prompt has %d bytes, want nearly %d", size, limit)
	}
	wantAttribute(t, r, outputKey, []message{{Role: "assistant", Parts: []part{{Type: "text", Content: "The disk."}}, FinishReason: "stop"}})
	messages := decode[[]message](t, r, inputKey)
	for i, m := range messages {
		got, want := m.Parts[0].Content, sent[len(sent)-len(messages)+i]
		head, tail, isCut := strings.Cut(got, "[…truncated…]")
		keepsBothEnds := isCut && head != "" && tail != "" && strings.HasPrefix(want, head) && strings.HasSuffix(want, tail)
		if got != want && (i > 0 || !keepsBothEnds) {
			t.Fatalf("message %d of %d is %.100q, want %.100q", i, len(messages), got, want)
		}
	}
}

// collector is an OpenTelemetry Collector.
type collector struct {
	endpoints   []string
	httpAddress string
	// file receives the spans if the configuration has the file exporter.
	file   string
	config string
	env    []string
	cmd    *exec.Cmd
}

func startCollector(t *testing.T) *collector { return startCollectorWith(t, "testdata/collector.yaml") }

func startCollectorWith(t *testing.T, config string, env ...string) *collector {
	grpcAddress, httpAddress := gangwaytesting.FreeAddress(t), gangwaytesting.FreeAddress(t)
	c := &collector{
		endpoints: []string{"grpc://" + grpcAddress, "http://" + httpAddress}, httpAddress: httpAddress,
		file: filepath.Join(t.TempDir(), "audit.jsonl"), config: config,
	}
	c.env = slices.Concat(os.Environ(), env, []string{"GRPC_ADDRESS=" + grpcAddress, "HTTP_ADDRESS=" + httpAddress, "AUDIT_FILE=" + c.file})
	c.start(t)
	return c
}

func (c *collector) start(t *testing.T) {
	c.cmd = exec.Command(installed(t, "bin/assets/otelcol", "need-collector"), "--config=file:"+c.config)
	c.cmd.Env = c.env
	process.Start(t, "the collector", c.cmd, c.isListening)
}

func (c *collector) isListening(context.Context) error {
	connection, err := net.Dial("tcp", c.httpAddress) // The receiver opens this port last.
	if err != nil {
		return err
	}
	return connection.Close()
}

// kill gives the collector no chance to send what it holds in memory.
func (c *collector) kill(t *testing.T) {
	t.Helper()
	if err := c.cmd.Process.Kill(); err != nil {
		t.Fatal(err)
	}
	gangwaytesting.Eventually(t, "the collector exits", func(context.Context) error {
		return gangwaytesting.Equal(true, errors.Is(c.cmd.Process.Signal(syscall.Signal(0)), os.ErrProcessDone))
	})
}

// await waits until the file has the records of a number of requests, and returns them by request ID.
func (c *collector) await(t *testing.T, count int) (records map[string]record) {
	t.Helper()
	gangwaytesting.Eventually(t, "the collector writes all records", func(context.Context) error {
		text, err := os.ReadFile(c.file)
		if err != nil {
			return err
		}
		records = map[string]record{}
		for line := range strings.Lines(string(text)) {
			if strings.HasSuffix(line, "\n") { // The collector may still be writing the last line.
				addRecords(records, line)
			}
		}
		return gangwaytesting.Equal(count, len(records))
	})
	return records
}

func addRecords(records map[string]record, export string) {
	for _, span := range gjson.Get(export, "resourceSpans.0.scopeSpans.0.spans").Array() {
		if span.Get("name").Str == "gangway.audit.probe" { // The proxy tests the endpoint with this span.
			continue
		}
		r := record{}
		for _, attribute := range span.Get("attributes").Array() {
			r[attribute.Get("key").Str] = attribute.Get("value.*").String()
		}
		records[r[requestIDKey]] = r
	}
}
