// The system map. It draws losses and edges, and replays a path. Text is inserted only through textContent.
(() => {
  'use strict';
  const data = JSON.parse(document.getElementById('map-data').textContent);
  const [map, edges] = [document.querySelector('.system'), document.getElementById('edges')];
  const [slider, clock, eventText, play] = ['time', 'clock', 'event', 'play'].map(id => document.getElementById(id));
  const instances = [...map.querySelectorAll('.instance')].sort((a, b) => a.dataset.instance - b.dataset.instance);
  const reducedMotion = matchMedia('(prefers-reduced-motion: reduce)');
  const pathSeconds = 25; // duration of the replay of a whole path
  const isDense = map.classList.contains('dense');
  const compact = new Intl.NumberFormat('en-US', { notation: 'compact', maximumSignificantDigits: 3 });
  const formatMoney = value => `${value < 0 ? '-' : ''}$${compact.format(Math.abs(value)).replace('K', 'k')}`;
  const colours = ['--bad', '--accent', '--unsure', '--lit', '--muted'];
  const setColour = (element, loss) =>
    element.style.setProperty('--loss', `var(${colours[data.types.indexOf(loss.type) % colours.length]})`);
  const findLargestByType = losses => new Map(data.types.map(type =>
    [type, Math.max(...losses.filter(loss => loss.type === type).map(loss => Math.max(...loss.values)))]));
  const largestOfInstance = findLargestByType(data.instances.flatMap(instance => instance.losses));
  const findLosses = i => data.instances[i].losses.filter(loss => loss.values[slider.value] > 0);
  const appendSvg = (tag, attributes, parent) => {
    const element = document.createElementNS('http://www.w3.org/2000/svg', tag);
    for (const [name, value] of Object.entries(attributes)) element.setAttribute(name, value);
    parent.append(element);
    return element;
  };

  // --- Losses by chain ---

  // Draws the period in which the losses grow, which can be minutes of a week. Returns a function that shows a sample.
  const drawSpread = () => {
    const findEnd = ({ values }) => values.findIndex(value => value >= 0.99 * values.at(-1));
    const first = data.seconds[data.spread[0].onset - 1] ?? 0;
    const last = data.seconds[Math.max(...data.spread.map(findEnd))];
    const margin = (last - first) / 8;
    const start = data.seconds.findLast(second => second <= first - margin) ?? 0;
    const end = data.seconds.find(second => second >= last + margin) ?? data.seconds.at(-1);
    const xs = data.seconds.map(second => 100 * (second - start) / (end - start));
    let labelled = -Infinity;
    xs.forEach((x, at) => {
      if (data.seconds[at] !== end && (x < 0 || x > 85 || x < labelled + 18)) return;
      const label = document.getElementById('axis').appendChild(document.createElement('span'));
      label.textContent = data.clocks[at];
      label.style.left = `${x}%`;
      label.style.translate = '-50%';
      labelled = x;
    });
    const largest = findLargestByType(data.spread);
    const rows = [...document.querySelectorAll('.chain-loss')].map((row, i) => {
      const [loss, svg] = [data.spread[i], row.querySelector('svg')];
      const points = loss.values.map((value, at) => `${xs[at]},${100 - 95 * value / largest.get(loss.type)}`).join(' ');
      setColour(row, loss);
      appendSvg('polygon', { points: `${xs[0]},100 ${points} ${xs.at(-1)},100` }, svg);
      appendSvg('polyline', { points }, svg);
      return { loss, amount: row.querySelector('.amount'), future: appendSvg('rect', { width: 100, height: 100 }, svg) };
    });
    return at => rows.forEach(({ loss, amount, future }) => {
      amount.textContent = formatMoney(loss.values[at]);
      future.setAttribute('x', Math.max(0, xs[at]));
    });
  };
  const showSpread = data.spread.length > 0 ? drawSpread() : null;

  // --- Lines ---

  let chosen = null;
  const isNear = edge => edge.from === chosen || edge.to === chosen;

  // Returns a curve from the bottom of the upper instance to the top of the lower one. It passes below instances in the
  // same row, and around instances in between. Each edge has its own offset, so that it can be pointed at.
  const routeEdge = (from, to, number) => {
    const frame = map.getBoundingClientRect();
    const [a, b] = [from, to].map(instance => instance.getBoundingClientRect()).sort((p, q) => p.top - q.top || p.left - q.left);
    const offset = (number % 7 - 3) / 18;
    const [x1, x2] = [a, b].map(box => box.left - frame.left + box.width * (0.5 + offset));
    const y1 = a.bottom - frame.top;
    if (b.top < a.bottom) {
      const y2 = b.bottom - frame.top;
      const low = Math.max(y1, y2) + 22;
      return `M${x1} ${y1}C${x1} ${low} ${x2} ${low} ${x2} ${y2}`;
    }
    const y2 = b.top - frame.top;
    const chainsTop = map.querySelector('.chains')?.getBoundingClientRect().top - frame.top;
    if (isDense && y1 < chainsTop && y2 > chainsTop) {
      // The line turns above the chains, so that it crosses neither their names nor their neighbours.
      const [start, end] = [a.left + a.width / 2 - frame.left, b.left + 0.75 * b.width - frame.left];
      return `M${start} ${y1}V${chainsTop - 50}C${start} ${chainsTop - 5} ${end} ${chainsTop - 40} ${end} ${chainsTop}V${y2}`;
    }
    if (!isDense && y2 - y1 > a.height && Math.abs(x1 - x2) < b.width / 2) {
      const detour = (number % 2 ? 1 : -1) * b.width * 0.85;
      return `M${x1} ${y1}C${x1 + detour} ${y1 + 40} ${x2 + detour} ${y2 - 40} ${x2} ${y2}`;
    }
    const bend = Math.min(90, (y2 - y1) / 2 + 8);
    return `M${x1} ${y1}C${x1} ${y1 + bend} ${x2} ${y2 - bend} ${x2} ${y2}`;
  };

  // A dense map has only the lines of the chosen instance, and those from attacks to targets that have lost.
  const drawLines = () => {
    const findHarm = edge => (data.instances[edge.to].hasAttacked ? findLosses(edge.from)[0] : undefined);
    // All lines are measured before any is added, so that the browser lays the page out once.
    const lines = [...data.edges.entries()].filter(([, edge]) => !isDense || isNear(edge) || findHarm(edge))
      .map(([number, edge]) => [edge, routeEdge(instances[edge.from], instances[edge.to], number)]);
    edges.replaceChildren();
    const svg = appendSvg('svg', { 'aria-hidden': 'true' }, edges);
    lines.forEach(([edge, d]) => {
      const [group, harm] = [appendSvg('g', {}, svg), findHarm(edge)];
      group.classList.toggle('near', isNear(edge));
      group.classList.toggle('harm', Boolean(harm));
      if (harm) setColour(group, harm);
      appendSvg('path', { d }, group);
      const hitArea = appendSvg('path', { d, class: 'hit-area' }, group);
      hitArea.addEventListener('pointerenter', event => showTooltip(edge.text, event.clientX, event.clientY));
      hitArea.addEventListener('pointerleave', hideTooltip);
    });
  };

  // --- Tooltips ---

  const tip = document.createElement('div');
  tip.id = 'tip';
  tip.className = 'tip';
  tip.hidden = true;
  map.append(tip);
  const showTooltip = (text, x, y) => {
    tip.textContent = text;
    tip.hidden = false;
    const frame = map.getBoundingClientRect();
    tip.style.left = `${Math.max(0, Math.min(x - frame.left, frame.width - tip.offsetWidth))}px`;
    tip.style.top = `${y - frame.top + 12}px`;
  };
  const hideTooltip = () => { tip.hidden = true; };

  const highlight = index => {
    chosen = index;
    drawLines();
    map.classList.toggle('chosen', chosen !== null);
    const near = new Set([chosen, ...data.edges.filter(isNear).flatMap(edge => [edge.from, edge.to])]);
    instances.forEach((instance, i) => instance.classList.toggle('near', near.has(i)));
    if (chosen === null) { hideTooltip(); return; }
    // The tooltip goes beside the instance if it fits, because the connected instances are above and below.
    const [box, frame] = [instances[chosen].getBoundingClientRect(), map.getBoundingClientRect()];
    const state = instances[chosen].querySelector('.state').textContent;
    const text = document.getElementById(`about-${chosen}`).textContent + (state ? ` Now: ${state}.` : '');
    showTooltip(text, box.left, box.bottom);
    const width = tip.offsetWidth + 10;
    if (box.right + width <= frame.right) showTooltip(text, box.right + 10, box.top - 12);
    else if (box.left - width >= frame.left) showTooltip(text, box.left - width, box.top - 12);
  };
  instances.forEach((instance, i) => {
    for (const type of ['pointerenter', 'focus', 'click']) instance.addEventListener(type, () => highlight(i));
    for (const type of ['pointerleave', 'blur']) instance.addEventListener(type, () => highlight(null));
  });
  addEventListener('keydown', event => { if (event.key === 'Escape') highlight(null); });

  // --- Time ---

  const beforeEvents = data.events.length > 0 ? `Next: ${data.events[0].text}` : 'This path has no events.';
  const show = () => {
    const at = Number(slider.value);
    const [now, before] = [data.seconds[at], at > 0 ? data.seconds[at - 1] : 0];
    clock.textContent = data.clocks[at];
    const past = data.events.filter(event => event.at <= now);
    eventText.textContent = past.at(-1)?.text ?? beforeEvents;
    slider.setAttribute('aria-valuetext', `${data.clocks[at]}. ${eventText.textContent}`);
    instances.forEach((instance, i) => {
      const { losses, prices, states } = data.instances[i];
      const active = states.filter(state => state.spans.some(([from, until]) => from < now && until > before))
        .sort((a, b) => b.closed - a.closed);
      const isClosed = active.some(state => state.closed);
      instance.classList.toggle('closed', isClosed);
      instance.classList.toggle('strained', !isClosed && active.length > 0);
      instance.querySelector('.state').textContent = [...new Set(active.map(state => state.label))].join(', ');
      const lost = findLosses(i);
      const shares = lost.map(loss => 0.2 + 0.8 * loss.values[at] / largestOfInstance.get(loss.type));
      instance.classList.toggle('lost', lost.length > 0);
      instance.style.setProperty('--share', shares[0] ?? 0);
      if (lost.length > 0) setColour(instance, lost[0]);
      const amounts = lost.map(loss => (isDense && losses.length === 1 ? '' : `${loss.type} `) + formatMoney(loss.values[at]));
      instance.querySelector('.amount').textContent = prices ? `price $${prices[at]}` : amounts.join('\n');
    });
    showSpread?.(at);
    drawLines();
  };

  const saveTime = () => {
    const url = new URL(location.href);
    url.searchParams.set('at', data.seconds[slider.value]);
    history.replaceState(null, '', url);
  };

  let playing = 0;
  const updateButton = () => {
    const idleLabel = reducedMotion.matches ? 'Next event' : 'Play';
    play.textContent = playing ? 'Pause' : idleLabel;
  };
  const pause = () => {
    cancelAnimationFrame(playing);
    playing = 0;
    updateButton();
    saveTime();
  };
  const run = () => {
    const last = data.seconds.length - 1;
    const horizon = data.seconds[last];
    const start = Number(slider.value) === last ? 0 : data.seconds[slider.value];
    const startedAt = performance.now();
    const step = time => {
      const now = start + Math.max(0, time - startedAt) / 1000 / pathSeconds * horizon;
      const next = data.seconds.findIndex(second => second >= now);
      if (next !== Number(slider.value)) {
        slider.value = next < 0 ? last : next;
        show();
      }
      if (next < 0 || next === last) pause();
      else playing = requestAnimationFrame(step);
    };
    playing = requestAnimationFrame(step);
    updateButton();
  };
  const skipToNextEvent = () => {
    const now = data.seconds[slider.value];
    const next = data.events.find(event => event.at > now) || data.events[0];
    if (next) slider.value = Math.max(0, data.seconds.findIndex(second => second >= next.at));
    show();
    saveTime();
  };
  play.addEventListener('click', () => { if (playing) pause(); else if (reducedMotion.matches) skipToNextEvent(); else run(); });
  slider.addEventListener('input', () => { if (playing) pause(); show(); });
  slider.addEventListener('change', saveTime);
  reducedMotion.addEventListener('change', () => { if (playing) pause(); else updateButton(); });

  // --- Start ---

  // Losses accumulate, so the page opens at the end of the path unless the URL names a time.
  if (data.seconds.length > 0) {
    const requested = Number(new URL(location.href).searchParams.get('at') || Infinity);
    const at = data.seconds.findIndex(second => second >= requested);
    if (at >= 0) slider.value = at;
    show();
  }
  updateButton();
  new ResizeObserver(drawLines).observe(map);

  // Back can restore the page with the choices by which the user left it.
  addEventListener('pageshow', ({ persisted }) => persisted && document.querySelector('.chooser').reset());
})();
