---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    controller-gen.kubebuilder.io/version: v0.23.0
  name: rolescalingadapters.gangway.dev
spec:
  group: gangway.dev
  names:
    categories:
    - all
    kind: RoleScalingAdapter
    listKind: RoleScalingAdapterList
    plural: rolescalingadapters
    shortNames:
    - rsa
    singular: rolescalingadapter
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.modelServing
      name: ModelServing
      type: string
    - jsonPath: .spec.role
      name: Role
      type: string
    - description: Desired role replicas in all ServingGroups
      jsonPath: .spec.replicas
      name: Desired
      type: integer
    - description: Role replicas that exist in all ServingGroups
      jsonPath: .status.replicas
      name: Current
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
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: |-
          RoleScalingAdapter lets you scale one role of a ModelServing with a HorizontalPodAutoscaler, KEDA, or `kubectl`.
          Since: Gangway 0.1.0.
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
              modelServing:
                description: 'ModelServing is the name of a ModelServing in the same
                  namespace. This field is immutable. Limits: 1 to 63 characters.
                  Example: sample'
                example: sample
                maxLength: 63
                minLength: 1
                type: string
                x-kubernetes-validations:
                - message: 'cannot be changed: create another RoleScalingAdapter'
                  rule: self == oldSelf
              replicas:
                description: 'Replicas is the desired total number of role replicas
                  across all ServingGroups. Gangway rounds the value up so that every
                  ServingGroup has the same number of replicas. If unset, Gangway
                  sets this field to the current number of role replicas. Limits:
                  0 or more.'
                format: int32
                minimum: 0
                type: integer
              role:
                description: 'Role is the name of the role. This field is immutable.
                  Limits: 1 to 12 characters. Example: decode'
                example: decode
                maxLength: 12
                minLength: 1
                type: string
                x-kubernetes-validations:
                - message: 'cannot be changed: create another RoleScalingAdapter'
                  rule: self == oldSelf
            required:
            - modelServing
            - role
            type: object
          status:
            default:
              observedGeneration: -1
            description: Status is the observed state. The default status tells tools
              such as Flux that Gangway has not processed the object yet.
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
              observedGeneration:
                description: ObservedGeneration is the most recent generation that
                  Gangway has processed.
                format: int64
                type: integer
              replicas:
                description: Replicas is the number of role replicas whose Pods all
                  exist, across all ServingGroups.
                format: int32
                type: integer
              selector:
                description: Selector selects the entry Pod of each role replica in
                  all ServingGroups. The scale subresource reports this selector.
                type: string
            type: object
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources:
      scale:
        labelSelectorPath: .status.selector
        specReplicasPath: .spec.replicas
        statusReplicasPath: .status.replicas
      status: {}
