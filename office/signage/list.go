package signage

// List is held by pointer, so that what holds it stays comparable. Nil is the empty one.
type List[T any] []T

// ListOf returns a list, or nil for nothing.
func ListOf[T any](all ...T) *List[T] {
	if len(all) == 0 {
		return nil
	}
	return (*List[T])(&all)
}

// All returns the elements, which must not be modified.
func (l *List[T]) All() []T {
	if l == nil {
		return nil
	}
	return *l
}
