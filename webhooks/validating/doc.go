// Package validating contains the admission rules for ModelServings, VLLMServices and updates of their scale, as well
// as warnings about policies and autoscalers.
//
// All functions are pure: the caller passes in the cluster's state as a ClusterState, and the same input gives the same
// output in the same order. Validation continues after the first error, so that one kubectl apply shows the user all
// errors. Each error's Origin is the ID of its Rule. Tests check the documentation against Rules.
//
// An error's detail has the form "rule; fix". Warnings describe settings that are valid but probably unintended.
package validating
