// Package intern saves memory by letting similar read-only objects share the parts that they have in common. Unlike
// objects whose fields were dropped, they stay complete, and can therefore be the basis for an update.
package intern

import "reflect"

// With makes obj share memory with the similar argument. Each string, slice, map and pointer in obj is replaced by its
// counterpart in that argument if the two are equal. Both arguments must point to the same struct type, must not
// contain cycles, and must not be modified afterwards.
func With(obj, similar any) { share(reflect.ValueOf(obj).Elem(), reflect.ValueOf(similar).Elem()) }

// share makes v reuse the memory of other wherever their contents are equal, and reports whether the two values are
// entirely equal.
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
		if !field.CanSet() { // Structs with unexported fields, such as times and quantities, are only compared.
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
		return equal // The value is already shared. Do not write to it, because other goroutines may be reading it.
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
			m[key] = own // The assignment also replaces the stored key string with the shared one.
		}
	}
	return equal
}
