conditions:
- lastTransitionTime: null
  message: All references are resolved
  observedGeneration: 3
  reason: ResolvedRefs
  status: "True"
  type: ResolvedRefs
- lastTransitionTime: null
  message: 'spec.rules[0].matches[0].path.value: "" is not a valid RE2 regular expression:
    it is empty'
  observedGeneration: 3
  reason: UnsupportedValue
  status: "False"
  type: Accepted
