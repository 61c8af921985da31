---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    controller-gen.kubebuilder.io/version: v0.23.0
  name: modelautoscalers.gangway.dev
spec:
  group: gangway.dev
  names:
    categories:
    - all
    kind: ModelAutoscaler
    listKind: ModelAutoscalerList
    plural: modelautoscalers
    shortNames:
    - mas
    singular: modelautoscaler
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.scaleTargetRef.kind
      name: Kind
      priority: 1
      type: string
    - jsonPath: .spec.scaleTargetRef.name
      name: Target
      type: string
    - jsonPath: .spec.minReplicas
      name: Min
      type: integer
    - jsonPath: .spec.maxReplicas
      name: Max
      type: integer
    - description: Open and waiting requests when the status last changed
      jsonPath: .status.requests
      name: Requests
      type: integer
    - jsonPath: .status.desiredReplicas
      name: Desired
      type: integer
    - jsonPath: .status.servingReplicas
      name: Serving
      type: integer
    - jsonPath: .status.conditions[?(@.type=="Ready")].status
      name: Ready
      type: string
    - jsonPath: .status.conditions[?(@.type=="Ready")].reason
      name: Reason
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    - jsonPath: .status.conditions[?(@.type=="Ready")].message
      name: Message
      type: string
    - jsonPath: .status.schedule.window
      name: Window
      priority: 1
      type: string
    - jsonPath: .status.schedule.nextChange
      name: Next-Change
      priority: 1
      type: string
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: |-
          ModelAutoscaler sets the replicas of a model, or of one of its roles, by the requests that Gangway's own Gateway counts.
          Since: Gangway 0.3.0.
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
              maxReplicas:
                description: 'MaxReplicas is the highest number of replicas. Limits:
                  1 or more. Example: 8'
                example: 8
                format: int32
                minimum: 1
                type: integer
              minReplicas:
                default: 1
                description: 'MinReplicas is the lowest number of replicas, at least
                  1. To stop an idle model, set its gatewayRef.scaleToZero. Default:
                  1.'
                format: int32
                type: integer
                x-kubernetes-validations:
                - message: 'must be at least 1: to stop an idle model, set gatewayRef.scaleToZero
                    of the model'
                  rule: self >= 1
              scaleDownDelay:
                default: 5m
                description: 'ScaleDownDelay is how long the load must stay lower
                  before replicas are removed. Within this time, at most half of them
                  are removed. Replicas that are still loading when the burst that
                  they were added for has ended are removed sooner. Default: 5m. Limits:
                  up to 28 characters.'
                maxLength: 28
                type: string
                x-kubernetes-validations:
                - message: must be a positive duration such as 500ms, 10s or 1h30m
                  rule: self.matches('^([0-9]{1,5}(h|m|s|ms)){1,4}$') && duration(self)
                    > duration('0s')
              scaleTargetRef:
                description: ScaleTargetRef is the object to scale. It cannot be changed.
                properties:
                  apiVersion:
                    description: 'APIVersion is that of the kind. Limits: up to 253
                      characters. Example: workload.serving.volcano.sh/v1alpha1'
                    example: workload.serving.volcano.sh/v1alpha1
                    maxLength: 253
                    type: string
                  kind:
                    description: 'Kind says what a replica is: a ServingGroup of a
                      ModelServing, a Pod of a VLLMService, or a replica of the role
                      of a RoleScalingAdapter. Example: ModelServing'
                    enum:
                    - ModelServing
                    - VLLMService
                    - RoleScalingAdapter
                    example: ModelServing
                    type: string
                  name:
                    description: 'Name is the name of the object. Limits: up to 253
                      characters. Example: qwen'
                    example: qwen
                    maxLength: 253
                    type: string
                    x-kubernetes-validations:
                    - message: 'must be the name of an object in the same namespace:
                        lower-case letters, digits, ''-'' and ''.'''
                      rule: self.matches('^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$')
                required:
                - apiVersion
                - kind
                - name
                type: object
                x-kubernetes-validations:
                - message: 'cannot be changed: create another ModelAutoscaler'
                  rule: self == oldSelf
                - fieldPath: .apiVersion
                  message: must be workload.serving.volcano.sh/v1alpha1 for a ModelServing
                  rule: self.kind != 'ModelServing' || self.apiVersion == 'workload.serving.volcano.sh/v1alpha1'
                - fieldPath: .apiVersion
                  message: must be aiinfra.example.com/v1alpha1 for a VLLMService
                  rule: self.kind != 'VLLMService' || self.apiVersion == 'aiinfra.example.com/v1alpha1'
                - fieldPath: .apiVersion
                  message: must be gangway.dev/v1alpha1 for a RoleScalingAdapter
                  rule: self.kind != 'RoleScalingAdapter' || self.apiVersion == 'gangway.dev/v1alpha1'
              schedules:
                description: 'Schedules are windows of time, such as working hours,
                  that raise minReplicas. Of several open windows, the highest number
                  counts. A window also wakes a sleeping model, and keeps it awake.
                  Since: Gangway 0.7.0. Limits: up to 32 items.'
                items:
                  description: 'ScheduleWindow is a time of the week in which a model
                    is awake and has a minimum of replicas. Since: Gangway 0.7.0.'
                  properties:
                    days:
                      description: 'Days are the days on which the window begins:
                        Mon, Tue, Wed, Thu, Fri, Sat or Sun. Since: Gangway 0.7.0.
                        Default: every day. Limits: up to 7 items. Example: ["Mon","Tue","Wed","Thu","Fri"]'
                      example:
                      - Mon
                      - Tue
                      - Wed
                      - Thu
                      - Fri
                      items:
                        maxLength: 64
                        type: string
                        x-kubernetes-validations:
                        - messageExpression: '''"%s" must be one of Mon, Tue, Wed,
                            Thu, Fri, Sat and Sun: list each day, such as [Mon, Tue,
                            Wed]''.format([self])'
                          rule: self in ['Mon', 'Tue', 'Wed', 'Thu', 'Fri', 'Sat',
                            'Sun']
                      maxItems: 7
                      type: array
                      x-kubernetes-list-type: set
                      x-kubernetes-validations:
                      - message: 'must not be empty: list days, such as [Mon, Tue],
                          or leave the field out for every day'
                        rule: size(self) > 0
                    from:
                      description: 'From is the time of day at which the window begins,
                        as HH:MM. The replicas begin to load then. Since: Gangway
                        0.7.0. Limits: up to 64 characters. Example: 07:30'
                      example: "07:30"
                      maxLength: 64
                      type: string
                      x-kubernetes-validations:
                      - messageExpression: '''"%s" must be a time from 00:00 to 23:59:
                          write two digits each for the hour and the minute, such
                          as "07:30"''.format([self])'
                        rule: self.matches('^([01][0-9]|2[0-3]):[0-5][0-9]$')
                    minReplicas:
                      description: 'MinReplicas is the lowest number of replicas during
                        the window, up to maxReplicas. It never lowers the autoscaler''s
                        own minReplicas. Since: Gangway 0.7.0. Example: 4'
                      example: 4
                      format: int32
                      type: integer
                      x-kubernetes-validations:
                      - message: 'must be at least 1: to let the model sleep outside
                          its windows, set gatewayRef.scaleToZero of the model'
                        rule: self >= 1
                    name:
                      description: 'Name identifies the window in the status and in
                        Events. Since: Gangway 0.7.0. Limits: 1 to 63 characters.
                        Example: office'
                      example: office
                      maxLength: 63
                      minLength: 1
                      type: string
                    timeZone:
                      description: 'TimeZone is UTC, or a name of the IANA time zone
                        database in the form Area/City. The window follows the changes
                        of that zone''s clock. Since: Gangway 0.7.0. Limits: up to
                        64 characters. Example: Europe/Berlin'
                      example: Europe/Berlin
                      maxLength: 64
                      type: string
                      x-kubernetes-validations:
                      - message: 'must be UTC or an IANA time zone: write Area/City
                          with its capitals, such as Europe/Berlin or America/New_York'
                        messageExpression: '''"%s" must be UTC or an IANA time zone:
                          write Area/City with its capitals, such as Europe/Berlin
                          or America/New_York''.format([self])'
                        rule: self.matches('^(UTC|[A-Z][A-Za-z]+(/[A-Z][-+_A-Za-z0-9]*)+)$')
                          && timestamp('2026-01-01T00:00:00Z').getHours(self) >= 0
                    to:
                      description: 'To is the time of day at which the window ends,
                        as HH:MM. If to is not later than from, the window ends on
                        the next day. A whole day is from 00:00 to 24:00. Since: Gangway
                        0.7.0. Limits: up to 64 characters. Example: 19:00'
                      example: "19:00"
                      maxLength: 64
                      type: string
                      x-kubernetes-validations:
                      - messageExpression: '''"%s" must be a time from 00:00 to 24:00:
                          write two digits each for the hour and the minute, such
                          as "19:00"''.format([self])'
                        rule: self.matches('^(([01][0-9]|2[0-3]):[0-5][0-9]|24:00)$')
                  required:
                  - from
                  - minReplicas
                  - name
                  - timeZone
                  - to
                  type: object
                maxItems: 32
                type: array
                x-kubernetes-list-map-keys:
                - name
                x-kubernetes-list-type: map
              targetRequests:
                description: 'TargetRequests is the number of open and waiting sequences
                  for each replica of the target. Most requests are one sequence;
                  one with a list of prompts, or with n above 1, counts once for each
                  answer. Without it, the target is three quarters of what a replica
                  runs at once, which leaves a reserve for the time in which a new
                  one loads. Limits: 1 or more. Example: 24'
                example: 24
                format: int32
                minimum: 1
                type: integer
            required:
            - maxReplicas
            - scaleTargetRef
            type: object
            x-kubernetes-validations:
            - fieldPath: .maxReplicas
              messageExpression: '''%d is less than minReplicas, which is %d: raise
                maxReplicas or lower minReplicas''.format([self.maxReplicas, self.minReplicas])'
              rule: self.maxReplicas >= self.minReplicas
            - fieldPath: .schedules
              messageExpression: 'self.schedules.map(w, w.minReplicas > self.maxReplicas,
                ''the window "%s" has minReplicas %d, which is more than maxReplicas,
                which is %d: raise maxReplicas or lower minReplicas of the window''.format([w.name,
                w.minReplicas, self.maxReplicas]))[0]'
              rule: '!has(self.schedules) || self.schedules.all(w, w.minReplicas <=
                self.maxReplicas)'
          status:
            default:
              conditions:
              - lastTransitionTime: "1970-01-01T00:00:00Z"
                message: waiting for the control plane of Gangway's own Gateway; check
                  that it is installed
                reason: Pending
                status: Unknown
                type: Ready
              observedGeneration: -1
            description: Status is the observed state. The default shows that the
              control plane of the Gateway has not seen the object yet.
            properties:
              conditions:
                description: 'Conditions: Ready.'
                items:
                  description: Condition contains details for one aspect of the current
                    state of this API Resource.
                  properties:
                    lastTransitionTime:
                      description: lastTransitionTime is the last time the condition
                        transitioned from one status to another. This should be when
                        the underlying condition changed.  If that is not known, then
                        using the time when the API field changed is acceptable.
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
                        that the condition was set based upon. For instance, if .metadata.generation
                        is currently 12, but the .status.conditions[x].observedGeneration
                        is 9, the condition is out of date with respect to the current
                        state of the instance. Limits: 0 or more.'
                      format: int64
                      minimum: 0
                      type: integer
                    reason:
                      description: 'reason contains a programmatic identifier indicating
                        the reason for the condition''s last transition. Producers
                        of specific condition types may define expected values and
                        meanings for this field, and whether the values are considered
                        a guaranteed API. The value should be a CamelCase string.
                        This field may not be empty. Limits: 1 to 1024 characters.'
                      maxLength: 1024
                      minLength: 1
                      pattern: ^[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?$
                      type: string
                    status:
                      description: status of the condition, one of True, False, Unknown.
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
                type: array
                x-kubernetes-list-map-keys:
                - type
                x-kubernetes-list-type: map
              desiredReplicas:
                description: DesiredReplicas is the number of replicas that the autoscaler
                  asks for. It is not set while the autoscaler does nothing.
                format: int32
                type: integer
              lastScaleTime:
                description: LastScaleTime is when the autoscaler last changed the
                  replicas.
                format: date-time
                type: string
              observedGeneration:
                description: ObservedGeneration is the most recent generation that
                  this status is based on.
                format: int64
                type: integer
              requests:
                description: Requests is the number of open and waiting requests when
                  the status last changed. It is also written when it has been wrong
                  by a factor of two for some time.
                format: int32
                type: integer
              schedule:
                description: 'Schedule says which window of spec.schedules holds.
                  It is not set while the autoscaler does nothing. Since: Gangway
                  0.7.0.'
                properties:
                  message:
                    description: 'Message says in words which window holds and until
                      when, and names the next window. Since: Gangway 0.7.0.'
                    type: string
                  minReplicas:
                    description: 'MinReplicas is the minReplicas of that window. Since:
                      Gangway 0.7.0.'
                    format: int32
                    type: integer
                  nextChange:
                    description: 'NextChange is when the window that holds next changes,
                      in RFC 3339 with the offset of the window that begins or ends
                      then. It is not set if one window always holds. Since: Gangway
                      0.7.0.'
                    type: string
                  window:
                    description: 'Window is the name of the open window with the highest
                      minReplicas. It is not set between windows. Since: Gangway 0.7.0.'
                    type: string
                type: object
              servingReplicas:
                description: ServingReplicas is the number of replicas that can answer
                  requests.
                format: int32
                type: integer
              targetRequests:
                description: 'TargetRequests is the number of sequences for each replica
                  that the autoscaler works with: that of the spec, or its default.
                  It is not set until the size of a replica is known. Since: Gangway
                  0.4.0.'
                format: int32
                type: integer
              targetRequestsSource:
                description: 'TargetRequestsSource says in words where that number
                  comes from. Since: Gangway 0.4.0.'
                type: string
            type: object
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources:
      status: {}
