// Searches while one types: the server answers, and the address can be sent.
'use strict';
const find = document.getElementById('find');
let asked = 0;
find.addEventListener('input', async () => {
  const mine = ++asked;
  await new Promise((done) => { setTimeout(done, 150); });
  if (mine !== asked) return;
  const text = find.elements.text.value.trim();
  const address = text ? `${find.action}?text=${encodeURIComponent(text)}` : find.action;
  const answer = await fetch(address);
  const fresh = new DOMParser().parseFromString(await answer.text(), 'text/html');
  if (mine !== asked) return;
  document.querySelector('main').replaceWith(fresh.querySelector('main'));
  history.replaceState(null, '', address);
});
