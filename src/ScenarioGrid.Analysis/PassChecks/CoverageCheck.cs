using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Analysis.Gating;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Analysis.PassChecks;

/// <summary>The check that the limits apply where the stresses occur. See <see cref="CaseCoverage"/>.</summary>
internal sealed class CoverageCheck : IPassCheck
{
    /// <inheritdoc/>
    public PassCheck Check => PassCheck.Coverage;

    /// <inheritdoc/>
    public IEnumerable<CaseCheck> Run(CellInspector inspector, List<RequiredCase> cases)
    {
        var plan = new ScenarioPlan(inspector.Campaign);
        return cases.Select(required =>
        {
            var coverage = new CaseCoverage(plan, required.Request.Settings);
            return (coverage.FindGap() ?? FindMissingThief(inspector, required, coverage)) is { } gap
                ? required.Withhold(Check, CaseOutcome.NotTested, gap)
                : required.Hold(Check);
        });
    }

    /// <remarks>Only a simulation shows whether a case robs a bridge, because a shock can take too few keys.</remarks>
    private static Finding? FindMissingThief(CellInspector inspector, RequiredCase required, CaseCoverage coverage)
    {
        if (required.Tactic is not null || coverage.ListUnusedThefts().ToList() is not [_, ..] thefts)
        {
            return null;
        }

        var campaign = inspector.Campaign.WithAllMeasures();
        var paths = Math.Min(required.Request.Paths, CellInspector.ScreeningPaths);
        var result = inspector.Run(required.Request with { Paths = paths, IncludesUnstoredMeasures = true })[0];
        double GetStolen(UnusedTheft theft) =>
            result.Error is null && campaign.IndexInCase($"{theft.Bridge}.stolen", theft.Case) is >= 0 and var stolen
                ? result.At(stolen, campaign.Statistics.ToList().IndexOf("p50"), campaign.Statistics.Count).Value
                : 0;
        if (thefts.MaxBy(GetStolen) is not { } largest || GetStolen(largest) <= 0)
        {
            return null;
        }

        var onset = campaign.Shocks.Where(shock => campaign.NamedCases[largest.Case].Includes(shock.Name))
            .Select(shock => shock.Time.At).DefaultIfEmpty().Min();
        var entry = $"{{at: {QuantityFormat.Text(onset, Second.Info)}, attack: stolen-funds-sale, "
            + $"target: {largest.Bridge}, market: {largest.Market}, venue: {largest.Venue}, pace: 1M USD/s}}";
        return new Finding(FindingCode.TheftWithoutThief, FindingSeverity.Error) { Subject = entry }
            .With("stolen", GetStolen(largest));
    }
}
