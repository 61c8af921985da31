// Package picking answers the question: which server gets a request?
//
//   - affinity has the hashes and tokens that tie a request to a server.
//   - ranks reads and writes the data-parallel rank that a request names.
//   - peers tells the other data planes which server has got a prompt.
//   - ../prefix estimates where the first token comes soonest. It lies beside this folder, because the released package
//     proxy/upstream has one of its types in a field.
package picking
