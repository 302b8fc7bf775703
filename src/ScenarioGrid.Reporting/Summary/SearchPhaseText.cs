using ScenarioGrid.Analysis.Search;

namespace ScenarioGrid.Reporting.Summary;

/// <summary>Labels the phases of a search for progress output.</summary>
public static class SearchPhaseText
{
    /// <summary>Returns a label for the cells that a phase evaluates.</summary>
    public static string GetLabel(SearchPhase phase) => phase switch
    {
        SearchPhase.WholeGrid => "the whole grid",
        SearchPhase.FirstSample => "a first sample",
        SearchPhase.Guided => "the best by the results so far",
        SearchPhase.CoarseDesign => "a coarse design",
        SearchPhase.PromisingNeighbours => "neighbours of promising cells",
        SearchPhase.Finalists => "the frontier and the best cells",
        SearchPhase.RecommendationNeighbours => "neighbours of the recommendation",
        SearchPhase.Alternatives => "alternatives that may survive the attacks",
        SearchPhase.RequiredStressCases => "the required stress cases",
        SearchPhase.BaseCase => "the base case",
        SearchPhase.SingleStresses => "single stresses",
        SearchPhase.CombinedStress => "combined stress",
        SearchPhase.OtherCombinations => "other stress combinations",
        _ => throw new ArgumentOutOfRangeException(nameof(phase)),
    };
}
