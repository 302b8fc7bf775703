// Live updates. Fetches the page again and patches only the nodes that differ, which preserves the focus, checked boxes
// and the scroll position of the report.
'use strict';
(() => {
  const { body } = document;
  const pollInterval = 1000 * (body.dataset.pollSeconds || 2);
  let events;
  let timer;
  let pendingRefresh = Promise.resolve();

  const patchNode = (current, updated) => {
    if (current.isEqualNode(updated)) return;
    if (current.nodeName !== updated.nodeName) {
      current.replaceWith(updated.cloneNode(true));
    } else if (current.nodeName === 'CHART-FIGURE') {
      const hasSameData = current.querySelector('script').isEqualNode(updated.querySelector('script'));
      if (!hasSameData) current.replaceWith(updated.cloneNode(true));
    } else if (current.nodeType === Node.TEXT_NODE) {
      current.data = updated.data;
    } else {
      if (current.nodeName === 'DETAILS') updated.open = current.open;
      for (const { name } of [...current.attributes]) if (!updated.hasAttribute(name)) current.removeAttribute(name);
      for (const { name, value } of updated.attributes) current.setAttribute(name, value);
      const [old, incoming] = [[...current.childNodes], [...updated.childNodes]];
      incoming.forEach((child, i) => (i < old.length ? patchNode(old[i], child) : current.append(child.cloneNode(true))));
      old.slice(incoming.length).forEach(child => child.remove());
    }
  };

  // The report runs in a sandbox. It tells this page where its reader is, and its next version is told in turn.
  let readingPosition;
  addEventListener('message', ({ source, data }) => {
    if (source === document.querySelector('iframe')?.contentWindow) readingPosition = data;
  });

  const updateReport = (current, updated) => {
    if (!current) {
      body.append(updated);
    } else if (current.dataset.version !== updated.dataset.version) {
      const position = readingPosition;
      updated.addEventListener('load', () => position && updated.contentWindow.postMessage(position, '*'), { once: true });
      current.replaceWith(updated);
    }
  };

  const editedForms = new WeakSet();
  addEventListener('change', ({ target }) => target.form && editedForms.add(target.form));

  const applyUpdate = updated => {
    const [main, incoming] = [document, updated].map(page => page.querySelector('main'));
    // A new run or snapshot shifts the entries below it, so choices are restored by value and not by position.
    const chosenValues = [...main.querySelectorAll('select')].filter(list => editedForms.has(list.form))
      .map(list => [list, list.value]);
    const checkedValues = [...main.querySelectorAll('input:checked')].map(box => box.value);
    patchNode(main, incoming);
    main.querySelectorAll('[type=checkbox]').forEach(box => { box.checked = checkedValues.includes(box.value); });
    chosenValues.forEach(([list, value]) => { list.value = value; });
    if (updated.querySelector('iframe')) updateReport(document.querySelector('iframe'), updated.querySelector('iframe'));
  };

  const scripts = page => [...page.scripts].map(s => s.getAttribute('src')).filter(s => s && !s.startsWith('page.js')).join();

  // Returns false if the server did not respond with a page.
  const fetchUpdate = async () => {
    const response = await fetch(location.href, { headers: { Accept: 'text/html' }, signal: AbortSignal.timeout(30000) });
    const updated = new DOMParser().parseFromString(await response.text(), 'text/html');
    if (!updated.querySelector('main')) return false;
    if (response.redirected || response.status === 404 || (response.ok && scripts(updated) !== scripts(document))) {
      location.reload(); // The URL now leads to a different page.
    } else if (response.ok || updated.body.className === body.className) {
      if ('events' in body.dataset) body.dataset.events = updated.body.dataset.events ?? '';
      applyUpdate(updated);
    } else {
      return false;
    }
    return true;
  };

  const unsubscribe = () => {
    clearTimeout(timer);
    events?.close();
    events = null;
  };

  const scheduleRefresh = () => {
    unsubscribe();
    timer = setTimeout(refresh, pollInterval);
  };

  // Browsers allow few connections per server, so only visible pages keep an event stream open. Pages without an event
  // stream poll.
  const subscribe = () => {
    if (document.hidden || body.dataset.events === '') unsubscribe();
    else if (!body.dataset.events) scheduleRefresh();
    else if (!events) {
      events = new EventSource(body.dataset.events);
      events.addEventListener('changed', refresh);
      events.addEventListener('error', scheduleRefresh);
    }
  };

  const refresh = () => {
    pendingRefresh = pendingRefresh.then(fetchUpdate).catch(() => false).then(succeeded => {
      document.getElementById('offline').hidden = succeeded;
      if (succeeded || document.hidden) subscribe(); else scheduleRefresh();
    });
  };

  addEventListener('submit', event => {
    const question = event.target.dataset.confirm;
    if (question && !confirm(question)) event.preventDefault();
  });

  document.addEventListener('visibilitychange', () => (document.hidden ? unsubscribe() : refresh()));
  subscribe();
})();
