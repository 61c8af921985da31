package names

import (
	"strings"
	"unicode"
)

// ParsePod splits a Pod's name into its group ordinal, role, role replica ordinal and index. The result is unambiguous
// even for roles with dashes and digits, because role names have a letter before their first dash, and ordinals have no
// leading zeros.
func ParsePod(modelServing, pod string) (group int, role string, replica, index int, ok bool) {
	rest, ok := strings.CutPrefix(pod, modelServing+"-")
	if !ok {
		return 0, "", 0, 0, false
	}
	first, rest, ok := strings.Cut(rest, "-")
	if !ok {
		return 0, "", 0, 0, false
	}
	rest, last, ok := cutLast(rest)
	if !ok {
		return 0, "", 0, 0, false
	}
	role, middle, ok := cutLast(rest)
	if !ok || !startsLikeRole(role) {
		return 0, "", 0, 0, false
	}
	group, isGroup := ordinalAfter("", first)
	replica, isReplica := ordinalAfter("", middle)
	index, isIndex := ordinalAfter("", last)
	return group, role, replica, index, isGroup && isReplica && isIndex
}

// startsLikeRole reports whether a name begins with a lowercase letter, optionally preceded by digits.
func startsLikeRole(name string) bool {
	rest := strings.TrimLeftFunc(name, unicode.IsDigit)
	return rest != "" && 'a' <= rest[0] && rest[0] <= 'z'
}

func cutLast(s string) (before, after string, ok bool) {
	i := strings.LastIndexByte(s, '-')
	if i < 0 {
		return "", "", false
	}
	return s[:i], s[i+1:], true
}

// RoleOf returns the role name in a role replica's ID, for example "prefill" for "prefill-0".
func RoleOf(roleReplica string) string {
	return roleReplica[:max(0, strings.LastIndexByte(roleReplica, '-'))]
}

// Containers returns the container names in the value of AnnotationIgnoreRestarts or AnnotationCountRestarts.
func Containers(annotation string) []string {
	return strings.Fields(strings.ReplaceAll(annotation, ",", " "))
}
