using System.Globalization;

namespace ScenarioGrid.Models.Consistency;

/// <summary>The assets that oracles price and venues trade, as the wiring of a campaign determines them.</summary>
internal static class WiredAssets
{
    /// <summary>Largest ratio of two starting prices of one asset. It allows for accrued yield (assumed).</summary>
    private const double MaxPriceRatio = 1.5;

    /// <summary>Returns the markets whose price an oracle reports, or whose token a venue or router trades.</summary>
    public static List<IWiredInstance> FindMarkets(IWiredInstance owner, string slot) =>
        Reach(owner.GetTargets(slot), GetPriceSources).FindAll(IsMarket);

    /// <summary>Returns a market, followed by the markets to which it is pegged directly or indirectly.</summary>
    public static List<IWiredInstance> FindPegChain(IWiredInstance market) =>
        Reach([market], pegged => FindMarkets(pegged, WellKnownNames.Slots.Underlying));

    /// <summary>Returns true if two markets are, or are pegged to, the same asset, which may be the dollar.</summary>
    public static bool ShareUnderlying(IWiredInstance first, IWiredInstance second)
    {
        var firstRoot = FindPegChain(first)[^1];
        var secondRoot = FindPegChain(second)[^1];
        return firstRoot == secondRoot || (IsPegged(firstRoot) && IsPegged(secondRoot));
    }

    /// <summary>Returns true if a market follows another asset or the dollar.</summary>
    public static bool IsPegged(IWiredInstance market) =>
        market.Kind.Slots.Any(slot => slot.Name == WellKnownNames.Slots.Underlying);

    /// <summary>Returns true if two starting prices are too far apart to belong to one asset.</summary>
    public static bool PricesDiffer(double first, double second) =>
        Math.Max(first, second) > MaxPriceRatio * Math.Min(first, second);

    /// <summary>Returns the slots of a role, such as "router", or its slots by factor, such as "routers.ETH".</summary>
    public static IEnumerable<string> ListSlots(IWiredInstance owner, string role) => owner.Kind.Slots
        .Select(slot => slot.Name)
        .Where(name => name == role || name.StartsWith(role + "s.", StringComparison.Ordinal));

    public static string FormatDollars(double value) =>
        string.Create(CultureInfo.InvariantCulture, $"{value:#,0.#########} USD");

    private static bool IsMarket(IWiredInstance instance) => instance.Kind.Family == Family.Markets;

    private static IEnumerable<IWiredInstance> GetPriceSources(IWiredInstance instance) =>
        IsMarket(instance) ? [] : WellKnownNames.Slots.PriceSources.SelectMany(instance.GetTargets);

    /// <summary>Returns some instances and all those that a step leads to from them, repeatedly.</summary>
    public static List<IWiredInstance> Reach(
        IEnumerable<IWiredInstance> start, Func<IWiredInstance, IEnumerable<IWiredInstance>> next)
    {
        var reached = start.ToList();
        var visited = reached.ToHashSet();
        for (var i = 0; i < reached.Count; i++)
        {
            reached.AddRange(next(reached[i]).Where(visited.Add));
        }

        return reached;
    }
}
