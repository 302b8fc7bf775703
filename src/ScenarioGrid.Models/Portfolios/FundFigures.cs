using ScenarioGrid.Kernel.Positions;

namespace ScenarioGrid.Models.Portfolios;

/// <summary>The exact figures of a <see cref="RiskParityPortfolio"/>.</summary>
internal sealed class FundFigures
{
    private const string Subjects = "Asset";

    private static readonly Column Weight = new(
        "weight", "Weight", "weight", Fraction.Info,
        "The share of the portfolio's value at the start.",
        (plan, token) => plan.Weights[token]);

    private static readonly Column RiskShare = new(
        "riskShare", "Risk share", "risk share", Fraction.Info,
        "The asset's contribution to the variance of the portfolio at the start, in calm markets. The shares sum to "
        + "100 %, and a hedge has a negative one.",
        (plan, token) => plan.GetRiskShare(plan.Weights, token), IsSigned: true);

    private static readonly Column Target = new(
        "targetWeight", "Target", "target weight", Fraction.Info,
        "The weight to which the portfolio rebalances.",
        (plan, token) => plan.Targets[token], IsAction: true);

    private static readonly Column WeightAfter = new(
        "weightAfter", "After", "weight after the trades", Fraction.Info,
        "The weight after the trades. Their cost makes it miss the target.",
        (plan, token) => plan.WeightsAfter[token], IsAction: true);

    private static readonly Column RiskShareAfter = new(
        "riskShareAfter", "Risk after", "risk share after the trades", Fraction.Info,
        "The risk share after the trades.",
        (plan, token) => plan.GetRiskShare(plan.WeightsAfter, token), IsAction: true, IsSigned: true);

    private static readonly Column Trade = new(
        "trade", "Trade", "trade", Usd.Info,
        "The size of the sale or the purchase.",
        (plan, token) => Math.Abs(plan.Trades[token]), IsAction: true);

    // One signed column would let an upper limit on the trade pass any sale.
    private static readonly Column Sold = new(
        "tokensSold", "Sell", "tokens sold", Number.Info, "The tokens that the trade sells.",
        (plan, token) => plan.Trades[token] < 0 ? -plan.GetTokensTraded(token) : 0, IsAction: true);

    private static readonly Column Bought = new(
        "tokensBought", "Buy", "tokens bought", Number.Info, "The tokens that the trade buys.",
        (plan, token) => plan.Trades[token] > 0 ? plan.GetTokensTraded(token) : 0, IsAction: true);

    private static readonly Column Cost = new(
        "tradeCost", "Cost", "cost of the trade", Usd.Info,
        "The fee and price impact of one market order at the venue's initial depth, without gas. It is unbounded if "
        + "the venue cannot fill the order.",
        (plan, token) => plan.Costs[token], IsAction: true);

    private static readonly Column CostShare = new(
        "tradeCostShare", "Cost rate", "cost rate of the trade", Fraction.Info,
        "The cost as a share of the trade.",
        (plan, token) => plan.Trades[token] == 0 ? 0 : plan.Costs[token] / Math.Abs(plan.Trades[token]),
        IsAction: true);

    private readonly IReadOnlyList<IWiredInstance> _venues;
    private readonly FundHoldings? _holdings;
    private readonly Lazy<FundPlan?> _plan;

    public FundFigures(IWiredInstance self, FundHoldings? holdings)
    {
        _venues = self.GetTargets(WellKnownNames.Slots.Venues);
        _holdings = holdings;
        _plan = new(() => self.Start() is RiskParityPortfolio fund ? new FundPlan(fund, _venues) : null);
    }

    /// <summary>Returns the figures. Without holdings, the portfolio starts at its targets and has no trades.</summary>
    public IEnumerable<ExactFigure> List()
    {
        Column[] columns = _holdings is null
            ? [Weight, RiskShare]
            : [Weight, Target, WeightAfter, RiskShare, RiskShareAfter, Trade, Sold, Bought, Cost, CostShare];
        List<ExactFigure> figures =
        [
            .. ListAssets().SelectMany(asset => columns.Select(column => Create(column, asset.Name, asset.Venue))),
            Create(Weight with { Compute = (plan, _) => GetCashShare(plan.Weights) }, FundHoldings.CashName, 0),
            CreateTotal(
                "initialVolatility", "volatility at the start", Volatility.Info,
                "The annual volatility of the portfolio in calm markets, from the scenario's correlations. Jumps and "
                + "changes of volatility that markets do not share make their returns somewhat less correlated.",
                plan => plan.GetVolatility(plan.Weights)),
        ];
        return _holdings is null ? figures : figures.Concat(ListTotalsOfTrades());
    }

    /// <summary>Returns the weight that remains for cash, without rounding errors.</summary>
    private static double GetCashShare(double[] weights) => Math.Max(Math.Round(1 - weights.Sum(), 12), 0);

    private static FigureCell CreateCell(Column column, string row) =>
        new(Subjects, row, column.Heading) { IsAction = column.IsAction, SortsRows = column == Cost };

    private IEnumerable<ExactFigure> ListTotalsOfTrades()
    {
        var cashTarget = Target with { Compute = (plan, _) => GetCashShare(plan.Targets) };
        yield return Create(cashTarget, FundHoldings.CashName, venue: 0);
        var cashAfter = WeightAfter with { Compute = (plan, _) => GetCashShare(plan.WeightsAfter) };
        yield return Create(cashAfter, FundHoldings.CashName, venue: 0);
        yield return CreateTotal(
            "volatilityAfter", "volatility after the trades", Volatility.Info,
            "The annual volatility at the weights after the trades.", plan => plan.GetVolatility(plan.WeightsAfter));
        yield return CreateTotal(
            "value", "value of the holdings", Usd.Info, "The tokens at the markets' initial prices, plus the cash.",
            plan => plan.Value);
        yield return CreateTotal(
            "initialTurnover", "size of the first trades", Usd.Info,
            "The sum of the sales and the purchases that reach the targets.", plan => plan.Trades.Sum(Math.Abs));
        var cost = CreateTotal(
            "initialTradingCost", "cost of the first trades", Usd.Info, Cost.Definition,
            plan => plan.Costs.Contains(null) ? null : plan.Costs.Sum());
        yield return cost with { Cell = CreateCell(Cost, "Total") };
    }

    /// <summary>Returns the name of each asset with the position of its venue, which is -1 if it has none.</summary>
    private IEnumerable<(string Name, int Venue)> ListAssets()
    {
        static string GetMarket(IWiredInstance venue) =>
            venue.GetTargets(WellKnownNames.Slots.Market) is [var market] ? market.Name : venue.Name;

        var markets = _venues.Select(GetMarket).ToList();
        if (_holdings is not null)
        {
            int Find(string asset) => markets.FindIndex(name => name.Equals(asset, StringComparison.OrdinalIgnoreCase));
            return _holdings.Assets.Select(asset => (asset.Name, Find(asset.Name)));
        }

        var isAmbiguous = markets.Append(FundHoldings.CashName).Distinct().Count() <= markets.Count;
        return _venues.Select((venue, index) => (isAmbiguous ? $"at-{venue.Name}" : markets[index], index));
    }

    private ExactFigure Create(Column column, string asset, int venue)
    {
        double? Compute() => venue >= 0 && _plan.Value is { } plan ? column.Compute(plan, venue) : null;

        var label = $"{column.Label} ({asset})";
        return new ExactFigure($"{column.Name}.{asset}", label, column.Unit, column.Definition, Compute)
        {
            Low = column.IsSigned ? double.NegativeInfinity : 0,
            Cell = CreateCell(column, asset),
            IsExemptFromWildcard = asset == FundHoldings.CashName,
        };
    }

    private ExactFigure CreateTotal(
        string name, string label, UnitInfo unit, string definition, Func<FundPlan, double?> compute) =>
        new(name, label, unit, definition, () => _plan.Value is { } plan ? compute(plan) : null) { Low = 0 };

    private sealed record Column(
        string Name, string Heading, string Label, UnitInfo Unit, string Definition,
        Func<FundPlan, int, double?> Compute, bool IsAction = false, bool IsSigned = false);
}
