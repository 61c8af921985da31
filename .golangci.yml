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
    # The rules for imports, see docs/architecture.md. Packages without side effects
    # list everything that they may import.
    depguard:
      rules:
        api:
          list-mode: strict
          files: ["**/api/**/*.go", "!$test"]
          allow:
            - $gostd
            - k8s.io/api/
            - k8s.io/apiextensions-apiserver/pkg/apis/
            - k8s.io/apimachinery/
            - sigs.k8s.io/controller-runtime/pkg/scheme
            - sigs.k8s.io/gateway-api/apis/
        # Both the webhooks and the controllers import these two packages.
        plan-names:
          list-mode: strict
          files: ["**/plan/names/*.go", "!$test"]
          allow: &pure
            - $gostd
            - github.com/gangway-serving/gangway/api/
            - k8s.io/api/
            - k8s.io/apimachinery/
            - k8s.io/component-helpers/
            - k8s.io/utils/
            - sigs.k8s.io/gateway-api/apis/
            - sigs.k8s.io/yaml
            - volcano.sh/apis/pkg/apis/
        plan-action:
          list-mode: strict
          files: ["**/plan/action/*.go", "!$test"]
          allow: *pure
        plan-revision:
          list-mode: strict
          files: ["**/plan/revision/*.go", "!$test"]
          allow:
            - $gostd
            - github.com/gangway-serving/gangway/api/
            - github.com/gangway-serving/gangway/internal/spec/plugins
            - github.com/gangway-serving/gangway/plan/internal/poddefaults
            - github.com/gangway-serving/gangway/plan/names
            - k8s.io/api/
            - k8s.io/apimachinery/
            - k8s.io/utils/
        plan-state:
          list-mode: strict
          files: ["**/plan/state/*.go", "!$test"]
          allow:
            - $gostd
            - github.com/gangway-serving/gangway/api/
            - github.com/gangway-serving/gangway/internal/scheduler$
            - github.com/gangway-serving/gangway/plan/names
            - github.com/gangway-serving/gangway/plan/revision
            - github.com/gangway-serving/gangway/plan/route
            - k8s.io/api/
            - k8s.io/apimachinery/
            - k8s.io/component-helpers/
            - k8s.io/utils/
            - sigs.k8s.io/gateway-api/apis/
            - volcano.sh/apis/pkg/apis/
        # The planner does not access a cluster.
        plan:
          list-mode: strict
          files:
            - "**/internal/scheduler/*.go"
            - "**/internal/scheduler/volcano/*.go"
            - "**/plan/*.go"
            - "**/plan/children/*.go"
            - "**/plan/explain/*.go"
            - "**/plan/forecast/*.go"
            - "**/plan/gang/*.go"
            - "**/plan/internal/**/*.go"
            - "**/plan/recovery/*.go"
            - "**/plan/rolescaling/*.go"
            - "**/plan/rollout/*.go"
            - "**/plan/route/*.go"
            - "**/plan/scale/*.go"
            - "**/plan/status/*.go"
            - "**/plan/vllm/*.go"
            - "!$test"
          allow:
            - $gostd
            - github.com/gangway-serving/gangway/api/
            - github.com/gangway-serving/gangway/internal/scheduler
            - github.com/gangway-serving/gangway/internal/spec/coordination
            - github.com/gangway-serving/gangway/internal/exitlog
            - github.com/gangway-serving/gangway/internal/spec/plugins
            - github.com/gangway-serving/gangway/internal/wire/reach
            - github.com/gangway-serving/gangway/internal/spec/vllmshutdown
            - github.com/gangway-serving/gangway/internal/spec/vllmspec
            - github.com/gangway-serving/gangway/plan
            - k8s.io/api/
            - k8s.io/apimachinery/
            - k8s.io/component-helpers/
            - k8s.io/utils/
            - sigs.k8s.io/gateway-api/apis/
            - sigs.k8s.io/yaml
            - volcano.sh/apis/pkg/apis/
        admission-rules:
          list-mode: strict
          files: ["**/webhooks/validating/*.go", "**/webhooks/mutating/*.go", "!$test"]
          allow:
            - $gostd
            - github.com/distribution/reference
            - github.com/gangway-serving/gangway/api/
            - github.com/gangway-serving/gangway/internal/spec/coordination
            - github.com/gangway-serving/gangway/internal/injection
            - github.com/gangway-serving/gangway/internal/spec/memory
            - github.com/gangway-serving/gangway/internal/nearest
            - github.com/gangway-serving/gangway/internal/spec/plugins
            - github.com/gangway-serving/gangway/internal/wire/reach
            - github.com/gangway-serving/gangway/internal/scheduler$
            - github.com/gangway-serving/gangway/internal/spec/vllmshutdown
            - github.com/gangway-serving/gangway/internal/spec/vllmspec
            - github.com/gangway-serving/gangway/plan/children
            - github.com/gangway-serving/gangway/plan/names
            - github.com/gangway-serving/gangway/plan/revision
            - github.com/gangway-serving/gangway/plan/route
            - github.com/gangway-serving/gangway/webhooks/internal/evictionstrategy
            - gomodules.xyz/jsonpatch/v2
            - k8s.io/api/
            - k8s.io/apimachinery/
            - k8s.io/utils/
            - sigs.k8s.io/gateway-api/apis/
            - volcano.sh/apis/pkg/apis/
        webhooks:
          files: ["**/webhooks/**/*.go"]
          deny:
            - pkg: github.com/gangway-serving/gangway/controllers
              desc: admission and control meet only in api and plan/names
            - pkg: github.com/gangway-serving/gangway/cmd
              desc: imports point one way, see docs/architecture.md
        controllers:
          files: ["**/controllers/**/*.go"]
          deny:
            - pkg: github.com/gangway-serving/gangway/webhooks
              desc: admission and control meet only in api and plan/names
            - pkg: github.com/gangway-serving/gangway/certs
              desc: certificates concern admission only
            - pkg: github.com/gangway-serving/gangway/cmd
              desc: imports point one way, see docs/architecture.md
        gather:
          files: ["**/controllers/gather/*.go", "!$test"]
          deny:
            - pkg: github.com/gangway-serving/gangway/controllers/apply
              desc: gather only reads
        certs:
          files: ["**/certs/**/*.go"]
          deny:
            - pkg: github.com/gangway-serving/gangway/controllers
              desc: certificates do not depend on workloads
            - pkg: github.com/gangway-serving/gangway/webhooks
              desc: certificates do not depend on the webhooks
            - pkg: github.com/gangway-serving/gangway/plan
              desc: certificates do not depend on workloads
        # The Gateway's translation does not access a cluster either.
        gateway-ir:
          list-mode: strict
          files: ["**/gateway/ir/*.go", "!$test"]
          allow:
            - $gostd
            - github.com/gangway-serving/gangway/internal/wire/balancing
            - github.com/gangway-serving/gangway/internal/wire/demand
            - k8s.io/apimachinery/
        gateway-features:
          list-mode: strict
          files: ["**/gateway/features/*.go", "!$test"]
          allow:
            - $gostd
            - sigs.k8s.io/gateway-api/pkg/features
        gateway-translate:
          list-mode: strict
          files: ["**/gateway/translate/*.go", "**/gateway/internal/models/*.go", "!$test"]
          allow:
            - $gostd
            - github.com/gangway-serving/gangway/api/
            - github.com/gangway-serving/gangway/gateway/internal/
            - github.com/gangway-serving/gangway/internal/gateway/
            - github.com/gangway-serving/gangway/gateway/ir
            - github.com/gangway-serving/gangway/internal/wire/aiservice
            - github.com/gangway-serving/gangway/internal/egress
            - github.com/gangway-serving/gangway/internal/wire/balancing
            - github.com/gangway-serving/gangway/internal/wire/demand
            - github.com/gangway-serving/gangway/internal/wire/tokenpolicy
            - github.com/gangway-serving/gangway/internal/wasm/settings
            - github.com/gangway-serving/gangway/internal/inference$
            - github.com/gangway-serving/gangway/internal/wire/reach
            - github.com/gangway-serving/gangway/plan/names
            - github.com/gangway-serving/gangway/plan/revision
            - github.com/gangway-serving/gangway/plan/route
            - github.com/gangway-serving/gangway/plan/state
            - k8s.io/api/
            - k8s.io/apimachinery/
            - k8s.io/utils/
            - sigs.k8s.io/gateway-api-inference-extension/api/
            - sigs.k8s.io/gateway-api/apis/
            - sigs.k8s.io/mcs-api/pkg/apis/
        # Data planes handle requests of strangers. They and what they share with the control plane have no client of
        # the Kubernetes API.
        gateway-without-client:
          files: ["**/gateway/xds/**/*.go", "**/gateway/store/*.go", "**/gateway/discovery/*.go", "**/proxy/**/*.go", "!$test"]
          deny:
            - pkg: k8s.io/client-go
              desc: data planes have no client of the Kubernetes API
            - pkg: sigs.k8s.io/controller-runtime
              desc: data planes have no client of the Kubernetes API
        gateway-config:
          list-mode: strict
          files: ["**/gateway/config/*.go", "!$test"]
          allow:
            - $gostd
            - github.com/gangway-serving/gangway/internal/wire/adminapi
            - github.com/gangway-serving/gangway/internal/command
            - k8s.io/apimachinery/
            - k8s.io/client-go/tools/leaderelection
            - sigs.k8s.io/yaml
        gateway-source:
          files: ["**/gateway/source/*.go"]
          deny:
            - pkg: github.com/gangway-serving/gangway/gateway/discovery
              desc: the Store is between the source and the data planes
            - pkg: github.com/gangway-serving/gangway/cmd
              desc: imports point one way, see docs/architecture.md
        proxy:
          files: ["**/proxy/**/*.go", "!$test"]
          deny:
            - pkg: k8s.io/
              desc: data planes know only xDS
            - pkg: github.com/gangway-serving/gangway/gateway/ir
              desc: data planes know only xDS
        gateway-nodes:
          files: ["**/gateway/nodes/*.go", "!$test"]
          deny:
            - pkg: github.com/gangway-serving/gangway/gateway/translate
              desc: the state of data planes does not depend on their configuration
            - pkg: github.com/gangway-serving/gangway/gateway/store
              desc: the state of data planes does not depend on their configuration
        gateway-status:
          files: ["**/gateway/status/*.go", "!$test"]
          deny:
            - pkg: github.com/gangway-serving/gangway/gateway/store
              desc: status is made of translations and of what data planes report
            - pkg: github.com/gangway-serving/gangway/gateway/source
              desc: status is made of translations and of what data planes report
        gateway:
          files: ["**/gateway/**/*.go", "**/proxy/**/*.go"]
          deny:
            - pkg: github.com/gangway-serving/gangway/controllers
              desc: the Gateway and the manager are independent of each other
            - pkg: github.com/gangway-serving/gangway/webhooks
              desc: the Gateway and the manager are independent of each other
        gateway-identity:
          files: ["**/gateway/identity/*.go", "!$test"]
          deny: &writers
            - pkg: github.com/gangway-serving/gangway/gateway/translate
              desc: certificates and data planes do not depend on routes
            - pkg: github.com/gangway-serving/gangway/gateway/source
              desc: certificates and data planes do not depend on routes
            - pkg: github.com/gangway-serving/gangway/certs
              desc: the shared code is in internal/pki
        gateway-infra:
          files: ["**/gateway/infra/*.go", "!$test"]
          deny: *writers
        # Released signatures in plan/gang and plan/state have Volcano's types.
        gang-scheduler:
          files: ["$all", "!$test", "!**/internal/scheduler/volcano/*.go", "!**/plan/gang/*.go", "!**/plan/state/*.go", "!**/internal/testing/**"]
          deny:
            - pkg: volcano.sh/
              desc: ask internal/scheduler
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
