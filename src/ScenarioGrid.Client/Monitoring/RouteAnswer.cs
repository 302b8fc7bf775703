using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Client.Monitoring;

/// <summary>An <see cref="AttackRoute"/> of a registered instance. Null means unknown, and never zero.</summary>
/// <param name="Name">The name, such as "upgrade".</param>
/// <param name="Needs">The attacker's requirements apart from money.</param>
/// <param name="Takes">The mean loss from one theft, in dollars.</param>
/// <param name="AnnualRate">The expected number of thefts per year.</param>
[GenerateSerializer]
[Alias("ScenarioGrid.RouteAnswer")]
[Immutable]
public sealed record RouteAnswer(
    [property: Id(0)] string Name,
    [property: Id(1)] string Needs,
    [property: Id(2)] double? Takes,
    [property: Id(3)] double? AnnualRate)
{
    /// <summary>True if money opens the route.</summary>
    [Id(4)]
    public bool IsEconomic { get; init; }

    /// <summary>The money that the attacker must hold, and may recover.</summary>
    [Id(5)]
    public double? Capital { get; init; }

    /// <summary>The money that the attacker spends.</summary>
    [Id(6)]
    public double? Cost { get; init; }

    /// <summary>The lowest plausible annual rate.</summary>
    [Id(7)]
    public double? MinAnnualRate { get; init; }

    /// <summary>The highest plausible annual rate.</summary>
    [Id(8)]
    public double? MaxAnnualRate { get; init; }

    /// <summary>A caveat for readers, or null.</summary>
    [Id(9)]
    public string? Note { get; init; }

    /// <summary>Converts a route. Answers are stored as JSON, so a number that is not finite becomes null.</summary>
    public static RouteAnswer From(AttackRoute route)
    {
        static double? IfFinite(double? value) => value is { } number && double.IsFinite(number) ? number : null;
        var answer = new RouteAnswer(route.Name, route.Needs, IfFinite(route.Takes), IfFinite(route.AnnualRate));
        return answer with
        {
            IsEconomic = route.IsEconomic,
            Capital = IfFinite(route.Capital),
            Cost = IfFinite(route.Cost),
            MinAnnualRate = IfFinite(route.RateRange?.Low),
            MaxAnnualRate = IfFinite(route.RateRange?.High),
            Note = route.Note,
        };
    }

    /// <summary>Returns the route for display. It has no trigger.</summary>
    public AttackRoute ToAttackRoute() => new(Name, Needs, Takes, AnnualRate)
    {
        IsEconomic = IsEconomic,
        Capital = Capital,
        Cost = Cost,
        RateRange = (MinAnnualRate, MaxAnnualRate) is ({ } low, { } high) ? (low, high) : null,
        Note = Note,
    };
}
