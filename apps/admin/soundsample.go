//go:build cgo

package main

import (
	"context"
	"errors"
	"sync"

	"okienko/apps/admin/flow/setup/preview"
	"okienko/internal/devices/speech"
	"okienko/sounds"
	"okienko/sounds/device"
)

// sampler plays calls and names as a hall would.
type sampler struct {
	voice   string         // preferred by the machine file
	playing sync.Mutex     // held while a sample sounds; guards voices
	voices  *speech.Voices // found at the first sample
}

// play plays a sample, unless another is still sounding.
func (s *sampler) play(ctx context.Context, out device.Output, sample preview.PlaySample) error {
	if !s.playing.TryLock() {
		return nil
	}
	defer s.playing.Unlock()
	if s.voices == nil {
		s.voices = speech.Installed(s.voice)
	}

	if sample.Chime {
		if err := out.Play(ctx, sounds.Chime().Gain(sample.Gain)); err != nil {
			return err
		}
	}
	for _, text := range sample.Sentences {
		sound, err := s.voices.Render(ctx, speech.Sentence{Lang: sample.Lang, Text: text})
		if err != nil {
			return errors.Join(speech.ErrNoVoice, err)
		}
		if err := out.Play(ctx, sound.Gain(sample.Gain)); err != nil {
			return err
		}
	}
	return nil
}
