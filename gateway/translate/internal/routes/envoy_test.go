package routes

import "testing"

func TestUnicodeClassesThatRE2Lacks(t *testing.T) {
	for expression, want := range map[string]string{
		`\pL\PN\p{Lu}\p{^Greek}[\p{Any}]`: "", `\\p{Letter}`: "", `\Q\p{Letter}`: "",
		`\Qa\E\p{Letter}`: `\p{Letter}`, `[a\P{^ASCII}]`: `\P{^ASCII}`, `\pl`: `\pl`, `\p{greek}`: `\p{greek}`,
		`\p{Cn}`: `\p{Cn}`, `\p{LC}`: `\p{LC}`, `\\\p{Assigned}`: `\p{Assigned}`,
	} {
		if got := classOnlyInGo(expression); got != want {
			t.Errorf("%s: got %q, want %q", expression, got, want)
		}
	}
}
