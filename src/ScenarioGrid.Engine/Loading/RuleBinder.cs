using System.Collections.Immutable;
using System.Text.RegularExpressions;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Formulas;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Engine.Loading;

/// <summary>The reader of one instance of the kind "rule". It reports the first error, since others follow from it.
/// </summary>
/// <param name="keys">The reader of keys.</param>
/// <param name="ports">The ports of the other instances.</param>
/// <param name="room">The size that the rule may have.</param>
internal sealed partial class RuleBinder(KeyReader keys, RulePorts ports, int room)
{
    public const string Code = "FORMULA";

    /// <summary>The number of names, numbers and operators in all the rules of a scenario.</summary>
    public const int MaxSize = 2000;

    /// <summary>The length of a formula. It bounds the work of the parser.</summary>
    private const int MaxLength = 4000;

    /// <summary>The amounts and the shares beyond their ranges that are treated as rounding error.</summary>
    private const double AmountTolerance = 1e-3;
    private const double ShareTolerance = 1e-9;

    /// <summary>The most parameters without a unit that an error is blamed on. Each costs several compilations.
    /// </summary>
    private const int MaxSuspects = 4;

    private const string Signal = "signal";
    private const string Measures = "measures";

    /// <summary>The words of the language, the ports of every rule, and the units that can follow a slash.</summary>
    private static readonly string[] Reserved =
    [
        "dt", Signal, RuleProgram.Every, "and", "or", "not", "true", "false", "faultyFormula", "faultyResult", "s", "m",
        "h", "d", "yr",
    ];

    private static readonly Dictionary<string, Aggregation> Aggregations = new(StringComparer.Ordinal)
    {
        ["final"] = Aggregation.Final, ["min"] = Aggregation.Min, ["max"] = Aggregation.Max,
        ["mean"] = Aggregation.Mean,
    };

    /// <summary>The units that a parameter may have been meant to have.</summary>
    private static readonly UnitInfo[] OmittedUnits = [Usd.Info, Second.Info, UsdPerSecond.Info, PerYear.Info];

    private readonly Dictionary<string, RuleTerm> _terms = new(StringComparer.Ordinal);
    private readonly OrderedDictionary<string, Definition> _definitions = new(StringComparer.OrdinalIgnoreCase);
    private readonly OrderedDictionary<string, RuleValue> _values = new(StringComparer.Ordinal);
    private readonly List<RuleLink> _reads = [];
    private readonly List<RuleLink> _driven = [];

    /// <summary>The names in the current formula.</summary>
    private HashSet<string> _mentioned = [];

    /// <summary>The names that a loss, a measure, a driven input or the exposure uses directly.</summary>
    private readonly HashSet<string> _results = [];

    /// <summary>The values under "start" that no formula has read yet.</summary>
    private readonly HashSet<string> _unreadStarts = [];
    private readonly HashSet<string> _starts = [];

    private int _size;

    /// <summary>The place of an error, given its offset in the text that is being read.</summary>
    private Func<int, Place> _locate = null!;

    /// <summary>The keys of a rule that are no parameters.</summary>
    public static IReadOnlyList<string> Sections { get; } =
        ["kind", "exposure", "start", "step", Measures, "losses", "drives"];

    /// <summary>The unit that a trial compilation gives to a parameter, or null.</summary>
    private AssumedUnit? Assumed { get; init; }

    private RuleCompiler Compiler => field ??= new(Resolve);

    /// <summary>Compiles a rule. Returns null after reporting an error.</summary>
    public RuleProgram? Read(SpecMap map)
    {
        var errorsBefore = keys.Problems.Count;
        try
        {
            var program = Compile(map);
            return keys.Problems.Count == errorsBefore ? program : null;
        }
        catch (FormulaException e)
        {
            if (keys.Problems.Count == errorsBefore && e.Message.Length > 0)
            {
                Report(map, e);
            }

            return null;
        }
    }

    private static FormulaException Error(string message) => new(message, offset: 0);

    private static int CountNodes(Syntax syntax) => 1 + syntax.Operands.Sum(CountNodes);

    [GeneratedRegex(@"\A[A-Za-z][A-Za-z0-9_]{0,63}\z")]
    private static partial Regex NameFormat();

    /// <summary>Reports an error in a formula, or at the one parameter whose unit would correct the rule.</summary>
    private void Report(SpecMap map, FormulaException error)
    {
        var (file, line, column) = _locate(error.Offset);
        if (FindOmittedUnits(map) is not [var (name, unit)])
        {
            keys.Problems.Add(file, line, column, Code, error.Message);
            return;
        }

        keys.Problems.Add(_definitions[name].Entry.Value, Code, FormattableString.Invariant(
            $"{name} has no unit, but is used as {FormulaUnit.Find(unit)}; add its unit, or correct line {line}, ")
            + $"where {error.Message}");
    }

    /// <summary>Returns each unit of a plain parameter behind the current formula that makes the rule valid.</summary>
    private List<AssumedUnit> FindOmittedUnits(SpecMap map)
    {
        bool IsPlainParameter(string name) => _definitions.GetValueOrDefault(name) is { Role: Role.Parameter }
            && _terms.GetValueOrDefault(name)?.Written == Number.Info;
        bool IsValid(AssumedUnit trial) =>
            new RuleBinder(new KeyReader(new DiagnosticBag()), ports, room) { Assumed = trial }.Read(map) is not null;

        var suspects = Trace(_mentioned).Where(IsPlainParameter).ToList();
        var trials = suspects.SelectMany(_ => OmittedUnits, (name, unit) => new AssumedUnit(name, unit));
        return Assumed is null && suspects.Count <= MaxSuspects ? [.. trials.Where(IsValid)] : [];
    }

    private RuleProgram Compile(SpecMap map)
    {
        var entries = map.Entries.Where(entry => !Sections.Contains(entry.Key) && entry.Key != RuleProgram.Every);
        var parameters = entries.Select(entry => ReadParameter(map, entry)).ToList();
        _locate = _ => new(map.File, map.Line, map.Column);
        if (!map.TryGet(RuleProgram.Every, out _))
        {
            throw Error("a rule needs the length of its step, as in 'every: 1h'");
        }

        var program = new RuleProgram { Parameters = parameters };
        DefineInputs(program);
        program = program with { Exposure = ReadExposure(map) };
        Compiler.MayDraw = true;
        program =
            program with { Start = ReadSection(map, "start", ReadStart), Step = ReadSection(map, "step", ReadStep) };
        Compiler.MayDraw = false;
        var hasExposure = program.Exposure is not null;
        program =
            program with { Losses = ReadSection(map, "losses", (section, e) => ReadLoss(section, e, hasExposure)) };
        program = program with { Drives = ReadSection(map, "drives", ReadDrive) };
        var measures = ReadSection(map, Measures, ReadMeasure);

        _locate = _ => new(map.File, map.Line, map.Column);
        if (measures.Length + program.Losses.Length + program.Drives.Length == 0)
        {
            throw Error("the rule has no effect; give it measures, losses or drives");
        }

        return Compiler.Complete(program) with
        {
            Values = [.. _values.Values], Reads = [.. _reads], Driven = [.. _driven], Size = _size,
            ReadsSignal = FindUsed().Contains(Signal),
        };
    }

    private ImmutableArray<T> ReadSection<T>(SpecMap map, string key, Func<SpecMap, SpecEntry, T> read) =>
        keys.OptionalMap(map, key) is { } section ? [.. section.Entries.Select(entry => read(section, entry))] : [];

    private void PointAt(SpecMap map, SpecEntry entry) => _locate = _ =>
        new(map.GetFile(entry), entry.Line, entry.Column);

    private void Grow(int size)
    {
        _size += size;
        if (_size > room)
        {
            throw Error(FormattableString.Invariant(
                $"the rules of a scenario have at most {MaxSize:N0} names, numbers and operators; simplify them"));
        }
    }

    private void Define(SpecMap map, SpecEntry entry, Role role)
    {
        PointAt(map, entry);
        Grow(1);
        var name = Diagnostic.Quote(entry.Key);
        if (!NameFormat().IsMatch(entry.Key) || Reserved.Contains(entry.Key))
        {
            throw Error(
                $"{name} cannot be a name in a rule; use letters and digits, and no word or unit of the formulas");
        }

        if (!_definitions.TryAdd(entry.Key, new Definition(map, entry, role)))
        {
            var other = _definitions[entry.Key];
            throw Error($"{name} is already defined as the {other.Role.ToString().ToLowerInvariant()} "
                + $"{Diagnostic.Quote(other.Entry.Key)}; choose another name");
        }
    }

    private (string Name, UnitInfo Unit) ReadParameter(SpecMap map, SpecEntry entry)
    {
        Define(map, entry, Role.Parameter);
        if (entry.Value is not SpecScalar { Text: [(>= '0' and <= '9') or '-' or '+' or '.' or '$', ..] } scalar)
        {
            var section = Suggestion.Text(entry.Key, Sections);
            throw Error($"{Diagnostic.Quote(entry.Key)} is no section{section}, so it is a parameter, and must be a "
                + "number with its unit; a formula belongs under start or step");
        }

        _locate = offset => new(scalar.File, scalar.Line, scalar.ColumnOf(offset));
        var written = FormulaUnit.Read(scalar.Text, offset: 0).Unit;
        return (entry.Key, Assumed?.Parameter == entry.Key ? Assumed.Unit : written);
    }

    /// <summary>Assigns the first registers in the order that <see cref="RuleProgram"/> states.</summary>
    private void DefineInputs(RuleProgram program)
    {
        var registers = program.Parameters.Select(_ => Compiler.AddRegister()).ToList();
        _terms["dt"] = Compiler.Convert(Compiler.AddRegister(), Second.Info, isConstant: true);
        _terms[RuleProgram.Every] = _terms["dt"];
        _terms[Signal] = Compiler.Convert(Compiler.AddRegister(), Number.Info, isConstant: false);
        foreach (var ((name, unit), register) in program.Parameters.Zip(registers))
        {
            _terms[name] = Compiler.Convert(register, unit, isConstant: true);
        }
    }

    /// <summary>Compiles the formula of an entry. Its target is not yet set.</summary>
    private (RuleFormula Formula, RuleTerm Term) ReadFormula(string section, SpecMap map, SpecEntry entry)
    {
        PointAt(map, entry);
        if (entry.Value is not SpecScalar { Text.Length: > 0 and <= MaxLength } scalar)
        {
            throw Error(FormattableString.Invariant(
                $"{Diagnostic.Quote(entry.Key)} needs a formula of at most {MaxLength:N0} characters"));
        }

        _locate = offset => new(scalar.File, scalar.Line, scalar.ColumnOf(offset));
        var syntax = ParseFormula(scalar, map, entry);
        Grow(CountNodes(syntax));
        _mentioned = [];
        var term = Compiler.Compile(syntax);
        var text = string.Join(' ', scalar.Text.Split(default(char[]), StringSplitOptions.RemoveEmptyEntries));
        return (new RuleFormula(section, entry.Key, text, Compiler.TakeCode(), term.Register, term.Register), term);
    }

    private static Syntax ParseFormula(SpecScalar scalar, SpecMap map, SpecEntry entry)
    {
        try
        {
            return FormulaParser.ParseRuleFormula(scalar.Text);
        }
        catch (FormulaException e) when (scalar.IsPlain && map.Entries.Any(o => o != entry && o.Line == entry.Line))
        {
            // Between braces, YAML ends a value at a comma.
            throw new FormulaException($"{e.Message}; within {{...}}, put a formula with commas in quotes", e.Offset);
        }
    }

    private RuleFormula? ReadExposure(SpecMap map)
    {
        if (!map.TryGetEntry("exposure", out var entry))
        {
            return null;
        }

        var (formula, term) = ReadFormula(entry.Key, map, entry);
        RuleCompiler.Require(term, FormulaUnit.Money, "the exposure", offset: 0);
        _results.UnionWith(_mentioned);
        return term.IsConstant ? formula : throw Error("the exposure may use only numbers and parameters");
    }

    private RuleFormula ReadStart(SpecMap section, SpecEntry entry)
    {
        var formula = ReadValue("start", section, entry);
        _starts.Add(entry.Key);
        _unreadStarts.Add(entry.Key);
        return formula;
    }

    private RuleFormula ReadStep(SpecMap section, SpecEntry entry)
    {
        var formula = ReadValue("step", section, entry);
        PointAt(section, entry);
        return !_unreadStarts.Contains(entry.Key)
            ? formula
            : throw Error($"{entry.Key} is replaced before any formula reads its earlier value; to add to it, write "
                + $"'{entry.Key} + ...', or else remove it from start");
    }

    private RuleFormula ReadValue(string name, SpecMap section, SpecEntry entry)
    {
        var (formula, term) = ReadFormula(name, section, entry);
        if (_values.TryGetValue(entry.Key, out var value))
        {
            RuleCompiler.Require(term, new(value.UsdPower, value.TimePower), $"{entry.Key}, as under start,", 0);
        }
        else
        {
            Define(section, entry, Role.Value);
            var unit = term.Unit ?? FormulaUnit.Plain;
            var shown = FormulaUnit.Find(term.Written) == unit ? term.Written : unit.Printable;
            value = new RuleValue(entry.Key, Compiler.AddRegister(), shown ?? Number.Info, unit.Usd, unit.Time);
            _values.Add(entry.Key, value);
            _terms[entry.Key] = new RuleTerm(value.Register, unit, IsConstant: false) { Written = value.Unit };
        }

        _definitions[entry.Key].Uses.UnionWith(_mentioned);
        return formula with { Target = value.Register };
    }

    private RuleFormula ReadLoss(SpecMap section, SpecEntry entry, bool hasExposure)
    {
        var (formula, term) = ReadFormula("losses", section, entry);
        RuleCompiler.Require(term, FormulaUnit.Money, "a loss", offset: 0);
        if (Trace(_mentioned) is var sources && sources.Contains("dt") && !sources.Overlaps(_starts))
        {
            throw Error($"{entry.Key} is the amount of one step, but a loss is the total so far; add it up in a value "
                + "that is under start");
        }

        Define(section, entry, Role.Loss);
        _results.UnionWith([.. _mentioned, entry.Key]);
        var loss = _terms[entry.Key] = new RuleTerm(Compiler.AddRegister(), FormulaUnit.Money, IsConstant: false);
        return hasExposure
            ? formula with { Target = loss.Register, Low = 0, Tolerance = AmountTolerance }
            : throw Error("a rule with losses must state the largest possible one, as in 'exposure: 50M USD'");
    }

    private RuleFormula ReadDrive(SpecMap section, SpecEntry entry)
    {
        PointAt(section, entry);
        var link = ports.FindInput(entry.Key, Compiler.AddRegister());
        var (formula, term) = ReadFormula("drives", section, entry);
        RuleCompiler.Require(term, FormulaUnit.Find(link.Port.Unit)!.Value, entry.Key, offset: 0);
        _results.UnionWith(_mentioned);
        _driven.Add(link);
        return formula with
        {
            Target = link.Register,
            Low = link.Port.Name.Split('.')[0] == "liquidityFlow" ? double.MinValue : 0,
            High = link.Port.Unit == Fraction.Info ? 1 : double.MaxValue,
            Tolerance = link.Port.Kind == LaneKind.Inbox ? AmountTolerance : ShareTolerance,
        };
    }

    private RuleValue ReadMeasure(SpecMap section, SpecEntry entry)
    {
        PointAt(section, entry);
        if (!_values.TryGetValue(entry.Key, out var value))
        {
            throw Error($"{Diagnostic.Quote(entry.Key)} is not defined under start or step"
                + $"{Suggestion.Text(entry.Key, _values.Keys)}; every loss is a measure already");
        }

        if (new FormulaUnit(value.UsdPower, value.TimePower) is { Printable: null } unit)
        {
            throw Error($"a measure cannot have the unit {unit}; divide it, and measure the result");
        }

        _results.Add(entry.Key);
        return Aggregations.TryGetValue((entry.Value as SpecScalar)?.Text ?? "", out var aggregation)
            ? _values[entry.Key] = value with { Aggregation = aggregation }
            : throw Error($"measure {entry.Key} as one of final, min, max and mean; for two, copy it to another name");
    }

    private RuleTerm Resolve(Syntax name)
    {
        _mentioned.Add(name.Text);
        _unreadStarts.Remove(name.Text);
        if (_terms.TryGetValue(name.Text, out var term))
        {
            return term;
        }

        if (!name.Text.Contains('.'))
        {
            throw new FormulaException(
                $"{Diagnostic.Quote(name.Text)} is not defined{Suggestion.Text(name.Text, _terms.Keys)}; a value "
                + "from the previous step needs an initial value under start", name.Start);
        }

        var link = _reads.Find(read => read.Name == name.Text);
        if (link is null)
        {
            link = ports.FindOutput(name, Compiler.AddRegister());
            _reads.Add(link);
        }

        return Compiler.Convert(link.Register, link.Port.Unit, isConstant: false) with { Unit = ports.GetUnit(link) };
    }

    /// <summary>Returns some names, and all on which their values depend.</summary>
    private HashSet<string> Trace(IEnumerable<string> names) => Graph.Reach(
        names, name => _definitions.TryGetValue(name, out var found) && found.Entry.Key == name ? found.Uses : []);

    /// <summary>Returns the names on which the rule's results depend. Any other is probably a slip.</summary>
    private HashSet<string> FindUsed()
    {
        var used = Trace(_results);

        // The name that nothing else needs is the cause, and the others follow from it.
        bool IsNeeded(Definition one) =>
            _definitions.Values.Any(other => other != one && other.Uses.Contains(one.Entry.Key));
        var idle = _definitions.Values.Where(definition => !used.Contains(definition.Entry.Key));
        if (idle.OrderBy(IsNeeded).FirstOrDefault() is not { } unused)
        {
            return used;
        }

        PointAt(unused.Map, unused.Entry);
        var measure = unused.Role == Role.Value ? ", list it under measures," : "";
        var similar = Suggestion.Text(unused.Entry.Key, _values.Keys.Where(used.Contains));
        throw Error(
            $"no loss, measure or driven input depends on {unused.Entry.Key}{similar}; use it{measure} or remove it");
    }

    private enum Role
    {
        Parameter,
        Value,
        Loss,
    }

    private sealed record AssumedUnit(string Parameter, UnitInfo Unit);

    private sealed record Place(string File, int Line, int Column);

    /// <summary>The first entry of a name, and the names in its formulas.</summary>
    private sealed record Definition(SpecMap Map, SpecEntry Entry, Role Role)
    {
        public HashSet<string> Uses { get; } = [];
    }
}
