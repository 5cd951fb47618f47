// Shows one ticket's notifications (notify.Notification). Its scope is the ticket's page, so the
// server need not keep that address. It handles no requests, and stores nothing.
"use strict";

addEventListener("install", () => skipWaiting());

addEventListener("push", (event) => event.waitUntil(show(event.data.json())));

// Browsers end a subscription whose messages show nothing, so a repeated one is shown, but silently.
async function show(news) {
  const tag = registration.scope;
  const shown = await registration.getNotifications({ tag }).catch(() => []);
  const repeated = shown.some((old) => old.data.mark === news.mark);
  await registration.showNotification(news.title, {
    body: news.body, lang: news.lang, tag, data: news, requireInteraction: true,
    ...(repeated ? { silent: true } : { renotify: true, vibrate: [400, 200, 400, 200, 400] }),
  });
  const subscription = news.last && await registration.pushManager.getSubscription();
  if (subscription) await subscription.unsubscribe();
}

addEventListener("notificationclick", (event) => {
  event.notification.close();
  event.waitUntil(openPage(event.notification.data.lang));
});

async function openPage(lang) {
  const pages = await clients.matchAll({ type: "window", includeUncontrolled: true });
  const open = pages.find((page) => page.url.split("?")[0].toLowerCase() === registration.scope.toLowerCase());
  return open ? open.focus() : clients.openWindow(registration.scope + "?lang=" + lang);
}
