package sample

import "testing"

func TestHangs(t *testing.T) { select {} }
