using ScenarioGrid.Engine.Cases;

namespace ScenarioGrid.Analysis.Pareto;

/// <summary>The result of varying the assumed inputs of a configuration that passes at the stated values.</summary>
/// <remarks>The figures describe the limit and the case with the least headroom.</remarks>
/// <param name="Cell">The number of the cell.</param>
/// <param name="Holds">True if every limit still holds. Otherwise the configuration is conditional.</param>
public sealed record AssumptionCheck(long Cell, bool Holds)
{
    /// <summary>The number of inputs that were varied.</summary>
    public int Inputs { get; init; }

    /// <summary>The number of independent sets of values that were drawn in the case.</summary>
    public int Draws { get; init; }

    /// <summary>The index of the limit.</summary>
    public int Limit { get; init; }

    /// <summary>The name of the stress case, or null for the base case.</summary>
    public string? StressCase { get; init; }

    /// <summary>The request that simulates the case at the stated values, or null if nothing was varied.</summary>
    public CaseRequest? Case { get; init; }

    /// <summary>The estimate of the limit's statistic with the varied inputs, or NaN if there is none.</summary>
    public double Value { get; init; } = double.NaN;

    /// <summary>The share of paths beyond a limit on a percentile, or null for any other limit.</summary>
    public double? BreachShare { get; init; }

    /// <summary>The listed values that together breach the limit. It is empty if the figures are of draws.</summary>
    public IReadOnlyList<InputOverride> ListedValues { get; init; } = [];

    /// <summary>The inputs with the largest rank correlation with the limit's measure, in descending order.</summary>
    public IReadOnlyList<AssumptionDriver> Drivers { get; init; } = [];

    /// <summary>The input on which the pass depends most, or null if it has not been sought.</summary>
    public PassCondition? Condition { get; init; }

    /// <summary>
    /// The inputs on which the pass depends, most important first. It is empty until they are sought.
    /// </summary>
    public IReadOnlyList<AssumedRange> LeadingInputs { get; init; } = [];

    /// <summary>True if every limit holds once <see cref="LeadingInputs"/> are known to have their stated values.
    /// </summary>
    public bool LeadersSuffice { get; init; }

    /// <summary>The estimate of the limit under the same conditions in the other compared cell, or null.</summary>
    public VariedFigure? Compared { get; init; }

    /// <summary>The reason why plausible values could not be simulated, or null.</summary>
    public string? Error { get; init; }
}

/// <summary>The estimate of a limit's statistic in one cell when the assumed inputs vary.</summary>
public sealed record VariedFigure(long Cell, double Value, bool Holds);

/// <summary>An assumed input and its plausible values, in base units.</summary>
/// <param name="Owners">The names of the instances, attacks or shocks that share the input.</param>
/// <param name="Parameter">The name of the parameter.</param>
/// <param name="Value">The stated value.</param>
/// <param name="Low">The lowest plausible value.</param>
/// <param name="High">The highest plausible value.</param>
public sealed record AssumedRange(IReadOnlyList<string> Owners, string Parameter, double Value, double Low, double High)
{
    /// <summary>The name of the first owner's input, such as "pool.refillTime".</summary>
    public string Key => $"{Owners[0]}.{Parameter}";

    /// <summary>Returns true if another range varies the same input of any owner.</summary>
    public bool Overlaps(AssumedRange other) => Parameter == other.Parameter && Owners.Intersect(other.Owners).Any();
}

/// <summary>The influence of an assumed input on the measure of a limit.</summary>
/// <param name="Input">The input.</param>
/// <param name="Correlation">Spearman's rank correlation. It is positive if higher values are worse.</param>
/// <param name="IsSignificant">False if the correlation could be due to chance.</param>
public sealed record AssumptionDriver(AssumedRange Input, double Correlation, bool IsSignificant);

/// <summary>The assumed input that brings a conditional configuration closest to its limit.</summary>
/// <param name="Input">The input.</param>
/// <param name="BreakEven">
/// The approximate value at which the limit breaks while the other inputs have their stated values. It is null if a
/// breach takes more inputs than this one and its partner.
/// </param>
public sealed record PassCondition(AssumedRange Input, double? BreakEven)
{
    /// <summary>A second input that was moved together with this one, or null.</summary>
    public PassCondition? Partner { get; init; }
}
