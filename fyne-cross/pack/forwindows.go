package main

func (b *builder) packWindows(on platform) error {
	for _, app := range b.apps() {
		if err := b.compile(on, app); err != nil {
			return err
		}
	}
	return nil
}
