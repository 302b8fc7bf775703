using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Kernel.Components;

/// <summary>A named value of a rule.</summary>
/// <param name="Name">The name.</param>
/// <param name="Register">The register that holds it, in USD and seconds.</param>
/// <param name="Unit">The unit in which it is shown.</param>
/// <param name="UsdPower">The power of USD in its dimension.</param>
/// <param name="TimePower">The power of time in its dimension.</param>
public sealed record RuleValue(string Name, int Register, UnitInfo Unit, int UsdPower, int TimePower)
{
    /// <summary>The aggregation over the steps that makes it a measure, if any.</summary>
    public Aggregation Aggregation { get; init; }

    /// <summary>The port that has the value after the latest step. A measure has the plain name.</summary>
    public string Port => Aggregation == Aggregation.None ? Name : $"{Name}.latest";
}
