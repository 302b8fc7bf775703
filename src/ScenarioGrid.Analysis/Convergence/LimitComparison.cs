using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Convergence;

/// <summary>The verdict of a limit in a run, and the verdict that is estimated for a finer grid.</summary>
/// <param name="Value">The run's estimate of the limit's statistic.</param>
/// <param name="Verdict">The run's verdict.</param>
/// <param name="FineValue">The estimate for the finer grid.</param>
/// <param name="FineVerdict">The verdict for the finer grid.</param>
/// <param name="IsUnresolved">
/// True if the limit passes, and the paths show a change that would violate it but is not statistically significant.
/// </param>
public sealed record LimitComparison(
    double Value, Verdict Verdict, double FineValue, Verdict FineVerdict, bool IsUnresolved)
{
    /// <summary>Returns true if the finer grid neither changes the verdict nor leaves a doubt about it.</summary>
    internal bool Confirms() => FineVerdict == Verdict && !IsUnresolved;
}
