version: "2"

run:
  # Continuous integration has two cores.
  concurrency: 2
  # A second run waits for the first.
  allow-serial-runners: true

linters:
  default: none
  enable:
    - copyloopvar
    - depguard
    - errcheck
    - errorlint
    - forbidigo
    - gocritic
    - gocyclo
    - govet
    - ineffassign
    - misspell
    - revive
    - staticcheck
    - unconvert
    - unparam
    - unused
    - usestdlibvars
  settings:
    # The rules for imports, by top-level directory; see docs/architecture.md. A new package follows the rules of its directory.
    # A directory without side effects lists what it may import. Its tests may import more.
    depguard:
      rules:
        api:
          list-mode: strict
          files: ["${base-path}/api/**", "!$test"]
          allow:
            - $gostd
            - github.com/gangway-serving/gangway/api/
            - k8s.io/api/
            - k8s.io/apiextensions-apiserver/pkg/apis/
            - k8s.io/apimachinery/
            - sigs.k8s.io/controller-runtime/pkg/scheme
            - sigs.k8s.io/gateway-api/apis/
        internal:
          files: ["${base-path}/internal/**", "!${base-path}/internal/testing/**", "!$test"]
          deny:
            - {pkg: github.com/gangway-serving/gangway/plan, desc: internal must not import the directories that import it}
            - {pkg: github.com/gangway-serving/gangway/webhooks, desc: internal must not import the directories that import it}
            - {pkg: github.com/gangway-serving/gangway/controllers, desc: internal must not import the directories that import it}
            - {pkg: github.com/gangway-serving/gangway/certs, desc: internal must not import the directories that import it}
            - {pkg: github.com/gangway-serving/gangway/gateway, desc: internal must not import the directories that import it}
            - {pkg: github.com/gangway-serving/gangway/proxy, desc: internal must not import the directories that import it}
            - {pkg: github.com/gangway-serving/gangway/cmd, desc: internal must not import the directories that import it}
        # These decide with values alone. plan/purity_test.go also checks what the planner's imports import.
        pure:
          list-mode: strict
          files:
            - "${base-path}/plan/**"
            - "${base-path}/internal/gang/**"
            - "${base-path}/webhooks/validating/**"
            - "${base-path}/webhooks/mutating/**"
            - "!${base-path}/plan/forecast/forecasttest/**"
            - "!$test"
          allow:
            - $gostd
            - github.com/distribution/reference
            - github.com/gangway-serving/gangway/api/
            - github.com/gangway-serving/gangway/internal/
            - github.com/gangway-serving/gangway/plan
            - github.com/gangway-serving/gangway/webhooks/internal/firstpod
            - github.com/gangway-serving/gangway/webhooks/internal/maxsequences
            - golang.org/x/net/http/httpguts
            - gomodules.xyz/jsonpatch/v2
            - k8s.io/api/
            - k8s.io/apimachinery/
            - k8s.io/component-helpers/
            - k8s.io/utils/
            - sigs.k8s.io/gateway-api/apis/
            - sigs.k8s.io/yaml
            - volcano.sh/apis/pkg/apis/
        # So do these, or they run in data planes, which handle the requests of strangers.
        no-client:
          files:
            - "${base-path}/plan/**"
            - "${base-path}/proxy/**"
            - "${base-path}/internal/{egress,gang,inference,wasm,wire}/**"
            - "${base-path}/gateway/{discovery,features,ir,store,translate,xds}/**"
            - "${base-path}/gateway/internal/modelbackends/**"
            - "${base-path}/webhooks/{mutating,validating}/**"
            - "!$test"
          deny:
            - {pkg: k8s.io/client-go, desc: no client of the Kubernetes API here}
            - {pkg: sigs.k8s.io/controller-runtime, desc: no client of the Kubernetes API here}
            - {pkg: github.com/gangway-serving/gangway/internal/kube, desc: no client of the Kubernetes API here}
            - {pkg: github.com/gangway-serving/gangway/internal/pki, desc: no client of the Kubernetes API here}
            - {pkg: github.com/gangway-serving/gangway/internal/command, desc: no client of the Kubernetes API here}
        webhooks:
          files: ["${base-path}/webhooks/**"]
          deny:
            - {pkg: github.com/gangway-serving/gangway/controllers, desc: admission and control meet only in plan}
            - {pkg: github.com/gangway-serving/gangway/cmd, desc: imports point one way}
        controllers:
          files: ["${base-path}/controllers/**"]
          deny:
            - {pkg: github.com/gangway-serving/gangway/webhooks, desc: admission and control meet only in plan}
            - {pkg: github.com/gangway-serving/gangway/certs, desc: certificates concern admission only}
            - {pkg: github.com/gangway-serving/gangway/cmd, desc: imports point one way}
        gather:
          files: ["${base-path}/controllers/gather/**", "!$test"]
          deny:
            - {pkg: github.com/gangway-serving/gangway/controllers/apply, desc: gather only reads}
        certs:
          files: ["${base-path}/certs/**"]
          deny:
            - {pkg: github.com/gangway-serving/gangway/plan, desc: certificates do not depend on workloads}
            - {pkg: github.com/gangway-serving/gangway/webhooks, desc: certificates do not depend on workloads}
            - {pkg: github.com/gangway-serving/gangway/controllers, desc: certificates do not depend on workloads}
        gateway:
          # gateway/life has only the test that joins all programs.
          files: ["${base-path}/gateway/**", "${base-path}/proxy/**", "!${base-path}/gateway/life/*_test.go"]
          deny:
            - {pkg: github.com/gangway-serving/gangway/controllers, desc: the Gateway and the manager are independent}
            - {pkg: github.com/gangway-serving/gangway/webhooks, desc: the Gateway and the manager are independent}
            - {pkg: github.com/gangway-serving/gangway/certs, desc: the Gateway and the manager are independent}
            - {pkg: github.com/gangway-serving/gangway/cmd, desc: imports point one way}
        # Values flow one way through the control plane: source, translate, store, discovery.
        gateway-source:
          files: ["${base-path}/gateway/source/**"]
          deny:
            - {pkg: github.com/gangway-serving/gangway/gateway/discovery, desc: the Store is between the source and the data planes}
        # A step of the translator imports only earlier ones. Each rule lists those that come before its step.
        translate-objectindex:
          files: ["${base-path}/gateway/translate/internal/{memo,report}/**"]
          deny: [{pkg: github.com/gangway-serving/gangway/gateway/translate/internal/objectindex, desc: it is a later step}]
        translate-listeners:
          files: ["${base-path}/gateway/translate/internal/{memo,report,objectindex,certificates,sessions}/**"]
          deny: [{pkg: github.com/gangway-serving/gangway/gateway/translate/internal/listeners, desc: it is a later step}]
        translate-backends:
          files: ["${base-path}/gateway/translate/internal/{memo,report,objectindex,certificates,sessions,listeners}/**"]
          deny: [{pkg: github.com/gangway-serving/gangway/gateway/translate/internal/backends, desc: it is a later step}]
        translate-backendservers:
          files: ["${base-path}/gateway/translate/internal/{memo,report,objectindex,certificates,sessions,listeners,backends}/**"]
          deny: [{pkg: github.com/gangway-serving/gangway/gateway/translate/internal/backendservers, desc: it is a later step}]
        translate-routes:
          files: ["${base-path}/gateway/translate/internal/{memo,report,objectindex,certificates,sessions,listeners,backends,backendservers}/**"]
          deny: [{pkg: github.com/gangway-serving/gangway/gateway/translate/internal/routes, desc: it is a later step}]
        translate-attachment:
          files: ["${base-path}/gateway/translate/internal/{memo,report,objectindex,certificates,sessions,listeners,backends,backendservers,routes}/**"]
          deny: [{pkg: github.com/gangway-serving/gangway/gateway/translate/internal/attachment, desc: it is a later step}]
        translate-policy:
          files: ["${base-path}/gateway/translate/internal/{memo,report,objectindex,certificates,sessions,listeners,backends,backendservers,routes,attachment}/**"]
          deny: [{pkg: github.com/gangway-serving/gangway/gateway/translate/internal/policy, desc: it is a later step}]
        translate-targets:
          files: ["${base-path}/gateway/translate/internal/policy/*.go", "${base-path}/gateway/translate/internal/policy/kinds/**"]
          deny: [{pkg: github.com/gangway-serving/gangway/gateway/translate/internal/policy/targets, desc: it is a later step}]
        translate-crosscheck:
          files: ["${base-path}/gateway/translate/internal/{memo,report,objectindex,certificates,sessions,listeners,backends,backendservers,routes,attachment,policy}/**"]
          deny: [{pkg: github.com/gangway-serving/gangway/gateway/translate/internal/crosscheck, desc: it is a later step}]
        translate-aliaspolicycheck:
          files: ["${base-path}/gateway/translate/internal/{memo,report,objectindex,certificates,sessions,listeners,backends,backendservers,routes,attachment,policy}/**"]
          deny: [{pkg: github.com/gangway-serving/gangway/gateway/translate/internal/aliaspolicycheck, desc: it is a later step}]
        translate-hosts:
          files: ["${base-path}/gateway/translate/internal/{memo,report,objectindex,certificates,sessions,listeners,backends,backendservers,routes,attachment,policy}/**"]
          deny: [{pkg: github.com/gangway-serving/gangway/gateway/translate/internal/hosts, desc: it is a later step}]
        translate-assembly:
          files: ["${base-path}/gateway/translate/internal/{memo,report,objectindex,certificates,sessions,listeners,backends,backendservers,routes,attachment,policy,hosts}/**"]
          deny: [{pkg: github.com/gangway-serving/gangway/gateway/translate/internal/assembly, desc: it is a later step}]
        translate-kinds:
          files: ["${base-path}/gateway/translate/internal/**"]
          deny: [{pkg: github.com/gangway-serving/gangway/gateway/translate/internal/policy/kinds/, desc: only translate.go names a kind of policy}]
        gateway-status:
          files: ["${base-path}/gateway/status/**", "!$test"]
          deny:
            - {pkg: github.com/gangway-serving/gangway/gateway/source, desc: status is made of translations and reports}
            - {pkg: github.com/gangway-serving/gangway/gateway/store, desc: status is made of translations and reports}
        gateway-autoscaler:
          files: ["${base-path}/gateway/{autoscaler,internal/scaling}/**", "!$test"]
          deny:
            - {pkg: github.com/gangway-serving/gangway/gateway/source, desc: the autoscaler knows routes only by their load}
            - {pkg: github.com/gangway-serving/gangway/gateway/translate, desc: the autoscaler knows routes only by their load}
            - {pkg: github.com/gangway-serving/gangway/gateway/store, desc: the autoscaler knows routes only by their load}
        gateway-data-planes:
          files: ["${base-path}/gateway/{identity,infra,nodes}/**", "!$test"]
          deny:
            - {pkg: github.com/gangway-serving/gangway/gateway/source, desc: these do not depend on routes}
            - {pkg: github.com/gangway-serving/gangway/gateway/translate, desc: these do not depend on routes}
            - {pkg: github.com/gangway-serving/gangway/gateway/store, desc: these do not depend on routes}
        proxy:
          files: ["${base-path}/proxy/**", "!$test"]
          list-mode: lax
          allow: [github.com/gangway-serving/gangway/gateway/xds]
          deny:
            - {pkg: k8s.io/, desc: data planes know only xDS}
            - {pkg: github.com/gangway-serving/gangway/gateway, desc: data planes know only xDS}
            - {pkg: github.com/gangway-serving/gangway/plan, desc: data planes know only xDS}
        proxy-middleware:
          files: ["${base-path}/proxy/internal/middleware/**", "!$test"]
          deny:
            - {pkg: github.com/gangway-serving/gangway/proxy/internal/middleware/, desc: middleware packages share data only through the request}
        # The folders of proxy/internal are ordered from top to bottom, and only the folders above a folder may import it. A new folder
        # is at the bottom until it is listed here.
        proxy-folder-simulation:
          files: ["${base-path}/proxy/internal/**", "!${base-path}/proxy/internal/simulation/**", "!$test"]
          deny: [{pkg: github.com/gangway-serving/gangway/proxy/internal/simulation, desc: import only lower folders; see docs/architecture.md}]
        proxy-folder-modelrouter:
          files: ["${base-path}/proxy/internal/**", "!${base-path}/proxy/internal/{simulation,modelrouter}/**", "!$test"]
          deny: [{pkg: github.com/gangway-serving/gangway/proxy/internal/modelrouter, desc: import only lower folders; see docs/architecture.md}]
        proxy-folder-middleware:
          files: ["${base-path}/proxy/internal/**", "!${base-path}/proxy/internal/{simulation,modelrouter,middleware}/**", "!$test"]
          deny: [{pkg: github.com/gangway-serving/gangway/proxy/internal/middleware, desc: import only lower folders; see docs/architecture.md}]
        proxy-folder-modelcatalog:
          files: ["${base-path}/proxy/internal/**", "!${base-path}/proxy/internal/{simulation,modelrouter,middleware,modelcatalog}/**", "!$test"]
          deny: [{pkg: github.com/gangway-serving/gangway/proxy/internal/modelcatalog, desc: import only lower folders; see docs/architecture.md}]
        proxy-folder-modelchoice:
          files: ["${base-path}/proxy/internal/**", "!${base-path}/proxy/internal/{simulation,modelrouter,middleware,modelcatalog,modelchoice}/**", "!$test"]
          deny: [{pkg: github.com/gangway-serving/gangway/proxy/internal/modelchoice, desc: import only lower folders; see docs/architecture.md}]
        proxy-folder-request:
          files: ["${base-path}/proxy/internal/**", "!${base-path}/proxy/internal/{simulation,modelrouter,middleware,modelcatalog,modelchoice,request}/**", "!$test"]
          # A plain prefix would also match requestquarantine.
          deny:
            - {pkg: github.com/gangway-serving/gangway/proxy/internal/request$, desc: import only lower folders; see docs/architecture.md}
            - {pkg: github.com/gangway-serving/gangway/proxy/internal/request/, desc: import only lower folders; see docs/architecture.md}
        proxy-folder-upstream:
          files: ["${base-path}/proxy/internal/**", "!${base-path}/proxy/internal/{simulation,modelrouter,middleware,modelcatalog,modelchoice,request,upstream}/**", "!$test"]
          deny: [{pkg: github.com/gangway-serving/gangway/proxy/internal/upstream, desc: import only lower folders; see docs/architecture.md}]
        proxy-folder-providers:
          files: ["${base-path}/proxy/internal/**", "!${base-path}/proxy/internal/{simulation,modelrouter,middleware,modelcatalog,modelchoice,request,upstream,providers}/**", "!$test"]
          deny: [{pkg: github.com/gangway-serving/gangway/proxy/internal/providers, desc: import only lower folders; see docs/architecture.md}]
        proxy-folder-waiting:
          files: ["${base-path}/proxy/internal/**", "!${base-path}/proxy/internal/{simulation,modelrouter,middleware,modelcatalog,modelchoice,request,upstream,providers,waiting}/**", "!$test"]
          deny: [{pkg: github.com/gangway-serving/gangway/proxy/internal/waiting, desc: import only lower folders; see docs/architecture.md}]
        proxy-folder-balancer:
          files: ["${base-path}/proxy/internal/**", "!${base-path}/proxy/internal/{simulation,modelrouter,middleware,modelcatalog,modelchoice,request,upstream,providers,waiting,balancer}/**", "!$test"]
          deny: [{pkg: github.com/gangway-serving/gangway/proxy/internal/balancer, desc: import only lower folders; see docs/architecture.md}]
        proxy-folder-health:
          files: ["${base-path}/proxy/internal/**", "!${base-path}/proxy/internal/{simulation,modelrouter,middleware,modelcatalog,modelchoice,request,upstream,providers,waiting,balancer,health}/**", "!$test"]
          deny: [{pkg: github.com/gangway-serving/gangway/proxy/internal/health, desc: import only lower folders; see docs/architecture.md}]
        proxy-folder-load:
          files: ["${base-path}/proxy/internal/**", "!${base-path}/proxy/internal/{simulation,modelrouter,middleware,modelcatalog,modelchoice,request,upstream,providers,waiting,balancer,health,load}/**", "!$test"]
          deny: [{pkg: github.com/gangway-serving/gangway/proxy/internal/load, desc: import only lower folders; see docs/architecture.md}]
        proxy-folder-prefix:
          files: ["${base-path}/proxy/internal/**", "!${base-path}/proxy/internal/{simulation,modelrouter,middleware,modelcatalog,modelchoice,request,upstream,providers,waiting,balancer,health,load,prefix}/**", "!$test"]
          deny: [{pkg: github.com/gangway-serving/gangway/proxy/internal/prefix, desc: import only lower folders; see docs/architecture.md}]
        proxy-folder-telemetry:
          files: ["${base-path}/proxy/internal/**", "!${base-path}/proxy/internal/{simulation,modelrouter,middleware,modelcatalog,modelchoice,request,upstream,providers,waiting,balancer,health,load,prefix,telemetry}/**", "!$test"]
          deny: [{pkg: github.com/gangway-serving/gangway/proxy/internal/telemetry, desc: import only lower folders; see docs/architecture.md}]
        proxy-folder-clients:
          files: ["${base-path}/proxy/internal/**", "!${base-path}/proxy/internal/{simulation,modelrouter,middleware,modelcatalog,modelchoice,request,upstream,providers,waiting,balancer,health,load,prefix,telemetry,clients}/**", "!$test"]
          deny: [{pkg: github.com/gangway-serving/gangway/proxy/internal/clients, desc: import only lower folders; see docs/architecture.md}]
        proxy-folder-engines:
          files: ["${base-path}/proxy/internal/**", "!${base-path}/proxy/internal/{simulation,modelrouter,middleware,modelcatalog,modelchoice,request,upstream,providers,waiting,balancer,health,load,prefix,telemetry,clients,engines}/**", "!$test"]
          deny: [{pkg: github.com/gangway-serving/gangway/proxy/internal/engines, desc: import only lower folders; see docs/architecture.md}]
        proxy-folder-requestquarantine:
          files: ["${base-path}/proxy/internal/**", "!${base-path}/proxy/internal/{simulation,modelrouter,middleware,modelcatalog,modelchoice,request,upstream,providers,waiting,balancer,health,load,prefix,telemetry,clients,engines,requestquarantine}/**", "!$test"]
          deny: [{pkg: github.com/gangway-serving/gangway/proxy/internal/requestquarantine, desc: import only lower folders; see docs/architecture.md}]
        proxy-folder-transport:
          files: ["${base-path}/proxy/internal/**", "!${base-path}/proxy/internal/{simulation,modelrouter,middleware,modelcatalog,modelchoice,request,upstream,providers,waiting,balancer,health,load,prefix,telemetry,clients,engines,requestquarantine,transport}/**", "!$test"]
          deny: [{pkg: github.com/gangway-serving/gangway/proxy/internal/transport, desc: import only lower folders; see docs/architecture.md}]
        proxy-folder-testhooks:
          files: ["${base-path}/proxy/internal/**", "!${base-path}/proxy/internal/{simulation,modelrouter,middleware,modelcatalog,modelchoice,request,upstream,providers,waiting,balancer,health,load,prefix,telemetry,clients,engines,requestquarantine,transport,testhooks}/**", "!$test"]
          deny: [{pkg: github.com/gangway-serving/gangway/proxy/internal/testhooks, desc: import only lower folders; see docs/architecture.md}]
        proxy-bottom-folders:
          files: ["${base-path}/proxy/internal/{affinity,knownfilters,random,xdsname}/**", "!$test"]
          deny: [{pkg: github.com/gangway-serving/gangway/proxy/internal/, desc: import only lower folders; see docs/architecture.md}]
        # Volcano's API is only in its adapter.
        gang-scheduler:
          files:
            - $all
            - "!$test"
            - "!${base-path}/internal/{gang/volcano,testing}/**"
          deny:
            - {pkg: volcano.sh/, desc: ask internal/gang}
        # The planner and the validation are tested with values.
        no-fake-cluster:
          files: ["$all"]
          deny:
            - pkg: sigs.k8s.io/controller-runtime/pkg/client/fake
              desc: behaviour is tested with a real API server (envtest, e2e)
            - pkg: sigs.k8s.io/controller-runtime/pkg/client/interceptor
              desc: behaviour is tested with a real API server (envtest, e2e)
            - pkg: k8s.io/client-go/kubernetes/fake
              desc: behaviour is tested with a real API server (envtest, e2e)
            - pkg: k8s.io/client-go/dynamic/fake
              desc: behaviour is tested with a real API server (envtest, e2e)
            - pkg: io/ioutil
              desc: use io and os
            - pkg: github.com/pkg/errors
              desc: use errors and fmt
    errorlint:
      errorf-multi: true
    forbidigo:
      analyze-types: true
      forbid:
        - pattern: ^time\.(Now|Since|Until|Sleep|After|AfterFunc|Tick|NewTimer|NewTicker)$
          msg: plan/ must not read the clock; pass the time as a value
        - pattern: ^os\.
          msg: plan/ must not read the environment or files
        - pattern: ^rand\.
          pkg: ^math/rand(/v2)?$
          msg: plan/ must be deterministic
        - pattern: ^fmt\.Print
          msg: plan/ must not print
        - pattern: \.(Is)?RoleRollingUpdate$
          msg: the type of the rollout is tested only in target.StrategyOf
    gocritic:
      enabled-tags: [diagnostic, performance]
      disabled-checks:
        # Kubernetes types are large and usually passed by value.
        - hugeParam
        - rangeValCopy
        - filepathJoin
        # Reports client.IgnoreNotFound(err) as a missing check.
        - uncheckedInlineErr
    gocyclo:
      min-complexity: 15
    govet:
      enable: [nilness, unusedwrite]
    revive:
      rules:
        - name: blank-imports
        - name: context-as-argument
        - name: dot-imports
        - name: error-naming
        - name: error-return
        - name: error-strings
        - name: exported
        - name: increment-decrement
        - name: indent-error-flow
        - name: package-comments
        - name: range
        - name: receiver-naming
        - name: superfluous-else
        - name: time-naming
        - name: unexported-return
        - name: unreachable-code
        - name: var-declaration
    staticcheck:
      checks: [all, -ST1000, -ST1003, -ST1016, -ST1022, -QF1001, -QF1008]
  exclusions:
    generated: strict
    presets: [std-error-handling]
    rules:
      # Comments in a list of constants may have the form "Name: meaning".
      - linters: [revive]
        text: "^exported: comment on exported (const|var) .* should be of the form"
      # The Gateway API has deprecated this field, but users' routes still have it.
      - linters: [staticcheck]
        text: 'RouteRule\)\.SessionPersistence is deprecated'
      # Tests import the builders of objects without a package name.
      - path: _test\.go
        linters: [revive]
        text: "^dot-imports"
      # The planner's tests may use the clock and golden files.
      - path-except: ^plan/
        linters: [forbidigo]
      - path: _test\.go
        linters: [forbidigo, gocyclo, unparam]
      # The limit on complexity and the single test of the rollout type hold in the stages of the planner and their wiring.
      - path-except: ^plan/([^/]+\.go|internal/)
        linters: [gocyclo]
      - path-except: ^plan/([^/]+\.go|internal/)
        text: the type of the rollout
        linters: [forbidigo]

issues:
  max-issues-per-linter: 0
  max-same-issues: 0

formatters:
  enable: [gci, gofumpt]
  settings:
    gci:
      sections: [standard, default, prefix(github.com/gangway-serving/gangway)]
    gofumpt:
      module-path: github.com/gangway-serving/gangway
  exclusions:
    generated: strict
