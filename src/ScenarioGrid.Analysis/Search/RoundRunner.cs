using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Search;

/// <summary>Runs one round of a search: some cells of a campaign, in this process or on a cluster.</summary>
/// <param name="campaign">The campaign of this round.</param>
/// <param name="cells">The cell numbers, in ascending order.</param>
/// <param name="phase">The phase of the search, for progress output.</param>
/// <returns>One result per cell, in the same order.</returns>
public delegate Task<IReadOnlyList<CellResult>> RoundRunner(
    Campaign campaign, IReadOnlyList<long> cells, SearchPhase phase);
