namespace ScenarioGrid.Kernel.Components;

/// <summary>One way to take the funds that an instance secures.</summary>
/// <remarks>Amounts are in USD. Null means unknown, and never zero.</remarks>
/// <param name="Name">A name in lower case that is unique within the instance, such as "upgrade".</param>
/// <param name="Needs">What the attacker needs apart from money, such as "13 of 19 keys (11 operators)".</param>
/// <param name="Takes">The mean loss from one theft.</param>
/// <param name="AnnualRate">The expected number of thefts per year.</param>
public sealed record AttackRoute(string Name, string Needs, double? Takes, double? AnnualRate)
{
    /// <summary>The most that a theft can take, if <see cref="Takes"/> is unknown. Null if nothing bounds it.</summary>
    public double? MaxTakes { get; init; }

    /// <summary>The money that the attacker must hold, and may recover.</summary>
    public double? Capital { get; init; }

    /// <summary>The money that the attacker spends.</summary>
    public double? Cost { get; init; }

    /// <summary>The plausible range of <see cref="AnnualRate"/>.</summary>
    public (double Low, double High)? RateRange { get; init; }

    /// <summary>True if the attacker holds the keys of a quorum.</summary>
    public bool IsLostQuorum { get; init; }

    /// <summary>True if money opens the route, so that it needs no rate. A capital or a cost implies this.</summary>
    public bool IsEconomic
    {
        get => field || Capital is not null || Cost is not null;
        init;
    }

    /// <summary>A caveat for readers, or null.</summary>
    public string? Note { get; init; }

    /// <summary>The names of the campaign's attacks that stage the route, if money opens it.</summary>
    public IReadOnlyList<string> StagedBy { get; init; } = [];

    /// <summary>
    /// True if something that the price ignores can stop the attack, such as a veto, a pause or the need for
    /// consecutive blocks.
    /// </summary>
    public bool HasDefence { get; init; }

    /// <summary>The rate times the amount. It is 0 if either is 0, and otherwise null if either is unknown.</summary>
    public double? AnnualLoss => Takes == 0 || AnnualRate == 0 ? 0 : AnnualRate * Takes;

    /// <summary>The most that a theft is known to take, or null if nothing bounds it.</summary>
    public double? MaxAmount => Takes ?? MaxTakes;

    /// <summary>True if it takes nothing, never occurs, or is known to cost at least as much as it takes.</summary>
    public bool IsClosed => MaxAmount == 0 || (IsEconomic ? Cost >= MaxAmount : AnnualRate == 0);
}
