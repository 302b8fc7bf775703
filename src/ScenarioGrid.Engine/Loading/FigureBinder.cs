using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Engine.Loading;

/// <summary>The binder of the exact figures that limits, objectives and sums name.</summary>
/// <param name="system">The bound scenario.</param>
/// <param name="problems">The collector of errors.</param>
/// <param name="all">All measures. A figure is appended at its first use.</param>
internal sealed class FigureBinder(BoundScenario system, DiagnosticBag problems, MeasureList all)
{
    private const string MeanSuffix = ".mean";
    private const int MaxListed = 30;

    private readonly ExactAnalysis _asWritten = new(system.Instances);
    private readonly List<FirstUse> _firstUses = [];

    /// <summary>Returns true if an instance has a figure of the same name and unit as another one.</summary>
    public static bool HasFigure(InstanceSpec spec, ExactFigure figure) =>
        new ExactAnalysis(spec).FindFigure(spec.Name, figure.Name)?.Unit.IsCompatibleWith(figure.Unit) == true;

    /// <summary>Returns the names of an instance's figures.</summary>
    public List<string> ListNames(InstanceSpec spec) =>
        [.. _asWritten.GetLimitableFigures(spec.Name).Select(figure => figure.Name)];

    /// <summary>Splits a text that refers to a figure, even with a wrong subject. Returns null for any other.</summary>
    public FigureTerm? Match(string text)
    {
        for (var dot = text.IndexOf('.'); dot > 0; dot = text.IndexOf('.', dot + 1))
        {
            // Results list a figure as its mean, so that spelling is accepted too.
            var rest = text[(dot + 1)..];
            var name = rest.EndsWith(MeanSuffix, StringComparison.Ordinal) ? rest[..^MeanSuffix.Length] : rest;
            if (SlotNames.Find(system.Instances, text[..dot]) is { } owner && IsFigure(owner, name))
            {
                return new FigureTerm(text[..dot], name);
            }
        }

        return null;
    }

    /// <summary>Splits the name of a parameter, such as "rollup.window". Returns null for other text.</summary>
    public (FigureTerm Term, ParameterInfo Parameter)? MatchSetting(string text)
    {
        var dot = text.LastIndexOf('.');
        var owner = dot > 0 && Match(text) is null ? SlotNames.Find(system.Instances, text[..dot]) : null;
        return owner?.Kind.Parameters.FirstOrDefault(known => known.Name == text[(dot + 1)..]) is { } parameter
            ? (new FigureTerm(text[..dot], parameter.Name), parameter)
            : null;
    }

    /// <summary>Returns a copy of a limit such as "lending.failureLoss.* &lt; 1M USD" for each subject.</summary>
    /// <param name="limit">The limit.</param>
    /// <param name="except">The names of the figures that have limits of their own.</param>
    public IEnumerable<SpecScalar> ExpandSubjects(SpecScalar limit, IReadOnlyCollection<string> except)
    {
        var pattern = limit.Text.Split(' ')[0];
        var parts = pattern.Split('.');
        var owner = parts.Length == 3 ? SlotNames.Find(system.Instances, parts[0]) : null;
        var figures = owner is null ? [] : _asWritten.GetFigures(owner.Name);
        var family = figures.Where(figure => figure.Name.Contains('.') && GetFamily(figure.Name) == parts[1]).ToList();
        if (family.Count == 0)
        {
            problems.Add(limit, "UNKNOWN_MEASURE", $"{Diagnostic.Quote(pattern)} matches no exact figure; a wildcard "
                + "stands for the assets of a lender's book, as in lending.failureLoss.*");
        }

        var names = family.Where(figure => !figure.IsExemptFromWildcard).Select(f => $"{parts[0]}.{f.Name}");
        return names.Except(except).Select(name => new SpecScalar(
            null, "", limit.File, limit.Line, limit.Column, name + limit.Text[pattern.Length..], true, textColumn: 0));
    }

    /// <summary>Returns the index of a figure among the measures, or null after reporting an error.</summary>
    public int? Add(SpecScalar at, FigureTerm term)
    {
        if (all.IndexOf(term.Name) is >= 0 and var known)
        {
            return known;
        }

        var owner = SlotNames.Find(system.Instances, term.Owner)!;
        if (_asWritten.FindFigure(owner.Name, term.Figure) is not { } figure)
        {
            problems.Add(at, "UNKNOWN_MEASURE", DescribeUnknown(owner, term));
            return null;
        }

        _firstUses.Add(new FirstUse(at, term, figure.Remedy));
        var others = system.Instances.Where(other => other.Name != owner.Name);
        all.Add(new MeasureSpec(term.Name, system.Instances.ToList().IndexOf(owner), CreatePort(figure))
        {
            Figure = figure,
            FigureTerms = [term],
            IsFigureShared = figure.IsSetting || others.Any(other => ListNames(other).Contains(term.Figure)),
            Slot = term.Owner == owner.Name ? null : term.Owner,
        });
        return all.Count - 1;
    }

    /// <summary>Reports the figures that neither the current, the proposed nor the first configuration knows.</summary>
    public void CheckValues(Campaign campaign)
    {
        if (_firstUses.Count == 0)
        {
            return;
        }

        var plan = new ScenarioPlan(campaign);
        var cells = campaign.FirstCells.Append(0).Distinct();
        var cases = cells.Select(cell => new CaseFigures(plan, plan.Cells.Settings(cell))).ToList();
        if (!cases.TrueForAll(figures => figures.IsValid))
        {
            return;
        }

        foreach (var (at, term, remedy) in _firstUses)
        {
            if (cases.TrueForAll(figures => figures.GetValue(term) is null))
            {
                problems.Add(at, "NO_DATA", $"{term.Name} cannot be computed; {remedy}");
            }
        }
    }

    /// <summary>Returns the name of a figure without its subject.</summary>
    private static string GetFamily(string name) => name.Split('.')[0];

    private static PortInfo CreatePort(ExactFigure figure)
    {
        var property = typeof(MeasureSpec).GetProperty(nameof(MeasureSpec.Figure))!;
        var port = new PortInfo(
            figure.Name, [property], LaneKind.Output, figure.Unit, Rows: 1, IsList: false, Route: null, Fallback: null,
            Aggregation.Final, double.NegativeInfinity, double.PositiveInfinity, BalanceAsset: null, InflowAsset: null,
            OutflowAsset: null);
        return port with { DisplayName = figure.Label };
    }

    /// <remarks>A family of figures may share its name with a simulated measure, as lending.borrowRate does.</remarks>
    private bool IsFigure(InstanceSpec owner, string name)
    {
        var family = GetFamily(name);
        if (owner.Kind.FindPort(family) is not { Aggregation: not Aggregation.None })
        {
            return ListNames(owner).Exists(known => GetFamily(known) == family);
        }

        var hasSubject = name != family && StatisticCatalog.Find(name[(family.Length + 1)..]) is null;
        return hasSubject && ListNames(owner).Contains(name);
    }

    private string DescribeUnknown(InstanceSpec owner, FigureTerm term)
    {
        var similar = ListNames(owner).FindAll(name => GetFamily(name) == GetFamily(term.Figure));
        bool PrecedesStatistic(string name) => term.Figure.StartsWith(name + ".", StringComparison.Ordinal)
            && StatisticCatalog.Find(term.Figure[(name.Length + 1)..]) is not null;
        if (similar.Find(PrecedesStatistic) is { } exact)
        {
            return $"{term.Owner}.{exact} is the same on every path; write it without a statistic";
        }

        var suggestion = Suggestion.Text(term.Figure, similar);
        var hint = suggestion.Length > 0 ? suggestion : $" (known: {string.Join(", ", similar.Take(MaxListed))})";
        return $"{term.Owner} has no exact figure {Diagnostic.Quote(term.Figure)}{hint}";
    }

    private sealed record FirstUse(SpecScalar At, FigureTerm Term, string Remedy);
}
