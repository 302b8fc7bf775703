using ScenarioGrid.Kernel.Options;
using ScenarioGrid.Models.Formulas.Options;
using ScenarioGrid.Models.Parts.Credit;

namespace ScenarioGrid.Models.Margin.Parts;

/// <summary>The accounts of an options exchange's file under the terms of one configuration.</summary>
/// <remarks>Everything is computed at the file's prices, so it is the same on all paths.</remarks>
internal sealed class OpeningAccounts
{
    private static readonly ConfigurationCache<OptionDesk, OpeningAccounts> Cache = new();

    private readonly OptionDesk _desk;
    private readonly MarginRequirement[] _margins;

    private OpeningAccounts(
        OptionDesk desk, OptionMarginParameters today, OptionMarginParameters terms, OpeningEquityParameters response)
    {
        _desk = desk;
        _margins = AccountMargins.Compute(desk, terms);
        var marginsToday = today == terms ? _margins : AccountMargins.Compute(desk, today);
        var isRanked = response.WithdrawingAccounts > 0;
        var accounts = desk.Accounts.Select((account, index) => new OpeningEquity.Account(
            account.Equity, account.Holdings.Notional, marginsToday[index].Initial, _margins[index].Initial)
        {
            LossInFall = isRanked ? GetLoss(account.Holdings, -OpeningEquity.RankingMove) : 0,
            LossInRally = isRanked ? GetLoss(account.Holdings, OpeningEquity.RankingMove) : 0,
        });
        Equities = OpeningEquity.Compute([.. accounts], response);
        RequiredMargin = _margins.Sum(margin => margin.Initial);
        LowersMargin = _margins.Zip(marginsToday).Any(pair => pair.First.Initial < pair.Second.Initial);
        Liquidatable = SumValue(IsLiquidatable);
        var stated = desk.Accounts.Select(account => account.StatedMaintenanceMargin);
        Mismatch = AccountMargins.FindMismatch(stated.Zip(marginsToday.Select(margin => margin.Maintenance)));
    }

    /// <summary>The equity of each account at the start, in dollars.</summary>
    public IReadOnlyList<double> Equities { get; }

    /// <summary>The initial margin of all accounts, in dollars.</summary>
    public double RequiredMargin { get; }

    /// <summary>True if any account needs less initial margin than today.</summary>
    public bool LowersMargin { get; }

    /// <summary>The notional value of the accounts whose equity in the file is below the maintenance margin.</summary>
    public double Liquidatable { get; }

    /// <summary>The way in which today's terms contradict the margins in the file, or null.</summary>
    public string? Mismatch { get; }

    /// <summary>Returns the accounts of a configuration.</summary>
    public static OpeningAccounts Get(
        OptionDesk desk, OptionMarginParameters today, OptionMarginParameters terms, OpeningEquityParameters response)
    {
        double[] values =
        [
            .. ListValues(today), .. ListValues(terms), response.TradersAdapt ? 1 : 0, response.WithdrawingAccounts,
            response.WithdrawalMargin,
        ];
        return Cache.Get(desk, values, () => new OpeningAccounts(desk, today, terms, response));
    }

    /// <inheritdoc cref="IPositionHolder.GetNewlyLiquidatable"/>
    public (double Liquidatable, double Total) GetNewlyLiquidatable(OpeningAccounts current) =>
        (SumValue(account => IsLiquidatable(account) && !current.IsLiquidatable(account)), SumValue(_ => true));

    private static double[] ListValues(OptionMarginParameters terms) =>
    [
        (int)terms.MarginModel, terms.PriceRange, terms.VolatilityShock, terms.MaintenanceFactor, terms.PerpetualAddOn,
        terms.CollateralHaircut, terms.StandardInitialMargin, terms.StandardMaintenanceMargin,
    ];

    private static double GetLoss(DeskHoldings holdings, double move) =>
        DeskValuation.ComputeValue(holdings) - DeskValuation.ComputeValue(holdings.Move(move, 0));

    private bool IsLiquidatable(int account) => _desk.Accounts[account].Equity < _margins[account].Maintenance;

    private double SumValue(Func<int, bool> isIncluded) =>
        _desk.Accounts.Where((_, index) => isIncluded(index)).Sum(account => account.Holdings.Notional);
}
