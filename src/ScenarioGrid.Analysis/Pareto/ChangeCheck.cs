using ScenarioGrid.Analysis.Checks;

namespace ScenarioGrid.Analysis.Pareto;

/// <summary>The reason why a run is no evidence about a change.</summary>
public enum UntestedReason
{
    /// <summary>The change affects no exact or simulated figure.</summary>
    NoEffect,

    /// <summary>The change allows new loans, which are neither simulated nor limited.</summary>
    NewLoans,

    /// <summary>The change allows loans without a cap, so there is no amount to simulate.</summary>
    NoCap,

    /// <summary>The change allows more leverage, but the simulated positions do not use it.</summary>
    FixedPositions,

    /// <summary>A higher borrow rate soon makes loans liquidatable, which the run does not simulate.</summary>
    Interest,

    /// <summary>The change loosens a bound, but no loss depends on the new value in any case.</summary>
    BoundNotReached,

    /// <summary>The change raises an annual loss, but uses the headroom of no limit.</summary>
    AnnualLoss,

    /// <summary>The change makes borrowing cheaper, but no limit shows whether depositors can still withdraw.</summary>
    Withdrawals,
}

/// <summary>A change of one setting that a run does not test.</summary>
/// <param name="Axis">The index of the setting, or null if no current configuration differs in any setting.</param>
/// <param name="Reason">The reason.</param>
/// <param name="Member">The first untested member of a group, or null if the reason concerns the whole setting.</param>
public sealed record UntestedChange(int? Axis, UntestedReason Reason, string? Member = null);

/// <summary>The comparison of a configuration with the current one.</summary>
/// <param name="Cell">The number of the cell.</param>
/// <param name="Untested">The changes that the run does not test.</param>
public sealed record ChangeCheck(long Cell, IReadOnlyList<UntestedChange> Untested)
{
    /// <summary>True if no change affects any figure, so that a breach is that of the current configuration.</summary>
    public bool HasNoEffect { get; init; }

    /// <summary>True if the changes lower the risk and worsen no limited measure, or null if not compared.</summary>
    public bool? LowersRisk { get; init; }

    /// <summary>The losses of a change that lowers the risk which still need a limit.</summary>
    public IReadOnlyList<Finding> MissingLimits { get; init; } = [];

    /// <summary>True if the changes lower a lender's risk, and only loans that exist today are simulated.</summary>
    public bool HasOnlyExistingLoans { get; init; }
}
