// The page What if. After each edit it posts the form, adopts the text of the answer, and shows its other parts as they
// arrive. A field has a name, and so is posted, only while its value is not in that text.
// WhatIfRoutes.cs describes the events, and WhatIfChoice.cs the state. A newer request cancels the older one.
(() => {
  'use strict';
  const [form, inputsTab, inputFields, bookTab, search, error, estimates, map, share] = [
    'question', 'inputs-tab', 'input-fields', 'book-tab', 'search', 'error', 'estimates', 'live-map', 'share',
  ].map(id => document.getElementById(id));
  const { text: area, opened, fingerprint } = form.elements;
  const typingDelay = 400;
  let request;
  let timer;
  let edited; // the control of the latest edit
  let areFilesVerified = 'fingerprint' in form.dataset;

  const showText = text => {
    area.value = text;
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
    || [...new FormData(form)].some(([name, value]) => value && /^(\w+\..*|more|change)$/.test(name));

  const createUrl = async () => {
    const omitted = ['text', 'opened', ...(hasEdits() ? [] : ['fingerprint'])];
    const isKept = ([name, value]) => (value || name.includes('.')) && !omitted.includes(name);
    const url = `${new URL('what-if', document.baseURI)}?${new URLSearchParams([...new FormData(form)].filter(isKept))}`;
    return opened.value ? url : `${url}&edited=1#${await pack(area.value)}`;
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
    for (const label of inputFields.querySelectorAll('.field > label')) {
      label.parentElement.hidden = !words.every(word => normalise(`${label.textContent}|${label.title}`).includes(word));
    }
    for (const group of inputFields.querySelectorAll('fieldset, details')) {
      group.hidden = !group.querySelector('.fields > :not([hidden])');
      if (group.matches('details')) group.open = words.length > 0 || group.querySelector('[aria-invalid], .varied, :focus') !== null;
    }
    inputsTab.classList.toggle('searching', words.length > 0);
    document.getElementById('no-match').hidden = !words.length || !!inputFields.querySelector('fieldset:not([hidden])');
  };

  // --- Sliders. Each writes into its text field, which alone is submitted. ---

  const moveSliders = () => inputsTab.querySelectorAll('[type=range]:not([hidden])').forEach(slider => {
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

  const listControls = panel => [...panel.querySelectorAll(':is(input, select)[id]')];

  // A panel is replaced only if it needs other controls. Even then the field in use stays, with its caret.
  const replaceControls = (panel, page) => {
    const listIds = root => listControls(root).map(control => control.id).sort().join();
    if (listControls(panel).length && listIds(panel) === listIds(page.getElementById(panel.id))) return;
    const focused = panel.contains(document.activeElement) ? document.activeElement : null;
    panel.innerHTML = page.getElementById(panel.id).innerHTML;
    if (panel === inputFields) filterFields();
    const successor = focused?.id && document.getElementById(focused.id);
    if (!successor) return;
    successor.closest('details')?.setAttribute('open', '');
    successor.replaceWith(focused);
    focused.focus();
  };

  // The fields of the input in use keep what was typed, and a slider keeps its range while it moves.
  const showControls = (panel, page) => {
    replaceControls(panel, page);
    for (const control of listControls(panel)) {
      const source = page.getElementById(control.id);
      const isSlider = control.type === 'range';
      if (isSlider && control === edited) continue;
      for (const name of ['name', 'aria-invalid', 'placeholder', 'hidden', 'min', 'max', 'step', 'data-suffix']) {
        if (source.hasAttribute(name)) control.setAttribute(name, source.getAttribute(name));
        else control.removeAttribute(name);
      }
      if (source.closest('.varied')) control.closest('.field').classList.add('varied');
      if (isSlider || control.closest('.field').contains(edited)) continue;
      if (control.matches('select')) copy(control, page);
      if (control.value !== source.value) control.value = source.value;
    }
  };

  const showPage = html => {
    const page = new DOMParser().parseFromString(html, 'text/html');
    const answer = page.getElementById('question');
    [inputFields, bookTab].forEach(panel => showControls(panel, page));
    document.querySelectorAll('[data-live]').forEach(part => copy(part, page));
    showText(answer.elements.text.value);
    opened.value = answer.elements.opened.value;
    areFilesVerified = 'fingerprint' in answer.dataset;
    if (areFilesVerified) fingerprint.value = answer.dataset.fingerprint;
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

  const finishEdit = control => {
    edited = control;
    fingerprint.value = '';
    share.textContent = 'Copy link';
    clearTimeout(saveTimer);
    saveTimer = setTimeout(saveUrl, 100); // Browsers limit the rate at which the URL changes.
    scheduleUpdate(['text', 'textarea'].includes(control.type) ? typingDelay : 0);
  };

  // The next answer replaces the container.
  const addEdit = (container, name, value) =>
    container.append(Object.assign(document.createElement('input'), { type: 'hidden', name, value }));

  search.addEventListener('input', filterFields);

  inputFields.addEventListener('input', ({ target }) => {
    const field = target.type === 'range' ? writeSliderValue(target) : target;
    // The proposed value is repeated, because the text forgets it when today's value passes through it.
    const proposed = field.closest('.field').querySelector('[id^="propose."]');
    for (const posted of proposed?.value ? [field, proposed] : [field]) posted.name = posted.id;
    moveSliders();
    finishEdit(target);
  });

  bookTab.addEventListener('input', ({ target }) => {
    if (['value', 'state'].includes(target.id)) {
      const changes = document.getElementById('changes');
      const term = `${form.elements.subject.value}.${form.elements.term.value}=`;
      [...changes.querySelectorAll('input')].filter(old => old.value.startsWith(term)).forEach(old => old.remove());
      addEdit(changes, 'change', term + target.value);
    } else {
      target.name = target.id;
    }
    finishEdit(target);
  });

  form.addEventListener('click', ({ target }) => {
    if (target.matches('.vary')) {
      target.parentElement.classList.add('varied');
      target.parentElement.querySelector('.other > :last-child').focus();
    } else if (target.dataset.name) {
      addEdit(target.closest('[data-live]'), target.dataset.name, target.dataset.value);
      finishEdit(target);
    }
  });

  area.addEventListener('edited', () => {
    // The changes to the files of a book are in the text, from which the user continues.
    if (opened.value) bookTab.querySelectorAll('[name=change], [name=more]').forEach(old => old.removeAttribute('name'));
    opened.value = '';
    finishEdit(area);
  });

  // Files that are added to repair a link must be those of the link.
  area.addEventListener('fileschanged', () => {
    if (areFilesVerified) fingerprint.value = '';
    scheduleUpdate(0);
  });

  share.hidden = false;
  share.addEventListener('click', async () => {
    await saveUrl();
    // The path of a session ends with it, and belongs to this browser alone.
    const link = `${location.origin}/what-if${location.search}${location.hash}`;
    const isCopied = await navigator.clipboard?.writeText(link).then(() => true, () => false);
    if (isCopied) share.textContent = 'Copied';
    else prompt('Copy this link:', link);
  });

  document.addEventListener('click', event => {
    const isDiscarding = event.target.closest('#reset, #sources a') && hasEdits();
    if (isDiscarding && !confirm('Discard your changes? Back restores them.')) event.preventDefault();
  });

  // Enter in a field must not start a run.
  form.addEventListener('keydown', event => {
    if (event.key === 'Enter' && event.target.matches('input:not([type=file]), select')) event.preventDefault();
  });

  // A second click must not start a second run.
  const runButton = form.querySelector('.main');
  form.addEventListener('submit', ({ submitter }) => {
    if (submitter !== runButton) return;
    cancel();
    runButton.disabled = true;
  });
  addEventListener('pageshow', () => runButton?.removeAttribute('disabled'));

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
      showText(await unpack(location.hash.slice(1)));
    } catch {
      error.textContent = 'This link is incomplete, and the campaign cannot be read from it. Copy the whole link.';
      return;
    }
    scheduleUpdate(0);
  };

  addEventListener('hashchange', () => location.reload());
  moveSliders();

  // An error of the server's page, such as a rejected run, stays until the next edit.
  if (!opened.value && !area.value) restoreText();
  else if (error.textContent) saveUrl();
  else scheduleUpdate(0);
})();
