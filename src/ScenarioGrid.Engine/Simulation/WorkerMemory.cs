using System.Globalization;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Kernel.Numerics;

namespace ScenarioGrid.Engine.Simulation;

/// <summary>An estimate of the memory that a worker needs for a campaign, available before any cell is run.</summary>
/// <remarks>
/// <code>
/// bytes = 8 * (rowsOfAllLanes * pathsPerBlock + (measures + 1) * pathsPerCell)
/// </code>
/// Quantiles are exact, so the per-path values of all measures are kept until a cell is complete. One extra array holds
/// a sorted copy.
/// </remarks>
public static class WorkerMemory
{
    /// <summary>The largest size of the values of a range of paths, unless it is a single block.</summary>
    internal const int MaxRangeBytes = 2 << 20;

    /// <summary>Returns the budget of one worker in bytes. The workers divide their share of the heap evenly.</summary>
    public static long GetBudget(int workers) => HeapShare.Workers.Bytes / Math.Max(1, workers);

    /// <summary>
    /// Estimates the bytes that a worker needs. A swept parameter can determine the number of rows in a lane, so the
    /// estimate is the larger of those for the lowest and the highest settings.
    /// </summary>
    public static long Estimate(ScenarioPlan plan) => GetLaneBytes(plan) + GetBytesPerPath(plan) * plan.Campaign.Paths;

    /// <summary>Estimates the bytes that a worker needs for a range of the paths of a divided case.</summary>
    private static long EstimateRange(ScenarioPlan plan) =>
        GetLaneBytes(plan) + Math.Max(MaxRangeBytes, GetBytesPerPath(plan) * plan.BlockPaths);

    /// <summary>Returns the number of workers that can simulate ranges beside those that hold a cell.</summary>
    public static long CountSpareWorkers(ScenarioPlan plan, int cells) =>
        Math.Max(0, GetBudget(workers: 1) - cells * Estimate(plan)) / EstimateRange(plan);

    /// <summary>
    /// Returns an error message with a remedy if a worker needs more than its budget. Otherwise returns null.
    /// </summary>
    public static string? CheckBudget(ScenarioPlan plan, long budget)
    {
        var neededBytes = Estimate(plan);
        if (neededBytes <= budget)
        {
            return null;
        }

        var laneBytes = neededBytes - GetBytesPerPath(plan) * plan.Campaign.Paths;
        var paths = Math.Max(0, (budget - laneBytes) / GetBytesPerPath(plan));
        var remedy = paths > 0
            ? Text($"at most {paths:N0} paths")
            : Text($"blocks of fewer than {plan.BlockPaths} paths");
        const double Mebibyte = 1048576.0;
        return Text($"MEMORY: a worker needs {neededBytes / Mebibyte:N0} MiB for {plan.Campaign.Paths:N0} paths of ")
            + Text($"{plan.Campaign.Measures.Count} measures but is limited to {budget / Mebibyte:N0} MiB. ")
            + $"Use {remedy}, or fewer workers.";
    }

    private static long GetBytesPerPath(ScenarioPlan plan) => (plan.Campaign.Measures.Count + 1L) * sizeof(double);

    private static long GetLaneBytes(ScenarioPlan plan) =>
        Math.Max(GetLaneBytes(plan, a => a.Bounds.Low), GetLaneBytes(plan, a => a.Bounds.High));

    private static long GetLaneBytes(ScenarioPlan plan, Func<Axis, double> setting)
    {
        double[] settings = [.. plan.Cells.Axes.Select(setting)];
        var instances = ScenarioFactory.CreateInstances(plan);
        try
        {
            ScenarioFactory.CheckRules(plan, settings);
        }
        catch (ScenarioFaultException)
        {
            // These extreme settings violate a constraint, so use the first cell instead.
            settings = plan.Cells.Settings(0);
        }

        ScenarioFactory.CreateComponents(plan, settings, instances, Vec.MaxWidth);
        return instances.Sum(i => i.CountBytes(plan.GetPaddedPathCount(0))) * plan.Campaign.NamedCases.Count;
    }

    private static string Text(FormattableString text) => text.ToString(CultureInfo.InvariantCulture);
}
