using Orleans.Concurrency;
using ScenarioGrid.Client.Contracts;

namespace ScenarioGrid.Grains.Contracts;

/// <summary>
/// Conducts one coupled scenario after another on lent instances. Key: campaign / worker slot / attempt.
/// </summary>
[Alias("ScenarioGrid.IScenarioGrain")]
public interface IScenarioGrain : IGrainWithStringKey
{
    /// <summary>Takes cells to run; what was left of an earlier order is dropped.</summary>
    [Alias("Begin")]
    [ResponseTimeout("00:10:00")]
    Task Begin(Lease lease);

    /// <summary>Works for one window and tells what is finished.</summary>
    [Alias("Advance")]
    [ResponseTimeout("00:10:00")]
    Task<WorkReport> Advance(CancellationToken cancellation);

    /// <summary>Frees the scenario and its instances: its campaign has ended.</summary>
    [Alias("End")]
    Task End();
}

/// <summary>
/// One part of a scenario that is spread over silos: steps its own instances. Key: campaign / worker slot / attempt /
/// token and placement / part.
/// </summary>
/// <remarks>
/// A part lives on one silo only: activated anew elsewhere it knows nothing, and says so. Whatever it throws but
/// SCENARIO_FAULT says nothing about the cell.
/// </remarks>
[Alias("ScenarioGrid.IPartGrain")]
public interface IPartGrain : IGrainWithStringKey
{
    /// <summary>Binds and starts the part for the settings of a cell in a world, and a block.</summary>
    [Alias("Start")]
    Task Start(string campaign, string content, double[] settings, int paths, int block, int part, int parts);

    /// <summary>
    /// Takes the lanes of other parts, steps its instances of one stage, and gives its lanes that others read.
    /// </summary>
    /// <exception cref="GridException">LOST_PART: the part was not started here.</exception>
    [Alias("Step")]
    Task<LaneBlock[]> Step(int tick, int stage, LaneBlock[] received);

    /// <summary>
    /// The measures of the instances that this part steps: position of the measure and one value per path.
    /// </summary>
    /// <exception cref="GridException">LOST_PART: the part was not started here.</exception>
    [Alias("Measures")]
    Task<LaneBlock[]> Measures();

    /// <summary>Frees the part.</summary>
    [OneWay]
    [Alias("End")]
    Task End();
}
