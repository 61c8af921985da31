package wasmplugins

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"sync/atomic"

	"github.com/gangway-serving/gangway/internal/wasm"
	"github.com/gangway-serving/gangway/internal/wasm/settings"
	"github.com/gangway-serving/gangway/proxy/internal/knownfilters"
	"github.com/gangway-serving/gangway/proxy/routing"
)

var errNoModule = errors.New("the control plane has not sent the module")

// plugin is one version of a WasmPlugin. It is compiled in the background, so that other configuration changes do not
// wait for it.
type plugin struct {
	settings.Plugin
	source   *routing.Filter
	failures atomic.Uint64
	// previous is the earlier version, if any, which serves requests until this version is loaded.
	previous atomic.Pointer[plugin]

	// loading is canceled once the fields below have been set.
	loading  context.Context
	compiled *wasm.Module
	module   *wasm.Plugin
	err      error
}

// update loads new and changed plugins, retires removed plugins, and returns all current plugins by policy name.
func (mw *Middleware) update(t *routing.Table) map[string]*plugin {
	last, next := *mw.current.Load(), map[string]*plugin{}
	for _, f := range t.Filters {
		if f.Name != knownfilters.Wasm {
			continue
		}
		p := last[f.Policy]
		if p == nil || !p.implements(f) {
			p = mw.load(f, p)
		}
		if len(f.Secret) > 0 {
			p.source = f
		}
		next[f.Policy] = p
	}
	mw.current.Store(&next)
	for name, p := range last {
		if next[name] == nil {
			p.retire()
		}
	}
	return next
}

// load starts loading a new version of a plugin in the background, and returns it. last is the version that it
// replaces, or nil.
func (mw *Middleware) load(f *routing.Filter, last *plugin) *plugin {
	loading, done := context.WithCancel(context.Background())
	p := &plugin{source: f, loading: loading}
	p.previous.Store(last)
	p.err = json.Unmarshal(f.Config, &p.Plugin)
	if p.err == nil && len(f.Secret) == 0 {
		p.err = errNoModule
	}
	sameModule := last != nil && bytes.Equal(last.source.Secret, f.Secret)
	go func() {
		if sameModule {
			<-last.loading.Done()
			p.compiled = last.compiled
		}
		if p.err == nil && p.compiled == nil {
			p.compiled, p.err = wasm.Compile(f.Secret)
		}
		if p.err == nil {
			p.module, p.err = p.compiled.Start(p.Plugin, mw.memory, mw.log)
		}
		if p.err != nil {
			mw.log.Error(p.err, "Cannot load a plugin", "plugin", p.Name)
		}
		done()
		p.previous.Store(nil)
		last.retire()
	}()
	return p
}

func (p *plugin) loaded() bool { return p.loading.Err() != nil }

// inForce returns the plugin version that should handle requests. That is p if it is loaded. Otherwise, it is the
// newest loaded predecessor, provided that this predecessor can serve requests. If there is no such version, inForce
// returns p, and requests must wait for p to load.
func (p *plugin) inForce() *plugin {
	if previous := p.previous.Load(); previous != nil && !p.loaded() {
		if v := previous.inForce(); v.loaded() && (v.err == nil || v.FailOpen) {
			return v
		}
	}
	return p
}

// implements reports whether p has the same configuration and Wasm module as the filter. A filter without a module
// matches any module, because a restarted control plane may be unable to fetch it.
func (p *plugin) implements(f *routing.Filter) bool {
	return p.source == f || bytes.Equal(p.source.Config, f.Config) && (len(f.Secret) == 0 || bytes.Equal(p.source.Secret, f.Secret))
}

// failed counts a plugin failure, and returns the error for the request. It returns nil if the plugin fails open, so
// that the request continues.
func (p *plugin) failed(err error) error {
	p.failures.Add(1)
	if p.FailOpen {
		return nil
	}
	return fmt.Errorf("%w: WasmPlugin %s: %w", errPlugin, p.Name, err)
}

// retire shuts down this version's instances, as soon as it has finished loading. p can be nil.
func (p *plugin) retire() {
	if p == nil {
		return
	}
	context.AfterFunc(p.loading, func() {
		if p.module != nil {
			p.module.Retire()
		}
	})
}
