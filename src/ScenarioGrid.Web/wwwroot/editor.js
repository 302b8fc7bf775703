// The campaign editor of the page What if. It completes names from the schema, and marks errors at their lines.
// The text area holds the text, into which the page also writes the changes of the other tabs.
(() => {
  'use strict';
  const area = document.querySelector('textarea');
  const [tab, facts, list, files, inputs] = ['yaml-tab', 'facts', 'problems', 'files', 'inputs']
    .map(id => document.getElementById(id));

  // --- Completion ---

  let completions = null;

  // Returns the keys that lead to a position, each with the entries of its mapping up to that position.
  const parseContext = (editor, at) => {
    const frames = [{ indent: -1, key: null, map: {} }];
    for (let n = 0; n <= at.line; n++) {
      const whole = editor.getLine(n);
      const line = (n === at.line ? whole.slice(0, at.ch) : whole).replace(/(^|\s)#.*$/, '');
      if (!line.trim() && n < at.line) continue;
      if (!frames.some(f => f.flow)) {
        const indent = line.search(/\S|$/) + (/^\s*- /.test(line) ? 2 : 0);
        while (frames.length > 1 && frames.at(-1).indent >= indent) frames.pop();
        if (/^\s*- /.test(line)) frames.push({ indent: indent - 1, key: '[]', map: {} });
      }
      const pattern = /([{[])|([}\]])|(?<=^|[\s{,])"?([\w.\- >|]+?)"?:(?=\s|$)\s*([^\s,{}[\]][^,{}[\]]*)?/g;
      for (let hit; (hit = pattern.exec(line));) {
        const top = frames.at(-1);
        if (hit[1]) frames.push({ flow: true, indent: 1e9, key: hit[1] === '[' ? '[]' : top.last, map: {} });
        else if (hit[2]) frames.pop();
        else {
          const key = hit[3].replace(/^- /, '').trim();
          const owner = top.flow ? top : frames.at(-1);
          owner.map[key] = (hit[4] || '').trim();
          owner.last = key;
          if (!top.flow && !hit[4] && !/[{[]/.test(line.slice(pattern.lastIndex))) {
            frames.push({ indent: line.search(/\S/) + (/^\s*- /.test(line) ? 2 : 0), key, map: {} });
          }
        }
      }
    }
    return frames;
  };

  const resolveSchema = (node, map) => {
    if (!node) return [];
    if (node.$ref) return resolveSchema(completions.schema.definitions[node.$ref.split('/').pop()], map);
    const chosen = (node.allOf || []).filter(rule => !rule.if
      || Object.entries(rule.if.properties).every(([key, value]) => value.const === map[key]));
    return [node, ...chosen.flatMap(rule => resolveSchema(rule.then || rule, map)),
      ...(node.anyOf || []).flatMap(one => resolveSchema(one, map))];
  };

  const child = (nodes, key, map) => nodes.flatMap(node => resolveSchema(
    key === '[]' ? node.items : (node.properties && node.properties[key])
      || (typeof node.additionalProperties === 'object' ? node.additionalProperties : null), map));

  const findInstances = editor => {
    const kinds = {};
    const named = /^\s+([A-Za-z][\w-]*):\s*(?:\{|\r?\n\s+)\s*kind:\s*([\w-]+)/gm;
    for (const hit of editor.getValue().matchAll(named)) kinds[hit[1]] = hit[2];
    return kinds;
  };

  // Completes instance.parameter for settings, and instance.measure.statistic for results.
  const completeDottedName = (editor, typed, isResult) => {
    const kinds = findInstances(editor);
    const parts = typed.split('.');
    if (parts.length === 1) return Object.entries(kinds).map(([name, kind]) => [name + '.', kind]);
    const kind = kinds[parts[0]];
    if (!kind) return [];
    if (isResult && parts.length > 2) return completions.statistics.map(name => [`${parts[0]}.${parts[1]}.${name}`, '']);
    if (isResult) return (completions.measures[kind] || []).map(m => [`${parts[0]}.${m.name}.`, m.text]);
    const known = completions.schema.definitions['kind:' + kind];
    return Object.entries(known.properties).filter(([name]) => name !== 'kind')
      .map(([name, about]) => [`${parts[0]}.${name}`, about.description || '']);
  };

  const allowedValues = node => {
    if (node.enum) return node.enum;
    if (node.const !== undefined) return [node.const];
    return node.type === 'boolean' ? [true, false] : [];
  };

  const findCompletions = (editor, at) => {
    const line = editor.getLine(at.line).slice(0, at.ch);
    const frames = parseContext(editor, at);
    const section = frames.length > 1 ? frames[1].key : null;
    const typed = /[\w.\-]*$/.exec(line)[0];
    const isValue = /(?:^|[\s{,])"?[\w.\- >|]+"?:\s+[^,{}[\]]*$/.test(line) && !/[{,]\s*[\w.\-]*$/.test(line);
    let nodes = [completions.schema];
    frames.slice(1).forEach(frame => { nodes = child(nodes, frame.key, frame.map); });
    if (['sweep', 'uncertainties', 'current', 'presets'].includes(section) && !isValue) {
      return { typed, found: completeDottedName(editor, typed, false) };
    }
    if (['objectives', 'limits', 'measures'].includes(section) && (isValue || section === 'limits')) {
      const verbs = section === 'objectives' && !/minimi|maximi/.test(line) ? [['minimise ', ''], ['maximise ', '']] : [];
      return { typed, found: [...verbs, ...completeDottedName(editor, typed, true)] };
    }
    if (isValue) {
      const key = /([\w.\-]+)"?:\s+[^:]*$/.exec(line)[1];
      const map = frames.at(-1).key === key ? frames.at(-2).map : frames.at(-1).map;
      const values = child(nodes, key, map).concat(frames.at(-1).key === key ? nodes : []);
      const known = values.flatMap(allowedValues);
      const about = values.find(v => v.description);
      const names = !known.length && !about ? Object.entries(findInstances(editor)) : [];
      if (known.length) return { typed, found: known.map(v => [String(v), '']) };
      const examples = values.flatMap(v => (v.examples || []).map(e => [String(e), v.description || '']));
      return { typed, found: names.length ? names : examples };
    }
    const existing = frames.at(-1).map;
    const keys = new Map(nodes.flatMap(node => Object.entries(node.properties || {})));
    return { typed, found: [...keys].filter(([key]) => !(key in existing) || key === typed)
      .map(([key, about]) => [key + ': ', about.description || '']) };
  };

  const hint = async editor => {
    completions ??= await (await fetch('what-if/completions.json')).json();
    const at = editor.getCursor();
    const { typed, found } = findCompletions(editor, at);
    const query = typed.toLowerCase();
    return {
      from: { line: at.line, ch: at.ch - typed.length },
      to: at,
      list: found.filter(([text]) => text.toLowerCase().includes(query) && text !== typed).slice(0, 200)
        .sort((a, b) => b[0].toLowerCase().startsWith(query) - a[0].toLowerCase().startsWith(query))
        .map(([text, about]) => ({
          text,
          render: element => {
            element.append(text.trim());
            const note = document.createElement('small');
            note.textContent = about.length > 90 ? about.slice(0, 90) + '\u2026' : about;
            element.append(note);
          },
        })),
    };
  };

  // --- The editor ---

  const editor = CodeMirror(element => area.after(element), {
    value: area.value,
    mode: 'yaml', lineNumbers: true, lineWrapping: false, tabSize: 2, viewportMargin: Infinity,
    gutters: ['marks', 'CodeMirror-linenumbers'],
    extraKeys: {
      'Ctrl-Space': 'autocomplete',
      Tab: e => e.somethingSelected() ? e.indentSelection('add') : e.replaceSelection('  '),
      // Tab inserts spaces, so Escape moves the focus out of the editor.
      Esc: () => document.getElementById('download').focus(),
    },
    hintOptions: { hint, completeSingle: false },
  });
  editor.getInputField().setAttribute('aria-label', area.getAttribute('aria-label') + '. Press Escape to leave the editor.');

  area.hidden = true;

  // Lets the page update its estimates.
  const notifyPage = name => area.dispatchEvent(new Event(name));

  const create = (tag, text) => Object.assign(document.createElement(tag), { textContent: text });

  const mark = ({ file, line, column, text }, kind) => {
    const label = kind === 'error' ? '' : 'Warning: ';
    const item = Object.assign(document.createElement('li'), { className: kind });
    list.append(item);
    if (file) {
      item.textContent = `${label}${file}:${line}: ${text}`;
      return;
    }
    const at = Math.max(0, line - 1);
    editor.addLineClass(at, 'background', kind);
    const marker = document.createElement('span');
    marker.textContent = kind === 'error' ? '\u2717' : '!';
    marker.title = text;
    editor.setGutterMarker(at, 'marks', marker);
    const link = document.createElement('button');
    link.type = 'button';
    link.textContent = `${label}Line ${line}: ${text.length > 500 ? text.slice(0, 500) + '\u2026' : text}`;
    link.title = text;
    link.addEventListener('click', () => { editor.focus(); editor.setCursor(at, Math.max(0, column - 1)); });
    item.append(link);
  };

  // --- Input files ---

  // Sends a change to an uploaded file, and returns the error message, if any.
  const changeFile = async (method, name, body) => {
    try {
      const response = await fetch('what-if/files/' + encodeURIComponent(name), { method, body });
      return response.ok ? '' : await response.text();
    } catch {
      return `${name} could not be sent to the server.`;
    }
  };

  const showFiles = names => files.querySelector('ul').replaceChildren(...names.map(name => {
    const remove = Object.assign(create('button', 'Remove'), { type: 'button', ariaLabel: `Remove ${name}` });
    remove.addEventListener('click', async () => {
      files.querySelector('p').textContent = await changeFile('DELETE', name);
      notifyPage('fileschanged');
      await check();
    });
    const item = create('li', name + ' ');
    item.append(remove);
    return item;
  }));

  const showInputs = found => inputs.replaceChildren(...found.flatMap(({ title, figures }) => {
    const table = Object.assign(document.createElement('dl'), { className: 'facts-list' });
    figures.forEach(([label, value]) => table.append(create('dt', label), create('dd', value)));
    return [create('h2', title), table];
  }));

  const upload = async ({ target: picker }) => {
    const maxBytes = Number(picker.dataset.maxBytes);
    const errors = [];
    facts.textContent = 'Reading the files\u2026';
    for (const file of [...picker.files]) {
      errors.push(file.size <= maxBytes ? await changeFile('PUT', file.name, file)
        : `${file.name} is larger than ${maxBytes >> 20} MiB; start scenariogrid ui with --data FOLDER instead.`);
    }
    picker.value = ''; // Choosing the same file again must replace it.
    files.querySelector('p').textContent = errors.filter(Boolean).join(' ');
    notifyPage('fileschanged');
    await check();
  };

  const writeCampaign = async () => {
    const error = files.querySelector('p');
    try {
      const response = await fetch('what-if/starter', { method: 'POST' });
      const text = await response.text();
      error.textContent = response.ok ? '' : text;
      if (response.ok) editor.setValue(text);
    } catch {
      error.textContent = 'The server could not be reached.';
    }
  };

  if (files) {
    files.hidden = false;
    document.getElementById('starter').addEventListener('click', writeCampaign);
    files.querySelector('input').addEventListener('change', upload);
  }

  // --- Validation ---

  let request;
  let checkTimer;
  let estimateTimer;
  let checkCount = 0;

  const post = async (url, signal) => {
    const response = await fetch(url, { method: 'POST', body: editor.getValue(), signal })
      .catch(() => { throw new Error('the server is not responding'); });
    if (response.redirected || response.status === 401) throw new Error('the session has ended; reload the page');
    if (!response.ok) throw new Error(await response.text());
    return response;
  };

  const showCheck = found => {
    if (found.files) showFiles(found.files);
    showInputs(found.inputs || []);
    list.replaceChildren();
    editor.clearGutter('marks');
    editor.eachLine(line => ['error', 'warning'].forEach(kind => editor.removeLineClass(line, 'background', kind)));
    found.problems.forEach(problem => mark(problem, 'error'));
    (found.warnings || []).forEach(problem => mark(problem, 'warning'));
    const count = found.problems.length;
    facts.textContent = found.facts || (count === 1 ? 'The campaign has one error.'
      : `The campaign has ${count} errors.`);
  };

  const estimateTime = async signal => {
    const time = await post('what-if/time', signal).then(response => response.text()).catch(() => '');
    if (!signal.aborted) facts.textContent += ` ${time}`;
  };

  const cancel = () => {
    request?.abort();
    [checkTimer, estimateTimer].forEach(clearTimeout);
  };

  const check = async () => {
    cancel();
    const { signal } = request = new AbortController();
    const found = await post('what-if/check', signal).then(response => response.json())
      .catch(problem => ({ problems: [], facts: `The text was not checked: ${problem.message}`, isUnchecked: true }));
    if (signal.aborted) return;
    showCheck(found);
    if (found.facts && !found.isUnchecked) estimateTimer = setTimeout(estimateTime, 1200, signal);
    document.documentElement.dataset.checked = String(++checkCount);
  };

  editor.on('change', (_, change) => {
    if (change.origin !== 'page') {
      area.value = editor.getValue();
      notifyPage('edited');
    }
    cancel();
    if (!tab.hidden) checkTimer = setTimeout(check, 300);
    if (change.origin === '+input' && /^[\w.]$/.test(change.text.join(''))) editor.showHint();
  });

  area.addEventListener('showtext', ({ detail: text }) => {
    const end = { line: editor.lineCount(), ch: 0 };
    if (text !== editor.getValue()) editor.replaceRange(text, { line: 0, ch: 0 }, end, 'page');
  });

  // The editor cannot measure its lines while its tab is hidden.
  tab.addEventListener('tabshown', () => { editor.refresh(); check(); });
  if (!tab.hidden && area.value) check();
})();
