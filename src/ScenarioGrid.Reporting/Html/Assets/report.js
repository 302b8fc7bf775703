// Draws every chart with ECharts. Charts/Chart.cs describes the data. Names are never inserted as HTML.
(() => {
  'use strict';

  const fontSize = 11.5;
  const pointSize = 9;
  const phoneWidth = 560;
  const narrowRowHeight = { parallel: 62, spread: 36 };
  const fontFamily = getComputedStyle(document.body).fontFamily;
  const cross = 'path://M2 0L5 3L8 0L10 2L7 5L10 8L8 10L5 7L2 10L0 8L3 5L0 2Z';
  const symbols = { bad: cross, unsure: 'diamond' };
  const plainNumber = new Intl.NumberFormat('en-US', { maximumSignificantDigits: 4 });
  const compactNumber = new Intl.NumberFormat('en-US', { maximumSignificantDigits: 4, notation: 'compact' });

  const isStacked = view => view.getDom().classList.contains('stacked');

  // --- Text and colours ---

  function formatValue(value, unit) {
    if (Number.isNaN(value)) return 'no value';
    if (!Number.isFinite(value)) return '∞';
    const size = Math.abs(value);
    const digits = size > 0 && size < 1e-4
      ? size.toExponential(1)
      : (size < 1e4 ? plainNumber : compactNumber).format(size).replace('K', 'k');
    const sign = value < 0 ? '−' : '';
    if (/^USD(\/|$)/.test(unit.name)) return `${sign}$${digits}${unit.name.slice('USD'.length)}`;
    return sign + (unit.name === '%' ? `${digits}%` : `${digits} ${unit.name}`.trim());
  }

  function measureText(text, weight = 400) {
    return echarts.format.getTextRect(text, `${weight} ${fontSize}px ${fontFamily}`).width;
  }

  function createText(text, x, y, style) {
    return { type: 'text', x, y, z: 20, silent: true, style: { text, fontSize, fontFamily, lineHeight: 14, ...style } };
  }

  function createTooltip(lines) {
    const tooltip = document.createElement('div');
    tooltip.className = 'tip';
    for (const line of lines) {
      tooltip.appendChild(document.createElement('div')).textContent = line;
    }
    return tooltip;
  }

  function readColours(element) {
    const style = getComputedStyle(element);
    const names = ['page', 'panel', 'ink', 'muted', 'line', 'faint', 'accent', 'teal', 'violet', 'choice', 'good',
      'bad', 'unsure', 'good-back', 'bad-back', 'grid'];
    return Object.fromEntries(names.map(name => [name, style.getPropertyValue(`--${name}`).trim()]));
  }

  // --- Axes ---

  // Converts base units to positions on an axis. JSON has infinite values as strings. They go to the end of the axis.
  function createScale(axis, values) {
    const numbers = [...values, axis.limit?.value].map(Number);
    const largest = numbers.filter(Number.isFinite).reduce((a, b) => Math.max(a, b), 0) / axis.unit.factor;
    const end = numbers.includes(Infinity) ? 1.3 * largest || 1 : undefined;
    return {
      axis,
      end,
      place: value => (Number(value) === Infinity ? end : value / axis.unit.factor),
      format: value => axis.categories?.[value] ?? formatValue(value / axis.unit.factor, axis.unit),
    };
  }

  function createAxis({ axis, end, place }, colours) {
    const option = {
      type: { logarithmic: 'log', date: 'time' }[axis.scale] ?? 'value',
      scale: axis.scale === 'fitted',
      min: axis.min && place(axis.min),
      max: end ?? (axis.min === undefined ? undefined : place(axis.max)),
      splitNumber: 4,
      axisLine: { show: false, onZero: false },
      axisTick: { show: false },
      splitLine: { lineStyle: { color: colours.line } },
      axisLabel: { color: colours.muted, fontSize, lineHeight: 14, hideOverlap: true },
      nameTextStyle: { color: colours.muted, fontSize, lineHeight: 14 },
    };
    if (axis.unit?.name === '%') {
      // Rounding up must not take a share or a probability beyond 100%.
      option.max ??= ({ min, max }) => (max > 90 && max <= 100 && (!option.scale || min < 50) ? 100 : null);
    }
    if (axis.categories) {
      option.type = 'category';
      option.data = axis.categories;
    } else if (axis.ticks) {
      option.axisLabel.customValues = axis.ticks.map(tick => place(tick.value));
      option.axisLabel.formatter = value => axis.ticks.find(tick => place(tick.value) === value)?.label ?? '';
    } else if (axis.scale === 'date') {
      option.axisLabel.formatter = { day: '{d} {MMM}' };
    } else {
      option.axisLabel.formatter = value => formatValue(value === end ? Infinity : value, axis.unit);
      option.axisLabel.showMaxLabel = end === undefined ? undefined : true;
    }
    return option;
  }

  // --- Series on two axes ---

  const isEmphasised = point => point.isProminent || point.isClipped;

  function createPoints(series, x, y, colours) {
    const size = series.points.length > 100 ? 5 : pointSize;
    const data = series.points.map(point => {
      const colour = colours[point.colour ?? series.colour];
      const outline = { color: colours.panel, borderColor: colour, borderWidth: point.colour === 'bad' ? 1 : 1.5 };
      return {
        value: [x.place(point.x), y.place(point.y)],
        lines: point.tooltip,
        symbol: point.isClipped ? 'triangle' : symbols[point.colour] ?? 'circle',
        symbolSize: isEmphasised(point) ? 14 : size,
        itemStyle: point.isHollow ? outline : { color: colour },
      };
    });
    return {
      type: series.style === 'bars' ? 'bar' : 'line',
      name: series.name,
      color: colours[series.colour],
      data,
      z: series.colour === 'faint' ? 3 : 4,
      barMaxWidth: 40,
      symbol: 'circle',
      showSymbol: series.style !== 'line',
      showAllSymbol: true,
      lineStyle: { width: series.style === 'points' ? 0 : 2 },
    };
  }

  // Draws the intervals of a series as one band, or as one whisker per point. An open end reaches the edge.
  function createIntervals(series, x, y, colours) {
    const points = series.points.filter(point => point.low !== undefined && !Number.isNaN(point.high - point.low));
    const colour = colours[series.colour];
    const renderItem = ({ dataIndex, coordSys }, api) => {
      const locate = (point, value) => {
        const [left, top] = api.coord([x.place(point.x), y.place(value)]);
        const edge = value > 0 ? coordSys.y : coordSys.y + coordSys.height;
        return [left, Number.isFinite(top) ? top : edge];
      };
      const trace = list => [...list.map(p => locate(p, p.low)), ...list.map(p => locate(p, p.high)).reverse()];
      if (series.style !== 'band') {
        return { type: 'polyline', shape: { points: trace([points[dataIndex]]) }, style: { stroke: colour } };
      }
      const style = { fill: colour, opacity: 0.16 };
      return dataIndex === 0 ? { type: 'polygon', shape: { points: trace(points) }, style } : null;
    };
    const finite = value => (Number.isFinite(value) ? y.place(value) : null);
    const data = points.map(point => [x.place(point.x), finite(point.low), finite(point.high)]);
    return { type: 'custom', renderItem, data, encode: { x: 0, y: [1, 2] }, clip: true, silent: true, z: 2 };
  }

  // Shades the area within the limits and the ranges, and draws the marks. Its invisible point keeps the limits in view.
  function createBackground(plot, x, y, colours) {
    const bounds = ({ axis: { limit }, place }) => {
      if (!limit) return [undefined, undefined];
      return limit.isUpper ? [undefined, place(limit.value)] : [place(limit.value), undefined];
    };
    const [left, right] = bounds(x);
    const [bottom, top] = bounds(y);
    const areas = plot.ranges.map(range => [
      { xAxis: x.place(range.from), itemStyle: { color: colours.line } }, { xAxis: x.place(range.to) },
    ]);
    if (plot.x.limit || plot.y.limit) {
      const itemStyle = { color: colours['good-back'], borderColor: colours.good, borderWidth: 0.5 };
      areas.unshift([
        { coord: [left ?? -Infinity, bottom ?? -Infinity], itemStyle }, { coord: [right ?? Infinity, top ?? Infinity] },
      ]);
    }
    const headroom = plot.y.scale === 'fromZero' ? 1.05 : 1;
    const first = plot.series[0]?.points[0];
    return {
      type: 'line',
      silent: true,
      symbol: 'none',
      data: [[left ?? right ?? x.place(first?.x), bottom ?? (top && top * headroom) ?? y.place(plot.y.max ?? first?.y)]],
      markArea: { silent: true, z: -1, data: areas },
      markLine: {
        silent: true,
        z: 1,
        symbol: 'none',
        precision: 12,
        label: { show: false },
        data: plot.marks.map(mark =>
          ({ xAxis: x.place(mark.value), lineStyle: { color: mark.isAlert ? colours.bad : colours.faint } })),
      },
    };
  }

  function listValues(plot, x, y, position) {
    const lines = plot.series.flatMap(series => {
      const point = series.points.find(candidate => x.place(candidate.x) === position);
      if (!point) return [];
      const range = `${y.format(point.low)} to ${y.format(point.high)}`;
      if (series.style === 'band') return `${series.name}: ${range}`;
      return `${series.name}: ${y.format(point.y)}${point.low === undefined ? '' : ` (${range})`}`;
    });
    return [x.format(position * plot.x.unit.factor), ...lines];
  }

  // Returns the labels within the plot, most important first. Each has one or more places at which it may stand.
  function listLabels(plot, locate, area, colours) {
    const points = plot.series.flatMap(series => series.points).filter(point => point.label);
    const ofPoint = point => ({
      text: point.label,
      anchors: [locate(point)],
      rivals: points.filter(other => other !== point).map(locate),
      colour: isEmphasised(point) ? colours.ink : colours.muted,
      isBold: isEmphasised(point),
      isOptional: !isEmphasised(point),
    });
    const ofSeries = series => ({
      text: series.name,
      anchors: series.points.map(locate).reverse(),
      colour: colours[series.colour === 'faint' ? 'muted' : series.colour],
      isBold: series.colour !== 'faint',
    });
    const ofMark = mark => ({
      text: mark.label,
      anchors: [11, 26, 42].map(offset => [locate({ x: mark.value ?? mark.from, y: 1 })[0], area.y + offset]),
      colour: mark.isAlert ? colours.bad : colours.ink,
      prefersAbove: mark.value !== undefined && !mark.isAlert,
    });
    return [
      ...points.filter(isEmphasised).map(ofPoint),
      ...[...plot.marks, ...plot.ranges].map(ofMark),
      ...plot.series.filter(series => series.isLabelled).map(ofSeries),
      ...points.filter(point => !isEmphasised(point)).map(ofPoint),
    ];
  }

  // A reader assigns a label to the nearest point.
  function isMisleading({ anchors: [own], rivals = [] }, box) {
    const distance = ([x, y]) => Math.hypot(Math.max(box.x - x, 0, x - box.x - box.width), y - box.y - box.height / 2);
    return rivals.some(rival => distance(rival) < distance(own));
  }

  // ECharts can only hide or shift labels that collide. This tries each side of a point, and prefers one that covers
  // no point or line. A label without room is left out, and its text remains in the tooltip.
  function placeLabels(labels, obstacles, area, colours) {
    const taken = [];
    return labels.flatMap(label => {
      const height = 14 * label.text.split('\n').length;
      const fontWeight = label.isBold ? 600 : 400;
      const width = measureText(label.text, fontWeight);
      const offsets = [[10, -height / 2], [7, -height - 6], [-width / 2, -height - 9], [-width - 10, -height / 2],
        [-width - 5, -height - 7], [7, 6], [-width / 2, 9], [-width - 5, 7]];
      if (label.prefersAbove) offsets.unshift([-width / 2, -25], [-4, -25], [4 - width, -25]);
      const boxes = label.anchors.flatMap(([x, y]) =>
        offsets.map(([dx, dy]) => new echarts.graphic.BoundingRect(x + dx - 2, y + dy, width + 4, height)));
      const free = boxes.filter(box => area.contain(box.x, box.y) && area.contain(box.x + box.width, box.y + height)
        && !taken.some(other => other.intersect(box)));
      const costs = free.map(box => obstacles.filter(obstacle => obstacle.intersect(box))
        .reduce((sum, obstacle) => sum + obstacle.width, isMisleading(label, box) ? pointSize : 0));
      const best = free[costs.indexOf(Math.min(...costs))];
      if (!best || (label.isOptional && Math.min(...costs) >= pointSize)) return [];
      taken.push(best);
      const style = { fill: label.colour, fontWeight, stroke: colours.panel, lineWidth: 2.5 };
      const covered = obstacles.filter(obstacle => obstacle.intersect(best));
      if (covered.length > 0 && covered.every(line => line.width < pointSize)) style.backgroundColor = colours.panel;
      return createText(label.text, best.x + 2, best.y, style);
    });
  }

  // Returns a square for each point, small squares along the lines between points, and a strip for each mark.
  function listObstacles(plot, locate, grid) {
    const square = ([x, y], size) => new echarts.graphic.BoundingRect(x - size / 2, y - size / 2, size, size);
    const strips = plot.marks.map(mark =>
      new echarts.graphic.BoundingRect(locate({ x: mark.value, y: 1 })[0], grid.y + 1, 1, grid.height));
    return plot.series.filter(series => /points/i.test(series.style)).flatMap(series => {
      const places = series.points.map(locate);
      const squares = places.map(place => square(place, pointSize));
      for (let i = 1; i < places.length && series.style === 'connectedPoints'; i++) {
        const length = echarts.vector.dist(places[i - 1], places[i]);
        for (let along = 0; along < length; along += 6) {
          squares.push(square(echarts.vector.lerp([], places[i - 1], places[i], along / length), 1));
        }
      }
      return squares;
    }).concat(strips);
  }

  // Returns the positions of the ticks that have room for their labels. Marked values take precedence.
  function selectTicks({ x: { ticks, min, max }, marks }, width) {
    const isMarked = tick => marks.some(mark => mark.value === tick.value);
    const collide = (a, b) => Math.abs(a.value - b.value) / (max - min) * width < measureText(a.label + b.label) / 2 + 4;
    const kept = [];
    for (const tick of [...ticks.filter(isMarked), ...ticks]) {
      if (!kept.some(other => collide(tick, other))) kept.push(tick);
    }
    return kept.map(tick => tick.value).sort((a, b) => a - b);
  }

  function drawCartesian(view, plot, colours, top) {
    const points = plot.series.flatMap(series => series.points.map(point => ({ colour: series.colour, ...point })));
    const clip = point => (point.isClipped ? { ...point, y: plot.y.max } : point);
    const x = createScale(plot.x, points.map(point => point.x));
    const y = createScale(plot.y, points.map(point => point.y));
    const width = view.getWidth();
    const xAxis = { ...createAxis(x, colours), splitLine: { show: false } };
    if (plot.x.categories?.length <= 6) {
      const labelWidth = (width - 90) / plot.x.categories.length - 6;
      Object.assign(xAxis.axisLabel, { interval: 0, width: labelWidth, overflow: 'break' });
    }
    const yAxis = createAxis(y, colours);
    if (points.some(point => point.isClipped)) yAxis.max = y.place(plot.y.max);
    const names = plot.series.filter(series => series.isLabelled && series.colour !== 'faint')
      .map(series => measureText(series.name, 600) + 16);
    const right = Math.max(16, ...names.filter(nameWidth => width - nameWidth > 360));
    const left = plot.x.scale === 'date' ? 60 : 2; // The charts of a monitor share their time axis.
    const bottom = (plot.hasLegend ? 24 : 0) + (plot.x.name ? 18 : 0);
    const textStyle = { color: colours.muted, fontSize };
    view.setOption({
      grid: { left, right, top: top + 33, bottom: bottom + 2, outerBoundsMode: 'same' },
      legend: { show: plot.hasLegend, type: 'scroll', bottom: 0, itemHeight: 9, textStyle, pageTextStyle: textStyle },
      tooltip: points.some(point => point.tooltip)
        ? {}
        : { trigger: 'axis', formatter: ([hit]) => createTooltip(listValues(plot, x, y, hit.value[0])) },
      xAxis,
      yAxis,
      series: [
        createBackground(plot, x, y, colours),
        ...plot.series.map(series => createIntervals(series, x, y, colours)),
        ...plot.series.filter(series => series.style !== 'band').map(series => createPoints(series, x, y, colours)),
        { ...createPoints({ style: 'points', points: points.filter(isEmphasised).map(clip) }, x, y, colours), z: 5 },
      ],
    });

    const grid = view.getModel().getComponent('grid').coordinateSystem.getRect();
    const area = new echarts.graphic.BoundingRect(grid.x, grid.y - 15, width - grid.x, grid.height + 22);
    const locate = point => view.convertToPixel('grid', [x.place(point.x), y.place(clip(point).y)]);
    const title = { fill: colours.muted, width: width - 4, overflow: 'truncate' };
    view.setOption({
      xAxis: plot.x.ticks ? { axisLabel: { customValues: selectTicks(plot, grid.width).map(x.place) } } : {},
      graphic: [
        createText(plot.y.name && `↑ ${plot.y.name}`, 0, top + 3, title),
        createText(plot.x.name, width / 2, view.getHeight() - bottom + 3, { ...title, align: 'center' }),
        ...placeLabels(listLabels(plot, locate, grid, colours), listObstacles(plot, locate, grid), area, colours),
      ],
    });
  }

  // --- Parallel coordinates ---

  function drawParallel(view, plot, colours, top) {
    const scales = plot.axes.map((axis, i) => createScale(axis, plot.lines.map(line => line.values[i])));
    const isNarrow = isStacked(view);
    const gap = isNarrow ? (view.getHeight() - top) / scales.length : view.getWidth() / scales.length;
    const parallelAxis = scales.map((scale, dim) => {
      const axis = { ...createAxis(scale, colours), dim, z: 6, axisLine: { lineStyle: { color: colours.faint } } };
      Object.assign(axis.axisLabel, { color: colours.ink, textBorderColor: colours.panel, textBorderWidth: 3 });
      return axis;
    });
    const data = plot.lines.map(line => ({
      value: line.values.map((value, i) => scales[i].place(value)),
      lines: line.tooltip,
      lineStyle: { color: colours[line.colour], width: line.isChosen ? 4 : 1, opacity: line.isChosen ? 1 : 0.4 },
    }));
    const style = { fill: colours.muted, align: 'center', width: gap - 10, height: 42, overflow: 'break' };
    const nameAbove = (axis, i) =>
      createText(axis.name, gap * (i + 0.5), top + 4, { ...style, lineOverflow: 'truncate' });
    const nameInRow = (axis, i) => createText(axis.name, 0, top + gap * i + 8,
      { fill: colours.ink, fontWeight: 600, backgroundColor: colours.panel });

    // On a phone, the axes are stacked, so that the reader reaches all of them by scrolling the page.
    view.setOption({
      parallel: isNarrow
        ? { layout: 'vertical', left: 30, right: 30, top: top + 26, bottom: gap - 26 }
        : { left: gap / 2, right: gap / 2, top: top + 56, bottom: 12 },
      parallelAxis,
      series: [{ type: 'parallel', progressive: 0, data }],
      graphic: plot.axes.map(isNarrow ? nameInRow : nameAbove),
    });
  }

  // --- Where the loss spreads ---

  function drawSpread(view, { source, losses }, colours, top) {
    const width = view.getWidth();
    const sourceWidth = 76;
    const left = source ? sourceWidth + 0.08 * width : 0;
    const rowHeight = Math.min(48, (view.getHeight() - top - 6) / losses.length);
    const start = (top + 6 + view.getHeight() - rowHeight * losses.length) / 2;
    const middle = start + rowHeight * losses.length / 2;
    const isNarrow = isStacked(view);
    const names = losses.map(loss => (rowHeight >= 32 && loss.type ? `${loss.name}\n${loss.type}` : loss.name));
    const nameWidth = Math.min((source ? 0.3 : 0.4) * width, Math.max(...names.map(name => measureText(name))) + 4);
    const textWidth = Math.max(...losses.map(loss => measureText(loss.text)));
    const labels = (data, style) => {
      const axis = { ...createAxis({ axis: { categories: data } }, colours), inverse: true };
      Object.assign(axis.axisLabel, { interval: 0, color: colours.ink }, style);
      return axis;
    };
    const bars = (field, color) => ({
      type: 'bar',
      color,
      barGap: '-100%',
      barWidth: 10,
      itemStyle: { borderRadius: 2 },
      data: losses.map(loss => ({ value: loss[field], lines: [loss.name, `${loss.type || 'loss'}: ${loss.text}`] })),
    });
    const box = (shape, fill) => ({ type: 'rect', z: -1, silent: true, shape: { ...shape, r: 6 }, style: { fill } });

    // The losses of one chain are adjacent, and share a box.
    const graphic = [...new Set(losses.filter(loss => loss.type).map(loss => loss.chain))].map(chain => {
      const y = start + rowHeight * losses.findIndex(loss => loss.chain === chain);
      const height = rowHeight * losses.filter(loss => loss.chain === chain).length;
      return box({ x: left, y: y + 1.5, width: width - left, height: height - 3 }, colours.page);
    });
    if (source) {
      const style = { align: 'center', width: sourceWidth - 4, overflow: 'truncate' };
      const amount = source.text.replace(' → ', '\n→ ');
      graphic.push(
        box({ x: 0, y: middle - 42, width: sourceWidth, height: 84 }, colours['bad-back']),
        createText(source.name, sourceWidth / 2, middle - 33, { ...style, fill: colours.ink, fontWeight: 600 }),
        createText(source.type, sourceWidth / 2, middle - 18, { ...style, fill: colours.muted }),
        createText(amount, sourceWidth / 2, middle + 4, { ...style, fill: colours.ink }));
    }
    for (const loss of losses.filter(candidate => candidate.dependsOnSource)) {
      const y2 = start + rowHeight * (losses.indexOf(loss) + 0.5);
      const y1 = middle + (y2 - middle) / 4;
      const bend = (sourceWidth + left) / 2;
      const shape = { x1: sourceWidth, y1, cpx1: bend, cpy1: y1, cpx2: bend, cpy2: y2, x2: left, y2 };
      const stroke = loss.after > 0 ? colours.accent : colours.faint;
      graphic.push({ type: 'bezierCurve', silent: true, shape, style: { stroke, lineWidth: 1.5 } });
    }
    // On a phone, each name has a line of its own above its bar.
    const nameAbove = (loss, row) => {
      const room = { fill: colours.ink, width: width - left - 8, overflow: 'truncate' };
      const full = loss.type ? `${loss.name}, ${loss.type}` : loss.name;
      const name = measureText(full) < room.width ? full : loss.name;
      return createText(name, left + 6, start + rowHeight * (row + 0.5) - 15, room);
    };
    const place = isNarrow ? { left: left + 6, top: start + 7 } : { left: left + nameWidth + 12, top: start };
    if (isNarrow) graphic.push(...losses.map(nameAbove));

    view.setOption({
      grid: { ...place, right: textWidth + 14, height: rowHeight * losses.length, outerBoundsMode: 'none' },
      xAxis: { show: false, max: 'dataMax' },
      yAxis: [
        labels(names, { show: !isNarrow, width: nameWidth, overflow: 'truncate' }),
        labels(losses.map(loss => loss.text)),
      ],
      series: [bars('before', colours.faint), bars('after', losses[0].type ? colours.accent : colours.bad)],
      graphic,
    });
  }

  // --- How a theft spreads ---

  // Returns the centre of each box. A wide picture flows to the right, and a narrow one downwards.
  function layOutFlow({ lender, pools }, area, box, isWide) {
    const at = (x, y) =>
      [area.x + box.width / 2 + x * (area.width - box.width), area.y + box.height / 2 + y * (area.height - box.height)];
    const spread = i => (pools.length > 1 ? i / (pools.length - 1) : 0.5);
    const stage = pools.length > 0 ? 0.7 : 1;
    if (isWide) {
      return {
        source: at(0, 0.5),
        thief: at(0.38 * stage, 0.5),
        lender: at(stage, 0),
        venue: at(stage, lender ? 1 - 0.12 * Math.sign(pools.length) : 0.5),
        pools: pools.map((_, i) => at(1, spread(i))),
      };
    }
    return {
      source: at(0.5, 0),
      thief: at(0.5, 0.35 * stage),
      lender: at(0, stage),
      venue: at(lender ? 1 : 0.5, stage),
      pools: pools.map((_, i) => at(spread(i), 1)),
    };
  }

  function drawFlow(view, plot, colours, top) {
    const area = { x: 0, y: top + 6, width: view.getWidth(), height: view.getHeight() - top - 8 };
    const isWide = area.width >= 560;
    const box = { width: Math.min(116, isWide ? area.width / 6 : area.width / 3 - 3), height: isWide ? 44 : 54 };
    const places = layOutFlow(plot, area, box, isWide);
    const edges = [plot.theft, plot.sale, plot.loan, plot.liquidation].filter(Boolean);
    const largest = Math.max(...edges.map(edge => edge.dollars));

    // Boxes cover the ends of the curves. The width of a curve shows its amount.
    const curve = ([x1, y1], [x2, y2], share, isHorizontal = isWide) => {
      const [dx, dy] = isHorizontal ? [(x2 - x1) * 0.6, 0] : [0, (y2 - y1) * 0.6];
      const shape = { x1, y1, cpx1: x1 + dx, cpy1: y1 + dy, cpx2: x2 - dx, cpy2: y2 - dy, x2, y2 };
      const style = share > 0
        ? { stroke: colours.accent, opacity: 0.35, lineWidth: Math.max(2, 22 * share) }
        : { stroke: colours.faint, lineDash: [3, 3] };
      return { type: 'bezierCurve', silent: true, shape, style };
    };
    const link = (edge, from, to, [dx, dy], align, isHorizontal) => (edge ? [
      curve(from, to, edge.dollars / largest, isHorizontal),
      createText(isWide ? edge.text : edge.text.replace(/ (?=[≥$])/, '\n'),
        (from[0] + to[0]) / 2 + dx, (from[1] + to[1]) / 2 + dy,
        { fill: colours.ink, align, verticalAlign: 'middle', stroke: colours.panel, lineWidth: 2.5 }),
    ] : []);
    const node = (item, [x, y]) => {
      if (!item) return [];
      const shape = { x: x - box.width / 2, y: y - box.height / 2, ...box, r: 6 };
      const style = { align: 'center', width: box.width - 6, overflow: 'truncate' };
      const wraps = measureText(item.text) > style.width - 2;
      const text = wraps ? item.text.replace(/(?<=\d\S*) /, '\n') : item.text;
      const middle = wraps ? y - 7 : y;
      return [
        { type: 'rect', z: 10, silent: true, shape, style: { fill: item.isLoser ? colours['bad-back'] : colours.grid } },
        createText(item.name, x, middle - (item.text ? 15 : 7), { ...style, fill: colours.ink, fontWeight: 600 }),
        createText(text, x, middle + 1, { ...style, fill: colours.muted }),
      ];
    };
    const { source, thief, lender, venue, pools } = places;
    const sold = Math.min(1, (plot.sale.dollars + (plot.liquidation?.dollars ?? 0)) / largest);
    const liquidation = plot.liquidation && { ...plot.liquidation, text: `${plot.liquidation.text} ${isWide ? '↓' : '→'}` };
    const saleOffset = plot.lender ? [-6, 20] : [0, -22];
    view.setOption({
      graphic: [
        ...link(plot.theft, source, thief, [0, 0], 'center'),
        ...link(plot.loan, thief, lender, isWide ? [-6, -20] : [-6, -16], 'right'),
        ...(isWide
          ? link(plot.sale, thief, venue, saleOffset, plot.lender ? 'right' : 'center')
          : link(plot.sale, thief, venue, plot.lender ? [6, -16] : [18, 0], 'left')),
        ...(isWide
          ? link(liquidation, lender, venue, [-16, 0], 'right', false)
          : link(liquidation, lender, venue, [0, -25], 'center', true)),
        ...plot.pools.map((pool, i) => curve(venue, pools[i], pool.share * sold)),
        ...['source', 'thief', 'lender', 'venue'].flatMap(name => node(plot[name], places[name])),
        ...plot.pools.flatMap((pool, i) => node(pool.node, pools[i])),
      ],
    });
  }

  // --- The element ---

  // Draws a plot below a margin of `top` pixels.
  function draw(view, plot, colours, top = 0) {
    view.setOption({
      animation: false,
      useUTC: true,
      textStyle: { fontFamily },
      tooltip: {
        confine: true,
        padding: 0,
        backgroundColor: colours.panel,
        borderColor: colours.line,
        formatter: hit => (hit.data.lines ? createTooltip(hit.data.lines) : ''),
      },
    }, true);
    const drawPlot = { cartesian: drawCartesian, parallel: drawParallel, spread: drawSpread, flow: drawFlow }[plot.type];
    drawPlot(view, plot, colours, top);
  }

  const getMinWidth = plot => 130 * (plot.axes?.length ?? 0);
  const getNarrowHeight = plot => (narrowRowHeight[plot.type] ?? 0) * ((plot.axes ?? plot.losses)?.length ?? 0);

  class ChartFigure extends HTMLElement {
    connectedCallback() {
      this.chart = JSON.parse(this.querySelector('script').textContent);
      this.picker = this.querySelector('select');
      this.canvas = this.querySelector('.plot');
      this.picker?.addEventListener('change', () => this.redraw());
      this.querySelector('button').addEventListener('click', () => this.saveImage());
      this.observer = new ResizeObserver(() => this.redraw());
      this.observer.observe(this.canvas);
    }

    disconnectedCallback() {
      this.observer.disconnect();
      this.view?.dispose();
    }

    get plot() {
      return this.chart.plots[this.picker?.selectedIndex ?? 0];
    }

    // A chart in a folded section has no size, so it is first drawn when the section is opened.
    redraw() {
      if (this.canvas.clientWidth === 0) return;
      this.fit();
      this.view ??= echarts.init(this.canvas, null, { renderer: 'svg' });
      this.view.clear();
      this.view.resize();
      draw(this.view, this.plot, readColours(this));
    }

    // On a phone, a chart with many axes or bars grows downwards instead of sideways.
    fit() {
      const frame = this.canvas.parentElement;
      const height = document.body.clientWidth <= phoneWidth ? getNarrowHeight(this.plot) : 0;
      this.canvas.classList.toggle('stacked', height > 0);
      this.canvas.style.minWidth = height > 0 ? '' : `${getMinWidth(this.plot)}px`;
      this.canvas.style.height = frame.style.minHeight = height > 0 ? `${Math.max(height + 6, 96)}px` : '';
    }

    // Returns one copy for each plot that is not selected, because paper has no list to choose from.
    copyOtherPlots() {
      const others = [...this.picker?.options ?? []].filter(option => !option.selected);
      return others.map(({ index }) => {
        const copy = this.cloneNode(true);
        copy.querySelector('select').selectedIndex = index;
        copy.querySelector('.plot').replaceChildren();
        copy.querySelector('.plot').removeAttribute('_echarts_instance_');
        return copy;
      });
    }

    // The image is always light, and has one size whatever the window.
    saveImage() {
      this.classList.add('light');
      const colours = readColours(this);
      this.classList.remove('light');
      const width = Math.max(640, getMinWidth(this.plot));
      const view = echarts.init(document.createElement('div'), null, { renderer: 'canvas', width, height: 400 });
      draw(view, this.plot, colours, 56);
      view.setOption({
        title: {
          text: [this.chart.title, this.plot.name].filter(Boolean).join(': '),
          subtext: this.chart.caption,
          left: 0,
          top: 2,
          padding: 0,
          itemGap: 6,
          textStyle: { color: colours.ink, fontSize: 15, width, overflow: 'truncate' },
          subtextStyle: { color: colours.muted, width, overflow: 'break', lineHeight: 14 },
        },
      });
      const link = document.createElement('a');
      link.href = addMargin(view.renderToCanvas({ pixelRatio: 2 }), colours.panel).toDataURL();
      link.download = `${this.chart.id}.png`;
      link.click();
      view.dispose();
    }
  }

  function addMargin(image, colour) {
    const margin = 32;
    const canvas = document.createElement('canvas');
    canvas.width = image.width + 2 * margin;
    canvas.height = image.height + 2 * margin;
    const context = canvas.getContext('2d');
    context.fillStyle = colour;
    context.fillRect(0, 0, canvas.width, canvas.height);
    context.drawImage(image, margin, margin);
    return canvas;
  }

  // --- The page ---

  function redrawAll() {
    document.querySelectorAll('chart-figure').forEach(figure => figure.redraw());
  }

  function unfold(hash) {
    document.getElementById(hash.slice(1))?.querySelector('.fold')?.setAttribute('open', '');
  }

  function getContentWidth(element) {
    const { paddingLeft, paddingRight } = getComputedStyle(element);
    return element.clientWidth - parseFloat(paddingLeft) - parseFloat(paddingRight);
  }

  // Printing uses the light colours and a fixed width, with every section unfolded.
  function preparePrint() {
    const closed = document.querySelectorAll('.fold:not([open])');
    const copies = [...document.querySelectorAll('#configurations chart-figure')].flatMap(figure => {
      const others = figure.copyOtherPlots();
      figure.after(...others);
      return others;
    });
    const setPrinting = isPrinting => {
      if (!isPrinting) copies.forEach(copy => copy.remove());
      closed.forEach(fold => fold.toggleAttribute('open', isPrinting));
      document.body.classList.toggle('light', isPrinting);
      document.body.classList.toggle('printing', isPrinting);
      document.querySelectorAll('table, .plot').forEach(part => { part.style.zoom = ''; });
      redrawAll();
    };
    setPrinting(true);

    // Paper cannot scroll, so whatever is wider is scaled down.
    const parts = [...document.querySelectorAll('.table-box > table, .card > table, .scroll > *')];
    const scales = parts.map(part => getContentWidth(part.parentElement) / part.offsetWidth);
    parts.forEach((part, i) => { if (scales[i] < 0.995) part.style.zoom = scales[i] * 0.99; });
    addEventListener('afterprint', () => setPrinting(false), { once: true });
  }

  // The page of a running campaign replaces its report, and cannot look into the frame. It keeps the reader's position.
  function sharePosition() {
    const listFolds = () => [...document.querySelectorAll('.fold')];
    const send = () => parent.postMessage(
      { scrollY, unfolded: listFolds().filter(fold => fold.open).map(fold => fold.parentElement.id) }, '*');
    addEventListener('scroll', send);
    addEventListener('toggle', send, true);
    addEventListener('message', ({ source, data }) => {
      if (source !== parent) return;
      for (const fold of listFolds()) fold.open = data.unfolded.includes(fold.parentElement.id);
      scrollTo(0, data.scrollY);
    });
  }

  if (parent !== window) sharePosition();
  customElements.define('chart-figure', ChartFigure);
  matchMedia('(prefers-color-scheme: dark)').addEventListener('change', redrawAll);
  addEventListener('beforeprint', preparePrint);
  addEventListener('click', event => unfold(event.target.closest('a[href^="#"]')?.hash ?? ''));
  document.getElementById('print')?.addEventListener('click', () => print());
  unfold(location.hash);
})();
