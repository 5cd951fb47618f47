// Booking works without this script. It adds the proof of work (package abuse), printing, and
// keeping what was typed when the browser's own Back leaves a form.
(function () {
  'use strict';
  var printer = document.getElementById('print');
  if (printer) {
    printer.hidden = false;
    printer.onclick = function () { print(); };
  }

  var form = document.getElementById('typed'), isUnsent = false;
  if (form) {
    form.addEventListener('input', function () { isUnsent = true; });
    form.addEventListener('submit', function () { isUnsent = false; });
    addEventListener('pagehide', function () {
      var fields = new URLSearchParams(new FormData(form));
      fields.set('do', 'back');
      if (isUnsent) navigator.sendBeacon(form.getAttribute('action'), fields);
    });
  }

  var field = document.querySelector('[data-challenge]');
  if (!field) return;

  // SHA-256 of one block. The browser's own is too slow call by call, and missing without HTTPS.
  var start = new Int32Array(8), k = new Int32Array(64), w = new Int32Array(64), i, p, d;
  for (i = 0, p = 2; i < 64; p++) {
    for (d = 2; p % d; d++);
    if (d < p) continue;
    if (i < 8) start[i] = Math.sqrt(p) % 1 * 0x100000000;
    k[i++] = Math.pow(p, 1 / 3) % 1 * 0x100000000;
  }
  function turn(x, n) { return x >>> n | x << 32 - n; }
  function firstWord() {
    var a = start[0], b = start[1], c = start[2], d = start[3], e = start[4], f = start[5], g = start[6], h = start[7];
    for (var i = 0; i < 64; i++) {
      if (i > 15) {
        var x = w[i - 15], y = w[i - 2];
        w[i] = w[i - 16] + (turn(x, 7) ^ turn(x, 18) ^ x >>> 3) + w[i - 7] + (turn(y, 17) ^ turn(y, 19) ^ y >>> 10);
      }
      var t = h + (turn(e, 6) ^ turn(e, 11) ^ turn(e, 25)) + (e & f ^ ~e & g) + k[i] + w[i] | 0;
      var u = (turn(a, 2) ^ turn(a, 13) ^ turn(a, 22)) + (a & b ^ a & c ^ b & c) | 0;
      h = g; g = f; f = e; e = d + t | 0; d = c; c = b; b = a; a = t + u | 0;
    }
    return a + start[0] | 0;
  }

  var challenge = field.getAttribute('data-challenge'), shift = 32 - field.getAttribute('data-bits'), n = 0;
  for (i = 0; i < 4; i++) w[i] = parseInt(challenge.split('.')[1].substr(8 * i, 8), 16);
  w[5] = 1 << 31;
  w[15] = 160;
  field.value = '';

  function work(milliseconds) {
    for (var end = Date.now() + milliseconds; !field.value && Date.now() < end;) {
      for (var last = n + 500; n < last; n++) {
        w[4] = n;
        if (firstWord() >>> shift === 0) field.value = challenge + '.' + n;
      }
    }
  }
  (function inSlices() {
    work(25);
    if (!field.value) setTimeout(inSlices, 0);
  })();
  // Whoever is quicker waits a little. After that the form goes without a proof.
  field.form.addEventListener('submit', function (event) {
    if (!event.submitter || event.submitter.name === 'at') work(3000);
  });
})();
