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

    /// <summary>
    /// The name of an instance whose failure opens several routes at once, such as the owner of several bridges, or
    /// null. Routes with the same cause count together against a limit.
    /// </summary>
    public string? Cause { get; init; }

    /// <summary>A caveat for readers, or null.</summary>
    public string? Note { get; init; }

    /// <summary>
    /// The measures and exact figures that a theft raises, such as "bridge.stolen". Null stands for all losses of the
    /// route's own instance.
    /// </summary>
    public IReadOnlyList<string>? Harms { get; init; }

    /// <summary>The measures of the insurers that bear a part of a theft.</summary>
    public IReadOnlyList<RouteLayer> Layers { get; init; } = [];

    /// <summary>The measures that a theft lowers.</summary>
    public IReadOnlyList<RouteBalance> Lowers { get; init; } = [];

    /// <summary>The names of the campaign's attacks that stage the route.</summary>
    public IReadOnlyList<string> StagedBy { get; init; } = [];

    /// <summary>
    /// The event that shows whether a staged attempt succeeds, such as "rollup.fraudAccepted", if chance decides the
    /// route. Where an attack of <see cref="StagedBy"/> makes the attempt, the simulation judges a limit on this event.
    /// </summary>
    public string? Outcome { get; init; }

    /// <summary>
    /// True if something that the price ignores can stop the attack, such as a veto, a pause or the need for
    /// consecutive blocks.
    /// </summary>
    public bool HasDefence { get; init; }

    /// <summary>The rate times the amount. It is 0 if either is 0, and otherwise null if either is unknown.</summary>
    public double? AnnualLoss => Takes == 0 || AnnualRate == 0 ? 0 : AnnualRate * Takes;

    /// <summary>Returns the names of all measures that an instance declares as losses.</summary>
    public static IEnumerable<string> ListLosses(IWiredInstance victim)
    {
        ArgumentNullException.ThrowIfNull(victim);
        var losses = victim.Kind.Ports.Where(port => port.HasExposure || port.IsCreditLoss).Select(port => port.Name);
        return losses.Append(ExactFigure.QuorumLoss).Select(loss => $"{victim.Name}.{loss}");
    }
}
