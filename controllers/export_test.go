package controllers

// KeepSpecAndStatus is for the tests with an API server.
var KeepSpecAndStatus = keepSpecAndStatus
