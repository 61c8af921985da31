---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    controller-gen.kubebuilder.io/version: v0.23.0
  name: vllmservices.aiinfra.example.com
spec:
  group: aiinfra.example.com
  names:
    categories:
    - all
    kind: VLLMService
    listKind: VLLMServiceList
    plural: vllmservices
    shortNames:
    - vllm
    singular: vllmservice
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .status.conditions[?(@.type=="Ready")].status
      name: Ready
      type: string
    - jsonPath: .status.phase
      name: Phase
      type: string
    - description: Replicas that are Ready
      jsonPath: .status.readyReplicas
      name: Available
      type: integer
    - description: Desired number of replicas
      jsonPath: .spec.replicas
      name: Replicas
      type: integer
    - jsonPath: .spec.gatewayRef.host
      name: Host
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    - jsonPath: .status.message
      name: Message
      type: string
    - jsonPath: .spec.modelName
      name: Model
      priority: 1
      type: string
    - jsonPath: .status.address
      name: Address
      priority: 1
      type: string
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: |-
          VLLMService serves one model with vLLM. Gangway creates a Deployment and a Service. If you set `gatewayRef`,
          Gangway also creates an HTTPRoute.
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
              affinity:
                description: Affinity sets the Pods' scheduling constraints.
                properties:
                  nodeAffinity:
                    description: Describes node affinity scheduling rules for the
                      pod.
                    properties:
                      preferredDuringSchedulingIgnoredDuringExecution:
                        description: The scheduler will prefer to schedule pods to
                          nodes that satisfy the affinity expressions specified by
                          this field, but it may choose a node that violates one or
                          more of the expressions. The node that is most preferred
                          is the one with the greatest sum of weights, i.e. for each
                          node that meets all of the scheduling requirements (resource
                          request, requiredDuringScheduling affinity expressions,
                          etc.), compute a sum by iterating through the elements of
                          this field and adding "weight" to the sum if the node matches
                          the corresponding matchExpressions; the node(s) with the
                          highest sum are the most preferred.
                        items:
                          description: |-
                            An empty preferred scheduling term matches all objects with implicit weight 0
                            (i.e. it's a no-op). A null preferred scheduling term matches no objects (i.e. is also a no-op).
                          properties:
                            preference:
                              description: A node selector term, associated with the
                                corresponding weight.
                              properties:
                                matchExpressions:
                                  description: A list of node selector requirements
                                    by node's labels.
                                  items:
                                    description: |-
                                      A node selector requirement is a selector that contains values, a key, and an operator
                                      that relates the key and values.
                                    properties:
                                      key:
                                        description: The label key that the selector
                                          applies to.
                                        type: string
                                      operator:
                                        description: Represents a key's relationship
                                          to a set of values. Valid operators are
                                          In, NotIn, Exists, DoesNotExist. Gt, and
                                          Lt.
                                        type: string
                                      values:
                                        description: An array of string values. If
                                          the operator is In or NotIn, the values
                                          array must be non-empty. If the operator
                                          is Exists or DoesNotExist, the values array
                                          must be empty. If the operator is Gt or
                                          Lt, the values array must have a single
                                          element, which will be interpreted as an
                                          integer. This array is replaced during a
                                          strategic merge patch.
                                        items:
                                          type: string
                                        type: array
                                        x-kubernetes-list-type: atomic
                                    required:
                                    - key
                                    - operator
                                    type: object
                                  type: array
                                  x-kubernetes-list-type: atomic
                                matchFields:
                                  description: A list of node selector requirements
                                    by node's fields.
                                  items:
                                    description: |-
                                      A node selector requirement is a selector that contains values, a key, and an operator
                                      that relates the key and values.
                                    properties:
                                      key:
                                        description: The label key that the selector
                                          applies to.
                                        type: string
                                      operator:
                                        description: Represents a key's relationship
                                          to a set of values. Valid operators are
                                          In, NotIn, Exists, DoesNotExist. Gt, and
                                          Lt.
                                        type: string
                                      values:
                                        description: An array of string values. If
                                          the operator is In or NotIn, the values
                                          array must be non-empty. If the operator
                                          is Exists or DoesNotExist, the values array
                                          must be empty. If the operator is Gt or
                                          Lt, the values array must have a single
                                          element, which will be interpreted as an
                                          integer. This array is replaced during a
                                          strategic merge patch.
                                        items:
                                          type: string
                                        type: array
                                        x-kubernetes-list-type: atomic
                                    required:
                                    - key
                                    - operator
                                    type: object
                                  type: array
                                  x-kubernetes-list-type: atomic
                              type: object
                              x-kubernetes-map-type: atomic
                            weight:
                              description: Weight associated with matching the corresponding
                                nodeSelectorTerm, in the range 1-100.
                              format: int32
                              type: integer
                          required:
                          - preference
                          - weight
                          type: object
                        type: array
                        x-kubernetes-list-type: atomic
                      requiredDuringSchedulingIgnoredDuringExecution:
                        description: If the affinity requirements specified by this
                          field are not met at scheduling time, the pod will not be
                          scheduled onto the node. If the affinity requirements specified
                          by this field cease to be met at some point during pod execution
                          (e.g. due to an update), the system may or may not try to
                          eventually evict the pod from its node.
                        properties:
                          nodeSelectorTerms:
                            description: Required. A list of node selector terms.
                              The terms are ORed.
                            items:
                              description: |-
                                A null or empty node selector term matches no objects. The requirements of
                                them are ANDed.
                                The TopologySelectorTerm type implements a subset of the NodeSelectorTerm.
                              properties:
                                matchExpressions:
                                  description: A list of node selector requirements
                                    by node's labels.
                                  items:
                                    description: |-
                                      A node selector requirement is a selector that contains values, a key, and an operator
                                      that relates the key and values.
                                    properties:
                                      key:
                                        description: The label key that the selector
                                          applies to.
                                        type: string
                                      operator:
                                        description: Represents a key's relationship
                                          to a set of values. Valid operators are
                                          In, NotIn, Exists, DoesNotExist. Gt, and
                                          Lt.
                                        type: string
                                      values:
                                        description: An array of string values. If
                                          the operator is In or NotIn, the values
                                          array must be non-empty. If the operator
                                          is Exists or DoesNotExist, the values array
                                          must be empty. If the operator is Gt or
                                          Lt, the values array must have a single
                                          element, which will be interpreted as an
                                          integer. This array is replaced during a
                                          strategic merge patch.
                                        items:
                                          type: string
                                        type: array
                                        x-kubernetes-list-type: atomic
                                    required:
                                    - key
                                    - operator
                                    type: object
                                  type: array
                                  x-kubernetes-list-type: atomic
                                matchFields:
                                  description: A list of node selector requirements
                                    by node's fields.
                                  items:
                                    description: |-
                                      A node selector requirement is a selector that contains values, a key, and an operator
                                      that relates the key and values.
                                    properties:
                                      key:
                                        description: The label key that the selector
                                          applies to.
                                        type: string
                                      operator:
                                        description: Represents a key's relationship
                                          to a set of values. Valid operators are
                                          In, NotIn, Exists, DoesNotExist. Gt, and
                                          Lt.
                                        type: string
                                      values:
                                        description: An array of string values. If
                                          the operator is In or NotIn, the values
                                          array must be non-empty. If the operator
                                          is Exists or DoesNotExist, the values array
                                          must be empty. If the operator is Gt or
                                          Lt, the values array must have a single
                                          element, which will be interpreted as an
                                          integer. This array is replaced during a
                                          strategic merge patch.
                                        items:
                                          type: string
                                        type: array
                                        x-kubernetes-list-type: atomic
                                    required:
                                    - key
                                    - operator
                                    type: object
                                  type: array
                                  x-kubernetes-list-type: atomic
                              type: object
                              x-kubernetes-map-type: atomic
                            type: array
                            x-kubernetes-list-type: atomic
                        required:
                        - nodeSelectorTerms
                        type: object
                        x-kubernetes-map-type: atomic
                    type: object
                  podAffinity:
                    description: Describes pod affinity scheduling rules (e.g. co-locate
                      this pod in the same node, zone, etc. as some other pod(s)).
                    properties:
                      preferredDuringSchedulingIgnoredDuringExecution:
                        description: The scheduler will prefer to schedule pods to
                          nodes that satisfy the affinity expressions specified by
                          this field, but it may choose a node that violates one or
                          more of the expressions. The node that is most preferred
                          is the one with the greatest sum of weights, i.e. for each
                          node that meets all of the scheduling requirements (resource
                          request, requiredDuringScheduling affinity expressions,
                          etc.), compute a sum by iterating through the elements of
                          this field and adding "weight" to the sum if the node has
                          pods which matches the corresponding podAffinityTerm; the
                          node(s) with the highest sum are the most preferred.
                        items:
                          description: The weights of all of the matched WeightedPodAffinityTerm
                            fields are added per-node to find the most preferred node(s)
                          properties:
                            podAffinityTerm:
                              description: Required. A pod affinity term, associated
                                with the corresponding weight.
                              properties:
                                labelSelector:
                                  description: A label query over a set of resources,
                                    in this case pods. If it's null, this PodAffinityTerm
                                    matches with no Pods.
                                  properties:
                                    matchExpressions:
                                      description: matchExpressions is a list of label
                                        selector requirements. The requirements are
                                        ANDed.
                                      items:
                                        description: |-
                                          A label selector requirement is a selector that contains values, a key, and an operator that
                                          relates the key and values.
                                        properties:
                                          key:
                                            description: key is the label key that
                                              the selector applies to.
                                            type: string
                                          operator:
                                            description: operator represents a key's
                                              relationship to a set of values. Valid
                                              operators are In, NotIn, Exists and
                                              DoesNotExist.
                                            type: string
                                          values:
                                            description: values is an array of string
                                              values. If the operator is In or NotIn,
                                              the values array must be non-empty.
                                              If the operator is Exists or DoesNotExist,
                                              the values array must be empty. This
                                              array is replaced during a strategic
                                              merge patch.
                                            items:
                                              type: string
                                            type: array
                                            x-kubernetes-list-type: atomic
                                        required:
                                        - key
                                        - operator
                                        type: object
                                      type: array
                                      x-kubernetes-list-type: atomic
                                    matchLabels:
                                      additionalProperties:
                                        type: string
                                      description: matchLabels is a map of {key,value}
                                        pairs. A single {key,value} in the matchLabels
                                        map is equivalent to an element of matchExpressions,
                                        whose key field is "key", the operator is
                                        "In", and the values array contains only "value".
                                        The requirements are ANDed.
                                      type: object
                                  type: object
                                  x-kubernetes-map-type: atomic
                                matchLabelKeys:
                                  description: MatchLabelKeys is a set of pod label
                                    keys to select which pods will be taken into consideration.
                                    The keys are used to lookup values from the incoming
                                    pod labels, those key-value labels are merged
                                    with `labelSelector` as `key in (value)` to select
                                    the group of existing pods which pods will be
                                    taken into consideration for the incoming pod's
                                    pod (anti) affinity. Keys that don't exist in
                                    the incoming pod labels will be ignored. The default
                                    value is empty. The same key is forbidden to exist
                                    in both matchLabelKeys and labelSelector. Also,
                                    matchLabelKeys cannot be set when labelSelector
                                    isn't set.
                                  items:
                                    type: string
                                  type: array
                                  x-kubernetes-list-type: atomic
                                mismatchLabelKeys:
                                  description: MismatchLabelKeys is a set of pod label
                                    keys to select which pods will be taken into consideration.
                                    The keys are used to lookup values from the incoming
                                    pod labels, those key-value labels are merged
                                    with `labelSelector` as `key notin (value)` to
                                    select the group of existing pods which pods will
                                    be taken into consideration for the incoming pod's
                                    pod (anti) affinity. Keys that don't exist in
                                    the incoming pod labels will be ignored. The default
                                    value is empty. The same key is forbidden to exist
                                    in both mismatchLabelKeys and labelSelector. Also,
                                    mismatchLabelKeys cannot be set when labelSelector
                                    isn't set.
                                  items:
                                    type: string
                                  type: array
                                  x-kubernetes-list-type: atomic
                                namespaceSelector:
                                  description: A label query over the set of namespaces
                                    that the term applies to. The term is applied
                                    to the union of the namespaces selected by this
                                    field and the ones listed in the namespaces field.
                                    null selector and null or empty namespaces list
                                    means "this pod's namespace". An empty selector
                                    ({}) matches all namespaces.
                                  properties:
                                    matchExpressions:
                                      description: matchExpressions is a list of label
                                        selector requirements. The requirements are
                                        ANDed.
                                      items:
                                        description: |-
                                          A label selector requirement is a selector that contains values, a key, and an operator that
                                          relates the key and values.
                                        properties:
                                          key:
                                            description: key is the label key that
                                              the selector applies to.
                                            type: string
                                          operator:
                                            description: operator represents a key's
                                              relationship to a set of values. Valid
                                              operators are In, NotIn, Exists and
                                              DoesNotExist.
                                            type: string
                                          values:
                                            description: values is an array of string
                                              values. If the operator is In or NotIn,
                                              the values array must be non-empty.
                                              If the operator is Exists or DoesNotExist,
                                              the values array must be empty. This
                                              array is replaced during a strategic
                                              merge patch.
                                            items:
                                              type: string
                                            type: array
                                            x-kubernetes-list-type: atomic
                                        required:
                                        - key
                                        - operator
                                        type: object
                                      type: array
                                      x-kubernetes-list-type: atomic
                                    matchLabels:
                                      additionalProperties:
                                        type: string
                                      description: matchLabels is a map of {key,value}
                                        pairs. A single {key,value} in the matchLabels
                                        map is equivalent to an element of matchExpressions,
                                        whose key field is "key", the operator is
                                        "In", and the values array contains only "value".
                                        The requirements are ANDed.
                                      type: object
                                  type: object
                                  x-kubernetes-map-type: atomic
                                namespaces:
                                  description: namespaces specifies a static list
                                    of namespace names that the term applies to. The
                                    term is applied to the union of the namespaces
                                    listed in this field and the ones selected by
                                    namespaceSelector. null or empty namespaces list
                                    and null namespaceSelector means "this pod's namespace".
                                  items:
                                    type: string
                                  type: array
                                  x-kubernetes-list-type: atomic
                                topologyKey:
                                  description: This pod should be co-located (affinity)
                                    or not co-located (anti-affinity) with the pods
                                    matching the labelSelector in the specified namespaces,
                                    where co-located is defined as running on a node
                                    whose value of the label with key topologyKey
                                    matches that of any node on which any of the selected
                                    pods is running. Empty topologyKey is not allowed.
                                  type: string
                              required:
                              - topologyKey
                              type: object
                            weight:
                              description: weight associated with matching the corresponding
                                podAffinityTerm, in the range 1-100.
                              format: int32
                              type: integer
                          required:
                          - podAffinityTerm
                          - weight
                          type: object
                        type: array
                        x-kubernetes-list-type: atomic
                      requiredDuringSchedulingIgnoredDuringExecution:
                        description: If the affinity requirements specified by this
                          field are not met at scheduling time, the pod will not be
                          scheduled onto the node. If the affinity requirements specified
                          by this field cease to be met at some point during pod execution
                          (e.g. due to a pod label update), the system may or may
                          not try to eventually evict the pod from its node. When
                          there are multiple elements, the lists of nodes corresponding
                          to each podAffinityTerm are intersected, i.e. all terms
                          must be satisfied.
                        items:
                          description: |-
                            Defines a set of pods (namely those matching the labelSelector
                            relative to the given namespace(s)) that this pod should be
                            co-located (affinity) or not co-located (anti-affinity) with,
                            where co-located is defined as running on a node whose value of
                            the label with key <topologyKey> matches that of any node on which
                            a pod of the set of pods is running
                          properties:
                            labelSelector:
                              description: A label query over a set of resources,
                                in this case pods. If it's null, this PodAffinityTerm
                                matches with no Pods.
                              properties:
                                matchExpressions:
                                  description: matchExpressions is a list of label
                                    selector requirements. The requirements are ANDed.
                                  items:
                                    description: |-
                                      A label selector requirement is a selector that contains values, a key, and an operator that
                                      relates the key and values.
                                    properties:
                                      key:
                                        description: key is the label key that the
                                          selector applies to.
                                        type: string
                                      operator:
                                        description: operator represents a key's relationship
                                          to a set of values. Valid operators are
                                          In, NotIn, Exists and DoesNotExist.
                                        type: string
                                      values:
                                        description: values is an array of string
                                          values. If the operator is In or NotIn,
                                          the values array must be non-empty. If the
                                          operator is Exists or DoesNotExist, the
                                          values array must be empty. This array is
                                          replaced during a strategic merge patch.
                                        items:
                                          type: string
                                        type: array
                                        x-kubernetes-list-type: atomic
                                    required:
                                    - key
                                    - operator
                                    type: object
                                  type: array
                                  x-kubernetes-list-type: atomic
                                matchLabels:
                                  additionalProperties:
                                    type: string
                                  description: matchLabels is a map of {key,value}
                                    pairs. A single {key,value} in the matchLabels
                                    map is equivalent to an element of matchExpressions,
                                    whose key field is "key", the operator is "In",
                                    and the values array contains only "value". The
                                    requirements are ANDed.
                                  type: object
                              type: object
                              x-kubernetes-map-type: atomic
                            matchLabelKeys:
                              description: MatchLabelKeys is a set of pod label keys
                                to select which pods will be taken into consideration.
                                The keys are used to lookup values from the incoming
                                pod labels, those key-value labels are merged with
                                `labelSelector` as `key in (value)` to select the
                                group of existing pods which pods will be taken into
                                consideration for the incoming pod's pod (anti) affinity.
                                Keys that don't exist in the incoming pod labels will
                                be ignored. The default value is empty. The same key
                                is forbidden to exist in both matchLabelKeys and labelSelector.
                                Also, matchLabelKeys cannot be set when labelSelector
                                isn't set.
                              items:
                                type: string
                              type: array
                              x-kubernetes-list-type: atomic
                            mismatchLabelKeys:
                              description: MismatchLabelKeys is a set of pod label
                                keys to select which pods will be taken into consideration.
                                The keys are used to lookup values from the incoming
                                pod labels, those key-value labels are merged with
                                `labelSelector` as `key notin (value)` to select the
                                group of existing pods which pods will be taken into
                                consideration for the incoming pod's pod (anti) affinity.
                                Keys that don't exist in the incoming pod labels will
                                be ignored. The default value is empty. The same key
                                is forbidden to exist in both mismatchLabelKeys and
                                labelSelector. Also, mismatchLabelKeys cannot be set
                                when labelSelector isn't set.
                              items:
                                type: string
                              type: array
                              x-kubernetes-list-type: atomic
                            namespaceSelector:
                              description: A label query over the set of namespaces
                                that the term applies to. The term is applied to the
                                union of the namespaces selected by this field and
                                the ones listed in the namespaces field. null selector
                                and null or empty namespaces list means "this pod's
                                namespace". An empty selector ({}) matches all namespaces.
                              properties:
                                matchExpressions:
                                  description: matchExpressions is a list of label
                                    selector requirements. The requirements are ANDed.
                                  items:
                                    description: |-
                                      A label selector requirement is a selector that contains values, a key, and an operator that
                                      relates the key and values.
                                    properties:
                                      key:
                                        description: key is the label key that the
                                          selector applies to.
                                        type: string
                                      operator:
                                        description: operator represents a key's relationship
                                          to a set of values. Valid operators are
                                          In, NotIn, Exists and DoesNotExist.
                                        type: string
                                      values:
                                        description: values is an array of string
                                          values. If the operator is In or NotIn,
                                          the values array must be non-empty. If the
                                          operator is Exists or DoesNotExist, the
                                          values array must be empty. This array is
                                          replaced during a strategic merge patch.
                                        items:
                                          type: string
                                        type: array
                                        x-kubernetes-list-type: atomic
                                    required:
                                    - key
                                    - operator
                                    type: object
                                  type: array
                                  x-kubernetes-list-type: atomic
                                matchLabels:
                                  additionalProperties:
                                    type: string
                                  description: matchLabels is a map of {key,value}
                                    pairs. A single {key,value} in the matchLabels
                                    map is equivalent to an element of matchExpressions,
                                    whose key field is "key", the operator is "In",
                                    and the values array contains only "value". The
                                    requirements are ANDed.
                                  type: object
                              type: object
                              x-kubernetes-map-type: atomic
                            namespaces:
                              description: namespaces specifies a static list of namespace
                                names that the term applies to. The term is applied
                                to the union of the namespaces listed in this field
                                and the ones selected by namespaceSelector. null or
                                empty namespaces list and null namespaceSelector means
                                "this pod's namespace".
                              items:
                                type: string
                              type: array
                              x-kubernetes-list-type: atomic
                            topologyKey:
                              description: This pod should be co-located (affinity)
                                or not co-located (anti-affinity) with the pods matching
                                the labelSelector in the specified namespaces, where
                                co-located is defined as running on a node whose value
                                of the label with key topologyKey matches that of
                                any node on which any of the selected pods is running.
                                Empty topologyKey is not allowed.
                              type: string
                          required:
                          - topologyKey
                          type: object
                        type: array
                        x-kubernetes-list-type: atomic
                    type: object
                  podAntiAffinity:
                    description: Describes pod anti-affinity scheduling rules (e.g.
                      avoid putting this pod in the same node, zone, etc. as some
                      other pod(s)).
                    properties:
                      preferredDuringSchedulingIgnoredDuringExecution:
                        description: The scheduler will prefer to schedule pods to
                          nodes that satisfy the anti-affinity expressions specified
                          by this field, but it may choose a node that violates one
                          or more of the expressions. The node that is most preferred
                          is the one with the greatest sum of weights, i.e. for each
                          node that meets all of the scheduling requirements (resource
                          request, requiredDuringScheduling anti-affinity expressions,
                          etc.), compute a sum by iterating through the elements of
                          this field and subtracting "weight" from the sum if the
                          node has pods which matches the corresponding podAffinityTerm;
                          the node(s) with the highest sum are the most preferred.
                        items:
                          description: The weights of all of the matched WeightedPodAffinityTerm
                            fields are added per-node to find the most preferred node(s)
                          properties:
                            podAffinityTerm:
                              description: Required. A pod affinity term, associated
                                with the corresponding weight.
                              properties:
                                labelSelector:
                                  description: A label query over a set of resources,
                                    in this case pods. If it's null, this PodAffinityTerm
                                    matches with no Pods.
                                  properties:
                                    matchExpressions:
                                      description: matchExpressions is a list of label
                                        selector requirements. The requirements are
                                        ANDed.
                                      items:
                                        description: |-
                                          A label selector requirement is a selector that contains values, a key, and an operator that
                                          relates the key and values.
                                        properties:
                                          key:
                                            description: key is the label key that
                                              the selector applies to.
                                            type: string
                                          operator:
                                            description: operator represents a key's
                                              relationship to a set of values. Valid
                                              operators are In, NotIn, Exists and
                                              DoesNotExist.
                                            type: string
                                          values:
                                            description: values is an array of string
                                              values. If the operator is In or NotIn,
                                              the values array must be non-empty.
                                              If the operator is Exists or DoesNotExist,
                                              the values array must be empty. This
                                              array is replaced during a strategic
                                              merge patch.
                                            items:
                                              type: string
                                            type: array
                                            x-kubernetes-list-type: atomic
                                        required:
                                        - key
                                        - operator
                                        type: object
                                      type: array
                                      x-kubernetes-list-type: atomic
                                    matchLabels:
                                      additionalProperties:
                                        type: string
                                      description: matchLabels is a map of {key,value}
                                        pairs. A single {key,value} in the matchLabels
                                        map is equivalent to an element of matchExpressions,
                                        whose key field is "key", the operator is
                                        "In", and the values array contains only "value".
                                        The requirements are ANDed.
                                      type: object
                                  type: object
                                  x-kubernetes-map-type: atomic
                                matchLabelKeys:
                                  description: MatchLabelKeys is a set of pod label
                                    keys to select which pods will be taken into consideration.
                                    The keys are used to lookup values from the incoming
                                    pod labels, those key-value labels are merged
                                    with `labelSelector` as `key in (value)` to select
                                    the group of existing pods which pods will be
                                    taken into consideration for the incoming pod's
                                    pod (anti) affinity. Keys that don't exist in
                                    the incoming pod labels will be ignored. The default
                                    value is empty. The same key is forbidden to exist
                                    in both matchLabelKeys and labelSelector. Also,
                                    matchLabelKeys cannot be set when labelSelector
                                    isn't set.
                                  items:
                                    type: string
                                  type: array
                                  x-kubernetes-list-type: atomic
                                mismatchLabelKeys:
                                  description: MismatchLabelKeys is a set of pod label
                                    keys to select which pods will be taken into consideration.
                                    The keys are used to lookup values from the incoming
                                    pod labels, those key-value labels are merged
                                    with `labelSelector` as `key notin (value)` to
                                    select the group of existing pods which pods will
                                    be taken into consideration for the incoming pod's
                                    pod (anti) affinity. Keys that don't exist in
                                    the incoming pod labels will be ignored. The default
                                    value is empty. The same key is forbidden to exist
                                    in both mismatchLabelKeys and labelSelector. Also,
                                    mismatchLabelKeys cannot be set when labelSelector
                                    isn't set.
                                  items:
                                    type: string
                                  type: array
                                  x-kubernetes-list-type: atomic
                                namespaceSelector:
                                  description: A label query over the set of namespaces
                                    that the term applies to. The term is applied
                                    to the union of the namespaces selected by this
                                    field and the ones listed in the namespaces field.
                                    null selector and null or empty namespaces list
                                    means "this pod's namespace". An empty selector
                                    ({}) matches all namespaces.
                                  properties:
                                    matchExpressions:
                                      description: matchExpressions is a list of label
                                        selector requirements. The requirements are
                                        ANDed.
                                      items:
                                        description: |-
                                          A label selector requirement is a selector that contains values, a key, and an operator that
                                          relates the key and values.
                                        properties:
                                          key:
                                            description: key is the label key that
                                              the selector applies to.
                                            type: string
                                          operator:
                                            description: operator represents a key's
                                              relationship to a set of values. Valid
                                              operators are In, NotIn, Exists and
                                              DoesNotExist.
                                            type: string
                                          values:
                                            description: values is an array of string
                                              values. If the operator is In or NotIn,
                                              the values array must be non-empty.
                                              If the operator is Exists or DoesNotExist,
                                              the values array must be empty. This
                                              array is replaced during a strategic
                                              merge patch.
                                            items:
                                              type: string
                                            type: array
                                            x-kubernetes-list-type: atomic
                                        required:
                                        - key
                                        - operator
                                        type: object
                                      type: array
                                      x-kubernetes-list-type: atomic
                                    matchLabels:
                                      additionalProperties:
                                        type: string
                                      description: matchLabels is a map of {key,value}
                                        pairs. A single {key,value} in the matchLabels
                                        map is equivalent to an element of matchExpressions,
                                        whose key field is "key", the operator is
                                        "In", and the values array contains only "value".
                                        The requirements are ANDed.
                                      type: object
                                  type: object
                                  x-kubernetes-map-type: atomic
                                namespaces:
                                  description: namespaces specifies a static list
                                    of namespace names that the term applies to. The
                                    term is applied to the union of the namespaces
                                    listed in this field and the ones selected by
                                    namespaceSelector. null or empty namespaces list
                                    and null namespaceSelector means "this pod's namespace".
                                  items:
                                    type: string
                                  type: array
                                  x-kubernetes-list-type: atomic
                                topologyKey:
                                  description: This pod should be co-located (affinity)
                                    or not co-located (anti-affinity) with the pods
                                    matching the labelSelector in the specified namespaces,
                                    where co-located is defined as running on a node
                                    whose value of the label with key topologyKey
                                    matches that of any node on which any of the selected
                                    pods is running. Empty topologyKey is not allowed.
                                  type: string
                              required:
                              - topologyKey
                              type: object
                            weight:
                              description: weight associated with matching the corresponding
                                podAffinityTerm, in the range 1-100.
                              format: int32
                              type: integer
                          required:
                          - podAffinityTerm
                          - weight
                          type: object
                        type: array
                        x-kubernetes-list-type: atomic
                      requiredDuringSchedulingIgnoredDuringExecution:
                        description: If the anti-affinity requirements specified by
                          this field are not met at scheduling time, the pod will
                          not be scheduled onto the node. If the anti-affinity requirements
                          specified by this field cease to be met at some point during
                          pod execution (e.g. due to a pod label update), the system
                          may or may not try to eventually evict the pod from its
                          node. When there are multiple elements, the lists of nodes
                          corresponding to each podAffinityTerm are intersected, i.e.
                          all terms must be satisfied.
                        items:
                          description: |-
                            Defines a set of pods (namely those matching the labelSelector
                            relative to the given namespace(s)) that this pod should be
                            co-located (affinity) or not co-located (anti-affinity) with,
                            where co-located is defined as running on a node whose value of
                            the label with key <topologyKey> matches that of any node on which
                            a pod of the set of pods is running
                          properties:
                            labelSelector:
                              description: A label query over a set of resources,
                                in this case pods. If it's null, this PodAffinityTerm
                                matches with no Pods.
                              properties:
                                matchExpressions:
                                  description: matchExpressions is a list of label
                                    selector requirements. The requirements are ANDed.
                                  items:
                                    description: |-
                                      A label selector requirement is a selector that contains values, a key, and an operator that
                                      relates the key and values.
                                    properties:
                                      key:
                                        description: key is the label key that the
                                          selector applies to.
                                        type: string
                                      operator:
                                        description: operator represents a key's relationship
                                          to a set of values. Valid operators are
                                          In, NotIn, Exists and DoesNotExist.
                                        type: string
                                      values:
                                        description: values is an array of string
                                          values. If the operator is In or NotIn,
                                          the values array must be non-empty. If the
                                          operator is Exists or DoesNotExist, the
                                          values array must be empty. This array is
                                          replaced during a strategic merge patch.
                                        items:
                                          type: string
                                        type: array
                                        x-kubernetes-list-type: atomic
                                    required:
                                    - key
                                    - operator
                                    type: object
                                  type: array
                                  x-kubernetes-list-type: atomic
                                matchLabels:
                                  additionalProperties:
                                    type: string
                                  description: matchLabels is a map of {key,value}
                                    pairs. A single {key,value} in the matchLabels
                                    map is equivalent to an element of matchExpressions,
                                    whose key field is "key", the operator is "In",
                                    and the values array contains only "value". The
                                    requirements are ANDed.
                                  type: object
                              type: object
                              x-kubernetes-map-type: atomic
                            matchLabelKeys:
                              description: MatchLabelKeys is a set of pod label keys
                                to select which pods will be taken into consideration.
                                The keys are used to lookup values from the incoming
                                pod labels, those key-value labels are merged with
                                `labelSelector` as `key in (value)` to select the
                                group of existing pods which pods will be taken into
                                consideration for the incoming pod's pod (anti) affinity.
                                Keys that don't exist in the incoming pod labels will
                                be ignored. The default value is empty. The same key
                                is forbidden to exist in both matchLabelKeys and labelSelector.
                                Also, matchLabelKeys cannot be set when labelSelector
                                isn't set.
                              items:
                                type: string
                              type: array
                              x-kubernetes-list-type: atomic
                            mismatchLabelKeys:
                              description: MismatchLabelKeys is a set of pod label
                                keys to select which pods will be taken into consideration.
                                The keys are used to lookup values from the incoming
                                pod labels, those key-value labels are merged with
                                `labelSelector` as `key notin (value)` to select the
                                group of existing pods which pods will be taken into
                                consideration for the incoming pod's pod (anti) affinity.
                                Keys that don't exist in the incoming pod labels will
                                be ignored. The default value is empty. The same key
                                is forbidden to exist in both mismatchLabelKeys and
                                labelSelector. Also, mismatchLabelKeys cannot be set
                                when labelSelector isn't set.
                              items:
                                type: string
                              type: array
                              x-kubernetes-list-type: atomic
                            namespaceSelector:
                              description: A label query over the set of namespaces
                                that the term applies to. The term is applied to the
                                union of the namespaces selected by this field and
                                the ones listed in the namespaces field. null selector
                                and null or empty namespaces list means "this pod's
                                namespace". An empty selector ({}) matches all namespaces.
                              properties:
                                matchExpressions:
                                  description: matchExpressions is a list of label
                                    selector requirements. The requirements are ANDed.
                                  items:
                                    description: |-
                                      A label selector requirement is a selector that contains values, a key, and an operator that
                                      relates the key and values.
                                    properties:
                                      key:
                                        description: key is the label key that the
                                          selector applies to.
                                        type: string
                                      operator:
                                        description: operator represents a key's relationship
                                          to a set of values. Valid operators are
                                          In, NotIn, Exists and DoesNotExist.
                                        type: string
                                      values:
                                        description: values is an array of string
                                          values. If the operator is In or NotIn,
                                          the values array must be non-empty. If the
                                          operator is Exists or DoesNotExist, the
                                          values array must be empty. This array is
                                          replaced during a strategic merge patch.
                                        items:
                                          type: string
                                        type: array
                                        x-kubernetes-list-type: atomic
                                    required:
                                    - key
                                    - operator
                                    type: object
                                  type: array
                                  x-kubernetes-list-type: atomic
                                matchLabels:
                                  additionalProperties:
                                    type: string
                                  description: matchLabels is a map of {key,value}
                                    pairs. A single {key,value} in the matchLabels
                                    map is equivalent to an element of matchExpressions,
                                    whose key field is "key", the operator is "In",
                                    and the values array contains only "value". The
                                    requirements are ANDed.
                                  type: object
                              type: object
                              x-kubernetes-map-type: atomic
                            namespaces:
                              description: namespaces specifies a static list of namespace
                                names that the term applies to. The term is applied
                                to the union of the namespaces listed in this field
                                and the ones selected by namespaceSelector. null or
                                empty namespaces list and null namespaceSelector means
                                "this pod's namespace".
                              items:
                                type: string
                              type: array
                              x-kubernetes-list-type: atomic
                            topologyKey:
                              description: This pod should be co-located (affinity)
                                or not co-located (anti-affinity) with the pods matching
                                the labelSelector in the specified namespaces, where
                                co-located is defined as running on a node whose value
                                of the label with key topologyKey matches that of
                                any node on which any of the selected pods is running.
                                Empty topologyKey is not allowed.
                              type: string
                          required:
                          - topologyKey
                          type: object
                        type: array
                        x-kubernetes-list-type: atomic
                    type: object
                type: object
              command:
                description: 'Command replaces the image''s entrypoint. The command
                  must start the vLLM server with the arguments that Gangway appends:
                  the model, flags from other fields, and `extraArgs`. Since: Gangway
                  0.4.0. Example: ["vllm","serve"]'
                example:
                - vllm
                - serve
                items:
                  type: string
                type: array
                x-kubernetes-list-type: atomic
              engineArgs:
                default: {}
                description: EngineArgs configures the vLLM engine.
                properties:
                  dtype:
                    default: auto
                    description: 'Dtype is the data type for weights and activations
                      (`--dtype`). Default: auto.'
                    type: string
                  gpuMemoryUtilization:
                    description: 'GPUMemoryUtilization is the fraction of GPU memory
                      to use (`--gpu-memory-utilization`). The value must be greater
                      than 0 and at most 1. Example: "0.9"'
                    example: "0.9"
                    type: string
                  maxModelLen:
                    default: 4096
                    description: 'MaxModelLen is the context window in tokens (`--max-model-len`).
                      vLLM fails to start if the model supports fewer tokens. To use
                      the model''s maximum, list this field in `omit`. Default: 4096.
                      Limits: 1 or more.'
                    format: int32
                    minimum: 1
                    type: integer
                  maxNumSeqs:
                    default: 8
                    description: 'MaxNumSeqs is the maximum number of sequences per
                      batch (`--max-num-seqs`). Default: 8. Limits: 1 or more.'
                    format: int32
                    minimum: 1
                    type: integer
                  omit:
                    description: 'Omit lists the fields whose default values Gangway
                      does not pass to vLLM. You can list `dtype`, `maxModelLen`,
                      and `maxNumSeqs`. vLLM then takes the value from `extraArgs`,
                      the `--config` file, or the model. The VLLMService spec still
                      shows the default value. Since: Gangway 0.3.0. Limits: up to
                      3 items. Example: ["maxModelLen","maxNumSeqs"]'
                    example:
                    - maxModelLen
                    - maxNumSeqs
                    items:
                      description: EngineArg is the name of an `engineArgs` field
                        that has a default value and can be listed in `omit`.
                      enum:
                      - dtype
                      - maxModelLen
                      - maxNumSeqs
                      type: string
                    maxItems: 3
                    type: array
                    x-kubernetes-list-type: set
                  pipelineParallelSize:
                    description: 'PipelineParallelSize is the number of pipeline stages
                      (`--pipeline-parallel-size`). Limits: 1 or more.'
                    format: int32
                    minimum: 1
                    type: integer
                  quantization:
                    description: 'Quantization is the weight quantization method (`--quantization`).
                      Example: fp8'
                    example: fp8
                    type: string
                  tensorParallelSize:
                    description: 'TensorParallelSize is the number of GPUs that each
                      layer is split across (`--tensor-parallel-size`). Limits: 1
                      or more.'
                    format: int32
                    minimum: 1
                    type: integer
                type: object
              env:
                description: Env sets environment variables in the vLLM container.
                items:
                  description: EnvVar represents an environment variable present in
                    a Container.
                  properties:
                    name:
                      description: Name of the environment variable. May consist of
                        any printable ASCII characters except '='.
                      type: string
                    value:
                      description: 'Variable references $(VAR_NAME) are expanded using
                        the previously defined environment variables in the container
                        and any service environment variables. If a variable cannot
                        be resolved, the reference in the input string will be unchanged.
                        Double $$ are reduced to a single $, which allows for escaping
                        the $(VAR_NAME) syntax: i.e. "$$(VAR_NAME)" will produce the
                        string literal "$(VAR_NAME)". Escaped references will never
                        be expanded, regardless of whether the variable exists or
                        not. Defaults to "".'
                      type: string
                    valueFrom:
                      description: Source for the environment variable's value. Cannot
                        be used if value is not empty.
                      properties:
                        configMapKeyRef:
                          description: Selects a key of a ConfigMap.
                          properties:
                            key:
                              description: The key to select from the ConfigMap's
                                Data field. Keys in the BinaryData field are not currently
                                propagated to container env vars.
                              type: string
                            name:
                              default: ""
                              description: 'Name of the referent. This field is effectively
                                required, but due to backwards compatibility is allowed
                                to be empty. Instances of this type with an empty
                                value here are almost certainly wrong. More info:
                                https://kubernetes.io/docs/concepts/overview/working-with-objects/names/#names'
                              type: string
                            optional:
                              description: Specify whether the ConfigMap or its key
                                must be defined
                              type: boolean
                          required:
                          - key
                          type: object
                          x-kubernetes-map-type: atomic
                        fieldRef:
                          description: 'Selects a field of the pod: supports metadata.name,
                            metadata.namespace, `metadata.labels[''<KEY>'']`, `metadata.annotations[''<KEY>'']`,
                            spec.nodeName, spec.serviceAccountName, status.hostIP,
                            status.podIP, status.podIPs.'
                          properties:
                            apiVersion:
                              description: Version of the schema the FieldPath is
                                written in terms of, defaults to "v1".
                              type: string
                            fieldPath:
                              description: Path of the field to select in the specified
                                API version.
                              type: string
                          required:
                          - fieldPath
                          type: object
                          x-kubernetes-map-type: atomic
                        fileKeyRef:
                          description: FileKeyRef selects a key of the env file. Requires
                            the EnvFiles feature gate to be enabled.
                          properties:
                            key:
                              description: The key within the env file. An invalid
                                key will prevent the pod from starting. The keys defined
                                within a source may consist of any printable ASCII
                                characters except '='. During Alpha stage of the EnvFiles
                                feature gate, the key size is limited to 128 characters.
                              type: string
                            optional:
                              default: false
                              description: |-
                                Specify whether the file or its key must be defined. If the file or key does not exist, then the env var is not published. If optional is set to true and the specified key does not exist, the environment variable will not be set in the Pod's containers.

                                If optional is set to false and the specified key does not exist, an error will be returned during Pod creation. Default: false.
                              type: boolean
                            path:
                              description: The path within the volume from which to
                                select the file. Must be relative and may not contain
                                the '..' path or start with '..'.
                              type: string
                            volumeName:
                              description: The name of the volume mount containing
                                the env file.
                              type: string
                          required:
                          - key
                          - path
                          - volumeName
                          type: object
                          x-kubernetes-map-type: atomic
                        resourceFieldRef:
                          description: 'Selects a resource of the container: only
                            resources limits and requests (limits.cpu, limits.memory,
                            limits.ephemeral-storage, requests.cpu, requests.memory
                            and requests.ephemeral-storage) are currently supported.'
                          properties:
                            containerName:
                              description: 'Container name: required for volumes,
                                optional for env vars'
                              type: string
                            divisor:
                              anyOf:
                              - type: integer
                              - type: string
                              description: Specifies the output format of the exposed
                                resources, defaults to "1"
                              pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                              x-kubernetes-int-or-string: true
                            resource:
                              description: 'Required: resource to select'
                              type: string
                          required:
                          - resource
                          type: object
                          x-kubernetes-map-type: atomic
                        secretKeyRef:
                          description: Selects a key of a secret in the pod's namespace
                          properties:
                            key:
                              description: The key of the secret to select from.  Must
                                be a valid secret key.
                              type: string
                            name:
                              default: ""
                              description: 'Name of the referent. This field is effectively
                                required, but due to backwards compatibility is allowed
                                to be empty. Instances of this type with an empty
                                value here are almost certainly wrong. More info:
                                https://kubernetes.io/docs/concepts/overview/working-with-objects/names/#names'
                              type: string
                            optional:
                              description: Specify whether the Secret or its key must
                                be defined
                              type: boolean
                          required:
                          - key
                          type: object
                          x-kubernetes-map-type: atomic
                      type: object
                  required:
                  - name
                  type: object
                type: array
                x-kubernetes-list-map-keys:
                - name
                x-kubernetes-list-type: map
              envFrom:
                description: EnvFrom lists sources of environment variables for the
                  vLLM container.
                items:
                  description: EnvFromSource represents the source of a set of ConfigMaps
                    or Secrets
                  properties:
                    configMapRef:
                      description: The ConfigMap to select from
                      properties:
                        name:
                          default: ""
                          description: 'Name of the referent. This field is effectively
                            required, but due to backwards compatibility is allowed
                            to be empty. Instances of this type with an empty value
                            here are almost certainly wrong. More info: https://kubernetes.io/docs/concepts/overview/working-with-objects/names/#names'
                          type: string
                        optional:
                          description: Specify whether the ConfigMap must be defined
                          type: boolean
                      type: object
                      x-kubernetes-map-type: atomic
                    prefix:
                      description: Optional text to prepend to the name of each environment
                        variable. May consist of any printable ASCII characters except
                        '='.
                      type: string
                    secretRef:
                      description: The Secret to select from
                      properties:
                        name:
                          default: ""
                          description: 'Name of the referent. This field is effectively
                            required, but due to backwards compatibility is allowed
                            to be empty. Instances of this type with an empty value
                            here are almost certainly wrong. More info: https://kubernetes.io/docs/concepts/overview/working-with-objects/names/#names'
                          type: string
                        optional:
                          description: Specify whether the Secret must be defined
                          type: boolean
                      type: object
                      x-kubernetes-map-type: atomic
                  type: object
                type: array
                x-kubernetes-list-type: atomic
              extraArgs:
                description: 'ExtraArgs lists arguments that Gangway appends to the
                  vLLM command without modification. Example: ["--enable-prefix-caching"]'
                example:
                - --enable-prefix-caching
                items:
                  type: string
                type: array
                x-kubernetes-list-type: atomic
              gatewayRef:
                description: GatewayRef attaches the VLLMService to a listener of
                  an existing Gateway. If unset, Gangway does not create an HTTPRoute.
                properties:
                  aliases:
                    description: 'Aliases are additional names for the first entry
                      in `models`. Gangway''s Gateway rewrites the `model` field in
                      requests and responses, so the engine does not need to accept
                      aliases. Together, `models` and `aliases` can contain up to
                      64 names. Since: Gangway 0.3.0. Limits: up to 63 items. Example:
                      ["chat"]'
                    example:
                    - chat
                    items:
                      maxLength: 256
                      type: string
                    maxItems: 63
                    type: array
                    x-kubernetes-list-type: atomic
                  allowedNamespaces:
                    description: 'AllowedNamespaces lists the other namespaces that
                      can share the host. Use `*` to allow all namespaces. One namespace
                      owns the host, and only the list in that namespace''s first
                      model applies. Since: Gangway 0.2.0. Limits: up to 64 items.
                      Example: ["team-b"]'
                    example:
                    - team-b
                    items:
                      maxLength: 63
                      type: string
                    maxItems: 64
                    type: array
                    x-kubernetes-list-type: atomic
                  cors:
                    description: 'CORS lets web pages from other origins call the
                      model. This field requires the CRDs from Gateway API 1.5 or
                      later. Since: Gangway 0.3.0.'
                    properties:
                      allowCredentials:
                        description: AllowCredentials lets web pages send cookies.
                          API keys work without this setting.
                        type: boolean
                      allowHeaders:
                        description: 'AllowHeaders lists the allowed request headers.
                          Default: all headers, because SDKs send many custom ones.
                          Limits: up to 64 items. Example: ["Authorization","Content-Type"]'
                        example:
                        - Authorization
                        - Content-Type
                        items:
                          maxLength: 256
                          type: string
                        maxItems: 64
                        type: array
                        x-kubernetes-list-type: atomic
                      allowMethods:
                        description: 'AllowMethods lists the allowed HTTP methods.
                          Default: all methods. Limits: up to 9 items. Example: ["GET","POST"]'
                        example:
                        - GET
                        - POST
                        items:
                          maxLength: 16
                          type: string
                        maxItems: 9
                        type: array
                        x-kubernetes-list-type: atomic
                      allowOrigins:
                        description: 'AllowOrigins lists the allowed origins. Use
                          `*` to allow all origins. The hostname in an origin can
                          start with the wildcard prefix `*.`. Required. Limits: up
                          to 64 items. Example: ["https://chat.example.com"]'
                        example:
                        - https://chat.example.com
                        items:
                          maxLength: 253
                          type: string
                        maxItems: 64
                        type: array
                        x-kubernetes-list-type: atomic
                      exposeHeaders:
                        description: 'ExposeHeaders lists the response headers that
                          web pages can read. Default: all headers, or only `X-Request-Id`
                          and the retry and rate limit headers if `allowCredentials`
                          is `true`. Limits: up to 64 items. Example: ["Retry-After"]'
                        example:
                        - Retry-After
                        items:
                          maxLength: 256
                          type: string
                        maxItems: 64
                        type: array
                        x-kubernetes-list-type: atomic
                      maxAge:
                        description: 'MaxAge is the number of seconds that a browser
                          can cache a preflight response. Default: 5. Example: 600'
                        example: 600
                        format: int32
                        type: integer
                    type: object
                  drainSeconds:
                    description: 'DrainSeconds is how long a terminating Pod keeps
                      serving before vLLM receives SIGTERM. If you change the value,
                      Gangway replaces the Pods. Since: Gangway 0.2.0. Default: 5
                      if vLLM has a shutdown timeout, otherwise 30. Example: 60'
                    example: 60
                    format: int32
                    type: integer
                  fallback:
                    description: 'Fallback is the model that serves a request when
                      this model cannot. The fallback applies if no server is available,
                      the request fails before producing output, or a queue slot does
                      not become available in time. Specify a name that a model or
                      HTTPRoute in this namespace serves on the same host. This field
                      requires Gangway''s data plane. Since: Gangway 0.6.0. Limits:
                      up to 256 characters. Example: small'
                    example: small
                    maxLength: 256
                    type: string
                  holdRolloutOn:
                    description: 'HoldRolloutOn selects which errors cause Gangway
                      to report a new revision as failing. These errors do not stop
                      the Deployment''s rollout. An error counts only if an old Pod
                      then serves the same request successfully. With `ServerErrors`,
                      Gangway counts 500 responses, 502 responses, and error events
                      that precede the first token. With `AllErrors`, Gangway also
                      counts 400, 404, and 422 responses. The Gateway retries those
                      requests once on an old Pod. Use `Never` to disable the check.
                      This field requires Gangway''s data plane. Since: Gangway 0.7.0.
                      Default: ServerErrors.'
                    enum:
                    - ServerErrors
                    - AllErrors
                    - Never
                    type: string
                  host:
                    description: 'Host is the model''s hostname. The hostname can
                      start with the wildcard prefix `*.`. Required. Limits: up to
                      253 characters. Example: llm.example.com'
                    example: llm.example.com
                    maxLength: 253
                    type: string
                  maxDrainSeconds:
                    description: 'MaxDrainSeconds is the maximum time that a terminating
                      Pod keeps serving in-flight requests. This time includes `drainSeconds`.
                      The image must include `python3`. If you change the value, Gangway
                      replaces the Pods. Use 0 to disable the wait. Since: Gangway
                      0.4.0. Default: 600 if the model uses Gangway''s Gateway and
                      `drainSeconds` is not 0, otherwise 0. Example: 1800'
                    example: 1800
                    format: int32
                    type: integer
                  models:
                    description: 'Models lists the names that select this object in
                      a request''s `model` field. The engine must accept these names.
                      Objects that list different models can share a host. An object
                      that omits this field receives all other requests for the host.
                      Since: Gangway 0.2.0. Limits: up to 64 items. Example: ["Qwen/Qwen3-8B"]'
                    example:
                    - Qwen/Qwen3-8B
                    items:
                      maxLength: 256
                      type: string
                    maxItems: 64
                    type: array
                    x-kubernetes-list-type: atomic
                  name:
                    description: 'Name is the name of an existing Gateway. Required.
                      Limits: up to 253 characters. Example: llm-gateway'
                    example: llm-gateway
                    maxLength: 253
                    type: string
                  namespace:
                    description: 'Namespace is the namespace of the Gateway. Default:
                      the namespace of the VLLMService. Limits: up to 63 characters.
                      Example: gateways'
                    example: gateways
                    maxLength: 63
                    type: string
                  paths:
                    description: 'Paths lists the path prefixes to forward. The Gateway
                      blocks all other paths. Operator paths, such as `/metrics` and
                      `/v1/load_lora_adapter`, control or inspect the engine. Gangway''s
                      Gateway exposes an operator path only if you list that path
                      or `/`. The number of paths multiplied by the number of models
                      and aliases must not exceed 128. Since: Gangway 0.3.0. Default:
                      all paths, except operator paths on Gangway''s Gateway. Example:
                      ["/v1"]'
                    example:
                    - /v1
                    items:
                      type: string
                    type: array
                    x-kubernetes-list-type: atomic
                  requestParameters:
                    description: 'RequestParameters sets defaults and overrides, such
                      as `temperature`, in chat completions, completions, Responses,
                      and Messages requests. Objects merge recursively. If several
                      entries set a field for the same name, the last one applies.
                      The entries can total 8,192 bytes of JSON. Changing them does
                      not restart Pods. This field requires Gangway''s data plane.
                      Since: Gangway 0.9.0. Limits: up to 64 items.'
                    items:
                      description: RequestParameters sets fields in the JSON body
                        of the requests for some of a model's names.
                      properties:
                        defaults:
                          description: 'Defaults is an object with the values to use
                            if the request omits a field or sets it to `null`. Example:
                            {"top_k":20}'
                          example:
                            top_k: 20
                          x-kubernetes-preserve-unknown-fields: true
                        names:
                          description: 'Names lists the entries of `models` or `aliases`
                            that the parameters apply to. Default: all names. Limits:
                            up to 64 items. Example: ["qwen-no-thinking"]'
                          example:
                          - qwen-no-thinking
                          items:
                            maxLength: 256
                            type: string
                          maxItems: 64
                          type: array
                          x-kubernetes-list-type: atomic
                        overrides:
                          description: 'Overrides is an object with the values that
                            replace the client''s values. Example: {"chat_template_kwargs":{"enable_thinking":false}}'
                          example:
                            chat_template_kwargs:
                              enable_thinking: false
                          x-kubernetes-preserve-unknown-fields: true
                      type: object
                    maxItems: 64
                    type: array
                    x-kubernetes-list-type: atomic
                  scaleToZero:
                    description: 'ScaleToZero deletes an idle model''s Pods and recreates
                      them on the next request, without changing `spec.replicas`.
                      This field requires Gangway''s Gateway. Since: Gangway 0.2.0.'
                    properties:
                      holdSeconds:
                        description: 'HoldSeconds is the maximum time that a request
                          is buffered during a cold start. After this time, the request
                          receives a 503 response, but the model continues loading.
                          Default: 300. Limits: 1 to 3600.'
                        format: int32
                        maximum: 3600
                        minimum: 1
                        type: integer
                      idleSeconds:
                        description: 'IdleSeconds is how long the model must have
                          no in-flight requests before Gangway deletes its Pods. Default:
                          900. Limits: 1 or more.'
                        format: int32
                        minimum: 1
                        type: integer
                      maxHeldRequests:
                        description: 'MaxHeldRequests is the maximum number of requests
                          that each proxy Pod buffers during a cold start. Additional
                          requests receive a 503 response. Default: 1000. Limits:
                          1 to 10000.'
                        format: int32
                        maximum: 10000
                        minimum: 1
                        type: integer
                      yieldSeconds:
                        description: 'YieldSeconds is how long the model must be idle
                          before it can be swapped out. Setting this field enables
                          model swapping. The model yields its GPUs only to another
                          model that also sets this field and has requests waiting.
                          The value must not exceed `idleSeconds`. Since: Gangway
                          0.6.0. Limits: 1 or more.'
                        format: int32
                        minimum: 1
                        type: integer
                    type: object
                  sectionName:
                    description: 'SectionName is the name of the Gateway''s listener.
                      Required. Limits: up to 253 characters. Example: http'
                    example: http
                    maxLength: 253
                    type: string
                  timeouts:
                    description: 'Timeouts configures the HTTPRoute''s timeouts. By
                      default, Gangway''s Gateway has no timeout, whereas Envoy Gateway
                      ends responses after 15 seconds. Since: Gangway 0.2.0. Default:
                      the Gateway''s timeouts.'
                    properties:
                      backendRequest:
                        description: 'BackendRequest is the maximum time for a single
                          request to a backend. The value must not exceed `request`.
                          Limits: up to 32 characters. Example: 5m'
                        example: 5m
                        maxLength: 32
                        type: string
                      request:
                        description: 'Request is the maximum total time for a client
                          request, including retries. Limits: up to 32 characters.
                          Example: 10m'
                        example: 10m
                        maxLength: 32
                        type: string
                    type: object
                  transferParams:
                    description: 'TransferParams determines whether the Gateway forwards
                      or removes request fields such as `kv_transfer_params` and `bootstrap_host`.
                      These fields make an engine connect to another engine. Use `Remove`
                      unless a router sends the requests. This field requires Gangway''s
                      Gateway. Since: Gangway 0.3.0. Default: Forward. Example: Remove'
                    enum:
                    - Forward
                    - Remove
                    example: Remove
                    type: string
                  weight:
                    description: 'Weight sets the relative portion of each alias''s
                      traffic that this model receives. Models in the same namespace
                      split an alias''s traffic if they all list the alias and set
                      a weight. All requests in a conversation go to the same model.
                      A model with a weight of 0 receives requests only if none of
                      the other models has an available server. This field requires
                      Gangway''s data plane. Since: Gangway 0.6.0. Limits: 0 to 1000000.
                      Example: 90'
                    example: 90
                    format: int32
                    maximum: 1000000
                    minimum: 0
                    type: integer
                type: object
              hostIPC:
                description: HostIPC shares the node's IPC namespace with the Pods.
                type: boolean
              image:
                description: 'Image is the container image of vLLM''s OpenAI-compatible
                  server. Limits: 1 or more characters. Example: vllm/vllm-openai:v0.36.0'
                example: vllm/vllm-openai:v0.36.0
                minLength: 1
                type: string
              imagePullSecrets:
                description: ImagePullSecrets lists the Secrets for pulling the Pods'
                  images.
                items:
                  description: |-
                    LocalObjectReference contains enough information to let you locate the
                    referenced object inside the same namespace.
                  properties:
                    name:
                      default: ""
                      description: 'Name of the referent. This field is effectively
                        required, but due to backwards compatibility is allowed to
                        be empty. Instances of this type with an empty value here
                        are almost certainly wrong. More info: https://kubernetes.io/docs/concepts/overview/working-with-objects/names/#names'
                      type: string
                  type: object
                  x-kubernetes-map-type: atomic
                type: array
                x-kubernetes-list-type: atomic
              initContainers:
                description: 'InitContainers lists containers that run before vLLM
                  starts. To mount the PVC that `storage` specifies, use the volume
                  name `model`. Since: Gangway 0.2.0.'
                items:
                  properties:
                    args:
                      items:
                        type: string
                      type: array
                      x-kubernetes-list-type: atomic
                    command:
                      items:
                        type: string
                      type: array
                      x-kubernetes-list-type: atomic
                    env:
                      items:
                        properties:
                          name:
                            type: string
                          value:
                            type: string
                          valueFrom:
                            properties:
                              configMapKeyRef:
                                properties:
                                  key:
                                    type: string
                                  name:
                                    default: ""
                                    type: string
                                  optional:
                                    type: boolean
                                required:
                                - key
                                type: object
                                x-kubernetes-map-type: atomic
                              fieldRef:
                                properties:
                                  apiVersion:
                                    type: string
                                  fieldPath:
                                    type: string
                                required:
                                - fieldPath
                                type: object
                                x-kubernetes-map-type: atomic
                              fileKeyRef:
                                properties:
                                  key:
                                    type: string
                                  optional:
                                    default: false
                                    type: boolean
                                  path:
                                    type: string
                                  volumeName:
                                    type: string
                                required:
                                - key
                                - path
                                - volumeName
                                type: object
                                x-kubernetes-map-type: atomic
                              resourceFieldRef:
                                properties:
                                  containerName:
                                    type: string
                                  divisor:
                                    anyOf:
                                    - type: integer
                                    - type: string
                                    pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                                    x-kubernetes-int-or-string: true
                                  resource:
                                    type: string
                                required:
                                - resource
                                type: object
                                x-kubernetes-map-type: atomic
                              secretKeyRef:
                                properties:
                                  key:
                                    type: string
                                  name:
                                    default: ""
                                    type: string
                                  optional:
                                    type: boolean
                                required:
                                - key
                                type: object
                                x-kubernetes-map-type: atomic
                            type: object
                        required:
                        - name
                        type: object
                      type: array
                      x-kubernetes-list-map-keys:
                      - name
                      x-kubernetes-list-type: map
                    envFrom:
                      items:
                        properties:
                          configMapRef:
                            properties:
                              name:
                                default: ""
                                type: string
                              optional:
                                type: boolean
                            type: object
                            x-kubernetes-map-type: atomic
                          prefix:
                            type: string
                          secretRef:
                            properties:
                              name:
                                default: ""
                                type: string
                              optional:
                                type: boolean
                            type: object
                            x-kubernetes-map-type: atomic
                        type: object
                      type: array
                      x-kubernetes-list-type: atomic
                    image:
                      type: string
                    imagePullPolicy:
                      type: string
                    lifecycle:
                      properties:
                        postStart:
                          properties:
                            exec:
                              properties:
                                command:
                                  items:
                                    type: string
                                  type: array
                                  x-kubernetes-list-type: atomic
                              type: object
                            httpGet:
                              properties:
                                host:
                                  type: string
                                httpHeaders:
                                  items:
                                    properties:
                                      name:
                                        type: string
                                      value:
                                        type: string
                                    required:
                                    - name
                                    - value
                                    type: object
                                  type: array
                                  x-kubernetes-list-type: atomic
                                path:
                                  type: string
                                port:
                                  anyOf:
                                  - type: integer
                                  - type: string
                                  x-kubernetes-int-or-string: true
                                protocol:
                                  type: string
                                scheme:
                                  type: string
                              required:
                              - port
                              type: object
                            sleep:
                              properties:
                                seconds:
                                  format: int64
                                  type: integer
                              required:
                              - seconds
                              type: object
                            tcpSocket:
                              properties:
                                host:
                                  type: string
                                port:
                                  anyOf:
                                  - type: integer
                                  - type: string
                                  x-kubernetes-int-or-string: true
                              required:
                              - port
                              type: object
                          type: object
                        preStop:
                          properties:
                            exec:
                              properties:
                                command:
                                  items:
                                    type: string
                                  type: array
                                  x-kubernetes-list-type: atomic
                              type: object
                            httpGet:
                              properties:
                                host:
                                  type: string
                                httpHeaders:
                                  items:
                                    properties:
                                      name:
                                        type: string
                                      value:
                                        type: string
                                    required:
                                    - name
                                    - value
                                    type: object
                                  type: array
                                  x-kubernetes-list-type: atomic
                                path:
                                  type: string
                                port:
                                  anyOf:
                                  - type: integer
                                  - type: string
                                  x-kubernetes-int-or-string: true
                                protocol:
                                  type: string
                                scheme:
                                  type: string
                              required:
                              - port
                              type: object
                            sleep:
                              properties:
                                seconds:
                                  format: int64
                                  type: integer
                              required:
                              - seconds
                              type: object
                            tcpSocket:
                              properties:
                                host:
                                  type: string
                                port:
                                  anyOf:
                                  - type: integer
                                  - type: string
                                  x-kubernetes-int-or-string: true
                              required:
                              - port
                              type: object
                          type: object
                        stopSignal:
                          type: string
                      type: object
                    livenessProbe:
                      properties:
                        exec:
                          properties:
                            command:
                              items:
                                type: string
                              type: array
                              x-kubernetes-list-type: atomic
                          type: object
                        failureThreshold:
                          format: int32
                          type: integer
                        grpc:
                          properties:
                            mode:
                              type: string
                            port:
                              format: int32
                              type: integer
                            service:
                              default: ""
                              type: string
                          required:
                          - port
                          type: object
                        httpGet:
                          properties:
                            host:
                              type: string
                            httpHeaders:
                              items:
                                properties:
                                  name:
                                    type: string
                                  value:
                                    type: string
                                required:
                                - name
                                - value
                                type: object
                              type: array
                              x-kubernetes-list-type: atomic
                            path:
                              type: string
                            port:
                              anyOf:
                              - type: integer
                              - type: string
                              x-kubernetes-int-or-string: true
                            protocol:
                              type: string
                            scheme:
                              type: string
                          required:
                          - port
                          type: object
                        initialDelaySeconds:
                          format: int32
                          type: integer
                        periodSeconds:
                          format: int32
                          type: integer
                        successThreshold:
                          format: int32
                          type: integer
                        tcpSocket:
                          properties:
                            host:
                              type: string
                            port:
                              anyOf:
                              - type: integer
                              - type: string
                              x-kubernetes-int-or-string: true
                          required:
                          - port
                          type: object
                        terminationGracePeriodSeconds:
                          format: int64
                          type: integer
                        timeoutSeconds:
                          format: int32
                          type: integer
                      type: object
                    name:
                      type: string
                    ports:
                      items:
                        properties:
                          containerPort:
                            format: int32
                            type: integer
                          hostIP:
                            type: string
                          hostPort:
                            format: int32
                            type: integer
                          name:
                            type: string
                          protocol:
                            default: TCP
                            type: string
                        required:
                        - containerPort
                        type: object
                      type: array
                      x-kubernetes-list-map-keys:
                      - containerPort
                      - protocol
                      x-kubernetes-list-type: map
                    readinessProbe:
                      properties:
                        exec:
                          properties:
                            command:
                              items:
                                type: string
                              type: array
                              x-kubernetes-list-type: atomic
                          type: object
                        failureThreshold:
                          format: int32
                          type: integer
                        grpc:
                          properties:
                            mode:
                              type: string
                            port:
                              format: int32
                              type: integer
                            service:
                              default: ""
                              type: string
                          required:
                          - port
                          type: object
                        httpGet:
                          properties:
                            host:
                              type: string
                            httpHeaders:
                              items:
                                properties:
                                  name:
                                    type: string
                                  value:
                                    type: string
                                required:
                                - name
                                - value
                                type: object
                              type: array
                              x-kubernetes-list-type: atomic
                            path:
                              type: string
                            port:
                              anyOf:
                              - type: integer
                              - type: string
                              x-kubernetes-int-or-string: true
                            protocol:
                              type: string
                            scheme:
                              type: string
                          required:
                          - port
                          type: object
                        initialDelaySeconds:
                          format: int32
                          type: integer
                        periodSeconds:
                          format: int32
                          type: integer
                        successThreshold:
                          format: int32
                          type: integer
                        tcpSocket:
                          properties:
                            host:
                              type: string
                            port:
                              anyOf:
                              - type: integer
                              - type: string
                              x-kubernetes-int-or-string: true
                          required:
                          - port
                          type: object
                        terminationGracePeriodSeconds:
                          format: int64
                          type: integer
                        timeoutSeconds:
                          format: int32
                          type: integer
                      type: object
                    resizePolicy:
                      items:
                        properties:
                          resourceName:
                            type: string
                          restartPolicy:
                            type: string
                        required:
                        - resourceName
                        - restartPolicy
                        type: object
                      type: array
                      x-kubernetes-list-type: atomic
                    resources:
                      properties:
                        claims:
                          items:
                            properties:
                              name:
                                type: string
                              request:
                                type: string
                            required:
                            - name
                            type: object
                          type: array
                          x-kubernetes-list-map-keys:
                          - name
                          x-kubernetes-list-type: map
                        limits:
                          additionalProperties:
                            anyOf:
                            - type: integer
                            - type: string
                            pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                            x-kubernetes-int-or-string: true
                          type: object
                        requests:
                          additionalProperties:
                            anyOf:
                            - type: integer
                            - type: string
                            pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                            x-kubernetes-int-or-string: true
                          type: object
                      type: object
                    restartPolicy:
                      type: string
                    restartPolicyRules:
                      items:
                        properties:
                          action:
                            type: string
                          exitCodes:
                            properties:
                              operator:
                                type: string
                              values:
                                items:
                                  format: int32
                                  type: integer
                                type: array
                                x-kubernetes-list-type: set
                            required:
                            - operator
                            type: object
                        required:
                        - action
                        type: object
                      type: array
                      x-kubernetes-list-type: atomic
                    securityContext:
                      properties:
                        allowPrivilegeEscalation:
                          type: boolean
                        appArmorProfile:
                          properties:
                            localhostProfile:
                              type: string
                            type:
                              type: string
                          required:
                          - type
                          type: object
                        capabilities:
                          properties:
                            add:
                              items:
                                type: string
                              type: array
                              x-kubernetes-list-type: atomic
                            drop:
                              items:
                                type: string
                              type: array
                              x-kubernetes-list-type: atomic
                          type: object
                        privileged:
                          type: boolean
                        procMount:
                          type: string
                        readOnlyRootFilesystem:
                          type: boolean
                        runAsGroup:
                          format: int64
                          type: integer
                        runAsNonRoot:
                          type: boolean
                        runAsUser:
                          format: int64
                          type: integer
                        seLinuxOptions:
                          properties:
                            level:
                              type: string
                            role:
                              type: string
                            type:
                              type: string
                            user:
                              type: string
                          type: object
                        seccompProfile:
                          properties:
                            localhostProfile:
                              type: string
                            type:
                              type: string
                          required:
                          - type
                          type: object
                        windowsOptions:
                          properties:
                            gmsaCredentialSpec:
                              type: string
                            gmsaCredentialSpecName:
                              type: string
                            hostProcess:
                              type: boolean
                            runAsUserName:
                              type: string
                          type: object
                      type: object
                    startupProbe:
                      properties:
                        exec:
                          properties:
                            command:
                              items:
                                type: string
                              type: array
                              x-kubernetes-list-type: atomic
                          type: object
                        failureThreshold:
                          format: int32
                          type: integer
                        grpc:
                          properties:
                            mode:
                              type: string
                            port:
                              format: int32
                              type: integer
                            service:
                              default: ""
                              type: string
                          required:
                          - port
                          type: object
                        httpGet:
                          properties:
                            host:
                              type: string
                            httpHeaders:
                              items:
                                properties:
                                  name:
                                    type: string
                                  value:
                                    type: string
                                required:
                                - name
                                - value
                                type: object
                              type: array
                              x-kubernetes-list-type: atomic
                            path:
                              type: string
                            port:
                              anyOf:
                              - type: integer
                              - type: string
                              x-kubernetes-int-or-string: true
                            protocol:
                              type: string
                            scheme:
                              type: string
                          required:
                          - port
                          type: object
                        initialDelaySeconds:
                          format: int32
                          type: integer
                        periodSeconds:
                          format: int32
                          type: integer
                        successThreshold:
                          format: int32
                          type: integer
                        tcpSocket:
                          properties:
                            host:
                              type: string
                            port:
                              anyOf:
                              - type: integer
                              - type: string
                              x-kubernetes-int-or-string: true
                          required:
                          - port
                          type: object
                        terminationGracePeriodSeconds:
                          format: int64
                          type: integer
                        timeoutSeconds:
                          format: int32
                          type: integer
                      type: object
                    stdin:
                      type: boolean
                    stdinOnce:
                      type: boolean
                    terminationMessagePath:
                      type: string
                    terminationMessagePolicy:
                      type: string
                    tty:
                      type: boolean
                    volumeDevices:
                      items:
                        properties:
                          devicePath:
                            type: string
                          name:
                            type: string
                        required:
                        - devicePath
                        - name
                        type: object
                      type: array
                      x-kubernetes-list-map-keys:
                      - devicePath
                      x-kubernetes-list-type: map
                    volumeMounts:
                      items:
                        properties:
                          bindMountOptions:
                            items:
                              type: string
                            type: array
                            x-kubernetes-list-type: set
                          mountPath:
                            type: string
                          mountPropagation:
                            type: string
                          name:
                            type: string
                          readOnly:
                            type: boolean
                          recursiveReadOnly:
                            type: string
                          subPath:
                            type: string
                          subPathExpr:
                            type: string
                        required:
                        - mountPath
                        - name
                        type: object
                      type: array
                      x-kubernetes-list-map-keys:
                      - mountPath
                      x-kubernetes-list-type: map
                    workingDir:
                      type: string
                  required:
                  - name
                  type: object
                type: array
                x-kubernetes-list-type: atomic
              labels:
                additionalProperties:
                  type: string
                description: 'Labels are added to the Pods and all other objects that
                  Gangway creates for the VLLMService. Example: {"team":"chat"}'
                example:
                  team: chat
                type: object
              livenessProbe:
                description: LivenessProbe configures the liveness probe, which is
                  disabled by default. Liveness checks begin after the startup probe
                  succeeds.
                properties:
                  enabled:
                    description: Enabled specifies whether the probe runs.
                    type: boolean
                  failureThreshold:
                    description: 'FailureThreshold is the number of consecutive failures
                      after which Kubernetes considers the probe failed. Limits: 1
                      or more.'
                    format: int32
                    minimum: 1
                    type: integer
                  initialDelaySeconds:
                    description: 'InitialDelaySeconds is the delay before the first
                      probe. Limits: 0 or more.'
                    format: int32
                    minimum: 0
                    type: integer
                  path:
                    description: 'Path is the HTTP path that the probe requests. Default:
                      /health.'
                    type: string
                  periodSeconds:
                    description: 'PeriodSeconds is the time between probes. Limits:
                      1 or more.'
                    format: int32
                    minimum: 1
                    type: integer
                  timeoutSeconds:
                    description: 'TimeoutSeconds is the timeout for each probe. Limits:
                      1 or more.'
                    format: int32
                    minimum: 1
                    type: integer
                type: object
              modelName:
                description: 'ModelName is the name under which the model is served.
                  Limits: 1 or more characters. Example: qwen2.5-1.5b-instruct'
                example: qwen2.5-1.5b-instruct
                minLength: 1
                type: string
              modelPath:
                description: 'ModelPath is the model''s directory or its ID on a model
                  hub. The directory can be in a volume or in the image. Limits: 1
                  or more characters. Example: /data/models/Qwen2.5-1.5B-Instruct'
                example: /data/models/Qwen2.5-1.5B-Instruct
                minLength: 1
                type: string
              monitoring:
                description: Monitoring configures a ServiceMonitor, which requires
                  the Prometheus Operator.
                properties:
                  enabled:
                    description: Enabled specifies whether Gangway creates the ServiceMonitor.
                    type: boolean
                  interval:
                    default: 30s
                    description: 'Interval is the time between scrapes. Default: 30s.'
                    type: string
                  labels:
                    additionalProperties:
                      type: string
                    description: 'Labels are added to the ServiceMonitor. Example:
                      {"release":"prometheus"}'
                    example:
                      release: prometheus
                    type: object
                  path:
                    default: /metrics
                    description: 'Path is the HTTP path of the metrics endpoint. Default:
                      /metrics.'
                    type: string
                type: object
              nodeSelector:
                additionalProperties:
                  type: string
                description: 'NodeSelector restricts the Pods to nodes with these
                  labels. Example: {"nvidia.com/gpu.product":"NVIDIA-L4"}'
                example:
                  nvidia.com/gpu.product: NVIDIA-L4
                type: object
              podAnnotations:
                additionalProperties:
                  type: string
                description: 'PodAnnotations are added to the Pods. If you change
                  the annotations, Gangway replaces the Pods. Since: Gangway 0.2.0.
                  Example: {"prometheus.io/scrape":"true"}'
                example:
                  prometheus.io/scrape: "true"
                type: object
              podSecurityContext:
                description: 'PodSecurityContext is the Pod-level security context,
                  for settings such as `fsGroup`. Since: Gangway 0.4.0.'
                properties:
                  appArmorProfile:
                    description: appArmorProfile is the AppArmor options to use by
                      the containers in this pod. Note that this field cannot be set
                      when spec.os.name is windows.
                    properties:
                      localhostProfile:
                        description: localhostProfile indicates a profile loaded on
                          the node that should be used. The profile must be preconfigured
                          on the node to work. Must match the loaded name of the profile.
                          Must be set if and only if type is "Localhost".
                        type: string
                      type:
                        description: |-
                          type indicates which kind of AppArmor profile will be applied. Valid options are:
                            Localhost - a profile pre-loaded on the node.
                            RuntimeDefault - the container runtime's default profile.
                            Unconfined - no AppArmor enforcement.
                        type: string
                    required:
                    - type
                    type: object
                  fsGroup:
                    description: |-
                      A special supplemental group that applies to all containers in a pod. Some volume types allow the Kubelet to change the ownership of that volume to be owned by the pod:

                      1. The owning GID will be the FSGroup 2. The setgid bit is set (new files created in the volume will be owned by FSGroup) 3. The permission bits are OR'd with rw-rw----

                      If unset, the Kubelet will not modify the ownership and permissions of any volume. Note that this field cannot be set when spec.os.name is windows.
                    format: int64
                    type: integer
                  fsGroupChangePolicy:
                    description: 'fsGroupChangePolicy defines behavior of changing
                      ownership and permission of the volume before being exposed
                      inside Pod. This field will only apply to volume types which
                      support fsGroup based ownership(and permissions). It will have
                      no effect on ephemeral volume types such as: secret, configmaps
                      and emptydir. Valid values are "OnRootMismatch" and "Always".
                      If not specified, "Always" is used. Note that this field cannot
                      be set when spec.os.name is windows.'
                    type: string
                  runAsGroup:
                    description: The GID to run the entrypoint of the container process.
                      Uses runtime default if unset. May also be set in SecurityContext.  If
                      set in both SecurityContext and PodSecurityContext, the value
                      specified in SecurityContext takes precedence for that container.
                      Note that this field cannot be set when spec.os.name is windows.
                    format: int64
                    type: integer
                  runAsNonRoot:
                    description: Indicates that the container must run as a non-root
                      user. If true, the Kubelet will validate the image at runtime
                      to ensure that it does not run as UID 0 (root) and fail to start
                      the container if it does. If unset or false, no such validation
                      will be performed. May also be set in SecurityContext.  If set
                      in both SecurityContext and PodSecurityContext, the value specified
                      in SecurityContext takes precedence.
                    type: boolean
                  runAsUser:
                    description: The UID to run the entrypoint of the container process.
                      Defaults to user specified in image metadata if unspecified.
                      May also be set in SecurityContext.  If set in both SecurityContext
                      and PodSecurityContext, the value specified in SecurityContext
                      takes precedence for that container. Note that this field cannot
                      be set when spec.os.name is windows.
                    format: int64
                    type: integer
                  seLinuxChangePolicy:
                    description: |-
                      seLinuxChangePolicy defines how the container's SELinux label is applied to all volumes used by the Pod. It has no effect on nodes that do not support SELinux or to volumes does not support SELinux. Valid values are "MountOption" and "Recursive".

                      "Recursive" means relabeling of all files on all Pod volumes by the container runtime. This may be slow for large volumes, but allows mixing privileged and unprivileged Pods sharing the same volume on the same node.

                      "MountOption" mounts all eligible Pod volumes with `-o context` mount option. This requires all Pods that share the same volume to use the same SELinux label. It is not possible to share the same volume among privileged and unprivileged Pods. Eligible volumes are in-tree FibreChannel and iSCSI volumes, and all CSI volumes whose CSI driver announces SELinux support by setting spec.seLinuxMount: true in their CSIDriver instance. Other volumes are always re-labelled recursively.

                      If not specified, "MountOption" is used.

                      This field affects only Pods that have SELinux label set, either in PodSecurityContext or in SecurityContext of all containers.

                      All Pods that use the same volume should use the same seLinuxChangePolicy, otherwise some pods can get stuck in ContainerCreating state. Note that this field cannot be set when spec.os.name is windows.
                    type: string
                  seLinuxOptions:
                    description: The SELinux context to be applied to all containers.
                      If unspecified, the container runtime will allocate a random
                      SELinux context for each container.  May also be set in SecurityContext.  If
                      set in both SecurityContext and PodSecurityContext, the value
                      specified in SecurityContext takes precedence for that container.
                      Note that this field cannot be set when spec.os.name is windows.
                    properties:
                      level:
                        description: Level is SELinux level label that applies to
                          the container.
                        type: string
                      role:
                        description: Role is a SELinux role label that applies to
                          the container.
                        type: string
                      type:
                        description: Type is a SELinux type label that applies to
                          the container.
                        type: string
                      user:
                        description: User is a SELinux user label that applies to
                          the container.
                        type: string
                    type: object
                  seccompProfile:
                    description: The seccomp options to use by the containers in this
                      pod. Note that this field cannot be set when spec.os.name is
                      windows.
                    properties:
                      localhostProfile:
                        description: localhostProfile indicates a profile defined
                          in a file on the node should be used. The profile must be
                          preconfigured on the node to work. Must be a descending
                          path, relative to the kubelet's configured seccomp profile
                          location. Must be set if type is "Localhost". Must NOT be
                          set for any other type.
                        type: string
                      type:
                        description: |-
                          type indicates which kind of seccomp profile will be applied. Valid options are:

                          Localhost - a profile defined in a file on the node should be used. RuntimeDefault - the container runtime default profile should be used. Unconfined - no profile should be applied.
                        type: string
                    required:
                    - type
                    type: object
                  supplementalGroups:
                    description: A list of groups applied to the first process run
                      in each container, in addition to the container's primary GID
                      and fsGroup (if specified).  If the SupplementalGroupsPolicy
                      feature is enabled, the supplementalGroupsPolicy field determines
                      whether these are in addition to or instead of any group memberships
                      defined in the container image. If unspecified, no additional
                      groups are added, though group memberships defined in the container
                      image may still be used, depending on the supplementalGroupsPolicy
                      field. Note that this field cannot be set when spec.os.name
                      is windows.
                    items:
                      format: int64
                      type: integer
                    type: array
                    x-kubernetes-list-type: atomic
                  supplementalGroupsPolicy:
                    description: Defines how supplemental groups of the first container
                      processes are calculated. Valid values are "Merge" and "Strict".
                      If not specified, "Merge" is used. (Alpha) Using the field requires
                      the SupplementalGroupsPolicy feature gate to be enabled and
                      the container runtime must implement support for this feature.
                      Note that this field cannot be set when spec.os.name is windows.
                    type: string
                  sysctls:
                    description: Sysctls hold a list of namespaced sysctls used for
                      the pod. Pods with unsupported sysctls (by the container runtime)
                      might fail to launch. Note that this field cannot be set when
                      spec.os.name is windows.
                    items:
                      description: Sysctl defines a kernel parameter to be set
                      properties:
                        name:
                          description: Name of a property to set
                          type: string
                        value:
                          description: Value of a property to set
                          type: string
                      required:
                      - name
                      - value
                      type: object
                    type: array
                    x-kubernetes-list-type: atomic
                  windowsOptions:
                    description: The Windows specific settings applied to all containers.
                      If unspecified, the options within a container's SecurityContext
                      will be used. If set in both SecurityContext and PodSecurityContext,
                      the value specified in SecurityContext takes precedence. Note
                      that this field cannot be set when spec.os.name is linux.
                    properties:
                      gmsaCredentialSpec:
                        description: GMSACredentialSpec is where the GMSA admission
                          webhook (https://github.com/kubernetes-sigs/windows-gmsa)
                          inlines the contents of the GMSA credential spec named by
                          the GMSACredentialSpecName field.
                        type: string
                      gmsaCredentialSpecName:
                        description: GMSACredentialSpecName is the name of the GMSA
                          credential spec to use.
                        type: string
                      hostProcess:
                        description: HostProcess determines if a container should
                          be run as a 'Host Process' container. All of a Pod's containers
                          must have the same effective HostProcess value (it is not
                          allowed to have a mix of HostProcess containers and non-HostProcess
                          containers). In addition, if HostProcess is true then HostNetwork
                          must also be set to true.
                        type: boolean
                      runAsUserName:
                        description: The UserName in Windows to run the entrypoint
                          of the container process. Defaults to the user specified
                          in image metadata if unspecified. May also be set in PodSecurityContext.
                          If set in both SecurityContext and PodSecurityContext, the
                          value specified in SecurityContext takes precedence.
                        type: string
                    type: object
                type: object
              port:
                default: 8000
                description: 'Port is the port that vLLM and the Service use. Default:
                  8000. Limits: 1 to 65535.'
                format: int32
                maximum: 65535
                minimum: 1
                type: integer
              priorityClassName:
                description: 'PriorityClassName is the PriorityClass for the Pods.
                  Example: production-models'
                example: production-models
                type: string
              readinessProbe:
                description: ReadinessProbe configures the readiness probe. By default,
                  the probe is enabled and checks `/health`.
                properties:
                  enabled:
                    description: Enabled specifies whether the probe runs.
                    type: boolean
                  failureThreshold:
                    description: 'FailureThreshold is the number of consecutive failures
                      after which Kubernetes considers the probe failed. Limits: 1
                      or more.'
                    format: int32
                    minimum: 1
                    type: integer
                  initialDelaySeconds:
                    description: 'InitialDelaySeconds is the delay before the first
                      probe. Limits: 0 or more.'
                    format: int32
                    minimum: 0
                    type: integer
                  path:
                    description: 'Path is the HTTP path that the probe requests. Default:
                      /health.'
                    type: string
                  periodSeconds:
                    description: 'PeriodSeconds is the time between probes. Limits:
                      1 or more.'
                    format: int32
                    minimum: 1
                    type: integer
                  timeoutSeconds:
                    description: 'TimeoutSeconds is the timeout for each probe. Limits:
                      1 or more.'
                    format: int32
                    minimum: 1
                    type: integer
                type: object
              replicas:
                default: 1
                description: 'Replicas is the number of Pods. Default: 1. Limits:
                  0 or more.'
                format: int32
                minimum: 0
                type: integer
              resourceClaims:
                description: 'ResourceClaims lists the Pods'' resource claims for
                  dynamic resource allocation. To give the vLLM container access to
                  a resource claim, also list it in `resources.claims`. Since: Gangway
                  0.2.0.'
                items:
                  description: |-
                    PodResourceClaim references exactly one ResourceClaim, either directly
                    or by naming a ResourceClaimTemplate which is then turned into a ResourceClaim
                    for the pod.

                    It adds a name to it that uniquely identifies the ResourceClaim inside the Pod.
                    Containers that need access to the ResourceClaim reference it with this name.

                    When the DRAWorkloadResourceClaims feature gate is enabled and this Pod
                    belongs to a PodGroup, a PodResourceClaim is matched to a
                    PodGroupResourceClaim if all of their fields are equal (Name,
                    ResourceClaimName, and ResourceClaimTemplateName). A matched claim references
                    a single ResourceClaim shared across all Pods in the PodGroup, reserved for
                    the PodGroup in ResourceClaimStatus.ReservedFor rather than for individual
                    Pods.
                  properties:
                    name:
                      description: Name uniquely identifies this resource claim inside
                        the pod. This must be a DNS_LABEL.
                      type: string
                    resourceClaimName:
                      description: |-
                        ResourceClaimName is the name of a ResourceClaim object in the same namespace as this pod.

                        Exactly one of ResourceClaimName and ResourceClaimTemplateName must be set.
                      type: string
                    resourceClaimTemplateName:
                      description: |-
                        ResourceClaimTemplateName is the name of a ResourceClaimTemplate object in the same namespace as this pod.

                        The template will be used to create a new ResourceClaim, which will be bound to this pod. When this pod is deleted, the ResourceClaim will also be deleted. The pod name and resource name, along with a generated component, will be used to form a unique name for the ResourceClaim, which will be recorded in pod.status.resourceClaimStatuses.

                        When the DRAWorkloadResourceClaims feature gate is enabled and the pod belongs to a PodGroup that defines a PodGroupResourceClaim with the same Name and ResourceClaimTemplateName, this PodResourceClaim resolves to the ResourceClaim generated for the PodGroup. All pods in the group that define an equivalent PodResourceClaim matching the PodGroupResourceClaim's Name and ResourceClaimTemplateName share the same generated ResourceClaim. ResourceClaims generated for a PodGroup are owned by the PodGroup and their lifecycles are tied to the PodGroup instead of any individual pod.

                        This field is immutable and no changes will be made to the corresponding ResourceClaim by the control plane after creating the ResourceClaim.

                        Exactly one of ResourceClaimName and ResourceClaimTemplateName must be set.
                      type: string
                  required:
                  - name
                  type: object
                type: array
                x-kubernetes-list-type: atomic
              resources:
                description: Resources sets the vLLM container's requests and limits.
                properties:
                  claims:
                    description: |-
                      Claims lists the names of resources, defined in spec.resourceClaims, that are used by this container.

                      This field depends on the DynamicResourceAllocation feature gate.

                      This field is immutable. It can only be set for containers.
                    items:
                      description: ResourceClaim references one entry in PodSpec.ResourceClaims.
                      properties:
                        name:
                          description: Name must match the name of one entry in pod.spec.resourceClaims
                            of the Pod where this field is used. It makes that resource
                            available inside a container.
                          type: string
                        request:
                          description: Request is the name chosen for a request in
                            the referenced claim. If empty, everything from the claim
                            is made available, otherwise only the result of this request.
                          type: string
                      required:
                      - name
                      type: object
                    type: array
                    x-kubernetes-list-map-keys:
                    - name
                    x-kubernetes-list-type: map
                  limits:
                    additionalProperties:
                      anyOf:
                      - type: integer
                      - type: string
                      pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                      x-kubernetes-int-or-string: true
                    description: 'Limits describes the maximum amount of compute resources
                      allowed. More info: https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/'
                    type: object
                  requests:
                    additionalProperties:
                      anyOf:
                      - type: integer
                      - type: string
                      pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                      x-kubernetes-int-or-string: true
                    description: 'Requests describes the minimum amount of compute
                      resources required. If Requests is omitted for a container,
                      it defaults to Limits if that is explicitly specified, otherwise
                      to an implementation-defined value. Requests cannot exceed Limits.
                      More info: https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/'
                    type: object
                type: object
              runtimeClassName:
                description: 'RuntimeClassName is the RuntimeClass for the Pods. Example:
                  nvidia'
                example: nvidia
                type: string
              schedulerName:
                description: 'SchedulerName selects the scheduler for the Pods. Default:
                  the cluster''s default scheduler. Example: volcano'
                example: volcano
                type: string
              securityContext:
                description: SecurityContext is the vLLM container's security context.
                properties:
                  allowPrivilegeEscalation:
                    description: 'AllowPrivilegeEscalation controls whether a process
                      can gain more privileges than its parent process. This bool
                      directly controls if the no_new_privs flag will be set on the
                      container process. AllowPrivilegeEscalation is true always when
                      the container is: 1) run as Privileged 2) has CAP_SYS_ADMIN
                      Note that this field cannot be set when spec.os.name is windows.'
                    type: boolean
                  appArmorProfile:
                    description: appArmorProfile is the AppArmor options to use by
                      this container. If set, this profile overrides the pod's appArmorProfile.
                      Note that this field cannot be set when spec.os.name is windows.
                    properties:
                      localhostProfile:
                        description: localhostProfile indicates a profile loaded on
                          the node that should be used. The profile must be preconfigured
                          on the node to work. Must match the loaded name of the profile.
                          Must be set if and only if type is "Localhost".
                        type: string
                      type:
                        description: |-
                          type indicates which kind of AppArmor profile will be applied. Valid options are:
                            Localhost - a profile pre-loaded on the node.
                            RuntimeDefault - the container runtime's default profile.
                            Unconfined - no AppArmor enforcement.
                        type: string
                    required:
                    - type
                    type: object
                  capabilities:
                    description: The capabilities to add/drop when running containers.
                      Defaults to the default set of capabilities granted by the container
                      runtime. Note that this field cannot be set when spec.os.name
                      is windows.
                    properties:
                      add:
                        description: Added capabilities
                        items:
                          description: Capability represent POSIX capabilities type
                          type: string
                        type: array
                        x-kubernetes-list-type: atomic
                      drop:
                        description: Removed capabilities
                        items:
                          description: Capability represent POSIX capabilities type
                          type: string
                        type: array
                        x-kubernetes-list-type: atomic
                    type: object
                  privileged:
                    description: Run container in privileged mode. Processes in privileged
                      containers are essentially equivalent to root on the host. Defaults
                      to false. Note that this field cannot be set when spec.os.name
                      is windows.
                    type: boolean
                  procMount:
                    description: procMount denotes the type of proc mount to use for
                      the containers. The default value is Default which uses the
                      container runtime defaults for readonly paths and masked paths.
                      Note that this field cannot be set when spec.os.name is windows.
                    type: string
                  readOnlyRootFilesystem:
                    description: Whether this container has a read-only root filesystem.
                      Default is false. Note that this field cannot be set when spec.os.name
                      is windows.
                    type: boolean
                  runAsGroup:
                    description: The GID to run the entrypoint of the container process.
                      Uses runtime default if unset. May also be set in PodSecurityContext.  If
                      set in both SecurityContext and PodSecurityContext, the value
                      specified in SecurityContext takes precedence. Note that this
                      field cannot be set when spec.os.name is windows.
                    format: int64
                    type: integer
                  runAsNonRoot:
                    description: Indicates that the container must run as a non-root
                      user. If true, the Kubelet will validate the image at runtime
                      to ensure that it does not run as UID 0 (root) and fail to start
                      the container if it does. If unset or false, no such validation
                      will be performed. May also be set in PodSecurityContext.  If
                      set in both SecurityContext and PodSecurityContext, the value
                      specified in SecurityContext takes precedence.
                    type: boolean
                  runAsUser:
                    description: The UID to run the entrypoint of the container process.
                      Defaults to user specified in image metadata if unspecified.
                      May also be set in PodSecurityContext.  If set in both SecurityContext
                      and PodSecurityContext, the value specified in SecurityContext
                      takes precedence. Note that this field cannot be set when spec.os.name
                      is windows.
                    format: int64
                    type: integer
                  seLinuxOptions:
                    description: The SELinux context to be applied to the container.
                      If unspecified, the container runtime will allocate a random
                      SELinux context for each container.  May also be set in PodSecurityContext.  If
                      set in both SecurityContext and PodSecurityContext, the value
                      specified in SecurityContext takes precedence. Note that this
                      field cannot be set when spec.os.name is windows.
                    properties:
                      level:
                        description: Level is SELinux level label that applies to
                          the container.
                        type: string
                      role:
                        description: Role is a SELinux role label that applies to
                          the container.
                        type: string
                      type:
                        description: Type is a SELinux type label that applies to
                          the container.
                        type: string
                      user:
                        description: User is a SELinux user label that applies to
                          the container.
                        type: string
                    type: object
                  seccompProfile:
                    description: The seccomp options to use by this container. If
                      seccomp options are provided at both the pod & container level,
                      the container options override the pod options. Note that this
                      field cannot be set when spec.os.name is windows.
                    properties:
                      localhostProfile:
                        description: localhostProfile indicates a profile defined
                          in a file on the node should be used. The profile must be
                          preconfigured on the node to work. Must be a descending
                          path, relative to the kubelet's configured seccomp profile
                          location. Must be set if type is "Localhost". Must NOT be
                          set for any other type.
                        type: string
                      type:
                        description: |-
                          type indicates which kind of seccomp profile will be applied. Valid options are:

                          Localhost - a profile defined in a file on the node should be used. RuntimeDefault - the container runtime default profile should be used. Unconfined - no profile should be applied.
                        type: string
                    required:
                    - type
                    type: object
                  windowsOptions:
                    description: The Windows specific settings applied to all containers.
                      If unspecified, the options from the PodSecurityContext will
                      be used. If set in both SecurityContext and PodSecurityContext,
                      the value specified in SecurityContext takes precedence. Note
                      that this field cannot be set when spec.os.name is linux.
                    properties:
                      gmsaCredentialSpec:
                        description: GMSACredentialSpec is where the GMSA admission
                          webhook (https://github.com/kubernetes-sigs/windows-gmsa)
                          inlines the contents of the GMSA credential spec named by
                          the GMSACredentialSpecName field.
                        type: string
                      gmsaCredentialSpecName:
                        description: GMSACredentialSpecName is the name of the GMSA
                          credential spec to use.
                        type: string
                      hostProcess:
                        description: HostProcess determines if a container should
                          be run as a 'Host Process' container. All of a Pod's containers
                          must have the same effective HostProcess value (it is not
                          allowed to have a mix of HostProcess containers and non-HostProcess
                          containers). In addition, if HostProcess is true then HostNetwork
                          must also be set to true.
                        type: boolean
                      runAsUserName:
                        description: The UserName in Windows to run the entrypoint
                          of the container process. Defaults to the user specified
                          in image metadata if unspecified. May also be set in PodSecurityContext.
                          If set in both SecurityContext and PodSecurityContext, the
                          value specified in SecurityContext takes precedence.
                        type: string
                    type: object
                type: object
              serviceAccountName:
                description: 'ServiceAccountName is the ServiceAccount that the Pods
                  run as. Example: model-reader'
                example: model-reader
                type: string
              shmSize:
                anyOf:
                - type: integer
                - type: string
                description: 'ShmSize is the size limit of the memory-backed `/dev/shm`
                  volume. Default: the Pod''s memory limit. Example: 8Gi'
                example: 8Gi
                pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                x-kubernetes-int-or-string: true
              shutdownTimeoutSeconds:
                description: 'ShutdownTimeoutSeconds is how long vLLM waits for in-flight
                  requests when its Pod terminates. This field sets the `--shutdown-timeout`
                  flag, which requires vLLM 0.18 or later. The Pod''s termination
                  grace period includes this time. Use 0 to omit the flag. Since:
                  Gangway 0.2.0. Default: 120 if the image tag indicates vLLM 0.18
                  or later. Example: 300'
                example: 300
                format: int32
                type: integer
              startupProbe:
                description: StartupProbe configures the startup probe. By default,
                  the probe is enabled and checks `/health` for up to 30 minutes.
                properties:
                  enabled:
                    description: Enabled specifies whether the probe runs.
                    type: boolean
                  failureThreshold:
                    description: 'FailureThreshold is the number of consecutive failures
                      after which Kubernetes considers the probe failed. Limits: 1
                      or more.'
                    format: int32
                    minimum: 1
                    type: integer
                  initialDelaySeconds:
                    description: 'InitialDelaySeconds is the delay before the first
                      probe. Limits: 0 or more.'
                    format: int32
                    minimum: 0
                    type: integer
                  path:
                    description: 'Path is the HTTP path that the probe requests. Default:
                      /health.'
                    type: string
                  periodSeconds:
                    description: 'PeriodSeconds is the time between probes. Limits:
                      1 or more.'
                    format: int32
                    minimum: 1
                    type: integer
                  timeoutSeconds:
                    description: 'TimeoutSeconds is the timeout for each probe. Limits:
                      1 or more.'
                    format: int32
                    minimum: 1
                    type: integer
                type: object
              storage:
                description: Storage mounts the volume that contains the model. Omit
                  this field if `modelPath` is a model ID.
                properties:
                  mountPath:
                    description: 'MountPath is the path in the container at which
                      the PVC is mounted. Limits: 1 or more characters. Example: /data/models'
                    example: /data/models
                    minLength: 1
                    type: string
                  pvcName:
                    description: 'PVCName is the name of the PersistentVolumeClaim
                      that contains the model. Limits: 1 or more characters. Example:
                      qwen-model-pvc'
                    example: qwen-model-pvc
                    minLength: 1
                    type: string
                  readOnly:
                    default: true
                    description: 'ReadOnly specifies whether the PVC is mounted read-only.
                      Default: true.'
                    type: boolean
                  subPath:
                    description: 'SubPath is the directory within the volume to mount.
                      Example: qwen'
                    example: qwen
                    type: string
                required:
                - mountPath
                - pvcName
                type: object
              strategy:
                description: 'Strategy is the Deployment''s update strategy. Default:
                  `RollingUpdate` with `maxSurge: 0` and `maxUnavailable: 1`, because
                  a surge Pod cannot be scheduled when all GPUs are in use.'
                properties:
                  rollingUpdate:
                    description: Rolling update config params. Present only if DeploymentStrategyType
                      = RollingUpdate.
                    properties:
                      maxSurge:
                        anyOf:
                        - type: integer
                        - type: string
                        description: 'The maximum number of pods that can be scheduled
                          above the desired number of pods. Value can be an absolute
                          number (ex: 5) or a percentage of desired pods (ex: 10%).
                          This can not be 0 if MaxUnavailable is 0. Absolute number
                          is calculated from percentage by rounding up. Defaults to
                          25%. Example: when this is set to 30%, the new ReplicaSet
                          can be scaled up immediately when the rolling update starts,
                          such that the total number of old and new pods do not exceed
                          130% of desired pods. Once old pods have been killed, new
                          ReplicaSet can be scaled up further, ensuring that total
                          number of pods running at any time during the update is
                          at most 130% of desired pods.'
                        x-kubernetes-int-or-string: true
                      maxUnavailable:
                        anyOf:
                        - type: integer
                        - type: string
                        description: 'The maximum number of pods that can be unavailable
                          during the update. Value can be an absolute number (ex:
                          5) or a percentage of desired pods (ex: 10%). Absolute number
                          is calculated from percentage by rounding down. This can
                          not be 0 if MaxSurge is 0. Defaults to 25%. Example: when
                          this is set to 30%, the old ReplicaSet can be scaled down
                          to 70% of desired pods immediately when the rolling update
                          starts. Once new pods are ready, old ReplicaSet can be scaled
                          down further, followed by scaling up the new ReplicaSet,
                          ensuring that the total number of pods available at all
                          times during the update is at least 70% of desired pods.'
                        x-kubernetes-int-or-string: true
                    type: object
                  type:
                    description: Type of deployment. Can be "Recreate" or "RollingUpdate".
                      Default is RollingUpdate.
                    type: string
                type: object
              tolerations:
                description: Tolerations are added to the Pods.
                items:
                  description: |-
                    The pod this Toleration is attached to tolerates any taint that matches
                    the triple <key,value,effect> using the matching operator <operator>.
                  properties:
                    effect:
                      description: Effect indicates the taint effect to match. Empty
                        means match all taint effects. When specified, allowed values
                        are NoSchedule, PreferNoSchedule and NoExecute.
                      type: string
                    key:
                      description: Key is the taint key that the toleration applies
                        to. Empty means match all taint keys. If the key is empty,
                        operator must be Exists; this combination means to match all
                        values and all keys.
                      type: string
                    operator:
                      description: Operator represents a key's relationship to the
                        value. Valid operators are Exists, Equal, Lt, and Gt. Defaults
                        to Equal. Exists is equivalent to wildcard for value, so that
                        a pod can tolerate all taints of a particular category. Lt
                        and Gt perform numeric comparisons (requires feature gate
                        TaintTolerationComparisonOperators).
                      type: string
                    tolerationSeconds:
                      description: TolerationSeconds represents the period of time
                        the toleration (which must be of effect NoExecute, otherwise
                        this field is ignored) tolerates the taint. By default, it
                        is not set, which means tolerate the taint forever (do not
                        evict). Zero and negative values will be treated as 0 (evict
                        immediately) by the system.
                      format: int64
                      type: integer
                    value:
                      description: Value is the taint value the toleration matches
                        to. If the operator is Exists, the value should be empty,
                        otherwise just a regular string.
                      type: string
                  type: object
                type: array
                x-kubernetes-list-type: atomic
              topologySpreadConstraints:
                description: 'TopologySpreadConstraints controls how the Pods are
                  spread across the cluster. A constraint without a `labelSelector`
                  applies to this VLLMService''s Pods. Since: Gangway 0.4.0.'
                items:
                  description: TopologySpreadConstraint specifies how to spread matching
                    pods among the given topology.
                  properties:
                    labelSelector:
                      description: LabelSelector is used to find matching pods. Pods
                        that match this label selector are counted to determine the
                        number of pods in their corresponding topology domain.
                      properties:
                        matchExpressions:
                          description: matchExpressions is a list of label selector
                            requirements. The requirements are ANDed.
                          items:
                            description: |-
                              A label selector requirement is a selector that contains values, a key, and an operator that
                              relates the key and values.
                            properties:
                              key:
                                description: key is the label key that the selector
                                  applies to.
                                type: string
                              operator:
                                description: operator represents a key's relationship
                                  to a set of values. Valid operators are In, NotIn,
                                  Exists and DoesNotExist.
                                type: string
                              values:
                                description: values is an array of string values.
                                  If the operator is In or NotIn, the values array
                                  must be non-empty. If the operator is Exists or
                                  DoesNotExist, the values array must be empty. This
                                  array is replaced during a strategic merge patch.
                                items:
                                  type: string
                                type: array
                                x-kubernetes-list-type: atomic
                            required:
                            - key
                            - operator
                            type: object
                          type: array
                          x-kubernetes-list-type: atomic
                        matchLabels:
                          additionalProperties:
                            type: string
                          description: matchLabels is a map of {key,value} pairs.
                            A single {key,value} in the matchLabels map is equivalent
                            to an element of matchExpressions, whose key field is
                            "key", the operator is "In", and the values array contains
                            only "value". The requirements are ANDed.
                          type: object
                      type: object
                      x-kubernetes-map-type: atomic
                    matchLabelKeys:
                      description: |-
                        MatchLabelKeys is a set of pod label keys to select the pods over which spreading will be calculated. The keys are used to lookup values from the incoming pod labels, those key-value labels are ANDed with labelSelector to select the group of existing pods over which spreading will be calculated for the incoming pod. The same key is forbidden to exist in both MatchLabelKeys and LabelSelector. MatchLabelKeys cannot be set when LabelSelector isn't set. Keys that don't exist in the incoming pod labels will be ignored. A null or empty list means only match against labelSelector.

                        This is a beta field and requires the MatchLabelKeysInPodTopologySpread feature gate to be enabled (enabled by default).
                      items:
                        type: string
                      type: array
                      x-kubernetes-list-type: atomic
                    maxSkew:
                      description: |-
                        MaxSkew describes the degree to which pods may be unevenly distributed. When `whenUnsatisfiable=DoNotSchedule`, it is the maximum permitted difference between the number of matching pods in the target topology and the global minimum. The global minimum is the minimum number of matching pods in an eligible domain or zero if the number of eligible domains is less than MinDomains. For example, in a 3-zone cluster, MaxSkew is set to 1, and pods with the same labelSelector spread as 2/2/1: In this case, the global minimum is 1. | zone1 | zone2 | zone3 | |  P P  |  P P  |   P   |
                        - if MaxSkew is 1, incoming pod can only be scheduled to zone3 to become 2/2/2; scheduling it onto zone1(zone2) would make the ActualSkew(3-1) on zone1(zone2) violate MaxSkew(1).
                        - if MaxSkew is 2, incoming pod can be scheduled onto any zone. When `whenUnsatisfiable=ScheduleAnyway`, it is used to give higher precedence to topologies that satisfy it. It's a required field. Default value is 1 and 0 is not allowed.
                      format: int32
                      type: integer
                    minDomains:
                      description: |-
                        MinDomains indicates a minimum number of eligible domains. When the number of eligible domains with matching topology keys is less than minDomains, Pod Topology Spread treats "global minimum" as 0, and then the calculation of Skew is performed. And when the number of eligible domains with matching topology keys equals or greater than minDomains, this value has no effect on scheduling. As a result, when the number of eligible domains is less than minDomains, scheduler won't schedule more than maxSkew Pods to those domains. If value is nil, the constraint behaves as if MinDomains is equal to 1. Valid values are integers greater than 0. When value is not nil, WhenUnsatisfiable must be DoNotSchedule.

                        For example, in a 3-zone cluster, MaxSkew is set to 2, MinDomains is set to 5 and pods with the same labelSelector spread as 2/2/2: | zone1 | zone2 | zone3 | |  P P  |  P P  |  P P  | The number of domains is less than 5(MinDomains), so "global minimum" is treated as 0. In this situation, new pod with the same labelSelector cannot be scheduled, because computed skew will be 3(3 - 0) if new Pod is scheduled to any of the three zones, it will violate MaxSkew.
                      format: int32
                      type: integer
                    nodeAffinityPolicy:
                      description: |-
                        NodeAffinityPolicy indicates how we will treat Pod's nodeAffinity/nodeSelector when calculating pod topology spread skew. Options are:
                        - Honor: only nodes matching nodeAffinity/nodeSelector are included in the calculations.
                        - Ignore: nodeAffinity/nodeSelector are ignored. All nodes are included in the calculations.

                        If this value is nil, the behavior is equivalent to the Honor policy.
                      type: string
                    nodeTaintsPolicy:
                      description: |-
                        NodeTaintsPolicy indicates how we will treat node taints when calculating pod topology spread skew. Options are:
                        - Honor: nodes without taints, along with tainted nodes for which the incoming pod has a toleration, are included.
                        - Ignore: node taints are ignored. All nodes are included.

                        If this value is nil, the behavior is equivalent to the Ignore policy.
                      type: string
                    topologyKey:
                      description: TopologyKey is the key of node labels. Nodes that
                        have a label with this key and identical values are considered
                        to be in the same topology. We consider each <key, value>
                        as a "bucket", and try to put balanced number of pods into
                        each bucket. We define a domain as a particular instance of
                        a topology. Also, we define an eligible domain as a domain
                        whose nodes meet the requirements of nodeAffinityPolicy and
                        nodeTaintsPolicy. e.g. If TopologyKey is "kubernetes.io/hostname",
                        each Node is a domain of that topology. And, if TopologyKey
                        is "topology.kubernetes.io/zone", each zone is a domain of
                        that topology. It's a required field.
                      type: string
                    whenUnsatisfiable:
                      description: |-
                        WhenUnsatisfiable indicates how to deal with a pod if it doesn't satisfy the spread constraint.
                        - DoNotSchedule (default) tells the scheduler not to schedule it.
                        - ScheduleAnyway tells the scheduler to schedule the pod in any location,
                          but giving higher precedence to topologies that would help reduce the
                          skew. A constraint is considered "Unsatisfiable" for an incoming pod if and only if every possible node assignment for that pod would violate "MaxSkew" on some topology. For example, in a 3-zone cluster, MaxSkew is set to 1, and pods with the same labelSelector spread as 3/1/1: | zone1 | zone2 | zone3 | | P P P |   P   |   P   | If WhenUnsatisfiable is set to DoNotSchedule, incoming pod can only be scheduled to zone2(zone3) to become 3/2/1(3/1/2) as ActualSkew(2-1) on zone2(zone3) satisfies MaxSkew(1). In other words, the cluster can still be imbalanced, but scheduler won't make it *more* imbalanced. It's a required field.
                      type: string
                  required:
                  - maxSkew
                  - topologyKey
                  - whenUnsatisfiable
                  type: object
                type: array
                x-kubernetes-list-type: atomic
              volumeMounts:
                description: 'VolumeMounts lists additional volume mounts for the
                  vLLM container. Since: Gangway 0.2.0.'
                items:
                  description: VolumeMount describes a mounting of a Volume within
                    a container.
                  properties:
                    bindMountOptions:
                      description: bindMountOptions is the list of additional bind
                        mount options to apply when mounting this volume into the
                        container. Allowed values are noexec, nodev, and nosuid. These
                        are Linux mount options and have no effect on Windows nodes.
                        This field is not supported with image volumes. This is an
                        alpha field and requires enabling the VolumeBindMountOptions
                        feature gate.
                      items:
                        type: string
                      type: array
                      x-kubernetes-list-type: set
                    mountPath:
                      description: Path within the container at which the volume should
                        be mounted.
                      type: string
                    mountPropagation:
                      description: mountPropagation determines how mounts are propagated
                        from the host to container and the other way around. When
                        not set, MountPropagationNone is used. This field is beta
                        in 1.10. When RecursiveReadOnly is set to IfPossible or to
                        Enabled, MountPropagation must be None or unspecified (which
                        defaults to None).
                      type: string
                    name:
                      description: This must match the Name of a Volume.
                      type: string
                    readOnly:
                      description: Mounted read-only if true, read-write otherwise
                        (false or unspecified). Defaults to false.
                      type: boolean
                    recursiveReadOnly:
                      description: |-
                        RecursiveReadOnly specifies whether read-only mounts should be handled recursively.

                        If ReadOnly is false, this field has no meaning and must be unspecified.

                        If ReadOnly is true, and this field is set to Disabled, the mount is not made recursively read-only.  If this field is set to IfPossible, the mount is made recursively read-only, if it is supported by the container runtime.  If this field is set to Enabled, the mount is made recursively read-only if it is supported by the container runtime, otherwise the pod will not be started and an error will be generated to indicate the reason.

                        If this field is set to IfPossible or Enabled, MountPropagation must be set to None (or be unspecified, which defaults to None).

                        If this field is not specified, it is treated as an equivalent of Disabled.
                      type: string
                    subPath:
                      description: Path within the volume from which the container's
                        volume should be mounted. Defaults to "" (volume's root).
                      type: string
                    subPathExpr:
                      description: Expanded path within the volume from which the
                        container's volume should be mounted. Behaves similarly to
                        SubPath but environment variable references $(VAR_NAME) are
                        expanded using the container's environment. Defaults to ""
                        (volume's root). SubPathExpr and SubPath are mutually exclusive.
                      type: string
                  required:
                  - mountPath
                  - name
                  type: object
                type: array
                x-kubernetes-list-type: atomic
              volumes:
                description: 'Volumes lists additional volumes for the Pods. A volume
                  named `vllm-cache` replaces the `emptyDir` volume that stores downloaded
                  models. Since: Gangway 0.2.0.'
                items:
                  properties:
                    awsElasticBlockStore:
                      properties:
                        fsType:
                          type: string
                        partition:
                          format: int32
                          type: integer
                        readOnly:
                          type: boolean
                        volumeID:
                          type: string
                      required:
                      - volumeID
                      type: object
                    azureDisk:
                      properties:
                        cachingMode:
                          type: string
                        diskName:
                          type: string
                        diskURI:
                          type: string
                        fsType:
                          default: ext4
                          type: string
                        kind:
                          type: string
                        readOnly:
                          default: false
                          type: boolean
                      required:
                      - diskName
                      - diskURI
                      type: object
                    azureFile:
                      properties:
                        readOnly:
                          type: boolean
                        secretName:
                          type: string
                        shareName:
                          type: string
                      required:
                      - secretName
                      - shareName
                      type: object
                    cephfs:
                      properties:
                        monitors:
                          items:
                            type: string
                          type: array
                          x-kubernetes-list-type: atomic
                        path:
                          type: string
                        readOnly:
                          type: boolean
                        secretFile:
                          type: string
                        secretRef:
                          properties:
                            name:
                              default: ""
                              type: string
                          type: object
                          x-kubernetes-map-type: atomic
                        user:
                          type: string
                      required:
                      - monitors
                      type: object
                    cinder:
                      properties:
                        fsType:
                          type: string
                        readOnly:
                          type: boolean
                        secretRef:
                          properties:
                            name:
                              default: ""
                              type: string
                          type: object
                          x-kubernetes-map-type: atomic
                        volumeID:
                          type: string
                      required:
                      - volumeID
                      type: object
                    configMap:
                      properties:
                        defaultMode:
                          format: int32
                          type: integer
                        defaultUser:
                          format: int64
                          type: integer
                        items:
                          items:
                            properties:
                              key:
                                type: string
                              mode:
                                format: int32
                                type: integer
                              path:
                                type: string
                              user:
                                format: int64
                                type: integer
                            required:
                            - key
                            - path
                            type: object
                          type: array
                          x-kubernetes-list-type: atomic
                        name:
                          default: ""
                          type: string
                        optional:
                          type: boolean
                      type: object
                      x-kubernetes-map-type: atomic
                    csi:
                      properties:
                        driver:
                          type: string
                        fsType:
                          type: string
                        nodePublishSecretRef:
                          properties:
                            name:
                              default: ""
                              type: string
                          type: object
                          x-kubernetes-map-type: atomic
                        readOnly:
                          type: boolean
                        volumeAttributes:
                          additionalProperties:
                            type: string
                          type: object
                      required:
                      - driver
                      type: object
                    downwardAPI:
                      properties:
                        defaultMode:
                          format: int32
                          type: integer
                        defaultUser:
                          format: int64
                          type: integer
                        items:
                          items:
                            properties:
                              fieldRef:
                                properties:
                                  apiVersion:
                                    type: string
                                  fieldPath:
                                    type: string
                                required:
                                - fieldPath
                                type: object
                                x-kubernetes-map-type: atomic
                              mode:
                                format: int32
                                type: integer
                              path:
                                type: string
                              resourceFieldRef:
                                properties:
                                  containerName:
                                    type: string
                                  divisor:
                                    anyOf:
                                    - type: integer
                                    - type: string
                                    pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                                    x-kubernetes-int-or-string: true
                                  resource:
                                    type: string
                                required:
                                - resource
                                type: object
                                x-kubernetes-map-type: atomic
                              user:
                                format: int64
                                type: integer
                            required:
                            - path
                            type: object
                          type: array
                          x-kubernetes-list-type: atomic
                      type: object
                    emptyDir:
                      properties:
                        medium:
                          type: string
                        mode:
                          format: int32
                          type: integer
                        sizeLimit:
                          anyOf:
                          - type: integer
                          - type: string
                          pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                          x-kubernetes-int-or-string: true
                      type: object
                    ephemeral:
                      properties:
                        volumeClaimTemplate:
                          properties:
                            metadata:
                              type: object
                            spec:
                              properties:
                                accessModes:
                                  items:
                                    type: string
                                  type: array
                                  x-kubernetes-list-type: atomic
                                dataSource:
                                  properties:
                                    apiGroup:
                                      type: string
                                    kind:
                                      type: string
                                    name:
                                      type: string
                                  required:
                                  - kind
                                  - name
                                  type: object
                                  x-kubernetes-map-type: atomic
                                dataSourceRef:
                                  properties:
                                    apiGroup:
                                      type: string
                                    kind:
                                      type: string
                                    name:
                                      type: string
                                    namespace:
                                      type: string
                                  required:
                                  - kind
                                  - name
                                  type: object
                                resources:
                                  properties:
                                    limits:
                                      additionalProperties:
                                        anyOf:
                                        - type: integer
                                        - type: string
                                        pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                                        x-kubernetes-int-or-string: true
                                      type: object
                                    requests:
                                      additionalProperties:
                                        anyOf:
                                        - type: integer
                                        - type: string
                                        pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                                        x-kubernetes-int-or-string: true
                                      type: object
                                  type: object
                                selector:
                                  properties:
                                    matchExpressions:
                                      items:
                                        properties:
                                          key:
                                            type: string
                                          operator:
                                            type: string
                                          values:
                                            items:
                                              type: string
                                            type: array
                                            x-kubernetes-list-type: atomic
                                        required:
                                        - key
                                        - operator
                                        type: object
                                      type: array
                                      x-kubernetes-list-type: atomic
                                    matchLabels:
                                      additionalProperties:
                                        type: string
                                      type: object
                                  type: object
                                  x-kubernetes-map-type: atomic
                                storageClassName:
                                  type: string
                                volumeAttributesClassName:
                                  type: string
                                volumeMode:
                                  type: string
                                volumeName:
                                  type: string
                              type: object
                          required:
                          - spec
                          type: object
                      type: object
                    fc:
                      properties:
                        fsType:
                          type: string
                        lun:
                          format: int32
                          type: integer
                        readOnly:
                          type: boolean
                        targetWWNs:
                          items:
                            type: string
                          type: array
                          x-kubernetes-list-type: atomic
                        wwids:
                          items:
                            type: string
                          type: array
                          x-kubernetes-list-type: atomic
                      type: object
                    flexVolume:
                      properties:
                        driver:
                          type: string
                        fsType:
                          type: string
                        options:
                          additionalProperties:
                            type: string
                          type: object
                        readOnly:
                          type: boolean
                        secretRef:
                          properties:
                            name:
                              default: ""
                              type: string
                          type: object
                          x-kubernetes-map-type: atomic
                      required:
                      - driver
                      type: object
                    flocker:
                      properties:
                        datasetName:
                          type: string
                        datasetUUID:
                          type: string
                      type: object
                    gcePersistentDisk:
                      properties:
                        fsType:
                          type: string
                        partition:
                          format: int32
                          type: integer
                        pdName:
                          type: string
                        readOnly:
                          type: boolean
                      required:
                      - pdName
                      type: object
                    gitRepo:
                      properties:
                        directory:
                          type: string
                        repository:
                          type: string
                        revision:
                          type: string
                      required:
                      - repository
                      type: object
                    glusterfs:
                      properties:
                        endpoints:
                          type: string
                        path:
                          type: string
                        readOnly:
                          type: boolean
                      required:
                      - endpoints
                      - path
                      type: object
                    hostPath:
                      properties:
                        path:
                          type: string
                        type:
                          type: string
                      required:
                      - path
                      type: object
                    image:
                      properties:
                        pullPolicy:
                          type: string
                        reference:
                          type: string
                      type: object
                    iscsi:
                      properties:
                        chapAuthDiscovery:
                          type: boolean
                        chapAuthSession:
                          type: boolean
                        fsType:
                          type: string
                        initiatorName:
                          type: string
                        iqn:
                          type: string
                        iscsiInterface:
                          default: default
                          type: string
                        lun:
                          format: int32
                          type: integer
                        portals:
                          items:
                            type: string
                          type: array
                          x-kubernetes-list-type: atomic
                        readOnly:
                          type: boolean
                        secretRef:
                          properties:
                            name:
                              default: ""
                              type: string
                          type: object
                          x-kubernetes-map-type: atomic
                        targetPortal:
                          type: string
                      required:
                      - iqn
                      - lun
                      - targetPortal
                      type: object
                    name:
                      type: string
                    nfs:
                      properties:
                        path:
                          type: string
                        readOnly:
                          type: boolean
                        server:
                          type: string
                      required:
                      - path
                      - server
                      type: object
                    persistentVolumeClaim:
                      properties:
                        claimName:
                          type: string
                        readOnly:
                          type: boolean
                      required:
                      - claimName
                      type: object
                    photonPersistentDisk:
                      properties:
                        fsType:
                          type: string
                        pdID:
                          type: string
                      required:
                      - pdID
                      type: object
                    portworxVolume:
                      properties:
                        fsType:
                          type: string
                        readOnly:
                          type: boolean
                        volumeID:
                          type: string
                      required:
                      - volumeID
                      type: object
                    projected:
                      properties:
                        defaultMode:
                          format: int32
                          type: integer
                        defaultUser:
                          format: int64
                          type: integer
                        sources:
                          items:
                            properties:
                              clusterTrustBundle:
                                properties:
                                  labelSelector:
                                    properties:
                                      matchExpressions:
                                        items:
                                          properties:
                                            key:
                                              type: string
                                            operator:
                                              type: string
                                            values:
                                              items:
                                                type: string
                                              type: array
                                              x-kubernetes-list-type: atomic
                                          required:
                                          - key
                                          - operator
                                          type: object
                                        type: array
                                        x-kubernetes-list-type: atomic
                                      matchLabels:
                                        additionalProperties:
                                          type: string
                                        type: object
                                    type: object
                                    x-kubernetes-map-type: atomic
                                  name:
                                    type: string
                                  optional:
                                    type: boolean
                                  path:
                                    type: string
                                  signerName:
                                    type: string
                                  user:
                                    format: int64
                                    type: integer
                                required:
                                - path
                                type: object
                              configMap:
                                properties:
                                  items:
                                    items:
                                      properties:
                                        key:
                                          type: string
                                        mode:
                                          format: int32
                                          type: integer
                                        path:
                                          type: string
                                        user:
                                          format: int64
                                          type: integer
                                      required:
                                      - key
                                      - path
                                      type: object
                                    type: array
                                    x-kubernetes-list-type: atomic
                                  name:
                                    default: ""
                                    type: string
                                  optional:
                                    type: boolean
                                type: object
                                x-kubernetes-map-type: atomic
                              downwardAPI:
                                properties:
                                  items:
                                    items:
                                      properties:
                                        fieldRef:
                                          properties:
                                            apiVersion:
                                              type: string
                                            fieldPath:
                                              type: string
                                          required:
                                          - fieldPath
                                          type: object
                                          x-kubernetes-map-type: atomic
                                        mode:
                                          format: int32
                                          type: integer
                                        path:
                                          type: string
                                        resourceFieldRef:
                                          properties:
                                            containerName:
                                              type: string
                                            divisor:
                                              anyOf:
                                              - type: integer
                                              - type: string
                                              pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                                              x-kubernetes-int-or-string: true
                                            resource:
                                              type: string
                                          required:
                                          - resource
                                          type: object
                                          x-kubernetes-map-type: atomic
                                        user:
                                          format: int64
                                          type: integer
                                      required:
                                      - path
                                      type: object
                                    type: array
                                    x-kubernetes-list-type: atomic
                                type: object
                              podCertificate:
                                properties:
                                  certificateChainPath:
                                    type: string
                                  credentialBundlePath:
                                    type: string
                                  keyPath:
                                    type: string
                                  keyType:
                                    type: string
                                  maxExpirationSeconds:
                                    format: int32
                                    type: integer
                                  signerName:
                                    type: string
                                  user:
                                    format: int64
                                    type: integer
                                  userAnnotations:
                                    additionalProperties:
                                      type: string
                                    type: object
                                required:
                                - keyType
                                - signerName
                                type: object
                              secret:
                                properties:
                                  items:
                                    items:
                                      properties:
                                        key:
                                          type: string
                                        mode:
                                          format: int32
                                          type: integer
                                        path:
                                          type: string
                                        user:
                                          format: int64
                                          type: integer
                                      required:
                                      - key
                                      - path
                                      type: object
                                    type: array
                                    x-kubernetes-list-type: atomic
                                  name:
                                    default: ""
                                    type: string
                                  optional:
                                    type: boolean
                                type: object
                                x-kubernetes-map-type: atomic
                              serviceAccountToken:
                                properties:
                                  audience:
                                    type: string
                                  expirationSeconds:
                                    format: int64
                                    type: integer
                                  path:
                                    type: string
                                  user:
                                    format: int64
                                    type: integer
                                required:
                                - path
                                type: object
                            type: object
                          type: array
                          x-kubernetes-list-type: atomic
                      type: object
                    quobyte:
                      properties:
                        group:
                          type: string
                        readOnly:
                          type: boolean
                        registry:
                          type: string
                        tenant:
                          type: string
                        user:
                          type: string
                        volume:
                          type: string
                      required:
                      - registry
                      - volume
                      type: object
                    rbd:
                      properties:
                        fsType:
                          type: string
                        image:
                          type: string
                        keyring:
                          default: /etc/ceph/keyring
                          type: string
                        monitors:
                          items:
                            type: string
                          type: array
                          x-kubernetes-list-type: atomic
                        pool:
                          default: rbd
                          type: string
                        readOnly:
                          type: boolean
                        secretRef:
                          properties:
                            name:
                              default: ""
                              type: string
                          type: object
                          x-kubernetes-map-type: atomic
                        user:
                          default: admin
                          type: string
                      required:
                      - image
                      - monitors
                      type: object
                    scaleIO:
                      properties:
                        fsType:
                          default: xfs
                          type: string
                        gateway:
                          type: string
                        protectionDomain:
                          type: string
                        readOnly:
                          type: boolean
                        secretRef:
                          properties:
                            name:
                              default: ""
                              type: string
                          type: object
                          x-kubernetes-map-type: atomic
                        sslEnabled:
                          type: boolean
                        storageMode:
                          default: ThinProvisioned
                          type: string
                        storagePool:
                          type: string
                        system:
                          type: string
                        volumeName:
                          type: string
                      required:
                      - gateway
                      - secretRef
                      - system
                      type: object
                    secret:
                      properties:
                        defaultMode:
                          format: int32
                          type: integer
                        defaultUser:
                          format: int64
                          type: integer
                        items:
                          items:
                            properties:
                              key:
                                type: string
                              mode:
                                format: int32
                                type: integer
                              path:
                                type: string
                              user:
                                format: int64
                                type: integer
                            required:
                            - key
                            - path
                            type: object
                          type: array
                          x-kubernetes-list-type: atomic
                        optional:
                          type: boolean
                        secretName:
                          type: string
                      type: object
                    storageos:
                      properties:
                        fsType:
                          type: string
                        readOnly:
                          type: boolean
                        secretRef:
                          properties:
                            name:
                              default: ""
                              type: string
                          type: object
                          x-kubernetes-map-type: atomic
                        volumeName:
                          type: string
                        volumeNamespace:
                          type: string
                      type: object
                    vsphereVolume:
                      properties:
                        fsType:
                          type: string
                        storagePolicyID:
                          type: string
                        storagePolicyName:
                          type: string
                        volumePath:
                          type: string
                      required:
                      - volumePath
                      type: object
                  required:
                  - name
                  type: object
                type: array
                x-kubernetes-list-type: atomic
              weights:
                description: 'Weights configures Gangway to download one commit of
                  the model from the Hugging Face Hub. vLLM serves the downloaded
                  files instead of `modelPath`. Since: Gangway 0.4.0.'
                properties:
                  additional:
                    description: 'Additional lists other repositories to download
                      to the same location, such as a draft model or an adapter. The
                      engine can load these repositories by name without network access.
                      The `weights.include` field does not apply to these repositories.
                      Since: Gangway 0.7.0. Limits: up to 32 items.'
                    items:
                      description: AdditionalWeights specifies another repository
                        that the engine needs.
                      properties:
                        include:
                          description: 'Include lists patterns for the files to download.
                            Since: Gangway 0.7.0. Default: the weights in one format,
                            plus their supporting files. Limits: up to 32 items. Example:
                            ["*.json","*.safetensors"]'
                          example:
                          - '*.json'
                          - '*.safetensors'
                          items:
                            maxLength: 255
                            type: string
                          maxItems: 32
                          type: array
                          x-kubernetes-list-type: atomic
                        model:
                          description: 'Model is the repository name. Since: Gangway
                            0.7.0. Limits: up to 255 characters. Example: RedHatAI/Qwen3-8B-speculator.eagle3'
                          example: RedHatAI/Qwen3-8B-speculator.eagle3
                          maxLength: 255
                          type: string
                        revision:
                          description: 'Revision is the branch, tag, or commit to
                            download. Gangway resolves the revision once and records
                            the commit in `status.weights`. Since: Gangway 0.7.0.
                            Default: main. Limits: up to 255 characters. Example:
                            main'
                          example: main
                          maxLength: 255
                          type: string
                      required:
                      - model
                      type: object
                    maxItems: 32
                    type: array
                    x-kubernetes-list-type: atomic
                  claimName:
                    description: 'ClaimName is the name of a PersistentVolumeClaim
                      that all Pods can mount. If you set neither `claimName` nor
                      `hostPath`, each Pod downloads its own copy of the files. Since:
                      Gangway 0.4.0. Limits: 1 to 253 characters. Example: models'
                    example: models
                    maxLength: 253
                    minLength: 1
                    type: string
                  hostPath:
                    description: 'HostPath is the directory in which each node stores
                      the files, as an alternative to a PVC. Each node downloads the
                      files once, into a subdirectory named after the namespace. Since:
                      Gangway 0.5.0. Limits: 1 to 1024 characters. Example: /var/lib/models'
                    example: /var/lib/models
                    maxLength: 1024
                    minLength: 1
                    type: string
                  image:
                    description: 'Image is the container image used to download the
                      files. The image must include `python3` and `huggingface_hub`.
                      Since: Gangway 0.4.0. Default: the engine''s image. Limits:
                      up to 1024 characters. Example: vllm/vllm-openai:v0.36.0'
                    example: vllm/vllm-openai:v0.36.0
                    maxLength: 1024
                    type: string
                  include:
                    description: 'Include lists patterns for the files to download.
                      Since: Gangway 0.4.0. Default: the weights in one format, plus
                      their supporting files. Limits: up to 32 items. Example: ["*.json","*.safetensors"]'
                    example:
                    - '*.json'
                    - '*.safetensors'
                    items:
                      maxLength: 255
                      type: string
                    maxItems: 32
                    type: array
                    x-kubernetes-list-type: atomic
                  jobPod:
                    description: 'JobPod customizes the download Job''s Pod. Since:
                      Gangway 0.5.0.'
                    properties:
                      annotations:
                        additionalProperties:
                          type: string
                        description: 'Annotations are added to the download Pod. Since:
                          Gangway 0.5.0. Example: {"karpenter.sh/do-not-disrupt":"true"}'
                        example:
                          karpenter.sh/do-not-disrupt: "true"
                        type: object
                      initContainers:
                        description: 'InitContainers lists containers that run before
                          the download. These containers can mount the engine''s volumes.
                          To mount the PVC, use the volume name `gangway-weights`.
                          Since: Gangway 0.5.0.'
                        items:
                          properties:
                            args:
                              items:
                                type: string
                              type: array
                              x-kubernetes-list-type: atomic
                            command:
                              items:
                                type: string
                              type: array
                              x-kubernetes-list-type: atomic
                            env:
                              items:
                                properties:
                                  name:
                                    type: string
                                  value:
                                    type: string
                                  valueFrom:
                                    properties:
                                      configMapKeyRef:
                                        properties:
                                          key:
                                            type: string
                                          name:
                                            default: ""
                                            type: string
                                          optional:
                                            type: boolean
                                        required:
                                        - key
                                        type: object
                                        x-kubernetes-map-type: atomic
                                      fieldRef:
                                        properties:
                                          apiVersion:
                                            type: string
                                          fieldPath:
                                            type: string
                                        required:
                                        - fieldPath
                                        type: object
                                        x-kubernetes-map-type: atomic
                                      fileKeyRef:
                                        properties:
                                          key:
                                            type: string
                                          optional:
                                            default: false
                                            type: boolean
                                          path:
                                            type: string
                                          volumeName:
                                            type: string
                                        required:
                                        - key
                                        - path
                                        - volumeName
                                        type: object
                                        x-kubernetes-map-type: atomic
                                      resourceFieldRef:
                                        properties:
                                          containerName:
                                            type: string
                                          divisor:
                                            anyOf:
                                            - type: integer
                                            - type: string
                                            pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                                            x-kubernetes-int-or-string: true
                                          resource:
                                            type: string
                                        required:
                                        - resource
                                        type: object
                                        x-kubernetes-map-type: atomic
                                      secretKeyRef:
                                        properties:
                                          key:
                                            type: string
                                          name:
                                            default: ""
                                            type: string
                                          optional:
                                            type: boolean
                                        required:
                                        - key
                                        type: object
                                        x-kubernetes-map-type: atomic
                                    type: object
                                required:
                                - name
                                type: object
                              type: array
                              x-kubernetes-list-map-keys:
                              - name
                              x-kubernetes-list-type: map
                            envFrom:
                              items:
                                properties:
                                  configMapRef:
                                    properties:
                                      name:
                                        default: ""
                                        type: string
                                      optional:
                                        type: boolean
                                    type: object
                                    x-kubernetes-map-type: atomic
                                  prefix:
                                    type: string
                                  secretRef:
                                    properties:
                                      name:
                                        default: ""
                                        type: string
                                      optional:
                                        type: boolean
                                    type: object
                                    x-kubernetes-map-type: atomic
                                type: object
                              type: array
                              x-kubernetes-list-type: atomic
                            image:
                              type: string
                            imagePullPolicy:
                              type: string
                            lifecycle:
                              properties:
                                postStart:
                                  properties:
                                    exec:
                                      properties:
                                        command:
                                          items:
                                            type: string
                                          type: array
                                          x-kubernetes-list-type: atomic
                                      type: object
                                    httpGet:
                                      properties:
                                        host:
                                          type: string
                                        httpHeaders:
                                          items:
                                            properties:
                                              name:
                                                type: string
                                              value:
                                                type: string
                                            required:
                                            - name
                                            - value
                                            type: object
                                          type: array
                                          x-kubernetes-list-type: atomic
                                        path:
                                          type: string
                                        port:
                                          anyOf:
                                          - type: integer
                                          - type: string
                                          x-kubernetes-int-or-string: true
                                        protocol:
                                          type: string
                                        scheme:
                                          type: string
                                      required:
                                      - port
                                      type: object
                                    sleep:
                                      properties:
                                        seconds:
                                          format: int64
                                          type: integer
                                      required:
                                      - seconds
                                      type: object
                                    tcpSocket:
                                      properties:
                                        host:
                                          type: string
                                        port:
                                          anyOf:
                                          - type: integer
                                          - type: string
                                          x-kubernetes-int-or-string: true
                                      required:
                                      - port
                                      type: object
                                  type: object
                                preStop:
                                  properties:
                                    exec:
                                      properties:
                                        command:
                                          items:
                                            type: string
                                          type: array
                                          x-kubernetes-list-type: atomic
                                      type: object
                                    httpGet:
                                      properties:
                                        host:
                                          type: string
                                        httpHeaders:
                                          items:
                                            properties:
                                              name:
                                                type: string
                                              value:
                                                type: string
                                            required:
                                            - name
                                            - value
                                            type: object
                                          type: array
                                          x-kubernetes-list-type: atomic
                                        path:
                                          type: string
                                        port:
                                          anyOf:
                                          - type: integer
                                          - type: string
                                          x-kubernetes-int-or-string: true
                                        protocol:
                                          type: string
                                        scheme:
                                          type: string
                                      required:
                                      - port
                                      type: object
                                    sleep:
                                      properties:
                                        seconds:
                                          format: int64
                                          type: integer
                                      required:
                                      - seconds
                                      type: object
                                    tcpSocket:
                                      properties:
                                        host:
                                          type: string
                                        port:
                                          anyOf:
                                          - type: integer
                                          - type: string
                                          x-kubernetes-int-or-string: true
                                      required:
                                      - port
                                      type: object
                                  type: object
                                stopSignal:
                                  type: string
                              type: object
                            livenessProbe:
                              properties:
                                exec:
                                  properties:
                                    command:
                                      items:
                                        type: string
                                      type: array
                                      x-kubernetes-list-type: atomic
                                  type: object
                                failureThreshold:
                                  format: int32
                                  type: integer
                                grpc:
                                  properties:
                                    mode:
                                      type: string
                                    port:
                                      format: int32
                                      type: integer
                                    service:
                                      default: ""
                                      type: string
                                  required:
                                  - port
                                  type: object
                                httpGet:
                                  properties:
                                    host:
                                      type: string
                                    httpHeaders:
                                      items:
                                        properties:
                                          name:
                                            type: string
                                          value:
                                            type: string
                                        required:
                                        - name
                                        - value
                                        type: object
                                      type: array
                                      x-kubernetes-list-type: atomic
                                    path:
                                      type: string
                                    port:
                                      anyOf:
                                      - type: integer
                                      - type: string
                                      x-kubernetes-int-or-string: true
                                    protocol:
                                      type: string
                                    scheme:
                                      type: string
                                  required:
                                  - port
                                  type: object
                                initialDelaySeconds:
                                  format: int32
                                  type: integer
                                periodSeconds:
                                  format: int32
                                  type: integer
                                successThreshold:
                                  format: int32
                                  type: integer
                                tcpSocket:
                                  properties:
                                    host:
                                      type: string
                                    port:
                                      anyOf:
                                      - type: integer
                                      - type: string
                                      x-kubernetes-int-or-string: true
                                  required:
                                  - port
                                  type: object
                                terminationGracePeriodSeconds:
                                  format: int64
                                  type: integer
                                timeoutSeconds:
                                  format: int32
                                  type: integer
                              type: object
                            name:
                              type: string
                            ports:
                              items:
                                properties:
                                  containerPort:
                                    format: int32
                                    type: integer
                                  hostIP:
                                    type: string
                                  hostPort:
                                    format: int32
                                    type: integer
                                  name:
                                    type: string
                                  protocol:
                                    default: TCP
                                    type: string
                                required:
                                - containerPort
                                type: object
                              type: array
                              x-kubernetes-list-map-keys:
                              - containerPort
                              - protocol
                              x-kubernetes-list-type: map
                            readinessProbe:
                              properties:
                                exec:
                                  properties:
                                    command:
                                      items:
                                        type: string
                                      type: array
                                      x-kubernetes-list-type: atomic
                                  type: object
                                failureThreshold:
                                  format: int32
                                  type: integer
                                grpc:
                                  properties:
                                    mode:
                                      type: string
                                    port:
                                      format: int32
                                      type: integer
                                    service:
                                      default: ""
                                      type: string
                                  required:
                                  - port
                                  type: object
                                httpGet:
                                  properties:
                                    host:
                                      type: string
                                    httpHeaders:
                                      items:
                                        properties:
                                          name:
                                            type: string
                                          value:
                                            type: string
                                        required:
                                        - name
                                        - value
                                        type: object
                                      type: array
                                      x-kubernetes-list-type: atomic
                                    path:
                                      type: string
                                    port:
                                      anyOf:
                                      - type: integer
                                      - type: string
                                      x-kubernetes-int-or-string: true
                                    protocol:
                                      type: string
                                    scheme:
                                      type: string
                                  required:
                                  - port
                                  type: object
                                initialDelaySeconds:
                                  format: int32
                                  type: integer
                                periodSeconds:
                                  format: int32
                                  type: integer
                                successThreshold:
                                  format: int32
                                  type: integer
                                tcpSocket:
                                  properties:
                                    host:
                                      type: string
                                    port:
                                      anyOf:
                                      - type: integer
                                      - type: string
                                      x-kubernetes-int-or-string: true
                                  required:
                                  - port
                                  type: object
                                terminationGracePeriodSeconds:
                                  format: int64
                                  type: integer
                                timeoutSeconds:
                                  format: int32
                                  type: integer
                              type: object
                            resizePolicy:
                              items:
                                properties:
                                  resourceName:
                                    type: string
                                  restartPolicy:
                                    type: string
                                required:
                                - resourceName
                                - restartPolicy
                                type: object
                              type: array
                              x-kubernetes-list-type: atomic
                            resources:
                              properties:
                                claims:
                                  items:
                                    properties:
                                      name:
                                        type: string
                                      request:
                                        type: string
                                    required:
                                    - name
                                    type: object
                                  type: array
                                  x-kubernetes-list-map-keys:
                                  - name
                                  x-kubernetes-list-type: map
                                limits:
                                  additionalProperties:
                                    anyOf:
                                    - type: integer
                                    - type: string
                                    pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                                    x-kubernetes-int-or-string: true
                                  type: object
                                requests:
                                  additionalProperties:
                                    anyOf:
                                    - type: integer
                                    - type: string
                                    pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                                    x-kubernetes-int-or-string: true
                                  type: object
                              type: object
                            restartPolicy:
                              type: string
                            restartPolicyRules:
                              items:
                                properties:
                                  action:
                                    type: string
                                  exitCodes:
                                    properties:
                                      operator:
                                        type: string
                                      values:
                                        items:
                                          format: int32
                                          type: integer
                                        type: array
                                        x-kubernetes-list-type: set
                                    required:
                                    - operator
                                    type: object
                                required:
                                - action
                                type: object
                              type: array
                              x-kubernetes-list-type: atomic
                            securityContext:
                              properties:
                                allowPrivilegeEscalation:
                                  type: boolean
                                appArmorProfile:
                                  properties:
                                    localhostProfile:
                                      type: string
                                    type:
                                      type: string
                                  required:
                                  - type
                                  type: object
                                capabilities:
                                  properties:
                                    add:
                                      items:
                                        type: string
                                      type: array
                                      x-kubernetes-list-type: atomic
                                    drop:
                                      items:
                                        type: string
                                      type: array
                                      x-kubernetes-list-type: atomic
                                  type: object
                                privileged:
                                  type: boolean
                                procMount:
                                  type: string
                                readOnlyRootFilesystem:
                                  type: boolean
                                runAsGroup:
                                  format: int64
                                  type: integer
                                runAsNonRoot:
                                  type: boolean
                                runAsUser:
                                  format: int64
                                  type: integer
                                seLinuxOptions:
                                  properties:
                                    level:
                                      type: string
                                    role:
                                      type: string
                                    type:
                                      type: string
                                    user:
                                      type: string
                                  type: object
                                seccompProfile:
                                  properties:
                                    localhostProfile:
                                      type: string
                                    type:
                                      type: string
                                  required:
                                  - type
                                  type: object
                                windowsOptions:
                                  properties:
                                    gmsaCredentialSpec:
                                      type: string
                                    gmsaCredentialSpecName:
                                      type: string
                                    hostProcess:
                                      type: boolean
                                    runAsUserName:
                                      type: string
                                  type: object
                              type: object
                            startupProbe:
                              properties:
                                exec:
                                  properties:
                                    command:
                                      items:
                                        type: string
                                      type: array
                                      x-kubernetes-list-type: atomic
                                  type: object
                                failureThreshold:
                                  format: int32
                                  type: integer
                                grpc:
                                  properties:
                                    mode:
                                      type: string
                                    port:
                                      format: int32
                                      type: integer
                                    service:
                                      default: ""
                                      type: string
                                  required:
                                  - port
                                  type: object
                                httpGet:
                                  properties:
                                    host:
                                      type: string
                                    httpHeaders:
                                      items:
                                        properties:
                                          name:
                                            type: string
                                          value:
                                            type: string
                                        required:
                                        - name
                                        - value
                                        type: object
                                      type: array
                                      x-kubernetes-list-type: atomic
                                    path:
                                      type: string
                                    port:
                                      anyOf:
                                      - type: integer
                                      - type: string
                                      x-kubernetes-int-or-string: true
                                    protocol:
                                      type: string
                                    scheme:
                                      type: string
                                  required:
                                  - port
                                  type: object
                                initialDelaySeconds:
                                  format: int32
                                  type: integer
                                periodSeconds:
                                  format: int32
                                  type: integer
                                successThreshold:
                                  format: int32
                                  type: integer
                                tcpSocket:
                                  properties:
                                    host:
                                      type: string
                                    port:
                                      anyOf:
                                      - type: integer
                                      - type: string
                                      x-kubernetes-int-or-string: true
                                  required:
                                  - port
                                  type: object
                                terminationGracePeriodSeconds:
                                  format: int64
                                  type: integer
                                timeoutSeconds:
                                  format: int32
                                  type: integer
                              type: object
                            stdin:
                              type: boolean
                            stdinOnce:
                              type: boolean
                            terminationMessagePath:
                              type: string
                            terminationMessagePolicy:
                              type: string
                            tty:
                              type: boolean
                            volumeDevices:
                              items:
                                properties:
                                  devicePath:
                                    type: string
                                  name:
                                    type: string
                                required:
                                - devicePath
                                - name
                                type: object
                              type: array
                              x-kubernetes-list-map-keys:
                              - devicePath
                              x-kubernetes-list-type: map
                            volumeMounts:
                              items:
                                properties:
                                  bindMountOptions:
                                    items:
                                      type: string
                                    type: array
                                    x-kubernetes-list-type: set
                                  mountPath:
                                    type: string
                                  mountPropagation:
                                    type: string
                                  name:
                                    type: string
                                  readOnly:
                                    type: boolean
                                  recursiveReadOnly:
                                    type: string
                                  subPath:
                                    type: string
                                  subPathExpr:
                                    type: string
                                required:
                                - mountPath
                                - name
                                type: object
                              type: array
                              x-kubernetes-list-map-keys:
                              - mountPath
                              x-kubernetes-list-type: map
                            workingDir:
                              type: string
                          required:
                          - name
                          type: object
                        type: array
                        x-kubernetes-list-type: atomic
                      labels:
                        additionalProperties:
                          type: string
                        description: 'Labels are added to the download Pod and its
                          Job. Since: Gangway 0.5.0. Example: {"team":"chat"}'
                        example:
                          team: chat
                        type: object
                      nodeSelector:
                        additionalProperties:
                          type: string
                        description: 'NodeSelector replaces the node selector and
                          node affinity that the download Pod inherits from the engine.
                          Since: Gangway 0.5.0. Example: {"pool":"downloads"}'
                        example:
                          pool: downloads
                        type: object
                      resources:
                        description: 'Resources sets the download container''s requests
                          and limits. If you specify a resource here, Gangway omits
                          the default request and limit for that resource. Since:
                          Gangway 0.5.0.'
                        properties:
                          claims:
                            description: |-
                              Claims lists the names of resources, defined in spec.resourceClaims, that are used by this container.

                              This field depends on the DynamicResourceAllocation feature gate.

                              This field is immutable. It can only be set for containers.
                            items:
                              description: ResourceClaim references one entry in PodSpec.ResourceClaims.
                              properties:
                                name:
                                  description: Name must match the name of one entry
                                    in pod.spec.resourceClaims of the Pod where this
                                    field is used. It makes that resource available
                                    inside a container.
                                  type: string
                                request:
                                  description: Request is the name chosen for a request
                                    in the referenced claim. If empty, everything
                                    from the claim is made available, otherwise only
                                    the result of this request.
                                  type: string
                              required:
                              - name
                              type: object
                            type: array
                            x-kubernetes-list-map-keys:
                            - name
                            x-kubernetes-list-type: map
                          limits:
                            additionalProperties:
                              anyOf:
                              - type: integer
                              - type: string
                              pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                              x-kubernetes-int-or-string: true
                            description: 'Limits describes the maximum amount of compute
                              resources allowed. More info: https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/'
                            type: object
                          requests:
                            additionalProperties:
                              anyOf:
                              - type: integer
                              - type: string
                              pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                              x-kubernetes-int-or-string: true
                            description: 'Requests describes the minimum amount of
                              compute resources required. If Requests is omitted for
                              a container, it defaults to Limits if that is explicitly
                              specified, otherwise to an implementation-defined value.
                              Requests cannot exceed Limits. More info: https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/'
                            type: object
                        type: object
                      tolerations:
                        description: 'Tolerations replace the tolerations that the
                          download Pod inherits from the engine, including GPU tolerations.
                          Since: Gangway 0.5.0.'
                        items:
                          description: |-
                            The pod this Toleration is attached to tolerates any taint that matches
                            the triple <key,value,effect> using the matching operator <operator>.
                          properties:
                            effect:
                              description: Effect indicates the taint effect to match.
                                Empty means match all taint effects. When specified,
                                allowed values are NoSchedule, PreferNoSchedule and
                                NoExecute.
                              type: string
                            key:
                              description: Key is the taint key that the toleration
                                applies to. Empty means match all taint keys. If the
                                key is empty, operator must be Exists; this combination
                                means to match all values and all keys.
                              type: string
                            operator:
                              description: Operator represents a key's relationship
                                to the value. Valid operators are Exists, Equal, Lt,
                                and Gt. Defaults to Equal. Exists is equivalent to
                                wildcard for value, so that a pod can tolerate all
                                taints of a particular category. Lt and Gt perform
                                numeric comparisons (requires feature gate TaintTolerationComparisonOperators).
                              type: string
                            tolerationSeconds:
                              description: TolerationSeconds represents the period
                                of time the toleration (which must be of effect NoExecute,
                                otherwise this field is ignored) tolerates the taint.
                                By default, it is not set, which means tolerate the
                                taint forever (do not evict). Zero and negative values
                                will be treated as 0 (evict immediately) by the system.
                              format: int64
                              type: integer
                            value:
                              description: Value is the taint value the toleration
                                matches to. If the operator is Exists, the value should
                                be empty, otherwise just a regular string.
                              type: string
                          type: object
                        type: array
                        x-kubernetes-list-type: atomic
                    type: object
                  model:
                    description: 'Model is the repository name. This field is required
                      in a ModelServing. In a VLLMService, it defaults to `modelPath`.
                      Since: Gangway 0.4.0. Limits: up to 255 characters. Example:
                      Qwen/Qwen3-8B'
                    example: Qwen/Qwen3-8B
                    maxLength: 255
                    type: string
                  revision:
                    description: 'Revision is the branch, tag, or commit to download.
                      Gangway resolves the revision once and records the commit in
                      `status.weights`. Since: Gangway 0.4.0. Default: main. Limits:
                      up to 255 characters. Example: main'
                    example: main
                    maxLength: 255
                    type: string
                  secretName:
                    description: 'SecretName is the name of a Secret that contains
                      `HF_TOKEN` and, if you use a mirror, `HF_ENDPOINT`. Gangway
                      uses this Secret only to download the files. Since: Gangway
                      0.4.0. Limits: up to 253 characters. Example: hugging-face'
                    example: hugging-face
                    maxLength: 253
                    type: string
                type: object
            required:
            - image
            - modelName
            - modelPath
            - resources
            type: object
          status:
            default:
              observedGeneration: -1
            description: Status is the observed state. The default status tells tools
              such as Flux that Gangway has not processed the object yet.
            properties:
              address:
                description: Address is the model's URL. This field is set once the
                  route is accepted.
                type: string
              conditions:
                description: Conditions contains the `Ready`, `Available`, `DeploymentReady`,
                  `StorageReady`, `RouteReady`, `MonitoringReady`, and `WeightsReady`
                  conditions.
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
              deploymentName:
                description: DeploymentName is the name of the Deployment, once it
                  exists.
                type: string
              gatewayRefName:
                description: GatewayRefName is the name of the referenced Gateway.
                type: string
              gatewayRefNamespace:
                description: GatewayRefNamespace is the namespace of the referenced
                  Gateway.
                type: string
              host:
                description: 'Host records this object''s claim on `gatewayRef.host`.
                  Since: Gangway 0.3.0.'
                properties:
                  admitted:
                    description: 'Admitted is `true` if the object can use the host.
                      Since: Gangway 0.3.0.'
                    type: boolean
                  admittedBy:
                    description: 'AdmittedBy lists the UIDs of the objects that granted
                      this object access to the host. Since: Gangway 0.3.0.'
                    items:
                      description: |-
                        UID is a type that holds unique ID values, including UUIDs.  Because we
                        don't ONLY use UUIDs, this is an alias to string.  Being a type captures
                        intent and helps make sure that UIDs and names do not get conflated.
                      type: string
                    type: array
                    x-kubernetes-list-type: atomic
                  claim:
                    description: 'Claim identifies the claimed host, in the form `NAMESPACE/GATEWAY/LISTENER/HOST`.
                      Since: Gangway 0.4.0.'
                    type: string
                  models:
                    description: 'Models lists the model names and aliases that the
                      object serves. The value `*` means that the object is the default
                      for the host. Since: Gangway 0.3.0.'
                    items:
                      type: string
                    type: array
                    x-kubernetes-list-type: atomic
                  standby:
                    description: 'Standby lists the model names that this object serves
                      only after another object in the same namespace releases them.
                      Since: Gangway 0.3.0.'
                    items:
                      type: string
                    type: array
                    x-kubernetes-list-type: atomic
                type: object
              httpRouteName:
                description: HTTPRouteName is the name of the HTTPRoute, once it exists.
                type: string
              judgedRevisions:
                description: 'JudgedRevisions lists the new revisions that the Gateway
                  is checking for errors or has marked as failing. Since: Gangway
                  0.7.0.'
                items:
                  description: JudgedRevision is a new revision whose responses the
                    Gateway compares with responses from the old Pods.
                  properties:
                    failure:
                      description: 'Failure is set if Gangway marks the revision as
                        failing. The Pods of a failing revision receive a request
                        only if no other Pod can serve it. Since: Gangway 0.7.0.'
                      properties:
                        clients:
                          description: 'Clients lists some of the affected clients.
                            Since: Gangway 0.7.0.'
                          items:
                            type: string
                          type: array
                          x-kubernetes-list-type: atomic
                        contradictions:
                          description: 'Contradictions is the number of requests that
                            failed on a new Pod but succeeded on an old Pod. Since:
                            Gangway 0.7.0.'
                          format: int32
                          type: integer
                        requestIDs:
                          description: 'RequestIDs lists the IDs of some of the failed
                            requests, so that you can find them in the access log.
                            Since: Gangway 0.7.0.'
                          items:
                            type: string
                          type: array
                          x-kubernetes-list-type: atomic
                        requests:
                          description: 'Requests is the number of requests that new
                            Pods received in the 10 minutes before the revision was
                            marked as failing. Since: Gangway 0.7.0.'
                          format: int32
                          type: integer
                        statuses:
                          description: 'Statuses lists the HTTP status codes of the
                            failed requests. Since: Gangway 0.7.0.'
                          items:
                            format: int32
                            type: integer
                          type: array
                          x-kubernetes-list-type: atomic
                        time:
                          description: 'Time is when Gangway marked the revision as
                            failing. Since: Gangway 0.7.0.'
                          format: date-time
                          type: string
                      required:
                      - contradictions
                      - requests
                      - time
                      type: object
                    holdRolloutOn:
                      description: 'HoldRolloutOn specifies which errors count: `ServerErrors`
                        or `AllErrors`. Since: Gangway 0.7.0.'
                      type: string
                    podSelector:
                      description: 'PodSelector selects the model''s Pods that run
                        the new revision. Since: Gangway 0.7.0.'
                      type: string
                    revision:
                      description: 'Revision identifies the new revision. Since: Gangway
                        0.7.0.'
                      type: string
                    since:
                      description: 'Since is when the Gateway began checking the revision
                        for errors, or when it last found a suspect Pod. Since: Gangway
                        0.7.0.'
                      format: date-time
                      type: string
                    suspects:
                      description: 'Suspects is set if a new Pod has failed requests
                        of a kind that other new Pods served. Since: Gangway 0.8.0.'
                      properties:
                        deletedPods:
                          description: 'DeletedPods lists up to eight suspects that
                            have been deleted. If the replacement for one of them
                            fails requests on other nodes, Gangway marks the revision
                            as failing. Since: Gangway 0.8.0.'
                          items:
                            description: SuspectPod identifies a Pod that failed requests.
                            properties:
                              failure:
                                description: 'Failure describes the requests that
                                  failed on the Pod. Since: Gangway 0.8.0.'
                                properties:
                                  clients:
                                    description: 'Clients lists some of the affected
                                      clients. Since: Gangway 0.7.0.'
                                    items:
                                      type: string
                                    type: array
                                    x-kubernetes-list-type: atomic
                                  contradictions:
                                    description: 'Contradictions is the number of
                                      requests that failed on a new Pod but succeeded
                                      on an old Pod. Since: Gangway 0.7.0.'
                                    format: int32
                                    type: integer
                                  requestIDs:
                                    description: 'RequestIDs lists the IDs of some
                                      of the failed requests, so that you can find
                                      them in the access log. Since: Gangway 0.7.0.'
                                    items:
                                      type: string
                                    type: array
                                    x-kubernetes-list-type: atomic
                                  requests:
                                    description: 'Requests is the number of requests
                                      that new Pods received in the 10 minutes before
                                      the revision was marked as failing. Since: Gangway
                                      0.7.0.'
                                    format: int32
                                    type: integer
                                  statuses:
                                    description: 'Statuses lists the HTTP status codes
                                      of the failed requests. Since: Gangway 0.7.0.'
                                    items:
                                      format: int32
                                      type: integer
                                    type: array
                                    x-kubernetes-list-type: atomic
                                  time:
                                    description: 'Time is when Gangway marked the
                                      revision as failing. Since: Gangway 0.7.0.'
                                    format: date-time
                                    type: string
                                required:
                                - contradictions
                                - requests
                                - time
                                type: object
                              name:
                                description: 'Name is the name of the Pod. For a multi-node
                                  replica, it is the name of the entry Pod. Since:
                                  Gangway 0.8.0.'
                                type: string
                              nodes:
                                description: 'Nodes lists the nodes on which the Pod
                                  and its workers run. Since: Gangway 0.8.0.'
                                items:
                                  type: string
                                type: array
                                x-kubernetes-list-type: atomic
                              uid:
                                description: 'UID distinguishes the Pod from a replacement
                                  with the same name. Since: Gangway 0.8.0.'
                                type: string
                            required:
                            - failure
                            - name
                            - uid
                            type: object
                          type: array
                          x-kubernetes-list-type: atomic
                        pods:
                          description: 'Pods lists the suspects that still exist.
                            They receive a request only if no other Pod can serve
                            it. Gangway holds a ModelServing''s rollout until they
                            are deleted. Since: Gangway 0.8.0.'
                          items:
                            description: SuspectPod identifies a Pod that failed requests.
                            properties:
                              failure:
                                description: 'Failure describes the requests that
                                  failed on the Pod. Since: Gangway 0.8.0.'
                                properties:
                                  clients:
                                    description: 'Clients lists some of the affected
                                      clients. Since: Gangway 0.7.0.'
                                    items:
                                      type: string
                                    type: array
                                    x-kubernetes-list-type: atomic
                                  contradictions:
                                    description: 'Contradictions is the number of
                                      requests that failed on a new Pod but succeeded
                                      on an old Pod. Since: Gangway 0.7.0.'
                                    format: int32
                                    type: integer
                                  requestIDs:
                                    description: 'RequestIDs lists the IDs of some
                                      of the failed requests, so that you can find
                                      them in the access log. Since: Gangway 0.7.0.'
                                    items:
                                      type: string
                                    type: array
                                    x-kubernetes-list-type: atomic
                                  requests:
                                    description: 'Requests is the number of requests
                                      that new Pods received in the 10 minutes before
                                      the revision was marked as failing. Since: Gangway
                                      0.7.0.'
                                    format: int32
                                    type: integer
                                  statuses:
                                    description: 'Statuses lists the HTTP status codes
                                      of the failed requests. Since: Gangway 0.7.0.'
                                    items:
                                      format: int32
                                      type: integer
                                    type: array
                                    x-kubernetes-list-type: atomic
                                  time:
                                    description: 'Time is when Gangway marked the
                                      revision as failing. Since: Gangway 0.7.0.'
                                    format: date-time
                                    type: string
                                required:
                                - contradictions
                                - requests
                                - time
                                type: object
                              name:
                                description: 'Name is the name of the Pod. For a multi-node
                                  replica, it is the name of the entry Pod. Since:
                                  Gangway 0.8.0.'
                                type: string
                              nodes:
                                description: 'Nodes lists the nodes on which the Pod
                                  and its workers run. Since: Gangway 0.8.0.'
                                items:
                                  type: string
                                type: array
                                x-kubernetes-list-type: atomic
                              uid:
                                description: 'UID distinguishes the Pod from a replacement
                                  with the same name. Since: Gangway 0.8.0.'
                                type: string
                            required:
                            - failure
                            - name
                            - uid
                            type: object
                          type: array
                          x-kubernetes-list-type: atomic
                      type: object
                  required:
                  - holdRolloutOn
                  - podSelector
                  - revision
                  - since
                  type: object
                type: array
                x-kubernetes-list-type: atomic
              labelSelector:
                description: LabelSelector is the label selector for the Pods. The
                  scale subresource reports this selector.
                type: string
              message:
                description: Message repeats the `Ready` condition's message.
                type: string
              observedGeneration:
                description: ObservedGeneration is the most recent generation that
                  Gangway has processed.
                format: int64
                type: integer
              phase:
                description: Phase summarizes the state of the VLLMService as `Pending`,
                  `Running`, or `Failed`.
                type: string
              podDefaults:
                description: 'PodDefaults identifies a Pod template from before Gangway
                  0.10.0. It is removed once the template is recorded in the Deployment''s
                  annotations. Since: Gangway 0.2.0.'
                properties:
                  templateHash:
                    description: 'TemplateHash is the hash of the Pod template. Since:
                      Gangway 0.2.0.'
                    type: string
                  version:
                    description: 'Version identifies the set of Pod defaults. Gangway
                      0.1.0 uses version 0. Since: Gangway 0.2.0.'
                    format: int32
                    type: integer
                type: object
              readyReplicas:
                description: ReadyReplicas is the number of Pods that are Ready.
                format: int32
                type: integer
              replicas:
                description: Replicas is the number of Pods that exist.
                format: int32
                type: integer
              restartedAt:
                description: 'RestartedAt is the time of the last `kubectl gangway
                  restart` or `kubectl rollout restart`, as recorded in the Deployment.
                  A restart ends the backoff after a failed swap. This field is set
                  only for a model with `yieldSeconds`. Since: Gangway 0.8.0.'
                type: string
              serviceMonitorName:
                description: ServiceMonitorName is the name of the ServiceMonitor,
                  once it exists.
                type: string
              serviceName:
                description: ServiceName is the name of the Service, once it exists.
                type: string
              turn:
                description: 'Turn is the state of model swapping. This field is present
                  only while a model with `yieldSeconds` is running. Since: Gangway
                  0.7.0.'
                properties:
                  placedReplicas:
                    description: PlacedReplicas is the peak number of VLLMService
                      replicas that were scheduled simultaneously.
                    format: int32
                    type: integer
                  start:
                    description: Start tracks the model's startup attempts. This field
                      is set only while no replica is serving.
                    properties:
                      failure:
                        description: Failure is the cause of the startup failure.
                          This field is set after a second attempt fails or the progress
                          deadline passes.
                        type: string
                      firstFailureTime:
                        description: FirstFailureTime is when the first startup attempt
                          failed.
                        format: date-time
                        type: string
                      freesRoom:
                        description: FreesRoom is `true` while the model's Pods are
                          terminating and releasing capacity.
                        type: boolean
                      loadingSince:
                        description: LoadingSince is when a replica was scheduled.
                        format: date-time
                        type: string
                      roomFreedTime:
                        description: RoomFreedTime is when the last terminating Pod
                          was removed.
                        format: date-time
                        type: string
                      templateHash:
                        description: TemplateHash identifies the Pod template.
                        type: string
                      time:
                        description: Time is when the model last scaled up from zero,
                          served requests, or received a new Pod template.
                        format: date-time
                        type: string
                    required:
                    - templateHash
                    - time
                    type: object
                  urgentReplicas:
                    description: UrgentReplicas is the number of Pods that a VLLMService
                      requests even while another model is swapped in.
                    format: int32
                    type: integer
                  wanted:
                    description: 'Wanted lists a ModelServing''s desired role replicas.
                      The Gateway compares this list with the Pods to determine how
                      much capacity the model still needs. The list is truncated after
                      100 entries. Since: Gangway 0.8.0.'
                    items:
                      description: WantedReplicas describes desired replicas of one
                        role that are the same in one or more ServingGroups.
                      properties:
                        additional:
                          description: Additional is `true` if these role replicas
                            are not scheduled, and Gangway can withhold them while
                            another model is swapped in.
                          type: boolean
                        groups:
                          description: Groups contains the ordinals of the ServingGroups
                            as comma-separated ranges, such as `0-2,5`.
                          type: string
                        optional:
                          description: Optional is `true` if the ServingGroup can
                            start without these role replicas.
                          type: boolean
                        replicas:
                          description: Replicas contains the ordinals of the role
                            replicas in each of these ServingGroups, in the same format
                            as `groups`.
                          type: string
                        role:
                          description: Role is the name of the role.
                          type: string
                        workers:
                          description: Workers is the number of worker Pods that each
                            role replica has in addition to its entry Pod.
                          format: int32
                          type: integer
                      required:
                      - groups
                      - replicas
                      - role
                      type: object
                    type: array
                    x-kubernetes-list-type: atomic
                  withheld:
                    description: Withheld lists the ServingGroups and role replicas
                      for which Gangway does not create Pods while another model is
                      swapped in.
                    items:
                      type: string
                    type: array
                    x-kubernetes-list-type: atomic
                type: object
              weights:
                description: 'Weights lists the current download of the model weights,
                  followed by up to 10 earlier downloads that are recorded for rollbacks.
                  Since: Gangway 0.4.0.'
                items:
                  description: WeightsStatus records one download.
                  properties:
                    additional:
                      description: 'Additional lists the repositories from `weights.additional`,
                        sorted by name. Since: Gangway 0.7.0.'
                      items:
                        description: AdditionalWeightsStatus records an additional
                          repository in a download.
                        properties:
                          commit:
                            description: 'Commit is the commit that the revision resolved
                              to. Since: Gangway 0.7.0.'
                            type: string
                          include:
                            description: 'Include lists the requested file patterns.
                              Since: Gangway 0.7.0.'
                            items:
                              type: string
                            type: array
                            x-kubernetes-list-type: atomic
                          model:
                            description: 'Model is the repository name. Since: Gangway
                              0.7.0.'
                            type: string
                          revision:
                            description: 'Revision is the requested branch, tag, or
                              commit. Since: Gangway 0.7.0.'
                            type: string
                        required:
                        - model
                        - revision
                        type: object
                      type: array
                      x-kubernetes-list-type: atomic
                    bytes:
                      description: 'Bytes is the size of the files that each Pod or
                        node downloads. Since: Gangway 0.5.0.'
                      format: int64
                      type: integer
                    check:
                      description: 'Check is the value of the `gangway.dev/check-weights`
                        annotation when the files were last checked. Since: Gangway
                        0.5.0.'
                      type: string
                    claimName:
                      description: 'ClaimName is the name of the PVC that stores the
                        files, if any. Since: Gangway 0.4.0.'
                      type: string
                    commit:
                      description: 'Commit is the commit that the revision resolved
                        to. This field is set once Pods can use the commit. Since:
                        Gangway 0.4.0.'
                      type: string
                    engineFormat:
                      description: 'EngineFormat is the format that the engine''s
                        flags request: `Auto`, `HuggingFace`, or `Mistral`. Since:
                        Gangway 0.5.0.'
                      type: string
                    failures:
                      description: 'Failures is the number of consecutive failed download
                        Jobs. Each failure increases the retry delay. Since: Gangway
                        0.4.0.'
                      format: int32
                      type: integer
                    format:
                      description: 'Format is `Mistral` if the repository offers two
                        formats and Gangway downloaded the Mistral format. Since:
                        Gangway 0.5.0.'
                      type: string
                    hostPath:
                      description: 'HostPath is the node directory that stores the
                        files. Since: Gangway 0.5.0.'
                      type: string
                    image:
                      description: 'Image is the download image from the spec. Pods
                        use this image only if the model does not use a PVC. Since:
                        Gangway 0.5.0.'
                      type: string
                    include:
                      description: 'Include lists the requested file patterns. Since:
                        Gangway 0.4.0.'
                      items:
                        type: string
                      type: array
                      x-kubernetes-list-type: atomic
                    jobRemoved:
                      description: 'JobRemoved is `true` if Gangway deleted the finished
                        download Job. Since: Gangway 0.5.0.'
                      type: boolean
                    lastJobTime:
                      description: 'LastJobTime is when the latest Job was created.
                        Since: Gangway 0.4.0.'
                      format: date-time
                      type: string
                    model:
                      description: 'Model is the repository name. Since: Gangway 0.4.0.'
                      type: string
                    nodes:
                      description: 'Nodes lists the nodes known to store the files
                        in `hostPath`, most recent first. The scheduler prefers these
                        nodes for new ModelServing Pods. Since: Gangway 0.5.0.'
                      items:
                        type: string
                      type: array
                      x-kubernetes-list-type: atomic
                    pendingCommit:
                      description: 'PendingCommit is a commit that the model''s nodes
                        are downloading to `hostPath`. Since: Gangway 0.5.0.'
                      type: string
                    revision:
                      description: 'Revision is the requested branch, tag, or commit.
                        Since: Gangway 0.4.0.'
                      type: string
                    secretName:
                      description: 'SecretName is the Secret that Pods use to download
                        the files if the model does not use a PVC. Since: Gangway
                        0.5.0.'
                      type: string
                  required:
                  - claimName
                  - model
                  - revision
                  type: object
                type: array
                x-kubernetes-list-type: atomic
            type: object
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources:
      scale:
        labelSelectorPath: .status.labelSelector
        specReplicasPath: .spec.replicas
        statusReplicasPath: .status.replicas
      status: {}
