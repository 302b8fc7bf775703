using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Models.Parts.Credit;
using ScenarioGrid.Models.Parts.Prices;
using ScenarioGrid.Models.Parts.Trading;

namespace ScenarioGrid.Models.Margin.Parts;

/// <summary>The oracle, the order book, the funding and the losses of one price factor of an exchange.</summary>
/// <remarks>
/// <code>
/// funding per year  P * clamp(1095 * (venue price / P - 1) + fundingInterest, -fundingCap, fundingCap)
/// market loss       traders' negative equity that is attributed to the factor + the backstop vault's loss in it
/// </code>
/// <para>
/// P is the mark price, and 1095 the number of eight-hour funding periods in a year. An account's negative equity is
/// attributed in proportion to what its initial positions have lost in each factor.
/// </para>
/// </remarks>
public sealed class PerpetualMarket : Part
{
    private const double FundingPeriodsPerYear = 1095;

    private readonly ClearingHouseParameters _p;

    /// <summary>Creates the market of a price factor, or the only market of an exchange if the factor is null.
    /// </summary>
    internal PerpetualMarket(ClearingHouseParameters p, string? factor)
    {
        _p = p;
        var oracle = factor is null ? "oracle" : $"{FactorPricing.OraclesKey}.{factor}";
        var router = factor is null ? "router" : $"{FactorPricing.RoutersKey}.{factor}";
        OraclePrice = Lane.Input<UsdPerToken>($"{oracle}.price");
        PriceCheck = new PriceCheck(p.PriceCheck, slot: oracle);
        Valuation = new Valuation($"{router}/market.price", oracleSlot: oracle);
        Sales = new Orders<Token>(router);
        Purchases = new Orders<Usd>(router);
        VenueClaims = new VenueClaims(router);
    }

    /// <summary>Mark price at which the exchange values positions.</summary>
    public Lane<UsdPerToken> OraclePrice { get; }

    public PriceCheck PriceCheck { get; }

    public Valuation Valuation { get; }

    /// <summary>Sell orders that close long positions.</summary>
    [FeedbackLoop(nameof(Liquidations.Liquidated), nameof(Waterfall.BadDebt))]
    public Orders<Token> Sales { get; }

    /// <summary>Buy orders that close short positions.</summary>
    [FeedbackLoop(nameof(Liquidations.Liquidated), nameof(Waterfall.BadDebt))]
    public Orders<Usd> Purchases { get; }

    /// <summary>Claims of these orders on the venue's depth.</summary>
    public VenueClaims VenueClaims { get; }

    /// <summary>Initial mark price.</summary>
    public Lane<UsdPerToken> InitialPrice { get; } = Lane.State<UsdPerToken>(1);

    /// <summary>Cumulative funding paid per long token.</summary>
    public Lane<UsdPerToken> Funding { get; } = Lane.State<UsdPerToken>();

    /// <summary>Mark price in the previous tick.</summary>
    public Lane<UsdPerToken> PreviousPrice { get; } = Lane.State<UsdPerToken>(1);

    /// <summary>Cumulative funding at the end of the previous tick.</summary>
    public Lane<UsdPerToken> PreviousFunding { get; } = Lane.State<UsdPerToken>();

    /// <summary>Net signed size of the takers, which took over liquidated positions on the venue.</summary>
    public Lane<Token> TakerSize { get; } = Lane.State<Token>();

    /// <summary>
    /// Net signed size of the traders who are missing from a book whose sides differ. They are never liquidated, and
    /// they are deleveraged last.
    /// </summary>
    public Lane<Token> UnlistedSize { get; } = Lane.State<Token>();

    /// <summary>Traders' negative equity that was realised and attributed to this market.</summary>
    public Lane<Usd> RealisedLoss { get; } = Lane.State<Usd>();

    /// <summary>Negative equity of open positions that is attributed to this market.</summary>
    public Lane<Usd> OpenLoss { get; } = Lane.State<Usd>();

    /// <summary>Funding rate that longs pay shorts.</summary>
    public Lane<PerYear> FundingRate { get; } = Lane.Output<PerYear>(0, Aggregation.Mean);

    /// <summary>
    /// Losses beyond traders' margin in this market, as a share of its larger side at the start. They are the traders'
    /// negative equity plus the backstop vault's loss on the positions that it took over.
    /// </summary>
    [Peak] [CreditLoss] [LossRate]
    [HasExposure] [Bounds(0)] public Lane<Fraction> LossRate { get; } = Lane.Output<Fraction>(0, Aggregation.Final);

    /// <summary>Accrues the funding of a tick. The price must have been checked.</summary>
    public void AccrueFunding(in Tick tick, int i)
    {
        var price = OraclePrice[i];
        Vec cap = _p.FundingCap;
        var premium = (Sales.Spot[i] / price - 1) * FundingPeriodsPerYear;
        var rate = Vec.Clamp(premium + _p.FundingInterest, -cap, cap);
        FundingRate[i] = Vec.Where(PriceCheck.IsAccepted(i) & Sales.IsUp[i], rate);
        Funding[i] += price * FundingRate[i] * tick.Years;
    }

    /// <summary>Returns the market price of the token.</summary>
    public Vec GetMarketPrice(int i) => Valuation.MarketPrice(OraclePrice[i], i);

    /// <summary>Returns the price per token that a forced seller can expect on the venue.</summary>
    public Vec GetSaleValue(int i) => Valuation.SaleValue(Sales, OraclePrice[i], i);
}
