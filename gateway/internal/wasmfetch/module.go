package wasmfetch

import (
	"bytes"
	"cmp"
	"compress/gzip"
	"context"
	"crypto/sha256"
	"encoding/base64"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"
	"time"

	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gateway/policies"
	"github.com/gangway-serving/gangway/internal/textfile"
	"github.com/gangway-serving/gangway/internal/wasm"
	"github.com/gangway-serving/gangway/internal/wasm/settings"
)

const maxModuleSize = 32 << 20

var errTooLarge = errors.New("the module is larger than 32 MiB; build it without debug information")

func settingsOf(p *gangwayv1alpha1.WasmPlugin) settings.Plugin {
	s := &p.Spec
	has := func(hook gangwayv1alpha1.WasmHook) bool { return len(s.Hooks) == 0 || slices.Contains(s.Hooks, hook) }
	return settings.Plugin{
		Name: p.Namespace + "/" + p.Name, SHA256: s.Wasm.SHA256, RootID: s.RootID, Configuration: s.Config, FailOpen: s.FailOpen,
		MaxMemory:     cmp.Or(s.Sandbox.MaxMemoryBytes, 16<<20),
		MemoryGrows:   s.Sandbox.MaxMemoryBytes == 0,
		MaxTime:       time.Duration(cmp.Or(s.Sandbox.MaxExecutionTimeMs, 10)) * time.Millisecond,
		OnRequest:     has(gangwayv1alpha1.WasmHookOnRequest),
		OnResponse:    has(gangwayv1alpha1.WasmHookOnResponse),
		OnStreamChunk: has(gangwayv1alpha1.WasmHookOnStreamChunk),
	}
}

// load makes one attempt to read and validate a plugin's module. The module argument is nil unless the module is
// already available from an earlier version of the plugin.
func (l *Loader) load(ctx context.Context, r Request, module []byte) *policies.Plugin {
	s := settingsOf(r.WasmPlugin)
	reject := func(reason gatewayv1.PolicyConditionReason, format string, args ...any) *policies.Plugin {
		// Sanitize and truncate the message, because parts of it come from servers and modules, and the API server
		// limits its length.
		return &policies.Plugin{Settings: s, Reason: reason, Message: fmt.Sprintf("%.2000s", strings.ToValidUTF8(fmt.Sprintf(format, args...), "?"))}
	}
	field, read := l.sourceOf(r)
	var file []byte
	if module == nil {
		if r.Spec.Wasm.URL != "" {
			// Keep the download slot until the file has been validated. Otherwise any number of files could be waiting
			// for validation in memory.
			endFetch, err := l.fetches.acquire(ctx, r.Namespace)
			if err != nil {
				return reject(policies.ReasonPending, "%s: %v", field, err)
			}
			defer endFetch()
		}
		var err error
		file, err = read(ctx, r)
		if err != nil {
			return reject(policies.ReasonModuleNotFound, "%s: %v", field, err)
		}
		if sum := fmt.Sprintf("%x", sha256.Sum256(file)); s.SHA256 != "" && !strings.EqualFold(sum, s.SHA256) {
			return reject(policies.ReasonChecksumMismatch, "spec.wasm.sha256 is %s, but the checksum of the file from %s is %s; correct one of them", s.SHA256, field, sum)
		}
	}
	// A small file can contain a large module, so it is decompressed only after the job has acquired the validation
	// slot.
	endCheck, err := l.checks.acquire(ctx, r.Namespace)
	if err != nil {
		return reject(policies.ReasonPending, "%s: %v", field, err)
	}
	defer endCheck()
	if module == nil {
		module, err = decompress(file)
		if err != nil {
			return reject(policies.ReasonInvalidModule, "%s: %v", field, err)
		}
	}
	switch err := wasm.Check(module, s); {
	case errors.Is(err, wasm.ErrMemory):
		return reject(gatewayv1.PolicyReasonInvalid, "spec.sandbox.maxMemoryBytes is %d, but %v; raise it", s.MaxMemory, err)
	case errors.Is(err, wasm.ErrStart):
		return reject(gatewayv1.PolicyReasonInvalid, "With spec.rootID %q and spec.sandbox.maxMemoryBytes %d, %v; correct them or the module", s.RootID, s.MaxMemory, err)
	case errors.Is(err, wasm.ErrConfig):
		return reject(gatewayv1.PolicyReasonInvalid, "spec.config: %v; correct it", err)
	case err != nil:
		return reject(policies.ReasonInvalidModule, "%s: %v; use a .wasm file that was built with an SDK for proxy-wasm 0.2", field, err)
	}
	return &policies.Plugin{Settings: s, Module: module}
}

func (l *Loader) sourceOf(r Request) (field string, read func(context.Context, Request) ([]byte, error)) {
	switch {
	case r.Spec.Wasm.URL != "":
		return "spec.wasm.url", l.fetch
	case r.Spec.Wasm.ConfigMap != nil:
		return "spec.wasm.configMap", readConfigMap
	default:
		return "spec.wasm.inline", func(_ context.Context, r Request) ([]byte, error) { return decode(r.Spec.Wasm.Inline) }
	}
}

func readConfigMap(_ context.Context, r Request) ([]byte, error) {
	c, ref := r.ConfigMap, r.Spec.Wasm.ConfigMap
	if c == nil {
		return nil, fmt.Errorf("ConfigMap %s does not exist in namespace %s; create it with kubectl create configmap --from-file", ref.Name, r.Namespace)
	}
	key, keys := ref.Key, slices.Concat(slices.Sorted(maps.Keys(c.BinaryData)), slices.Sorted(maps.Keys(c.Data)))
	if key == "" && len(keys) == 1 {
		key = keys[0]
	}
	if file, ok := c.BinaryData[key]; ok {
		return file, nil
	}
	text, ok := c.Data[key]
	if !ok {
		return nil, fmt.Errorf("key is %q, and ConfigMap %s has the keys %q; use one of them", key, c.Name, keys)
	}
	if file, err := decode(text); err == nil {
		return file, nil
	}
	return []byte(text), nil // kubectl stores a file in Data rather than BinaryData if it happens to be valid UTF-8.
}

// decode decodes base64 with or without padding. It ignores white space, which YAML puts where it folds long lines.
func decode(text string) ([]byte, error) {
	text = strings.Join(strings.Fields(textfile.Value([]byte(text))), "")
	file, err := base64.RawStdEncoding.DecodeString(strings.TrimRight(text, "="))
	if err != nil {
		return nil, fmt.Errorf("%w; use the output of base64 for the file", err)
	}
	return file, nil
}

func decompress(file []byte) ([]byte, error) {
	if !bytes.HasPrefix(file, []byte{0x1f, 0x8b}) {
		return file, nil
	}
	r, err := gzip.NewReader(bytes.NewReader(file))
	if err == nil {
		file, err = readLimited(r)
	}
	if err != nil && !errors.Is(err, errTooLarge) {
		return nil, fmt.Errorf("the gzip file is corrupt (%w); compress the module again", err)
	}
	return file, err
}

func readLimited(r io.Reader) ([]byte, error) {
	file, err := io.ReadAll(io.LimitReader(r, maxModuleSize+1))
	if len(file) > maxModuleSize {
		return nil, errTooLarge
	}
	return file, err
}
