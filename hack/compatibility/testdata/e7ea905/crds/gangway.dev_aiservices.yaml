---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    controller-gen.kubebuilder.io/version: v0.23.0
  name: aiservices.gangway.dev
spec:
  group: gangway.dev
  names:
    kind: AIService
    listKind: AIServiceList
    plural: aiservices
    shortNames:
    - ais
    singular: aiservice
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.provider
      name: Provider
      type: string
    - jsonPath: .spec.model
      name: Model
      type: string
    - jsonPath: .spec.fallback
      name: Fallback
      type: boolean
    - jsonPath: .status.ancestors[0].conditions[?(@.type=="Accepted")].status
      name: Accepted
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    - jsonPath: .spec.endpoint
      name: Endpoint
      priority: 1
      type: string
    - jsonPath: .status.ancestors[0].conditions[?(@.type=="Accepted")].message
      name: Message
      priority: 1
      type: string
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: |-
          AIService represents a model outside the cluster. HTTPRoutes on Gangway's Gateway can use an AIService as a
          backend. Clients call the model with the OpenAI API. If `format` is `anthropic`, clients can also use the
          Anthropic API.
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
              auth:
                description: Auth is the credential for the provider. The Gateway
                  never forwards a client's credentials to the provider.
                properties:
                  header:
                    description: 'Header is the name of the header that carries the
                      credential. This field is required if `type` is `Custom`. If
                      `type` is `ApiKey`, the default is `X-Api-Key`. Limits: up to
                      256 characters. Example: api-key'
                    example: api-key
                    maxLength: 256
                    type: string
                    x-kubernetes-validations:
                    - message: must be the name of a header that HTTP itself does
                        not use, such as api-key
                      rule: self.matches('^[A-Za-z0-9_.-]+$') && !self.matches('^(?i)(host|connection|upgrade|te|trailer|transfer-encoding|content-.*)$')
                  key:
                    default: apiKey
                    description: 'Key is the Secret key that contains the credential.
                      Gangway ignores leading and trailing whitespace in the credential.
                      Default: apiKey. Limits: 1 to 253 characters.'
                    maxLength: 253
                    minLength: 1
                    type: string
                  secret:
                    description: 'Secret is the name of a Secret in the same namespace.
                      The Secret''s `gangway.dev/ai-service` label must be set to
                      the endpoint''s host or to `"true"`. Limits: 1 to 253 characters.
                      Example: anthropic'
                    example: anthropic
                    maxLength: 253
                    minLength: 1
                    type: string
                  type:
                    description: 'Type is the authentication scheme. The `Bearer`
                      scheme sends a token in the `Authorization` header, and the
                      `Basic` scheme sends `USER:PASSWORD`. The `ApiKey` and `Custom`
                      schemes send the credential unchanged. Default: `ApiKey` for
                      the `anthropic` format, otherwise `Bearer`.'
                    enum:
                    - Bearer
                    - Basic
                    - ApiKey
                    - Custom
                    type: string
                required:
                - secret
                type: object
                x-kubernetes-validations:
                - fieldPath: .header
                  message: 'is required with the type Custom: specify the header'
                  rule: has(self.header) || !has(self.type) || self.type != 'Custom'
                - fieldPath: .header
                  message: 'needs the type ApiKey or Custom: set the type, or remove
                    this field'
                  rule: '!has(self.header) || has(self.type) && self.type in [''ApiKey'',
                    ''Custom'']'
              caConfigMap:
                description: 'CAConfigMap is the name of a ConfigMap in the same namespace.
                  The ConfigMap''s `ca.crt` key contains the certificate authority
                  (CA) certificates for the endpoint. If unset, Gangway trusts public
                  CAs. Limits: 1 to 253 characters. Example: company-ca'
                example: company-ca
                maxLength: 253
                minLength: 1
                type: string
              defaultMaxTokens:
                description: 'DefaultMaxTokens is the output token limit for requests
                  that do not set one. You can set this field only for the `anthropic`
                  format, which requires such a limit. Default: 4096. Limits: 1 or
                  more.'
                format: int32
                minimum: 1
                type: integer
              endpoint:
                description: 'Endpoint is the base URL that you would pass to the
                  provider''s SDK. If the URL has no path, Gangway uses `/v1`. Limits:
                  up to 2048 characters. Example: https://api.anthropic.com'
                example: https://api.anthropic.com
                maxLength: 2048
                type: string
                x-kubernetes-validations:
                - message: must be an https or http URL without user, password and
                    fragment, such as https://api.openai.com/v1
                  rule: isURL(self) && self.matches('^https?://[^/?#@]+([/?][^#]*)?$')
              fallback:
                description: Fallback makes the AIService the fallback backend in
                  every route rule that references the AIService. The backend's weight
                  is ignored. The AIService receives a request only if the selected
                  backend has no available server, fails, or returns a 429 or 5xx
                  response.
                type: boolean
              format:
                description: Format is the provider's API format. If unset, the `anthropic`
                  and `ollama` providers use their native formats. For other providers,
                  the default is `openai` if the host is `api.openai.com`, and `openai-compat`
                  otherwise.
                enum:
                - openai
                - openai-compat
                - ollama
                - anthropic
                type: string
              model:
                description: 'Model is the provider''s name for the model. This value
                  replaces the model name in each request. Limits: 1 to 253 characters.
                  Example: claude-haiku-4-5'
                example: claude-haiku-4-5
                maxLength: 253
                minLength: 1
                type: string
                x-kubernetes-validations:
                - message: 'must be one line: remove line breaks and other control
                    characters'
                  rule: '!self.matches(''[[:cntrl:]]'')'
              parameters:
                description: 'Parameters modifies the JSON body of each request. Since:
                  Gangway 0.3.0.'
                properties:
                  drop:
                    description: 'Drop lists the fields to remove from each request.
                      Limits: up to 64 items. Example: ["temperature","top_p"]'
                    example:
                    - temperature
                    - top_p
                    items:
                      description: AIServiceParameterName identifies a request field.
                        Use dots for nested fields, as in thinking.type.
                      maxLength: 128
                      type: string
                      x-kubernetes-validations:
                      - message: must be up to four names of letters, digits, _ and
                          - with dots between them, such as top_p or thinking.type
                        rule: self.matches('^[A-Za-z0-9_-]+([.][A-Za-z0-9_-]+){0,3}$')
                      - message: 'must not be model, stream, messages, input, prompt
                          or a part of them: remove it; spec.model sets the model'
                        rule: '!self.matches(''^(model|stream|messages|input|prompt)([.]|$)'')'
                    maxItems: 64
                    type: array
                    x-kubernetes-list-type: set
                  set:
                    description: 'Set lists the fields to set in each inference request,
                      overriding the client''s values. Limits: up to 64 items.'
                    items:
                      description: AIServiceParameter is a request field and its value.
                      properties:
                        name:
                          description: 'Name is the field name in the provider''s
                            API. Limits: up to 128 characters. Example: reasoning_effort'
                          example: reasoning_effort
                          maxLength: 128
                          type: string
                          x-kubernetes-validations:
                          - message: must be up to four names of letters, digits,
                              _ and - with dots between them, such as top_p or thinking.type
                            rule: self.matches('^[A-Za-z0-9_-]+([.][A-Za-z0-9_-]+){0,3}$')
                          - message: 'must not be model, stream, messages, input,
                              prompt or a part of them: remove it; spec.model sets
                              the model'
                            rule: '!self.matches(''^(model|stream|messages|input|prompt)([.]|$)'')'
                        value:
                          description: 'Value is the field''s new value, of any type.
                            The new value completely replaces the existing value.
                            Example: low'
                          example: low
                          x-kubernetes-preserve-unknown-fields: true
                      required:
                      - name
                      - value
                      type: object
                    maxItems: 64
                    type: array
                    x-kubernetes-list-map-keys:
                    - name
                    x-kubernetes-list-type: map
                type: object
              promptCache:
                description: 'PromptCache is how long Anthropic caches prompts, unless
                  a request sets its own `cache_control` field. Cache writes cost
                  more than regular input tokens, and cache reads cost less. This
                  field applies only to the `anthropic` format. Since: Gangway 0.3.0.'
                enum:
                - 5m
                - 1h
                type: string
              provider:
                description: 'Provider identifies the service that hosts the model.
                  Limits: up to 63 characters. Example: anthropic'
                example: anthropic
                maxLength: 63
                type: string
              retry:
                description: Retry configures retries after a connection error, a
                  timeout, or a 408, 429, or 5xx response.
                properties:
                  backoff:
                    default: 500ms
                    description: 'Backoff is the delay before the first retry. The
                      delay doubles with each retry, up to 30 seconds. If the provider''s
                      `Retry-After` header specifies a longer delay, the Gateway uses
                      that delay. If `Retry-After` exceeds 30 seconds, the Gateway
                      returns the provider''s response instead of retrying. Default:
                      500ms. Limits: up to 28 characters.'
                    maxLength: 28
                    type: string
                    x-kubernetes-validations:
                    - message: must be a duration of at most 30s, such as 500ms
                      rule: self.matches('^([0-9]{1,5}(h|m|s|ms)){1,4}$') && duration(self)
                        <= duration('30s')
                  maxRetries:
                    default: 2
                    description: 'MaxRetries is the maximum number of retries after
                      the first attempt. Default: 2. Limits: 0 to 10.'
                    format: int32
                    maximum: 10
                    minimum: 0
                    type: integer
                type: object
              timeout:
                default: 10m
                description: 'Timeout is the maximum time to wait for the provider''s
                  response and for each subsequent chunk. Use `0s` to disable the
                  timeout. Default: 10m. Limits: up to 28 characters.'
                maxLength: 28
                type: string
                x-kubernetes-validations:
                - message: must be a duration such as 90s or 10m
                  rule: self.matches('^([0-9]{1,5}(h|m|s|ms)){1,4}$')
            required:
            - endpoint
            - model
            type: object
            x-kubernetes-validations:
            - fieldPath: .caConfigMap
              message: 'needs an endpoint with https: change the endpoint, or remove
                this field'
              rule: '!has(self.caConfigMap) || self.endpoint.startsWith(''https://'')'
            - fieldPath: .defaultMaxTokens
              message: 'is only for the format anthropic: remove it'
              rule: '!has(self.defaultMaxTokens) || (has(self.format) ? self.format
                == ''anthropic'' : has(self.provider) && self.provider == ''anthropic'')'
          status:
            description: Status reports the `Accepted` and `ResolvedRefs` conditions
              for each Gateway whose routes use the AIService.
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
