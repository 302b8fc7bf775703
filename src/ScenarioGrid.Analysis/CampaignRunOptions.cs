using ScenarioGrid.Engine.Simulation;

namespace ScenarioGrid.Analysis;

/// <summary>The options of <see cref="CampaignRunner"/>. They affect speed and memory use, never the results.</summary>
public sealed record CampaignRunOptions
{
    /// <summary>The maximum number of cells that run at the same time. The default is one per core.</summary>
    public int Workers { get; init; } = Environment.ProcessorCount;

    /// <summary>The number of paths that are stepped together: a multiple of 8 between 8 and 65,536.</summary>
    public int BlockPaths { get; init; } = ScenarioPlan.DefaultBlockPaths;
}
