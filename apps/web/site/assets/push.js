// Offers a ticket's notifications, or says why there are none. The texts are in pages/ticket.html.
"use strict";
(() => {
  const byId = (id) => document.getElementById(id);
  const box = byId("push"), { address, worker } = box.dataset;
  const scope = new URL(box.dataset.scope, location).href;
  const patience = 30000; // a browser that cannot reach its push service never says so
  let state, key;

  function show(next) {
    const focused = box.contains(document.activeElement);
    state = next;
    for (const part of box.querySelectorAll("[data-when]")) part.hidden = !part.dataset.when.split(" ").includes(state);
    byId("push-on").setAttribute("aria-disabled", state === "busy");
    byId("lit").hidden = state === "on" && !byId("sound").checked;
    if (focused && !document.activeElement.matches("#push :not([hidden])")) {
      (box.querySelector("button:not([hidden])") || byId("sound")).focus();
    }
  }

  function obstacle() {
    if (!address) return "office";
    if (!window.isSecureContext) return "browser";
    if (navigator.serviceWorker && window.PushManager && window.Notification) return Notification.permission === "denied" && "denied";
    return navigator.standalone === false ? "iphone" : "browser";
  }

  const inTime = (work) => Promise.race([work, new Promise((_, fail) => setTimeout(fail, patience))]);

  async function tell(what, subscription) {
    const { endpoint = "", keys } = subscription ? subscription.toJSON() : {};
    const body = new URLSearchParams({ do: what, endpoint, ...(what === "on" && { key, ...keys }) });
    const answer = await (await fetch(address, { method: "POST", body })).json();
    key = answer.key;
    return answer;
  }

  async function registered() {
    const registration = await navigator.serviceWorker.getRegistration(scope);
    return registration && registration.scope === scope ? registration : null;
  }

  async function subscribed() {
    const registration = await registered();
    return registration && registration.pushManager.getSubscription();
  }

  // Only the server knows whether it will tell this phone.
  async function check() {
    if (state === "busy") return;
    const before = state, bar = obstacle();
    if (bar && bar !== "iphone") return show(bar);
    let next;
    try {
      const { on, works } = await inTime(tell("ask", !bar && await subscribed()));
      next = on ? (works ? "on" : "stuck") : works ? bar || "ready" : "office";
    } catch {
      next = before === "on" || before === "stuck" ? "stuck" : bar || "ready";
    }
    if (state === before) show(next);
  }

  async function subscribe() {
    await forget(); // an old subscription may be for another key
    if (!key) await tell("ask");
    const registration = await navigator.serviceWorker.register(worker, { scope });
    while (!registration.active) {
      await new Promise((changed) => (registration.installing || registration.waiting).onstatechange = changed);
    }
    const applicationServerKey = Uint8Array.from(atob(key.replace(/-/g, "+").replace(/_/g, "/")), (c) => c.charCodeAt(0));
    return tell("on", await registration.pushManager.subscribe({ userVisibleOnly: true, applicationServerKey }));
  }

  async function forget() {
    const registration = await registered(), subscription = await subscribed();
    if (subscription) await Promise.all([subscription.unsubscribe(), tell("off", subscription).catch(() => {})]);
    if (registration) await registration.unregister();
  }

  byId("push-on").onclick = async () => {
    if (state === "busy") return;
    show("busy");
    try {
      // Safari asks only in direct answer to a tap.
      if (await Notification.requestPermission() !== "granted") return show(obstacle() || "ready");
      show((await inTime(subscribe())).on ? "on" : "failed");
    } catch {
      show("failed");
    }
  };
  byId("push-off").onclick = () => forget().then(() => show("ready"), check);

  function refresh() {
    if (document.querySelector("[data-live]")) check();
    else if (!obstacle() && byId("standing").querySelector("[data-over]")) forget().catch(() => {});
  }

  document.addEventListener("visibilitychange", () => document.hidden || refresh());
  addEventListener("online", refresh);
  new MutationObserver(refresh).observe(byId("about"), { childList: true });
  setInterval(() => document.hidden || refresh(), 60000);
  refresh();
})();
