using ScenarioGrid.Kernel.Margin;
using ScenarioGrid.Kernel.Positions;

namespace ScenarioGrid.Models.Tests.Margin;

/// <summary>A generator of books with mark prices of 100, varied entry prices and leverage from 2 to 30.</summary>
internal static class RandomPerpetualBook
{
    private static readonly MarginMarket Plain = new("ETH", MarkPrice: 100, "ETH");

    /// <summary>Returns isolated positions in one market without tiers.</summary>
    public static MarginBook Create(Random random, int positions) =>
        new([Plain], [.. Enumerable.Range(0, positions).Select(_ => CreateAccount(random, markets: [0]))]);

    /// <summary>Returns accounts that hold any of three markets, each of which has its own factor and two tiers.
    /// </summary>
    public static MarginBook CreateCrossMargined(Random random, int accounts)
    {
        static MarginMarket CreateMarket(string name, double margin) => new(name, MarkPrice: 100, name)
        {
            Tiers = [new(0, 2 * margin, margin), new(2e5, 3 * margin, 1.5 * margin)],
        };
        int[] ChooseMarkets() => [.. random.GetItems<int>([0, 1, 2], 3).Distinct()];

        MarginMarket[] markets = [CreateMarket("A", 0.01), CreateMarket("B", 0.02), CreateMarket("C", 0.04)];
        return new(markets, [.. Enumerable.Range(0, accounts).Select(_ => CreateAccount(random, ChooseMarkets()))])
        {
            Pricing = new FactorPricing(["A", "B", "C"], AttackAsset: null),
        };
    }

    /// <summary>Returns a book of isolated positions, each given by its size, entry price and collateral.</summary>
    public static MarginBook Of(params (double Size, double EntryPrice, double Collateral)[] positions)
    {
        var accounts = positions.Select(held => new MarginAccount(
            "", held.Collateral + held.Size * (100 - held.EntryPrice), [new(0, held.Size, held.EntryPrice)]));
        return new MarginBook([Plain], [.. accounts]);
    }

    private static MarginAccount CreateAccount(Random random, int[] markets)
    {
        MarginPosition CreatePosition(int market)
        {
            var size = (random.Next(2) == 0 ? 1 : -1) * Math.Pow(10, 2 + 2 * random.NextDouble());
            return new MarginPosition(market, size, EntryPrice: 90 + 20 * random.NextDouble());
        }

        var positions = Array.ConvertAll(markets, CreatePosition);
        var equity = positions.Sum(held => Math.Abs(held.Size)) * 100 / (2 * Math.Pow(15, random.NextDouble()));
        return new MarginAccount("", equity, positions);
    }
}
