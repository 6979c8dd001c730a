// Plays a run back in the picture of its system. MapCells.java has made all texts; this swaps them.
/* global Numbers */
(function () {
  'use strict';

  /**
   * @typedef {object} Playback
   * @property {number} worst the moment that is shown first
   * @property {number[]} places where each moment lies on the strip
   * @property {Record<string, {order: string, looks: [string, string][]}>} cells
   *   by id: the distinct pairs of text and class, and which of them each moment has
   */

  const SECONDS = 20; // for the whole run

  const source = document.getElementById('playback');
  if (source === null) return;
  /** @type {Playback} */
  const data = JSON.parse(source.textContent);
  const slider = /** @type {HTMLInputElement} */ (document.getElementById('playhead'));
  const button = /** @type {HTMLButtonElement} */ (document.getElementById('play'));
  const moment = /** @type {HTMLOutputElement} */ (document.getElementById('moment'));
  const now = /** @type {SVGLineElement} */ (document.querySelector('.strip .now'));
  const last = data.places.length - 1;

  const cells = [...document.querySelectorAll('#system [data-cell]')].map(element => {
    const {order, looks} = data.cells[element.getAttribute('data-cell') ?? ''];
    return {element, looks: Numbers.unpack(order).map(place => looks[place ?? 0])};
  });

  /** @param {number} at */
  function show(at) {
    for (const {element, looks} of cells) {
      const [text, style] = looks[at];
      element.setAttribute('class', style);
      if (element instanceof SVGPathElement) element.setAttribute('stroke-dasharray', text);
      else if (!(element instanceof SVGGElement)) element.textContent = text;
    }
    now.setAttribute('x1', String(data.places[at]));
    now.setAttribute('x2', String(data.places[at]));
    slider.valueAsNumber = at;
    slider.setAttribute('aria-valuetext', moment.value);
  }

  /** @type {number | undefined} */
  let playing;

  function stop() {
    clearInterval(playing);
    playing = undefined;
    button.textContent = '▶ play';
  }

  button.addEventListener('click', () => {
    if (playing !== undefined) {
      stop();
      return;
    }
    if (slider.valueAsNumber >= last || slider.valueAsNumber === data.worst) show(0);
    button.textContent = '❚❚ pause';
    playing = setInterval(() => {
      if (slider.valueAsNumber < last) show(slider.valueAsNumber + 1); else stop();
    }, SECONDS * 1000 / data.places.length);
  });
  slider.addEventListener('input', () => {
    stop();
    show(slider.valueAsNumber);
  });
  slider.hidden = false;
  button.hidden = false;
})();
