// The map of a system: lines between its parts, and what happens to them over a path. Text reaches the page through
// textContent only.
(() => {
  'use strict';
  const data = JSON.parse(document.getElementById('map-data').textContent);
  const [map, edges] = [document.querySelector('.system'), document.getElementById('edges')];
  const [slider, clock, told, play] = ['time', 'clock', 'event', 'play'].map(id => document.getElementById(id));
  const parts = [...map.querySelectorAll('.part')].sort((a, b) => a.dataset.part - b.dataset.part);
  const calm = matchMedia('(prefers-reduced-motion: reduce)');
  const pathSeconds = 25; // how long a whole path plays
  const money = value => value.toLocaleString('en-US', { maximumSignificantDigits: 3 })
    + (data.unit.includes(' ') ? '' : ' ') + data.unit; // 1.2M USD, 500 USD
  parts.forEach((part, i) => {
    part.style.setProperty('--share', data.parts[i].share);
    part.classList.toggle('loses', data.parts[i].lost !== null);
  });

  // --- lines ---

  const shape = (tag, attributes, parent) => {
    const made = document.createElementNS('http://www.w3.org/2000/svg', tag);
    for (const [name, value] of Object.entries(attributes)) made.setAttribute(name, value);
    parent.append(made);
    return made;
  };
  let lines = [];

  // From the lower side of the upper part to the upper side of the lower one; below both where they stand in a row, and
  // round what stands between them. Each line has a place of its own at a part, so that it can be pointed at.
  const way = (from, to, number) => {
    const frame = map.getBoundingClientRect();
    const [a, b] = [from, to].map(part => part.getBoundingClientRect()).sort((p, q) => p.top - q.top || p.left - q.left);
    const aside = (number % 7 - 3) * 8;
    const [x1, x2] = [a, b].map(box => box.left - frame.left + box.width / 2 + aside);
    const y1 = a.bottom - frame.top;
    if (b.top < a.bottom) {
      const y2 = b.bottom - frame.top;
      const low = Math.max(y1, y2) + 22;
      return `M${x1} ${y1}C${x1} ${low} ${x2} ${low} ${x2} ${y2}`;
    }
    const y2 = b.top - frame.top;
    if (y2 - y1 > a.height && Math.abs(x1 - x2) < a.width / 2) {
      const round = (number % 2 ? 1 : -1) * a.width * 0.85;
      return `M${x1} ${y1}C${x1 + round} ${y1 + 40} ${x2 + round} ${y2 - 40} ${x2} ${y2}`;
    }
    const bend = Math.min(90, (y2 - y1) / 2 + 8);
    return `M${x1} ${y1}C${x1} ${y1 + bend} ${x2} ${y2 - bend} ${x2} ${y2}`;
  };

  const drawLines = () => {
    edges.replaceChildren();
    const picture = shape('svg', { 'aria-hidden': 'true' }, edges);
    lines = data.wires.map((wire, number) => {
      const group = shape('g', {}, picture);
      const d = way(parts[wire.from], parts[wire.to], number);
      shape('path', { d }, group);
      const grip = shape('path', { d, class: 'grip' }, group);
      grip.addEventListener('pointerenter', event => tell(wire.text, event.clientX, event.clientY));
      grip.addEventListener('pointerleave', hide);
      return group;
    });
  };

  // --- what a part or a line is ---

  const tip = document.createElement('div');
  tip.id = 'tip';
  tip.className = 'tip';
  tip.hidden = true;
  map.append(tip);
  const tell = (text, x, y) => {
    tip.textContent = text;
    tip.hidden = false;
    const frame = map.getBoundingClientRect();
    tip.style.left = `${Math.max(0, Math.min(x - frame.left, frame.width - tip.offsetWidth))}px`;
    tip.style.top = `${y - frame.top + 12}px`;
  };
  const hide = () => { tip.hidden = true; };

  const choose = chosen => {
    map.classList.toggle('chosen', chosen !== null);
    const near = new Set(chosen === null ? [] : [chosen]);
    data.wires.forEach((wire, i) => {
      const isNear = wire.from === chosen || wire.to === chosen;
      lines[i].classList.toggle('near', isNear);
      if (isNear) near.add(wire.from).add(wire.to);
    });
    parts.forEach((part, i) => part.classList.toggle('near', near.has(i)));
    if (chosen === null) { hide(); return; }
    // Beside the part where there is room: those it is joined with are above and below.
    const [box, frame] = [parts[chosen].getBoundingClientRect(), map.getBoundingClientRect()];
    const text = document.getElementById(`about-${chosen}`).textContent;
    tell(text, box.left, box.bottom);
    const wide = tip.offsetWidth + 10;
    if (box.right + wide <= frame.right) tell(text, box.right + 10, box.top - 12);
    else if (box.left - wide >= frame.left) tell(text, box.left - wide, box.top - 12);
  };
  parts.forEach((part, i) => {
    for (const type of ['pointerenter', 'focus', 'click']) part.addEventListener(type, () => choose(i));
    for (const type of ['pointerleave', 'blur']) part.addEventListener(type, () => choose(null));
  });
  addEventListener('keydown', event => { if (event.key === 'Escape') choose(null); });

  // --- time ---

  const show = () => {
    const at = Number(slider.value);
    const [now, before] = [data.seconds[at], at > 0 ? data.seconds[at - 1] : 0];
    clock.textContent = data.clocks[at];
    const past = data.events.filter(event => event.at <= now);
    told.textContent = past.length > 0 ? past[past.length - 1].text : 'Nothing has happened yet.';
    slider.setAttribute('aria-valuetext', `${data.clocks[at]}. ${told.textContent}`);
    parts.forEach((part, i) => {
      const { lost, states } = data.parts[i];
      const active = states.filter(state => state.spans.some(([from, until]) => from < now && until > before))
        .sort((a, b) => b.closed - a.closed);
      const grown = lost ? lost[at] - (at > 0 ? lost[at - 1] : 0) : 0;
      const isLosing = grown > 0 && grown >= data.seen;
      const isClosed = active.some(state => state.closed);
      part.classList.toggle('closed', isClosed);
      part.classList.toggle('strained', !isClosed && active.length > 0);
      part.classList.toggle('losing', isLosing);
      part.querySelector('.state').textContent = [...new Set(active.map(state => state.words))].join(', ');
      part.querySelector('.lost').textContent = lost && lost[at] > 0
        ? `${isLosing ? 'losing' : 'lost'} ${money(lost[at])}` : '';
    });
  };

  const keep = () => {
    const address = new URL(location.href);
    address.searchParams.set('at', data.seconds[slider.value]);
    history.replaceState(null, '', address);
  };

  let playing = 0;
  const name = () => { play.textContent = playing ? 'Pause' : calm.matches ? 'Next event' : 'Play'; };
  const pause = () => {
    cancelAnimationFrame(playing);
    playing = 0;
    name();
    keep();
  };
  const run = () => {
    const last = data.seconds.length - 1;
    const whole = data.seconds[last];
    const start = Number(slider.value) === last ? 0 : data.seconds[slider.value];
    const begun = performance.now();
    const step = time => {
      const now = start + Math.max(0, time - begun) / 1000 / pathSeconds * whole;
      const next = data.seconds.findIndex(second => second >= now);
      slider.value = next < 0 ? last : next;
      show();
      if (next < 0 || next === last) pause();
      else playing = requestAnimationFrame(step);
    };
    playing = requestAnimationFrame(step);
    name();
  };
  const jump = () => {
    const now = data.seconds[slider.value];
    const next = data.events.find(event => event.at > now) || data.events[0];
    if (next) slider.value = Math.max(0, data.seconds.findIndex(second => second >= next.at));
    show();
    keep();
  };
  play.addEventListener('click', () => { if (playing) pause(); else if (calm.matches) jump(); else run(); });
  slider.addEventListener('input', () => { if (playing) pause(); show(); });
  slider.addEventListener('change', keep);
  calm.addEventListener('change', () => { if (playing) pause(); else name(); });

  // --- start ---

  if (data.seconds.length > 0) {
    const asked = Number(new URL(location.href).searchParams.get('at') || Infinity);
    const at = data.seconds.findIndex(second => second >= asked);
    if (at >= 0) slider.value = at;
    show();
  }
  name();
  new ResizeObserver(drawLines).observe(map);
  drawLines();
})();
