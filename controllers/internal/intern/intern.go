// Package intern lets similar read-only objects use the same memory for what they have in common. Unlike trimmed
// objects, they stay complete, and so can be the base of an update.
package intern

import "reflect"

// With replaces the strings, slices, maps and pointers of obj by the equal ones of similar. Both are pointers to the same
// type of struct, without cycles, and must not be changed afterwards.
func With(obj, similar any) { share(reflect.ValueOf(obj).Elem(), reflect.ValueOf(similar).Elem()) }

// share reports whether both values are equal.
func share(v, other reflect.Value) bool {
	var equal bool
	switch v.Kind() {
	case reflect.Struct:
		return shareFields(v, other)
	case reflect.Pointer, reflect.Slice, reflect.Map:
		if v.IsNil() || other.IsNil() {
			return v.IsNil() && other.IsNil()
		}
		equal = shareElements(v, other)
	case reflect.String:
		equal = v.String() == other.String()
	case reflect.Interface:
		return v.IsNil() && other.IsNil()
	default:
		return v.Equal(other)
	}
	if equal {
		v.Set(other)
	}
	return equal
}

func shareFields(v, other reflect.Value) bool {
	equal := true
	for i := range v.NumField() {
		field := v.Field(i)
		if !field.CanSet() { // Times and quantities.
			return v.Type().Comparable() && v.Equal(other)
		}
		equal = share(field, other.Field(i)) && equal
	}
	return equal
}

func shareElements(v, other reflect.Value) bool {
	if v.Kind() == reflect.Pointer {
		return v.Pointer() == other.Pointer() || share(v.Elem(), other.Elem())
	}
	equal := v.Len() == other.Len()
	if v.Pointer() == other.Pointer() {
		return equal // Others may be reading it.
	}
	if v.Kind() == reflect.Slice {
		for i := range min(v.Len(), other.Len()) {
			equal = share(v.Index(i), other.Index(i)) && equal
		}
		return equal
	}
	m, ok := reflect.TypeAssert[map[string]string](v)
	if !ok {
		return reflect.DeepEqual(v.Interface(), other.Interface())
	}
	for key, value := range other.Interface().(map[string]string) {
		own, found := m[key]
		if equal = equal && found && own == value; own == value {
			own = value
		}
		if found {
			m[key] = own // This also replaces the key.
		}
	}
	return equal
}
