// Package advicetest contains only tests. For each admission rule, they show that following the message's advice fixes
// the underlying problem, rather than just silencing the rule. They also check that Gangway's own samples do not get
// warnings.
//
// Each test entry has objects that violate a rule, the harm that these objects cause, and one edit for each fix that
// the message suggests. The harm is detected independently of the rule: by the planner and its forecast, the
// translator, the API server, or the Pods and their command lines. The harm must be present before the edit and gone
// after it.
package advicetest
