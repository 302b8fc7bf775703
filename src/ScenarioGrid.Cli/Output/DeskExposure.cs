using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Inputs.DataFormats;
using ScenarioGrid.Kernel.Options;
using ScenarioGrid.Models.Formulas.Options;
using ScenarioGrid.Models.Margin.Parts;

namespace ScenarioGrid.Cli.Output;

/// <summary>The relative moves of one underlying's prices and of its implied volatilities.</summary>
internal sealed record DeskMove(double Price, double Volatility);

/// <summary>An underlying of a desk, with the Greeks of all accounts before any shock.</summary>
internal sealed record MarketRisk(DeskMarket Market, DeskGreeks Greeks);

/// <summary>An account of a desk after the shock and any change of terms. All amounts are in dollars.</summary>
/// <param name="Account">The name of the account.</param>
/// <param name="Equity">The value of the account.</param>
/// <param name="InitialMargin">The equity that it needs to open positions.</param>
/// <param name="MaintenanceMargin">The equity below which it is liquidatable.</param>
/// <param name="Notionals">The notional value of its positions in each underlying.</param>
internal sealed record AccountMargin(
    string Account, double Equity, double InitialMargin, double MaintenanceMargin, IReadOnlyList<double> Notionals)
{
    public bool IsLiquidatable => Equity < MaintenanceMargin;
}

/// <summary>The exact figures of an options desk.</summary>
/// <param name="book">The accounts.</param>
/// <param name="warnings">The warnings about the input files.</param>
internal sealed class DeskExposure(DeskBook book, IReadOnlyList<Diagnostic> warnings)
{
    private readonly List<DeskHoldings> _holdings = [.. book.Markets.Select((_, market) => book.Combine(market))];

    /// <summary>The relative price moves of the matrix.</summary>
    public static IReadOnlyList<double> PriceMoves { get; } = [-0.3, -0.2, -0.1, -0.05, 0, 0.05, 0.1, 0.2, 0.3];

    /// <summary>The relative volatility moves of the matrix.</summary>
    public static IReadOnlyList<double> VolatilityMoves { get; } = [-0.25, 0, 0.25, 0.5, 1];

    public DeskBook Book => book;

    public IReadOnlyList<Diagnostic> Warnings => warnings;

    /// <summary>The requested move of each underlying, or null if there is no shock.</summary>
    public IReadOnlyList<DeskMove>? Shock { get; init; }

    /// <summary>The terms under which the accounts' margins are requested, or null.</summary>
    public MarginTerms? Terms { get; init; }

    /// <summary>The Greeks in each underlying.</summary>
    public IReadOnlyList<MarketRisk> Markets => field ??= [.. book.Markets.Zip(_holdings, Assess)];

    /// <summary>The accounts after any shock, under the proposed terms. It needs <see cref="Terms"/>.</summary>
    public IReadOnlyList<AccountMargin> Accounts => field ??= ComputeMargins(Terms!.Proposed);

    /// <summary>The same accounts under today's terms.</summary>
    public IReadOnlyList<AccountMargin> AccountsToday =>
        field ??= Terms!.HasChanges ? ComputeMargins(Terms.Today) : Accounts;

    /// <summary>The profit from the shock in dollars, which is 0 without one.</summary>
    public double Profit => SumProfits(_holdings, Moves);

    /// <summary>The sum of the accounts' deficits after the shock, in dollars.</summary>
    public double NegativeEquity => book.Accounts.Sum(account => Math.Max(-ComputeEquity(account), 0));

    private IReadOnlyList<DeskMove> Moves => Shock ?? MoveAll(0, 0);

    /// <summary>Describes how some terms contradict the maintenance margins in a file, or returns null.</summary>
    public static string? FindMismatch(DeskBook book, OptionMarginParameters terms)
    {
        var computed = new DeskExposure(book, []).ComputeMargins(terms).Select(account => account.MaintenanceMargin);
        return AccountMargins.FindMismatch(book.Accounts.Select(account => account.MaintenanceMargin).Zip(computed));
    }

    /// <summary>Returns the profit in dollars if all underlyings make the same relative moves.</summary>
    public double ComputeProfit(double priceMove, double volatilityMove) =>
        SumProfits(_holdings, MoveAll(priceMove, volatilityMove));

    /// <summary>Returns the notional value in dollars that liquidatable accounts hold in one underlying.</summary>
    public double SumLiquidatableValue(int market) =>
        Accounts.Where(account => account.IsLiquidatable).Sum(account => account.Notionals[market]);

    private static MarketRisk Assess(DeskMarket market, DeskHoldings holdings) =>
        new(market, DeskValuation.ComputeGreeks(holdings));

    private static double SumProfits(IEnumerable<DeskHoldings> holdings, IEnumerable<DeskMove> moves) =>
        holdings.Zip(moves, (held, move) => DeskValuation.ComputeProfit(held, move.Price, move.Volatility)).Sum();

    private List<DeskMove> MoveAll(double priceMove, double volatilityMove) =>
        _holdings.ConvertAll(_ => new DeskMove(priceMove, volatilityMove));

    private double ComputeEquity(DeskAccount account) => account.Value + SumProfits(account.Holdings, Moves);

    /// <summary>Adds the margins of each account's underlyings, between which Derive allows no offset.</summary>
    private List<AccountMargin> ComputeMargins(OptionMarginParameters terms)
    {
        OptionDesk Move(DeskMove move, int market) => new([.. book.Accounts.Select(account => account.GetPart(market))
            .Select(part => part with { Holdings = part.Holdings.Move(move.Price, move.Volatility) })]);

        var moved = Moves.Select(Move).ToList();
        var margins = moved.ConvertAll(desk => AccountMargins.Compute(desk, terms));
        var accounts = book.Accounts.Select((account, index) => new AccountMargin(
            account.Name,
            ComputeEquity(account),
            margins.Sum(market => market[index].Initial),
            margins.Sum(market => market[index].Maintenance),
            moved.ConvertAll(desk => desk.Accounts[index].Holdings.Notional)));
        return [.. accounts];
    }
}
