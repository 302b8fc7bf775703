using ScenarioGrid.Kernel.Positions;

namespace ScenarioGrid.Models.Portfolios;

/// <summary>The exact figures of a <see cref="RiskParityPortfolio"/>.</summary>
internal sealed class FundFigures
{
    private const string Subjects = "Asset";

    private static readonly Column Weight = new(
        "weight", "Weight", Fraction.Info, "The share of the portfolio's value at the start.",
        (plan, token) => plan.Weights[token]);

    private static readonly Column RiskShare = new(
        "riskShare", "Risk share", Fraction.Info,
        "The asset's contribution to the variance of the portfolio at the start, in calm markets. The shares sum to "
        + "100 %, and a hedge has a negative one.",
        (plan, token) => plan.GetRiskShare(plan.Weights, token));

    private static readonly Column Target = new(
        "targetWeight", "Target", Fraction.Info, "The weight to which the portfolio rebalances.",
        (plan, token) => plan.Targets[token], IsAction: true);

    private static readonly Column TargetRiskShare = new(
        "targetRiskShare", "Risk at target", Fraction.Info, "The risk share at the target weights.",
        (plan, token) => plan.GetRiskShare(plan.Targets, token), IsAction: true);

    private static readonly Column Trade = new(
        "trade", "Trade", Usd.Info, "The dollars to spend or, if negative, the market value to sell.",
        (plan, token) => plan.Trades[token], IsAction: true);

    private static readonly Column Tokens = new(
        "tokensTraded", "Tokens", Number.Info, "The tokens that the trade buys or, if negative, sells.",
        (plan, token) => plan.GetTokensTraded(token), IsAction: true);

    private static readonly Column Cost = new(
        "tradeCost", "Cost", Usd.Info,
        "The fee and price impact of one market order at the venue's initial depth, without gas. It is unbounded if "
        + "the venue cannot fill the order.",
        (plan, token) => plan.Costs[token], IsAction: true);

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
            : [Weight, Target, RiskShare, TargetRiskShare, Trade, Tokens, Cost];
        List<ExactFigure> figures =
        [
            .. ListAssets().SelectMany(asset => columns.Select(column => Create(column, asset.Name, asset.Venue))),
            Create(Weight with { Compute = (plan, _) => GetCashShare(plan.Weights) }, FundHoldings.CashName, 0),
            CreateTotal(
                "initialVolatility", "volatility at the start", Volatility.Info,
                "The annual volatility of the portfolio in calm markets.", plan => plan.GetVolatility(plan.Weights)),
        ];
        return _holdings is null ? figures : figures.Concat(ListTotalsOfTrades());
    }

    /// <summary>Returns the weight that remains for cash, without rounding errors.</summary>
    private static double GetCashShare(double[] weights) => Math.Max(Math.Round(1 - weights.Sum(), 12), 0);

    private IEnumerable<ExactFigure> ListTotalsOfTrades()
    {
        var cashTarget = Target with { Compute = (plan, _) => GetCashShare(plan.Targets) };
        yield return Create(cashTarget, FundHoldings.CashName, venue: 0);
        yield return CreateTotal(
            "volatilityAtTarget", "volatility at the targets", Volatility.Info,
            "The annual volatility at the target weights.", plan => plan.GetVolatility(plan.Targets));
        yield return CreateTotal(
            "value", "value of the holdings", Usd.Info, "The tokens at the markets' initial prices, plus the cash.",
            plan => plan.Value);
        yield return CreateTotal(
            "initialTurnover", "size of the first trades", Usd.Info,
            "The sum of the sales and the purchases that reach the targets.", plan => plan.Trades.Sum(Math.Abs));
        var cost = CreateTotal(
            "initialTradingCost", "cost of the first trades", Usd.Info, Cost.Definition,
            plan => plan.Costs.Contains(null) ? null : plan.Costs.Sum());
        yield return cost with { Cell = new FigureCell(Subjects, "Total", Cost.Heading) { IsAction = true } };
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

        var label = $"{column.Heading.ToLowerInvariant()} ({asset})";
        return new ExactFigure($"{column.Name}.{asset}", label, column.Unit, column.Definition, Compute)
        {
            Cell = new FigureCell(Subjects, asset, column.Heading) { IsAction = column.IsAction },
            IsExemptFromWildcard = asset == FundHoldings.CashName,
        };
    }

    private ExactFigure CreateTotal(
        string name, string label, UnitInfo unit, string definition, Func<FundPlan, double?> compute) =>
        new(name, label, unit, definition, () => _plan.Value is { } plan ? compute(plan) : null);

    private sealed record Column(
        string Name, string Heading, UnitInfo Unit, string Definition, Func<FundPlan, int, double?> Compute,
        bool IsAction = false);
}
