// Takes over what the server has new, and changes only what is different: focus, ticks and the place in a report stay.
'use strict';
(() => {
  const { body } = document;
  const pause = 2000;
  let events, timer, turn = Promise.resolve();

  const renew = (shown, fresh) => {
    if (shown.isEqualNode(fresh)) return;
    if (shown.nodeName !== fresh.nodeName) {
      shown.replaceWith(fresh.cloneNode(true));
    } else if (shown.nodeType === Node.TEXT_NODE) {
      shown.data = fresh.data;
    } else {
      for (const { name } of [...shown.attributes]) if (!fresh.hasAttribute(name)) shown.removeAttribute(name);
      for (const { name, value } of fresh.attributes) shown.setAttribute(name, value);
      const [old, now] = [[...shown.childNodes], [...fresh.childNodes]];
      now.forEach((child, i) => (i < old.length ? renew(old[i], child) : shown.append(child.cloneNode(true))));
      old.slice(now.length).forEach(child => child.remove());
    }
  };

  const renewReport = (shown, wanted) => {
    if (!shown) {
      body.append(wanted);
    } else if (shown.dataset.version !== wanted.dataset.version) {
      const place = shown.contentWindow.scrollY;
      shown.dataset.version = wanted.dataset.version;
      shown.addEventListener('load', () => shown.contentWindow.scrollTo(0, place), { once: true });
      shown.contentWindow.location.reload();
    }
  };

  const show = fresh => {
    const [main, now] = [document, fresh].map(page => page.querySelector('main'));
    // A page with a script of its own hears of the change, and shows it itself.
    if (!main.dispatchEvent(new CustomEvent('renew', { detail: now, cancelable: true }))) return;
    // A new run moves the rows below it; a tick belongs to its run, not to its row.
    const ticked = [...main.querySelectorAll('input:checked')].map(box => box.value);
    renew(main, now);
    main.querySelectorAll('[type=checkbox]').forEach(box => { box.checked = ticked.includes(box.value); });
    if (fresh.querySelector('iframe')) renewReport(document.querySelector('iframe'), fresh.querySelector('iframe'));
  };

  const scripts = page => [...page.scripts].map(s => s.getAttribute('src')).filter(s => !s?.startsWith('/page.js')).join();

  // False when the server gave no page.
  const take = async () => {
    const answer = await fetch(location.href, { headers: { Accept: 'text/html' }, signal: AbortSignal.timeout(30000) });
    const fresh = new DOMParser().parseFromString(await answer.text(), 'text/html');
    if (!fresh.querySelector('main')) return false;
    if (answer.redirected || answer.status === 404 || (answer.ok && scripts(fresh) !== scripts(document))) {
      location.reload(); // it has become another page
    } else if (answer.ok || fresh.body.className === body.className) {
      if ('events' in body.dataset) body.dataset.events = fresh.body.dataset.events ?? '';
      show(fresh);
    } else {
      return false;
    }
    return true;
  };

  const stop = () => {
    clearTimeout(timer);
    events?.close();
    events = null;
  };

  const later = () => {
    stop();
    timer = setTimeout(look, pause);
  };

  // A browser has few connections to one server, so only pages that are seen hold one. A page that names no events asks.
  const follow = () => {
    if (document.hidden || body.dataset.events === '') stop();
    else if (!body.dataset.events) later();
    else if (!events) {
      events = new EventSource(body.dataset.events);
      events.addEventListener('changed', look);
      events.addEventListener('error', later);
    }
  };

  const look = () => {
    turn = turn.then(take).catch(() => false).then(hasAnswered => {
      document.getElementById('lost').hidden = hasAnswered;
      if (hasAnswered || document.hidden) follow(); else later();
    });
  };

  document.addEventListener('visibilitychange', () => (document.hidden ? stop() : look()));
  follow();
})();
