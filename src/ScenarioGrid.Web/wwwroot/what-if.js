// The page What if. After each edit it posts the form, and shows the parts of the answer as they arrive.
// WhatIfRoutes.cs describes the events, and WhatIfChoice.cs the state. A newer request cancels the older one.
(() => {
  'use strict';
  const [form, opener, inputsTab, inputFields, bookTab, yamlTab, search, error, estimates, map, share] = [
    'question', 'open', 'inputs-tab', 'input-fields', 'book-tab', 'yaml-tab', 'search', 'error', 'estimates',
    'live-map', 'share',
  ].map(id => document.getElementById(id));
  const { text: area, opened, fingerprint } = form.elements;
  const panels = { inputs: inputsTab, book: bookTab, yaml: yamlTab };
  const typingDelay = 400;
  let request;
  let timer;
  let editedTab = form.dataset.editedTab; // the tab whose fields are not yet part of the text area
  let changedText = form.dataset.changedText ?? area.value; // the text area with those fields
  let areInputsOutdated = false; // true from a change of the text or the book until its inputs are shown
  let areFilesVerified = 'fingerprint' in form.dataset;

  const showText = text => {
    changedText = text;
    area.dispatchEvent(new CustomEvent('showtext', { detail: text }));
  };

  // --- The link. Its query has the fields, and its fragment has an edited text. ---

  const transform = async (bytes, stream) => new Uint8Array(
    await new Response(new Blob([bytes]).stream().pipeThrough(stream)).arrayBuffer());
  const pack = async text => {
    const bytes = await transform(new TextEncoder().encode(text), new CompressionStream('deflate-raw'));
    return btoa(Array.from(bytes, b => String.fromCharCode(b)).join(''))
      .replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');
  };
  const unpack = async packed => {
    const bytes = Uint8Array.from(atob(packed.replaceAll('-', '+').replaceAll('_', '/')), c => c.charCodeAt(0));
    return new TextDecoder().decode(await transform(bytes, new DecompressionStream('deflate-raw')));
  };

  const hasEdits = () => !opened.value
    || [...new FormData(form)].some(([name, value]) => value && /^(set\..*|value|state|more|change)$/.test(name));

  const createUrl = async () => {
    const omitted = ['text', 'opened', ...(hasEdits() ? [] : ['fingerprint'])];
    const query = new URLSearchParams([...new FormData(form)].filter(([name, value]) => value && !omitted.includes(name)));
    if (opened.value) return `${location.pathname}?${query}`;
    return `${location.pathname}?${query}&edited=1#${await pack(area.value)}`;
  };

  let saved = Promise.resolve();
  let saveTimer;
  const saveUrl = () => {
    saved = saved.then(createUrl).then(url => history.replaceState(null, '', url)).catch(() => {});
    return saved;
  };

  // --- The search ---

  const filterFields = () => {
    const normalise = text => text.toLowerCase().replace(/[\s-]/g, '');
    const words = search.value.split(/\s+/).filter(Boolean).map(normalise);
    for (const label of inputFields.querySelectorAll('label')) {
      label.parentElement.hidden = !words.every(word => normalise(`${label.textContent}|${label.title}`).includes(word));
    }
    for (const group of inputFields.querySelectorAll('fieldset, details')) {
      group.hidden = !group.querySelector('.fields > :not([hidden])');
      if (group.matches('details')) group.open = words.length > 0 || group.querySelector('[data-stated][name]') !== null;
    }
    inputsTab.classList.toggle('searching', words.length > 0);
    document.getElementById('no-match').hidden = !words.length || !!inputFields.querySelector('fieldset:not([hidden])');
  };

  // --- Sliders. Each writes into its text field, which alone is submitted. ---

  const moveSliders = () => inputsTab.querySelectorAll('[type=range]').forEach(slider => {
    const text = document.getElementById(slider.dataset.for).value;
    const [, number, suffix] = /^([+-]?[\d.]*)(.*)$/.exec(text.replace(/[\s,]/g, ''));
    const hasSameUnit = number !== '' && suffix === slider.dataset.suffix.replace(/\s/g, '');
    if (hasSameUnit) slider.value = Number(number);
    slider.classList.toggle('off-scale', !hasSameUnit);
    slider.ariaValueText = text;
  });

  const writeSliderValue = slider => {
    const field = document.getElementById(slider.dataset.for);
    const sign = slider.min < 0 && slider.value > 0 ? '+' : '';
    field.value = sign + slider.valueAsNumber + slider.dataset.suffix;
    return field;
  };

  // --- The answer ---

  async function* readEvents(response) {
    const reader = response.body.pipeThrough(new TextDecoderStream()).getReader();
    let rest = '';
    for (let chunk = await reader.read(); !chunk.done; chunk = await reader.read()) {
      const events = (rest + chunk.value).split('\n\n');
      rest = events.pop();
      for (const event of events) {
        const [, name, data] = /^event: (\w+)\ndata: (.*)$/s.exec(event);
        yield [name, JSON.parse(data)];
      }
    }
  }

  const copy = (part, page) => {
    const html = page.getElementById(part.id)?.innerHTML;
    if (html !== undefined && part.innerHTML !== html) part.innerHTML = html;
  };

  const unlockTabs = () => Object.values(panels).forEach(panel => { panel.inert = false; });

  // Fields are replaced only if they have changed on another tab, so that the one in use keeps the focus.
  const showPage = html => {
    const page = new DOMParser().parseFromString(html, 'text/html');
    const state = page.getElementById('question').dataset;
    const differsIn = selector => !page.querySelector(selector) !== !document.querySelector(selector);
    if (areInputsOutdated || differsIn('[data-stated]')) {
      copy(inputFields, page);
      filterFields();
    }
    if (differsIn('#book-form') || !page.getElementById('book-form')) copy(bookTab, page);
    document.querySelectorAll('[data-live]').forEach(part => copy(part, page));
    if ('changedText' in state) showText(state.changedText);
    areInputsOutdated = false;
    areFilesVerified = 'fingerprint' in state;
    if (areFilesVerified) fingerprint.value = state.fingerprint;
    unlockTabs();
    moveSliders();
    saveUrl();
  };

  const showResult = (part, html) => {
    part.innerHTML = html;
    part.removeAttribute('aria-busy');
  };

  const readProblem = text => {
    try {
      return JSON.parse(text).detail;
    } catch {
      return text;
    }
  };

  const readAnswer = async (body, signal) => {
    const response = await fetch('what-if/live', { method: 'POST', body, signal });
    if (response.redirected) throw new Error('the session has ended; reload the page');
    if (!response.ok) throw new Error(readProblem(await response.text()));
    for await (const [name, data] of readEvents(response)) {
      signal.throwIfAborted();
      if (name === 'page') showPage(data);
      else if (name === 'estimates') showResult(estimates, data);
      else if (name === 'map') showResult(map, data);
      else if (name === 'problem') throw new Error(data.detail);
      else return;
    }
    throw new Error('the connection was lost');
  };

  const update = async signal => {
    try {
      await readAnswer(new URLSearchParams(new FormData(form)), signal);
    } catch (problem) {
      if (signal.aborted) return;
      error.textContent = `The simulation could not be completed: ${problem.message}`;
    }
    unlockTabs();
    // A result that was not replaced belongs to other values.
    [estimates, map].filter(part => part.hasAttribute('aria-busy')).forEach(part => showResult(part, ''));
  };

  const cancel = () => {
    request?.abort();
    clearTimeout(timer);
  };

  const scheduleUpdate = delay => {
    cancel();
    [estimates, map].forEach(part => part.setAttribute('aria-busy', 'true'));
    request = new AbortController();
    timer = setTimeout(update, delay, request.signal);
  };

  // --- Edits ---

  const clearProposedValue = () => bookTab.querySelectorAll('[name=value], [name=state]')
    .forEach(field => { field.value = ''; });

  const clearChanges = () => {
    bookTab.querySelectorAll('[name=change]').forEach(field => field.removeAttribute('name'));
    bookTab.querySelectorAll('[name=more]').forEach(field => { field.value = ''; });
    clearProposedValue();
  };

  // An edit on another tab than the last makes the earlier edits part of the text.
  const beginEdit = tab => {
    if (editedTab === tab) return;
    if (editedTab && tab !== 'yaml') area.value = changedText;
    if (editedTab || tab === 'yaml') opened.value = '';
    if (editedTab === 'inputs') inputFields.querySelectorAll('[name]').forEach(field => field.removeAttribute('name'));
    if (editedTab === 'book') clearChanges();
    editedTab = tab === 'yaml' ? '' : tab;
  };

  // The other tabs show an earlier state until the answer arrives, so they cannot be edited.
  const finishEdit = (tab, delay) => {
    Object.entries(panels).forEach(([name, panel]) => { panel.inert = name !== tab; });
    areInputsOutdated ||= tab !== 'inputs';
    fingerprint.value = '';
    share.textContent = 'Copy link';
    clearTimeout(saveTimer);
    saveTimer = setTimeout(saveUrl, 100); // Browsers limit the rate at which the URL changes.
    scheduleUpdate(delay);
  };

  const getDelay = field => (field.type === 'text' ? typingDelay : 0);

  search.addEventListener('input', filterFields);

  inputFields.addEventListener('input', event => {
    const field = event.target.type === 'range' ? writeSliderValue(event.target) : event.target;
    beginEdit('inputs');
    moveSliders();
    if (field.value === field.dataset.stated) field.removeAttribute('name');
    else field.name = field.id;
    finishEdit('inputs', getDelay(field));
  });

  bookTab.addEventListener('input', ({ target }) => {
    if (['lender', 'subject', 'term'].includes(target.name)) clearProposedValue();
    else beginEdit('book');
    finishEdit('book', getDelay(target));
  });

  bookTab.addEventListener('click', ({ target }) => {
    if (target.id !== 'add') return;
    const { subject, term, value, state } = form.elements;
    const change = `${subject.value}.${term.value}=${value.value || state.value}`;
    target.before(Object.assign(document.createElement('input'), { type: 'hidden', name: 'change', value: change }));
    clearProposedValue();
    finishEdit('book', 0);
  });

  area.addEventListener('edited', () => {
    beginEdit('yaml');
    changedText = area.value;
    finishEdit('yaml', typingDelay);
  });

  // Files that are added to repair a link must be those of the link.
  area.addEventListener('fileschanged', () => {
    if (areFilesVerified) fingerprint.value = '';
    areInputsOutdated = true;
    scheduleUpdate(0);
  });

  share.hidden = false;
  share.addEventListener('click', async () => {
    await saveUrl();
    const isCopied = await navigator.clipboard?.writeText(location.href).then(() => true, () => false);
    share.textContent = isCopied ? 'Copied' : 'Copy the address of this page';
  });

  document.getElementById('reset').addEventListener('click', event => {
    if (hasEdits() && !confirm('Discard your changes? Back restores them.')) event.preventDefault();
  });

  // Enter in a field must not start a run.
  form.addEventListener('keydown', event => {
    if (event.key === 'Enter' && event.target.matches('input:not([type=file]), select')) event.preventDefault();
  });
  form.addEventListener('submit', ({ submitter }) => submitter?.id === 'download' || cancel());
  opener.addEventListener('submit', cancel);

  // --- Tabs ---

  const tabs = [...document.querySelectorAll('.tabs a')]
    .map(link => ({ link, name: new URL(link.href).searchParams.get('tab') }));
  tabs.forEach(chosen => chosen.link.addEventListener('click', event => {
    event.preventDefault();
    for (const { link, name } of tabs) {
      link.ariaCurrent = name === chosen.name ? 'page' : null;
      document.getElementById(`${name}-tab`).hidden = name !== chosen.name;
    }
    form.elements.tab.value = chosen.name;
    document.getElementById(`${chosen.name}-tab`).dispatchEvent(new Event('tabshown'));
    saveUrl();
  }));

  // --- The start ---

  const restoreText = async () => {
    try {
      area.value = await unpack(location.hash.slice(1));
    } catch {
      error.textContent = 'This link is incomplete, and the campaign cannot be read from it. Copy the whole link.';
      return;
    }
    showText(area.value);
    scheduleUpdate(0);
  };

  addEventListener('hashchange', () => location.reload());
  moveSliders();
  showText(changedText);

  // An error of the server's page, such as a rejected run, stays until the next edit.
  if (!opened.value && !area.value) restoreText();
  else if (error.textContent) saveUrl();
  else scheduleUpdate(0);
})();
