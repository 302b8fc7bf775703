using ScenarioGrid.Analysis.Search;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Reporting.Summary;

/// <summary>Says what breaks a setting, as a person would.</summary>
/// <param name="campaign">The campaign with all that may come.</param>
/// <param name="tried">The campaign that the worlds were run as: the same thresholds, no objectives.</param>
/// <param name="hardships">What may come harder.</param>
/// <param name="expected">The setting in the scenario as written.</param>
public sealed class ReverseStressText(
    Campaign campaign, Campaign tried, IReadOnlyList<StressDirection> hardships, StressEvaluation expected)
{
    /// <summary>Share of a reserve that may be left for it to be named.</summary>
    private const double Low = 0.5;

    /// <summary>How much nearer than alone things must break a setting together to be told first.</summary>
    private const double Nearer = 0.9;

    /// <summary>What breaks the setting soonest, and what is used up by then.</summary>
    /// <param name="who">"Today's settings".</param>
    /// <param name="alone">Where each hardship alone breaks it.</param>
    /// <param name="together">Where they break it together.</param>
    public IReadOnlyList<string> Sentences(
        string who, IReadOnlyList<BreakingPoint?> alone, BreakingPoint? together)
    {
        if (expected.ViolatesLimit)
        {
            return [$"{who} break in the scenario as written: {Missed(expected)}."];
        }

        var nearest = alone.OfType<BreakingPoint>().MinBy(p => p.Evaluation.Distance);
        var isMixed = together is not null && (nearest is null
            || together.Evaluation.Distance < Nearer * nearest.Evaluation.Distance);
        if ((isMixed ? together : nearest) is not { } first)
        {
            return [$"Nothing that was tried breaks {who.ToLowerInvariant()}: "
                + $"{Prose.List(hardships.Select((h, i) => Words(i, Math.Min(h.MaxSeverity, ReverseStressSearch.MaxDistance))))}."];
        }

        var told = $"{who} break with {World(first.Evaluation)}: {Missed(first.Evaluation)}.";
        return [told, .. Gone(first.Evaluation) is { } gone ? [gone] : Array.Empty<string>(),
            .. isMixed && nearest is not null
                ? [$"Alone it takes {World(nearest.Evaluation)}."] : Array.Empty<string>()];
    }

    /// <summary>"the size of fall at -41 %", for a hardship that comes so hard.</summary>
    public string Words(int hardship, double share) => hardships[hardship] is { Axis: >= 0 and var axis }
        ? $"{ExecutiveSummary.AxisWords(campaign.StressCases.Axes[axis])} at {Value(hardship, share)}"
        : $"{hardships[hardship].Name}, {Value(hardship, share)}";

    /// <summary>"-41 %"; of what moves several settings "1.4 times as written".</summary>
    public string Value(int hardship, double share)
    {
        var worlds = campaign.StressCases;
        var steps = hardships[hardship].Steps;
        var first = Array.FindIndex(steps, s => s != 0);

        // Rounded to the harder side: what is told to break must do so when it is set by hand.
        var exact = worlds.BaseValues[first] + share * steps[first];
        var isWhole = worlds.Axes[first].Setting is { IsInteger: true };
        var digit = exact == 0 || isWhole ? 1 : Math.Pow(10, Math.Floor(Math.Log10(Math.Abs(exact))) - 3);
        var value = share == 0 || share == 1 ? exact
            : (steps[first] > 0 ? Math.Ceiling(exact / digit - 1e-6) : Math.Floor(exact / digit + 1e-6)) * digit;
        return hardships[hardship].Axis >= 0
            ? worlds.Axes[first].Unit?.Symbol == "s" ? QuantityFormatter.Text(value, Second.Info)
                : QuantityFormat.Text(value, worlds.Axes[first].Unit, worlds.Axes[first].Suffix)
            : $"{QuantityFormat.Number(QuantityFormat.Rounded(value / worlds.BaseValues[first], 2))} times as written";
    }

    /// <summary>The threshold missed by most: "bad debt is 12M USD, and the limit is 8M USD".</summary>
    public string Missed(StressEvaluation world) => ExecutiveSummary.Missed(tried, world.Limits);

    private string World(StressEvaluation world) => Prose.List(
        world.Severities.Index().Where(s => s.Item > 0.05 * world.Distance).Select(s => Words(s.Index, s.Item)));

    /// <summary>What is used up most by then, against the scenario as written.</summary>
    private string? Gone(StressEvaluation world)
    {
        double Mean(StressEvaluation w, int measure) => w.Result.At(measure, tried.Statistics.ToList().IndexOf("mean"),
            tried.Statistics.Count).Value;
        var gone = tried.Measures.Index().Where(m => m.Item.Port.IsReserve && Mean(expected, m.Index) > 0)
            .Select(m => (m.Item, Left: Mean(world, m.Index) / Mean(expected, m.Index)))
            .Where(m => m.Left < Low).OrderBy(m => m.Left).FirstOrDefault();
        return gone.Item is null ? null : $"By then the {gone.Item.Port.DisplayName} of "
            + $"{tried.Instances[gone.Item.Instance].Name} is down to {QuantityFormatter.Text(gone.Left, Fraction.Info)} of what "
            + "it is in the scenario as written.";
    }
}
