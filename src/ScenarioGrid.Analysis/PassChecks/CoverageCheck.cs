using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Analysis.Gating;
using ScenarioGrid.Analysis.Pareto;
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
        var getMissingPorts = inspector.AnalyseByWiring(MissingPorts.Find);
        return cases.Select(required =>
        {
            var missing = getMissingPorts(required);
            var unused = missing.Count > 0 ? UnusedAlternatives.Find(plan, required.Request.Settings) : null;
            if (missing.Find(port => !unused!.Contains(port.Instance)) is { } port)
            {
                var finding = new Finding(FindingCode.PortMissing, FindingSeverity.Error) { Subject = port.Name };
                return required.Withhold(Check, CaseOutcome.NotTested, finding);
            }

            var coverage = new CaseCoverage(plan, required.Request.Settings);
            var thefts = coverage.ListUnusedThefts().Where(theft => !IsUsedInTwin(plan, theft, required, cases));
            return (coverage.FindGap() ?? FindMissingThief(inspector, required, thefts)) is { } gap
                ? required.Withhold(Check, CaseOutcome.NotTested, gap)
                : required.Hold(Check);
        });
    }

    /// <summary>Returns true if a theft is used in a case that differs only in the severity of sales.</summary>
    /// <remarks>A stress case may turn the sale off, to test a thief who withdraws the locked assets instead.</remarks>
    private static bool IsUsedInTwin(
        ScenarioPlan plan, UnusedTheft theft, RequiredCase required, List<RequiredCase> cases)
    {
        bool ScalesThief(Axis axis) => axis is { Target: AxisTarget.Schedule, Parameter: StressTime.SeverityField }
            && plan.Campaign.Instances.Any(attack => attack.Name == axis.Owner && CaseCoverage.IsThief(attack));
        IEnumerable<double> ListOtherValues(RequiredCase other)
        {
            // The request of the base case omits the uncertainties.
            var stated = other.Request.Settings;
            var omitted = plan.Campaign.StressCases.BaseValues.Skip(stated.Length - plan.Cells.Axes.Count);
            return Axis.Assign(plan.Axes, stated.Concat(omitted)).Where(a => !ScalesThief(a.Axis)).Select(a => a.Value);
        }

        return cases.Where(other => ListOtherValues(other).SequenceEqual(ListOtherValues(required)))
            .Any(twin => !new CaseCoverage(plan, twin.Request.Settings).ListUnusedThefts().Contains(theft));
    }

    /// <remarks>Only a simulation shows whether a case robs a bridge, because a shock can take too few keys.</remarks>
    private static Finding? FindMissingThief(
        CellInspector inspector, RequiredCase required, IEnumerable<UnusedTheft> unused)
    {
        if (required.Tactic is not null || unused.ToList() is not [_, ..] thefts)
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

        if (largest.Wrapper is { } wrapper)
        {
            var edit = $"{wrapper} with {largest.Market}";
            return new Finding(FindingCode.TheftBehindWrapper, FindingSeverity.Error) { Subject = edit }
                .With("stolen", GetStolen(largest));
        }

        var onset = campaign.Shocks.Where(shock => campaign.NamedCases[largest.Case].Includes(shock.Name))
            .Select(shock => shock.Time.At).DefaultIfEmpty().Min();
        var entry = $"{{at: {QuantityFormat.Text(onset, Second.Info)}, attack: stolen-funds-sale, "
            + $"target: {largest.Bridge}, market: {largest.Market}, venue: {largest.Venue}, pace: 1M USD/s}}";
        return new Finding(FindingCode.TheftWithoutThief, FindingSeverity.Error) { Subject = entry }
            .With("stolen", GetStolen(largest));
    }
}
