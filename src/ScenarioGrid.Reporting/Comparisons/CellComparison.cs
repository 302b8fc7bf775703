using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Reporting.Comparisons;

/// <summary>Two cells, of one run or of two: what is set differently, and what that changes.</summary>
/// <param name="Settings">Settings that differ; null where one of the cells has no such setting.</param>
/// <param name="Measures">What objectives and thresholds of either cell look at.</param>
/// <param name="Limits">How much may change, and whether it did.</param>
public sealed record CellComparison(
    IReadOnlyList<(string Name, string? From, string? To)> Settings, IReadOnlyList<ComparedMeasure> Measures,
    IReadOnlyList<LimitVerdict> Limits)
{
    /// <summary>What the limits come to: undecided where none is surely broken, but one may be.</summary>
    public Verdict Verdict => Limits.Any(l => l.Verdict == Verdict.Fail) ? Verdict.Fail
        : Limits.Any(l => l.Verdict == Verdict.Undecided) ? Verdict.Undecided
        : Verdict.Pass;

    /// <summary>Compares two cells.</summary>
    /// <param name="from">The cell that is known.</param>
    /// <param name="to">The other one.</param>
    /// <param name="limits">Changes that are too much.</param>
    public static CellComparison Of(ComparedCell from, ComparedCell to, IReadOnlyList<ChangeLimit> limits)
    {
        ArgumentNullException.ThrowIfNull(from);
        ArgumentNullException.ThrowIfNull(to);
        var before = from.Settings();
        var after = to.Settings();
        var settings = before.Keys.Union(after.Keys)
            .Select(k => (k, From: before.GetValueOrDefault(k), To: after.GetValueOrDefault(k)))
            .Where(s => s.From != s.To).ToList();
        var names = Judged(from.Campaign).Concat(Judged(to.Campaign))
            .Concat(limits.Select(l => (l.Measure, l.Statistic))).Distinct();
        var measures = names.Select(n => ComparedMeasure.Of(from, to, n.Measure, n.Statistic))
            .OfType<ComparedMeasure>()
            .Select(m => settings.Count > 0 || m.From != m.To ? m
                : m with { Difference = Estimate.Exact(0, m.To.Paths) })
            .ToList();
        return new CellComparison(settings, measures, [.. limits.Select(l => l.Judge(
            measures.First(m => (m.Measure, m.Statistic) == (l.Measure, l.Statistic))))]);
    }

    private static IEnumerable<(string Measure, string Statistic)> Judged(Campaign campaign) =>
        campaign.CriterionStatistics()
        .Select(j => (campaign.Measures[j.Measure].Name, campaign.Statistics[j.Statistic]));
}

/// <summary>A statistic of a measure in two cells.</summary>
/// <param name="Measure">"vaults.badDebt".</param>
/// <param name="Statistic">"es99".</param>
/// <param name="Words">What people call it.</param>
/// <param name="Unit">Its unit.</param>
/// <param name="From">In the known cell.</param>
/// <param name="To">In the other one.</param>
/// <param name="Difference">To - From, path by path where both cells met the same shocks.</param>
/// <param name="Change">Better or worse beyond noise; null where no objective or threshold says which is which.</param>
public sealed record ComparedMeasure(
    string Measure, string Statistic, string Words, UnitInfo Unit, Estimate From, Estimate To, Estimate Difference,
    Change? Change)
{
    /// <summary>Compares a statistic; null where one of the cells does not have it.</summary>
    public static ComparedMeasure? Of(ComparedCell from, ComparedCell to, string measure, string statistic)
    {
        ArgumentNullException.ThrowIfNull(from);
        ArgumentNullException.ThrowIfNull(to);
        if (from.Find(measure, statistic) is not { } a || to.Find(measure, statistic) is not { } b)
        {
            return null;
        }

        // Only the same seed gives the paths of both cells the same shocks.
        var isPaired = from.Campaign.Seed == to.Campaign.Seed;
        var difference = BatchResiduals.Difference(
            b.Estimate, isPaired ? b.Noise : null, a.Estimate, isPaired ? a.Noise : null);
        var highest = to.Campaign.GetUpperBound(to.Campaign.IndexOfMeasure(measure), statistic);
        Change? change = !new Difference(b.Estimate, a.Estimate, difference, highest).IsMaterial
            ? Analysis.Selection.Change.WithinNoise
            : IsLowerBetter(to.Campaign, measure, statistic) is not { } isLower ? null
            : difference.Value < 0 == isLower ? Analysis.Selection.Change.Better : Analysis.Selection.Change.Worse;
        return new ComparedMeasure(measure, statistic,
            MeasureLabels.Get(to.Campaign, to.Campaign.IndexOfMeasure(measure), statistic), b.Unit,
            a.Estimate, b.Estimate, difference, change);
    }

    /// <summary>"+2.4 points", or "none".</summary>
    public string DifferenceText => Signed(Difference.Value);

    /// <summary>"+1.1 points to +3.7 points".</summary>
    public string IntervalText => Difference.StandardError == 0 ? "no noise"
        : double.IsInfinity(Difference.StandardError) ? "not bounded by so few paths"
        : $"{Signed(Difference.Low)} to {Signed(Difference.High)}";

    /// <summary>What the difference comes to, in a word or two.</summary>
    public string ChangeText => Difference is { Value: 0, StandardError: 0 } ? "same"
        : double.IsInfinity(Difference.StandardError) ? "too few paths"
        : Change switch
        {
            Analysis.Selection.Change.Better => "better",
            Analysis.Selection.Change.Worse => "worse",
            Analysis.Selection.Change.WithinNoise => "within noise",
            _ => "differs",
        };

    private string Signed(double value) =>
        value == 0 ? "none" : (value > 0 ? "+" : "") + DisplayUnit.Difference(value, Unit);

    private static bool? IsLowerBetter(Campaign campaign, string measure, string statistic)
    {
        var position = campaign.IndexOfMeasure(measure);
        return campaign.Objectives.Where(o => o.Measure == position && o.Statistic == statistic)
            .Select(o => (bool?)!o.Maximise).Concat(campaign.Limits
                .Where(t => t.Measure == position).Select(t => (bool?)(t.Sign[0] == '<'))).FirstOrDefault();
    }
}

/// <summary>How much a measure may change from one cell to another: "vaults.badDebt.p99 > +5 %" is too much.</summary>
/// <param name="Measure">"vaults.badDebt".</param>
/// <param name="Statistic">"p99".</param>
/// <param name="IsRise">True where a rise is too much, false where a fall is.</param>
/// <param name="Most">The change up to which all is well, in base units or as a share; with its sign.</param>
/// <param name="IsShare">True for a share of the value in the known cell.</param>
/// <param name="Text">As written.</param>
public sealed record ChangeLimit(
    string Measure, string Statistic, bool IsRise, double Most, bool IsShare, string Text)
{
    private const string Form = "write a change that is too much as 'instance.measure.statistic > +5 %'";

    /// <summary>Reads a limit; null with a problem.</summary>
    /// <param name="text">As written.</param>
    /// <param name="campaign">Knows measures and units.</param>
    /// <param name="problems">Takes what is wrong.</param>
    public static ChangeLimit? Read(string text, Campaign campaign, DiagnosticBag problems)
    {
        ArgumentNullException.ThrowIfNull(text);
        ArgumentNullException.ThrowIfNull(campaign);
        ArgumentNullException.ThrowIfNull(problems);
        var words = text.Split(' ', 3, StringSplitOptions.RemoveEmptyEntries);
        var dot = words.Length == 3 ? words[0].LastIndexOf('.') : -1;
        if (dot < 0 || words[1] is not (">" or "<") || words[2][0] is not ('+' or '-'))
        {
            problems.Add("--fail-if", 1, 1, "EXPRESSION", $"{Diagnostic.Quote(text)}: {Form}");
            return null;
        }

        var measure = words[0][..dot];
        var statistic = words[0][(dot + 1)..];
        var position = campaign.IndexOfMeasure(measure);
        if (position < 0 || !campaign.Statistics.Contains(statistic))
        {
            string[] known = [.. campaign.Measures.SelectMany(m => campaign.Statistics.Select(s => $"{m.Name}.{s}"))];
            problems.Add("--fail-if", 1, 1, "UNKNOWN_MEASURE",
                $"the run has no {Diagnostic.Quote(words[0])}{Suggestion.Text(words[0], known)}");
            return null;
        }

        // A percentage is a share of what was: 75 % that may fall by 4 % may fall to 72 %.
        var isShare = words[2].EndsWith('%');
        var amount = new SpecScalar(null, "", "--fail-if", 1, 1, words[2][1..].Trim(), true, 0);
        var unit = isShare ? Fraction.Info : campaign.GetUnit(position, statistic);
        return new ValueReader(problems).ReadQuantity(amount, "the change", unit, out _) is { } most
            ? new ChangeLimit(measure, statistic, words[1] == ">", words[2][0] == '-' ? -most : most, isShare, text)
            : null;
    }

    /// <summary>Holds a change against the limit, with its noise: surely too much fails.</summary>
    public LimitVerdict Judge(ComparedMeasure compared)
    {
        ArgumentNullException.ThrowIfNull(compared);
        return LimitVerdict.Evaluate(Text, compared.Difference,
            IsRise ? Comparison.LessOrEqual : Comparison.GreaterOrEqual,
            IsShare ? Most * Math.Abs(compared.From.Value) : Most);
    }
}
