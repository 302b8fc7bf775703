using ScenarioGrid.Engine.Sharing;

namespace ScenarioGrid.Engine.Simulation;

/// <summary>Consecutive blocks of paths of one case.</summary>
/// <param name="Settings">The cell's settings. In a stress case, the values of the uncertainties follow.</param>
/// <param name="CasePaths">The number of paths of the whole case. Its last block may be partial.</param>
/// <param name="First">The index of the first block.</param>
/// <param name="End">The index after the last block.</param>
public sealed record BlockRange(double[] Settings, int CasePaths, int First, int End)
{
    /// <summary>Returns the number of paths in the range, without padding.</summary>
    public int CountPaths(ScenarioPlan plan) => Math.Min(End * plan.BlockPaths, CasePaths) - First * plan.BlockPaths;

    /// <summary>Returns the range that contains only the given block of the same case.</summary>
    public BlockRange SelectBlock(int block) => this with { First = block, End = block + 1 };

    /// <summary>Allocates the values of the range, indexed by measure and then by path within the range.</summary>
    public double[][] CreateValues(ScenarioPlan plan) =>
        [.. plan.Campaign.Measures.Select(_ => new double[CountPaths(plan)])];

    /// <summary>Returns the first block of the range, ready for its first tick.</summary>
    /// <param name="plan">The campaign's plan.</param>
    /// <param name="instances">The instances to bind, in tick order.</param>
    /// <param name="last">The previous block of the same case and instances, or null.</param>
    /// <param name="recordings">The store through which cases share identical work, or null.</param>
    internal CaseBlocks StartFirstBlock(
        ScenarioPlan plan, Instance[] instances, CaseBlocks? last, RecordingStore? recordings)
    {
        var blocks = CaseBlocks.Start(plan, Settings, instances, First, last, CasePaths);
        var isStressCase = Settings.Length > plan.Cells.Axes.Count;
        foreach (var block in blocks.All)
        {
            block.MeasuresOnlyCriteria = isStressCase || plan.MeasuresOnlyCriteria;
            block.MarkReadOutputs();
            block.Share(plan.OmitsEstimates ? null : recordings);
        }

        if (plan.OmitsEstimates)
        {
            recordings?.CountUnrepeated(plan.Campaign.Name, instances.Select(instance => instance.Name));
        }

        return blocks;
    }
}
