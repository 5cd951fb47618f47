// Stands in for the part of System.Speech that sapiScript uses, with the same signatures and limits.
// Its "sound" is a line of text that says what was asked.
using System;
using System.Globalization;
using System.IO;

namespace StandIn.AudioFormat {
  public enum AudioBitsPerSample { Eight = 8, Sixteen = 16 }
  public enum AudioChannel { Mono = 1, Stereo = 2 }
  public class SpeechAudioFormatInfo {
    internal string text;
    public SpeechAudioFormatInfo(int rate, AudioBitsPerSample bits, AudioChannel channel) { text = $"{rate} {bits} {channel}"; }
  }
}

namespace StandIn.Synthesis {
  public class VoiceInfo { public string Name; public CultureInfo Culture; }
  public class InstalledVoice { public bool Enabled; public VoiceInfo VoiceInfo; }
  public class SpeechSynthesizer {
    string voice, format;
    Stream output;
    public int Rate { get; set; }

    static InstalledVoice Voice(string name, string culture, bool enabled) =>
      new InstalledVoice { Enabled = enabled, VoiceInfo = new VoiceInfo { Name = name, Culture = new CultureInfo(culture) } };
    public InstalledVoice[] GetInstalledVoices() =>
      new[] { Voice("Zira", "en-US", true), Voice("Disabled", "pl-PL", false), Voice("Paulina", "pl-PL", true), Voice("Natalia", "uk-UA", true) };
    public void SelectVoice(string name) { voice = name; }
    public void SetOutputToAudioStream(Stream to, AudioFormat.SpeechAudioFormatInfo info) { output = to; format = info.text; }
    public void SetOutputToNull() { output = null; }
    public void Speak(string text) {
      if (Math.Abs(Rate) > 10) throw new ArgumentOutOfRangeException("Rate");
      if (text.StartsWith("crash")) throw new InvalidOperationException("damaged");
      output.Write(System.Text.Encoding.UTF8.GetBytes($"{voice}, {Rate}, {format}: {text}"));
    }
  }
}
