// Plays a run back in the picture of its system.
/* global Numbers */
(function () {
  'use strict';

  const source = document.getElementById('playback');
  if (source === null) return;
  const {unpack, time, brief} = Numbers;
  const data = JSON.parse(source.textContent);
  const times = data.times.split(' ').map(Number);
  const SECONDS = 20; // for the whole run
  const FAILING = 0.01;

  const boxes = data.boxes.map((box, place) => ({
    lines: box.lines.map(line => ({...line, columns: line.columns.map(unpack)})),
    marks: box.marks,
    groups: [...document.querySelectorAll(`[data-box="${place}"]`)],
  }));
  const arrows = data.arrows.map((arrow, place) => ({
    said: arrow.said, // in the caller's box
    rate: arrow.rate === undefined ? null : unpack(arrow.rate),
    failed: arrow.rate === undefined ? null : unpack(arrow.failed),
    groups: [...document.querySelectorAll(`[data-arrow="${place}"]`)],
  }));

  const slider = document.getElementById('playhead');
  const button = document.getElementById('play');
  const moment = document.getElementById('moment');
  const now = document.querySelector('.strip .now');

  function words(line, at) {
    const values = line.columns.map(column => column[at]);
    if (values.includes(null)) return '';
    return values.reduce((text, value) => text.replace('#', brief(value, line.unit)), line.words);
  }

  /** Of what was done to a box so far, what lasts still, else what may have set it off, else the latest. */
  function markAt(marks, t) {
    const rank = mark => (mark.to >= t ? 2 : 0) + (mark.trigger ? 1 : 0);
    let shown = null;
    for (const mark of marks) {
      if (mark.from <= t && (shown === null || rank(mark) >= rank(shown))) shown = mark;
    }
    return shown;
  }

  function show(at) {
    const t = times[at];
    for (const box of boxes) {
      const mark = markAt(box.marks, t);
      for (const group of box.groups) {
        group.querySelectorAll('.line').forEach((text, i) => {
          const line = words(box.lines[i], at);
          text.textContent = line;
          text.classList.toggle('hurt', box.lines[i].harm && box.lines[i].columns[0][at] > 0);
        });
        const label = group.querySelector('.mark');
        label.textContent = mark === null ? '' : mark.words;
        label.setAttribute('class', mark === null ? 'mark' : 'mark ' + mark.style);
        const bar = group.querySelector('.busy');
        if (bar !== null) {
          const [busy, threads] = box.lines[0].columns.map(column => column[at]);
          const room = Number(group.querySelector('.room').getAttribute('width'));
          bar.setAttribute('width', threads > 0 ? Math.round(10 * room * Math.min(1, busy / threads)) / 10 : 0);
        }
      }
    }
    for (const arrow of arrows) {
      if (arrow.rate === null) continue;
      const failed = arrow.failed[at] ?? 0;
      const style = failed >= FAILING ? ' failing' : arrow.rate[at] === 0 ? ' idle' : '';
      for (const group of arrow.groups) {
        group.setAttribute('class', 'arrow' + style);
        if (arrow.said) continue;
        group.querySelector('.rate').textContent = brief(arrow.rate[at], '/s');
        group.querySelector('.failed').textContent = failed >= FAILING ? brief(failed, 'ratio') + ' fail' : '';
      }
    }
    const x = Math.round(1000 * t / times[times.length - 1]);
    now.setAttribute('x1', x);
    now.setAttribute('x2', x);
    moment.textContent = time(t) + (at === data.worst ? data.called : '');
    slider.value = at;
    slider.setAttribute('aria-valuetext', time(t));
  }

  let playing = null;

  function stop() {
    clearInterval(playing);
    playing = null;
    button.textContent = '▶ play';
  }

  button.addEventListener('click', () => {
    if (playing !== null) {
      stop();
      return;
    }
    if (Number(slider.value) >= times.length - 1 || Number(slider.value) === data.worst) show(0);
    button.textContent = '❚❚ pause';
    playing = setInterval(() => {
      const next = Number(slider.value) + 1;
      if (next < times.length) show(next); else stop();
    }, SECONDS * 1000 / times.length);
  });
  slider.addEventListener('input', () => {
    stop();
    show(Number(slider.value));
  });
  slider.hidden = false;
  button.hidden = false;
})();
