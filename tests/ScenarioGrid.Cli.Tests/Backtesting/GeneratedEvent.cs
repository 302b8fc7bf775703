using static System.FormattableString;

namespace ScenarioGrid.Cli.Tests.Backtesting;

/// <summary>An event of a lender with Maker's ETH-B rules, which a test writes to a folder.</summary>
/// <param name="Day">The start in days from 1 January 2022, which also names the folder.</param>
/// <param name="Prices">The price of ETH at the start and at the end of each hour.</param>
/// <param name="Vaults">The debt of each vault, and the price below which it is unsafe. Accounts count from 1.</param>
internal sealed record GeneratedEvent(int Day, double[] Prices, (double Debt, double Trigger)[] Vaults)
{
    /// <summary>The liquidated debt by account.</summary>
    public (int Account, double Debt)[] Liquidations { get; init; } = [];

    /// <summary>Rows of actions.csv without their time, or null for no such file.</summary>
    public string[]? Actions { get; init; }

    public double Actual => Liquidations.Sum(liquidation => liquidation.Debt);

    public double Debt => Vaults.Sum(vault => vault.Debt);

    /// <summary>The debts of the vaults that become unsafe. The late oracle misses the last two prices.</summary>
    public double[] DebtsAtRisk =>
        [.. Vaults.Where(vault => Prices[..^2].Min() < vault.Trigger).Select(vault => vault.Debt)];

    /// <summary>Writes the event below a folder, and returns its own folder.</summary>
    public string Write(string parent)
    {
        var folder = Directory.CreateDirectory(Path.Combine(parent, $"day-{Day:000}")).FullName;
        void WriteFile(string name, string header, IEnumerable<string> rows) =>
            File.WriteAllLines(Path.Combine(folder, $"{name}.csv"), rows.Prepend(header));

        WriteFile("assets", "asset,price,threshold,bonus,follows",
            [Invariant($"ETH,{Prices[0]},0.769230769,0.13,ETH"), "DAI,1,0,0,USD"]);
        WriteFile("positions", "account,asset,supplied,borrowed", Vaults.SelectMany(FormatVault));
        WriteFile("prices", "time,open,high,low,close", Prices.Zip(Prices.Skip(1)).Select(FormatBar));
        WriteFile("liquidations", "time,account,collateral,debt",
            Liquidations.Select(row => Invariant($"{FormatTime(2)},{row.Account},1,{row.Debt}")));
        if (Actions is not null)
        {
            WriteFile("actions", "time,account,collateralChange,debtChange",
                Actions.Select(row => $"{FormatTime(1)},{row}"));
        }

        return folder;
    }

    private static string[] FormatVault((double Debt, double Trigger) vault, int index) =>
    [
        Invariant($"{index + 1},ETH,{1.3 * vault.Debt / vault.Trigger},0"),
        Invariant($"{index + 1},DAI,0,{vault.Debt}"),
    ];

    private string FormatBar((double Open, double Close) bar, int hour)
    {
        var high = Math.Max(bar.Open, bar.Close);
        var low = 0.9 * Math.Min(bar.Open, bar.Close);
        return Invariant($"{FormatTime(hour)},{bar.Open},{high},{low},{bar.Close}");
    }

    private string FormatTime(int hour) =>
        Invariant($"{new DateTime(2022, 1, 1, 0, 0, 0, DateTimeKind.Utc).AddDays(Day).AddHours(hour):s}Z");
}
