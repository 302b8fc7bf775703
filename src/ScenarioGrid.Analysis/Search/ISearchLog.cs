using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Search;

/// <summary>The receiver of the events of a search. One thread at a time calls it.</summary>
public interface ISearchLog
{
    /// <summary>Receives a round that is about to run.</summary>
    void BeginRound(SearchPhase phase, Campaign campaign, int cells);

    /// <summary>Receives the results of a round.</summary>
    void EndRound(SearchPhase phase, IReadOnlyList<CellResult> results);

    /// <summary>Receives the state of a reverse stress test after one of its rounds.</summary>
    void AddBrackets(IReadOnlyList<StressDirection> directions, ReverseStressProgress progress);
}
