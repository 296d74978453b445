package store

// GroupBy sorts rows into groups by a key. Each group keeps the order of the rows.
func GroupBy[T any](rows []T, keyOf func(*T) string) map[string][]T {
	groups := map[string][]T{}
	for i := range rows {
		key := keyOf(&rows[i])
		groups[key] = append(groups[key], rows[i])
	}
	return groups
}
