namespace ScenarioGrid.Kernel.Components;

/// <summary>Names the party that bears a measured loss. Memos report the largest such loss without a limit.</summary>
/// <param name="bearer">The party, as it is named within a sentence, such as "liquidity providers".</param>
/// <param name="coveredBy">
/// Other measures of the instance whose limits also cover the loss, such as a total that contains it or the event that
/// causes it. The prefix "linked." denotes a measure of an instance that a slot connects to this one.
/// </param>
[AttributeUsage(AttributeTargets.Property)]
public sealed class BorneByAttribute(string bearer, params string[] coveredBy) : Attribute
{
    /// <summary>The party that bears the loss.</summary>
    public string Bearer { get; } = bearer;

    /// <summary>The other measures whose limits cover the loss. A kind need not have all of them.</summary>
    public IReadOnlyList<string> CoveredBy { get; } = coveredBy;

    /// <summary>
    /// For a loss that is a fraction, the parameter in dollars that it refers to. A part that several kinds share lists
    /// the name that each kind uses. If the instance's data replace the parameter, an exact figure has its name.
    /// </summary>
    public string[] ShareOf { get; init; } = [];

    /// <summary>For a loss in dollars, the parameter that states all that the party can lose, or null.</summary>
    public string? Stake { get; init; }
}
