// On loopback, a session lives below a random path. This script remembers that path, and leads a plain link or a bookmark
// into the session. Local storage is separate for each port, so no other server can read the path.
'use strict';
(() => {
  const base = document.querySelector('base');
  const path = base.getAttribute('href');
  const remembered = localStorage.getItem('session') ?? '/';
  if (base.dataset.access === 'granted') {
    localStorage.setItem('session', path);
  } else if (path === '/' && remembered !== '/') {
    const isLogin = location.pathname === '/login';
    const page = isLogin ? new URLSearchParams(location.search).get('next') ?? '/' : location.pathname + location.search;
    location.replace(remembered + page.slice(1) + location.hash);
  }
})();
