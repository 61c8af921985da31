// Package advicetest has only tests. They show for each rule of admission that following its advice mends the fault, and not
// only silences the rule, and that Gangway's own samples get no warning.
//
// An entry has objects that break a rule, the harm that they do, and an edit for each way out that the message names. The
// harm is found without the rule: by the planner and its forecast, the translator, the API server, or the Pods and their
// command lines. It must be there before the edit, and gone after it.
package advicetest
