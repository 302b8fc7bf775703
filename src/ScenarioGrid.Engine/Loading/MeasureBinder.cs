using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Inputs.DataFormats;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Engine.Loading;

/// <summary>The binder of the scenario's measures and of the limits, which are expressions over them.</summary>
internal sealed class MeasureBinder
{
    /// <summary>Statistics that are computed for every measure, even if the campaign does not use them.</summary>
    public static readonly string[] StandardStatistics = ["mean", "p50", "p95", "p99", "es99"];

    private static readonly string[] Signs = ["<=", ">=", "<", ">"];

    private readonly BoundScenario _system;
    private readonly KeyReader _keys;
    private readonly ValueReader _values;
    private readonly List<string> _statistics = [.. StandardStatistics];
    private readonly MeasureList _all = [];
    private readonly List<SpecScalar> _limitLines = [];
    private readonly CaseMeasures _cases;
    private readonly MeasureBounds _bounds;

    /// <param name="system">The bound scenario.</param>
    /// <param name="keys">The reader of keys.</param>
    /// <param name="values">The reader of limit values and prices.</param>
    /// <param name="horizon">The length of a path in seconds.</param>
    public MeasureBinder(BoundScenario system, KeyReader keys, ValueReader values, double horizon)
    {
        _system = system;
        _keys = keys;
        _values = values;
        _bounds = new MeasureBounds(system.Instances, _all);
        _cases = new CaseMeasures(system, keys.Problems, _all);
        _cases.Add(system.Instances.SelectMany(CampaignMeasures.GetMeasures));
        Sums = new SumBinder(system, keys, values, horizon, _all, _cases, FindTerm);
        Figures = new FigureBinder(system, keys.Problems, _all);
        CheckColumnCollisions();
    }

    /// <summary>The binder of sums of measures, which are measures themselves.</summary>
    public SumBinder Sums { get; }

    /// <summary>The binder of exact figures, which are measures too.</summary>
    public FigureBinder Figures { get; }

    /// <summary>All measures: those of instances in tick order, then those of slot references and sums.</summary>
    public IReadOnlyList<MeasureSpec> All => _all;

    /// <summary>The line of the file from which each limit comes.</summary>
    public IReadOnlyList<SpecScalar> LimitLines => _limitLines;

    /// <summary>The standard statistics and those that objectives and limits use.</summary>
    public IReadOnlyList<string> Statistics => _statistics;

    /// <summary>Returns the unit of a statistic of a measure. A probability is always a fraction.</summary>
    public UnitInfo GetUnit(int measure, string statistic) =>
        StatisticCatalog.Get(statistic).GetUnit(_all[measure].Port.Unit);

    /// <summary>Returns the given measures, with each sum replaced by its terms.</summary>
    public IReadOnlyList<MeasureSpec> ExpandSums(IEnumerable<int> measures) =>
        [.. measures.SelectMany(GetParts).DistinctBy(measure => measure.BaseName)];

    /// <summary>Reports measures of different instances whose names map to the same result column.</summary>
    private void CheckColumnCollisions()
    {
        var columns = _all.GroupBy(m => SafeName.ToColumnName(m.Name), StringComparer.OrdinalIgnoreCase);
        var collisions = columns.Select(g => g.DistinctBy(m => m.Instance).ToArray()).Where(g => g.Length > 1);
        foreach (var colliding in collisions.DistinctBy(g => (g[0].Instance, g[1].Instance)))
        {
            var second = _system.Instances[colliding[1].Instance].Name;
            if (!SafeName.HaveSameColumn(_system.Instances[colliding[0].Instance].Name, second))
            {
                _keys.Problems.Add(
                    _system.Locations[second], "DUPLICATE", DescribeCollision(colliding[1], colliding[0].Name));
            }
        }
    }

    /// <summary>Describes a column collision, and suggests renaming the first measure or its instance.</summary>
    private string DescribeCollision(MeasureSpec one, string other) =>
        $"{one.Name} and {other} would have the same column "
        + $"name in the results; rename {(one.IsSum ? one.Name : _system.Instances[one.Instance].Name)}";

    /// <summary>Returns true for a limit on all subjects of an exact figure, such as "lending.failureLoss.*".</summary>
    public static bool HasWildcardSubject(SpecScalar limit) =>
        limit.Text.Split(' ')[0].EndsWith(".*", StringComparison.Ordinal);

    /// <summary>Reads the limits in their order. Those with a wildcard for the subject come last.</summary>
    public IReadOnlyList<LimitSpec> ReadLimits(SpecList? list)
    {
        const string Shape = "text like 'vaults.badDebt.p99 < 2.5M USD'";
        var lines = (list?.Items ?? []).Select(item => _keys.As<SpecScalar>(item, "a limit", Shape));
        var limits = new List<LimitSpec>();
        foreach (var line in lines.OfType<SpecScalar>().OrderBy(HasWildcardSubject))
        {
            var members = _system.Groups.Expand(line, _system.AttackNames);
            if (HasWildcardSubject(line))
            {
                // Only an upper limit replaces the wildcard, as when it accepts a larger amount for one subject.
                var limited = limits.Where(limit => limit.IsUpper).Select(limit => _all[limit.Measure].Name).ToList();
                members = members.SelectMany(member => Figures.ExpandSubjects(member, limited));
            }

            limits.AddRange(members.Select(ReadInCases).TakeWhile(read => read.Count > 0).SelectMany(read => read));
            _limitLines.AddRange(Enumerable.Repeat(line, limits.Count - _limitLines.Count));
        }

        return limits;
    }

    /// <summary>Returns one limit for each case in which a line applies, or none after an error.</summary>
    private List<LimitSpec> ReadInCases(SpecScalar scalar)
    {
        var sign = Signs.FirstOrDefault(s => scalar.Text.Contains($" {s} ", StringComparison.Ordinal));
        if (sign is null)
        {
            _keys.Problems.Add(scalar, "EXPRESSION",
                "write a limit as 'instance.measure.statistic < value' (or with <=, >, >=)");
            return [];
        }

        var at = scalar.Text.IndexOf($" {sign} ", StringComparison.Ordinal);
        var (subject, stated) = CaseMeasures.Split(scalar.Text[..at].Trim());
        if (CaseMeasures.Split(scalar.Text[at..]) is (var bound, { } misplaced))
        {
            _keys.Problems.Add(
                scalar, "EXPRESSION", $"the case follows the measure; write '{subject} in {misplaced} {bound}'");
            return [];
        }

        if (ReadLimit(scalar, subject, sign, at) is not { } limit)
        {
            return [];
        }

        LimitSpec? Select(string? name, string text) =>
            _cases.Select(scalar, limit.Measure, subject, name) is { } measure
                ? limit with { Measure = measure, Text = text }
                : null;
        var limits = stated is null && _cases.ListChoices(limit.Measure) is [_, ..] choices
            ? choices.Select(name => Select(name, $"{subject} in {name}{scalar.Text[at..]}"))
            : [Select(stated, scalar.Text)];
        return [.. limits.OfType<LimitSpec>()];
    }

    private LimitSpec? ReadLimit(SpecScalar scalar, string subject, string sign, int at)
    {
        if (FindLimited(scalar, subject) is not var (measure, statistic))
        {
            return null;
        }

        var limit = scalar.Text[(at + sign.Length + 2)..].Trim();
        var unit = GetUnit(measure, statistic);
        var node = new SpecScalar(null, "", scalar.File, scalar.Line,
            scalar.ColumnOf(scalar.Text.IndexOf(limit, at + sign.Length + 1, StringComparison.Ordinal)),
            limit, isPlain: true, textColumn: 0);
        var comparison = StressCaseVerdict.ParseComparison(sign);
        if (_values.ReadQuantity(node, "the limit", unit, out var suffix) is not { } value)
        {
            return null;
        }

        var spec = new LimitSpec(
            measure, statistic, comparison, value, scalar.Text) { IsExact = _all[measure].IsExact };
        if (_bounds.FindSatisfyingBound(spec) is not { } bound)
        {
            // "No worse than -20 %" would hold for any loss, however large.
            if (!spec.IsUpper && value < 0 && IsLoss(measure))
            {
                _keys.Problems.Add(node, "ALWAYS_MET", $"no loss can breach this limit, because {subject} counts a "
                    + $"loss as positive; limit a high percentile with < {QuantityFormat.Text(-value, unit, suffix)}");
                return null;
            }

            return spec;
        }

        var side = spec.IsUpper ? "above" : "below";
        _keys.Problems.Add(node, "ALWAYS_MET", $"nothing can breach this limit, because {subject} is "
            + $"never {side} {QuantityFormat.Text(bound, unit, suffix)}; correct its comparison, sign or unit");
        return null;
    }

    /// <summary>Returns true for a measure whose worst value is its highest, and for a plain sum of those.</summary>
    private bool IsLoss(int measure) => _all[measure] is { Offset: 0, PricedParameters: [], FigureTerms: [] } spec
        && spec.Factors.All(factor => factor > 0)
        && spec.GetMeasuredTerms(measure).All(term => _all[term].Port.Peak?.Aggregation == Aggregation.Max);

    /// <summary>Resolves the subject of a limit, which may be a setting. Returns null after an error.</summary>
    private (int Measure, string Statistic)? FindLimited(SpecScalar at, string text)
    {
        if (Figures.MatchSetting(text) is not var (term, parameter))
        {
            return Find(at, text);
        }

        if (SlotNames.Find(_system.Instances, term.Owner)!.Kind.FindPort(term.Figure)
            is { Aggregation: not Aggregation.None })
        {
            _keys.Problems.Add(at, "EXPRESSION", $"{text} is both a setting and a measure; a limit can only name the "
                + $"measure, which needs a statistic, as in {text}.mean or {text}.p99");
            return null;
        }

        if (parameter.Unit is null)
        {
            _keys.Problems.Add(at, "EXPRESSION", $"{text} is not a number, so it cannot be limited; remove the limit, "
                + "and leave the unwanted choices out of the sweep");
            return null;
        }

        return Figures.Add(at, term) is { } setting ? (setting, "mean") : null;
    }

    /// <summary>Resolves text such as "vaults.badDebt.es99 in crash". Returns null after an error.</summary>
    public (int Measure, string Statistic)? FindInCase(SpecScalar at, string text)
    {
        var (subject, name) = CaseMeasures.Split(text);
        return Find(at, subject) is var (measure, statistic) && _cases.Select(at, measure, subject, name) is { } inCase
            ? (inCase, statistic)
            : null;
    }

    /// <summary>Resolves text such as "vaults.badDebt.es99". Returns null after reporting an error.</summary>
    private (int Measure, string Statistic)? Find(SpecScalar at, string text)
    {
        if (Figures.Match(text) is { } term)
        {
            return Figures.Add(at, term) is { } figure ? (figure, "mean") : null;
        }

        if (_all.IndexOf(text) is >= 0 and var exactSum && _all[exactSum].IsExact)
        {
            return (exactSum, "mean");
        }

        // A name without a statistic is either a misspelt figure or a measure that needs one.
        if (text.Split('.') is [var owner, var last] && StatisticCatalog.Find(last) is null
            && SlotNames.Find(_system.Instances, owner) is { Kind.HasExactFigures: true }
            && FindMeasure(at, text, text) is null)
        {
            return null;
        }

        // The name of a statistic may contain a dot itself, as in p99.9.
        var dot = text.LastIndexOf('.');
        var previousDot = dot > 0 && char.IsDigit(text[^1]) ? text.LastIndexOf('.', dot - 1) : -1;
        dot = previousDot > 0 && StatisticCatalog.Find(text[(previousDot + 1)..]) is not null ? previousDot : dot;
        if (StatisticCatalog.Find(text[(dot + 1)..]) is null && _all.IndexOf(text) >= 0)
        {
            _keys.Problems.Add(at, "EXPRESSION", $"{text} needs a statistic, as in {text}.mean or {text}.p99");
            return null;
        }

        if (FindMeasure(at, text[..Math.Max(0, dot)], text) is not { } measure)
        {
            return null;
        }

        var statistic = text[(dot + 1)..];
        if (StatisticCatalog.Find(statistic) is null)
        {
            Report(at, "UNKNOWN_STATISTIC", $"there is no statistic {Diagnostic.Quote(statistic)}",
                statistic, StatisticCatalog.Names);
            return null;
        }

        if (!_statistics.Contains(statistic))
        {
            _statistics.Add(statistic);
        }

        return (measure, statistic);
    }

    /// <summary>Returns the index of a term of a sum, which may be an exact figure.</summary>
    private int? FindTerm(SpecScalar at, string name, string text) =>
        Figures.Match(name) is { } figure ? Figures.Add(at, figure) : FindMeasure(at, name, text);

    /// <summary>Returns the simulated measures and the exact figures of which a measure consists.</summary>
    private IEnumerable<MeasureSpec> GetParts(int measure)
    {
        var figures = _all[measure].FigureTerms.Select(term => _all.Get(term.Name));
        return _all[measure].GetMeasuredTerms(measure).Select(term => _all[term]).Concat(figures);
    }

    /// <summary>Returns the index of a measure of an instance, of a slot reference or of a sum.</summary>
    private int? FindMeasure(SpecScalar at, string name, string text)
    {
        if (_all.IndexOf(name) is >= 0 and var known)
        {
            return known;
        }

        if (NamePattern.IsGroup(name))
        {
            _keys.Problems.Add(at, "SEVERAL", $"{Diagnostic.Quote(name)} names a group, but one measure is needed "
                + "here; add up the group under 'measures', and name that sum");
            return null;
        }

        var dot = name.LastIndexOf('.');
        if (dot < 0)
        {
            if (!Sums.InvalidNames.Contains(name))
            {
                Report(
                    at, "EXPRESSION", $"{Diagnostic.Quote(text)} is not a measure; write instance.measure.statistic or "
                    + "the name of a sum from 'measures'", "", []);
            }

            return null;
        }

        var owner = name[..dot];
        var port = name[(dot + 1)..];
        if (SlotNames.Find(_system.Instances, owner) is not { } instance)
        {
            var ownerMeasures = _all.Where(m => m.Name.StartsWith(owner + ".", StringComparison.Ordinal)).ToList();
            if (ownerMeasures.Count > 0)
            {
                Report(at, "UNKNOWN_MEASURE", $"{owner} has no measure {Diagnostic.Quote(port)}", port,
                    ownerMeasures.Select(m => m.BaseName[(owner.Length + 1)..]).Distinct());
            }
            else if (SlotNames.DescribeAmbiguity(_system.Instances, owner) is { } ambiguity)
            {
                Report(at, "SEVERAL", ambiguity, "", []);
            }
            else if (!_system.Locations.ContainsKey(owner) && !IsUnbound(owner.Split('.')[0]))
            {
                Report(at, "UNKNOWN_REF", $"{Diagnostic.Quote(owner)} is not an instance",
                    owner, SlotNames.GetCandidates(owner, _system.Instances));
            }
        }
        else if (instance.Kind.FindPort(port) is { ExclusionReason: { } reason })
        {
            Report(at, "NO_EFFECT", $"{name} is not measured here, because {reason}", "", []);
        }
        else if (instance.Kind.FindPort(port) is not { Aggregation: not Aggregation.None, IsList: false } found)
        {
            // If the slot itself has an error, a second one about its measure would not help.
            if (dot > name.IndexOf('.')
                && _system.Locations[owner.Split('.')[0]].TryGet(owner.Split('.')[1], out var slot)
                && _keys.Problems.HasErrorAt(slot))
            {
                return null;
            }

            ReportUnknownMeasure(at, owner, instance, port);
        }
        else
        {
            if (_all.FindWithColumnOf(name) is { } colliding)
            {
                Report(at, "DUPLICATE_NAME", DescribeCollision(colliding, name), "", []);
            }

            _cases.Add(new MeasureSpec(name, _system.Instances.ToList().IndexOf(instance), found) { Slot = owner });
            return _all.IndexOf(name);
        }

        return null;
    }

    /// <summary>Returns true for an instance that is declared, but whose own error has left it without ports.</summary>
    private bool IsUnbound(string name) =>
        _system.Locations.ContainsKey(name) && _system.Instances.All(instance => instance.Name != name);

    private void ReportUnknownMeasure(SpecScalar at, string owner, InstanceSpec instance, string name)
    {
        var published = _all.Where(m => m.Name.StartsWith(instance.Name + ".", StringComparison.Ordinal))
            .Select(m => m.BaseName[(instance.Name.Length + 1)..]).Union(Figures.ListNames(instance));
        var isSetting = instance.Kind.IndexOf(name) >= 0;
        var remark = isSetting ? ", which is a setting; name a measure that it affects" : "";
        var message = $"{owner} has no measure {Diagnostic.Quote(name)}{remark}";
        Report(at, "UNKNOWN_MEASURE", message, isSetting ? "" : name, published);
    }

    private void Report(SpecScalar at, string code, string message, string typed, IEnumerable<string> known)
    {
        var suggestion = Suggestion.Text(typed, known);
        var list = known.Take(30).ToList();
        var knownNames = list.Count > 0 ? $" (known: {string.Join(", ", list)})" : "";
        _keys.Problems.Add(at, code, message + (suggestion.Length > 0 ? suggestion : knownNames));
    }
}
