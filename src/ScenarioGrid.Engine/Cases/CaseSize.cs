namespace ScenarioGrid.Engine.Cases;

/// <summary>Consecutive paths of a case.</summary>
/// <param name="First">The number of the first path.</param>
/// <param name="End">The number after the last path.</param>
internal readonly record struct PathRange(int First, int End)
{
    public int Count => End - First;
}

/// <summary>The work that a request asks for, from which its division is chosen.</summary>
/// <param name="Paths">The paths to simulate.</param>
/// <param name="Ticks">The estimated ticks of each path.</param>
internal sealed record CaseSize(PathRange Paths, int Ticks)
{
    /// <summary>The range size of a case that stays whole.</summary>
    public const int Whole = 0;

    /// <summary>False if all paths must be simulated together.</summary>
    public bool IsDivisible { get; init; } = true;

    /// <summary>The largest range whose values fit into one result.</summary>
    public int MaxRangePaths { get; init; } = int.MaxValue;

    /// <summary>The range size if nothing is gained by dividing the case.</summary>
    public int DefaultRangePaths { get; init; } = Whole;

    /// <summary>Returns true if a range size divides a case that one worker would otherwise complete.</summary>
    public bool AddsJoin(int rangePaths) => DefaultRangePaths == Whole && Divide(rangePaths).Skip(1).Any();

    /// <summary>Returns the ranges of a size. They end at its multiples, so that they consist of whole blocks.
    /// </summary>
    public IEnumerable<PathRange> Divide(int rangePaths)
    {
        for (var first = Paths.First; first < Paths.End;)
        {
            var end = rangePaths == Whole ? Paths.End : Math.Min(Paths.End, (first / rangePaths + 1) * rangePaths);
            yield return new PathRange(first, end);
            first = end;
        }
    }
}
