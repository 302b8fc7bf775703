using ScenarioGrid.Kernel.Options;
using ScenarioGrid.Models.Margin.Parts;
using static System.FormattableString;

namespace ScenarioGrid.Bench.Commands;

/// <summary>Compares the cost of an options exchange's own accounts with that of the template's generated ones.
/// </summary>
/// <remarks>The books are invented. Twenty market makers hold 250 contracts each, and other accounts about three.
/// </remarks>
internal static class OptionAccountCosts
{
    private const double Spot = 3000;
    private const int Makers = 20;
    private const int BlockPaths = 16;

    private static readonly DateTime Now = new(2026, 1, 1, 8, 0, 0, DateTimeKind.Utc);

    /// <summary>Writes a campaign with a book of the given size and one of a tenth of it, and times both.</summary>
    public static int Run(int accounts, string folder)
    {
        Directory.CreateDirectory(folder);
        var chain = ListChain();
        var quotes = chain.Select(
            o => Invariant($"{Now:s}Z,{GetExpiry(o):s}Z,{o.Forward},{o.Strike},{GetRight(o)},{o.Volatility}"));
        File.WriteAllLines(Path.Combine(folder, "quotes.csv"), quotes.Prepend("time,expiry,forward,strike,type,iv"));
        WriteBook(Path.Combine(folder, "large.csv"), chain, accounts, makers: Makers);
        WriteBook(Path.Combine(folder, "small.csv"), chain, accounts / 10, makers: Makers / 10);

        const string Exchange = "kind: portfolio-margin, oracle: feed, surface: surface, router: venue, "
            + "marginModel: grid-35, initialInsuranceFund: 10M USD";
        var campaign = Path.Combine(folder, "campaign.yaml");
        File.WriteAllText(campaign, $$"""
            version: 1
            campaign: option-accounts
            paths: 32
            scenario:
              horizon: 3h
              tick: 2m
              instances:
                eth: {kind: gbm-market, spot: 3000 USD, volatility: 70 %/yr}
                venue: {kind: constant-product-venue, market: eth, liquidity: 20B USD}
                feed: {kind: push-feed, market: eth}
                surface: {kind: volatility-surface, market: eth, interval: 10m}
                generated: { {{Exchange}}, expiries: 3, strikes: 6}
                small: { {{Exchange}}, positions: {file: small.csv, quotes: quotes.csv} }
                large: { {{Exchange}}, positions: {file: large.csv, quotes: quotes.csv} }
              stress:
                - {at: 1h, shock: price-jump, market: eth, size: -25 %, fall: 40m}

            """);
        return InstanceCosts.Run(campaign, BlockPaths, paths: 6 * BlockPaths);
    }

    private static DateTime GetExpiry(DeskOption option) => Now.AddDays(Math.Round(option.Years * 365));

    private static string GetRight(DeskOption option) => option.CallPutSign > 0 ? "call" : "put";

    private static List<DeskOption> ListChain()
    {
        var options =
            from days in (int[])[1, 2, 7, 14, 21, 30, 60, 90, 180, 270]
            from step in Enumerable.Range(-15, 31)
            from sign in (int[])[-1, 1]
            select new DeskOption(1, sign, Spot + 100 * step, days / 365.0, Spot, 0.7 + 0.001 * step * step);
        return [.. options];
    }

    private static void WriteBook(string path, List<DeskOption> chain, int count, int makers)
    {
        var random = new Random(1);
        OptionAccount Draw(int rank)
        {
            double DrawSize() => Math.Round((random.NextDouble() - 0.5) * 2000 / (rank + 10), 4) + 1e-4;
            var contracts = rank < makers ? 250 : random.Next(7);
            var held = random.GetItems<DeskOption>([.. chain], contracts).Distinct();
            DeskFuture[] futures = rank < makers || contracts == 0 ? [new(DrawSize(), Spot, Years: null)] : [];
            return new(Equity: 1, new(Spot, 0, futures, [.. held.Select(option => option with { Size = DrawSize() })]));
        }

        var desk = new OptionDesk([.. Enumerable.Range(0, count).Select(Draw)]);
        var margins = AccountMargins.Compute(desk, new() { MarginModel = MarginModel.Grid35 });
        List<string> rows = ["account,market,size,accountValue"];
        foreach (var (index, account) in desk.Accounts.Index())
        {
            var equity = Math.Ceiling(margins[index].Initial * (1.1 + random.NextDouble())) + 10;
            rows.AddRange(account.Holdings.Futures.Select(f => Invariant($"a{index},ETH-PERP,{f.Size},{equity}")));
            rows.AddRange(account.Holdings.Options.Select(o => Invariant(
                $"a{index},ETH-{GetExpiry(o):yyyyMMdd}-{o.Strike}-{GetRight(o)[0]},{o.Size},{equity}")));
        }

        File.WriteAllLines(path, rows);
        Console.WriteLine(Invariant($"{Path.GetFileName(path)}: {count:N0} accounts, {rows.Count - 1:N0} rows"));
    }
}
