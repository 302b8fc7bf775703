using System.Globalization;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Numerics;

namespace ScenarioGrid.Engine.Simulation;

/// <summary>Memory that a worker needs for the cells of a campaign, known before one is run.</summary>
/// <remarks>
/// <code>
/// bytes = 8 (rows of all lanes * paths of a block + (measures + 1) * paths of a cell)
/// </code>
/// Quantiles are exact, so the values of all measures are kept until a cell is done; one more is their sorted copy.
/// </remarks>
public static class WorkerMemory
{
    private const double ShareOfMachine = 0.5;

    /// <summary>Bytes that one of so many workers may use: half of what this process may have, shared evenly.</summary>
    public static long ShareOf(int workers) =>
        (long)(ShareOfMachine * GC.GetGCMemoryInfo().TotalAvailableMemoryBytes / Math.Max(1, workers));

    /// <summary>Bytes that a worker needs. Lanes can have as many rows as a swept parameter says, so the largest of its
    /// extreme settings counts.</summary>
    public static long Of(ScenarioPlan plan) =>
        Math.Max(Lanes(plan, a => a.Ends.Low), Lanes(plan, a => a.Ends.High))
        + BytesOfPath(plan) * plan.Campaign.Paths;

    /// <summary>What is wrong when workers may use only so many bytes, and what to change; or null.</summary>
    public static string? Problem(ScenarioPlan plan, long most)
    {
        var need = Of(plan);
        if (need <= most)
        {
            return null;
        }

        var lanes = need - BytesOfPath(plan) * plan.Campaign.Paths;
        var paths = Math.Max(0, (most - lanes) / BytesOfPath(plan));
        var remedy = paths > 0
            ? Text($"at most {paths:N0} paths")
            : Text($"blocks of less than {plan.BlockPaths} paths");
        return Text($"MEMORY: a worker needs {need / 1048576.0:N0} MiB for {plan.Campaign.Paths:N0} paths of ")
            + Text($"{plan.Campaign.Measures.Count} measures and may use {most / 1048576.0:N0} MiB: ")
            + $"take {remedy}, or fewer workers";
    }

    private static long BytesOfPath(ScenarioPlan plan) => (plan.Campaign.Measures.Count + 1L) * sizeof(double);

    private static long Lanes(ScenarioPlan plan, Func<Axis, double> setting)
    {
        double[] settings = [.. plan.Cells.Axes.Select(setting)];
        var instances = ScenarioFactory.Instances(plan);
        try
        {
            ScenarioFactory.CheckRules(plan, settings);
        }
        catch (ScenarioFault)
        {
            // No cell has these settings.
            settings = plan.Cells.Settings(0);
        }

        ScenarioFactory.Bind(plan, settings, instances, Vec.Widest);
        return instances.Sum(i => i.Bytes) / Vec.Widest * plan.LanesOf(0);
    }

    private static string Text(FormattableString text) => text.ToString(CultureInfo.InvariantCulture);
}
