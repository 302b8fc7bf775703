using System.Globalization;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Cli.Output;

/// <summary>Prints the exposure of an options desk as tables.</summary>
internal static class DeskPrinter
{
    private const string Assumptions = "Each option is valued by Black-76 at its own forward and implied volatility. "
        + "Moves are instant and relative: +50 % takes a volatility of 40 % to 60 %.";

    private const string Advice = "Use --shock all=-20% --shock all.iv=50% for another move, --margin derive for the "
        + "margin, and --change priceRange=15% for a change of it. To simulate the accounts, start with "
        + "'scenariogrid init options --positions FILE --quotes FILE'.";

    /// <summary>Prints the summary, the tables, and last the result of any requested shock.</summary>
    public static void Print(DeskExposure desk, Terminal terminal)
    {
        var time = desk.Book.Time.ToString("yyyy-MM-dd HH:mm", CultureInfo.InvariantCulture);
        var optionValue = desk.Markets.Sum(risk => risk.Greeks.OptionValue);
        terminal.WriteParagraph($"At the quotes of {time} UTC, the desk has {FormatDollars(desk.Book.Equity)} of "
            + $"equity, including options worth {FormatDollars(optionValue)}.");
        terminal.WriteTable(new TextTable(
            "Greeks: delta in coins, gamma in coins per 1 %, vega in USD per point, theta in USD per day",
            ["Underlying", "Price", "Option value", "Delta", "Gamma", "Vega", "Theta"],
            desk.Markets.Select(FormatGreeks)));
        terminal.WriteTable(CreateMatrix(desk));
        if (desk.Terms is { HasChanges: var hasChanges })
        {
            terminal.WriteTable(CreateAccountTable(desk, hasChanges));
            if (hasChanges)
            {
                terminal.WriteTable(CreateChangeTable(desk));
            }
        }

        Terminal.WriteLine();
        terminal.WriteParagraph(StyledText.Faint(Assumptions));
        terminal.WriteParagraph(
            desk.Shock is { } shock ? StyledText.Bold(DescribeShock(desk, shock)) : StyledText.Faint(Advice));
    }

    /// <summary>Lists all accounts of a desk. Of an exchange's, it lists those with the largest shortfall.</summary>
    private static TextTable CreateAccountTable(DeskExposure desk, bool hasChanges)
    {
        const int MaxAccounts = 20;
        var title = "Margin in USD" + (hasChanges ? ", under the proposed terms" : "")
            + (desk.Shock is null ? "" : ", after the shock");
        IEnumerable<AccountMargin> accounts = desk.Accounts;
        if (desk.Accounts.Count > MaxAccounts)
        {
            accounts = accounts.OrderByDescending(account => Math.Max(account.MaintenanceMargin - account.Equity, 0))
                .ThenByDescending(account => account.InitialMargin).Take(MaxAccounts);
            title += $": {MaxAccounts} of {FormatAmount(desk.Accounts.Count)} accounts (--json lists all)";
        }

        return new TextTable(
            title, ["Account", "Equity", "Initial", "Maintenance", "Liquidatable"], accounts.Select(FormatMargin));
    }

    private static TextTable CreateChangeTable(DeskExposure desk)
    {
        string[] FormatRow(string label, Func<AccountMargin, double> getValue)
        {
            var today = desk.AccountsToday.Sum(getValue);
            var proposed = desk.Accounts.Sum(getValue);
            return [label, FormatAmount(today), FormatAmount(proposed), FormatAmount(proposed - today)];
        }

        string[][] rows =
        [
            FormatRow("Initial margin in USD", account => account.InitialMargin),
            FormatRow("Maintenance margin in USD", account => account.MaintenanceMargin),
            FormatRow("Liquidatable accounts", account => account.IsLiquidatable ? 1 : 0),
            FormatRow("Their notional value in USD", account => account.IsLiquidatable ? account.Notionals.Sum() : 0),
        ];
        return new TextTable("Effect of the change", ["All accounts", "Today", "Proposed", "Difference"], rows);
    }

    private static TextTable CreateMatrix(DeskExposure desk)
    {
        var columns = DeskExposure.VolatilityMoves;
        string[] FormatRow(double priceMove) =>
            [FormatMove(priceMove), .. columns.Select(move => FormatAmount(desk.ComputeProfit(priceMove, move)))];

        return new TextTable(
            "Profit in USD after moves of all prices and all implied volatilities (IV)",
            ["Price", .. columns.Select(move => $"IV {FormatMove(move)}")],
            DeskExposure.PriceMoves.Select(FormatRow));
    }

    private static string DescribeShock(DeskExposure desk, IReadOnlyList<DeskMove> shock)
    {
        var moves = desk.Book.Markets.Zip(shock, (market, move) =>
            $"{market.Name} {FormatMove(move.Price)} with implied volatility {FormatMove(move.Volatility)}");
        var amount = Math.Abs(desk.Profit);
        var share = Figures.Format(amount / desk.Book.Equity, Fraction.Info);
        var deficit = desk.NegativeEquity > 0 ? $" Negative equity is {FormatDollars(desk.NegativeEquity)}." : "";
        return $"After {string.Join(" and ", moves)}, the desk {(desk.Profit < 0 ? "loses" : "gains")} "
            + $"{FormatDollars(amount)}, or {share} of its equity.{deficit}";
    }

    private static string FormatDollars(double amount) => $"{(amount < 0 ? "-" : "")}${FormatAmount(Math.Abs(amount))}";

    private static string[] FormatGreeks(MarketRisk risk)
    {
        var (market, greeks) = risk;
        return
        [
            market.Name, Figures.FormatPrecise(market.Spot, Count.Info), FormatAmount(greeks.OptionValue),
            FormatCoins(greeks.Delta), FormatCoins(greeks.Gamma), FormatAmount(greeks.Vega), FormatAmount(greeks.Theta),
        ];
    }

    private static string[] FormatMargin(AccountMargin account) =>
    [
        account.Account, FormatAmount(account.Equity), FormatAmount(account.InitialMargin),
        FormatAmount(account.MaintenanceMargin), account.IsLiquidatable ? "yes" : "no",
    ];

    private static string FormatAmount(double dollars) => dollars.ToString("#,0;-#,0;0", CultureInfo.InvariantCulture);

    private static string FormatCoins(double coins) =>
        coins.ToString("#,0.00;-#,0.00;0.00", CultureInfo.InvariantCulture);

    private static string FormatMove(double move) =>
        (100 * move).ToString("+0.##;-0.##;0", CultureInfo.InvariantCulture) + " %";
}
