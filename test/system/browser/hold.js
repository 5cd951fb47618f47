// Runs before a page's own scripts. While a page is held, its live updates wait, since they replace its controls.
(() => {
  let waiting;
  window.holdUpdates = () => { waiting ??= []; };
  window.releaseUpdates = () => {
    const updates = waiting ?? [];
    waiting = undefined;
    updates.forEach(deliver => deliver());
  };
  window.EventSource = class extends EventSource {
    constructor(...all) {
      super(...all);
      this.addEventListener('message', event => {
        if (!waiting) return;
        event.stopImmediatePropagation();
        waiting.push(() => this.readyState === this.OPEN && this.dispatchEvent(new MessageEvent('message', {data: event.data})));
      });
    }
  };
})();
