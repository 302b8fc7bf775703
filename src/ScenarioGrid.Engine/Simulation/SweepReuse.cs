using ScenarioGrid.Engine.Reuse;

namespace ScenarioGrid.Engine.Simulation;

/// <summary>The use that the cells of a plan make of a <see cref="SimulationStore"/>.</summary>
public static class SweepReuse
{
    /// <summary>The number of cells above which cheap ones are not stored.</summary>
    private const int MaxCheapCells = 1024;

    /// <summary>The steps of one instance on one path, from which storing a cell costs under 1 % of it.</summary>
    private const double MinSteps = 1e6;

    /// <summary>Returns the number of cells whose base case has been simulated before on some paths.</summary>
    public static long CountStored(ScenarioPlan plan, SimulationStore store)
    {
        if (store.IsEmpty || !IsWorthStoring(plan))
        {
            return 0;
        }

        var cases = Enumerable.Range(0, (int)plan.Cells.Count).Select(cell => plan.Cells.Settings(cell));
        return cases.Count(settings => plan.GetColumns(settings).GetKey(settings) is { } key && store.Contains(key));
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
