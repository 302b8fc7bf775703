using ScenarioGrid.Client.Monitoring;

namespace ScenarioGrid.Grains.Tests.Monitors;

/// <summary>A small lending market whose prices, assets and accounts can change between snapshots.</summary>
internal sealed class TestMarket
{
    private static readonly Dictionary<string, Reserve> Known = new()
    {
        ["WETH"] = new(2000, 0.8, "ETH"),
        ["USDC"] = new(1, 0.78, "USD"),
        ["DAI"] = new(1, 0.75, "USD"),
        ["wstETH"] = new(2300, 0.75, "ETH"),
        ["WBTC"] = new(60_000, 0.7, "BTC"),
        ["LINK"] = new(10, 0.7, "ALT"),
    };

    private readonly string _kind;
    private readonly List<Loan> _loans = [];

    public TestMarket(string kind)
    {
        _kind = kind;
        Borrow("WETH", 5e6, "USDC", 1e6);
    }

    public Dictionary<string, Reserve> Reserves { get; } = new(Known);

    /// <summary>Adds an account, with amounts in dollars.</summary>
    public void Borrow(string collateral, double value, string debt, double owed) =>
        _loans.Add(new(collateral, value / Reserves[collateral].Price, debt, owed / Reserves[debt].Price));

    public void RepayAll() => _loans.Clear();

    public void SetPrice(string asset, double price) => Reserves[asset] = Reserves[asset] with { Price = price };

    /// <summary>Moves the price of ether, and applies one other event.</summary>
    public void Advance(Random random)
    {
        T Pick<T>(params T[] items) => items[random.Next(items.Length)];
        SetPrice("WETH", Pick(2000, 2000, 2000, 3000, 600) * (0.9 + 0.2 * random.NextDouble()));
        var other = Pick<string>([.. Known.Keys.Skip(2)]);
        switch (random.Next(12))
        {
            case 0:
                Reserves["USDC"] = Pick(Known["USDC"], Known["USDC"], new(0.87, 0.78, "USD"), new(0.97, 0.78, "USDC"));
                break;
            case 1:
                Reserves[other] = Known[other];
                break;
            case 2:
                Reserves.Remove(other);
                _loans.RemoveAll(loan => loan.Collateral == other || loan.Debt == other);
                break;
            case 3:
                Reserves["WETH"] = Reserves["WETH"] with { Threshold = Pick(0, 0.6, 0.8, 0.8, 0.9) };
                break;
            case < 7:
                _loans.RemoveAll(_ => random.Next(2) == 0);
                break;
            case < 10:
                Borrow("WETH", 5e6, "USDC", Pick(5e5, 1e6, 3.5e6));
                break;
            default:
                string[] listed = [.. Known.Keys.Where(Reserves.ContainsKey)];
                var size = Pick(1, 1e3, 1e7);
                Borrow(Pick(listed), size, _kind == "compound-lending" ? "USDC" : Pick(listed), 0.6 * size);
                break;
        }
    }

    /// <summary>Writes the files of the market, and reads them as <c>instance push</c> does.</summary>
    public PreparedSnapshot TakeSnapshot(DateTimeOffset time)
    {
        using var folder = new TempFolder();
        var assets = Reserves.Select(r =>
            FormattableString.Invariant($"{r.Key},{r.Value.Price},{r.Value.Threshold},0.05,{r.Value.Factor}"));
        File.WriteAllLines(folder["assets.csv"], ["asset,price,threshold,bonus,follows", .. assets]);
        File.WriteAllLines(folder["positions.csv"], ["account,asset,supplied,borrowed", .. _loans.Select(Format)]);
        File.WriteAllText(folder["book.yaml"],
            $"kind: {_kind}\npositions: {{file: positions.csv, assets: assets.csv, units: tokens}}");
        return SnapshotFiles.Read(folder["book.yaml"], MonitoringCluster.Catalog, new() { DataTime = time });
    }

    private static string Format(Loan loan, int row) => loan.Collateral == loan.Debt
        ? FormattableString.Invariant($"a{row},{loan.Debt},{loan.Pledged},{loan.Owed}")
        : FormattableString.Invariant($"a{row},{loan.Collateral},{loan.Pledged},0\na{row},{loan.Debt},0,{loan.Owed}");

    internal sealed record Reserve(double Price, double Threshold, string Factor);

    private sealed record Loan(string Collateral, double Pledged, string Debt, double Owed);
}
