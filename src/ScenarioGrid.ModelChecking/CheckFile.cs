using System.Numerics;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Formulas;
using ScenarioGrid.Engine.Yaml;
using Scope = System.Collections.Immutable.ImmutableDictionary<string, ScenarioGrid.ModelChecking.Term>;

namespace ScenarioGrid.ModelChecking;

/// <summary>Reads, verifies and compiles a model file. Errors are reported together, each with its location.</summary>
public sealed class CheckFile
{
    private static readonly string[] Keys =
    [
        "version", "model", "description", "constants", "sweep", "variables", "define", "actions", "invariants",
        "goals", "leads-to", "fair", "symmetry", "never-enabled", "deadlock", "replay",
    ];

    private readonly SpecMap _root;
    private readonly KeyReader _keys;
    private readonly FormulaBinder _binder = new();
    private readonly DeclarationReader _declarations;
    private readonly List<string> _actionNames = [];
    private readonly List<ActionInstance> _instances = [];
    private readonly List<BoundRule> _rules = [];
    private readonly List<BoundLeadsTo> _leadsTo = [];
    private SymmetryVerifier _symmetry = new([]);
    private int _parameterCombinations;

    private CheckFile(SpecMap root, DiagnosticBag problems)
    {
        _root = root;
        _keys = new KeyReader(problems);
        _declarations = new DeclarationReader(_keys, _binder);
    }

    private DiagnosticBag Problems => _keys.Problems;

    /// <summary>Returns the compiled model, or null after reporting at least one error.</summary>
    /// <param name="file">Name of the file, for messages.</param>
    /// <param name="bytes">Content of the file.</param>
    /// <param name="constants">Values that override constants of the file.</param>
    /// <param name="problems">Receives the errors.</param>
    public static CheckModel? Read(
        string file, byte[] bytes, IReadOnlyDictionary<string, BigInteger> constants, DiagnosticBag problems)
    {
        ArgumentNullException.ThrowIfNull(constants);
        ArgumentNullException.ThrowIfNull(problems);
        return SpecReader.Read(file, bytes, problems) is { } node
            && new KeyReader(problems).As<SpecMap>(node, "a model file", "a map") is { } root
            && !problems.HasErrors
                ? new CheckFile(root, problems).ReadModel(constants)
                : null;
    }

    private CheckModel? ReadModel(IReadOnlyDictionary<string, BigInteger> overrides)
    {
        _keys.CheckKnown(_root, Keys);
        _keys.Integer(_root, "version", 1, 1, 1);
        _declarations.Read(_root, overrides);
        CheckNames(_root, overrides.Keys, _declarations.Constants.Keys, "constant");
        if (Problems.HasErrors || CreateLayout() is not { } layout)
        {
            return null;
        }

        var symmetry = ReadSymmetry();
        ReadActions();
        ReadRules("invariants", isGoal: false);
        ReadRules("goals", isGoal: true);
        ReadLeadsTo();
        var neverEnabled = ReadNeverEnabled();
        var fair = ReadGroups("fair", _actionNames, "action");
        var replay = ReadReplay();
        var name = _keys.OptionalText(_root, "model") ?? "";
        var description = _keys.OptionalText(_root, "description") ?? "";
        var deadlock = _keys.OptionalText(_root, "deadlock");
        if (deadlock is not (null or "fault"))
        {
            Problems.Add(_root, "CHOICE", "deadlock must be 'fault', or be left out");
        }

        if (_rules.Count + _leadsTo.Count > ModelLimits.MaxRules)
        {
            Problems.Add(_root, "RANGE", $"a model has at most {ModelLimits.MaxRules} properties; split the file");
        }

        if (Problems.HasErrors)
        {
            return null;
        }

        var compiler = new TermCompiler(layout);
        return new CheckModel
        {
            Name = name,
            Description = description,
            Constants = _declarations.Constants,
            Layout = layout,
            DeclaredActions = [.. _actionNames.Select(n => new DeclaredAction(n, neverEnabled.Contains(n)))],
            Actions = [.. _instances.Select(instance => instance.Name)],
            DeclarationOfAction = [.. _instances.Select(instance => instance.Action)],
            AddSuccessors = compiler.CompileActions(_instances),
            Rules = [.. _rules.Select(rule => rule.Compile(compiler))],
            LeadsToProperties = [.. _leadsTo.Select(rule => rule.Compile(compiler))],
            FairGroups = [.. fair.Select(group => group.Select(n => _actionNames.IndexOf(n)).ToHashSet())],
            Symmetry = [.. symmetry.Select(group => group.Select(layout.GetField).ToArray())],
            ChecksDeadlock = deadlock is not null,
            Replay = replay,
        };
    }

    private StateLayout? CreateLayout()
    {
        try
        {
            return new StateLayout(_declarations.Variables);
        }
        catch (ArgumentException e)
        {
            Problems.Add(_root, "STATE_SIZE", e.Message);
            return null;
        }
    }

    private List<string[]> ReadSymmetry()
    {
        string[] arrays = [.. _declarations.Variables.Where(v => v.Count > 0).Select(v => v.Name)];
        var groups = ReadGroups("symmetry", arrays, "array");
        if (Problems.HasErrors || !_root.TryGet("symmetry", out var node))
        {
            return [];
        }

        var names = groups.SelectMany(group => group).ToList();
        var variables = groups.Select(group => group.Select(name => _binder.Variables[name]).ToList()).ToList();
        if (groups.Count > ModelLimits.MaxSymmetryGroups)
        {
            Problems.Add(node, "SYMMETRY", $"list at most {ModelLimits.MaxSymmetryGroups} groups");
        }
        else if (names.Distinct().Count() < names.Count)
        {
            Problems.Add(node, "SYMMETRY", "an array is listed twice; list it in one group only");
        }
        else if (variables.Exists(group => group.Exists(array => array.Count != group[0].Count)))
        {
            Problems.Add(node, "SYMMETRY", "the arrays of a group must have the same length");
        }
        else
        {
            _symmetry = new SymmetryVerifier(variables);
        }

        return groups;
    }

    private void ReadActions()
    {
        foreach (var entry in _keys.Map(_root, "actions")?.Entries ?? [])
        {
            if (_declarations.ReadKey(entry, FormulaParser.ParseActionHead) is not { } head)
            {
                continue;
            }

            if (_actionNames.Contains(head.Text))
            {
                Problems.Add(entry.Value, "DUPLICATE_NAME", $"'{head.Text}' is already an action; choose another name");
            }

            _actionNames.Add(head.Text);
            if (_declarations.ReadKey(entry, _ => ExpandParameters(head)) is { } scopes)
            {
                _instances.AddRange(_declarations.ReadValue(entry, text => BindAction(head, text, scopes)) ?? []);
            }
        }
    }

    /// <summary>Returns one scope for each combination of an action's parameter values.</summary>
    private List<Scope> ExpandParameters(Syntax head)
    {
        var remaining = ModelLimits.MaxActionInstances - _parameterCombinations;
        List<Scope> scopes = [FormulaBinder.GlobalScope];
        foreach (var range in head.Operands)
        {
            scopes = [.. scopes.SelectMany(scope => _binder.Expand(range, scope)).Take(remaining + 1)];
            CheckCount();
        }

        CheckCount();
        _parameterCombinations += scopes.Count;
        return scopes;

        void CheckCount()
        {
            if (scopes.Count > remaining)
            {
                throw new FormulaException(
                    $"the model is too large: its actions have more than {ModelLimits.MaxActionInstances} "
                    + "combinations of parameter values; use smaller ranges", offset: 0);
            }
        }
    }

    private List<ActionInstance> BindAction(Syntax head, string text, List<Scope> scopes)
    {
        var syntax = FormulaParser.ParseAction(text);
        var instances = new List<ActionInstance>();
        foreach (var scope in scopes)
        {
            var guard = _binder.BindCondition(syntax.Guard, scope);
            var assignments = syntax.Assignments.Select(a => _binder.BindAssignment(a.Target, a.Value, scope)).ToList();
            var isNeverEnabled = guard.Max.IsZero;
            if (isNeverEnabled && !guard.MayFail)
            {
                continue;
            }

            var arguments = string.Join(", ", head.Operands.Select(range => scope[range.Text].Min));
            var name = head.Operands.Count == 0 ? head.Text : $"{head.Text}({arguments})";
            var instance = new ActionInstance(name, _actionNames.Count - 1, guard, isNeverEnabled ? [] : assignments);
            _binder.Admit(instance.Terms, offset: 0);
            instances.Add(instance);
        }

        _symmetry.VerifyAction(instances);
        return instances;
    }

    private void ReadRules(string key, bool isGoal)
    {
        foreach (var entry in _keys.OptionalMap(_root, key)?.Entries ?? [])
        {
            if (_declarations.ReadValue(entry, text => BindRule(entry.Key, text, isGoal)) is { } rule)
            {
                _rules.Add(rule);
            }
        }
    }

    private BoundRule BindRule(string name, string text, bool isGoal)
    {
        var syntax = FormulaParser.ParseFormula(text);
        var condition = BindStateCondition(syntax);
        _symmetry.VerifyCondition(condition);
        var premises = new List<(string Text, Term Condition)>();
        foreach (var premise in isGoal ? [] : Premises.Find(syntax, text))
        {
            // The search visits only one of the states that differ by a symmetry. A premise (the left side of an
            // implication) therefore counts as true if any of its permutations is true.
            var permutations = new List<Term>();
            foreach (var term in _symmetry.Orbit(_binder.BindCondition(premise.Condition, FormulaBinder.GlobalScope)))
            {
                _binder.Admit([term], premise.Condition.Start);
                permutations.Add(term);
            }

            premises.Add((premise.Text, Term.Join(TermKind.Any, [.. permutations])));
        }

        return new BoundRule(name, text, isGoal, condition, premises);
    }

    private void ReadLeadsTo()
    {
        foreach (var entry in _keys.OptionalMap(_root, "leads-to")?.Entries ?? [])
        {
            var rule = _declarations.ReadValue(entry, text =>
            {
                var (premise, consequence) = FormulaParser.ParseLeadsTo(text);
                return new BoundLeadsTo(entry.Key, text, BindStateCondition(premise), BindStateCondition(consequence));
            });
            if (rule is not null)
            {
                _leadsTo.Add(rule);
            }
        }
    }

    private Term BindStateCondition(Syntax syntax)
    {
        var condition = _binder.BindCondition(syntax, FormulaBinder.GlobalScope);
        _binder.Admit([condition], syntax.Start);
        return condition;
    }

    /// <summary>Returns the actions that the file declares to be never enabled with these constants.</summary>
    private HashSet<string> ReadNeverEnabled()
    {
        var names = new HashSet<string>(StringComparer.Ordinal);
        foreach (var entry in _keys.OptionalMap(_root, "never-enabled")?.Entries ?? [])
        {
            CheckNames(entry.Value, [entry.Key], _actionNames, "action");
            var condition = _declarations.ReadValue(entry, text =>
                BindStateCondition(FormulaParser.ParseFormula(text)) is { IsConstant: true } constant
                    ? constant
                    : throw new FormulaException("write 'true' or a condition on constants", offset: 0));
            if (condition is { Min.IsOne: true })
            {
                names.Add(entry.Key);
            }
        }

        return names;
    }

    private SpecMap? ReadReplay()
    {
        var replay = _keys.OptionalMap(_root, "replay");
        if (replay is not null && _keys.OptionalMap(replay, "actions") is { } actions)
        {
            CheckNames(actions, actions.Entries.Select(entry => entry.Key), _actionNames, "action");
        }

        return replay;
    }

    /// <summary>Reads a list of groups. A group is a list of names or a single name.</summary>
    private List<string[]> ReadGroups(string key, IReadOnlyCollection<string> known, string kind)
    {
        var groups = new List<string[]>();
        foreach (var item in _keys.OptionalList(_root, key)?.Items ?? [])
        {
            var members = item is SpecList list ? list.Items : [item];
            string[] names = [.. members.Select(m => _keys.As<SpecScalar>(m, key, "names")?.Text).OfType<string>()];
            CheckNames(item, names, known, kind);
            if (names.Length > 0)
            {
                groups.Add(names);
            }
        }

        return groups;
    }

    private void CheckNames(SpecNode at, IEnumerable<string> names, IReadOnlyCollection<string> known, string kind)
    {
        // After an exceeded limit, declarations are skipped and their names would be reported as unknown.
        if (_binder.IsExhausted || Problems.Count > DiagnosticBag.MaxShown)
        {
            return;
        }

        foreach (var name in names.Except(known).Take(DiagnosticBag.MaxShown))
        {
            Problems.Add(at, "UNKNOWN_NAME", $"there is no {kind} '{name}'{Suggestion.Text(name, known)}");
        }
    }

    private sealed record BoundRule(
        string Name, string Text, bool IsGoal, Term Condition, List<(string Text, Term Condition)> Premises)
    {
        public StateRule Compile(TermCompiler compiler) => new(
            Name, Text, IsGoal, compiler.CompileCondition(Condition),
            [.. Premises.Select(premise => new Premise(premise.Text, compiler.CompileCondition(premise.Condition)))]);
    }

    private sealed record BoundLeadsTo(string Name, string Text, Term Premise, Term Consequence)
    {
        public LeadsTo Compile(TermCompiler compiler) =>
            new(Name, Text, compiler.CompileCondition(Premise), compiler.CompileCondition(Consequence));
    }
}
