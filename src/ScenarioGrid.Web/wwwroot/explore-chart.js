// The scatter plot of the explorer. ECharts draws only the axes, because it is too slow for thousands of points. The
// points are drawn on a canvas above the axes.
'use strict';
const scatterPlot = (() => {
  // The colours, font and size are cached, because reading them after a DOM change forces a layout.
  let theme;
  let plotWidth;
  let plotHeight;
  const color = name => theme.colors[name];
  const readTheme = () => {
    const style = getComputedStyle(document.documentElement);
    const names = ['accent', 'bad', 'choice', 'faint', 'grid', 'ink', 'line', 'lit', 'muted', 'panel'];
    theme = {
      colors: Object.fromEntries(names.map(name => [name, style.getPropertyValue('--' + name).trim()])),
      font: getComputedStyle(document.body).fontFamily,
    };
    plotWidth = plot.clientWidth;
    plotHeight = plot.clientHeight;
  };
  const hitRadius = 14; // maximum distance in pixels between the pointer and the point that it selects
  // An axis is logarithmic if its values are positive and the largest exceeds the smallest by more than this factor.
  const logRatio = 100;
  let plot, echart, canvas, tip, drawn, callbacks, axes;

  const createElement = (tag, text, className) => {
    const element = document.createElement(tag);
    if (text !== undefined) element.textContent = text;
    if (className) element.className = className;
    return element;
  };

  // --- Axes ---

  const extent = (column, shown) => {
    let [low, high] = [Infinity, -Infinity];
    for (const i of shown) {
      const value = column.values[i];
      if (value === null) continue;
      if (value < low) low = value;
      if (value > high) high = value;
    }
    if (low > high) return [0, 1];
    // The range is extended to include a limit if that at most doubles it.
    for (const limit of column.limits || []) {
      if (limit < low && limit > low - (high - low)) low = limit;
      if (limit > high && limit < high + (high - low)) high = limit;
    }
    return [low, high];
  };

  const isLogarithmic = (column, range) => !column.labels && range[0] > 0 && range[1] > logRatio * range[0];

  const axis = (column, range, maxNameWidth) => {
    const isLog = isLogarithmic(column, range);
    const numericType = isLog ? 'log' : 'value';
    const better = { low: ' \u2193 better', high: ' \u2191 better' }[column.better] || '';
    return {
      type: column.labels ? 'category' : numericType,
      data: column.labels || undefined,
      scale: true,
      min: isLog ? 10 ** Math.floor(Math.log10(range[0])) : undefined,
      name: column.name + (column.unit ? ` (${column.unit})` : '') + (isLog ? ', log scale' : '') + better,
      nameLocation: 'middle',
      nameTextStyle: { color: color('muted'), fontSize: 12 },
      nameTruncate: { maxWidth: maxNameWidth, ellipsis: '\u2026' },
      axisLine: { show: Boolean(column.labels), lineStyle: { color: color('line') } },
      axisTick: { show: false },
      axisLabel: { color: color('muted'), hideOverlap: true, width: 132, overflow: 'truncate' },
      splitLine: { show: !column.labels, lineStyle: { color: color('grid') } },
      splitNumber: 5,
    };
  };

  const limits = (column, key) => (column.limits || []).map(limit => ({ [key]: limit }));

  const drawAxes = ({ x, y, xRange, yRange }) => {
    const key = JSON.stringify([x.id, y.id, xRange, yRange, plotWidth, plotHeight, theme.colors.panel]);
    if (key === axes) return;
    axes = key;
    echart.setOption({
      animation: false,
      textStyle: { fontFamily: theme.font, fontSize: 12 },
      grid: { left: 8, right: 20, top: 16, bottom: 12, containLabel: false, outerBoundsMode: 'same',
        outerBoundsContain: 'all' },
      xAxis: { ...axis(x, xRange, plotWidth - 90), nameGap: 28 },
      yAxis: axis(y, yRange, plotHeight - 70),
      series: [{
        type: 'scatter', silent: true, symbolSize: 0,
        data: [[xRange[0], yRange[0]], [xRange[1], yRange[1]]], // ECharts derives the axis ticks from these
        markLine: {
          silent: true, symbol: 'none', animation: false,
          lineStyle: { color: color('bad'), type: 'dashed', width: 1.5 },
          label: { formatter: 'limit', position: 'insideEndTop', color: color('bad'), fontSize: 12 },
          data: [...limits(x, 'xAxis'), ...limits(y, 'yAxis')],
        },
      }],
    }, true);
  };

  // --- Points ---

  // Derives a linear map from two converted values, which avoids a call to ECharts for each point.
  const createScale = (finder, column, range) => {
    const numericRange = range[0] < range[1] ? range : [range[0], range[0] + Math.max(1, Math.abs(range[0]))];
    const [low, high] = column.labels ? [0, Math.max(1, column.labels.length - 1)] : numericRange;
    const isLog = isLogarithmic(column, range);
    const transform = value => isLog ? Math.log10(value) : value;
    const start = echart.convertToPixel({ [finder]: 0 }, low);
    const step = (echart.convertToPixel({ [finder]: 0 }, high) - start) / (transform(high) - transform(low));
    return { at: value => start + (transform(value) - transform(low)) * step, step: Math.abs(step) };
  };

  // If both axes are categorical, points would overlap, so they get a deterministic jitter.
  const jitter = (i, salt) => ((Math.imul(i + 1, salt) >>> 0) / 2 ** 32 - 0.5) * 0.62;

  const pointRadius = count => {
    if (count > 3000) return 2.6;
    return count > 500 ? 3.6 : 5.5;
  };

  const computePositions = view => {
    const { x, y, size, shown } = view;
    const [xRange, yRange] = [createScale('xAxisIndex', x, view.xRange), createScale('yAxisIndex', y, view.yRange)];
    const isCrowded = x.labels && y.labels && shown.length > x.labels.length * y.labels.length;
    const [minSize, maxSize] = size ? extent({ values: size.values }, shown) : [0, 0];
    const base = pointRadius(shown.length);
    view.left = new Float32Array(x.values.length).fill(NaN);
    view.top = new Float32Array(x.values.length).fill(NaN);
    view.radius = new Float32Array(x.values.length);
    for (const i of shown) {
      if (x.values[i] === null || y.values[i] === null) continue;
      view.left[i] = xRange.at(x.values[i]) + (isCrowded ? jitter(i, 2654435761) * xRange.step : 0);
      view.top[i] = yRange.at(y.values[i]) + (isCrowded ? jitter(i, 2246822519) * yRange.step : 0);
      if (!size) view.radius[i] = base;
      else if (size.values[i] === null) view.radius[i] = 1;
      else view.radius[i] = base * (0.45 + 1.75 * Math.sqrt((size.values[i] - minSize) / (maxSize - minSize || 1)));
    }
  };

  const dot = (context, left, top, radius) => {
    context.beginPath();
    context.arc(left, top, radius, 0, 2 * Math.PI);
  };

  const diamond = (context, left, top, radius) => {
    context.beginPath();
    context.moveTo(left, top - radius);
    context.lineTo(left + radius, top);
    context.lineTo(left, top + radius);
    context.lineTo(left - radius, top);
    context.closePath();
  };

  // Highlights a point. The kind is 'choice' for the best configuration, 'open' for the one whose details are shown,
  // and 'named' for the current configuration or a preset.
  const drawMark = (context, view, { i, kind, name }) => {
    const [left, top, radius] = [view.left[i], view.top[i], view.radius[i]];
    if (Number.isNaN(left)) return;
    context.lineWidth = kind === 'open' ? 3 : 1.5;
    if (kind === 'choice') {
      diamond(context, left, top, 10);
      context.fillStyle = color('choice');
      context.strokeStyle = color('panel');
      context.fill();
    } else {
      dot(context, left, top, radius + (kind === 'open' ? 7 : 4));
      context.strokeStyle = color(kind === 'open' ? 'lit' : 'ink');
    }
    context.stroke();
    if (!name) return;
    const half = context.measureText(name).width / 2;
    const middle = Math.min(Math.max(left, half + 4), plotWidth - half - 4);
    const line = top - radius - 12 < 14 ? top + radius + 20 : top - radius - 12;
    context.lineWidth = 4;
    context.strokeStyle = color('panel');
    context.strokeText(name, middle, line);
    context.fillStyle = color('ink');
    context.fillText(name, middle, line);
  };

  const drawPoints = view => {
    const ratio = devicePixelRatio || 1;
    canvas.width = plotWidth * ratio;
    canvas.height = plotHeight * ratio;
    const context = canvas.getContext('2d');
    context.scale(ratio, ratio);
    context.font = `600 12px ${theme.font}`;
    context.textAlign = 'center';
    for (const passes of [0, 1]) {
      context.fillStyle = color(passes ? 'accent' : 'faint');
      context.globalAlpha = passes ? 0.75 : 0.45;
      for (const i of view.shown) {
        if (view.passing[i] !== passes || Number.isNaN(view.left[i])) continue;
        dot(context, view.left[i], view.top[i], view.radius[i]);
        context.fill();
      }
    }
    context.globalAlpha = 1;
    for (const mark of view.marks) drawMark(context, view, mark);
  };

  const nearest = event => {
    if (!drawn) return -1;
    const box = plot.getBoundingClientRect();
    const [left, top] = [event.clientX - box.left, event.clientY - box.top];
    let [found, minDistance] = [-1, hitRadius * hitRadius];
    for (const i of drawn.shown) {
      const distance = (drawn.left[i] - left) ** 2 + (drawn.top[i] - top) ** 2;
      if (distance < minDistance) [found, minDistance] = [i, distance];
    }
    return found;
  };

  const showTooltip = event => {
    const i = nearest(event);
    plot.style.cursor = i < 0 ? '' : 'pointer';
    tip.hidden = i < 0;
    if (i < 0) return;
    tip.replaceChildren(callbacks.createTooltip(i));
    const left = drawn.left[i] + 14;
    tip.style.left = `${Math.max(0, Math.min(left, plot.clientWidth - tip.offsetWidth))}px`;
    const below = drawn.top[i] + 14;
    tip.style.top = `${below + tip.offsetHeight < plot.clientHeight ? below
      : Math.max(0, drawn.top[i] - 14 - tip.offsetHeight)}px`;
  };

  const draw = view => {
    drawn = view;
    tip.hidden = true;
    [view.xRange, view.yRange] = [extent(view.x, view.shown), extent(view.y, view.shown)];
    drawAxes(view);
    computePositions(view);
    drawPoints(view);
  };

  return {
    createElement,
    // createTooltip(i) returns the tooltip of a configuration, and select(i) is called when it is clicked.
    start: (element, handlers) => {
      [plot, callbacks] = [element, handlers];
      const axisLayer = createElement('div', undefined, 'axes');
      canvas = createElement('canvas');
      tip = createElement('div', undefined, 'tip');
      tip.hidden = true;
      plot.append(axisLayer, canvas, tip);
      echart = echarts.init(axisLayer);
      plot.addEventListener('pointermove', showTooltip);
      plot.addEventListener('pointerleave', () => { tip.hidden = true; });
      plot.addEventListener('click', event => { const i = nearest(event); if (i >= 0) callbacks.select(i); });
      readTheme();
      const redraw = () => { readTheme(); echart.resize(); if (drawn) draw(drawn); };
      new ResizeObserver(() => { if (plot.clientWidth !== plotWidth) redraw(); }).observe(plot);
      matchMedia('(prefers-color-scheme: dark)').addEventListener('change', redraw);
    },
    draw,
    // Redraws the points with other marks, and keeps the axes.
    setMarks: marks => { drawn.marks = marks; drawPoints(drawn); },
    getPosition: i => [drawn.left[i], drawn.top[i]],
  };
})();
