namespace ScenarioGrid.Analysis.Search;

/// <summary>The phase of a search to which a round of evaluations belongs.</summary>
public enum SearchPhase
{
    /// <summary>Every cell of a sweep that is small enough to evaluate completely.</summary>
    WholeGrid,

    /// <summary>A few cells that are spread over the sweep, with the current configuration and the presets.</summary>
    FirstSample,

    /// <summary>The cells that a model of the results so far predicts to be best.</summary>
    Guided,

    /// <summary>The cells that combine a few evenly spaced values of each swept parameter.</summary>
    CoarseDesign,

    /// <summary>The neighbours of the best cells found by screening, which runs cells with few paths.</summary>
    PromisingNeighbours,

    /// <summary>The frontier and the best cells, with the full number of paths.</summary>
    Finalists,

    /// <summary>The neighbours of the recommended cell.</summary>
    RecommendationNeighbours,

    /// <summary>The alternatives to a choice that an attacker's tactic has broken.</summary>
    Alternatives,

    /// <summary>The stress cases that the campaign requires.</summary>
    RequiredStressCases,

    /// <summary>The base case of a reverse stress test.</summary>
    BaseCase,

    /// <summary>Each stress direction alone.</summary>
    SingleStresses,

    /// <summary>The first combination of stress directions.</summary>
    CombinedStress,

    /// <summary>Variations of the combination that is nearest to the base case.</summary>
    OtherCombinations,
}
