package convert

import "context"

type encodingKey struct{}

// WithEncoding returns a context in which a text file is read in the encoding that the user has
// chosen, unless the file has a byte-order mark or is valid UTF-8.
func WithEncoding(ctx context.Context, name string) context.Context {
	return context.WithValue(ctx, encodingKey{}, name)
}

// encodingOf returns the encoding set by [WithEncoding], or "".
func encodingOf(ctx context.Context) string {
	name, _ := ctx.Value(encodingKey{}).(string)
	return name
}
