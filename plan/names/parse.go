package names

import (
	"strings"
	"unicode"
)

// ParsePod parses the name of a Pod. The result is unambiguous, also for roles with dashes and digits,
// because role names have a letter before their first dash, and ordinals have no leading zeros.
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

// startsLikeRole reports whether a letter follows the digits, if any, at the start of a name.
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

// RoleOf returns the role in the id of a role replica.
func RoleOf(roleReplica string) string {
	return roleReplica[:max(0, strings.LastIndexByte(roleReplica, '-'))]
}

// Containers returns the names in the value of AnnotationIgnoreRestarts or AnnotationCountRestarts.
func Containers(annotation string) []string {
	return strings.Fields(strings.ReplaceAll(annotation, ",", " "))
}
