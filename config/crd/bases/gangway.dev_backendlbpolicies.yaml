---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    controller-gen.kubebuilder.io/version: v0.23.0
  labels:
    gateway.networking.k8s.io/policy: Direct
  name: backendlbpolicies.gangway.dev
spec:
  group: gangway.dev
  names:
    categories:
    - gateway-api
    kind: BackendLBPolicy
    listKind: BackendLBPolicyList
    plural: backendlbpolicies
    singular: backendlbpolicy
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.targetRefs[0].name
      name: Target
      type: string
    - jsonPath: .spec.loadBalancing.type
      name: Type
      type: string
    - jsonPath: .spec.sessionPersistence.type
      name: Sessions
      type: string
    - jsonPath: .status.ancestors[0].conditions[?(@.type=="Accepted")].status
      name: Accepted
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    - jsonPath: .status.ancestors[0].conditions[?(@.type=="Accepted")].message
      name: Message
      priority: 1
      type: string
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: |-
          BackendLBPolicy configures load balancing and health checks for a backend of Gangway's Gateway.
          Since: Gangway 0.2.0.
        properties:
          apiVersion:
            description: 'APIVersion defines the versioned schema of this representation
              of an object. Servers should convert recognized schemas to the latest
              internal value, and may reject unrecognized values. More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#resources'
            type: string
          kind:
            description: 'Kind is a string value representing the REST resource this
              object represents. Servers may infer this from the endpoint the client
              submits requests to. Cannot be updated. In CamelCase. More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#types-kinds'
            type: string
          metadata:
            type: object
          spec:
            description: Spec is the desired state.
            properties:
              circuitBreaker:
                description: CircuitBreaker limits the number of in-flight requests.
                properties:
                  maxInflightRequests:
                    description: 'MaxInflightRequests is the maximum number of in-flight
                      requests that each proxy Pod allows across all servers behind
                      a port. Additional requests receive a 503 response. Limits:
                      1 or more.'
                    format: int32
                    minimum: 1
                    type: integer
                required:
                - maxInflightRequests
                type: object
              connection:
                description: Connection configures connection timeouts.
                properties:
                  connectTimeout:
                    description: 'ConnectTimeout is the maximum time to establish
                      a connection. Default: 5s. Limits: up to 28 characters.'
                    maxLength: 28
                    type: string
                    x-kubernetes-validations:
                    - message: must be a positive duration such as 500ms, 10s or 1h30m
                      rule: self.matches('^([0-9]{1,5}(h|m|s|ms)){1,4}$') && duration(self)
                        > duration('0s')
                  idleTimeout:
                    description: 'IdleTimeout is how long an idle HTTP connection
                      stays open. Set this value lower than the servers'' idle timeout.
                      Default: the Gateway''s `upstreamIdleTimeout` parameter. Limits:
                      up to 28 characters.'
                    maxLength: 28
                    type: string
                    x-kubernetes-validations:
                    - message: must be a positive duration such as 500ms, 10s or 1h30m
                      rule: self.matches('^([0-9]{1,5}(h|m|s|ms)){1,4}$') && duration(self)
                        > duration('0s')
                type: object
              healthCheck:
                description: HealthCheck configures active HTTP health checks, which
                  each proxy Pod runs against each server.
                properties:
                  apiKeySecret:
                    description: 'APIKeySecret is the name of a Secret in the same
                      namespace. The Secret''s `apiKey` entry contains the engine''s
                      API key. The Secret must have the `gangway.dev/health-check=true`
                      label. Since: Gangway 0.3.0. Limits: up to 253 characters. Example:
                      qwen-key'
                    example: qwen-key
                    maxLength: 253
                    type: string
                  generate:
                    description: 'Generate enables hang detection. The Gateway requests
                      one token from any engine that produced no output during the
                      last interval. After two failed checks, the Gateway stops sending
                      requests to the server until the engine produces output. Since:
                      Gangway 0.3.0.'
                    type: boolean
                  healthyThreshold:
                    default: 1
                    description: 'HealthyThreshold is the number of consecutive successful
                      `path` checks after which the Gateway resumes sending requests
                      to a server. Default: 1. Limits: 1 or more.'
                    format: int32
                    minimum: 1
                    type: integer
                  interval:
                    default: 10s
                    description: 'Interval is the time between checks. Default: 10s.
                      Limits: up to 28 characters.'
                    maxLength: 28
                    type: string
                    x-kubernetes-validations:
                    - message: must be at least 100ms
                      rule: '!self.matches(''^([0-9]{1,5}(h|m|s|ms)){1,4}$'') || duration(self)
                        >= duration(''100ms'')'
                    - message: must be a positive duration such as 500ms, 10s or 1h30m
                      rule: self.matches('^([0-9]{1,5}(h|m|s|ms)){1,4}$') && duration(self)
                        > duration('0s')
                  model:
                    description: 'Model is the model name to use in the `generate`
                      check. If unset, Gangway uses the first model in the server''s
                      `/v1/models` response. Since: Gangway 0.3.0. Limits: up to 256
                      characters. Example: qwen'
                    example: qwen
                    maxLength: 256
                    type: string
                  path:
                    description: 'Path is the path to check with a GET request, optionally
                      with a query string. Any 2xx response passes the check. Limits:
                      up to 1024 characters. Example: /health'
                    example: /health
                    maxLength: 1024
                    type: string
                    x-kubernetes-validations:
                    - message: 'must be a path such as /health: encode other characters
                        with %'
                      rule: self.matches('^/([-A-Za-z0-9/._~!$&()*+,;=:@?]|%[0-9a-fA-F]{2})*$')
                  replaceAfter:
                    description: 'ReplaceAfter is how long Gangway waits before replacing
                      a hung server. A server is hung if it accepts connections but
                      fails the `generate` check from every proxy Pod. This field
                      applies to a ModelServing or VLLMService that sets `gatewayRef`.
                      If unset, Gangway does not replace hung servers. Since: Gangway
                      0.3.0. Limits: up to 28 characters. Example: 5m'
                    example: 5m
                    maxLength: 28
                    type: string
                    x-kubernetes-validations:
                    - message: must be a positive duration such as 500ms, 10s or 1h30m
                      rule: self.matches('^([0-9]{1,5}(h|m|s|ms)){1,4}$') && duration(self)
                        > duration('0s')
                  timeout:
                    default: 5s
                    description: 'Timeout is the maximum duration of a check. Default:
                      5s. Limits: up to 28 characters.'
                    maxLength: 28
                    type: string
                    x-kubernetes-validations:
                    - message: must be a positive duration such as 500ms, 10s or 1h30m
                      rule: self.matches('^([0-9]{1,5}(h|m|s|ms)){1,4}$') && duration(self)
                        > duration('0s')
                  unhealthyThreshold:
                    default: 3
                    description: 'UnhealthyThreshold is the number of consecutive
                      failed `path` checks after which the Gateway stops sending requests
                      to a server. Default: 3. Limits: 1 or more.'
                    format: int32
                    minimum: 1
                    type: integer
                type: object
                x-kubernetes-validations:
                - fieldPath: .path
                  message: 'is required unless generate is true: set one of them'
                  rule: has(self.path) || has(self.generate) && self.generate
                - fieldPath: .generate
                  message: 'must be true for replaceAfter, model and apiKeySecret:
                    set it, or remove them'
                  rule: has(self.generate) && self.generate || !has(self.replaceAfter)
                    && !has(self.model) && !has(self.apiKeySecret)
              keepAlive:
                description: 'KeepAlive sends empty events on idle streams so that
                  load balancers do not close the connection. The first keep-alive
                  event sets the response status to 200, so the client receives any
                  later rejection as an error event. Non-streaming requests do not
                  receive keep-alive events. Since: Gangway 0.5.0.'
                properties:
                  interval:
                    default: 30s
                    description: 'Interval is how long a stream can be idle before
                      the Gateway sends a keep-alive event. Set this value to at most
                      half of the shortest idle timeout between clients and the Gateway.
                      Default: 30s. Limits: up to 28 characters.'
                    maxLength: 28
                    type: string
                    x-kubernetes-validations:
                    - message: 'must be at least 100ms: use half of your load balancer''s
                        idle timeout, such as 30s, or remove keepAlive to send none'
                      rule: '!self.matches(''^([0-9]{1,5}(h|m|s|ms)){1,4}$'') || duration(self)
                        >= duration(''100ms'')'
                    - message: must be a positive duration such as 500ms, 10s or 1h30m
                      rule: self.matches('^([0-9]{1,5}(h|m|s|ms)){1,4}$') && duration(self)
                        > duration('0s')
                type: object
              loadBalancing:
                description: LoadBalancing configures how the Gateway selects a server
                  for each request.
                properties:
                  consistentHash:
                    description: ConsistentHash sends requests with the same key to
                      the same server.
                    properties:
                      headerName:
                        description: 'HeaderName is the header that contains the key.
                          The Gateway distributes requests without this header across
                          all servers. Limits: up to 256 characters. Example: X-User'
                        example: X-User
                        maxLength: 256
                        pattern: ^[-A-Za-z0-9_.]+$
                        type: string
                      keyType:
                        description: 'KeyType selects the source of the hash key:
                          the client''s IP address, a header, or the request''s hostname.'
                        enum:
                        - SourceIP
                        - Header
                        - Hostname
                        type: string
                    required:
                    - keyType
                    type: object
                    x-kubernetes-validations:
                    - fieldPath: .headerName
                      message: 'is required for the keyType Header, and only for it:
                        set both or neither'
                      rule: has(self.headerName) == (self.keyType == 'Header')
                  shortPromptsFirst:
                    description: 'ShortPromptsFirst lets short prompts overtake long
                      prompts while every server is busy with prefill, which lowers
                      the mean time to first token (TTFT). Long prompts then wait
                      in the proxy Pods instead of in the engines. If `type` is unset,
                      this field selects `PrefixAware`. Since: Gangway 0.8.0.'
                    type: boolean
                  slowStart:
                    description: SlowStart gradually increases traffic to new servers.
                    properties:
                      window:
                        description: 'Window is the period over which a new server''s
                          weight increases from 10% to 100%. Limits: up to 28 characters.
                          Example: 2m'
                        example: 2m
                        maxLength: 28
                        type: string
                        x-kubernetes-validations:
                        - message: must be a positive duration such as 500ms, 10s
                            or 1h30m
                          rule: self.matches('^([0-9]{1,5}(h|m|s|ms)){1,4}$') && duration(self)
                            > duration('0s')
                    required:
                    - window
                    type: object
                  type:
                    description: Type is the load balancing algorithm. If unset, the
                      backend's default algorithm applies.
                    enum:
                    - RoundRobin
                    - LeastRequest
                    - Random
                    - ConsistentHash
                    - PrefixAware
                    type: string
                type: object
                x-kubernetes-validations:
                - fieldPath: .consistentHash
                  message: 'is required for the type ConsistentHash, and only for
                    it: set both or neither'
                  rule: has(self.consistentHash) == (has(self.type) && self.type ==
                    'ConsistentHash')
                - fieldPath: .slowStart
                  message: 'would move keys between servers: remove it, or use a type
                    other than ConsistentHash'
                  rule: '!has(self.slowStart) || !has(self.consistentHash)'
                - fieldPath: .shortPromptsFirst
                  message: 'requires the type PrefixAware, which measures the uncached
                    part of each prompt: set the type to PrefixAware, or remove this
                    field'
                  rule: '!has(self.shortPromptsFirst) || !self.shortPromptsFirst ||
                    !has(self.type) || self.type == ''PrefixAware'''
              outlierDetection:
                description: OutlierDetection controls when a failing server is ejected.
                properties:
                  baseEjectionTime:
                    default: 2s
                    description: 'BaseEjectionTime is the duration of the first ejection.
                      Later ejections last longer, up to 15 times this value. Default:
                      2s. Limits: up to 28 characters.'
                    maxLength: 28
                    type: string
                    x-kubernetes-validations:
                    - message: must be a positive duration such as 500ms, 10s or 1h30m
                      rule: self.matches('^([0-9]{1,5}(h|m|s|ms)){1,4}$') && duration(self)
                        > duration('0s')
                  consecutive5xx:
                    default: 3
                    description: 'Consecutive5xx is the number of consecutive failed
                      requests after which the Gateway ejects a server. Default: 3.
                      Limits: 1 or more.'
                    format: int32
                    minimum: 1
                    type: integer
                  interval:
                    default: 6s
                    description: 'Interval is how long the Gateway waits for an ejected
                      server to respond to a probe before sending another probe. With
                      Envoy, this field sets how often Envoy reevaluates ejected servers.
                      Default: 6s. Limits: up to 28 characters.'
                    maxLength: 28
                    type: string
                    x-kubernetes-validations:
                    - message: must be a positive duration such as 500ms, 10s or 1h30m
                      rule: self.matches('^([0-9]{1,5}(h|m|s|ms)){1,4}$') && duration(self)
                        > duration('0s')
                  maxEjectionPercent:
                    default: 50
                    description: 'MaxEjectionPercent is the maximum percentage of
                      servers that can be ejected. Use 0 to disable ejection after
                      failed requests. Default: 50. Limits: 0 to 100.'
                    format: int32
                    maximum: 100
                    minimum: 0
                    type: integer
                type: object
              quarantine:
                description: 'Quarantine controls whether the Gateway rejects a request
                  with status 422 after several servers have crashed while processing
                  it. If unset, the quarantine is enabled. Envoy does not quarantine
                  requests. Since: Gangway 0.9.0.'
                properties:
                  enabled:
                    default: true
                    description: 'Enabled turns the quarantine on or off. If you set
                      this field to false, the proxy Pods forget the requests that
                      crashed the backend''s servers, and a single request can crash
                      all of these servers. To clear the quarantine, set this field
                      to false and then back to true. Since: Gangway 0.9.0. Default:
                      true. Example: false'
                    example: false
                    type: boolean
                type: object
              queue:
                description: 'Queue makes requests wait in the proxy Pods while the
                  servers are at capacity. The proxy Pods order queued requests by
                  priority and client. If unset, requests wait in the engine in order
                  of arrival. Since: Gangway 0.3.0.'
                properties:
                  maxWaiting:
                    default: 2000
                    description: 'MaxWaiting is the maximum number of requests that
                      each proxy Pod can queue. When the queue is full, the proxy
                      Pod rejects one of the lowest-priority requests with a 429 response.
                      The proxy Pod finds the client with the most queued requests
                      at that priority and rejects that client''s newest request.
                      Default: 2000. Limits: 1 or more.'
                    format: int32
                    minimum: 1
                    type: integer
                  requestsPerServer:
                    description: 'RequestsPerServer sets a fixed number of slots (concurrent
                      requests) per server. The proxy Pods share these slots. If unset,
                      Gangway uses the container''s `--max-num-seqs`, `--max-running-requests`,
                      or `--parallel` flag. If none of these flags is set, Gangway
                      uses the engine''s reported or default concurrency. Gangway
                      lowers an automatically detected value while the KV cache is
                      full. The `gangway.dev/Slots` condition reports the detected
                      value. Limits: 1 to 100000. Example: 32'
                    example: 32
                    format: int32
                    maximum: 100000
                    minimum: 1
                    type: integer
                  reservedForPriority:
                    description: 'ReservedForPriority is the lowest priority that
                      can use the reserved slots. Clients have priority 0 unless a
                      TokenPolicy assigns a different priority. Default: 1. Limits:
                      -1000 to 1000.'
                    format: int32
                    maximum: 1000
                    minimum: -1000
                    type: integer
                  reservedPercent:
                    description: 'ReservedPercent is the percentage of slots reserved
                      for high-priority requests. Requests with a priority below `reservedForPriority`
                      cannot use these slots, even when the slots are free. At least
                      one slot always remains unreserved. Limits: 0 to 99. Example:
                      25'
                    example: 25
                    format: int32
                    maximum: 99
                    minimum: 0
                    type: integer
                  timeout:
                    default: 5m
                    description: 'Timeout is the maximum time that a request can wait
                      in the queue. After this time, the request receives a 429 response.
                      Default: 5m. Limits: up to 28 characters.'
                    maxLength: 28
                    type: string
                    x-kubernetes-validations:
                    - message: must be a positive duration such as 500ms, 10s or 1h30m
                      rule: self.matches('^([0-9]{1,5}(h|m|s|ms)){1,4}$') && duration(self)
                        > duration('0s')
                type: object
                x-kubernetes-validations:
                - fieldPath: .reservedForPriority
                  message: 'needs reservedPercent: set it, or remove this field'
                  rule: '!has(self.reservedForPriority) || has(self.reservedPercent)
                    && self.reservedPercent > 0'
              sessionPersistence:
                description: SessionPersistence sends all requests in a session to
                  the same server. The `sessionPersistence` field of a route rule
                  takes precedence.
                properties:
                  absoluteTimeout:
                    description: 'AbsoluteTimeout is how long a session lasts after
                      its first request, such as `1h`. If it is not set, sessions
                      do not expire. Example: 1h'
                    example: 1h
                    pattern: ^([0-9]{1,5}(h|m|s|ms)){1,4}$
                    type: string
                  cookieConfig:
                    description: CookieConfig configures the cookie. It requires the
                      type `Cookie`.
                    properties:
                      lifetimeType:
                        default: Session
                        description: 'LifetimeType controls how long a browser keeps
                          the cookie. A `Session` cookie is deleted when the browser
                          closes. A `Permanent` cookie is kept for `absoluteTimeout`,
                          which is then required. Default: Session.'
                        enum:
                        - Permanent
                        - Session
                        type: string
                    type: object
                  sessionName:
                    description: 'SessionName is the name of the cookie or header
                      that carries the token. By default, each backend gets its own
                      cookie name, and the header is `x-gangway-session`. Limits:
                      up to 128 characters. Example: chat-session'
                    example: chat-session
                    maxLength: 128
                    type: string
                  type:
                    default: Cookie
                    description: 'Type selects whether a cookie or a header carries
                      the token. Default: Cookie.'
                    enum:
                    - Cookie
                    - Header
                    type: string
                type: object
                x-kubernetes-validations:
                - fieldPath: .sessionName
                  message: 'must be the name of a cookie or header: use letters, digits,
                    ''-'', ''_'' and ''.'''
                  rule: '!has(self.sessionName) || self.sessionName.matches(''^[-A-Za-z0-9_.]+$'')'
                - message: AbsoluteTimeout must be specified when cookie lifetimeType
                    is Permanent
                  rule: '!has(self.cookieConfig) || !has(self.cookieConfig.lifetimeType)
                    || self.cookieConfig.lifetimeType != ''Permanent'' || has(self.absoluteTimeout)'
                - message: cookieConfig can only be set with type Cookie
                  rule: '!has(self.cookieConfig) || self.type == ''Cookie'''
              targetRefs:
                description: 'TargetRefs lists the Services, ServiceImports, ModelServings,
                  or VLLMServices that the policy applies to. Targets must be in the
                  same namespace as the policy. Use `sectionName` to select a Service
                  port. Limits: 1 to 16 items.'
                items:
                  description: |-
                    LocalPolicyTargetReferenceWithSectionName identifies an API object to apply a
                    direct policy to. This should be used as part of Policy resources that can
                    target single resources. For more information on how this policy attachment
                    mode works, and a sample Policy resource, refer to the policy attachment
                    documentation for Gateway API.

                    Note: This should only be used for direct policy attachment when references
                    to SectionName are actually needed. In all other cases,
                    LocalPolicyTargetReference should be used.
                  properties:
                    group:
                      description: 'Group is the group of the target resource. Limits:
                        up to 253 characters.'
                      maxLength: 253
                      pattern: ^$|^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                      type: string
                    kind:
                      description: 'Kind is kind of the target resource. Limits: 1
                        to 63 characters.'
                      maxLength: 63
                      minLength: 1
                      pattern: ^[a-zA-Z]([-a-zA-Z0-9]*[a-zA-Z0-9])?$
                      type: string
                    name:
                      description: 'Name is the name of the target resource. Limits:
                        1 to 253 characters.'
                      maxLength: 253
                      minLength: 1
                      type: string
                    sectionName:
                      description: |-
                        SectionName is the name of a section within the target resource. When unspecified, this targetRef targets the entire resource. In the following resources, SectionName is interpreted as the following:

                        * Gateway: Listener name
                        * ListenerSet: Listener name
                        * HTTPRoute: HTTPRouteRule name
                        * Service: Port name

                        If a SectionName is specified, but does not exist on the targeted object, the Policy must fail to attach, and the policy implementation should record a `ResolvedRefs` or similar Condition in the Policy's status. Limits: 1 to 253 characters.
                      maxLength: 253
                      minLength: 1
                      pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                      type: string
                  required:
                  - group
                  - kind
                  - name
                  type: object
                maxItems: 16
                minItems: 1
                type: array
                x-kubernetes-list-type: atomic
                x-kubernetes-validations:
                - message: must have the kind Service (empty group), ServiceImport
                    (group multicluster.x-k8s.io), ModelServing (workload.serving.volcano.sh)
                    or VLLMService (aiinfra.example.com)
                  rule: self.all(t, t.group + '/' + t.kind in ['/Service', 'multicluster.x-k8s.io/ServiceImport',
                    'workload.serving.volcano.sh/ModelServing', 'aiinfra.example.com/VLLMService'])
                - message: 'sectionName is only for the ports of a Service: remove
                    it'
                  rule: self.all(t, t.kind == 'Service' || !has(t.sectionName))
              timeouts:
                description: 'Timeouts limits how long a stream waits for tokens.
                  Since: Gangway 0.3.0.'
                properties:
                  betweenTokens:
                    description: 'BetweenTokens limits the time between tokens. A
                      stream that times out ends with an error event. Limits: up to
                      28 characters. Example: 30s'
                    example: 30s
                    maxLength: 28
                    type: string
                    x-kubernetes-validations:
                    - message: must be a positive duration such as 500ms, 10s or 1h30m
                      rule: self.matches('^([0-9]{1,5}(h|m|s|ms)){1,4}$') && duration(self)
                        > duration('0s')
                  firstToken:
                    description: 'FirstToken limits the time to first token (TTFT),
                      including time in the engine''s queue. If a request times out,
                      the Gateway retries it on another server. If a retry is not
                      possible, the Gateway returns a 504 response. Limits: up to
                      28 characters. Example: 60s'
                    example: 60s
                    maxLength: 28
                    type: string
                    x-kubernetes-validations:
                    - message: must be a positive duration such as 500ms, 10s or 1h30m
                      rule: self.matches('^([0-9]{1,5}(h|m|s|ms)){1,4}$') && duration(self)
                        > duration('0s')
                type: object
            required:
            - targetRefs
            type: object
          status:
            description: Status reports the `Accepted` and `ResolvedRefs` conditions
              for each Gateway whose routes use a target.
            properties:
              ancestors:
                description: |-
                  Ancestors is a list of ancestor resources (usually Gateways) that are associated with the policy, and the status of the policy with respect to each ancestor. When this policy attaches to a parent, the controller that manages the parent and the ancestors MUST add an entry to this list when the controller first sees the policy and SHOULD update the entry as appropriate when the relevant ancestor is modified.

                  Note that choosing the relevant ancestor is left to the Policy designers; an important part of Policy design is designing the right object level at which to namespace this status.

                  Note also that implementations MUST ONLY populate ancestor status for the Ancestor resources they are responsible for. Implementations MUST use the ControllerName field to uniquely identify the entries in this list that they are responsible for.

                  Note that to achieve this, the list of PolicyAncestorStatus structs MUST be treated as a map with a composite key, made up of the AncestorRef and ControllerName fields combined.

                  A maximum of 16 ancestors will be represented in this list. An empty list means the Policy is not relevant for any ancestors.

                  If this slice is full, implementations MUST NOT add further entries. Instead they MUST consider the policy unimplementable and signal that on any related resources such as the ancestor that would be referenced here. For example, if this list was full on BackendTLSPolicy, no additional Gateways would be able to reference the Service targeted by the BackendTLSPolicy. Limits: up to 16 items.
                items:
                  description: |-
                    PolicyAncestorStatus describes the status of a route with respect to an
                    associated Ancestor.

                    Ancestors refer to objects that are either the Target of a policy or above it
                    in terms of object hierarchy. For example, if a policy targets a Service, the
                    Policy's Ancestors are, in order, the Service, the HTTPRoute, the Gateway, and
                    the GatewayClass. Almost always, in this hierarchy, the Gateway will be the most
                    useful object to place Policy status on, so we recommend that implementations
                    SHOULD use Gateway as the PolicyAncestorStatus object unless the designers
                    have a _very_ good reason otherwise.

                    In the context of policy attachment, the Ancestor is used to distinguish which
                    resource results in a distinct application of this policy. For example, if a policy
                    targets a Service, it may have a distinct result per attached Gateway.

                    Policies targeting the same resource may have different effects depending on the
                    ancestors of those resources. For example, different Gateways targeting the same
                    Service may have different capabilities, especially if they have different underlying
                    implementations.

                    For example, in BackendTLSPolicy, the Policy attaches to a Service that is
                    used as a backend in a HTTPRoute that is itself attached to a Gateway.
                    In this case, the relevant object for status is the Gateway, and that is the
                    ancestor object referred to in this status.

                    Note that a parent is also an ancestor, so for objects where the parent is the
                    relevant object for status, this struct SHOULD still be used.

                    This struct is intended to be used in a slice that's effectively a map,
                    with a composite key made up of the AncestorRef and the ControllerName.
                  properties:
                    ancestorRef:
                      description: AncestorRef corresponds with a ParentRef in the
                        spec that this PolicyAncestorStatus struct describes the status
                        of.
                      properties:
                        group:
                          default: gateway.networking.k8s.io
                          description: |-
                            Group is the group of the referent. When unspecified, "gateway.networking.k8s.io" is inferred. To set the core API group (such as for a "Service" kind referent), Group must be explicitly set to "" (empty string).

                            Support: Core Default: gateway.networking.k8s.io. Limits: up to 253 characters.
                          maxLength: 253
                          pattern: ^$|^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                          type: string
                        kind:
                          default: Gateway
                          description: |-
                            Kind is kind of the referent.

                            There are two kinds of parent resources with "Core" support:

                            * Gateway (Gateway conformance profile)
                            * Service (Mesh conformance profile, ClusterIP Services only)

                            Support for other resources is Implementation-Specific. Default: Gateway. Limits: 1 to 63 characters.
                          maxLength: 63
                          minLength: 1
                          pattern: ^[a-zA-Z]([-a-zA-Z0-9]*[a-zA-Z0-9])?$
                          type: string
                        name:
                          description: |-
                            Name is the name of the referent.

                            Support: Core Limits: 1 to 253 characters.
                          maxLength: 253
                          minLength: 1
                          type: string
                        namespace:
                          description: |-
                            Namespace is the namespace of the referent. When unspecified, this refers to the local namespace of the Route.

                            Note that there are specific rules for ParentRefs which cross namespace boundaries. Cross-namespace references are only valid if they are explicitly allowed by something in the namespace they are referring to. For example: Gateway has the AllowedRoutes field, and ReferenceGrant provides a generic way to enable any other kind of cross-namespace reference.

                            <gateway:experimental:description> ParentRefs from a Route to a Service in the same namespace are "producer" routes, which apply default routing rules to inbound connections from any namespace to the Service.

                            ParentRefs from a Route to a Service in a different namespace are "consumer" routes, and these routing rules are only applied to outbound connections originating from the same namespace as the Route, for which the intended destination of the connections are a Service targeted as a ParentRef of the Route. </gateway:experimental:description>

                            Support: Core Limits: 1 to 63 characters.
                          maxLength: 63
                          minLength: 1
                          pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                          type: string
                        port:
                          description: |-
                            Port is the network port this Route targets. It can be interpreted differently based on the type of parent resource.

                            When the parent resource is a Gateway, this targets all listeners listening on the specified port that also support this kind of Route(and select this Route). It's not recommended to set `Port` unless the networking behaviors specified in a Route must apply to a specific port as opposed to a listener(s) whose port(s) may be changed. When both Port and SectionName are specified, the name and port of the selected listener must match both specified values.

                            <gateway:experimental:description> When the parent resource is a Service, this targets a specific port in the Service spec. When both Port (experimental) and SectionName are specified, the name and port of the selected port must match both specified values. </gateway:experimental:description>

                            Implementations MAY choose to support other parent resources. Implementations supporting other types of parent resources MUST clearly document how/if Port is interpreted.

                            For the purpose of status, an attachment is considered successful as long as the parent resource accepts it partially. For example, Gateway listeners can restrict which Routes can attach to them by Route kind, namespace, or hostname. If 1 of 2 Gateway listeners accept attachment from the referencing Route, the Route MUST be considered successfully attached. If no Gateway listeners accept attachment from this Route, the Route MUST be considered detached from the Gateway.

                            Support: Extended Limits: 1 to 65535.
                          format: int32
                          maximum: 65535
                          minimum: 1
                          type: integer
                        sectionName:
                          description: |-
                            SectionName is the name of a section within the target resource. In the following resources, SectionName is interpreted as the following:

                            * Gateway: Listener name. When both Port (experimental) and SectionName are specified, the name and port of the selected listener must match both specified values.
                            * Service: Port name. When both Port (experimental) and SectionName are specified, the name and port of the selected listener must match both specified values.

                            Implementations MAY choose to support attaching Routes to other resources. If that is the case, they MUST clearly document how SectionName is interpreted.

                            When unspecified (empty string), this will reference the entire resource. For the purpose of status, an attachment is considered successful if at least one section in the parent resource accepts it. For example, Gateway listeners can restrict which Routes can attach to them by Route kind, namespace, or hostname. If 1 of 2 Gateway listeners accept attachment from the referencing Route, the Route MUST be considered successfully attached. If no Gateway listeners accept attachment from this Route, the Route MUST be considered detached from the Gateway.

                            Support: Core Limits: 1 to 253 characters.
                          maxLength: 253
                          minLength: 1
                          pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                          type: string
                      required:
                      - name
                      type: object
                    conditions:
                      description: |-
                        Conditions describes the status of the Policy with respect to the given Ancestor.

                        <gateway:util:excludeFromCRD>

                        Notes for implementors:

                        Conditions are a listType `map`, which means that they function like a map with a key of the `type` field _in the k8s apiserver_.

                        This means that implementations must obey some rules when updating this section.

                        * Implementations MUST perform a read-modify-write cycle on this field
                          before modifying it. That is, when modifying this field, implementations
                          must be confident they have fetched the most recent version of this field,
                          and ensure that changes they make are on that recent version.
                        * Implementations MUST NOT remove or reorder Conditions that they are not
                          directly responsible for. For example, if an implementation sees a Condition
                          with type `special.io/SomeField`, it MUST NOT remove, change or update that
                          Condition.
                        * Implementations MUST always _merge_ changes into Conditions of the same Type,
                          rather than creating more than one Condition of the same Type.
                        * Implementations MUST always update the `observedGeneration` field of the
                          Condition to the `metadata.generation` of the Gateway at the time of update creation.
                        * If the `observedGeneration` of a Condition is _greater than_ the value the
                          implementation knows about, then it MUST NOT perform the update on that Condition,
                          but must wait for a future reconciliation and status update. (The assumption is that
                          the implementation's copy of the object is stale and an update will be re-triggered
                          if relevant.)

                        </gateway:util:excludeFromCRD> Limits: 1 to 8 items.
                      items:
                        description: Condition contains details for one aspect of
                          the current state of this API Resource.
                        properties:
                          lastTransitionTime:
                            description: lastTransitionTime is the last time the condition
                              transitioned from one status to another. This should
                              be when the underlying condition changed.  If that is
                              not known, then using the time when the API field changed
                              is acceptable.
                            format: date-time
                            type: string
                          message:
                            description: 'message is a human readable message indicating
                              details about the transition. This may be an empty string.
                              Limits: up to 32768 characters.'
                            maxLength: 32768
                            type: string
                          observedGeneration:
                            description: 'observedGeneration represents the .metadata.generation
                              that the condition was set based upon. For instance,
                              if .metadata.generation is currently 12, but the .status.conditions[x].observedGeneration
                              is 9, the condition is out of date with respect to the
                              current state of the instance. Limits: 0 or more.'
                            format: int64
                            minimum: 0
                            type: integer
                          reason:
                            description: 'reason contains a programmatic identifier
                              indicating the reason for the condition''s last transition.
                              Producers of specific condition types may define expected
                              values and meanings for this field, and whether the
                              values are considered a guaranteed API. The value should
                              be a CamelCase string. This field may not be empty.
                              Limits: 1 to 1024 characters.'
                            maxLength: 1024
                            minLength: 1
                            pattern: ^[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?$
                            type: string
                          status:
                            description: status of the condition, one of True, False,
                              Unknown.
                            enum:
                            - "True"
                            - "False"
                            - Unknown
                            type: string
                          type:
                            description: 'type of condition in CamelCase or in foo.example.com/CamelCase.
                              Limits: up to 316 characters.'
                            maxLength: 316
                            pattern: ^([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])$
                            type: string
                        required:
                        - lastTransitionTime
                        - message
                        - reason
                        - status
                        - type
                        type: object
                      maxItems: 8
                      minItems: 1
                      type: array
                      x-kubernetes-list-map-keys:
                      - type
                      x-kubernetes-list-type: map
                    controllerName:
                      description: |-
                        ControllerName is a domain/path string that indicates the name of the controller that wrote this status. This corresponds with the controllerName field on GatewayClass.

                        Example: "example.net/gateway-controller".

                        The format of this field is DOMAIN "/" PATH, where DOMAIN and PATH are valid Kubernetes names (https://kubernetes.io/docs/concepts/overview/working-with-objects/names/#names).

                        Controllers MUST populate this field when writing status. Controllers should ensure that entries to status populated with their ControllerName are cleaned up when they are no longer necessary. Limits: 1 to 253 characters.
                      maxLength: 253
                      minLength: 1
                      pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*\/[A-Za-z0-9\/\-._~%!$&'()*+,;=:]+$
                      type: string
                  required:
                  - ancestorRef
                  - conditions
                  - controllerName
                  type: object
                maxItems: 16
                type: array
                x-kubernetes-list-type: atomic
            required:
            - ancestors
            type: object
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources:
      status: {}
