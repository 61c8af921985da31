---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    controller-gen.kubebuilder.io/version: v0.23.0
  labels:
    gateway.networking.k8s.io/policy: Inherited
  name: tokenpolicies.gangway.dev
spec:
  group: gangway.dev
  names:
    categories:
    - gateway-api
    kind: TokenPolicy
    listKind: TokenPolicyList
    plural: tokenpolicies
    singular: tokenpolicy
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.targetRefs[0].name
      name: Target
      type: string
    - jsonPath: .spec.apiKeys.secret
      name: Keys
      type: string
    - jsonPath: .spec.tokensPerMinute
      name: Tokens/min
      type: integer
    - jsonPath: .spec.tokensPerHour
      name: Tokens/h
      type: integer
    - jsonPath: .spec.requestsPerMinute
      name: Requests/min
      type: integer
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
          TokenPolicy authenticates clients with API keys or single sign-on (SSO), enforces limits, and records usage on
          Gangway's Gateway.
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
              allowedClients:
                description: 'AllowedClients lists the only clients that can access
                  the targets. Other clients receive a 404 response and do not see
                  the models in `/v1/models`. If this policy sets `apiKeys` or `jwt`,
                  the names refer to this policy''s clients. Otherwise, the names
                  refer to the clients of the nearest parent policy that sets either
                  field. If no such policy exists, the Gateway rejects all requests.
                  Since: Gangway 0.6.0. Limits: up to 1000 items. Example: ["support"]'
                example:
                - support
                items:
                  maxLength: 1024
                  minLength: 1
                  type: string
                maxItems: 1000
                type: array
                x-kubernetes-list-type: set
                x-kubernetes-validations:
                - message: 'must not be empty, because no client could use the targets:
                    list a client, or remove this field to allow all'
                  rule: size(self) > 0
              apiKeys:
                description: APIKeys enables API key authentication. Requests without
                  a valid key receive a 401 response.
                properties:
                  secret:
                    description: 'Secret is the name of a Secret in the same namespace.
                      Each entry in the Secret maps a client name to its API keys,
                      one per line. The `kubectl gangway key` command stores only
                      hashes of the keys. Limits: 1 to 253 characters. Example: api-keys'
                    example: api-keys
                    maxLength: 253
                    minLength: 1
                    type: string
                required:
                - secret
                type: object
              budget:
                description: 'Budget limits each client''s daily or monthly usage,
                  regardless of `scope`. Since: Gangway 0.5.0.'
                properties:
                  allowFreeModels:
                    description: 'AllowFreeModels keeps free models available after
                      `cost` is spent. A model is free if it has an entry in `prices`
                      in which every amount is 0. The `tokens` limit still applies
                      to all models. Since: Gangway 0.9.0.'
                    type: boolean
                  cost:
                    description: 'Cost is the maximum total cost per period, calculated
                      from `prices`. Limits: up to 32 characters. Example: "500"'
                    example: "500"
                    maxLength: 32
                    type: string
                    x-kubernetes-validations:
                    - message: 'must be more than 0: raise it, or remove the client''s
                        keys and claimValues'
                      rule: '!self.matches(''^[0.]+$'')'
                    - message: 'must be a decimal number in quotes, with up to 9 digits
                        before the point and 6 after it: write it like "0.20", without
                        a currency'
                      rule: self.matches('^[0-9]{1,9}([.][0-9]{1,6})?$')
                  onLimit:
                    default: reject
                    description: 'OnLimit determines whether the Gateway rejects or
                      only reports a request that exceeds the budget. Default: reject.'
                    enum:
                    - reject
                    - warn
                    type: string
                  per:
                    default: Month
                    description: 'Per is the period after which the budget resets.
                      Default: Month.'
                    enum:
                    - Day
                    - Month
                    type: string
                  tokens:
                    description: 'Tokens is the maximum number of input and output
                      tokens, combined, per period. If you also set `cost`, the budget
                      is exhausted when either limit is reached. Limits: 1 or more.'
                    format: int64
                    minimum: 1
                    type: integer
                type: object
                x-kubernetes-validations:
                - message: 'has no effect: set cost or tokens'
                  rule: has(self.cost) || has(self.tokens)
                - fieldPath: .allowFreeModels
                  message: 'needs cost, because a tokens budget also applies to free
                    models: set cost, or remove this field'
                  rule: has(self.cost) || !has(self.allowFreeModels) || !self.allowFreeModels
              burst:
                description: 'Burst is how much a client can use at once, as a multiple
                  of the per-minute limits, from 0.01 to 60. For example, with a value
                  of 1.5, a client that was idle can immediately use 1.5 times its
                  per-minute limit. This field does not change the sustained rate.
                  Default: 1.'
                type: number
                x-kubernetes-validations:
                - message: must be a factor from 0.01 to 60, such as 1.5, not a number
                    of tokens
                  rule: self >= 0.01 && self <= 60.0
              cacheIsolation:
                description: 'CacheIsolation determines which requests share a model''s
                  prefix cache. With `None`, all clients share the cache. With `Client`
                  or `User`, the Gateway sets a secret `cache_salt` for each client
                  or user, so that response times do not reveal what others have sent.
                  If several of a route''s policies set this field, all of them apply.
                  The policy''s status reports the engines and APIs that cannot be
                  isolated. Since: Gangway 0.8.0. Default: None. Example: Client'
                enum:
                - None
                - Client
                - User
                example: Client
                type: string
              clients:
                description: 'Clients overrides the limits, allowed models, or priority
                  for specific clients. This field also maps OIDC tokens to clients.
                  Since: Gangway 0.3.0. Limits: 1 to 1000 items.'
                items:
                  description: TokenPolicyClient overrides the policy's settings for
                    one client.
                  properties:
                    budget:
                      description: 'Budget replaces the policy''s entire `budget`
                        for this client. Since: Gangway 0.5.0.'
                      properties:
                        allowFreeModels:
                          description: 'AllowFreeModels keeps free models available
                            after `cost` is spent. A model is free if it has an entry
                            in `prices` in which every amount is 0. The `tokens` limit
                            still applies to all models. Since: Gangway 0.9.0.'
                          type: boolean
                        cost:
                          description: 'Cost is the maximum total cost per period,
                            calculated from `prices`. Limits: up to 32 characters.
                            Example: "500"'
                          example: "500"
                          maxLength: 32
                          type: string
                          x-kubernetes-validations:
                          - message: 'must be more than 0: raise it, or remove the
                              client''s keys and claimValues'
                            rule: '!self.matches(''^[0.]+$'')'
                          - message: 'must be a decimal number in quotes, with up
                              to 9 digits before the point and 6 after it: write it
                              like "0.20", without a currency'
                            rule: self.matches('^[0-9]{1,9}([.][0-9]{1,6})?$')
                        onLimit:
                          default: reject
                          description: 'OnLimit determines whether the Gateway rejects
                            or only reports a request that exceeds the budget. Default:
                            reject.'
                          enum:
                          - reject
                          - warn
                          type: string
                        per:
                          default: Month
                          description: 'Per is the period after which the budget resets.
                            Default: Month.'
                          enum:
                          - Day
                          - Month
                          type: string
                        tokens:
                          description: 'Tokens is the maximum number of input and
                            output tokens, combined, per period. If you also set `cost`,
                            the budget is exhausted when either limit is reached.
                            Limits: 1 or more.'
                          format: int64
                          minimum: 1
                          type: integer
                      type: object
                      x-kubernetes-validations:
                      - message: 'has no effect: set cost or tokens'
                        rule: has(self.cost) || has(self.tokens)
                      - fieldPath: .allowFreeModels
                        message: 'needs cost, because a tokens budget also applies
                          to free models: set cost, or remove this field'
                        rule: has(self.cost) || !has(self.allowFreeModels) || !self.allowFreeModels
                    claimValues:
                      description: 'ClaimValues maps OIDC tokens to this client. A
                        token matches if the claim specified by `clientClaim` contains
                        one of these values. If a token matches several clients, Gangway
                        uses the first matching client. For a named issuer, use the
                        form `NAME:VALUE`, which matches only that issuer''s tokens.
                        Since: Gangway 0.5.0. Limits: 1 to 256 items. Example: ["/staff/research"]'
                      example:
                      - /staff/research
                      items:
                        maxLength: 512
                        minLength: 1
                        type: string
                      maxItems: 256
                      minItems: 1
                      type: array
                      x-kubernetes-list-type: set
                    maxOpenRequests:
                      description: 'MaxOpenRequests overrides the policy''s `maxOpenRequests`
                        for this client. Limits: 1 or more.'
                      format: int32
                      minimum: 1
                      type: integer
                    maxOutputTokens:
                      description: 'MaxOutputTokens overrides the policy''s `maxOutputTokens`
                        for this client. Since: Gangway 0.9.0. Limits: 1 or more.'
                      format: int32
                      minimum: 1
                      type: integer
                    models:
                      description: 'Models restricts the client to these model names.
                        Requests for other names receive a 404 response, and `/v1/models`
                        does not list those names. List each alias and adapter separately.
                        Since: Gangway 0.5.0. Limits: 1 to 256 items. Example: ["small"]'
                      example:
                      - small
                      items:
                        maxLength: 256
                        minLength: 1
                        type: string
                      maxItems: 256
                      minItems: 1
                      type: array
                      x-kubernetes-list-type: set
                    name:
                      description: 'Name is the name of the client. Unless you set
                        `claimValues`, the name must match an entry in the `apiKeys`
                        Secret. In a policy without `apiKeys` or `jwt`, the name refers
                        to a client of the nearest parent policy. Limits: up to 253
                        characters. Example: batch'
                      example: batch
                      maxLength: 253
                      pattern: ^[-._a-zA-Z0-9]+$
                      type: string
                    priority:
                      description: 'Priority overrides the policy''s `priority` for
                        this client. Limits: -1000 to 1000.'
                      format: int32
                      maximum: 1000
                      minimum: -1000
                      type: integer
                    requestsPerMinute:
                      description: 'RequestsPerMinute overrides the policy''s `requestsPerMinute`
                        for this client, unless `scope` is `model`. Since: Gangway
                        0.4.0. Limits: 1 or more.'
                      format: int64
                      minimum: 1
                      type: integer
                    tokensPerHour:
                      description: 'TokensPerHour overrides the policy''s `tokensPerHour`
                        for this client, unless `scope` is `model`. Since: Gangway
                        0.4.0. Limits: 1 or more.'
                      format: int64
                      minimum: 1
                      type: integer
                    tokensPerMinute:
                      description: 'TokensPerMinute overrides the policy''s `tokensPerMinute`
                        for this client, unless `scope` is `model`. Since: Gangway
                        0.4.0. Limits: 1 or more.'
                      format: int64
                      minimum: 1
                      type: integer
                    userBudget:
                      description: 'UserBudget replaces the policy''s entire `userBudget`
                        for this client. Since: Gangway 0.7.0.'
                      properties:
                        allowFreeModels:
                          description: 'AllowFreeModels keeps free models available
                            after `cost` is spent. A model is free if it has an entry
                            in `prices` in which every amount is 0. The `tokens` limit
                            still applies to all models. Since: Gangway 0.9.0.'
                          type: boolean
                        cost:
                          description: 'Cost is the maximum total cost per period,
                            calculated from `prices`. Limits: up to 32 characters.
                            Example: "500"'
                          example: "500"
                          maxLength: 32
                          type: string
                          x-kubernetes-validations:
                          - message: 'must be more than 0: raise it, or remove the
                              client''s keys and claimValues'
                            rule: '!self.matches(''^[0.]+$'')'
                          - message: 'must be a decimal number in quotes, with up
                              to 9 digits before the point and 6 after it: write it
                              like "0.20", without a currency'
                            rule: self.matches('^[0-9]{1,9}([.][0-9]{1,6})?$')
                        onLimit:
                          default: reject
                          description: 'OnLimit determines whether the Gateway rejects
                            or only reports a request that exceeds the budget. Default:
                            reject.'
                          enum:
                          - reject
                          - warn
                          type: string
                        per:
                          default: Month
                          description: 'Per is the period after which the budget resets.
                            Default: Month.'
                          enum:
                          - Day
                          - Month
                          type: string
                        tokens:
                          description: 'Tokens is the maximum number of input and
                            output tokens, combined, per period. If you also set `cost`,
                            the budget is exhausted when either limit is reached.
                            Limits: 1 or more.'
                          format: int64
                          minimum: 1
                          type: integer
                      type: object
                      x-kubernetes-validations:
                      - message: 'has no effect: set cost or tokens'
                        rule: has(self.cost) || has(self.tokens)
                      - fieldPath: .allowFreeModels
                        message: 'needs cost, because a tokens budget also applies
                          to free models: set cost, or remove this field'
                        rule: has(self.cost) || !has(self.allowFreeModels) || !self.allowFreeModels
                    userHeader:
                      description: 'UserHeader is the header that an application,
                        such as a chat UI, uses to identify each request''s user.
                        The Gateway accepts the header only with API keys that you
                        created for this policy by using `--for-users`. The Gateway
                        does not forward the header to the engine. Email addresses
                        are compared without regard to case. Since: Gangway 0.7.0.
                        Limits: up to 128 characters. Example: X-OpenWebUI-User-Email'
                      example: X-OpenWebUI-User-Email
                      maxLength: 128
                      type: string
                      x-kubernetes-validations:
                      - message: must be the name of a header, with only letters,
                          digits and -, such as X-OpenWebUI-User-Email
                        rule: self.matches('^[-A-Za-z0-9]+$')
                      - message: must not be a header with credentials, which would
                          be stored and logged as names; use a header that contains
                          only the user, such as X-OpenWebUI-User-Email
                        rule: '!self.matches(''^(?i)(authorization|(x-)?api-key|cookie|proxy-.*|sec-websocket-.*)$'')'
                      - message: must not be a header that HTTP, the Gateway or the
                          engine needs, since it is removed from requests; use a header
                          that contains only the user, such as X-OpenWebUI-User-Email
                        rule: '!self.matches(''^(?i)(host|connection|keep-alive|upgrade|expect|te|trailer|transfer-encoding|accept(-encoding)?|(content|grpc|anthropic|x-gateway)-.*|x-forwarded-(for|host|proto)|x-request-id|trace(parent|state))$'')'
                    users:
                      description: 'Users gives individual users of this client their
                        own budgets. Listing users enables per-user usage tracking.
                        Since: Gangway 0.9.0. Limits: 1 to 100 items.'
                      items:
                        description: TokenPolicyUser overrides `userBudget` for one
                          user of a client.
                        properties:
                          budget:
                            description: Budget replaces the entire `userBudget` for
                              this user. The client's budget also applies.
                            properties:
                              allowFreeModels:
                                description: 'AllowFreeModels keeps free models available
                                  after `cost` is spent. A model is free if it has
                                  an entry in `prices` in which every amount is 0.
                                  The `tokens` limit still applies to all models.
                                  Since: Gangway 0.9.0.'
                                type: boolean
                              cost:
                                description: 'Cost is the maximum total cost per period,
                                  calculated from `prices`. Limits: up to 32 characters.
                                  Example: "500"'
                                example: "500"
                                maxLength: 32
                                type: string
                                x-kubernetes-validations:
                                - message: 'must be more than 0: raise it, or remove
                                    the client''s keys and claimValues'
                                  rule: '!self.matches(''^[0.]+$'')'
                                - message: 'must be a decimal number in quotes, with
                                    up to 9 digits before the point and 6 after it:
                                    write it like "0.20", without a currency'
                                  rule: self.matches('^[0-9]{1,9}([.][0-9]{1,6})?$')
                              onLimit:
                                default: reject
                                description: 'OnLimit determines whether the Gateway
                                  rejects or only reports a request that exceeds the
                                  budget. Default: reject.'
                                enum:
                                - reject
                                - warn
                                type: string
                              per:
                                default: Month
                                description: 'Per is the period after which the budget
                                  resets. Default: Month.'
                                enum:
                                - Day
                                - Month
                                type: string
                              tokens:
                                description: 'Tokens is the maximum number of input
                                  and output tokens, combined, per period. If you
                                  also set `cost`, the budget is exhausted when either
                                  limit is reached. Limits: 1 or more.'
                                format: int64
                                minimum: 1
                                type: integer
                            type: object
                            x-kubernetes-validations:
                            - message: 'has no effect: set cost or tokens'
                              rule: has(self.cost) || has(self.tokens)
                            - fieldPath: .allowFreeModels
                              message: 'needs cost, because a tokens budget also applies
                                to free models: set cost, or remove this field'
                              rule: has(self.cost) || !has(self.allowFreeModels) ||
                                !self.allowFreeModels
                          name:
                            description: 'Name is the user''s name as usage reports
                              show it. For an SSO user, the name has the form `ISSUER#VALUE`.
                              Email addresses are compared without regard to case,
                              except in the `sub` claim. Limits: 1 to 1024 characters.
                              Example: alice@example.com'
                            example: alice@example.com
                            maxLength: 1024
                            minLength: 1
                            type: string
                            x-kubernetes-validations:
                            - message: 'must not be (others), which stands for many
                                users: name one user, or set userBudget'
                              rule: self != '(others)'
                        required:
                        - budget
                        - name
                        type: object
                      maxItems: 100
                      minItems: 1
                      type: array
                      x-kubernetes-list-map-keys:
                      - name
                      x-kubernetes-list-type: map
                  required:
                  - name
                  type: object
                  x-kubernetes-validations:
                  - message: 'has no effect: set priority or maxOpenRequests, one
                      of the limits tokensPerMinute, tokensPerHour, requestsPerMinute
                      and maxOutputTokens, or claimValues, models, budget, userBudget,
                      users or userHeader'
                    rule: has(self.priority) || has(self.maxOpenRequests) || has(self.tokensPerMinute)
                      || has(self.tokensPerHour) || has(self.requestsPerMinute) ||
                      has(self.claimValues) || has(self.models) || has(self.budget)
                      || has(self.userBudget) || has(self.users) || has(self.userHeader)
                      || has(self.maxOutputTokens)
                maxItems: 1000
                minItems: 1
                type: array
                x-kubernetes-list-map-keys:
                - name
                x-kubernetes-list-type: map
              jwt:
                description: 'JWT lists the OpenID Connect (OIDC) issuers whose bearer
                  tokens are accepted. Requests without a valid token or API key receive
                  a 401 response. Since: Gangway 0.5.0. Limits: 1 to 8 items.'
                items:
                  description: TokenPolicyIssuer is an OIDC issuer, such as your SSO
                    provider or the cluster's service account issuer.
                  properties:
                    allowUnlisted:
                      description: AllowUnlisted specifies whether to accept valid
                        tokens that do not match any client. For such a token, Gangway
                        derives the client name from the issuer and the claim specified
                        by `clientClaim`. With a public issuer, this setting grants
                        access to anyone who can obtain a token for the audience.
                      type: boolean
                    audienceClaim:
                      description: 'AudienceClaim is the claim that contains the audience,
                        such as `client_id` in Amazon Cognito access tokens. Since:
                        Gangway 0.6.0. Default: aud. Limits: 1 to 256 characters.
                        Example: client_id'
                      example: client_id
                      maxLength: 256
                      minLength: 1
                      type: string
                    audiences:
                      description: 'Audiences lists the accepted audiences. The claim
                        specified by `audienceClaim` must contain one of these values.
                        Limits: 1 to 16 items. Example: ["llm"]'
                      example:
                      - llm
                      items:
                        maxLength: 512
                        minLength: 1
                        type: string
                      maxItems: 16
                      minItems: 1
                      type: array
                      x-kubernetes-list-type: set
                    caConfigMap:
                      description: 'CAConfigMap is the name of a ConfigMap in the
                        same namespace. The ConfigMap''s `ca.crt` key contains the
                        CA certificates for the server that provides the signing keys.
                        The server must use HTTPS. If unset, Gangway trusts public
                        CAs. Limits: 1 to 253 characters. Example: company-ca'
                      example: company-ca
                      maxLength: 253
                      minLength: 1
                      type: string
                    clientClaim:
                      default: sub
                      description: 'ClientClaim is the claim that Gangway compares
                        with each client''s `claimValues` list. The claim can contain
                        a string or a list of strings. Default: sub. Limits: 1 to
                        256 characters. Example: groups'
                      example: groups
                      maxLength: 256
                      minLength: 1
                      type: string
                    issuer:
                      description: 'Issuer is the issuer''s identifier, which must
                        exactly match the `iss` claim in its tokens. Limits: up to
                        512 characters. Example: https://login.example.com/realms/staff'
                      example: https://login.example.com/realms/staff
                      maxLength: 512
                      type: string
                      x-kubernetes-validations:
                      - message: 'must be an https or http URL without user, query
                          and fragment: copy the claim iss of a token'
                        rule: isURL(self) && self.matches('^https?://[^/?#@]+(/[^?#]*)?$')
                    jwksURL:
                      description: 'JWKSURL is the URL of the issuer''s signing keys.
                        Set this field if the issuer does not publish a discovery
                        document under its URL. Since: Gangway 0.6.0. Limits: up to
                        512 characters. Example: https://login.example.com/adfs/discovery/keys'
                      example: https://login.example.com/adfs/discovery/keys
                      maxLength: 512
                      type: string
                      x-kubernetes-validations:
                      - message: 'must be an https or http URL without user and fragment:
                          copy jwks_uri from the issuer''s metadata'
                        rule: isURL(self) && self.matches('^https?://[^/?#@]+([/?][^#]*)?$')
                    name:
                      description: 'Name identifies this issuer in `claimValues` entries
                        of the form `NAME:VALUE`. You can leave one issuer unnamed.
                        Entries that do not start with an issuer''s name apply to
                        the unnamed issuer. Limits: up to 63 characters. Example:
                        cluster'
                      example: cluster
                      maxLength: 63
                      type: string
                      x-kubernetes-validations:
                      - message: must contain only lowercase letters, digits and -,
                          such as cluster
                        rule: self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')
                    service:
                      description: Service references the Service from which Gangway
                        fetches the issuer's signing keys. The Service overrides the
                        host in `jwksURL` or `issuer`.
                      properties:
                        name:
                          description: 'Name is the name of the Service. Limits: up
                            to 63 characters. Example: keycloak'
                          example: keycloak
                          maxLength: 63
                          pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                          type: string
                        namespace:
                          description: 'Namespace is the namespace of the Service.
                            A cross-namespace reference requires a ReferenceGrant.
                            Limits: up to 63 characters. Example: sign-in'
                          example: sign-in
                          maxLength: 63
                          pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                          type: string
                        port:
                          description: 'Port is the Service port to connect to. Limits:
                            1 to 65535.'
                          format: int32
                          maximum: 65535
                          minimum: 1
                          type: integer
                        scheme:
                          description: Scheme is the protocol that the port uses.
                            If unset, Gangway uses the scheme of `jwksURL`. If both
                            fields are unset, Gangway uses the scheme of `issuer`.
                          enum:
                          - http
                          - https
                          type: string
                      required:
                      - name
                      - port
                      type: object
                    userClaim:
                      description: 'UserClaim is the claim that identifies the user
                        for usage records and `userBudget`. Choose a claim that users
                        cannot edit. If a token omits the claim, Gangway uses the
                        `sub` claim. Gangway stores the user''s identity only if an
                        applicable policy sets `userClaim`, `userBudget`, or `users`.
                        Email addresses are compared without regard to case, except
                        in `sub`. Since: Gangway 0.7.0. Limits: 1 to 256 characters.
                        Example: preferred_username'
                      example: preferred_username
                      maxLength: 256
                      minLength: 1
                      type: string
                  required:
                  - audiences
                  - issuer
                  type: object
                  x-kubernetes-validations:
                  - fieldPath: .jwksURL
                    message: 'must use https, like the issuer: change this URL, or
                      set service for a server in the cluster'
                    rule: '!has(self.jwksURL) || has(self.service) || self.jwksURL.startsWith(''https://'')
                      || !self.issuer.startsWith(''https://'')'
                maxItems: 8
                minItems: 1
                type: array
                x-kubernetes-list-type: atomic
                x-kubernetes-validations:
                - message: 'lists an issuer twice: merge the two entries, and list
                    all their audiences'
                  rule: self.all(a, self.exists_one(b, b.issuer == a.issuer))
                - message: 'lists several unnamed issuers, so claimValues would be
                    ambiguous: give all but one a name, and write their values as
                    NAME:VALUE'
                  rule: self.filter(a, !has(a.name)).size() <= 1
                - message: 'lists a name twice: give each issuer a unique name'
                  rule: self.all(a, !has(a.name) || self.exists_one(b, has(b.name)
                    && b.name == a.name))
              maxOpenRequests:
                description: 'MaxOpenRequests is the maximum number of in-flight and
                  queued inference requests for each client, model, or user, depending
                  on `scope`. Each proxy Pod enforces the limit separately. The `onLimit`
                  field determines how the Gateway handles additional requests. Since:
                  Gangway 0.3.0. Limits: 1 or more.'
                format: int32
                minimum: 1
                type: integer
              maxOutputTokens:
                description: 'MaxOutputTokens is the maximum number of output tokens
                  for each completion. The Gateway lowers a higher limit in a request,
                  and adds this limit to a request that has none. If several of a
                  route''s policies set a client''s maximum, the lowest value applies.
                  Since: Gangway 0.9.0. Limits: 1 or more. Example: 8192'
                example: 8192
                format: int32
                minimum: 1
                type: integer
              onLimit:
                default: reject
                description: 'OnLimit determines how the Gateway handles a request
                  that exceeds a limit: return a 429 response, queue the request,
                  or only report it. Default: reject.'
                enum:
                - reject
                - queue
                - warn
                type: string
              prices:
                description: 'Prices lists the token prices for each model. Requests
                  for models without a price are not charged. Since: Gangway 0.5.0.
                  Limits: 1 to 1000 items.'
                items:
                  description: TokenPolicyPrice is a model's price per million tokens.
                    All prices and budgets in a policy use the same currency.
                  properties:
                    cacheWrite:
                      description: 'CacheWrite is the price per million input tokens
                        that a provider, such as Anthropic, reports as cache writes.
                        Since: Gangway 0.6.0. Limits: up to 32 characters. Example:
                        "0.25"'
                      example: "0.25"
                      maxLength: 32
                      type: string
                      x-kubernetes-validations:
                      - message: 'must be a decimal number in quotes, with up to 9
                          digits before the point and 6 after it: write it like "0.20",
                          without a currency'
                        rule: self.matches('^[0-9]{1,9}([.][0-9]{1,6})?$')
                    cachedInput:
                      description: 'CachedInput is the price per million input tokens
                        that the server found in its cache. Limits: up to 32 characters.
                        Example: "0.02"'
                      example: "0.02"
                      maxLength: 32
                      type: string
                      x-kubernetes-validations:
                      - message: 'must be a decimal number in quotes, with up to 9
                          digits before the point and 6 after it: write it like "0.20",
                          without a currency'
                        rule: self.matches('^[0-9]{1,9}([.][0-9]{1,6})?$')
                    input:
                      description: 'Input is the price per million input tokens. Limits:
                        up to 32 characters. Example: "0.20"'
                      example: "0.20"
                      maxLength: 32
                      type: string
                      x-kubernetes-validations:
                      - message: 'must be a decimal number in quotes, with up to 9
                          digits before the point and 6 after it: write it like "0.20",
                          without a currency'
                        rule: self.matches('^[0-9]{1,9}([.][0-9]{1,6})?$')
                    model:
                      description: 'Model is the name of the Kubernetes object for
                        the model or AIService, not the model name that clients send
                        in requests. The price applies to all of the model''s names,
                        aliases, and adapters. An entry in the form `NAME` matches
                        models in every namespace. An entry in the form `NAMESPACE/NAME`
                        takes precedence. Limits: 1 to 317 characters. Example: coder'
                      example: coder
                      maxLength: 317
                      minLength: 1
                      type: string
                    output:
                      description: 'Output is the price per million output tokens.
                        If unset, output tokens are free. Limits: up to 32 characters.
                        Example: "0.80"'
                      example: "0.80"
                      maxLength: 32
                      type: string
                      x-kubernetes-validations:
                      - message: 'must be a decimal number in quotes, with up to 9
                          digits before the point and 6 after it: write it like "0.20",
                          without a currency'
                        rule: self.matches('^[0-9]{1,9}([.][0-9]{1,6})?$')
                  required:
                  - input
                  - model
                  type: object
                maxItems: 1000
                minItems: 1
                type: array
                x-kubernetes-list-map-keys:
                - model
                x-kubernetes-list-type: map
              priority:
                description: 'Priority determines which waiting requests a model serves
                  first. Higher values take precedence. If several of a route''s policies
                  set a client''s priority, the lowest value applies. If no policy
                  sets a priority, the default is 0. Since: Gangway 0.3.0. Limits:
                  -1000 to 1000.'
                format: int32
                maximum: 1000
                minimum: -1000
                type: integer
              queue:
                description: Queue limits how many requests can be queued and for
                  how long. Requests that exceed these limits receive a 429 response.
                properties:
                  maxRequests:
                    description: 'MaxRequests is the maximum number of queued requests.
                      Default: 100. Limits: 1 to 10000.'
                    format: int32
                    maximum: 10000
                    minimum: 1
                    type: integer
                  timeoutSeconds:
                    description: 'TimeoutSeconds is the maximum time that a request
                      can wait in the queue. Default: 60. Limits: 1 to 600.'
                    format: int32
                    maximum: 600
                    minimum: 1
                    type: integer
                type: object
              requestsPerMinute:
                description: 'RequestsPerMinute is the maximum number of requests
                  per minute, regardless of HTTP method. Limits: 1 or more.'
                format: int64
                minimum: 1
                type: integer
              reservedOutputTokens:
                description: 'ReservedOutputTokens is the number of tokens that the
                  Gateway reserves for each completion, unless the request sets a
                  lower maximum. Default: 4096. Limits: 1 or more.'
                format: int32
                minimum: 1
                type: integer
              scope:
                default: apiKey
                description: 'Scope determines whether limits apply per client, per
                  model, or per end user of a client. To limit both clients and users,
                  use two policies. If none of a route''s policies sets `apiKeys`
                  or `jwt`, the Gateway attributes all requests to one client. Default:
                  apiKey.'
                enum:
                - apiKey
                - model
                - user
                type: string
              targetRefs:
                description: 'TargetRefs lists the Gateways, ListenerSets, HTTPRoutes,
                  or GRPCRoutes that the policy applies to. Targets must be in the
                  same namespace as the policy. Use `sectionName` to select a listener
                  or rule. All targets share the same rate limit counters. Limits:
                  1 to 16 items.'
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
                - message: 'must have the group gateway.networking.k8s.io and the
                    kind Gateway, ListenerSet, HTTPRoute or GRPCRoute: for a model,
                    target its HTTPRoute'
                  rule: self.all(t, t.group == 'gateway.networking.k8s.io' && t.kind
                    in ['Gateway', 'ListenerSet', 'HTTPRoute', 'GRPCRoute'])
              tokensPerHour:
                description: 'TokensPerHour is the maximum number of input and output
                  tokens, combined, per hour. Limits: 1 or more.'
                format: int64
                minimum: 1
                type: integer
              tokensPerMinute:
                description: 'TokensPerMinute is the maximum number of input and output
                  tokens, combined, per minute. Limits: 1 or more.'
                format: int64
                minimum: 1
                type: integer
              usage:
                description: 'Usage enables usage recording for each client and model
                  when set to `{}`. Setting `prices` or a budget also enables usage
                  recording. Since: Gangway 0.5.0.'
                type: object
              userBudget:
                description: 'UserBudget limits each user''s daily or monthly usage.
                  The client''s budget also applies. Requests without a user count
                  only toward the client''s budget. Since: Gangway 0.7.0.'
                properties:
                  allowFreeModels:
                    description: 'AllowFreeModels keeps free models available after
                      `cost` is spent. A model is free if it has an entry in `prices`
                      in which every amount is 0. The `tokens` limit still applies
                      to all models. Since: Gangway 0.9.0.'
                    type: boolean
                  cost:
                    description: 'Cost is the maximum total cost per period, calculated
                      from `prices`. Limits: up to 32 characters. Example: "500"'
                    example: "500"
                    maxLength: 32
                    type: string
                    x-kubernetes-validations:
                    - message: 'must be more than 0: raise it, or remove the client''s
                        keys and claimValues'
                      rule: '!self.matches(''^[0.]+$'')'
                    - message: 'must be a decimal number in quotes, with up to 9 digits
                        before the point and 6 after it: write it like "0.20", without
                        a currency'
                      rule: self.matches('^[0-9]{1,9}([.][0-9]{1,6})?$')
                  onLimit:
                    default: reject
                    description: 'OnLimit determines whether the Gateway rejects or
                      only reports a request that exceeds the budget. Default: reject.'
                    enum:
                    - reject
                    - warn
                    type: string
                  per:
                    default: Month
                    description: 'Per is the period after which the budget resets.
                      Default: Month.'
                    enum:
                    - Day
                    - Month
                    type: string
                  tokens:
                    description: 'Tokens is the maximum number of input and output
                      tokens, combined, per period. If you also set `cost`, the budget
                      is exhausted when either limit is reached. Limits: 1 or more.'
                    format: int64
                    minimum: 1
                    type: integer
                type: object
                x-kubernetes-validations:
                - message: 'has no effect: set cost or tokens'
                  rule: has(self.cost) || has(self.tokens)
                - fieldPath: .allowFreeModels
                  message: 'needs cost, because a tokens budget also applies to free
                    models: set cost, or remove this field'
                  rule: has(self.cost) || !has(self.allowFreeModels) || !self.allowFreeModels
            required:
            - targetRefs
            type: object
            x-kubernetes-validations:
            - message: 'has no effect: set apiKeys, jwt, allowedClients, tokensPerMinute,
                tokensPerHour, requestsPerMinute, priority, maxOpenRequests, maxOutputTokens,
                budget, userBudget, cacheIsolation, prices, usage or clients'
              rule: has(self.apiKeys) || has(self.tokensPerMinute) || has(self.tokensPerHour)
                || has(self.requestsPerMinute) || has(self.priority) || has(self.maxOpenRequests)
                || has(self.clients) || has(self.jwt) || has(self.prices) || has(self.budget)
                || has(self.usage) || has(self.allowedClients) || has(self.userBudget)
                || has(self.cacheIsolation) || has(self.maxOutputTokens)
            - fieldPath: .clients
              message: 'cannot have maxOpenRequests with scope: model, where all clients
                share a counter: remove it, or use another scope'
              rule: '!has(self.clients) || self.scope != ''model'' || self.clients.all(c,
                !has(c.maxOpenRequests))'
            - fieldPath: .burst
              message: 'needs tokensPerMinute or requestsPerMinute: set one, or remove
                this field'
              rule: '!has(self.burst) || has(self.tokensPerMinute) || has(self.requestsPerMinute)
                || has(self.clients) && self.clients.exists(c, has(c.tokensPerMinute)
                || has(c.requestsPerMinute))'
            - fieldPath: .queue
              message: 'needs onLimit: queue: set it, or remove this field'
              rule: '!has(self.queue) || self.onLimit == ''queue'''
          status:
            description: Status reports the `Accepted` and `ResolvedRefs` conditions
              for each affected Gateway.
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
