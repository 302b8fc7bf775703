using ScenarioGrid.Engine.Campaigns;

namespace ScenarioGrid.Engine.Simulation;

/// <summary>The state of a <see cref="ScenarioBlock"/> between two ticks.</summary>
/// <param name="TicksDone">The number of completed ticks.</param>
/// <param name="Lanes">The checkpoint of each instance.</param>
/// <param name="Measures">What each measure of the block has accumulated.</param>
internal sealed record BlockCheckpoint(
    int TicksDone, byte[][] Lanes, List<(MeasureSpec Measure, MeasureAccumulator.Totals Totals)> Measures)
{
    /// <summary>Returns the totals from which a measure can go on, or null if it was not observed.</summary>
    public MeasureAccumulator.Totals? Find(MeasureSpec measure) => measure.WorstHorizon is null
        ? Measures.Find(own => own.Measure.Name == measure.Name && own.Measure.Extreme == measure.Extreme).Totals
        : null;
}
