using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Reporting.Memo;

/// <summary>The method of a run and the command that reproduces it.</summary>
internal static class MethodBlock
{
    private const int HashLength = 16;

    /// <summary>Returns the size of the run, such as "30 configurations, 512 paths, 25 hours".</summary>
    public static string GetScope(MemoContext context) =>
        $"{Prose.Count(context.Data.Outcome.Grid.Count, "configuration")}, {context.Campaign.PathsText} paths, "
        + $"horizon {FormatHorizon(context.Campaign)}";

    public static MemoBlock Create(MemoContext context) => new("method", "Method", [],
    [
        new MemoNote("Simulation", DescribeSimulation(context)),
        new MemoNote("Measures", $"VaR 99 is the loss over {FormatHorizon(context.Campaign)} that 1 % of the paths "
            + "exceed. ES 99 is the mean of the highest 1 %. Other levels are analogous."),
        new MemoNote("Limits", DescribeLimits(context.Campaign)),
        new MemoNote("Rule", DescribeRule(context)),
        new MemoNote("Validation", "Only Maker ETH-B liquidations in 2021 and the price models were compared with "
            + "history, with mixed results. Bad debt, attacks and all other models were not (docs/validation.md)."),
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
        var method = campaign.RareEvent is null ? "Monte Carlo" : "Monte Carlo with importance splitting";
        var mostPaths = context.Cells.Select(cell => context.Data.Results[cell.Index].Paths).DefaultIfEmpty().Max();
        var refinement = mostPaths > campaign.Paths ? $" Close results received up to {mostPaths} paths." : "";
        return $"{method}, {campaign.PathsText} paths per configuration, seed {campaign.Seed}.{refinement}";
    }

    private static string DescribeRule(MemoContext context)
    {
        if (context.Data.Recommendation is null)
        {
            return "The campaign compares results and does not ask for a decision.";
        }

        var limits = context.Limits.Count == 0
            ? ""
            : "Limits come first. A passing current configuration is kept unless a single stress case breaks it. ";
        var goal = context.Primary is { } primary ? $"Primary objective: {primary.Label}." : "Only limits decide.";
        var prices = context.Campaign.Objectives.Zip(context.Objectives, (spec, objective) =>
            spec.WorthText is null ? "" : $" {objective.Label} is worth {spec.WorthText}.");
        return limits + goal + string.Concat(prices);
    }

    private static string DescribeLimits(Campaign campaign)
    {
        var cases = Prose.Count(campaign.StressCases.All.Count, "stress case");
        var stress = campaign.StressCases switch
        {
            { All.Count: 0 } => "There are no stress cases.",
            { IsUserDefined: true } => $"The file sets {cases}, on which the status also depends.",
            _ => $"The choice, but not the status, also depends on {cases} by default.",
        };
        return campaign.Limits.Count == 0
            ? "No limits are set."
            : $"A limit passes if its whole 95 % confidence interval meets it. {stress}";
    }

    private static string FormatHorizon(Campaign campaign) => QuantityFormatter.FormatDuration(campaign.Grid.Horizon);

    private static string Shorten(string hash) => hash[..Math.Min(HashLength, hash.Length)];
}
