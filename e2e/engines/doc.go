// Package engines tests what Gangway believes of vLLM, SGLang and llama.cpp against these programs, without a cluster.
//
// The tests compare what an engine says with its recording in internal/testing/enginerecordings, and short tests give that
// recording to the data plane. So for a new release of an engine, change its pin, run these tests with -update, and then
// the short tests: they say what has broken.
package engines
