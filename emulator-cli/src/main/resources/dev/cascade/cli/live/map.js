// The picture of the system on the live page. The server draws it (LiveMap.java); this fetches it.
/* exported LiveMap */
const LiveMap = (function () {
  'use strict';

  const PAUSE_MIN_MILLIS = 250;

  /** The run waits while the server draws, so pause this many times as long as the last drawing took. */
  const PAUSE_FACTOR = 4;

  const fold = /** @type {HTMLDetailsElement} */ (document.getElementById('system-part'));
  const target = /** @type {HTMLElement} */ (document.getElementById('system-map'));

  /** @type {{key: string, load: () => Promise<string>} | null} */
  let wanted = null;
  let drawnKey = '';
  let isLoading = false;

  async function refresh() {
    if (isLoading || !fold.open || wanted === null || wanted.key === drawnKey) return;
    const {key, load} = wanted;
    const start = performance.now();
    isLoading = true;
    try {
      target.innerHTML = await load(); // the server has escaped all names
      drawnKey = key;
    } catch {
      target.textContent = 'The picture could not be loaded.';
      wanted = null; // until the page has news
    }
    setTimeout(() => {
      isLoading = false;
      refresh();
    }, Math.max(PAUSE_MIN_MILLIS, PAUSE_FACTOR * (performance.now() - start)));
  }

  /**
   * Shows a moment, as soon as the last request has ended. Moments in between are skipped.
   * @param {unknown[]} identity all that the picture depends on
   * @param {() => Promise<string>} load fetches it
   */
  function show(identity, load) {
    wanted = {key: JSON.stringify(identity), load};
    refresh();
  }

  fold.addEventListener('toggle', refresh);
  return {show};
})();
