using ScenarioGrid.Kernel.Numerics;
using ScenarioGrid.Kernel.Positions;

namespace ScenarioGrid.Tests.Models.Lending;

/// <summary>
/// The generator of the synthetic book in examples/lending/data. No real account is behind any of its rows.
/// </summary>
/// <remarks>
/// Its shape follows public books of Aave v3 and Compound v2 in 2023: debts with a Pareto tail, loops of wstETH against
/// WETH in e-mode, loops of stablecoins, and stablecoin debt against one or two volatile assets.
/// The reserves of the borrowed assets have a utilisation of about 70 %. All numbers are assumed.
/// </remarks>
internal static class SyntheticBook
{
    public const string PositionsFile = "synthetic-positions.csv";
    public const string AssetsFile = "synthetic-assets.csv";

    private const int Weth = 0;
    private const int WstEth = 1;
    private const int Wbtc = 2;
    private const int Link = 3;
    private const int Usdc = 4;
    private const int Usdt = 5;
    private const int Dai = 6;

    private static readonly BookAsset[] Assets =
    [
        new("WETH", 2000, 0.83, 0.05, "ETH") { LoanToValue = 0.805, Cash = 27_000 },
        new("wstETH", 2300, 0.81, 0.06, "STETH") { LoanToValue = 0.785 },
        new("WBTC", 40_000, 0.78, 0.05, "BTC") { LoanToValue = 0.73 },
        new("LINK", 12, 0.68, 0.07, "ALT") { LoanToValue = 0.53 },
        new("USDC", 1, 0.8, 0.045, "USD") { LoanToValue = 0.77, Cash = 26e6 },
        new("USDT", 1, 0.76, 0.045, "USD") { LoanToValue = 0.74, Cash = 25e6 },
        new("DAI", 1, 0.8, 0.05, "USD") { LoanToValue = 0.77, Cash = 26e6 },
    ];

    /// <summary>Creates a book. The example has 1,000 accounts and the seed 2023.</summary>
    public static PositionBook Create(int accounts = 1000, int seed = 2023)
    {
        var random = new Random(seed);
        return new PositionBook(Assets, [.. Enumerable.Range(1, accounts).Select(rank => CreateAccount(rank, random))]);
    }

    public static string FormatAssets(PositionBook book) =>
        "asset,price,ltv,threshold,bonus,follows,cash\n" + string.Concat(
            book.Assets.Select(a => FormattableString.Invariant(
                $"{a.Name},{a.Price},{a.LoanToValue},{a.Threshold},{a.Bonus},{a.Factor},{a.Cash}\n")));

    public static string FormatPositions(PositionBook book)
    {
        var lines =
            from account in book.Accounts
            from h in account.Holdings
            select FormattableString.Invariant(
                $"{account.Id},{book.Assets[h.Asset].Name},{h.Supplied},{h.Borrowed},{h.Threshold},{h.Bonus}\n");
        return "account,asset,supplied,borrowed,threshold,bonus\n" + string.Concat(lines);
    }

    private static BookAccount CreateAccount(int rank, Random random)
    {
        var debt = 150e6 * LaneMath.Exp(-1.35 * LaneMath.Log(rank + 1.5)) * (0.8 + 0.4 * random.NextDouble());
        var health = 1.08 - 0.7 * LaneMath.Log((1 - random.NextDouble()) * Math.Sqrt(1 - random.NextDouble()));
        var loopHealth = 1.015 - 0.07 * LaneMath.Log(1 - random.NextDouble());
        var mix = 0.2 + 0.6 * random.NextDouble();
        var stablecoin = Usdc + random.Next(3);

        Holding Borrow(int asset, double share = 1) => new(asset, 0, ToTokens(asset, share * debt), null, null);
        Holding Supply(int asset, double limit) =>
            new(asset, ToTokens(asset, limit * debt / Assets[asset].Threshold), 0, null, null);

        Holding[] holdings = (rank % 20) switch
        {
            1 or 4 or 7 or 13 or 17 =>
                [Borrow(Weth), new Holding(WstEth, ToTokens(WstEth, loopHealth * debt / 0.93), 0, 0.93, 0.01)],
            5 or 15 => [Supply(Usdc, loopHealth), Borrow(Usdt)],
            2 or 8 or 12 or 18 => [Supply(Weth, health), Borrow(stablecoin)],
            3 or 14 => [Supply(WstEth, health), Borrow(stablecoin)],
            6 or 16 => [Supply(Weth, mix * health), Supply(Wbtc, (1 - mix) * health), Borrow(stablecoin)],
            9 or 19 => [Supply(Wbtc, health), Borrow(Usdc, mix), Borrow(Dai, 1 - mix)],
            10 => [Borrow(Weth), Supply(Usdc, health)],
            _ => [Supply(Weth, mix * health), Supply(Link, (1 - mix) * health), Borrow(stablecoin)],
        };
        return new BookAccount(FormattableString.Invariant($"synthetic-{rank}"), holdings);
    }

    private static double ToTokens(int asset, double dollars) => Math.Round(dollars / Assets[asset].Price * 1e4) / 1e4;
}
