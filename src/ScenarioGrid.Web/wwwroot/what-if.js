// The page What if. After each edit it posts the form, and shows the parts of the answer as they arrive.
// WhatIfRoutes.cs describes the events. A newer request cancels the older one.
(() => {
  'use strict';
  const [form, opener, inputsTab, bookTab, error, estimates, map] =
    ['question', 'open', 'inputs-tab', 'book-tab', 'error', 'estimates', 'live-map']
      .map(id => document.getElementById(id));
  const typingDelay = 400;
  let request;
  let timer;
  let areInputsOutdated = false; // true from a change of the text or the book until its inputs are shown

  // The URL keeps all fields except the text, which can be long.
  const saveUrl = () => {
    const fields = [...new FormData(form)].filter(([name, value]) => value && !['text', 'opened'].includes(name));
    history.replaceState(null, '', `${location.pathname}?${new URLSearchParams(fields)}${location.hash}`);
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

  // Fields are replaced only if they have changed on another tab, so that the one in use keeps the focus.
  const showPage = html => {
    const page = new DOMParser().parseFromString(html, 'text/html');
    // A text with an error has no inputs and no book. The old fields stay, so that their values are not lost.
    const isValid = page.querySelector('[data-stated]') !== null;
    if (areInputsOutdated && isValid) copy(inputsTab, page);
    if (isValid && !page.getElementById('book-form') !== !document.getElementById('book-form')) copy(bookTab, page);
    areInputsOutdated &&= !isValid;
    document.querySelectorAll('[data-live]').forEach(part => copy(part, page));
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

  const clearProposedValue = () => { form.elements.value.value = form.elements.state.value = ''; };

  form.addEventListener('input', event => {
    const target = event.target.type === 'range' ? writeSliderValue(event.target) : event.target;
    moveSliders();
    if (!('stated' in target.dataset)) areInputsOutdated = true;
    else if (target.value === target.dataset.stated) target.removeAttribute('name');
    else target.name = target.id;
    if (['lender', 'subject', 'term'].includes(target.name)) clearProposedValue();
    scheduleUpdate(['text', 'textarea'].includes(target.type) ? typingDelay : 0);
  });

  bookTab.addEventListener('click', ({ target }) => {
    if (target.id !== 'add') return;
    const { subject, term, value, state } = form.elements;
    const change = `${subject.value}.${term.value}=${value.value || state.value}`;
    target.before(Object.assign(document.createElement('input'), { type: 'hidden', name: 'change', value: change }));
    clearProposedValue();
    scheduleUpdate(0);
  });

  // Enter in a field must not start a run.
  form.addEventListener('keydown', event => {
    if (event.key === 'Enter' && event.target.matches('input:not([type=file]), select')) event.preventDefault();
  });
  form.addEventListener('submit', cancel);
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

  moveSliders();

  // An error of the server's page, such as a rejected run, stays until the next edit.
  if (!error.textContent) scheduleUpdate(0);
})();
