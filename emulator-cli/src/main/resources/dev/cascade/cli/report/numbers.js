// Unpacks and formats the numbers of a page.
/* exported Numbers */
const Numbers = (function () {
  'use strict';

  /**
   * Reads what Packed wrote: numbers with spaces between, 3*5 for five threes, - for none.
   * @param {string} text
   * @returns {(number | null)[]}
   */
  function unpack(text) {
    const values = [];
    for (const token of text.split(' ')) {
      const [number, repeat] = token.split('*');
      const value = number === '-' ? null : Number(number);
      for (let i = repeat === undefined ? 1 : Number(repeat); i > 0; i--) values.push(value);
    }
    return values;
  }

  /**
   * Rounds to a count of significant digits.
   * @param {number} value
   * @param {number} count
   */
  function digits(value, count) {
    if (value === 0) return '0';
    const text = Math.abs(value) >= Math.pow(10, count) ? String(Math.round(value)) : value.toPrecision(count);
    return text.includes('e') ? text : text.replace(/(\.\d*?)0+$/, '$1').replace(/\.$/, '');
  }

  /**
   * The scale that reads best for numbers up to the greatest: its factor and its name.
   * @param {string} unit
   * @param {number} greatest
   * @returns {[number, string]}
   */
  function scaleOf(unit, greatest) {
    const size = Math.abs(greatest);
    if (unit === 's') return size >= 1 || size === 0 ? [1, ' s'] : size >= 1e-3 ? [1e-3, ' ms'] : [1e-6, ' µs'];
    if (unit === 'ratio') return [0.01, ' %'];
    if (unit === 'cpu-ns') return [1e9, ' s'];
    if (unit === 'cpu-ns/s') return [1e9, ' cores'];
    const bytes = unit.startsWith('B');
    const rest = bytes ? unit : unit === '' ? '' : ' ' + unit;
    const names = bytes ? [' ', ' k', ' M', ' G'] : ['', ' k', ' M', ' G'];
    let level = 0;
    while (level < 3 && size >= (bytes ? 1e3 : 1e5) * Math.pow(1e3, level)) level++;
    return [Math.pow(1e3, level), names[level] + rest.trimStart().replace(/^\//, ' /').replace(/^ \//, level || bytes ? '/' : ' /')];
  }

  /**
   * A number with its unit.
   * @param {number | null | undefined} value
   * @param {string} unit
   */
  function amount(value, unit) {
    if (value === null || value === undefined) return '–';
    const [one, name] = scaleOf(unit, value);
    return digits(value / one, unit === 's' ? 3 : 4) + name; // as Amounts has them
  }

  /**
   * A time of the run, as scenario files write it: 1m30s; from a minute on to the second.
   * @param {number} seconds
   */
  function time(seconds) {
    if (seconds === 0) return '0s';
    if (Math.abs(seconds) < 1) return digits(seconds * 1e3, 3) + 'ms';
    if (Math.round(seconds) < 60) return digits(seconds, 3) + 's';
    let text = '';
    let rest = Math.round(seconds);
    for (const [name, length] of Object.entries({h: 3600, m: 60, s: 1})) {
      const count = Math.floor(rest / length);
      if (count > 0) text += count + name;
      rest -= count * length;
    }
    return text;
  }

  return {unpack, digits, scaleOf, amount, time};
})();
