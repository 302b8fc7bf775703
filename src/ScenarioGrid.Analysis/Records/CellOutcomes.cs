namespace ScenarioGrid.Analysis.Records;

/// <summary>The verdict of every configuration of a run, which the run stores as <c>verdicts.json</c>.</summary>
/// <param name="Outcomes">The different outcomes. A large sweep has few of them.</param>
/// <param name="Cells">For each cell, the position of its outcome, counted from 1. It is 0 if there is none.</param>
public sealed record CellOutcomes(IReadOnlyList<CellOutcome> Outcomes, int[] Cells)
{
    /// <summary>The outcomes of a run that has stored none.</summary>
    public static CellOutcomes None { get; } = new([], []);

    /// <summary>The settings of the configurations that the decision added, which are numbered after the others.
    /// </summary>
    public IReadOnlyList<double[]> AddedCells { get; init; } = [];

    /// <summary>Returns the outcome of a cell, or null if it has no result or its verdict is not known.</summary>
    public CellOutcome? Find(long cell) => cell < Cells.Length ? Outcomes.ElementAtOrDefault(Cells[cell] - 1) : null;
}

/// <summary>What a run has concluded about one configuration. Its verdicts are the codes of <c>cells.csv</c>.</summary>
/// <param name="Verdict">The status.</param>
/// <param name="Reason">The reason for the status.</param>
public sealed record CellOutcome(string Verdict, string Reason)
{
    /// <summary>The verdict of each limit in the base case.</summary>
    public IReadOnlyList<string> Limits { get; init; } = [];

    /// <summary>The names of the stress cases in which the limits are not met, or null if they are not known.</summary>
    public IReadOnlyList<string>? FailsIn { get; init; }

    /// <summary>The values of the uncertainties in the combined worst case, or null if it was not evaluated.</summary>
    public IReadOnlyList<double>? CombinedCase { get; init; }

    /// <summary>Whether the configuration is on the Pareto frontier. It is null in a large sweep.</summary>
    public bool? OnFrontier { get; init; }

    /// <summary>The probability of that, given the sampling error.</summary>
    public double? FrontierProbability { get; init; }
}
