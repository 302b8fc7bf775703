// Draws thousands of designs on one canvas of our own: ECharts draws the axes below it, and would take too long for
// so many points.
'use strict';
const designChart = (() => {
  // Colours, font and size are kept: to ask for them after a change of the page would lay all of it out at once.
  let look, wide, high;
  const color = name => look.colors[name];
  const learn = () => {
    const style = getComputedStyle(document.documentElement);
    const names = ['accent', 'bad', 'choice', 'faint', 'grid', 'ink', 'line', 'lit', 'muted', 'panel'];
    look = {
      colors: Object.fromEntries(names.map(name => [name, style.getPropertyValue('--' + name).trim()])),
      font: getComputedStyle(document.body).fontFamily,
    };
    [wide, high] = [plot.clientWidth, plot.clientHeight];
  };
  const reach = 14; // pixels around a point in which the pointer finds it
  const logRatio = 100;
  let plot, echart, canvas, tip, drawn, asked, axes;

  const make = (tag, text, className) => {
    const element = document.createElement(tag);
    if (text !== undefined) element.textContent = text;
    if (className) element.className = className;
    return element;
  };

  // --- axes ---

  const extent = (column, shown) => {
    let [low, high] = [Infinity, -Infinity];
    for (const i of shown) {
      const value = column.values[i];
      if (value === null) continue;
      if (value < low) low = value;
      if (value > high) high = value;
    }
    if (low > high) return [0, 1];
    // A limit is shown where it is near enough not to squeeze the points.
    for (const limit of column.limits || []) {
      if (limit < low && limit > low - (high - low)) low = limit;
      if (limit > high && limit < high + (high - low)) high = limit;
    }
    return [low, high];
  };

  const isLogarithmic = (column, ends) => !column.labels && ends[0] > 0 && ends[1] > logRatio * ends[0];

  const axis = (column, ends, room) => {
    const isLog = isLogarithmic(column, ends);
    const better = { low: ' \u2193 better', high: ' \u2191 better' }[column.better] || '';
    return {
      type: column.labels ? 'category' : isLog ? 'log' : 'value',
      data: column.labels || undefined,
      scale: true,
      min: isLog ? 10 ** Math.floor(Math.log10(ends[0])) : undefined,
      name: column.name + (column.unit ? ` (${column.unit})` : '') + (isLog ? ', log scale' : '') + better,
      nameLocation: 'middle',
      nameTextStyle: { color: color('muted'), fontSize: 12 },
      nameTruncate: { maxWidth: room, ellipsis: '\u2026' },
      axisLine: { show: Boolean(column.labels), lineStyle: { color: color('line') } },
      axisTick: { show: false },
      axisLabel: { color: color('muted'), hideOverlap: true, width: 132, overflow: 'truncate' },
      splitLine: { show: !column.labels, lineStyle: { color: color('grid') } },
      splitNumber: 5,
    };
  };

  const limits = (column, key) => (column.limits || []).map(limit => ({ [key]: limit }));

  const drawAxes = ({ x, y, across, up }) => {
    const now = JSON.stringify([x.id, y.id, across, up, wide, high, look.colors.panel]);
    if (now === axes) return;
    axes = now;
    echart.setOption({
      animation: false,
      textStyle: { fontFamily: look.font, fontSize: 12 },
      grid: { left: 8, right: 20, top: 16, bottom: 12, containLabel: false, outerBoundsMode: 'same',
        outerBoundsContain: 'all' },
      xAxis: { ...axis(x, across, wide - 90), nameGap: 28 },
      yAxis: axis(y, up, high - 70),
      series: [{
        type: 'scatter', silent: true, symbolSize: 0,
        data: [[across[0], up[0]], [across[1], up[1]]], // the ends, from which round numbers for the axes follow
        markLine: {
          silent: true, symbol: 'none', animation: false,
          lineStyle: { color: color('bad'), type: 'dashed', width: 1.5 },
          label: { formatter: 'limit', position: 'insideEndTop', color: color('bad'), fontSize: 12 },
          data: [...limits(x, 'xAxis'), ...limits(y, 'yAxis')],
        },
      }],
    }, true);
  };

  // --- points ---

  // Two pixels tell where all values lie, so that ECharts is not asked for each.
  const scaleOf = (finder, column, ends) => {
    const [low, high] = column.labels ? [0, Math.max(1, column.labels.length - 1)]
      : ends[0] < ends[1] ? ends : [ends[0], ends[0] + Math.max(1, Math.abs(ends[0]))];
    const isLog = isLogarithmic(column, ends);
    const of = value => isLog ? Math.log10(value) : value;
    const start = echart.convertToPixel({ [finder]: 0 }, low);
    const step = (echart.convertToPixel({ [finder]: 0 }, high) - start) / (of(high) - of(low));
    return { at: value => start + (of(value) - of(low)) * step, step: Math.abs(step) };
  };

  // Where both axes have few levels, designs would hide each other: they are spread around their place, always alike.
  const spread = (i, salt) => ((Math.imul(i + 1, salt) >>> 0) / 2 ** 32 - 0.5) * 0.62;

  const place = view => {
    const { x, y, size, shown } = view;
    const [across, up] = [scaleOf('xAxisIndex', x, view.across), scaleOf('yAxisIndex', y, view.up)];
    const isCrowded = x.labels && y.labels && shown.length > x.labels.length * y.labels.length;
    const [least, most] = size ? extent({ values: size.values }, shown) : [0, 0];
    const base = shown.length > 3000 ? 2.6 : shown.length > 500 ? 3.6 : 5.5;
    view.left = new Float32Array(x.values.length).fill(NaN);
    view.top = new Float32Array(x.values.length).fill(NaN);
    view.radius = new Float32Array(x.values.length);
    for (const i of shown) {
      if (x.values[i] === null || y.values[i] === null) continue;
      view.left[i] = across.at(x.values[i]) + (isCrowded ? spread(i, 2654435761) * across.step : 0);
      view.top[i] = up.at(y.values[i]) + (isCrowded ? spread(i, 2246822519) * up.step : 0);
      view.radius[i] = !size ? base : size.values[i] === null ? 1
        : base * (0.45 + 1.75 * Math.sqrt((size.values[i] - least) / (most - least || 1)));
    }
  };

  const dot = (pen, left, top, radius) => {
    pen.beginPath();
    pen.arc(left, top, radius, 0, 2 * Math.PI);
  };

  const diamond = (pen, left, top, radius) => {
    pen.beginPath();
    pen.moveTo(left, top - radius);
    pen.lineTo(left + radius, top);
    pen.lineTo(left, top + radius);
    pen.lineTo(left - radius, top);
    pen.closePath();
  };

  const drawMark = (pen, view, { i, kind, name }) => {
    const [left, top, radius] = [view.left[i], view.top[i], view.radius[i]];
    if (Number.isNaN(left)) return;
    pen.lineWidth = kind === 'open' ? 3 : 1.5;
    if (kind === 'choice') {
      diamond(pen, left, top, 10);
      pen.fillStyle = color('choice');
      pen.strokeStyle = color('panel');
      pen.fill();
    } else {
      dot(pen, left, top, radius + (kind === 'open' ? 7 : 4));
      pen.strokeStyle = color(kind === 'open' ? 'lit' : 'ink');
    }
    pen.stroke();
    if (!name) return;
    const half = pen.measureText(name).width / 2;
    const middle = Math.min(Math.max(left, half + 4), wide - half - 4);
    const line = top - radius - 12 < 14 ? top + radius + 20 : top - radius - 12;
    pen.lineWidth = 4;
    pen.strokeStyle = color('panel');
    pen.strokeText(name, middle, line);
    pen.fillStyle = color('ink');
    pen.fillText(name, middle, line);
  };

  const drawPoints = view => {
    const ratio = devicePixelRatio || 1;
    canvas.width = wide * ratio;
    canvas.height = high * ratio;
    const pen = canvas.getContext('2d');
    pen.scale(ratio, ratio);
    pen.font = `600 12px ${look.font}`;
    pen.textAlign = 'center';
    for (const passes of [0, 1]) {
      pen.fillStyle = color(passes ? 'accent' : 'faint');
      pen.globalAlpha = passes ? 0.75 : 0.45;
      for (const i of view.shown) {
        if (view.passing[i] !== passes || Number.isNaN(view.left[i])) continue;
        dot(pen, view.left[i], view.top[i], view.radius[i]);
        pen.fill();
      }
    }
    pen.globalAlpha = 1;
    for (const mark of view.marks) drawMark(pen, view, mark);
  };

  const nearest = event => {
    if (!drawn) return -1;
    const box = plot.getBoundingClientRect();
    const [left, top] = [event.clientX - box.left, event.clientY - box.top];
    let [found, least] = [-1, reach * reach];
    for (const i of drawn.shown) {
      const distance = (drawn.left[i] - left) ** 2 + (drawn.top[i] - top) ** 2;
      if (distance < least) [found, least] = [i, distance];
    }
    return found;
  };

  const point = event => {
    const i = nearest(event);
    plot.style.cursor = i < 0 ? '' : 'pointer';
    tip.hidden = i < 0;
    if (i < 0) return;
    tip.replaceChildren(asked.describe(i));
    const left = drawn.left[i] + 14;
    tip.style.left = `${Math.max(0, Math.min(left, plot.clientWidth - tip.offsetWidth))}px`;
    const below = drawn.top[i] + 14;
    tip.style.top = `${below + tip.offsetHeight < plot.clientHeight ? below
      : Math.max(0, drawn.top[i] - 14 - tip.offsetHeight)}px`;
  };

  const draw = view => {
    drawn = view;
    tip.hidden = true;
    [view.across, view.up] = [extent(view.x, view.shown), extent(view.y, view.shown)];
    drawAxes(view);
    place(view);
    drawPoints(view);
  };

  return {
    make,
    // describe(i) gives what a pointer sees of a design, pick(i) opens it.
    start: (element, answers) => {
      [plot, asked] = [element, answers];
      const ground = make('div', undefined, 'axes');
      canvas = make('canvas');
      tip = make('div', undefined, 'tip');
      tip.hidden = true;
      plot.append(ground, canvas, tip);
      echart = echarts.init(ground);
      plot.addEventListener('pointermove', point);
      plot.addEventListener('pointerleave', () => { tip.hidden = true; });
      plot.addEventListener('click', event => { const i = nearest(event); if (i >= 0) asked.pick(i); });
      learn();
      const redraw = () => { learn(); echart.resize(); if (drawn) draw(drawn); };
      new ResizeObserver(() => { if (plot.clientWidth !== wide) redraw(); }).observe(plot);
      matchMedia('(prefers-color-scheme: dark)').addEventListener('change', redraw);
    },
    draw,
    // Only what stands out has changed: the axes stay.
    mark: marks => { drawn.marks = marks; drawPoints(drawn); },
    placeOf: i => [drawn.left[i], drawn.top[i]],
  };
})();
