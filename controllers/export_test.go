package controllers

// KeepStatus is for the tests with an API server.
var KeepStatus = keepStatus
