using ScenarioGrid.Engine.Reuse;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Engine.Simulation;

/// <summary>The use that the cells of a plan make of a <see cref="SimulationStore"/>.</summary>
public static class SweepReuse
{
    /// <summary>The number of cells above which cheap ones are not stored.</summary>
    private const int MaxCheapCells = 1024;

    /// <summary>The steps of one instance on one path, from which storing a cell costs under 1 % of it.</summary>
    private const double MinSteps = 1e6;

    /// <summary>Returns the cells whose base case has been simulated before on some paths.</summary>
    public static long[] FindStored(ScenarioPlan plan, SimulationStore store)
    {
        if (store.IsEmpty || !IsWorthStoring(plan))
        {
            return [];
        }

        bool IsStored(double[] settings) =>
            plan.GetColumns(settings).GetCase(settings).ComputeKey() is { } key && store.Contains(key);

        var cells = Enumerable.Range(0, (int)plan.Cells.Count).Select(cell => (long)cell);
        return [.. cells.Where(cell => IsStored(plan.Cells.Settings(cell)))];
    }

    /// <summary>Returns the result of a cell if the store has all the paths that it needs, or else null.</summary>
    public static CellResult? Evaluate(
        ScenarioPlan plan, long cell, SimulationStore store, IPathSink? sink, CancellationToken stop)
    {
        var runner = new CellRunner(plan, ScenarioFactory.CreateInstances(plan), [cell], sink)
        {
            Store = store, SkipsUnstored = true,
        };
        return runner.RunToEnd(stop) is [var result] ? result : null;
    }

    /// <summary>Adds the values that an <see cref="IPathSink"/> has received of a case of a plan.</summary>
    public static void Import(ScenarioPlan plan, StressCasePaths paths, SimulationStore store)
    {
        var columns = plan.GetColumns(paths.Settings);
        var values = Array.ConvertAll(columns.Needed, measure => paths.Values[measure].AsMemory());
        var isComplete = values.Length > 0 && Array.TrueForAll(values, column => column.Length == paths.Count);
        if (isComplete && columns.GetCase(paths.Settings).ComputeKey() is { } key)
        {
            columns.Add(store, key, firstPath: 0, values, [.. Enumerable.Range(0, plan.Campaign.NamedCases.Count)]);
        }
    }

    /// <summary>Returns false for many cheap cells, and for a sweep that would displace its own values.</summary>
    internal static bool IsWorthStoring(ScenarioPlan plan)
    {
        var campaign = plan.Campaign;
        var steps = (double)campaign.Paths * campaign.Ticks * campaign.Instances.Count;
        var paths = (double)plan.Cells.Count * (campaign.Paths - plan.FirstSimulatedPath);
        var columns = plan.IsUsedByCriteria.Count(isUsed => isUsed || !plan.MeasuresOnlyCriteria);
        return (plan.Cells.Count <= MaxCheapCells || steps >= MinSteps)
            && paths * Math.Max(1, columns) * sizeof(double) <= SimulationStore.DefaultBytes;
    }
}
