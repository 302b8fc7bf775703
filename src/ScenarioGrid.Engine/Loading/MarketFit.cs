using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Margin;
using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Engine.Loading;

/// <summary>The changes that let a campaign simulate an exchange whose markets no longer match its oracles.</summary>
/// <remarks>
/// A market without an oracle follows the price factor with the largest open interest, so that its positions still use
/// their accounts' margin. That factor's shocks and depth may be much milder than its own. Even a small market can
/// then hide a breach, so the change is material for all but dust.
/// </remarks>
internal sealed class MarketFit
{
    /// <summary>The value of a market's positions in dollars below which they cannot prevent a pass (assumed).
    /// </summary>
    private const double DustValue = 100;

    /// <param name="source">The snapshot, with the keys that the campaign names.</param>
    /// <param name="oracles">The names of the factors and markets that have an oracle.</param>
    public MarketFit(MarginBook source, List<string> oracles)
    {
        Book = source;
        var factors = source.Markets.Select(market => market.Factor).ToHashSet();
        var used = oracles.FindAll(name => factors.Contains(name) || source.IndexOfMarket(name) >= 0);
        if (used.Count == 0)
        {
            // No price remains to simulate, and the binder reports the keys.
            return;
        }

        UnusedOracles = [.. oracles.Except(used)];
        Notes.AddRange(UnusedOracles.Select(name => $"the snapshot does not list {name}"));

        bool HasOwnOracle(MarginMarket market) => used.Contains(market.Name) && !factors.Contains(market.Name);
        PriceMarkets([.. source.Markets.Select(m => HasOwnOracle(m) ? m with { Factor = m.Name } : m)], used);
    }

    /// <summary>The book in which every active market has a price. It is the source if that already holds.</summary>
    public MarginBook Book { get; private set; }

    /// <summary>The keys of the oracles that name neither a factor nor a market.</summary>
    public List<string> UnusedOracles { get; } = [];

    /// <summary>One clause for each change.</summary>
    public List<string> Notes { get; } = [];

    /// <summary>True if the changes are too large for a result to be a pass.</summary>
    public bool IsMaterial { get; private set; }

    private void PriceMarkets(MarginMarket[] markets, List<string> oracles)
    {
        var interests = Book.GetOpenInterests();
        var active = Book.FindActiveMarkets().ToLookup(index => markets[index].Factor);
        double SumValue(string factor) => active[factor].Sum(index => interests[index].Total);

        var largest = oracles.MaxBy(SumValue)!;
        foreach (var factor in active.Where(f => f.Key != BookAsset.DollarFactor && !oracles.Contains(f.Key)))
        {
            var value = SumValue(factor.Key);
            IsMaterial |= value >= DustValue || factor.Any(index => Book.IsNamed(markets[index]));
            Notes.Add($"{factor.Key} has no oracle, so the fallback gives its positions of "
                + $"{QuantityFormat.Text(value, Usd.Info)} the returns and the venue of {largest}");
            foreach (var index in factor)
            {
                markets[index] = markets[index] with { Factor = largest };
            }

            Book = Book with { Markets = markets };
        }
    }
}
