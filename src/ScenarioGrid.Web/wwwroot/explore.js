// Lets a reader look for another balance among all designs of a run. What is chosen stands in the address of the page.
'use strict';
(() => {
  const { make } = designChart;
  const main = document.getElementById('explorer');
  const part = (id, inner = '') => document.querySelector(`#${id} ${inner}`);
  const rowsMost = 100, halfWeight = 50;
  const asked = new URLSearchParams(location.search);
  let data, columns, placeOf, order, state, passing, shown, measured, best;

  // To make one of these takes longer than to use it a hundred times.
  const formats = [3, 4].map(digits => new Intl.NumberFormat('en-US', { maximumSignificantDigits: digits }));
  const number = (value, digits) => value === null || value === undefined ? '\u2013'
    : value !== 0 && (Math.abs(value) < 1e-4 || Math.abs(value) >= 1e9)
      ? value.toExponential(2).replace('e+', 'e')
      : formats[digits - 3].format(value);
  const count = value => value.toLocaleString('en-US');
  const text = (column, value, digits = 4) => column.labels && value !== null ? column.labels[value]
    : number(value, digits) + (!column.unit || value === null ? '' : value === 0 ? ' ' + column.unit.replace(/^[kMB] /, '')
      : (/^[kMB] /.test(column.unit) ? '' : ' ') + column.unit);
  const list = parts => parts.length < 2 ? parts.join('') : `${parts.slice(0, -1).join(', ')} and ${parts.at(-1)}`;
  const capital = words => words.charAt(0).toUpperCase() + words.slice(1);
  const goals = () => data.judged.slice(0, data.objectives);
  const worldsOn = () => data.worlds.filter(world => state.worlds.has(world.number));

  // --- which designs keep every limit, and which of them suits the weights ---

  const judge = () => {
    const worlds = worldsOn();
    const brokenMost = Math.floor((1 - data.share) * worlds.length + 1e-9);
    passing = Uint8Array.from(data.cells, (_, i) => data.passes[i] === 'p'
      && worlds.filter(w => w.holds[i] === 'f' || w.holds[i] === 'u').length <= brokenMost ? 1 : 0);
    shown = [];
    passing.forEach((passes, i) => { if (passes || !state.only) shown.push(i); });
  };

  // How far each passing design is from the best one, per world and goal: 0 for the best, at most 1. A goal has one
  // scale in all worlds, so that a world in which all designs do alike does not count like one that tells them apart.
  const regrets = () => {
    const others = worldsOn();
    const worlds = [goals().map(column => column.values), ...others.map(world => world.objectives)];
    const candidates = [...passing.keys()].filter(i => passing[i]);
    const signs = goals().map(column => column.better === 'high' ? -1 : 1);
    const ends = worlds.map(values => values.map((goal, g) => {
      let [low, high] = [Infinity, -Infinity];
      for (const i of candidates) {
        if (goal[i] === null) continue;
        low = Math.min(low, signs[g] * goal[i]);
        high = Math.max(high, signs[g] * goal[i]);
      }
      return [low, high];
    }));
    const scales = signs.map((_, g) => Math.max(...ends.map(world => world[g][1] - world[g][0]), 0));
    return {
      candidates,
      of: (i, weights) => {
        let worst = 0;
        worlds.forEach((values, w) => {
          if (w > 0 && others[w - 1].holds[i] === '-') return;
          let sum = 0;
          values.forEach((goal, g) => {
            if (scales[g] > 0) sum += weights[g] * (goal[i] === null ? 1 : (signs[g] * goal[i] - ends[w][g][0]) / scales[g]);
          });
          worst = Math.max(worst, sum);
        });
        return worst;
      },
    };
  };

  // Until the reader asks for another balance, there is one advice: that of the report.
  const isAsReported = () => passing[placeOf.get(data.choice)] && isSame(state.worlds, standardWorlds())
    && state.weights.every(weight => weight === state.weights[0]);

  const choose = () => {
    let least = Infinity;
    best = -1;
    if (data.objectives === 0 || !state.weights.some(w => w > 0)) return;
    for (const i of isAsReported() ? [placeOf.get(data.choice)] : measured.candidates) {
      const regret = measured.of(i, state.weights);
      if (regret < least - 1e-12) [best, least] = [i, regret];
    }
  };

  // --- what is told above the chart ---

  const link = i => {
    const element = make('a', `design ${data.cells[i]}`);
    element.href = `?design=${data.cells[i]}`;
    element.dataset.design = data.cells[i];
    return element;
  };

  // A world that is switched off may come all the same.
  const caution = i => [['f', 'breaks a limit'], ['u', 'may break a limit'], ['-', 'was not tried']].map(([letter, what]) => {
    const names = (letter === '-' ? worldsOn() : data.worlds).filter(w => w.holds[i] === letter).map(w => w.name);
    return names.length === 0 ? '' : `It ${what} in ${names.length} of ${data.worlds.length} other worlds`
      + `${names.length > 2 ? ', such as' : ''}: ${names.slice(0, 2).join('; ')}. `;
  }).join('');

  const tell = () => {
    const worlds = worldsOn().length;
    const held = best < 0 ? worlds : worldsOn().filter(world => world.holds[best] === 'p').length;
    const where = ' in the scenario as written'
      + (worlds > 0 ? ` and in ${held < worlds ? `${held} of ` : ''}${worlds} other world${worlds === 1 ? '' : 's'}` : '');
    part('caution').textContent = best < 0 ? '' : caution(best);
    const [title, told, report] = [part('balance', 'h2'), part('told'), part('report-choice')];
    report.replaceChildren();
    if (best < 0) {
      const hasGoals = data.objectives > 0;
      title.textContent = !hasGoals ? 'This campaign has no goals, so no design is the best.'
        : measured.candidates.length === 0 ? `No design ${data.passes.includes('u') ? 'is sure to keep' : 'keeps'} every limit${where}.` : 'No goal counts.';
      told.textContent = !hasGoals ? 'Look at the designs below by any measure.'
        : measured.candidates.length > 0 ? 'Move a slider to say what matters.'
        : data.passes.includes('u') ? 'Some are undecided: more paths would tell.'
        : worlds > 0 ? 'Switch off worlds that need not be withstood, or look for the limit that is missed.' : '';
    } else {
      const name = data.names[data.cells[best]];
      title.replaceChildren(link(best), ` ${name ? `(${name}) ` : ''}`,
        isAsReported() ? 'is recommended' : data.objectives > 1 ? 'suits these weights best' : 'does best');
      title.firstChild.textContent = capital(title.firstChild.textContent);
      const set = data.settings.map(column => `${column.name} to ${text(column, column.values[best])}`);
      const brings = goals().map(column => `${column.name} is ${text(column, column.values[best], 3)}`);
      told.textContent = (set.length > 0 ? `Set ${list(set)}. ` : '') + `${capital(list(brings))}.`
        + (data.thresholds > 0 ? ` It keeps every limit${where}; ${count(measured.candidates.length)} of `
          + `${count(data.cells.length)} designs pass.` : '');
    }
    const named = placeOf.get(data.choice ?? data.nearest);
    if (named === undefined) return;
    if (data.choice === null) report.append('Nearest to passing, by the report, is ', link(named), '.');
    else if (named === best && isAsReported()) report.append('This is the advice of the report.');
    else if (named === best) report.append('The report recommends the same design.');
    else {
      report.append('The report recommends ', link(named), data.worlds.length > 0
        ? ': it weighs all goals alike, and first asks in how many other worlds a design holds.' : '.');
    }
  };

  const marks = () => [
    ...Object.entries(data.names).map(([cell, name]) => ({ i: placeOf.get(Number(cell)), kind: 'named', name })),
    ...best < 0 ? [] : [{ i: best, kind: 'choice' }],
    ...state.design === null ? [] : [{ i: placeOf.get(state.design), kind: 'open' }],
  ].filter(mark => mark.i !== undefined && (passing[mark.i] || !state.only));

  const explain = () => {
    const keeps = shown.reduce((sum, i) => sum + passing[i], 0);
    const items = data.thresholds > 0
      ? [['passes', `keeps every limit: ${count(keeps)}`], ['', `does not${data.passes.includes('u') ? ', or is undecided' : ''}: ${count(shown.length - keeps)}`]]
      : [['passes', `${count(shown.length)} designs`]];
    if (best >= 0) items.push(['choice', isAsReported() ? 'recommended' : data.objectives > 1 ? 'best for these weights' : 'does best']);
    if (Object.keys(data.names).length > 0) items.push(['named', 'has a name']);
    if (state.design !== null) items.push(['open', 'opened below']);
    part('field', '.marks').replaceChildren(...items.map(([kind, words]) => make('li', words, kind)));
  };

  const describe = i => {
    const box = document.createDocumentFragment();
    const name = data.names[data.cells[i]];
    box.append(make('strong', `Design ${data.cells[i]}${name ? `, ${name}` : ''}`));
    const lines = make('dl');
    const also = [state.x, state.y, state.size].map(columnOf).filter(c => c && ![...data.settings, ...data.judged].includes(c));
    for (const column of new Set([...data.settings, ...data.judged, ...also])) {
      lines.append(make('dt', column.name), make('dd', text(column, column.values[i])));
    }
    box.append(lines);
    return box;
  };

  // --- the table ---

  const words = { p: ['\u2713 keeps all', 'pass'], f: ['\u2717 misses one', 'fail'], u: ['? undecided', 'undecided'] };

  const rowOf = (i, head) => {
    const row = make('tr');
    row.tabIndex = 0;
    row.dataset.design = data.cells[i];
    const name = data.names[data.cells[i]];
    const values = [`${data.cells[i]}${name ? `, ${name}` : ''}`,
      ...[...data.settings, ...data.judged].map(column => text(column, column.values[i]))];
    row.append(...values.map(value => make('td', value)));
    if (data.thresholds > 0) {
      const cell = make('td');
      const [told, kind] = data.passes[i] === 'p' && !passing[i] ? ['\u2717 not in every world', 'fail'] : words[data.passes[i]];
      cell.append(make('span', told, `badge ${kind}`));
      row.append(cell);
    }
    [...row.cells].forEach((cell, c) => { cell.dataset.name = head[c]; });
    return row;
  };

  const sort = () => {
    const [first] = goals();
    const sign = first && first.better === 'high' ? -1 : 1;
    order = [...data.cells.keys()];
    if (first) {
      order.sort((a, b) => (first.values[a] === null) - (first.values[b] === null)
        || sign * (first.values[a] - first.values[b]) || a - b);
    }
  };

  const fillTable = () => {
    const [first] = goals();
    const rows = [];
    for (let i = 0; i < order.length && rows.length < rowsMost; i++) {
      if (passing[order[i]] || !state.only) rows.push(order[i]);
    }
    part('list', '.note').textContent = (rows.length < shown.length
      ? `The first ${rowsMost} of ${count(shown.length)} designs` : `${count(shown.length)} designs`)
      + (first ? `, best first by ${first.name}.` : '.') + ' Press Enter on a row, or choose it, to see the design in full.';
    const head = ['design', ...[...data.settings, ...data.judged].map(column => column.name),
      ...data.thresholds > 0 ? ['limits'] : []];
    const table = make('table', undefined, 'cards');
    const top = make('tr');
    top.append(...head.map(name => { const cell = make('th', name); cell.scope = 'col'; return cell; }));
    table.createTHead().append(top);
    table.createTBody().append(...rows.map(i => rowOf(i, head)));
    part('list', '.table-box').replaceChildren(table);
  };

  // --- the address ---

  const standardWorlds = () => new Set(data.areAsked ? data.worlds.map(world => world.number) : []);
  const isSame = (a, b) => a.size === b.size && [...a].every(item => b.has(item));

  const write = () => {
    const query = new URLSearchParams({ x: state.x, y: state.y });
    if (state.size) query.set('size', state.size);
    if (state.only) query.set('only', 'passing');
    if (state.weights.some(weight => weight !== halfWeight)) query.set('weights', state.weights.join('-'));
    if (!isSame(state.worlds, standardWorlds())) query.set('worlds', [...state.worlds].join('-'));
    if (state.design !== null) query.set('design', state.design);
    history.replaceState(null, '', `?${query}`);
  };

  const numbers = (name, otherwise) => asked.has(name)
    ? asked.get(name).split('-').filter(Boolean).map(Number).filter(Number.isFinite) : otherwise;

  const read = () => {
    const known = name => columns.some(column => column.id === asked.get(name)) ? asked.get(name) : null;
    const standard = [...goals(), ...data.judged.slice(data.objectives), ...data.settings].map(column => column.id);
    const design = asked.has('design') ? Number(asked.get('design')) : null;
    const weights = numbers('weights', []);
    state = {
      x: known('x') ?? standard[0],
      y: known('y') ?? standard.find(id => id !== (known('x') ?? standard[0])) ?? standard[0],
      size: known('size'),
      only: asked.get('only') === 'passing',
      weights: goals().map((_, g) => Math.min(100, Math.max(0, weights[g] ?? halfWeight))),
      worlds: new Set(numbers('worlds', standardWorlds()).values()),
      design: placeOf.has(design) ? design : null,
    };
  };

  // --- what a change leads to ---

  const columnOf = id => columns.find(column => column.id === id);

  const drawAll = () => {
    designChart.draw({ x: columnOf(state.x), y: columnOf(state.y), size: columnOf(state.size), shown, passing,
      marks: marks() });
    explain();
  };

  const weigh = () => { choose(); tell(); designChart.mark(marks()); explain(); };

  const filter = () => {
    judge();
    measured = regrets();
    choose();
    tell();
    drawAll();
    fillTable();
  };

  // A measure that nothing judges is asked for when it is wanted.
  const load = async id => {
    const column = columnOf(id);
    if (!column || column.values) return;
    const answer = await fetch(`${main.dataset.designs}/measures/${column.number}`);
    const { unit, values } = await answer.json();
    if (values.length !== data.cells.length) { await renew(); return; } // the run has grown since
    Object.assign(column, { unit, values });
  };

  const open = async (cell, isAsked) => {
    const answer = await fetch(`${main.dataset.designs}/${cell}`);
    if (!answer.ok) return;
    const fresh = new DOMParser().parseFromString(await answer.text(), 'text/html').querySelector('section');
    state.design = cell;
    part('design').replaceWith(fresh);
    designChart.mark(marks());
    explain();
    if (!isAsked) return;
    write();
    const heading = fresh.querySelector('h2');
    heading.tabIndex = -1;
    heading.focus({ preventScroll: true });
    // The chart stays in view as far as there is room.
    const { top } = fresh.getBoundingClientRect();
    if (top > innerHeight * 0.7 || top < 0) scrollBy({ top: top - innerHeight * 0.45 });
  };

  // --- controls ---

  const picker = (name, key, empty) => {
    const [label, select] = [make('label', `${name} `), make('select')];
    if (empty) select.append(new Option(empty, ''));
    const groups = [['What is set', data.settings], ['Goals and limits', data.judged],
      ['Everything else, on average', data.others]];
    for (const [title, members] of groups.filter(group => group[1].length > 0)) {
      const group = make('optgroup');
      group.label = title;
      group.append(...members.map(column => new Option(column.name, column.id)));
      select.append(group);
    }
    select.value = state[key] ?? '';
    select.dataset.key = key;
    select.addEventListener('change', () => pick(key, select.value || null));
    label.append(select);
    return label;
  };

  const pick = (key, id) => {
    const twin = { x: 'y', y: 'x' }[key];
    if (twin && state[twin] === id) state[twin] = state[key]; // two equal axes would show a line: they swap
    state[key] = id;
    const show = () => {
      document.querySelectorAll('#field select').forEach(select => { select.value = state[select.dataset.key] ?? ''; });
      drawAll();
      write();
    };
    if (!id || columnOf(id).values) show(); else load(id).then(show);
  };

  const box = (words, isOn, change) => {
    const [label, input] = [make('label'), make('input')];
    input.type = 'checkbox';
    input.checked = isOn;
    input.addEventListener('change', () => { change(input.checked); filter(); write(); });
    label.append(input, words);
    return label;
  };

  const slider = (column, g) => {
    const [label, input, output] = [make('label', capital(column.name)), make('input'), make('output')];
    const tellShare = () => {
      const all = state.weights.reduce((sum, weight) => sum + weight, 0);
      document.querySelectorAll('#weights output').forEach((share, i) => {
        share.textContent = all > 0 ? `${Math.round(100 * state.weights[i] / all)} %` : '0 %';
      });
    };
    Object.assign(input, { type: 'range', min: 0, max: 100, step: 5, value: state.weights[g] });
    input.addEventListener('input', () => { state.weights[g] = Number(input.value); tellShare(); weigh(); });
    input.addEventListener('change', write); // a browser takes few addresses a second
    label.append(output, input);
    queueMicrotask(tellShare);
    return label;
  };

  const build = () => {
    part('field', '.pickers').replaceChildren(picker('Across', 'x'), picker('Up', 'y'),
      picker('Size', 'size', 'all alike'),
      ...data.thresholds > 0 ? [box('Only designs that keep every limit', state.only, on => { state.only = on; })] : []);
    part('weights').hidden = data.objectives < 2;
    part('weights').replaceChildren(part('weights', 'legend'), ...goals().map(slider));
    const worlds = make('div');
    worlds.append(...data.worlds.map(world => box(capital(world.name), state.worlds.has(world.number),
      on => { if (on) state.worlds.add(world.number); else state.worlds.delete(world.number); })));
    part('worlds').hidden = data.worlds.length === 0;
    part('worlds').replaceChildren(part('worlds', 'legend'), worlds);
  };

  // --- start, and start again with new results ---

  const renew = async () => {
    const answer = await fetch(main.dataset.designs);
    if (!answer.ok) { part('balance', 'h2').textContent = await answer.text() || 'The designs cannot be read.'; return; }
    const hadStandardWorlds = state && isSame(state.worlds, standardWorlds());
    data = await answer.json();
    if (hadStandardWorlds) state.worlds = standardWorlds(); // new designs may have met more of them
    data.others.forEach(column => { column.limits = []; });
    columns = [...data.settings, ...data.judged, ...data.others];
    placeOf = new Map(data.cells.map((cell, i) => [cell, i]));
    sort();
    if (!state) read();
    await Promise.all([state.x, state.y, state.size].map(load));
    build();
    filter();
    if (state.design !== null) await open(state.design, false);
    main.dataset.ready = 'true';
  };

  // New results wait until the reader wants them.
  main.addEventListener('renew', event => {
    event.preventDefault();
    const now = event.detail;
    if (now.dataset.version !== main.dataset.version) part('fresh').hidden = false;
    part('fresh', 'button').onclick = async () => {
      part('fresh').hidden = true;
      main.dataset.version = now.dataset.version;
      await renew();
      part('missing').textContent = now.querySelector('#missing').textContent;
    };
  });

  const chosen = event => event.target.closest('[data-design]');
  main.addEventListener('click', event => {
    if (!chosen(event)) return;
    event.preventDefault();
    open(Number(chosen(event).dataset.design), true);
  });
  main.addEventListener('keydown', event => {
    if (event.key === 'Enter' && event.target.matches('tr[data-design]')) open(Number(event.target.dataset.design), true);
  });
  designChart.start(part('field', '.plot'), { describe, pick: i => open(data.cells[i], true) });
  renew();
})();
