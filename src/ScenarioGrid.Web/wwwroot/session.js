// On loopback, a session lives below a random path. This script remembers that path, and leads a plain link, a bookmark
// or a tab of an ended session into it. Local storage is separate for each port, so no other server can read the path.
'use strict';
(() => {
  const base = document.querySelector('base');
  const path = base.getAttribute('href');
  const remembered = localStorage.getItem('session') ?? '/';
  if (base.dataset.access === 'granted') {
    localStorage.setItem('session', path);
  } else if (remembered !== '/' && remembered !== path) {
    const page = location.pathname.slice(path.length);
    const next = new URLSearchParams(location.search).get('next') ?? '/';
    location.replace(remembered + (page === 'login' ? next.slice(1) : page + location.search) + location.hash);
  }

  document.querySelector('form.user')?.addEventListener('submit', () => localStorage.removeItem('session'));

  // The Back button can show a page from memory, without asking whether its session has ended.
  addEventListener('pageshow', event => {
    if (event.persisted && localStorage.getItem('session') !== path) location.reload();
  });
})();
