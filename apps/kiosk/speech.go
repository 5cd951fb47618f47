//go:build cgo

package main

import (
	"context"
	"strings"
	"time"

	"okienko/apps/kiosk/flow"
	"okienko/internal/devices/speech"
	"okienko/internal/status/remote"
	"okienko/internal/status/systemvolume"
	"okienko/internal/text/i18n"
	"okienko/internal/window/appshell"
	"okienko/sounds/device"
)

// voice holds the speech synthesisers, and the two outputs through which the kiosk can speak.
type voice struct {
	*speech.Speaker
	voices      *speech.Voices
	loudspeaker device.Interruptible
	headphones  device.Headphones
}

func (k *kiosk) openVoice(s *appshell.Shell) {
	v := &k.voice
	v.voices = speech.Installed(s.Machine.Voice)
	v.loudspeaker = device.Interruptible{Default: device.OpenLater()}
	v.headphones = device.Headphones{Name: s.Machine.Kiosk.Headphones, Default: v.loudspeaker.Default}

	v.Speaker = speech.NewSpeaker(v.voices, func(err error) {
		if err != nil {
			k.log.Warn("the kiosk cannot speak", "error", err)
			k.loop.Send(flow.SpeechFailed{})
		}
	})
}

// speechCheckInterval is how soon a loudspeaker that comes or goes is noticed.
const speechCheckInterval = 15 * time.Second

// watchSpeech reports the state of the voices, the loudspeaker and the headphones to the flow and
// to Management until ctx is done.
func (k *kiosk) watchSpeech(ctx context.Context) {
	go k.voice.headphones.Watch(ctx, func(plugged bool) {
		k.loop.Send(flow.HeadphonesChanged{Plugged: plugged, Now: k.link.Now()})
	})

	found := k.voice.voices.Watch(ctx, i18n.Codes()...)
	languages := <-found
	if len(languages) == 0 && ctx.Err() == nil {
		k.log.Warn("the kiosk cannot speak", "error", speech.ErrNoVoice)
	}

	check := time.NewTicker(speechCheckInterval)
	defer check.Stop()
	hadOutput := true // so that a loudspeaker that is missing from the start is logged too
	for ctx.Err() == nil {
		output := device.HasOutput()
		level := systemvolume.Last()
		if output && !hadOutput {
			k.log.Info("there is sound again")
		} else if !output && hadOutput {
			k.log.Warn("the kiosk cannot be heard: connect a loudspeaker and unmute it")
		}
		hadOutput = output

		k.loop.Send(flow.SpeechReady{Languages: languages, Output: output, Now: k.link.Now()})
		k.link.UpdateStatus(func(s *remote.Status) {
			s.Sound = remote.SoundOf(output && !level.Muted, len(languages) > 0)
			s.Voices = strings.Join(languages, " ")
			s.Synthesisers = k.voice.voices.InUse()
			s.Muted = level.Muted
			s.Volume = level.Percent
			s.Output = systemvolume.LastOutput()
		})

		select {
		case languages = <-found: // closed when ctx is done
		case <-check.C:
		}
	}
}

// speak starts an utterance. What is meant for the headphones falls back to the loudspeaker only if
// it is public.
func (v *voice) speak(ctx context.Context, i flow.Speak) {
	u := speech.Utterance{Gain: i.Gain, To: v.loudspeaker}
	switch {
	case i.Headphones && i.Public:
		u.To = speech.Fallback{First: v.headphones, Then: v.loudspeaker}
	case i.Headphones:
		u.To = v.headphones
	}

	for _, s := range i.Sentences {
		u.Sentences = append(u.Sentences, speech.Sentence{Lang: s.Lang, Text: s.Text, Rate: i.Rate})
	}

	if !i.After { // it interrupts what is being said
		v.Stop()
	}
	v.Speak(ctx, u)
}
