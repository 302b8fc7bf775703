using ScenarioGrid.Kernel.Positions;

namespace ScenarioGrid.Tests.Engine.Inputs.Reduction;

/// <summary>Generated books with whales, e-mode loops, stablecoin loops, unhealthy accounts and depositors.</summary>
internal static class SampleBook
{
    private static readonly BookAsset[] Assets =
    [
        new("USDC", 1, 0.85, 0.05, "USD") { LoanToValue = 0.8, BorrowCap = 1e12 },
        new("DAI", 1, 0.8, 0.05, "USD"),
        new("WETH", 2000, 0.83, 0.05, "ETH") { SupplyCap = 1e9 },
        new("wstETH", 2300, 0.8, 0.07, "STETH"),
        new("WBTC", 40_000, 0.75, 0.06, "BTC"),
    ];

    /// <summary>Creates a book in which every tenth account has no debt.</summary>
    public static PositionBook Create(int accounts, int seed)
    {
        var random = new Random(seed);
        return new PositionBook(Assets, [.. Enumerable.Range(0, accounts).Select(id => CreateAccount(id, random))]);
    }

    private static BookAccount CreateAccount(int id, Random random)
    {
        var debt = 1e8 / (id + 5.0) / (id + 5.0) * (100 + random.Next(100));
        var health = id % 97 == 96 ? 0.5 + 0.49 * random.NextDouble() : 1.05 + 1.5 * random.NextDouble();
        Holding Borrow(int asset) => new(asset, 0, debt / Assets[asset].Price, null, null);
        Holding Supply(int asset, double ratio) =>
            new(asset, ratio * debt / (Assets[asset].Price * Assets[asset].Threshold), 0, null, null);
        Holding[] holdings = (id % 10) switch
        {
            0 => [Borrow(2), Supply(3, 0.88 + 0.15 * random.NextDouble()) with { Threshold = 0.93, Bonus = 0.01 }],
            1 => [Supply(0, 1.01 + 0.2 * random.NextDouble()), Borrow(1)],
            2 => [Supply(0, health), Borrow(2)],
            3 or 4 => [Borrow(0), Supply(2, health / 2), Supply(4, health / 2)],
            9 => [Supply(random.Next(Assets.Length), 1)],
            _ => [Borrow(random.Next(2)), Supply(2 + random.Next(3), health)],
        };
        return new BookAccount($"account{id}", holdings);
    }
}
