using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Reporting.Summary;

/// <summary>The computation from which a <see cref="Reading"/> comes.</summary>
public enum ReadingSource
{
    Simulation,
    Exact,
    Tactic,
    AfterHorizon,
    Peak,
    Assumptions,
    TimeStep,
}

/// <summary>The figure of a limit or an objective in one case, in base units.</summary>
/// <param name="Value">The estimate. It is NaN if no path shows the measured event.</param>
/// <param name="Low">The lower end of the 95 % interval.</param>
/// <param name="High">The upper end of the 95 % interval.</param>
/// <param name="Source">The computation.</param>
public sealed record Reading(double Value, double Low, double High, ReadingSource Source)
{
    /// <summary>True if the figure repeats another configuration's check, and counts only beside that one.</summary>
    internal bool IsForComparison { get; init; }

    /// <summary>True if every configuration of the sweep faces its conditions.</summary>
    internal bool IsFromSweep => Source <= ReadingSource.Exact;

    /// <summary>The entry of a configuration that was not simulated under the conditions of a row.</summary>
    internal static Reading Missing { get; } =
        new(double.NaN, double.NaN, double.NaN, ReadingSource.Simulation) { IsMissing = true };

    /// <summary>True for <see cref="Missing"/>.</summary>
    internal bool IsMissing { get; private init; }

    /// <summary>False for a median that meets a limit on a tail, and so says little about its headroom.</summary>
    internal bool IsComparable => this is not { IsMedian: true, Mark: Verdict.Pass or null };

    /// <summary>True for an endless wait or an unbounded amount, whose value is null in JSON.</summary>
    public bool IsInfinite => double.IsPositiveInfinity(Value);

    /// <summary>True for a sum that subtracts an infinite term. Its value is null in JSON too.</summary>
    public bool IsMinusInfinity => double.IsNegativeInfinity(Value);

    /// <summary>The comparison of the interval with the limit, or null if it shows nothing.</summary>
    public Verdict? Mark { get; init; }

    /// <summary>The value divided by a positive upper limit. It is null for other limits, and for a gain.</summary>
    public double? Share { get; init; }

    /// <summary>The distance from the limit, which is negative for a breach.</summary>
    public double? Headroom { get; init; }

    /// <summary>The name of the stress case, or null for the scenario.</summary>
    public string? StressCase { get; init; }

    /// <summary>The label of the stress case, or null for the scenario.</summary>
    public string? StressCaseLabel { get; init; }

    /// <summary>True if the stress case is judged by medians, which replace tail statistics.</summary>
    public bool IsMedian { get; init; }

    /// <summary>The number of paths behind the estimate. It is 0 for a figure from a check.</summary>
    public int Paths { get; init; }

    /// <summary>True for a bound: stress cases were skipped, or the horizon cut the figure off.</summary>
    public bool IsPartial { get; init; }

    /// <summary>The headroom relative to the limit.</summary>
    internal double Margin { get; init; }

    /// <summary>A key that is smaller for a worse mark, and then for less headroom.</summary>
    internal (int Rank, double Margin) Slack => (ReportData.Rank(Mark ?? Verdict.Pass), Margin);

    /// <summary>Turns the figure into a bound, which cannot pass.</summary>
    internal Reading ToBound() => this with { IsPartial = true, Mark = Mark == Verdict.Pass ? null : Mark };

    /// <summary>Returns true if the figure is undecided, and an end of its interval is over 0.01 % away.</summary>
    internal bool MustDifferFrom(double end) =>
        Mark == Verdict.Undecided && double.IsFinite(end) && Math.Abs(end - Value) > 1e-4 * Math.Abs(Value);
}
