namespace ScenarioGrid.Engine.Simulation;

/// <summary>The same block of paths in every named case of a campaign. All cases advance together.</summary>
/// <remarks>Traces and time series need this. A sweep uses <see cref="CaseTurns"/>, which is faster.</remarks>
/// <param name="plan">The campaign's plan.</param>
/// <param name="blocks">The block of each named case, in their order.</param>
internal sealed class CaseBlocks(ScenarioPlan plan, ScenarioBlock[] blocks)
{
    public IReadOnlyList<ScenarioBlock> All => blocks;

    /// <inheritdoc cref="ScenarioBlock.TicksDone"/>
    public int TicksDone => blocks[0].TicksDone;

    /// <inheritdoc cref="ScenarioBlock.Paths"/>
    public int Paths => blocks[0].Paths;

    /// <summary>Creates the block of each named case. The first case uses the given instances.</summary>
    public static CaseBlocks Create(
        ScenarioPlan plan, Instance[] instances, Func<ScenarioPlan, Instance[], ScenarioBlock> create)
    {
        var blocks = plan.Campaign.NamedCases.Select(
            (_, index) => create(plan.InCase(index), index == 0 ? instances : ScenarioFactory.CreateInstances(plan)));
        return new CaseBlocks(plan, [.. blocks]);
    }

    /// <inheritdoc cref="ScenarioFactory.StartBlock"/>
    public static CaseBlocks Start(
        ScenarioPlan plan, double[] settings, Instance[] instances, int blockIndex, CaseBlocks? last,
        int? casePaths = null) => Create(plan, instances, (own, ownInstances) => ScenarioFactory.StartBlock(
            own, settings, ownInstances, blockIndex, last?.All[own.NamedCase!.Value], casePaths));

    /// <inheritdoc cref="ScenarioBlock.Run"/>
    /// <remarks>The cases alternate tick by tick, so that the first fault does not depend on time slices.</remarks>
    public void Run(int ticks)
    {
        for (var tick = 0; tick < ticks; tick++)
        {
            foreach (var block in blocks)
            {
                block.Run(1);
            }
        }
    }

    /// <summary>Writes every measure for the first paths.</summary>
    public void Read(double[][] values, int first, int count)
    {
        Array.ForEach(blocks[..^1], block => block.ReadPorts(values, first, count));
        blocks[^1].Read(values, first, count);
    }

    /// <summary>Writes the current value of the port behind a measure, or the weighted sum of several ports.</summary>
    public void ReadCurrent(int measure, Span<double> paths)
    {
        paths.Clear();
        var measures = plan.Campaign.Measures;
        var spec = measures[measure];
        foreach (var (i, term) in spec.GetMeasuredTerms(measure).Index())
        {
            blocks[measures[term].Case].GetAccumulator(term).AddCurrent(paths, spec.IsSum ? spec.Factors[i] : 1);
        }
    }
}
