using ScenarioGrid.Kernel.Options;

namespace ScenarioGrid.Engine.Inputs.DataFormats;

/// <summary>The accounts of an options desk, with the quotes by which their positions are valued.</summary>
/// <param name="Time">The time of the latest quote, in UTC.</param>
/// <param name="Markets">The underlyings, in the order of the file.</param>
/// <param name="Accounts">The accounts, in the order of the file.</param>
/// <param name="QuotesNameAssets">Whether the file of quotes has a column that names the underlying.</param>
public sealed record DeskBook(
    DateTime Time, IReadOnlyList<DeskMarket> Markets, IReadOnlyList<DeskAccount> Accounts, bool QuotesNameAssets)
{
    /// <summary>The sum of the accounts' values, in dollars.</summary>
    public double Equity => Accounts.Sum(account => account.Value);

    /// <summary>Returns the positions of all accounts in one underlying.</summary>
    /// <param name="market">The index of the underlying in <see cref="Markets"/>.</param>
    public DeskHoldings Combine(int market) =>
        DeskHoldings.Combine([.. Accounts.Select(account => account.Holdings[market])]);

    /// <summary>Returns the accounts of a book with one underlying.</summary>
    public OptionDesk ToDesk() => new([.. Accounts.Select(account => account.GetPart(market: 0))]);
}

/// <summary>An underlying of a <see cref="DeskBook"/>.</summary>
/// <param name="Name">The name in capitals, such as BTC.</param>
/// <param name="Spot">The price in dollars per coin.</param>
/// <param name="MonthVolatility">
/// The implied volatility of the quote that is nearest to 30 days and to the money, or null without quotes.
/// </param>
public sealed record DeskMarket(string Name, double Spot, double? MonthVolatility);

/// <summary>An account of a <see cref="DeskBook"/>.</summary>
/// <param name="Name">The name in the file.</param>
/// <param name="Value">The equity in dollars, including options and coins at their marks.</param>
/// <param name="Holdings">The positions in each of the book's underlyings.</param>
public sealed record DeskAccount(string Name, double Value, IReadOnlyList<DeskHoldings> Holdings)
{
    /// <summary>The margin mode in the file: true for portfolio, false for standard, or null.</summary>
    public bool? HasPortfolioMargin { get; init; }

    /// <summary>The maintenance margin in the file, in dollars, or null.</summary>
    public double? MaintenanceMargin { get; init; }

    /// <summary>Returns the account with its positions in one underlying.</summary>
    public OptionAccount GetPart(int market) => new(Value, Holdings[market])
    {
        HasPortfolioMargin = HasPortfolioMargin ?? Holdings[market].Options.Count > 0,
        StatedMaintenanceMargin = MaintenanceMargin,
    };
}
