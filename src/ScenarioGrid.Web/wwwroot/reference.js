// Searches the reference as the user types, and keeps the query in the URL so that it can be shared.
'use strict';
const find = document.getElementById('find');
let latestRequest = 0;
find.addEventListener('input', async () => {
  const request = ++latestRequest;
  await new Promise((resolve) => { setTimeout(resolve, 150); });
  if (request !== latestRequest) return;
  const text = find.elements.text.value.trim();
  const url = text ? `${find.action}?text=${encodeURIComponent(text)}` : find.action;
  const response = await fetch(url);
  const results = new DOMParser().parseFromString(await response.text(), 'text/html');
  if (request !== latestRequest) return;
  document.querySelector('main').replaceWith(results.querySelector('main'));
  history.replaceState(null, '', url);
});
