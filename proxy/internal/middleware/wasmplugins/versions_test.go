package wasmplugins

import (
	"encoding/json"
	"testing"

	"github.com/go-logr/logr"

	"github.com/gangway-serving/gangway/internal/wasm/settings"
	"github.com/gangway-serving/gangway/internal/wasm/wasmtest"
	"github.com/gangway-serving/gangway/proxy/internal/knownfilters"
	"github.com/gangway-serving/gangway/proxy/routing"
)

func TestAnotherConfigurationDoesNotCompileTheModuleAgain(t *testing.T) {
	module, l := wasmtest.Module(t, "probe"), New(1<<28, logr.Discard(), nil)
	defer l.Close()
	version := func(configuration string) *plugin {
		config, err := json.Marshal(settings.Plugin{Name: "a", Configuration: configuration, OnRequest: true, MaxMemory: 16 << 20})
		if err != nil {
			t.Fatal(err)
		}
		f := &routing.Filter{Name: knownfilters.Wasm, Policy: "a", Config: config, Secret: module}
		return l.update(&routing.Table{Filters: map[string]*routing.Filter{"a": f}})["a"]
	}
	first, _, last := version("first"), version("second"), version("third")
	<-last.loading.Done()
	if last == first || last.compiled == nil {
		t.Fatalf("no new version was loaded: %v", last.err)
	}
	if last.compiled != first.compiled {
		t.Error("the same module was compiled again")
	}
}
