package sample

import (
	"os"
	"testing"
)

func TestPasses(t *testing.T)  { t.Log("a detail") }
func TestFails(t *testing.T)   { t.Error("wrong answer") }
func TestSkips(t *testing.T)   { t.Skip("needs a GPU") }
func TestVariant(t *testing.T) { t.Skip("left to make test-all") }
func TestExits(t *testing.T)   { t.Log("last words"); os.Exit(3) }
