using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Analysis.Refinement;
using ScenarioGrid.Analysis.Tactics;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Sharing;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Analysis.Attribution;

/// <summary>The simulation of a cell with passive borrowers in place of behaviour that is not calibrated.</summary>
/// <remarks>A lender's behaviour counts as calibrated if the campaign sets or sweeps its <c>responsiveShare</c>.
/// Lenders with calibrated behaviour keep it.</remarks>
public static class PassiveBorrowers
{
    private const string PolicyParameter = "policy";
    private const string PassivePolicy = "passive";
    private const string ShareParameter = "responsiveShare";

    /// <summary>Returns the names of the lenders whose borrowers act in a cell with the default behaviour.</summary>
    public static IReadOnlyList<string> FindUncalibrated(Campaign campaign, double[] settings) =>
        [.. campaign.Instances.Where(spec => IsUncalibrated(campaign, spec, settings)).Select(lender => lender.Name)];

    /// <summary>Simulates a cell again with the same random numbers, and with passive borrowers.</summary>
    /// <remarks>User-defined stress cases are included, because they can decide whether the cell passes. Default
    /// stress cases cannot, and are left out.</remarks>
    /// <param name="plan">The plan of the campaign.</param>
    /// <param name="cell">The cell.</param>
    /// <param name="original">The cell's result, which determines the number of paths.</param>
    /// <param name="excluded">The attacks that the run excluded from its cases, or null for none.</param>
    /// <param name="options">The number of workers and the cancellation token, or null for the defaults.</param>
    public static CellResult Simulate(
        ScenarioPlan plan, EvaluatedCell cell, CellResult original, IReadOnlyList<ExcludedAttack>? excluded = null,
        ParallelOptions? options = null)
    {
        options ??= new ParallelOptions();
        var campaign = plan.Campaign;
        var lenders = FindUncalibrated(campaign, cell.Settings);
        var cases = campaign.StressCases.IsUserDefined ? campaign.StressCases : StressCaseSet.None;
        var paths = CountPaths(campaign, original);

        // An axis that varies the policy keeps its place among the settings, but no longer refers to a parameter.
        Axis Detach(Axis axis) =>
            lenders.Any(lender => Varies(axis, lender, PolicyParameter)) ? axis with { Parameter = -1 } : axis;

        var sweep = campaign.Sweep with
        {
            Axes = [.. campaign.Sweep.Axes.Select(Detach)],
            ExtraCells = [cell.Settings],
            Only = [campaign.Sweep.Cells],
            Presets = [],
        };
        var passive = campaign with
        {
            Instances = [.. campaign.Instances.Select(spec => lenders.Contains(spec.Name) ? MakePassive(spec) : spec)],
            Sweep = sweep,
            Current = null,
            StressCases = cases with { Axes = [.. cases.Axes.Select(Detach)] },
            Paths = paths,
            InitialPaths = paths,
        };
        var result = excluded?.Any(entry => entry.Cell == cell.Index) == true
            ? SimulateWithExclusions(passive, cell.Settings, excluded, options)
            : LocalWorkers.Run(1, _ => new ScenarioPlan(passive, plan.BlockPaths), RecordingStore.Shared, options)[0];
        return result with { Cell = cell.Index };
    }

    /// <summary>Simulates the only cell of a campaign one case at a time, because exclusions differ by case.</summary>
    private static CellResult SimulateWithExclusions(
        Campaign campaign, double[] settings, IReadOnlyList<ExcludedAttack> excluded, ParallelOptions options)
    {
        var runner = new ExcludingRunner(campaign, excluded, new LocalCaseRunner(campaign, options));
        var baseCase = runner.Run([new CaseRequest(settings, campaign.Paths)]);
        var grid = new CellGrid(campaign.Sweep, campaign.Seed);
        return StressCaseCompletion.Complete(campaign, grid, baseCase, runner)[0];
    }

    /// <summary>Returns the largest number of paths that sequential sampling used in any case of a cell.</summary>
    private static int CountPaths(Campaign campaign, CellResult result) => result.StressCases
        .Where(_ => campaign.StressCases.IsUserDefined)
        .SelectMany(estimates => estimates.Select(estimate => estimate.Paths))
        .Append(result.Paths)
        .Append(campaign.InitialPaths)
        .Max();

    private static bool IsUncalibrated(Campaign campaign, InstanceSpec lender, double[] settings)
    {
        var passive = FindPassiveChoice(lender.Kind);
        if (passive < 0 || lender.WrittenParameters.Contains(ShareParameter)
            || campaign.Sweep.Axes.Any(axis => axis.IsSwept && Varies(axis, lender.Name, ShareParameter)))
        {
            return false;
        }

        var policy = campaign.Sweep.Axes.Zip(settings)
            .Where(setting => Varies(setting.First, lender.Name, PolicyParameter))
            .Select(setting => setting.Second)
            .FirstOrDefault(lender.Values[lender.Kind.IndexOf(PolicyParameter)]);
        return policy != passive;
    }

    /// <summary>Returns the value of the passive policy, or -1 if the kind has no borrowers who respond.</summary>
    private static int FindPassiveChoice(ComponentKind kind) =>
        kind.IndexOf(ShareParameter) >= 0 && kind.IndexOf(PolicyParameter) is >= 0 and var policy
            ? kind.Parameters[policy].Choices?.ToList().IndexOf(PassivePolicy) ?? -1
            : -1;

    private static bool Varies(Axis axis, string lender, string parameter) =>
        axis.Target == AxisTarget.Instance && axis.Owner == lender && axis.Field == parameter;

    private static InstanceSpec MakePassive(InstanceSpec lender)
    {
        double[] values = [.. lender.Values];
        values[lender.Kind.IndexOf(PolicyParameter)] = FindPassiveChoice(lender.Kind);
        return lender with { Values = values };
    }
}
