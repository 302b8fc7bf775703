using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Reporting.Memo;

/// <summary>The method of a run and the command that reproduces it.</summary>
internal static class MethodBlock
{
    private const int HashLength = 16;

    /// <summary>Returns the size of the run, such as "30 configurations, 512 paths, 25 hours".</summary>
    public static string GetScope(MemoContext context)
    {
        var configurations = Prose.Count(context.Data.Outcome.Grid.Count, "configuration");
        var stopped = context.Data.StoppedCount > 0 ? $" ({context.Data.StoppedCount} stopped early)" : "";
        var horizon = FormatHorizon(context.Campaign);
        return $"{configurations}{stopped}, {context.Campaign.PathsText} paths, horizon {horizon}";
    }

    public static MemoBlock Create(MemoContext context) => new("method", "Method", [],
    [
        new MemoNote("Simulation", DescribeSimulation(context)),
        new MemoNote("Measures", DescribeMeasures(context)),
        new MemoNote("Limits", DescribeLimits(context.Campaign)),
        new MemoNote("Rule", DescribeRule(context)),
        new MemoNote("Validation", "Losses and attacks are model results whose probabilities are not validated. "
            + "Only price models, Maker's ETH-B liquidations, theft rates and a few losses were backtested, "
            + "with mixed results.")
        { Rank = CaveatRank.Background },
    ]);

    public static MemoBlock CreateReproduction(MemoContext context)
    {
        var run = context.Data.Outcome.Provenance;
        var place = context.RunFolder is null ? $"Run all commands in the folder of run {run.Run}. " : "";
        var plugins = context.Campaign.GetUsedPlugins().Select(plugin => $"Add --plugin for {plugin.Id.Name}. ");
        var command = new MemoNote("Command", $"{place}{string.Concat(plugins)}The file includes all overrides.")
        {
            Command = context.GetRunCommand(),
        };
        var provenance = $"Engine {run.Engine}, input {Shorten(run.InputHash)}, results {Shorten(run.ResultHash)}.";
        return new MemoBlock("reproduce", "Reproduce", [], [command, new MemoNote("Provenance", provenance)]);
    }

    private static string DescribeSimulation(MemoContext context)
    {
        var campaign = context.Campaign;
        var results = context.Data.Outcome.Evidence.Results
            .Concat(ProposalSummary.AppendToCells(context).Select(cell => context.Data.Results[cell.Index]));
        var cases = results.SelectMany(result => result.StressCases.Prepend(result.Estimates));
        var mostPaths = cases.Select(Estimate.CountPaths).DefaultIfEmpty().Max();
        var refinement = mostPaths > campaign.Paths ? $" Close results received up to {mostPaths} paths." : "";
        var racing = context.Data.StoppedCount is > 0 and var stopped
            ? $" {Prose.Count(stopped, "configuration")} clearly failed and stopped early, which --exhaustive prevents."
            : "";
        var stratified = context.Data.Outcome.Evidence.TailSampling is { } tail
            ? $" The base case ES of {Prose.Count(tail.Cells.Count, "configuration")} also uses the "
                + $"{tail.SelectedPaths} most severe of {tail.ScreenedPaths} price paths (stratified sampling)."
            : "";
        return $"Monte Carlo, {campaign.PathsText} paths per configuration, seed {campaign.Seed}."
            + racing + refinement + stratified;
    }

    private static string DescribeRule(MemoContext context)
    {
        if (context.Data.Recommendation is null)
        {
            return "The campaign compares results and does not ask for a decision.";
        }

        if (context.Data.Recommendation.IsProposal)
        {
            return context.Data.Recommendation.Cell.WithoutInherited is null
                ? "A proposal is adopted if each change is tested, and it meets the limits or only tightens terms."
                : "A limit that is breached today does not count against a proposal that adds at most 2 % of that "
                    + "limit in every case. The proposal must meet the other limits.";
        }

        var limits = context.Limits.Count == 0 ? "" : "Limits come first. ";
        var current = context is { Limits.Count: > 0, Current: not null }
            ? "A passing current configuration is kept unless a single stress case breaks it and another does better. "
            : "";
        var better = context.Primary is { IsHigherBetter: true } ? "higher" : "lower";
        var goal = context.Primary is { } primary
            ? $"Primary objective: {primary.Label} ({better} is better)."
            : "There is no objective, so the smallest change that passes is preferred.";
        return limits + current + goal + context.DescribePrices();
    }

    /// <summary>States what the figures refer to, and defines the tail statistics that the memo uses.</summary>
    private static string DescribeMeasures(MemoContext context)
    {
        var condition = context.Campaign.Shocks.Count > 0 ? " and assume that the scenario's shocks occur" : "";
        var definitions = context.Limits.Concat(context.Objectives).Select(Define).Distinct();
        return $"Figures cover {FormatHorizon(context.Campaign)}{condition}.{string.Concat(definitions)}";
    }

    /// <summary>Returns a sentence that defines a tail statistic, after a space, or an empty text.</summary>
    public static string Define(Criterion criterion) => criterion.StatisticDefinition is { } text ? $" {text}" : "";

    private static string DescribeLimits(Campaign campaign)
    {
        var set = campaign.StressCases;
        var cases = Prose.Count(set.All.Count, "stress case");
        var stress = set switch
        {
            { All.Count: 0 } => "There are no stress cases.",
            { All.Count: 1 } => "It must also pass in the file's stress case.",
            _ => $"It must also pass in the file's {cases}.",
        };
        return campaign.Limits.Count == 0
            ? "No limits are set."
            : "A limit passes if its whole 95 % confidence interval meets it, and it holds when assumptions vary. "
                + stress;
    }

    private static string FormatHorizon(Campaign campaign) => Prose.Duration(campaign.Grid.Horizon);

    private static string Shorten(string hash) => hash[..Math.Min(HashLength, hash.Length)];
}
