// Draws the charts of a report from the embedded JSON. Text is inserted only through textContent.
(() => {
  'use strict';
  const root = document.documentElement;
  const page = JSON.parse(document.getElementById('report-data').textContent);
  const cells = page.cells;
  const standings = ['dominated', 'frontier', 'recommended', 'stopped'];
  const rowOf = new Map(cells.rows.map(row => [row[0], row]));
  const views = [];
  const maxTableRows = 2000;

  // --- Formatting ---

  // Creating a number format is about a hundred times slower than using one.
  const formats = {};
  const formatOf = digits => formats[digits] ??= new Intl.NumberFormat('en-US', { maximumSignificantDigits: digits });
  const number = (value, digits = 4) => {
    if (value === null || value === undefined || Number.isNaN(value)) return '–';
    const size = Math.abs(value);
    return size !== 0 && (size < 1e-4 || size >= 1e9)
      ? value.toExponential(2).replace('e+', 'e').replace('-', '\u2212')
      : formatOf(digits).format(value).replace('-', '\u2212');
  };

  const createElement = (tag, text, className) => {
    const element = document.createElement(tag);
    if (text !== undefined) element.textContent = text;
    if (className) element.className = className;
    return element;
  };

  const withUnit = (text, unit) => unit ? `${text} ${unit}` : text;
  const color = name => getComputedStyle(root).getPropertyValue('--' + name).trim();
  const setting = (column, value) =>
    column.labels ? column.labels[value] : withUnit(number(value), column.unit);

  const stoppedMark = square => square.itemStyle?.decal ? ' (stopped early)' : '';
  const nameOf = row => cells.names[row[0]];
  const statusOf = row => [page.standings[row[1]], nameOf(row)].filter(Boolean).join(', ');

  const estimate = (row, i) => {
    const at = 3 + cells.settings.length + 3 * i;
    const unit = cells.objectives[i].unit;
    const interval = row[at + 1] === row[at + 2] ? '' : ` (${number(row[at + 1])} to ${number(row[at + 2])})`;
    return withUnit(number(row[at]), unit) + interval;
  };

  // --- Tooltips ---

  const createTooltip = (title, lines) => {
    const tip = createElement('div', undefined, 'tip');
    tip.append(createElement('strong', title));
    const list = createElement('dl');
    for (const [name, value] of lines) list.append(createElement('dt', name), createElement('dd', value));
    tip.append(list);
    return tip;
  };

  const tooltips = {
    cell: hit => {
      const row = rowOf.get((hit.value || hit.data)[0]);
      if (!row) return '';
      return createTooltip(`Cell ${row[0]} \u00b7 ${statusOf(row)}`, [
        ...cells.settings.map((column, i) => [column.name, setting(column, row[3 + i])]),
        ...cells.objectives.map((column, i) => [column.name, estimate(row, i)]),
      ]);
    },
    grid: (hit, option) => createTooltip(option.series[0].name, [
      [option.xAxis.name, option.xAxis.data[hit.value[0]]],
      [option.yAxis.name, option.yAxis.data[hit.value[1]]],
      ['value', number(hit.value[2]) + stoppedMark(hit.data)],
    ]),
    category: hits => {
      const lines = hits.filter(h => h.value !== undefined)
        .map(h => [h.seriesName, Array.isArray(h.value) ? h.value.slice(1).map(v => number(v)).join(' to ') : number(h.value)]);
      return createTooltip(hits[0].name || hits[0].axisValueLabel, lines);
    },
    fan: (hits, option) => {
      const median = hits.find(h => h.seriesType === 'line') || hits[0];
      const at = median.dataIndex;
      const lines = option.series.map(s => [s.name, s.data[at].slice(1).map(v => number(v)).join(' to ')]).reverse();
      return createTooltip(`${option.xAxis.name.split(' ')[0]} ${number(median.value[0])} ${option.xAxis.name.replace(/^.*\(|\)$/g, '')}`, lines);
    },
  };

  // --- Custom series ---

  const shapes = {
    // A band is a polygon along the lower edge and back along the upper edge. A gap in the data starts a new one.
    band: data => (params, api) => {
      if (params.dataIndex !== 0) return null;
      const runs = [[]];
      for (const point of data()) {
        if (point[1] === null || point[2] === null) runs.push([]);
        else runs[runs.length - 1].push(point);
      }
      const style = api.style();
      return {
        type: 'group',
        children: runs.filter(run => run.length > 1).map(run => ({
          type: 'polygon',
          shape: {
            points: [...run.map(p => api.coord([p[0], p[1]])), ...run.map(p => api.coord([p[0], p[2]])).reverse()],
          },
          style: { fill: style.fill, opacity: style.opacity, stroke: 'none' },
        })),
      };
    },
    whisker: () => (params, api) => {
      if (!Number.isFinite(api.value(1)) || !Number.isFinite(api.value(2))) return null;
      const [low, high] = [api.coord([api.value(0), api.value(1)]), api.coord([api.value(0), api.value(2)])];
      return {
        type: 'line',
        shape: { x1: low[0], y1: low[1], x2: high[0], y2: high[1] },
        style: { stroke: color('ink'), lineWidth: 2 },
      };
    },
    // The confidence interval of a horizontal bar. Each row has two bars, and the first series is on top.
    span: () => (params, api) => {
      const [low, high] = [api.coord([api.value(1), api.value(0)]), api.coord([api.value(2), api.value(0)])];
      const y = low[1] + (params.seriesIndex === 1 ? -8.4 : 8.4);
      return {
        type: 'line',
        shape: { x1: low[0], y1: y, x2: high[0], y2: y },
        style: { stroke: color('ink'), lineWidth: 2 },
      };
    },
    cross: () => (params, api) => {
      const [x, xLow, xHigh] = params.encode.x.map(d => api.value(d));
      const [y, yLow, yHigh] = params.encode.y.map(d => api.value(d));
      const style = { stroke: api.style().fill, opacity: api.style().opacity, lineWidth: 1, fill: 'none' };
      const box = params.coordSys; // Non-positive values have no position on a logarithmic axis.
      const inside = ([left, top]) => [Number.isFinite(left) ? Math.max(left, box.x) : box.x,
        Number.isFinite(top) ? Math.min(top, box.y + box.height) : box.y + box.height];
      const line = (from, to) => {
        const [a, b] = [inside(api.coord(from)), inside(api.coord(to))];
        return { type: 'line', shape: { x1: a[0], y1: a[1], x2: b[0], y2: b[1] }, style };
      };
      // An arm without a bound is a short dashed line in its direction.
      const [left, top] = inside(api.coord([x, y]));
      const arm = (bound, end, dx, dy) => Number.isFinite(bound) ? line([x, y], end) : {
        type: 'line',
        shape: { x1: left, y1: top, x2: Math.max(left + 28 * dx, box.x), y2: Math.min(top + 28 * dy, box.y + box.height) },
        style: { ...style, lineDash: [3, 3] },
      };
      const children = [
        arm(xLow, [xLow, y], -1, 0), arm(xHigh, [xHigh, y], 1, 0),
        arm(yLow, [x, yLow], 0, 1), arm(yHigh, [x, yHigh], 0, -1),
      ];
      return { type: 'group', children };
    },
  };

  // --- Conversion of the JSON to ECharts options ---

  const rowsOf = which => which === 'all' ? cells.rows
    : cells.rows.filter(row => which === 'named' ? nameOf(row) : standings[row[1]] === which);

  const resolve = (value, view) => {
    if (Array.isArray(value)) return value.map(item => resolve(item, view));
    if (value === null || typeof value !== 'object') return value;
    if ('$color' in value) return color(value.$color);
    if ('$number' in value) {
      return hit => number(hit !== null && typeof hit === 'object' ? hit.value[2] : hit, value.$number);
    }
    if ('$name' in value) return hit => nameOf(hit.value);
    if ('$cells' in value) return rowsOf(value.$cells);
    if ('$tooltip' in value) return hit => tooltips[value.$tooltip](hit, view.option);
    const result = {};
    for (const [key, item] of Object.entries(value)) {
      if (item !== null && typeof item === 'object' && '$render' in item) {
        result[key] = shapes[item.$render](() => result.data);
      } else if (item !== null) {
        result[key] = resolve(item, view);
      }
    }
    return result;
  };

  const isObject = value => value !== null && typeof value === 'object' && !Array.isArray(value);
  const merge = (base, patch) => {
    const result = { ...base };
    for (const [key, item] of Object.entries(patch)) {
      if (key === 'series') result.series = base.series.map((s, i) => item[i] ? merge(s, item[i]) : s);
      else result[key] = isObject(item) && isObject(base[key]) ? merge(base[key], item) : item;
    }
    return result;
  };

  // --- Views: the state of each chart on the page ---

  const keyOf = view => view.pickers.map(p => p.selectedIndex).join('|');

  // Adapts the labels to the available space. Heat map values are shown only if they fit into their cells, and a
  // crowded vertical axis skips labels.
  const fit = view => {
    for (const [axis, maxWidth] of [[view.option.xAxis, view.plot.clientWidth - 150], [view.option.yAxis, view.plot.clientHeight - 70]]) {
      if (axis && axis.nameTruncate) axis.nameTruncate.maxWidth = maxWidth;
    }
    const yAxis = view.option.yAxis;
    if (yAxis && yAxis.type === 'category') {
      const maxLabels = Math.max(1, Math.floor((view.plot.clientHeight - 120) / 20));
      if (yAxis.data.length > maxLabels) yAxis.axisLabel.interval = Math.ceil(yAxis.data.length / maxLabels) - 1;
    }
    for (const series of view.option.series) {
      if (series.type !== 'heatmap') continue;
      const cellWidth = (view.plot.clientWidth - 130) / view.option.xAxis.data.length;
      const high = (view.plot.clientHeight - 120) / view.option.yAxis.data.length;
      series.label.show = series.label.show && cellWidth >= 40 && high >= 16;
    }
  };

  const draw = view => {
    const patch = view.chart.patches[keyOf(view)];
    view.option = resolve(patch ? merge(view.chart.option, patch) : view.chart.option, view);
    fit(view);
    view.echart.setOption(view.option, true);
    view.positions = new Map();
    view.option.series.forEach((series, seriesIndex) => {
      if (!series.cells) return;
      const rows = series.data || view.option.dataset[series.datasetIndex].source;
      rows.forEach((row, dataIndex) => view.positions.set(row[0], { seriesIndex, dataIndex }));
    });
    if (view.details.open) fillTable(view);
  };

  // Identical pickers on other charts follow the selection. If two pickers of a chart would select the same item, they
  // swap.
  const pick = (view, picker) => {
    if (view.chart.pickers.length > 1 && !(keyOf(view) in view.chart.patches)) {
      const duplicate = view.pickers.find(p => p !== picker && p.selectedIndex === picker.selectedIndex);
      if (duplicate) duplicate.selectedIndex = picker.last;
    }
    view.pickers.forEach(p => { p.last = p.selectedIndex; });
    draw(view);
    for (const other of views) {
      const follower = other !== view && other.pickers.find(p => p.title === picker.title && p.length === picker.length
        && [...p.options].every((o, i) => o.textContent === picker.options[i].textContent));
      if (follower && follower.selectedIndex !== picker.selectedIndex && view.chart.pickers.length !== 3) {
        follower.selectedIndex = picker.selectedIndex;
        follower.last = picker.selectedIndex;
        draw(other);
      }
    }
  };

  const addPickers = view => {
    const container = view.figure.querySelector('.pickers');
    view.pickers = view.chart.pickers.map(picker => {
      const label = createElement('label', picker.name + ' ');
      const select = createElement('select');
      select.title = picker.name;
      picker.choices.forEach(choice => select.append(createElement('option', choice)));
      select.selectedIndex = picker.picked;
      select.last = picker.picked;
      select.addEventListener('change', () => pick(view, select));
      label.append(select);
      if (picker.choices.length > 1) container.append(label);
      return select;
    });
  };

  // --- Charts as tables ---

  const tables = {
    cells: () => ({
      head: ['cell', 'status', ...cells.settings.map(c => c.name), ...cells.objectives.map(c => `${c.name} (95 % interval)`)],
      rows: [...cells.rows].sort((a, b) => b[1] - a[1] || a[0] - b[0]).map(row => [
        String(row[0]), statusOf(row), ...cells.settings.map((c, i) => setting(c, row[3 + i])),
        ...cells.objectives.map((c, i) => estimate(row, i)),
      ]),
    }),
    columns: view => {
      const option = view.option;
      const names = (option.yAxis.type === 'category' ? option.yAxis : option.xAxis).data;
      const first = option.series[0].data;
      return {
        head: view.chart.head,
        rows: first.map((point, i) => [
          names ? names[i] : number(point[0]),
          ...option.series.flatMap(s => Array.isArray(s.data[i]) ? s.data[i].slice(1).map(v => number(v)) : [number(s.data[i])]),
        ]),
      };
    },
    grid: view => ({
      head: [view.option.xAxis.name, view.option.yAxis.name, view.option.series[0].name],
      rows: view.option.series[0].data.map(item => {
        const [x, y, value] = item.value || item;
        return [view.option.xAxis.data[x], view.option.yAxis.data[y], number(value) + stoppedMark(item)];
      }),
    }),
  };

  // On a narrow screen, a wide table becomes a list of cards that show each value next to its column title.
  const enableCards = table => {
    const names = [...table.querySelectorAll('th')].map(cell => cell.textContent);
    if (names.length < 4 || table.matches('.stress-cases, .map, .intervals, #memo-parameters table')) return;
    table.classList.add('cards');
    for (const row of table.tBodies[0].rows) [...row.cells].forEach((cell, i) => { cell.dataset.name = names[i]; });
  };

  const fillTable = view => {
    const { head, rows } = tables[view.chart.table](view);
    const table = createElement('table');
    const top = createElement('tr');
    head.forEach(text => { const cell = createElement('th', text); cell.scope = 'col'; top.append(cell); });
    const body = createElement('tbody');
    for (const row of rows.slice(0, maxTableRows)) {
      const line = createElement('tr');
      row.forEach(text => line.append(createElement('td', text)));
      body.append(line);
    }
    const heading = createElement('thead');
    heading.append(top);
    table.append(heading, body);
    enableCards(table);
    const container = view.details.querySelector('.table-box');
    container.replaceChildren(table);
    if (rows.length > maxTableRows) {
      container.append(createElement('p', `Showing ${maxTableRows} of ${rows.length} rows. All are in cells.csv.`, 'note'));
    }
  };

  // --- Linked highlighting of a configuration in all charts and tables ---

  let highlighted = null;
  const highlight = (cell, from) => {
    if (highlighted === cell) return;
    for (const view of views) {
      if (highlighted !== null && view !== from && view.positions.has(highlighted)) view.echart.dispatchAction({ type: 'downplay', ...view.positions.get(highlighted) });
      if (cell !== null && view !== from && view.positions.has(cell)) view.echart.dispatchAction({ type: 'highlight', ...view.positions.get(cell) });
    }
    document.querySelectorAll('tr.lit').forEach(row => row.classList.remove('lit'));
    if (cell !== null) document.querySelectorAll(`tr[data-cell="${cell}"]`).forEach(row => row.classList.add('lit'));
    highlighted = cell;
  };

  const cellAt = event => {
    const row = event.target.closest ? event.target.closest('tr[data-cell]') : null;
    return row ? Number(row.dataset.cell) : null;
  };

  // --- Start ---

  const start = figure => {
    const chart = page.charts.find(c => c.id === figure.dataset.chart);
    const plot = figure.querySelector('.plot');
    plot.style.height = chart.height + 'px';
    plot.style.minWidth = chart.widthMin + 'px';
    const view = { chart, figure, plot, positions: new Map(), details: figure.querySelector('details') };
    view.echart = echarts.init(plot, null, { renderer: 'svg' });
    addPickers(view);
    views.push(view);
    draw(view);
    view.details.addEventListener('toggle', () => { if (view.details.open) fillTable(view); });
    const cellOf = hit => hit.value && view.option.series[hit.seriesIndex].cells ? hit.value[0] : null;
    view.echart.on('mouseover', hit => { if (cellOf(hit) !== null) highlight(cellOf(hit), view); });
    view.echart.on('mouseout', () => highlight(null, view));
    let width = plot.clientWidth;
    new ResizeObserver(() => {
      if (plot.clientWidth === width || plot.clientWidth === 0) return;
      width = plot.clientWidth;
      view.echart.resize();
      draw(view);
    }).observe(plot);
  };

  const isDark = () => (root.dataset.theme || (matchMedia('(prefers-color-scheme: dark)').matches ? 'dark' : 'light')) === 'dark';
  const button = document.getElementById('theme');
  const redraw = () => {
    if (button) button.textContent = isDark() ? '\u2600 Light' : '\u263e Dark';
    views.forEach(draw);
  };
  if (button) button.addEventListener('click', () => { root.dataset.theme = isDark() ? 'light' : 'dark'; redraw(); });
  matchMedia('(prefers-color-scheme: dark)').addEventListener('change', redraw);

  document.querySelectorAll('table').forEach(enableCards);
  redraw();

  // A chart in a folded section has no size, so it is drawn when the section is first opened.
  const folds = [...document.querySelectorAll('details.fold')];
  const startVisible = () => {
    for (const figure of document.querySelectorAll('figure[data-chart]')) {
      if (!figure.closest('details:not([open])') && !views.some(view => view.figure === figure)) start(figure);
    }
  };
  folds.forEach(fold => fold.addEventListener('toggle', startVisible));

  // A link into the appendix opens the section that contains its target.
  const reveal = hash => {
    const target = document.getElementById(hash.slice(1));
    const fold = target?.closest('#appendix section')?.querySelector('details.fold');
    if (!fold) return;
    fold.open = true;
    startVisible();
    target.scrollIntoView();
  };
  addEventListener('hashchange', () => reveal(location.hash));
  document.addEventListener('click', event => reveal(event.target.closest?.('a[href^="#"]')?.hash ?? ''));
  startVisible();
  reveal(location.hash);

  for (const type of ['mouseover', 'focusin']) {
    document.addEventListener(type, event => { const cell = cellAt(event); if (cell !== null) highlight(cell, null); });
  }
  for (const type of ['mouseout', 'focusout']) {
    document.addEventListener(type, event => { if (cellAt(event) !== null) highlight(null, null); });
  }

  // Always print with the light theme and with the appendix unfolded. The browser does not report the width of the
  // paper, so charts get a width that fits both A4 and US Letter.
  const printWidth = 680;
  const setWidths = width => {
    for (const view of views) {
      view.plot.style.width = width;
      view.echart.resize();
    }
    redraw();
  };
  let before;
  addEventListener('beforeprint', () => {
    before ??= { theme: root.dataset.theme, closed: folds.filter(fold => !fold.open) };
    root.dataset.theme = 'light';
    folds.forEach(fold => { fold.open = true; });
    startVisible();
    setWidths(`${printWidth}px`);
  });
  addEventListener('afterprint', () => {
    if (!before) return;
    if (before.theme === undefined) delete root.dataset.theme; else root.dataset.theme = before.theme;
    setWidths('');
    before.closed.forEach(fold => { fold.open = false; });
    before = undefined;
  });
  root.dataset.ready = 'true';
})();
