// The explorer. It plots all configurations of a run and shows what the decision rule recommends for the user's
// primary objective, prices and stress cases. The server applies the rule (ExplorerChoice.cs).
// The selection is stored in the URL. ExplorerData.cs describes the data. A configuration is identified by its index
// in the columns, and by its cell number in URLs and text.
'use strict';
(() => {
  const { createElement } = scatterPlot;
  const main = document.getElementById('explorer');
  const find = (id, selector = '') => document.querySelector(`#${id} ${selector}`);
  const maxRows = 100;
  const initialQuery = new URLSearchParams(location.search);

  let data;
  let columns;
  let indexByCell;
  let state; // the user's selection
  let tableOrder;
  let passing; // 1 for each configuration that passes the base case and the selected stress cases
  let shown; // the indices of the plotted configurations
  let choice; // the outcome of the decision rule
  let latestRequest = 0;
  let best; // the index of the configuration to which the outcome refers, or -1

  // --- Formatting ---

  // Creating a number format is about a hundred times slower than using one.
  const formats = [3, 4].map(digits => new Intl.NumberFormat('en-US', { maximumSignificantDigits: digits }));
  const formatNumber = (value, digits) => {
    const isExtreme = value !== 0 && (Math.abs(value) < 1e-4 || Math.abs(value) >= 1e9);
    return isExtreme ? value.toExponential(2).replace('e+', 'e') : formats[digits - 3].format(value);
  };
  const formatCount = value => value.toLocaleString('en-US');
  const formatValue = (column, i, digits = 4) => {
    const value = column.values[i];
    if (value === null || value === undefined) return '\u2013';
    if (column.labels) return column.labels[value];
    const number = formatNumber(value, digits);
    if (!column.unit) return number;
    const magnitude = /^[kMB] /; // as in "1.2M USD"
    if (value === 0) return `${number} ${column.unit.replace(magnitude, '')}`;
    return magnitude.test(column.unit) ? number + column.unit : `${number} ${column.unit}`;
  };
  const formatCell = i => [data.cells[i], data.names[data.cells[i]]].filter(part => part !== undefined).join(', ');
  const capitalise = text => text.charAt(0).toUpperCase() + text.slice(1);

  const objectives = () => data.criteria.slice(0, data.objectiveCount);
  const tableColumns = () => [...data.settings, ...data.criteria];
  const findColumn = id => columns.find(column => column.id === id);
  const selectedCases = () => data.stressCases.filter(stressCase => !state.excluded.has(stressCase.number));
  const isShown = i => passing[i] || !state.onlyPassing;
  const hasUndecided = () => choice.verdicts.includes('u');

  // --- The decision rule ---

  // The inputs in which the user's selection differs from the campaign file.
  const getRuleQuery = () => {
    const query = new URLSearchParams();
    if (state.primary !== 0) query.set('primary', state.primary);
    if (state.worths) query.set('worths', state.worths.join(','));
    if (state.excluded.size > 0) query.set('without', [...state.excluded].join(','));
    return query;
  };

  const followsReport = () => getRuleQuery().toString() === '';
  const getWorths = () => state.worths ?? data.worths.map(worth => state.primary === 0 ? worth : null);

  // --- The summary above the chart ---

  const createLink = (i, noun = 'configuration') => {
    const link = createElement('a', `${noun} ${data.cells[i]}`);
    link.href = `?cell=${data.cells[i]}`;
    link.dataset.cell = data.cells[i];
    return link;
  };

  // Failures are reported even for stress cases that the user has excluded.
  const describeFailures = i => [
    ['f', 'fails', data.stressCases],
    ['u', 'is undecided in', data.stressCases],
    ['-', 'was not evaluated in', selectedCases()],
  ].map(([verdict, phrase, cases]) => {
    const names = cases.filter(stressCase => stressCase.verdicts[i] === verdict).map(stressCase => stressCase.name);
    if (names.length === 0) return '';
    return `It ${phrase} ${names.length} of ${data.stressCases.length} stress cases`
      + `${names.length > 2 ? ', such as' : ''}: ${names.slice(0, 2).join('; ')}. `;
  }).join('');

  const summariseBest = () => {
    const settings = data.settings.map(column => `${column.name}: ${formatValue(column, best)}.`);
    const results = objectives().map(column => `${capitalise(column.name)}: ${formatValue(column, best, 3)}.`);
    const passed = passing.reduce((sum, passes) => sum + passes, 0);
    const tally = `${formatCount(passed)} of ${formatCount(data.cells.length)} configurations pass.`;
    return [choice.reason, ...settings, ...results, ...data.limitCount > 0 ? [tally] : []].join(' ');
  };

  const listOptions = () => choice.options.flatMap((cell, position) => [
    position === 0 ? ' Options: ' : ', ',
    createLink(indexByCell.get(cell)),
    data.limitCount > 0 ? ` (${badges[choice.verdicts[indexByCell.get(cell)]][1]})` : '',
    position === choice.options.length - 1 ? '.' : '',
  ]);

  const compareWithReport = () => {
    if (best < 0) return [];
    if (followsReport()) return ['This is the outcome in the report.'];
    const reported = indexByCell.get(data.recommended);
    const caveat = ' Tactics were searched only against the choices of the report.';
    if (reported === undefined) return ['The report recommends no configuration.'];
    if (reported === best) return ['The report recommends the same one.'];
    return ['The report recommends ', createLink(reported), '.', data.hasAttacks ? caveat : ''];
  };

  const updateSummary = () => {
    const title = find('best', 'h2');
    if (best < 0) {
      title.textContent = 'This campaign has no recommendation.';
    } else {
      const name = data.names[data.cells[best]];
      title.replaceChildren(createLink(best, 'Configuration'), name ? ` (${name})` : '', ` ${choice.outcome}`);
    }
    find('summary').textContent = best < 0 ? choice.reason : summariseBest();
    find('caution').textContent = best < 0 ? '' : describeFailures(best);
    find('report-choice').replaceChildren(...compareWithReport(), ...listOptions());
  };

  // --- The chart ---

  const listMarks = () => [
    ...Object.entries(data.names).map(([cell, name]) => ({ i: indexByCell.get(Number(cell)), kind: 'named', name })),
    ...choice.action === 'none' ? [] : [{ i: best, kind: 'choice' }],
    ...state.cell === null ? [] : [{ i: indexByCell.get(state.cell), kind: 'open' }],
  ].filter(mark => mark.i !== undefined && isShown(mark.i));

  const updateLegend = () => {
    const items = [];
    if (data.limitCount > 0) {
      const passed = shown.reduce((sum, i) => sum + passing[i], 0);
      items.push(['passes', `passes every limit: ${formatCount(passed)}`]);
      items.push(['', `${hasUndecided() ? 'fails or is undecided' : 'fails'}: ${formatCount(shown.length - passed)}`]);
    } else {
      items.push(['passes', `${formatCount(shown.length)} configurations`]);
    }
    if (choice.action !== 'none') items.push(['choice', 'recommended']);
    if (Object.keys(data.names).length > 0) items.push(['named', 'current or preset']);
    if (state.cell !== null) items.push(['open', 'selected']);
    find('scatter', '.marks').replaceChildren(...items.map(([kind, text]) => createElement('li', text, kind)));
  };

  const createTooltip = i => {
    const plotted = [state.x, state.y, state.size].map(findColumn).filter(Boolean);
    const list = createElement('dl');
    for (const column of new Set([...tableColumns(), ...plotted])) {
      list.append(createElement('dt', column.name), createElement('dd', formatValue(column, i)));
    }
    const tooltip = document.createDocumentFragment();
    tooltip.append(createElement('strong', `Configuration ${formatCell(i)}`), list);
    return tooltip;
  };

  const updateChart = () => {
    const [x, y, size] = [state.x, state.y, state.size].map(findColumn);
    scatterPlot.draw({ x, y, size, shown, passing, marks: listMarks() });
    updateLegend();
  };

  const updateMarks = () => {
    scatterPlot.setMarks(listMarks());
    updateLegend();
  };

  // --- The table ---

  const badges = { p: ['\u2713 pass', 'pass'], f: ['\u2717 fail', 'fail'], u: ['? undecided', 'undecided'] };

  const createRow = (i, titles) => {
    const row = createElement('tr');
    row.tabIndex = 0;
    row.dataset.cell = data.cells[i];
    const values = [formatCell(i), ...tableColumns().map(column => formatValue(column, i))];
    row.append(...values.map(value => createElement('td', value)));
    if (data.limitCount > 0) {
      const [text, style] = badges[choice.verdicts[i]];
      row.insertCell().append(createElement('span', text, `badge ${style}`));
    }
    [...row.cells].forEach((cell, column) => { cell.dataset.name = titles[column]; });
    return row;
  };

  const sortTable = () => {
    const [first] = objectives();
    tableOrder = [...data.cells.keys()];
    if (!first) return;
    const sign = first.better === 'high' ? -1 : 1;
    const { values } = first;
    tableOrder.sort((a, b) => (values[a] === null) - (values[b] === null) || sign * (values[a] - values[b]) || a - b);
  };

  const updateTable = () => {
    const [first] = objectives();
    const rows = tableOrder.filter(isShown).slice(0, maxRows);
    find('list', '.note').textContent = (rows.length < shown.length ? `The first ${maxRows} of ` : '')
      + `${formatCount(shown.length)} configurations${first ? `, sorted by ${first.name}` : ''}. `
      + 'For details, click a row or press Enter on it.';
    const titles = ['cell', ...tableColumns().map(column => column.name), ...data.limitCount > 0 ? ['limits'] : []];
    const table = createElement('table', undefined, 'cards');
    const headers = titles.map(title => Object.assign(createElement('th', title), { scope: 'col' }));
    table.createTHead().insertRow().append(...headers);
    table.createTBody().append(...rows.map(i => createRow(i, titles)));
    find('list', '.table-box').replaceChildren(table);
  };

  // --- The URL ---

  const saveState = () => {
    const query = new URLSearchParams({ x: state.x, y: state.y });
    if (state.size) query.set('size', state.size);
    if (state.onlyPassing) query.set('only', 'passing');
    for (const [key, value] of getRuleQuery()) query.set(key, value);
    if (state.cell !== null) query.set('cell', state.cell);
    history.replaceState(null, '', `?${query}`);
  };

  const readState = () => {
    const readNumbers = name => initialQuery.get(name)?.split(',').map(text => text === '' ? null : Number(text));
    const readColumn = name => findColumn(initialQuery.get(name))?.id ?? null;
    const defaults = [...data.criteria, ...data.settings].map(column => column.id);
    const cell = initialQuery.has('cell') ? Number(initialQuery.get('cell')) : null;
    const primary = Number(initialQuery.get('primary'));
    const x = readColumn('x') ?? defaults[0];
    return {
      x,
      y: readColumn('y') ?? defaults.find(id => id !== x) ?? defaults[0],
      size: readColumn('size'),
      onlyPassing: initialQuery.get('only') === 'passing',
      primary: objectives()[primary]?.better ? primary : 0,
      worths: readNumbers('worths') ?? null,
      excluded: new Set(readNumbers('without')),
      cell: indexByCell.has(cell) ? cell : null,
    };
  };

  // --- Updates ---

  const applyFilters = () => {
    shown = [...passing.keys()].filter(isShown);
    updateChart();
    updateTable();
  };

  const applyRule = async () => {
    const request = ++latestRequest;
    const response = await fetch(`${main.dataset.source}/choice?${getRuleQuery()}`);
    const outcome = response.ok ? await response.json() : await response.text();
    if (request !== latestRequest) return;
    if (!response.ok) {
      // An edited URL can hold invalid inputs, which are replaced by those of the campaign.
      const hadOwnInputs = !followsReport();
      Object.assign(state, { primary: 0, worths: null, excluded: new Set() });
      if (hadOwnInputs) await loadData();
      find('caution').textContent = outcome;
      return;
    }
    if (outcome.verdicts.length !== data.cells.length) {
      await loadData(); // The run has produced more results in the meantime.
      return;
    }
    choice = outcome;
    best = indexByCell.get(choice.cell) ?? -1;
    passing = Uint8Array.from(choice.verdicts, verdict => verdict === 'p');
    updateSummary();
    applyFilters();
  };

  // Measures that are neither objectives nor limited are loaded on demand.
  const loadColumn = async id => {
    const column = findColumn(id);
    if (!column || column.values) return;
    const response = await fetch(`${main.dataset.source}/measures/${column.number}`);
    const { unit, values } = await response.json();
    if (values.length === data.cells.length) Object.assign(column, { unit, values });
    else await loadData(); // The run has produced more results in the meantime.
  };

  const showDetails = async (cell, isUserAction) => {
    const response = await fetch(`${main.dataset.source}/${cell}`);
    if (!response.ok) return;
    const details = new DOMParser().parseFromString(await response.text(), 'text/html').querySelector('section');
    state.cell = cell;
    find('configuration').replaceWith(details);
    updateMarks();
    if (!isUserAction) return;
    saveState();
    const heading = details.querySelector('h2');
    heading.tabIndex = -1;
    heading.focus({ preventScroll: true });
    // Scroll only as far as necessary, so that the chart stays in view.
    const { top } = details.getBoundingClientRect();
    if (top > innerHeight * 0.7 || top < 0) scrollBy({ top: top - innerHeight * 0.45 });
  };

  // --- Controls ---

  const selectColumn = (key, id) => {
    // The same column on both axes would plot a straight line, so the axes are swapped instead.
    const otherAxis = { x: 'y', y: 'x' }[key];
    if (otherAxis && state[otherAxis] === id) state[otherAxis] = state[key];
    state[key] = id;
    const update = () => {
      for (const select of document.querySelectorAll('#scatter select')) select.value = state[select.dataset.key] ?? '';
      updateChart();
      saveState();
    };
    if (!id || findColumn(id).values) update(); else loadColumn(id).then(update);
  };

  const createColumnPicker = (name, key, emptyOption) => {
    const select = createElement('select');
    if (emptyOption) select.append(new Option(emptyOption, ''));
    const groups = [['Settings', data.settings], ['Objectives and limits', data.criteria], ['Other means', data.others]];
    for (const [title, members] of groups.filter(group => group[1].length > 0)) {
      const group = createElement('optgroup');
      group.label = title;
      group.append(...members.map(column => new Option(column.name, column.id)));
      select.append(group);
    }
    select.value = state[key] ?? '';
    select.dataset.key = key;
    select.addEventListener('change', () => selectColumn(key, select.value || null));
    const label = createElement('label', `${name} `);
    label.append(select);
    return label;
  };

  const createFilter = (text, checked, onChange) => {
    const input = Object.assign(createElement('input'), { type: 'checkbox', checked });
    input.addEventListener('change', () => {
      onChange(input.checked);
      saveState();
    });
    const label = createElement('label');
    label.append(input, text);
    return label;
  };

  const createCaseFilter = ({ name, number }) => createFilter(capitalise(name), !state.excluded.has(number), checked => {
    if (checked) state.excluded.delete(number); else state.excluded.add(number);
    applyRule();
  });

  const createPrimaryPicker = () => {
    const select = createElement('select');
    select.append(...objectives().flatMap((column, j) => column.better ? [new Option(column.name, j)] : []));
    select.value = state.primary;
    select.addEventListener('change', () => {
      // Prices are in the unit of the primary objective, so they do not carry over.
      Object.assign(state, { primary: Number(select.value), worths: null });
      find('goal', 'div').replaceChildren(...createPriceInputs());
      saveState();
      applyRule();
    });
    const label = createElement('label', 'Decide by ');
    label.append(select);
    return label;
  };

  const createPriceInput = (column, objective) => {
    const worth = getWorths()[objective];
    const input = Object.assign(createElement('input'), { type: 'number', min: 0, step: 'any', placeholder: 'no price' });
    input.value = worth === null ? '' : Number(worth.toPrecision(10));
    input.addEventListener('change', () => {
      if (!input.reportValidity()) return;
      state.worths = [...getWorths()];
      state.worths[objective] = input.value === '' ? null : Number(input.value);
      saveState();
      applyRule();
    });
    const nameUnit = ({ unit }) => ({ '%': 'point', '': 'unit' })[unit] ?? unit;
    const label = createElement('label', `${capitalise(column.name)} is worth `);
    label.append(input, ` ${nameUnit(objectives()[state.primary])} per ${nameUnit(column)}`);
    return label;
  };

  const createPriceInputs = () =>
    objectives().flatMap((column, j) => column.better && j !== state.primary ? [createPriceInput(column, j)] : []);

  const createControls = () => {
    const pickers = find('scatter', '.pickers');
    pickers.replaceChildren(
      createColumnPicker('X axis', 'x'), createColumnPicker('Y axis', 'y'), createColumnPicker('Size', 'size', 'uniform'));
    if (data.limitCount > 0) {
      pickers.append(createFilter('Only passing configurations', state.onlyPassing, checked => {
        state.onlyPassing = checked;
        applyFilters();
      }));
    }
    const prices = createElement('div');
    prices.append(...createPriceInputs());
    find('goal').hidden = prices.childElementCount === 0;
    find('goal').replaceChildren(find('goal', 'legend'), createPrimaryPicker(), prices);
    const cases = createElement('div');
    cases.append(...data.stressCases.map(createCaseFilter));
    find('stress-cases').hidden = data.stressCases.length === 0;
    find('stress-cases').replaceChildren(find('stress-cases', 'legend'), cases);
  };

  // --- Loading ---

  const loadData = async () => {
    const response = await fetch(main.dataset.source);
    if (!response.ok) {
      find('best', 'h2').textContent = await response.text() || 'The configurations cannot be loaded.';
      return;
    }
    data = await response.json();
    data.others.forEach(column => { column.limits = []; });
    columns = [...tableColumns(), ...data.others];
    indexByCell = new Map(data.cells.map((cell, i) => [cell, i]));
    sortTable();
    state ??= readState();
    await Promise.all([state.x, state.y, state.size].map(loadColumn));
    createControls();
    await applyRule();
    if (state.cell !== null) await showDetails(state.cell, false);
    main.dataset.ready = 'true';
  };

  // New results are loaded only on request, so that the chart does not change while it is being read.
  main.addEventListener('pageupdate', event => {
    event.preventDefault();
    const updated = event.detail;
    if (updated.dataset.version !== main.dataset.version) find('new-results').hidden = false;
    find('new-results', 'button').onclick = async () => {
      find('new-results').hidden = true;
      main.dataset.version = updated.dataset.version;
      await loadData();
      find('caveat').textContent = updated.querySelector('#caveat').textContent;
    };
  });

  main.addEventListener('click', event => {
    const target = event.target.closest('[data-cell]');
    if (!target) return;
    event.preventDefault();
    showDetails(Number(target.dataset.cell), true);
  });
  main.addEventListener('keydown', ({ key, target }) => {
    if (key === 'Enter' && target.matches('tr[data-cell]')) showDetails(Number(target.dataset.cell), true);
  });
  scatterPlot.start(find('scatter', '.plot'), { createTooltip, select: i => showDetails(data.cells[i], true) });
  loadData();
})();
