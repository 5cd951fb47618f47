package main

func (b *builder) packLinux(on platform) error {
	for _, app := range b.apps() {
		if err := b.compile(on, app); err != nil {
			return err
		}
	}
	return nil
}
