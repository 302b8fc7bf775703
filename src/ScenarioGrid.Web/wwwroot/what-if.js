// The form What if. After each edit it requests the page for the new fields, and copies the parts that have changed.
(() => {
  'use strict';
  const form = document.querySelector('main form');
  const [value, state, error, show, figures] =
    ['value', 'state', 'error', 'show', 'figures'].map(id => document.getElementById(id));
  let request;
  let timer;

  const update = async signal => {
    const url = `${form.action}?${new URLSearchParams(new FormData(form))}`;
    try {
      const response = await fetch(url, { signal });
      const text = await response.text();
      const page = new DOMParser().parseFromString(text, 'text/html');
      if (!page.getElementById('figures')) throw new Error(response.ok ? 'Reload the page.' : text);
      for (const part of document.querySelectorAll('[data-live]')) {
        const html = page.getElementById(part.id).innerHTML;
        if (part.innerHTML !== html) part.innerHTML = html;
      }
      history.replaceState(null, '', url);
    } catch (problem) {
      if (signal.aborted) return;
      figures.replaceChildren();
      error.textContent = `The figures could not be computed. ${problem.message}`;
    }
    figures.removeAttribute('aria-busy');
  };

  show.hidden = true;
  form.addEventListener('input', ({ target }) => {
    if (['book', 'lender', 'subject', 'term'].includes(target.name)) value.value = state.value = '';
    figures.setAttribute('aria-busy', 'true');
    request?.abort();
    request = new AbortController();
    clearTimeout(timer);
    timer = setTimeout(update, target.type === 'text' ? 250 : 0, request.signal);
  });
})();
