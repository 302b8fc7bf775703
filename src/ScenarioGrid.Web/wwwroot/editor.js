// The editor of campaign files: completion by the schema, problems at their lines, and a link that holds the text.
(() => {
  'use strict';
  const area = document.querySelector('textarea');
  const [facts, list, share] = ['facts', 'problems', 'share'].map(id => document.getElementById(id));
  const asked = facts.textContent;

  // --- a text in an address ---

  const through = async (bytes, stream) => new Uint8Array(
    await new Response(new Blob([bytes]).stream().pipeThrough(stream)).arrayBuffer());
  const pack = async text => {
    const bytes = await through(new TextEncoder().encode(text), new CompressionStream('deflate-raw'));
    return btoa(Array.from(bytes, b => String.fromCharCode(b)).join(''))
      .replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');
  };
  const unpack = async packed => {
    const bytes = Uint8Array.from(atob(packed.replaceAll('-', '+').replaceAll('_', '/')), c => c.charCodeAt(0));
    return new TextDecoder().decode(await through(bytes, new DecompressionStream('deflate-raw')));
  };

  // --- completion ---

  let words = null;

  // Where a position is: the keys that lead there, and the map that it is in, as far as it is written.
  const placeOf = (editor, at) => {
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

  const follow = (node, map) => {
    if (!node) return [];
    if (node.$ref) return follow(words.schema.definitions[node.$ref.split('/').pop()], map);
    const chosen = (node.allOf || []).filter(rule => !rule.if
      || Object.entries(rule.if.properties).every(([key, value]) => value.const === map[key]));
    return [node, ...chosen.flatMap(rule => follow(rule.then || rule, map)),
      ...(node.anyOf || []).flatMap(one => follow(one, map))];
  };

  const child = (nodes, key, map) => nodes.flatMap(node => follow(
    key === '[]' ? node.items : (node.properties && node.properties[key])
      || (typeof node.additionalProperties === 'object' ? node.additionalProperties : null), map));

  const instancesIn = editor => {
    const kinds = {};
    const named = /^\s+([A-Za-z][\w-]*):\s*(?:\{|\r?\n\s+)\s*kind:\s*([\w-]+)/gm;
    for (const hit of editor.getValue().matchAll(named)) kinds[hit[1]] = hit[2];
    return kinds;
  };

  // instance.parameter where settings are named, instance.measure.statistic where results are.
  const dotted = (editor, typed, isResult) => {
    const kinds = instancesIn(editor);
    const parts = typed.split('.');
    if (parts.length === 1) return Object.entries(kinds).map(([name, kind]) => [name + '.', kind]);
    const kind = kinds[parts[0]];
    if (!kind) return [];
    if (isResult && parts.length > 2) return words.statistics.map(name => [`${parts[0]}.${parts[1]}.${name}`, '']);
    if (isResult) return (words.measures[kind] || []).map(m => [`${parts[0]}.${m.name}.`, m.text]);
    const known = words.schema.definitions['kind:' + kind];
    return Object.entries(known.properties).filter(([name]) => name !== 'kind')
      .map(([name, about]) => [`${parts[0]}.${name}`, about.description || '']);
  };

  const choices = (editor, at) => {
    const line = editor.getLine(at.line).slice(0, at.ch);
    const frames = placeOf(editor, at);
    const section = frames.length > 1 ? frames[1].key : null;
    const typed = /[\w.\-]*$/.exec(line)[0];
    const isValue = /(?:^|[\s{,])"?[\w.\- >|]+"?:\s+[^,{}[\]]*$/.test(line) && !/[{,]\s*[\w.\-]*$/.test(line);
    let nodes = [words.schema];
    frames.slice(1).forEach(frame => { nodes = child(nodes, frame.key, frame.map); });
    if (['sweep', 'uncertainties', 'current', 'presets'].includes(section) && !isValue) {
      return { typed, found: dotted(editor, typed, false) };
    }
    if (['objectives', 'limits', 'measures'].includes(section) && (isValue || section === 'limits')) {
      const verbs = section === 'objectives' && !/minimi|maximi/.test(line) ? [['minimise ', ''], ['maximise ', '']] : [];
      return { typed, found: [...verbs, ...dotted(editor, typed, true)] };
    }
    if (isValue) {
      const key = /([\w.\-]+)"?:\s+[^:]*$/.exec(line)[1];
      const map = frames.at(-1).key === key ? frames.at(-2).map : frames.at(-1).map;
      const values = child(nodes, key, map).concat(frames.at(-1).key === key ? nodes : []);
      const known = values.flatMap(v => v.enum || (v.const !== undefined ? [v.const] : v.type === 'boolean' ? [true, false] : []));
      const about = values.find(v => v.description);
      const names = !known.length && !about ? Object.entries(instancesIn(editor)) : [];
      return { typed, found: known.length ? known.map(v => [String(v), '']) : names.length ? names
        : values.flatMap(v => (v.examples || []).map(e => [String(e), v.description || ''])) };
    }
    const have = frames.at(-1).map;
    const keys = new Map(nodes.flatMap(node => Object.entries(node.properties || {})));
    return { typed, found: [...keys].filter(([key]) => !(key in have) || key === typed)
      .map(([key, about]) => [key + ': ', about.description || '']) };
  };

  const hint = async editor => {
    words ??= await (await fetch('/try/words.json')).json();
    const at = editor.getCursor();
    const { typed, found } = choices(editor, at);
    const wanted = typed.toLowerCase();
    return {
      from: { line: at.line, ch: at.ch - typed.length },
      to: at,
      list: found.filter(([text]) => text.toLowerCase().includes(wanted) && text !== typed).slice(0, 200)
        .sort((a, b) => b[0].toLowerCase().startsWith(wanted) - a[0].toLowerCase().startsWith(wanted))
        .map(([text, about]) => ({
          text,
          render: place => {
            place.append(text.trim());
            const note = document.createElement('small');
            note.textContent = about.length > 90 ? about.slice(0, 90) + '\u2026' : about;
            place.append(note);
          },
        })),
    };
  };

  // --- the editor ---

  const editor = CodeMirror.fromTextArea(area, {
    mode: 'yaml', lineNumbers: true, lineWrapping: false, tabSize: 2, viewportMargin: Infinity,
    gutters: ['marks', 'CodeMirror-linenumbers'],
    extraKeys: {
      'Ctrl-Space': 'autocomplete',
      Tab: e => e.somethingSelected() ? e.indentSelection('add') : e.replaceSelection('  '),
      // Tab writes spaces, so there is another way out for the keyboard.
      Esc: () => document.querySelector('.actions button').focus(),
    },
    hintOptions: { hint, completeSingle: false },
  });
  editor.getInputField().setAttribute('aria-label', area.getAttribute('aria-label') + '; Escape leaves it');

  const mark = ({ line, column, text }, kind) => {
    const at = Math.max(0, line - 1);
    editor.addLineClass(at, 'background', kind);
    const sign = document.createElement('span');
    sign.textContent = kind === 'wrong' ? '\u2717' : '!';
    sign.title = text;
    editor.setGutterMarker(at, 'marks', sign);
    const item = document.createElement('li');
    const go = document.createElement('button');
    go.type = 'button';
    go.textContent = `Line ${line}: ${text.length > 200 ? text.slice(0, 200) + '\u2026' : text}`;
    go.title = text;
    go.addEventListener('click', () => { editor.focus(); editor.setCursor(at, Math.max(0, column - 1)); });
    item.append(go);
    list.append(item);
  };

  let asking = 0;
  let timing;
  const check = async () => {
    const now = ++asking;
    clearTimeout(timing);
    const answer = await fetch('/try/check', { method: 'POST', body: editor.getValue() });
    const found = answer.ok ? await answer.json() : { problems: [{ line: 1, column: 1, text: await answer.text() }] };
    if (now !== asking) return;
    list.replaceChildren();
    editor.clearGutter('marks');
    editor.eachLine(line => ['wrong', 'doubtful'].forEach(kind => editor.removeLineClass(line, 'background', kind)));
    found.problems.forEach(problem => mark(problem, 'wrong'));
    (found.warnings || []).forEach(problem => mark(problem, 'doubtful'));
    const count = found.problems.length;
    facts.textContent = found.facts || (count === 1 ? 'One problem keeps it from running.'
      : `${count} problems keep it from running.`);
    if (found.facts) timing = setTimeout(async () => {
      const answer = await fetch('/try/time', { method: 'POST', body: editor.getValue() });
      if (answer.ok && now === asking) facts.textContent = `${found.facts} ${await answer.text()}`;
    }, 1200);
    const run = document.querySelector('.main');
    if (run) run.disabled = count > 0;
    document.documentElement.dataset.checked = String(now);
  };

  let waiting;
  editor.on('change', (_, change) => {
    clearTimeout(waiting);
    waiting = setTimeout(check, 300);
    if (change.origin === '+input' && /^[\w.]$/.test(change.text.join(''))) editor.showHint();
  });

  share.hidden = false;
  share.addEventListener('click', async () => {
    history.replaceState(null, '', '/try#' + await pack(editor.getValue()));
    await navigator.clipboard?.writeText(location.href).catch(() => {});
    share.textContent = 'The address of this page is the link now';
  });

  const begin = async () => {
    if (location.hash.length > 1) editor.setValue(await unpack(location.hash.slice(1)).catch(() => area.value));
    await check();
    if (asked) facts.textContent = asked;
  };
  begin();
})();
