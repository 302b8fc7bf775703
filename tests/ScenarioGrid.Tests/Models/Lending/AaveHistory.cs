using System.Globalization;
using System.IO.Compression;
using static System.FormattableString;

namespace ScenarioGrid.Tests.Models.Lending;

/// <summary>Aave's daily reserves from 18 to 25 April 2026, and books with assumed accounts for day 0.</summary>
internal sealed class AaveHistory
{
    public const int Days = 7;
    public const double EtherPrice = 2309;

    private const double RestakedPrice = 2472;

    /// <summary>Assumed debt of the accounts that pledge rsETH, as a share of its value.</summary>
    private const double LoopLoanToValue = 0.9;

    /// <summary>The price, factor and rate curve of each asset. All networks get Ethereum's curves.</summary>
    private static readonly Dictionary<string, string> Assets = new()
    {
        ["WETH"] = Invariant($"{EtherPrice},ETH,0.92,0.0235,0.06"),
        ["rsETH"] = Invariant($"{RestakedPrice},RSETH,,,"),
        ["wstETH"] = "2838,ETH,,,",
        ["USDC"] = "1,USD,0.92,0.04,0.1",
        ["USDT"] = "1,USD,0.92,0.04,0.1",
    };

    private readonly ILookup<(string Network, string Asset), Dictionary<string, string>> _rows;

    public AaveHistory(string file)
    {
        using var reader = new StreamReader(new GZipStream(File.OpenRead(file), CompressionMode.Decompress));
        var header = reader.ReadLine()!.Split(',');
        var dates = Enumerable.Range(18, Days + 1).Select(day => $"2026-04-{day}").ToHashSet();
        var lines = reader.ReadToEnd().Split('\n').Where(line => dates.Contains(line.Split(',', 2)[0]));
        _rows = lines.Select(line => header.Zip(line.Trim().Split(',')).ToDictionary())
            .ToLookup(row => (row["network"], Normalise(row["asset"])));
    }

    /// <summary>Returns a column of a reserve some days after 18 April, or 0 if it is not listed.</summary>
    public double Get(string network, string asset, string column, int day = 0) => _rows.Contains((network, asset))
        ? double.Parse(
            _rows[(network, asset)].Single(row => row["date"] == $"2026-04-{18 + day}")[column],
            CultureInfo.InvariantCulture)
        : 0;

    public double GetUtilisation(string network, string asset, int day) =>
        Math.Min(Get(network, asset, "borrowed", day) / Get(network, asset, "supplied", day), 1);

    /// <summary>Returns the value of the rsETH deposits on 18 April, in WETH.</summary>
    public double GetRestaked(string network) => Get(network, "rsETH", "supplied") * RestakedPrice / EtherPrice;

    /// <summary>Writes a network's files. One account loops all rsETH, and a safe one owes the other WETH.</summary>
    public void WriteBook(string folder, string network)
    {
        const string Header = "asset,price,follows,rateKink,rateSlope,rateSlopeHigh,"
            + "supplied,borrowed,ltv,threshold,bonus,reserveFactor,supplyCap,borrowCap,borrowable,frozen";
        string[] assets =
            [Header, .. Assets.Keys.Select(asset => Describe(network, asset)), "OTHER,1,USD,,,,,,0,0.8,0.05,,,,,"];
        File.WriteAllLines(Path.Combine(folder, $"{network}-assets.csv"), assets);

        var debt = Get(network, "WETH", "borrowed");
        var looped = Math.Min(LoopLoanToValue * GetRestaked(network), debt);
        File.WriteAllText(Path.Combine(folder, $"{network}.csv"), Invariant($"""
            account,asset,supplied,borrowed,mode
            loop,rsETH,{Get(network, "rsETH", "supplied")},0,restaked
            loop,WETH,0,{looped},restaked
            safe,OTHER,{3 * debt * EtherPrice},0,
            safe,WETH,0,{debt - looped},
            """));
        File.WriteAllLines(
            Path.Combine(folder, "modes.csv"),
            ["mode,collateral,borrowable,ltv,threshold,bonus", "restaked,rsETH,WETH wstETH,0.93,0.95,0.01"]);
    }

    private static string Normalise(string symbol) => symbol switch
    {
        "WETH.e" => "WETH",
        "wrsETH" => "rsETH",
        "m.USDC" => "USDC",
        "m.USDT" or "USDt" or "USD₮" or "USD₮0" or "USDT0" => "USDT",
        _ => symbol,
    };

    private string Describe(string network, string asset)
    {
        string Number(string column) => Invariant($"{Get(network, asset, column)}");
        string Cap(string column) => Get(network, asset, column) > 0 ? Number(column) : "";
        string Flag(string column) => Get(network, asset, column) > 0 ? "true" : "false";

        string[] numbers = ["supplied", "borrowed", "ltv", "threshold", "bonus", "reserveFactor"];
        string[] limits = [Cap("supplyCap"), Cap("borrowCap"), Flag("borrowing"), Flag("frozen")];
        return string.Join(',', numbers.Select(Number).Concat(limits).Prepend(Assets[asset]).Prepend(asset));
    }
}
