using System.Globalization;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Reporting.Summary;

/// <summary>The three sentences at the top of every report: what to set; what that means against the nearest
/// alternatives; what would break it. Then what was not tried: settings beyond the choice, and attacks.</summary>
public static class ExecutiveSummary
{
    private const int AlternativesMax = 2;
    private const int WorldsMax = 8;

    /// <summary>The sentences; one where nothing can be recommended.</summary>
    public static IReadOnlyList<string> Of(ReportData data)
    {
        ArgumentNullException.ThrowIfNull(data);
        IEnumerable<string> told = data.Recommendation is { } choice
            ? [First(data), Means(data, choice), Breaks(data, choice) + Unproven(data, choice.Cell)] : [First(data)];
        return [.. told, .. data.Outcome.Breaking, .. FindingText.GetSentences(data, data.Assessment.Findings)];
    }

    /// <summary>What to set, or why nothing is recommended.</summary>
    public static string First(ReportData data)
    {
        ArgumentNullException.ThrowIfNull(data);
        return data.Outcome.Doubtful > 0 ? "Set nothing by this run until a third silo has decided its results."
            : data.Recommendation is { } choice ? Set(data, choice)
            : data.Cells.Count == 0 ? "Every cell failed." : "No objectives are set, so no setting is recommended.";
    }

    /// <summary>"the window at 15 minutes", for the settings in which a cell differs from another.</summary>
    public static string Differences(ReportData data, EvaluatedCell cell, EvaluatedCell from)
    {
        ArgumentNullException.ThrowIfNull(data);
        ArgumentNullException.ThrowIfNull(cell);
        ArgumentNullException.ThrowIfNull(from);
        return Prose.List(
            data.Axes.Index().Where(a => cell.Settings[a.Index] != from.Settings[a.Index]).Select(a =>
            (data.Axes.Count(o => o.Field == a.Item.Field) > 1 ? AxisWords(a.Item) : FieldWords(a.Item))
            + $" at {Value(a.Item, cell.Settings[a.Index])}"));
    }

    /// <summary>"today, with the window at 30 minutes", "with package known (the window at 20 minutes)".</summary>
    public static string Which(ReportData data, EvaluatedCell cell, EvaluatedCell from)
    {
        var differences = Differences(data, cell, from);
        return (data.Campaign.Current == cell.Index ? "today, " : "")
            + (data.Campaign.Sweep.GetPresetLabel(cell.Index) is { } package
                ? $"with {package} ({differences})" : $"with {differences}");
    }

    /// <summary>What is different in a world, in words.</summary>
    public static string World(ReportData data, string name)
    {
        ArgumentNullException.ThrowIfNull(data);
        var worlds = data.Campaign.StressCases;
        return worlds.IsUserDefined
            && worlds.All.FirstOrDefault(w => w.Name == name) is { Uncertainty: >= 0, Settings: { } settings } world
            && worlds.Axes[world.Uncertainty] is { Target: not AxisTarget.Substitute } axis
            ? $"{AxisWords(axis)} at {Value(axis, settings[world.Uncertainty])}"
            : name;
    }

    private static string Set(ReportData data, Recommendation choice)
    {
        var to = Settings(data, choice.Cell, "to");
        var at = Settings(data, choice.Cell, "at");
        var package = data.Campaign.Sweep.GetPresetLabel(choice.Cell.Index);
        var named = package is null ? "" : $", {package},";
        if (at.Length == 0 && (choice.Passes || data.Cells.Count == 1))
        {
            return choice.Passes ? package is null ? "Keep the settings as written."
                : $"Take {package}: the settings as written."
                : $"The settings as written {(IsOpen(choice.Cell) ? "may keep" : "do not keep")} {Rule(data)}.";
        }

        var written = at.Length == 0 ? "the settings as written" : at;
        if (data.Outcome.IsGrowing)
        {
            return $"So far the best{named} has {written}.";
        }

        return choice.Passes && data.Campaign.Current == choice.Cell.Index
            ? package is null ? $"Keep {at}, as today." : $"Keep {package}, as today: {at}."
            : choice.Passes ? package is null ? $"Set {to}." : $"Take {package}: set {to}."
            : (IsOpen(choice.Cell) ? $"No setting is sure to keep {Rule(data)} yet; the likeliest"
                : $"No setting tried keeps {Rule(data)}; the nearest")
                + $"{named} has {written}.";
    }

    private static string Means(ReportData data, Recommendation choice)
    {
        var campaign = data.Campaign;
        var over = campaign.StressCases.IsUserDefined ? "in the mean of all worlds " : "";
        var outcomes = campaign.Objectives.Select((o, i) => (i == 0 ? over : "") + data.ObjectiveWords[i]
            + (i == 0 ? $" {Verb(data, o.Measure, i)} then " : " ")
            + Outcome(choice.Cell, o, i, campaign.GetUnit(o.Measure, o.Statistic)));

        // After today's settings, "with the chain at arb" alone would read as a change of these.
        var others = Alternatives(data, choice).Select((o, n) =>
            (n > 0 && campaign.Current is { } today && today != choice.Cell.Index && !data.Named.Contains(o.Cell)
                ? "; as chosen but " : "; ")
            + $"{Which(data, o.Cell, choice.Cell)}, " + Changes(data, choice, o.Cell, o.Changes)
            + (choice.Passes && o.Cell.Passes && o.Cell.Index == campaign.Current && o.Cell.Limits.Length > 0
                ? $", and {Rule(data)} {(o.Cell.Limits.Length == 1 ? "holds" : "hold")} too" : ""));
        var gains = data.ObjectiveWords.Zip(choice.Cell.Means)
            .Any(o => o.First.StartsWith("loss", StringComparison.Ordinal) && o.Second.Value < 0);
        return $"{Prose.Capitalise(Prose.List(outcomes))}{string.Concat(others)}."
            + (gains ? " A loss below 0 is a gain." : "");
    }

    /// <summary>"unpaid bills on average are", but "the chance of unpaid bills is" and "loss of makers is".</summary>
    private static string Verb(ReportData data, int measure, int objective)
    {
        var words = data.Campaign.Measures[measure].Port.DisplayName;
        var head = words.Split([" of ", " to ", " on ", " by ", " in "], StringSplitOptions.None)[0];
        return head.EndsWith('s') && !head.EndsWith("ss", StringComparison.Ordinal)
            && data.ObjectiveWords[objective].StartsWith(words, StringComparison.Ordinal) ? "are" : "is";
    }

    /// <summary>"4M USD", with the worst of the worlds beside it where their mean is told.</summary>
    private static string Outcome(EvaluatedCell cell, ObjectiveSpec objective, int i, UnitInfo unit)
    {
        var mean = QuantityFormatter.Text(cell.Means[i].Value, unit);
        var worlds = cell.StressCases.Select(w => w.Objectives[i].Value).Append(cell.Objectives[i].Value);
        var worst = QuantityFormatter.Text(objective.Maximise ? worlds.Min() : worlds.Max(), unit);
        return ReferenceEquals(cell.Means, cell.Objectives) || worst == mean ? mean : $"{mean} ({worst} in the worst)";
    }

    /// <summary>The settings of today and packages, then runners-up, then the neighbours on the grid; those that do as
    /// well only where no other is left.</summary>
    private static IEnumerable<RunnerUp> Alternatives(ReportData data, Recommendation choice)
    {
        var named = data.Others.Select(o => o.Cell).ToList();
        return named
            .Concat(choice.RunnersUp.Select(r => r.Cell))
            .Concat(choice.Steps.Select(step => step.Neighbour))
            .DistinctBy(c => c.Index).Select(c => data.Against(choice.Cell, c))
            .OrderBy(o => !named.Contains(o.Cell) && o.Cell.Passes == choice.Passes
                && o.Changes.All(c => c.Change == Change.WithinNoise))
            .Take(AlternativesMax);
    }

    /// <summary>The largest loss and the largest gain of another choice, and the limit that it breaks.</summary>
    private static string Changes(
        ReportData data, Recommendation choice, EvaluatedCell other, IReadOnlyList<ObjectiveChange> changes)
    {
        var campaign = data.Campaign;
        var told = new[] { Change.Worse, Change.Better }.SelectMany(kind => changes.Index()
            .Where(c => c.Item.Change == kind).OrderByDescending(c => Math.Abs(c.Item.Relative)).Take(1)).Select(c =>
            {
                var objective = campaign.Objectives[c.Index];
                var unit = campaign.GetUnit(objective.Measure, objective.Statistic);
                return $"{Short(campaign, objective)} is {QuantityFormatter.Pair(c.Item.From, c.Item.To, unit).To}";
            }).ToList();
        var broken = Array.Exists(choice.Cell.Limits, t => t.Verdict == Verdict.Fail) ? 0
            : other.Limits.Count(t => t.Verdict == Verdict.Fail);
        var where = other.StressCases.Count == choice.Cell.StressCases.Count ? "" : " in the scenario as written";
        var world = choice.Passes && campaign.StressCases.IsUserDefined && !other.Passes
            && other.StressCases.FirstOrDefault(w => w.Fails) is { } its
            ? $" (but with {World(data, its.Name)}, {Missed(campaign, its.Limits)})" : "";
        return (told.Count > 0 ? string.Join(" but ", told) + where : "nothing changes beyond noise")
            + (broken == 0 ? world : $" ({Missed(data.Campaign, other.Limits)}"
                + (broken == 1 ? ")" : $"; {broken - 1} more {(broken == 2 ? "limit breaks" : "limits break")})"));
    }

    /// <summary>Where a limit was not seen to break, but the paths are too few to say that it holds.</summary>
    private static string Unproven(ReportData data, EvaluatedCell cell) =>
        cell.StressCases.Count(w => w.IsAccepted && !w.IsInconclusive && w.Limits.Any(t => t.Verdict != Verdict.Pass))
            is > 0 and var count && cell.Passes
            ? $" In {count} of these worlds, {data.Campaign.StressCases.GetPathCount(data.Campaign.Paths)} paths are too few to "
                + "prove that it holds; name under 'uncertainties' what must be proven."
            : "";

    private static string Breaks(ReportData data, Recommendation choice)
    {
        var cell = choice.Cell;
        var worse = data.Campaign.StressCases.IsUserDefined ? "other" : "worse";
        if (cell.Limits.Length == 0)
        {
            return "No limits are set, so it was tried in no worse world.";
        }

        var isBroken = Array.Exists(cell.Limits, t => t.Verdict == Verdict.Fail);
        if (isBroken || (!Array.TrueForAll(cell.Limits, t => t.Verdict == Verdict.Pass)
            && !cell.StressCases.Any(w => w.Fails)))
        {
            return (isBroken ? "It breaks in the scenario as written: " : "More paths would tell: ")
                + $"{Missed(data.Campaign, cell.Limits)}.";
        }

        if (cell.StressCases.Count == 0)
        {
            return "It was tried in no worse world.";
        }

        var other = Alternatives(data, choice).Select(o => o.Cell).FirstOrDefault(
            c => c.Passes && c.PassedCaseCount < cell.PassedCaseCount);
        var contrast = other?.StressCases.FirstOrDefault(w => w.Fails) is { } its
            ? $"; with {Differences(data, other, cell)} it already breaks with {World(data, its.Name)}" : "";
        if (cell.StressCases.FirstOrDefault(w => w.Fails) is { } first)
        {
            var last = cell.StressCases.Where(w => w.Fails).MinBy(w => w.Limits.Min(t => t.Margin))!;
            var gravest = last == first
                ? "" : $", and most with {World(data, last.Name)}: {Missed(data.Campaign, last.Limits)}";
            return $"It breaks with {World(data, first.Name)}: {Missed(data.Campaign, first.Limits)}{gravest}; it "
                + $"passes {RecommendationText.DescribePassedCases(cell)}{contrast}.";
        }

        if (cell.StressCases.Where(w => w.IsInconclusive).MinBy(w => w.Limits.Min(t => t.Margin)) is { } near)
        {
            var paths = data.Campaign.StressCases.GetPathCount(data.Campaign.Paths);
            return $"It may break with {World(data, near.Name)}: on {paths} paths "
                + $"{Missed(data.Campaign, near.Limits)}; it holds in {cell.PassedCaseCount} of {cell.StressCases.Count} "
                + $"{worse} worlds{contrast}.";
        }

        var names = cell.StressCases.Take(WorldsMax).Select(w => World(data, w.Name)).ToList();
        var rest = cell.StressCases.Count - names.Count;
        return $"None of {cell.StressCases.Count} {worse} worlds broke it: "
            + Prose.List(rest > 0 ? names.Append($"{rest} more") : names) + $"{contrast}.";
    }

    /// <summary>"bad debt in 99 of 100 cases at most is 12M USD, and the limit is 8M USD", of the threshold missed by
    /// most.</summary>
    internal static string Missed(Campaign campaign, IReadOnlyList<LimitVerdict> thresholds)
    {
        var (i, worst) = thresholds.Index().Where(t => t.Item.Verdict != Verdict.Pass || t.Item.Margin < 0)
            .MinBy(t => t.Item.Margin);
        var limit = campaign.Limits[i];
        if (!worst.HasData)
        {
            return $"there is no data on {MeasureLabels.Get(campaign, limit.Measure)}";
        }

        var unit = campaign.GetUnit(limit.Measure, limit.Statistic);
        var off = worst.Margin * (limit.Limit == 0 ? 1 : Math.Abs(limit.Limit));
        var (value, most) = QuantityFormatter.Pair(
            limit.Limit + (limit.Sign[0] == '<' ? -off : off), limit.Limit, unit);
        return $"{MeasureLabels.Get(campaign, limit.Measure, limit.Statistic)} is {value}, "
            + (worst.Margin < 0 ? $"and the limit is {most}" : $"but not surely within the limit of {most}");
    }

    private static bool IsOpen(EvaluatedCell cell) => cell.Verdict == Verdict.Undecided;

    private static string Rule(ReportData data) => data.Campaign.Limits.Count switch
    {
        1 => "the limit",
        2 => "both limits",
        var count => string.Create(CultureInfo.InvariantCulture, $"all {count} limits"),
    } + (data.Campaign.StressCases.IsUserDefined ? data.Campaign.StressCases.MinPassShare < 1
        ? " in enough worlds" : " in every world" : "");

    /// <summary>The measure by itself where the campaign wants no other statistic of it.</summary>
    private static string Short(Campaign campaign, ObjectiveSpec objective) =>
        campaign.Measures[objective.Measure].Port.IsEvent
        || campaign.Objectives.Count(o => o.Measure == objective.Measure) > 1
            ? MeasureLabels.Get(campaign, objective.Measure, objective.Statistic)
            : MeasureLabels.Get(campaign, objective.Measure);

    /// <summary>"the threshold of bridge to 12 and the daily limit to 10M USD": an owner is named once.</summary>
    private static string Settings(ReportData data, EvaluatedCell cell, string link)
    {
        var owner = "";
        var told = "";
        return Prose.List(
            data.Axes.Index().Where(a => IsTold(data, a.Item, a.Index, cell)).Select(indexed =>
        {
            var (a, axis) = indexed;
            var words = axis.Owner == told ? $"its {DisplayNames.FromIdentifier(axis.Field)}"
                : axis.Owner == owner ? FieldWords(axis) : AxisWords(axis);
            owner = axis.Owner;
            told = axis.Name;
            return $"{words} {link} {Value(axis, cell.Settings[a])}";
        }));
    }

    /// <summary>What only packages change is told where it is not as written, in this cell or today.</summary>
    private static bool IsTold(ReportData data, Axis axis, int position, EvaluatedCell cell) => axis.IsSwept
        || cell.Settings[position] != axis.Value(0)
        || (data.Campaign.Current is { } today && data.Cell(today) is { } live
            && live.Settings[position] != axis.Value(0));

    /// <summary>"the window of twap".</summary>
    public static string AxisWords(Axis axis) => axis.Target == AxisTarget.Correlation
        ? $"the correlation of {axis.Field.Replace(".", " and ", StringComparison.Ordinal)}"
        : $"{FieldWords(axis)} of {string.Join(" of ", axis.Owner.Split('.').Reverse())}";

    private static string FieldWords(Axis axis) => $"the {DisplayNames.FromIdentifier(axis.Field)}";

    /// <summary>"15 minutes".</summary>
    public static string Value(Axis axis, double value) =>
        axis.Unit?.Symbol == "s" && double.IsFinite(value) ? QuantityFormatter.Time(value) : axis.Label(value);
}
