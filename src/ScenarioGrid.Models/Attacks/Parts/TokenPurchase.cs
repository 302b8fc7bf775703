using ScenarioGrid.Models.Formulas.Amm;
using ScenarioGrid.Models.Formulas.Routing;

namespace ScenarioGrid.Models.Attacks.Parts;

/// <summary>Parameters of <see cref="TokenPurchase"/>.</summary>
public sealed record TokenPurchaseParameters : PartParameters
{
    /// <summary>Maximum price impact accepted per block of buying or selling (assumed, not calibrated).</summary>
    [Bounds(0.0001, 0.5), Tactic] public Quantity<Fraction> BuyImpact { get; init; } = new(0.005);

    /// <summary>
    /// Daily trading volume of the whole market, in tokens. With none, it is the market's dailyVolume, or a million
    /// tokens if the market states none (assumed, not calibrated).
    /// </summary>
    [Bounds(1, 1e15, AllowsNone = true), AttackFact] [RiskTerm(Looser.Neither)]
    public Quantity<Token> DailyVolume { get; init; } = new(Quantity.None);

    /// <summary>
    /// Share of the daily volume that the attacker can buy without being noticed (assumed, not calibrated).
    /// </summary>
    [Bounds(0.001, 1), AttackFact] public Quantity<Fraction> VolumeShare { get; init; } = new(0.2);

    /// <summary>Maximum time that the attacker allows for buying the tokens (assumed, not calibrated).</summary>
    [DelaysNoLosses]
    [Bounds(0, 315_360_000), Tactic] public Quantity<Second> MaxWait { get; init; } = new(2_592_000);
}

/// <summary>An attacker's purchase of a large holding of tokens, in one order or gradually.</summary>
/// <remarks>
/// <para>
/// The attacker buys n tokens by the cheaper of two methods. P is the token price, phi the venue's fee, and sigma the
/// daily volatility. The venue's pool holds X tokens and Y dollars.
/// </para>
/// <code>
/// single order = Y * n / ((X - n) * (1 - phi))
/// gradual      = P * n * (1 + sigma * sqrt(n / dailyVolume)) * (1 + buyImpact) / (1 - phi)
/// </code>
/// <para>
/// A gradual purchase must finish within maxWait. It is a steady flow that is limited by volumeShare, and by buyImpact
/// in each block. The market price rises with the square root of the attacker's holding. Without a venue, the purchase
/// is gradual and is filled at the market price, with phi and buyImpact equal to 0.
/// </para>
/// <para>
/// Source: Tóth and others, "Anomalous price impact and the critical nature of liquidity in financial markets" (2011),
/// for the square root.
/// </para>
/// </remarks>
/// <param name="p">The parameters.</param>
/// <param name="market">Route of the token's market.</param>
/// <param name="isVenueOptional">True if the slot <c>venue</c> may be left out.</param>
public sealed class TokenPurchase(TokenPurchaseParameters p, string market, bool isVenueOptional) : Part
{
    /// <summary>Cost assigned to a purchase that is not possible.</summary>
    public const double Unaffordable = 1e15;

    private const double SecondsPerDay = 86_400;
    private const double MinPrice = 1e-30;

    /// <summary>Longest purchase beyond the horizon that a pass must survive, in seconds (assumed).</summary>
    private const double LongestSlowPurchase = 365 * SecondsPerDay;

    /// <summary>Factor by which the wait exceeds the purchase, so that rounding does not rule it out.</summary>
    private const double SlowPurchaseMargin = 1.01;

    /// <summary>Tokens traded per day if neither the attack nor the market states a volume (assumed).</summary>
    private const double DefaultDailyVolume = 1e6;

    /// <summary>Funds in USD below which the budget counts as spent.</summary>
    private const double MinFunds = 1;

    /// <summary>
    /// Index of the price range farthest from the spot price. The venue's liquidity up to this range is approximated by
    /// a constant product pool.
    /// </summary>
    private const int LastBin = LiquidityLadder.ExtendedBins - 1;

    /// <summary>Market price of the token.</summary>
    public Lane<UsdPerToken> MarketPrice { get; } = Lane.Input<UsdPerToken>(market + ".price");

    /// <summary>Volatility of the token.</summary>
    public Lane<Volatility> MarketVolatility { get; } = Lane.Input<Volatility>(market + ".volatility");

    /// <summary>Daily volume that the market states, or 0.</summary>
    public Lane<Token> MarketVolume { get; } = Lane.Input<Token>(market + ".dailyTokens?", fallback: 0);

    /// <summary>Attacker's balances and orders at the venue.</summary>
    public Trader Trader { get; } = new("venue", isVenueOptional);

    /// <summary>Log ratio of the token price to its price without the attack.</summary>
    public Lane<Number> Shift { get; } = Lane.Push<Number>(market + ".logShift");

    /// <summary>True if the attacker buys all tokens in one order.</summary>
    public FlagLane IsSingleOrder { get; } = FlagLane.State();

    /// <summary>Standard deviation of daily returns when the purchase started.</summary>
    public Lane<Number> Deviation { get; } = Lane.State<Number>();

    private bool HasVenue => !isVenueOptional || Trader.Sales.Latency[0][0] > 0;

    /// <summary>Returns the ranges of the tactics of the purchase, for a scenario of the given length.</summary>
    public IEnumerable<TacticRange> GetTacticRanges(double horizon)
    {
        yield return new("maxWait", 0, Math.Min(horizon, 315_360_000));
        if (HasVenue)
        {
            yield return new("buyImpact", 0.0001, 0.5, TacticScale.Logarithmic);
        }
    }

    /// <summary>Returns the gradual purchase as a tactic, if it is cheaper but outlasts the horizon.</summary>
    /// <param name="tokens">The tokens to buy.</param>
    /// <param name="horizon">The length of the scenario, in seconds.</param>
    /// <param name="source">The value of the attack's parameter <c>source</c> that selects a purchase.</param>
    public IEnumerable<IReadOnlyDictionary<string, double>> GetSlowTactics(double tokens, double horizon, int source)
    {
        var seconds = SlowPurchaseMargin * tokens / (p.VolumeShare * DailyVolume(0)[0]) * SecondsPerDay;
        var isCheaper = UnhurriedCost(0, tokens)[0] <= SingleOrderCost(0, tokens)[0];
        if (isCheaper && seconds > horizon && seconds <= LongestSlowPurchase)
        {
            yield return new Dictionary<string, double> { ["source"] = source, ["maxWait"] = seconds };
        }
    }

    /// <summary>Returns the time that a gradual purchase takes, or 0 if it would exceed maxWait.</summary>
    public double GetBuyingTime(double tokens)
    {
        var seconds = tokens / (p.VolumeShare * DailyVolume(0)[0]) * SecondsPerDay;
        return seconds <= p.MaxWait ? seconds : 0;
    }

    /// <summary>Returns the cost of the cheaper method, or <see cref="Unaffordable"/> if neither is possible.</summary>
    public Vec EstimateCost(int i, Vec tokens) => Vec.Min(SingleOrderCost(i, tokens), GradualCost(i, tokens));

    /// <summary>Returns the time that the cheaper method takes on the first path. A single order takes none.</summary>
    internal double EstimateTime(double tokens) =>
        SingleOrderCost(0, tokens)[0] < GradualCost(0, tokens)[0] ? 0 : GetBuyingTime(tokens);

    /// <summary>Chooses the method on the paths where the purchase starts.</summary>
    public void Begin(int i, Mask starts, Vec tokens)
    {
        IsSingleOrder[i] = Mask.Select(starts, SingleOrderCost(i, tokens) < GradualCost(i, tokens), IsSingleOrder[i]);
        Deviation[i] = Vec.Select(starts, DailyDeviation(i), Deviation[i]);
    }

    /// <summary>Updates the balances with the results of earlier orders.</summary>
    public void Settle(int i)
    {
        if (HasVenue)
        {
            Trader.Settle(i);
            return;
        }

        Trader.Paid[i] = 0;
        Trader.Received[i] = 0;
        Trader.Bought[i] = 0;
    }

    /// <summary>Returns the paths on which the attacker has money left to buy with.</summary>
    public Mask HasFunds(int i) => Trader.TotalCash[i] >= MinFunds;

    /// <summary>
    /// Returns the price at which to value the holding. It excludes the rise that the purchase itself has caused, which
    /// a sale would reverse. Call it before <see cref="Shift"/> is updated for the tick.
    /// </summary>
    public Vec ValuationPrice(int i)
    {
        var price = HasVenue ? Trader.Sales.ValuationPrice(i, MarketPrice[i]) : MarketPrice[i];
        var isRaised = (Shift[i] > 0) & (MarketPrice[i] > 0);
        return isRaised.None ? price : Vec.Select(isRaised, price * LaneMath.Exp(-Shift[i]), price);
    }

    /// <summary>Returns the log price impact of the tokens bought gradually so far.</summary>
    public Vec LogPriceImpact(int i, Mask isBuying)
    {
        var isBuyingGradually = isBuying & !IsSingleOrder[i] & (Trader.Inventory[i] > 0);
        var days = Vec.Where(isBuyingGradually, Trader.Inventory[i] / DailyVolume(i));
        return isBuyingGradually.None ? 0 : LogPriceImpact(days, Deviation[i]);
    }

    /// <summary>
    /// Buys the tokens still needed, or sells the holding at the venue, within the price impact limit. Then updates the
    /// total balances.
    /// </summary>
    public void Trade(in Tick tick, int i, Vec needed, Mask isBuying, Mask isSelling)
    {
        var missing = Vec.Where(isBuying, Vec.Max(needed - Trader.Inventory[i], 0));
        var gradualTokens = Vec.Min(missing, p.VolumeShare * DailyVolume(i) * tick.Seconds / SecondsPerDay);
        if (HasVenue)
        {
            var isUp = Trader.Sales.IsUp[i];
            var buyOrder = Vec.Where(isUp & isBuying, GetBuyOrder(tick, i, missing, gradualTokens));
            SendOrders(tick, i, buyOrder, isUp & isSelling);
        }
        else
        {
            var paid = Vec.Min(gradualTokens * MarketPrice[i], Vec.Max(Trader.Cash[i], 0));
            Trader.Pay(i, paid);
            Trader.Bought[i] = paid / Vec.Max(MarketPrice[i], MinPrice);
            Trader.Inventory[i] += Trader.Bought[i];
        }

        Trader.Close(i);
    }

    /// <summary>Returns the cost of buying the tokens from a constant product pool with a fee of 1 - gamma.</summary>
    public static Vec SingleOrderCost(Vec tokens, Vec reserveBase, Vec reserveQuote, Vec gamma)
    {
        var cost = Vec.Min(ConstantProduct.AmountIn(tokens, reserveQuote, reserveBase, gamma), Unaffordable);
        return Vec.Select(tokens < reserveBase, cost, Unaffordable);
    }

    /// <summary>
    /// Returns the cost of buying the tokens gradually under the square-root impact law. <paramref name="days"/> is the
    /// order size in days of volume, <paramref name="deviation"/> the daily volatility, and <paramref name="gamma"/> is
    /// 1 minus the fee.
    /// </summary>
    public static Vec GradualCost(Vec tokens, Vec price, Vec days, Vec deviation, Vec gamma) =>
        tokens * price * (1 + deviation * Vec.Sqrt(days)) / gamma;

    /// <summary>
    /// Returns the log price impact at the end of a gradual purchase. The final impact is 3/2 of the average impact
    /// paid.
    /// </summary>
    public static Vec LogPriceImpact(Vec days, Vec deviation) => LaneMath.Log1p(1.5 * deviation * Vec.Sqrt(days));

    private Vec DailyVolume(int i) => p.DailyVolume.IsNone
        ? Vec.Select(MarketVolume[i] > 0, MarketVolume[i], DefaultDailyVolume)
        : p.DailyVolume.Value;

    private Vec DailyDeviation(int i) => MarketVolatility[i] / Math.Sqrt(365);

    private Vec SingleOrderCost(int i, Vec tokens) => !HasVenue ? Unaffordable : SingleOrderCost(
        tokens,
        reserveBase: Trader.Sales.EquivalentReserve(i, LastBin),
        reserveQuote: Trader.Purchases.EquivalentReserve(i, LastBin),
        gamma: 1 - Trader.Sales.Fee[i]);

    private Vec GradualCost(int i, Vec tokens)
    {
        var isTooSlow = tokens / DailyVolume(i) * SecondsPerDay > p.MaxWait * p.VolumeShare;
        return Vec.Select(isTooSlow, Unaffordable, UnhurriedCost(i, tokens));
    }

    /// <summary>Returns the cost of a gradual purchase that may take any time.</summary>
    private Vec UnhurriedCost(int i, Vec tokens)
    {
        var price = HasVenue ? Trader.Sales.Spot[i] : MarketPrice[i];
        var cost = GradualCost(tokens, price, tokens / DailyVolume(i), DailyDeviation(i), 1 - Trader.Sales.Fee[i]);
        return HasVenue ? cost * (1 + p.BuyImpact) : cost;
    }

    private Vec GetBuyOrder(in Tick tick, int i, Vec missing, Vec gradualTokens)
    {
        var maxPrice = Trader.Sales.Spot[i] * (1 + p.BuyImpact);
        var gradualCost = Vec.Min(
            gradualTokens * maxPrice / (1 - Trader.Sales.Fee[i]),
            Trader.Purchases.DepthWithinTick(tick, i, maxPrice).Total);
        var singleOrderCost = SingleOrderCost(i, missing);
        var singleOrder = Vec.Where(singleOrderCost < Unaffordable, singleOrderCost);
        var wanted = Vec.Select(IsSingleOrder[i], singleOrder, gradualCost) - Trader.Purchases.Open[i];
        return Vec.Max(Vec.Min(wanted, Trader.Cash[i]), 0);
    }

    private void SendOrders(in Tick tick, int i, Vec buyOrder, Mask isSelling)
    {
        var sellDepth = Trader.Sales.DepthWithinTick(tick, i, Trader.Sales.Spot[i] / (1 + p.BuyImpact));
        var shareOfBlock = tick.Seconds / Vec.Max(Trader.Sales.BlockInterval[i], tick.Seconds);
        var sellOrder = Vec.Where(isSelling, Vec.Min(Trader.Inventory[i], sellDepth.Total * shareOfBlock));
        Trader.Send(i, buyOrder, sellOrder, 0);
        Trader.Purchases.SetSteady(tick, i, Vec.Where(!IsSingleOrder[i], buyOrder));
        Trader.Sales.SetLimit(tick, i, sellOrder, sellDepth);
    }
}
