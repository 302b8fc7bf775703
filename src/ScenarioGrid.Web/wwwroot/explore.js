// The explorer. It plots all configurations of a run and finds the best one for the user's weights and stress cases.
// The selection is stored in the URL. ExplorerData.cs describes the data. A configuration is identified by its index
// in the columns, and by its cell number in URLs and text.
'use strict';
(() => {
  const { createElement } = scatterPlot;
  const main = document.getElementById('explorer');
  const find = (id, selector = '') => document.querySelector(`#${id} ${selector}`);
  const maxRows = 100;
  const defaultWeight = 50;
  const initialQuery = new URLSearchParams(location.search);

  let data;
  let columns;
  let indexByCell;
  let state; // the user's selection
  let tableOrder;
  let passing; // 1 for each configuration that passes the base case and the selected stress cases
  let shown; // the indices of the plotted configurations
  let regrets;
  let best; // the index of the best configuration, or -1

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
  const joinList = items => items.length < 2 ? items.join('') : `${items.slice(0, -1).join(', ')} and ${items.at(-1)}`;
  const capitalise = text => text.charAt(0).toUpperCase() + text.slice(1);

  const objectives = () => data.criteria.slice(0, data.objectiveCount);
  const tableColumns = () => [...data.settings, ...data.criteria];
  const findColumn = id => columns.find(column => column.id === id);
  const selectedCases = () => data.stressCases.filter(stressCase => state.cases.has(stressCase.number));
  const defaultCases = () => new Set(data.areUserDefined ? data.stressCases.map(stressCase => stressCase.number) : []);
  const areEqualSets = (a, b) => a.size === b.size && [...a].every(item => b.has(item));
  const isShown = i => passing[i] || !state.onlyPassing;
  const hasUndecided = () => data.verdicts.includes('u');

  // --- Selection of the best configuration ---

  const applyLimits = () => {
    const cases = selectedCases();
    const maxFailures = Math.floor((1 - data.minPassShare) * cases.length + 1e-9);
    const countFailures = i => cases.filter(({ verdicts }) => verdicts[i] === 'f' || verdicts[i] === 'u').length;
    passing = Uint8Array.from(data.cells, (_, i) => data.verdicts[i] === 'p' && countFailures(i) <= maxFailures);
    shown = [...passing.keys()].filter(isShown);
  };

  // Minimax regret. The regret of a passing configuration is its distance from the best one, per case and objective,
  // scaled to the range 0 to 1. An objective has the same scale in all cases, so a case in which all configurations
  // perform alike contributes little.
  const computeRegrets = () => {
    const stressCases = selectedCases();
    const cases = [objectives().map(column => column.values), ...stressCases.map(stressCase => stressCase.objectives)];
    const candidates = [...passing.keys()].filter(i => passing[i]);
    const signs = objectives().map(column => column.better === 'high' ? -1 : 1);
    const ranges = cases.map(results => results.map((values, objective) => {
      let low = Infinity;
      let high = -Infinity;
      for (const i of candidates) {
        if (values[i] === null) continue;
        low = Math.min(low, signs[objective] * values[i]);
        high = Math.max(high, signs[objective] * values[i]);
      }
      return { low, high };
    }));
    const scales = signs.map((_, objective) =>
      Math.max(...ranges.map(range => range[objective].high - range[objective].low), 0));
    const maxRegret = (i, weights) => {
      let worst = 0;
      cases.forEach((results, caseIndex) => {
        if (caseIndex > 0 && stressCases[caseIndex - 1].verdicts[i] === '-') return;
        let sum = 0;
        results.forEach((values, objective) => {
          if (!(scales[objective] > 0)) return;
          const distance = signs[objective] * values[i] - ranges[caseIndex][objective].low;
          sum += weights[objective] * (values[i] === null ? 1 : distance / scales[objective]);
        });
        worst = Math.max(worst, sum);
      });
      return worst;
    };
    return { candidates, maxRegret };
  };

  // The report's recommendation applies until the user changes the weights or the stress cases.
  const followsReport = () => passing[indexByCell.get(data.recommended)] && areEqualSets(state.cases, defaultCases())
    && state.weights.every(weight => weight === state.weights[0]);

  const selectBest = () => {
    let minRegret = Infinity;
    best = -1;
    if (data.objectiveCount === 0 || !state.weights.some(weight => weight > 0)) return;
    for (const i of followsReport() ? [indexByCell.get(data.recommended)] : regrets.candidates) {
      const regret = regrets.maxRegret(i, state.weights);
      if (regret < minRegret - 1e-12) {
        best = i;
        minRegret = regret;
      }
    }
  };

  // --- The summary above the chart ---

  const createLink = (i, noun = 'configuration') => {
    const link = createElement('a', `${noun} ${data.cells[i]}`);
    link.href = `?cell=${data.cells[i]}`;
    link.dataset.cell = data.cells[i];
    return link;
  };

  const describeBest = () => {
    if (followsReport()) return 'recommended';
    return data.objectiveCount > 1 ? 'best for these weights' : 'best';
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

  const describeScope = () => {
    const cases = selectedCases();
    if (cases.length === 0) return 'in the base case';
    const passed = best < 0 ? cases.length : cases.filter(stressCase => stressCase.verdicts[best] === 'p').length;
    const count = passed < cases.length ? `${passed} of ${cases.length}` : cases.length;
    return `in the base case and in ${count} stress case${cases.length === 1 ? '' : 's'}`;
  };

  // Returns a title and a hint.
  const explainNoBest = () => {
    if (data.objectiveCount === 0) {
      return ['This campaign has no objectives, so no configuration is best.', 'You can plot any measure below.'];
    }
    if (regrets.candidates.length > 0) return ['All weights are zero.', 'Move a slider to weight an objective.'];
    if (hasUndecided()) {
      return [
        `No configuration passes every limit ${describeScope()} at 95 % confidence.`,
        'Some are undecided and need more paths.',
      ];
    }
    const hint = selectedCases().length > 0 ? 'Exclude stress cases that do not apply, or check which limit fails.' : '';
    return [`No configuration passes every limit ${describeScope()}.`, hint];
  };

  const summariseBest = () => {
    const settings = data.settings.map(column => `${column.name} to ${formatValue(column, best)}`);
    const results = objectives().map(column => `${column.name} is ${formatValue(column, best, 3)}`);
    const sentences = settings.length > 0 ? [`Set ${joinList(settings)}.`] : [];
    sentences.push(`${capitalise(joinList(results))}.`);
    if (data.limitCount > 0) {
      sentences.push(`It passes every limit ${describeScope()}.`);
      sentences.push(`${formatCount(regrets.candidates.length)} of ${formatCount(data.cells.length)} configurations pass.`);
    }
    return sentences.join(' ');
  };

  const compareWithReport = () => {
    const reported = indexByCell.get(data.recommended ?? data.nearest);
    if (reported === undefined) return [];
    if (data.recommended === null) return ['According to the report, ', createLink(reported), ' is nearest to passing.'];
    if (reported === best) {
      return [followsReport() ? 'This is the recommendation of the report.' : 'The report recommends the same one.'];
    }
    const reason = ' It weights all objectives equally, and ranks by the number of stress cases passed first.';
    return ['The report recommends ', createLink(reported), '.', data.stressCases.length > 0 ? reason : ''];
  };

  const updateSummary = () => {
    const title = find('best', 'h2');
    if (best < 0) {
      [title.textContent, find('summary').textContent] = explainNoBest();
    } else {
      const name = data.names[data.cells[best]];
      title.replaceChildren(createLink(best, 'Configuration'), name ? ` (${name})` : '', ` is ${describeBest()}`);
      find('summary').textContent = summariseBest();
    }
    find('caution').textContent = best < 0 ? '' : describeFailures(best);
    find('report-choice').replaceChildren(...compareWithReport());
  };

  // --- The chart ---

  const listMarks = () => [
    ...Object.entries(data.names).map(([cell, name]) => ({ i: indexByCell.get(Number(cell)), kind: 'named', name })),
    ...best < 0 ? [] : [{ i: best, kind: 'choice' }],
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
    if (best >= 0) items.push(['choice', describeBest()]);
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
      const passesOnlyBaseCase = data.verdicts[i] === 'p' && !passing[i];
      const [text, style] = passesOnlyBaseCase ? ['\u2717 in stress cases', 'fail'] : badges[data.verdicts[i]];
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
    if (state.weights.some(weight => weight !== defaultWeight)) query.set('weights', state.weights.join('-'));
    if (!areEqualSets(state.cases, defaultCases())) query.set('cases', [...state.cases].join('-'));
    if (state.cell !== null) query.set('cell', state.cell);
    history.replaceState(null, '', `?${query}`);
  };

  const readState = () => {
    const readNumbers = name => initialQuery.get(name)?.split('-').filter(Boolean).map(Number).filter(Number.isFinite);
    const readColumn = name => findColumn(initialQuery.get(name))?.id ?? null;
    const defaults = [...data.criteria, ...data.settings].map(column => column.id);
    const cell = initialQuery.has('cell') ? Number(initialQuery.get('cell')) : null;
    const weights = readNumbers('weights') ?? [];
    const x = readColumn('x') ?? defaults[0];
    return {
      x,
      y: readColumn('y') ?? defaults.find(id => id !== x) ?? defaults[0],
      size: readColumn('size'),
      onlyPassing: initialQuery.get('only') === 'passing',
      weights: objectives().map((_, objective) => Math.min(100, Math.max(0, weights[objective] ?? defaultWeight))),
      cases: new Set(readNumbers('cases') ?? defaultCases()),
      cell: indexByCell.has(cell) ? cell : null,
    };
  };

  // --- Updates ---

  const applyWeights = () => {
    selectBest();
    updateSummary();
    updateMarks();
  };

  const applyFilters = () => {
    applyLimits();
    regrets = computeRegrets();
    selectBest();
    updateSummary();
    updateChart();
    updateTable();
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
      applyFilters();
      saveState();
    });
    const label = createElement('label');
    label.append(input, text);
    return label;
  };

  const createCaseFilter = ({ name, number }) => createFilter(capitalise(name), state.cases.has(number), checked => {
    if (checked) state.cases.add(number); else state.cases.delete(number);
  });

  const updateWeightShares = () => {
    const total = state.weights.reduce((sum, weight) => sum + weight, 0);
    document.querySelectorAll('#weights output').forEach((output, objective) => {
      output.textContent = total > 0 ? `${Math.round(100 * state.weights[objective] / total)} %` : '0 %';
    });
  };

  const createSlider = (column, objective) => {
    const input = createElement('input');
    Object.assign(input, { type: 'range', min: 0, max: 100, step: 5, value: state.weights[objective] });
    input.addEventListener('input', () => {
      state.weights[objective] = Number(input.value);
      updateWeightShares();
      applyWeights();
    });
    // Browsers limit the rate of URL changes, so the state is saved only when the slider is released.
    input.addEventListener('change', saveState);
    const label = createElement('label', capitalise(column.name));
    label.append(createElement('output'), input);
    return label;
  };

  const createControls = () => {
    const pickers = find('scatter', '.pickers');
    pickers.replaceChildren(
      createColumnPicker('X axis', 'x'), createColumnPicker('Y axis', 'y'), createColumnPicker('Size', 'size', 'uniform'));
    if (data.limitCount > 0) {
      pickers.append(
        createFilter('Only passing configurations', state.onlyPassing, checked => { state.onlyPassing = checked; }));
    }
    find('weights').hidden = data.objectiveCount < 2;
    find('weights').replaceChildren(find('weights', 'legend'), ...objectives().map(createSlider));
    updateWeightShares();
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
    const hadDefaultCases = state && areEqualSets(state.cases, defaultCases());
    data = await response.json();
    if (hadDefaultCases) state.cases = defaultCases(); // New results may include more stress cases.
    data.others.forEach(column => { column.limits = []; });
    columns = [...tableColumns(), ...data.others];
    indexByCell = new Map(data.cells.map((cell, i) => [cell, i]));
    sortTable();
    state ??= readState();
    await Promise.all([state.x, state.y, state.size].map(loadColumn));
    createControls();
    applyFilters();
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
