'use strict';
/* exported LiveText */

/** Elements, times and numbers of the live page. */
const LiveText = (() => {
  const THIN = '\u202f';

  /**
   * Makes an element; names from scenarios are text and nothing else.
   * @param {string} tag
   * @param {Record<string, string | boolean | EventListener | null | undefined>} attributes
   * @param {...(Node | string | null)} children
   * @returns {HTMLElement}
   */
  function h(tag, attributes, ...children) {
    const element = document.createElement(tag);
    for (const [name, value] of Object.entries(attributes)) {
      if (typeof value === 'function') element.addEventListener(name.slice(2), value);
      else if (value === true) element.setAttribute(name, '');
      else if (value !== false && value != null) element.setAttribute(name, value);
    }
    element.append(...children.filter(child => child != null));
    return element;
  }

  /**
   * Replaces children only if what they say has changed, so that focus and selection stay.
   * @param {HTMLElement} element
   * @param {unknown} key
   * @param {() => Node[]} make
   */
  function fill(element, key, make) {
    const text = JSON.stringify(key);
    if (element.dataset.key === text) return;
    element.dataset.key = text;
    element.replaceChildren(...make());
  }

  /** @param {number} seconds */
  function time(seconds) {
    const s = Math.round(seconds * 10) / 10;
    if (s < 60) return s + 's';
    const rest = Math.round(s % 60 * 10) / 10;
    const minutes = Math.floor(s / 60);
    const start = minutes < 60 ? minutes + 'm' : Math.floor(minutes / 60) + 'h' + (minutes % 60 ? minutes % 60 + 'm' : '');
    return start + (rest ? rest + 's' : '');
  }

  /** @param {number} value */
  const plain = value => Math.abs(value) >= 100 ? Math.round(value).toLocaleString('en') : String(+value.toPrecision(Math.abs(value) < 10 ? 2 : 3));

  /**
   * @param {number | null | undefined} value
   * @param {string} unit as the server names it: s, B, ratio, share or nothing; for a rate with /s
   * @returns {string}
   */
  function number(value, unit) {
    if (value == null) return '–';
    if (unit.endsWith('/s')) return number(value, unit.slice(0, -2)) + '/s';
    if (unit === 'ratio' || unit === 'share') {
      const isNearEnd = (value > 0.99 && value < 1) || (value > 0 && value < 0.01);
      return (value * 100).toFixed(isNearEnd ? 1 : 0) + THIN + '%';
    }
    if (unit === 's') return value >= 60 ? time(Math.round(value)) : value < 1 ? plain(value * 1000) + THIN + 'ms' : plain(value) + THIN + 's';
    if (unit === 'B') {
      const power = Math.min(4, Math.max(0, Math.floor(Math.log10(Math.abs(value)) / 3)));
      return plain(value / 1000 ** power) + THIN + ['B', 'kB', 'MB', 'GB', 'TB'][power];
    }
    return plain(value);
  }

  return {h, fill, time, number};
})();
