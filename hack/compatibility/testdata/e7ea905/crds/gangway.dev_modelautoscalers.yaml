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
          ModelAutoscaler scales a model or one of its roles based on the requests that Gangway's Gateway counts.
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
                description: 'MaxReplicas is the maximum number of replicas. Limits:
                  1 or more. Example: 8'
                example: 8
                format: int32
                minimum: 1
                type: integer
              minReplicas:
                default: 1
                description: 'MinReplicas is the minimum number of replicas and must
                  be at least 1. To scale an idle model to zero, set `gatewayRef.scaleToZero`
                  on the model. Default: 1.'
                format: int32
                type: integer
                x-kubernetes-validations:
                - message: 'must be at least 1: to scale an idle model to zero, set
                    gatewayRef.scaleToZero on the model'
                  rule: self >= 1
              scaleDownDelay:
                default: 5m
                description: 'ScaleDownDelay is how long the autoscaler waits after
                  a sustained drop in load before removing replicas. The autoscaler
                  removes at most half of the replicas within each delay period. If
                  a traffic burst ends while the replicas added for it are still loading,
                  the autoscaler removes those replicas before the delay ends. Default:
                  5m. Limits: up to 28 characters.'
                maxLength: 28
                type: string
                x-kubernetes-validations:
                - message: must be a positive duration such as 500ms, 10s or 1h30m
                  rule: self.matches('^([0-9]{1,5}(h|m|s|ms)){1,4}$') && duration(self)
                    > duration('0s')
              scaleTargetRef:
                description: ScaleTargetRef is the object to scale. This field is
                  immutable.
                properties:
                  apiVersion:
                    description: 'APIVersion is the API version of the target. Limits:
                      up to 253 characters. Example: workload.serving.volcano.sh/v1alpha1'
                    example: workload.serving.volcano.sh/v1alpha1
                    maxLength: 253
                    type: string
                  kind:
                    description: 'Kind determines what is scaled: a ModelServing''s
                      ServingGroups, a VLLMService''s Pods, or a RoleScalingAdapter''s
                      role replicas. Example: ModelServing'
                    enum:
                    - ModelServing
                    - VLLMService
                    - RoleScalingAdapter
                    example: ModelServing
                    type: string
                  name:
                    description: 'Name is the name of the target. Limits: up to 253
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
                description: 'Schedules raises `minReplicas` at certain times, such
                  as working hours. If schedules overlap, the highest `minReplicas`
                  value applies. An active schedule also scales a model up from zero
                  and keeps it running. Since: Gangway 0.7.0. Limits: up to 32 items.'
                items:
                  description: |-
                    ScheduleWindow is a weekly schedule that keeps a minimum number of replicas running.
                    Since: Gangway 0.7.0.
                  properties:
                    days:
                      description: 'Days lists the days on which the schedule starts:
                        `Mon`, `Tue`, `Wed`, `Thu`, `Fri`, `Sat`, or `Sun`. Since:
                        Gangway 0.7.0. Default: every day. Limits: up to 7 items.
                        Example: ["Mon","Tue","Wed","Thu","Fri"]'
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
                      description: 'From is the start time, as `HH:MM`. Replicas begin
                        loading the model at this time. Since: Gangway 0.7.0. Limits:
                        up to 64 characters. Example: 07:30'
                      example: "07:30"
                      maxLength: 64
                      type: string
                      x-kubernetes-validations:
                      - messageExpression: '''"%s" must be a time from 00:00 to 23:59:
                          write two digits each for the hour and the minute, such
                          as "07:30"''.format([self])'
                        rule: self.matches('^([01][0-9]|2[0-3]):[0-5][0-9]$')
                    minReplicas:
                      description: 'MinReplicas is the minimum number of replicas
                        while the schedule is active. The value cannot exceed `maxReplicas`.
                        A schedule never lowers the minimum below `spec.minReplicas`.
                        Since: Gangway 0.7.0. Example: 4'
                      example: 4
                      format: int32
                      type: integer
                      x-kubernetes-validations:
                      - message: 'must be at least 1: to scale to zero outside the
                          schedules, set gatewayRef.scaleToZero on the model'
                        rule: self >= 1
                    name:
                      description: 'Name identifies the schedule in the status and
                        in Events. Since: Gangway 0.7.0. Limits: 1 to 63 characters.
                        Example: office'
                      example: office
                      maxLength: 63
                      minLength: 1
                      type: string
                    timeZone:
                      description: 'TimeZone is `UTC` or an IANA time zone name in
                        the form `Area/City`. The schedule follows daylight saving
                        time changes. Since: Gangway 0.7.0. Limits: up to 64 characters.
                        Example: Europe/Berlin'
                      example: Europe/Berlin
                      maxLength: 64
                      type: string
                      x-kubernetes-validations:
                      - message: 'must be UTC or an IANA time zone: use Area/City
                          with the correct capitalization, such as Europe/Berlin or
                          America/New_York'
                        messageExpression: '''"%s" must be UTC or an IANA time zone:
                          use Area/City with the correct capitalization, such as Europe/Berlin
                          or America/New_York''.format([self])'
                        rule: self.matches('^(UTC|[A-Z][A-Za-z]+(/[A-Z][-+_A-Za-z0-9]*)+)$')
                          && timestamp('2026-01-01T00:00:00Z').getHours(self) >= 0
                    to:
                      description: 'To is the end time, as `HH:MM`. If the end time
                        is not later than `from`, the schedule ends the next day.
                        For a full day, set `from` to `00:00` and `to` to `24:00`.
                        Since: Gangway 0.7.0. Limits: up to 64 characters. Example:
                        19:00'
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
                description: 'TargetRequests is the desired number of in-flight and
                  queued sequences per replica. Most requests count as one sequence.
                  A request that has several prompts or sets `n` above 1 counts as
                  one sequence per completion. If unset, the target is 75% of a replica''s
                  capacity, which leaves spare capacity while new replicas start.
                  Limits: 1 or more. Example: 24'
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
                ''schedule "%s" has minReplicas %d, which is more than maxReplicas
                (%d): raise maxReplicas or lower minReplicas in the schedule''.format([w.name,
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
            description: Status is the observed state. The default status means that
              the control plane has not processed the object yet.
            properties:
              conditions:
                description: Conditions contains the `Ready` condition.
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
                  requests. This field is unset while the autoscaler is inactive.
                format: int32
                type: integer
              lastScaleTime:
                description: LastScaleTime is when the autoscaler last scaled the
                  target.
                format: date-time
                type: string
              observedGeneration:
                description: ObservedGeneration is the most recent generation that
                  Gangway has processed.
                format: int64
                type: integer
              requests:
                description: Requests is the number of in-flight and queued requests
                  at the last status update.
                format: int32
                type: integer
              schedule:
                description: 'Schedule reports the active schedule. This field is
                  unset while the autoscaler is inactive. Since: Gangway 0.7.0.'
                properties:
                  message:
                    description: 'Message describes the active schedule, its end time,
                      and the next schedule. Since: Gangway 0.7.0.'
                    type: string
                  minReplicas:
                    description: 'MinReplicas is the minimum number of replicas that
                      the active schedule requires. Since: Gangway 0.7.0.'
                    format: int32
                    type: integer
                  nextChange:
                    description: 'NextChange is the time of the next schedule change,
                      in RFC 3339 format. The timestamp uses the UTC offset of the
                      schedule that starts or ends at that time. This field is unset
                      if the same schedule is always active. Since: Gangway 0.7.0.'
                    type: string
                  window:
                    description: 'Window is the name of the active schedule with the
                      highest `minReplicas`, if any. Since: Gangway 0.7.0.'
                    type: string
                type: object
              servingReplicas:
                description: ServingReplicas is the number of replicas that can serve
                  requests.
                format: int32
                type: integer
              targetRequests:
                description: 'TargetRequests is the effective target, in sequences
                  per replica. This field is unset until a replica''s capacity is
                  known. Since: Gangway 0.4.0.'
                format: int32
                type: integer
              targetRequestsSource:
                description: 'TargetRequestsSource describes the source of the `targetRequests`
                  value. Since: Gangway 0.4.0.'
                type: string
            type: object
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources:
      status: {}
