// The system map. It draws the edges between instances and replays a path. Text is inserted only through textContent.
(() => {
  'use strict';
  const data = JSON.parse(document.getElementById('map-data').textContent);
  const [map, edges] = [document.querySelector('.system'), document.getElementById('edges')];
  const [slider, clock, eventText, play] = ['time', 'clock', 'event', 'play'].map(id => document.getElementById(id));
  const instances = [...map.querySelectorAll('.instance')].sort((a, b) => a.dataset.instance - b.dataset.instance);
  const reducedMotion = matchMedia('(prefers-reduced-motion: reduce)');
  const pathSeconds = 25; // duration of the replay of a whole path
  const formatMoney = value => value.toLocaleString('en-US', { maximumSignificantDigits: 3 })
    + (data.unit.includes(' ') ? '' : ' ') + data.unit; // 1.2M USD, 500 USD
  instances.forEach((instance, i) => {
    instance.style.setProperty('--share', data.instances[i].share);
    instance.classList.toggle('loses', data.instances[i].lost !== null);
  });

  // --- Lines ---

  const appendSvg = (tag, attributes, parent) => {
    const element = document.createElementNS('http://www.w3.org/2000/svg', tag);
    for (const [name, value] of Object.entries(attributes)) element.setAttribute(name, value);
    parent.append(element);
    return element;
  };
  let lines = [];

  // Returns a curve from the bottom of the upper instance to the top of the lower one. It passes below instances in the
  // same row, and around instances in between. Each edge has its own offset, so that it can be pointed at.
  const routeEdge = (from, to, number) => {
    const frame = map.getBoundingClientRect();
    const [a, b] = [from, to].map(instance => instance.getBoundingClientRect()).sort((p, q) => p.top - q.top || p.left - q.left);
    const offset = (number % 7 - 3) * 8;
    const [x1, x2] = [a, b].map(box => box.left - frame.left + box.width / 2 + offset);
    const y1 = a.bottom - frame.top;
    if (b.top < a.bottom) {
      const y2 = b.bottom - frame.top;
      const low = Math.max(y1, y2) + 22;
      return `M${x1} ${y1}C${x1} ${low} ${x2} ${low} ${x2} ${y2}`;
    }
    const y2 = b.top - frame.top;
    if (y2 - y1 > a.height && Math.abs(x1 - x2) < a.width / 2) {
      const detour = (number % 2 ? 1 : -1) * a.width * 0.85;
      return `M${x1} ${y1}C${x1 + detour} ${y1 + 40} ${x2 + detour} ${y2 - 40} ${x2} ${y2}`;
    }
    const bend = Math.min(90, (y2 - y1) / 2 + 8);
    return `M${x1} ${y1}C${x1} ${y1 + bend} ${x2} ${y2 - bend} ${x2} ${y2}`;
  };

  const drawLines = () => {
    edges.replaceChildren();
    const svg = appendSvg('svg', { 'aria-hidden': 'true' }, edges);
    lines = data.edges.map((edge, number) => {
      const group = appendSvg('g', {}, svg);
      const d = routeEdge(instances[edge.from], instances[edge.to], number);
      appendSvg('path', { d }, group);
      const hitArea = appendSvg('path', { d, class: 'hit-area' }, group);
      hitArea.addEventListener('pointerenter', event => showTooltip(edge.text, event.clientX, event.clientY));
      hitArea.addEventListener('pointerleave', hideTooltip);
      return group;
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

  const highlight = chosen => {
    map.classList.toggle('chosen', chosen !== null);
    const near = new Set(chosen === null ? [] : [chosen]);
    data.edges.forEach((edge, i) => {
      const isNear = edge.from === chosen || edge.to === chosen;
      lines[i].classList.toggle('near', isNear);
      if (isNear) near.add(edge.from).add(edge.to);
    });
    instances.forEach((instance, i) => instance.classList.toggle('near', near.has(i)));
    if (chosen === null) { hideTooltip(); return; }
    // The tooltip goes beside the instance if it fits, because the connected instances are above and below.
    const [box, frame] = [instances[chosen].getBoundingClientRect(), map.getBoundingClientRect()];
    const text = document.getElementById(`about-${chosen}`).textContent;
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

  const show = () => {
    const at = Number(slider.value);
    const [now, before] = [data.seconds[at], at > 0 ? data.seconds[at - 1] : 0];
    clock.textContent = data.clocks[at];
    const past = data.events.filter(event => event.at <= now);
    eventText.textContent = past.length > 0 ? past[past.length - 1].text : 'Nothing has happened yet.';
    slider.setAttribute('aria-valuetext', `${data.clocks[at]}. ${eventText.textContent}`);
    instances.forEach((instance, i) => {
      const { lost, states } = data.instances[i];
      const active = states.filter(state => state.spans.some(([from, until]) => from < now && until > before))
        .sort((a, b) => b.closed - a.closed);
      const increase = lost ? lost[at] - (at > 0 ? lost[at - 1] : 0) : 0;
      const isLosing = increase > 0 && increase >= data.minIncrease;
      const isClosed = active.some(state => state.closed);
      instance.classList.toggle('closed', isClosed);
      instance.classList.toggle('strained', !isClosed && active.length > 0);
      instance.classList.toggle('losing', isLosing);
      instance.querySelector('.state').textContent = [...new Set(active.map(state => state.label))].join(', ');
      instance.querySelector('.lost').textContent = lost && lost[at] > 0
        ? `${isLosing ? 'losing' : 'lost'} ${formatMoney(lost[at])}` : '';
    });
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
      slider.value = next < 0 ? last : next;
      show();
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

  if (data.seconds.length > 0) {
    const requested = Number(new URL(location.href).searchParams.get('at') || Infinity);
    const at = data.seconds.findIndex(second => second >= requested);
    if (at >= 0) slider.value = at;
    show();
  }
  updateButton();
  new ResizeObserver(drawLines).observe(map);
  drawLines();
})();
