// The checks of audit.go that run in the page. Each returns a list of faults.
void (window.audit = (() => {
  const all = selector => [...document.querySelectorAll(selector)];
  const name = e => e.cloneNode(false).outerHTML.slice(0, 120) + ' ' + (e.innerText ?? '').slice(0, 40);

  // Text for screen readers alone is a pixel wide.
  const seen = e => e.checkVisibility({visibilityProperty: true}) && e.getBoundingClientRect().width > 1;

  function reflow() {
    const width = document.documentElement.clientWidth, faults = [];
    if (document.documentElement.scrollWidth > width) {
      const widest = all('body *').findLast(e => seen(e) && (e.getBoundingClientRect().right > width || e.scrollWidth > width));
      faults.push('the page scrolls sideways: ' + name(widest ?? document.body));
    }
    for (const e of all('body *:not(input, svg, svg *, img)').filter(seen)) {
      const style = getComputedStyle(e), cuts = overflow => overflow === 'hidden' || overflow === 'clip';
      if (cuts(style.overflowX) && e.scrollWidth > e.clientWidth + 1 || cuts(style.overflowY) && e.scrollHeight > e.clientHeight + 1) {
        faults.push('text is cut off: ' + name(e));
      }
    }
    return faults;
  }

  // The values of WCAG 1.4.12.
  function spacing() {
    const sheet = new CSSStyleSheet();
    sheet.replaceSync(`* { line-height: 1.5 !important; letter-spacing: .12em !important; word-spacing: .16em !important }
      p { margin-bottom: 2em !important }`);
    document.adoptedStyleSheets.push(sheet);
    const faults = reflow();
    document.adoptedStyleSheets.pop();
    return faults;
  }

  const motion = () => document.getAnimations().filter(a => a.playState === 'running').map(a => 'it moves: ' + name(a.effect.target));

  // Forced colours remove backgrounds and shadows.
  const edges = () => all('button, input:not([type=radio], [type=checkbox]), select, textarea')
    .filter(e => seen(e) && parseFloat(getComputedStyle(e).borderBottomWidth) === 0).map(e => 'a control has no edge: ' + name(e));

  // Forced colours give every background the page's colour, so a highlight needs a border. A table's cells have theirs.
  function highlights() {
    const filled = style => !/^rgba\(.*, 0\)$/.test(style.backgroundColor);
    const bordered = style => parseFloat(style.borderLeftWidth) > 0;
    return all('body *:not(table)').filter(seen)
      .filter(e => filled(getComputedStyle(e)) && !bordered(getComputedStyle(e)))
      .map(e => 'a highlight has no edge: ' + name(e));
  }

  async function runAxe() {
    const {violations} = await axe.run({runOnly: ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa'], resultTypes: ['violations'], preload: false});
    return violations.flatMap(v => v.nodes.map(n => `${v.id}: ${n.html.slice(0, 160)}: ${n.failureSummary}`));
  }

  let stops = [];

  // The Tab key visits a group of radio buttons once: at the chosen one, or else the first.
  function radioStop(e) {
    const group = all('input[type=radio]').filter(r => r.name === e.name && r.form === e.form);
    return group.find(r => r.checked) ?? group[0];
  }

  function beginWalk() {
    stops = all('a[href], button, input, select, textarea, summary, [tabindex]')
      .filter(e => e.tabIndex >= 0 && !e.disabled && e.checkVisibility({visibilityProperty: true}))
      .filter(e => e.type !== 'radio' || e === radioStop(e));
    document.body.tabIndex = -1;
    document.body.focus();
    document.body.removeAttribute('tabindex');
    return stops.length;
  }

  function step() {
    const expected = stops.shift(), e = document.activeElement;
    if (e !== expected) return [`the focus is on ${name(e)}, not on ${name(expected)}`];
    const style = getComputedStyle(e);
    if (style.outlineStyle === 'none' || parseFloat(style.outlineWidth) === 0) return ['the focus has no outline: ' + name(e)];
    const uncovered = [...e.getClientRects()].some(r => {
      const y = (Math.max(r.top, 0) + Math.min(r.bottom, innerHeight)) / 2;
      return e.contains(document.elementFromPoint((r.left + r.right) / 2, y));
    });
    return uncovered ? [] : ['the focus is out of sight: ' + name(e)];
  }

  return {reflow, spacing, motion, edges, highlights, axe: runAxe, beginWalk, step};
})());
