// Keeps a page current from the stream named in #contact. The server sends finished HTML (stream.go).
"use strict";
(() => {
  if (!window.EventSource) return;
  const byId = (id) => document.getElementById(id);
  const contact = byId("contact"), sound = byId("sound"), follow = byId("follow");
  const silence = 50000; // more than two pings
  let source, timer, audio;
  let since = contact.dataset.since;
  let call = sound ? byId("number").dataset.call : "";
  let warned = Boolean(byId("soon")); // once for each wait, however the forecast wavers
  let failures = 0, ended = false;

  // Unchanged parts are left alone: they keep the focus, and a screen reader does not repeat them.
  function replace(element, html) {
    const next = document.createElement("div");
    next.innerHTML = html;
    for (const summary of next.querySelectorAll("summary[id]")) { // what the reader has unfolded stays so
      const shown = byId(summary.id);
      if (shown) summary.parentNode.open = shown.parentNode.open;
    }
    if (next.innerHTML === element.innerHTML) return;
    const focused = element.contains(document.activeElement) && document.activeElement;
    element.innerHTML = next.innerHTML;
    if (focused) (byId(focused.id) || byId("main")).focus({ preventScroll: true });
  }

  function paragraph(className, textContent) {
    return Object.assign(document.createElement("p"), { className, textContent }).outerHTML;
  }

  function showStale(stale) {
    replace(contact, stale ? paragraph("notice", since) : "");
  }

  function apply(update) {
    since = update.since;
    showStale(update.stale);
    byId("reload").hidden = byId("as-of").hidden = true;
    if (!update.parts) return;
    for (const id in update.parts) replace(byId(id), update.parts[id]);
    if (!sound) return;
    if ("number" in update.parts) replace(byId("messages"), update.messages || "");
    document.title = update.title;
    showAlarm();
    if (!document.querySelector("#choices form, #standing form")) replace(byId("not-postponed"), "");
    if (update.call && update.call !== call && sound.checked) ring();
    if (byId("soon") && !warned && sound.checked) ring(2);
    warned = !update.call && (warned || Boolean(byId("soon")));
    call = update.call;
  }

  function disconnect() {
    clearTimeout(timer);
    if (source) source.close();
  }

  function connect() {
    disconnect();
    if (ended || (follow && !follow.checked)) return;
    timer = setTimeout(retry, silence);
    source = new EventSource(contact.dataset.events);
    source.onerror = retry;
    source.onmessage = (event) => {
      const update = JSON.parse(event.data);
      failures = 0;
      ended = update.end;
      clearTimeout(timer);
      timer = setTimeout(retry, silence);
      apply(update);
      if (ended) disconnect();
    };
  }

  // The browser's own retry gives up at a proxy's error page. Chance spreads a whole hall's phones.
  function retry() {
    disconnect();
    if (++failures > 1) {
      showStale(true);
      byId("reload").hidden = false;
    }
    timer = setTimeout(connect, Math.min(failures, 10) * 1000 * (0.5 + Math.random()));
  }

  function showAlarm() {
    byId("alarm").hidden = !document.querySelector("[data-live]");
  }

  function chime(times) {
    if (!audio) return;
    audio.resume();
    for (let i = 0; i < 2 * times; i++) {
      const tone = audio.createOscillator(), volume = audio.createGain();
      const start = audio.currentTime + i * 0.45;
      tone.frequency.value = i % 2 ? 659 : 880;
      volume.gain.setValueAtTime(0.6, start);
      volume.gain.exponentialRampToValueAtTime(0.001, start + 0.8);
      tone.connect(volume).connect(audio.destination);
      tone.start(start);
      tone.stop(start + 0.8);
    }
  }

  function ring(times = 3) {
    chime(times);
    if (navigator.vibrate) navigator.vibrate(Array(2 * times - 1).fill(400));
  }

  // A phone with a dark screen stops the page, and would not ring.
  let awake;
  function keepAwake() {
    if (awake) awake.then((lock) => lock && lock.release());
    awake = sound && sound.checked && navigator.wakeLock && navigator.wakeLock.request("screen").catch(() => {});
  }

  // Loading the next page would turn the sound off, just as its owner walks away.
  async function send(event) {
    event.preventDefault();
    const trouble = byId("not-postponed"), body = new URLSearchParams({ do: event.target.querySelector("button").value });
    replace(trouble, "");
    const answer = await fetch(event.target.action, { method: "POST", body, redirect: "manual" }).catch(() => ({}));
    if (answer.type !== "opaqueredirect") {
      replace(trouble, paragraph("error", trouble.dataset.text));
      return trouble.scrollIntoView({ block: "nearest" });
    }
    connect();
    byId("number").scrollIntoView();
  }

  if (sound) {
    if (byId("no-script")) byId("no-script").hidden = true;
    byId("choices").onsubmit = byId("standing").onsubmit = send;
    sound.checked = false; // browsers restore the tick, but not the permission to play
    showAlarm();
    sound.onchange = () => {
      const Audio = window.AudioContext || window.webkitAudioContext;
      // Or an iPhone on silent would not ring, and it cannot vibrate.
      if (navigator.audioSession) navigator.audioSession.type = sound.checked ? "playback" : "auto";
      if (sound.checked) {
        audio = audio || (Audio && new Audio());
        ring(1); // shows how loud it is
      }
      keepAwake();
    };
  }
  if (follow) {
    follow.closest("p").hidden = false;
    follow.onchange = () => {
      connect();
      showStale(!follow.checked);
    };
  }
  document.addEventListener("visibilitychange", () => {
    if (document.hidden) {
      if (!sound) disconnect(); // nobody looks, and nothing rings
      return;
    }
    connect();
    keepAwake();
  });
  addEventListener("online", connect);
  connect();
})();
