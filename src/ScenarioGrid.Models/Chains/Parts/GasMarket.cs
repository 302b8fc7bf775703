using ScenarioGrid.Models.Formulas.Fees;
using ScenarioGrid.Models.Parts.Prices;

namespace ScenarioGrid.Models.Chains.Parts;

/// <summary>Parameters of <see cref="GasMarket"/>.</summary>
public sealed record GasMarketParameters : PartParameters, IConstrainedParameters
{
    /// <summary>Length of a slot, which is the time allotted to one block (Ethereum: 12 s).</summary>
    [Sourced("Ethereum")] [DelaysNoLosses]
    [Bounds(0.01, 3600)] public Quantity<Second> Slot { get; init; } = new(12);

    /// <summary>Gas limit divided by the gas target (EIP-1559).</summary>
    [Sourced("EIP-1559")]
    [Bounds(1.01, 20)] public Quantity<Number> Elasticity { get; init; } = new(2);

    /// <summary>Divisor of the change of the base fee per block (EIP-1559).</summary>
    [Sourced("EIP-1559")]
    [Bounds(8, 100_000)] public Quantity<Number> FeeDenominator { get; init; } = new(8);

    /// <summary>
    /// Base fee at which normal demand exactly fills the gas target. It is also the initial base fee.
    /// </summary>
    [Bounds(1e-9, 1e6)] public Quantity<Gwei> ReferenceBaseFee { get; init; } = new(20);

    /// <summary>
    /// Constant price of the native token, for a chain without <c>market</c>. It sets the dollar value of all gas costs
    /// (assumed).
    /// </summary>
    [DisplayName("price of the native token")]
    [Bounds(1e-9, 1e9)] public Quantity<UsdPerToken> NativePrice { get; init; } = new(2000);

    /// <summary>Fall of demand in percent when the base fee rises by one percent.</summary>
    [Bounds(0.1, 2)] public Quantity<Number> DemandElasticity { get; init; } = new(0.5);

    /// <summary>
    /// Long-run standard deviation of log demand. The default is that of the log gas price, 0.92, times the demand
    /// elasticity.
    /// </summary>
    [Sourced("Ethereum gas prices", IsEstimate = true)]
    [Bounds(0, 3)] public Quantity<Number> DemandDeviation { get; init; } = new(0.46);

    /// <summary>Half-life of a deviation of log demand from its normal level. Default: 11.3 days, fitted.</summary>
    [Sourced("Ethereum gas prices", IsEstimate = true)] [DelaysNoLosses]
    [Bounds(60, 31_536_000)] public Quantity<Second> DemandHalfLife { get; init; } = new(978_000);

    /// <summary>
    /// Relative rise in demand per unit of excess volatility, measured in multiples of the calm volatility.
    /// </summary>
    [Bounds(0, 10)] public Quantity<Number> VolatilityCoupling { get; init; } = new(0.3);

    /// <summary>
    /// Volatility at or below which demand is normal. The default describes Ethereum in 2020-2023, as do the other
    /// defaults of the demand. With none, it is the long-run volatility of the chain's market.
    /// </summary>
    [Sourced("ETH/USD, hourly, 2020 to 2023", IsEstimate = true)] [RiskTerm(Looser.Neither)]
    [Bounds(0.01, 10, AllowsNone = true)]
    public Quantity<Volatility> CalmVolatility { get; init; } = new(Models.Parts.Prices.CalmVolatility.Ether);

    /// <summary>
    /// Maximum demand multiplier due to volatility. The default corresponds to a 15-fold gas price, the largest
    /// unexpected daily rise of 2015-2021.
    /// </summary>
    [Sourced("Ethereum gas prices", IsEstimate = true)] [RiskTerm(Looser.Neither)]
    [Bounds(1, 100)] public Quantity<Number> MaxVolatilityDemand { get; init; } = new(3.9);

    /// <summary>Mean time after which a pending transaction is abandoned.</summary>
    [DelaysNoLosses]
    [Bounds(1, 86_400)] public Quantity<Second> BacklogLife { get; init; } = new(1800);

    /// <summary>Tip of a bid when blocks are not full.</summary>
    [Bounds(0, 1000)] public Quantity<Gwei> TipFloor { get; init; } = new(0.1);

    /// <summary>
    /// Median tip of pending bids when blocks are full, at the reference base fee. It scales in proportion to the base
    /// fee.
    /// </summary>
    [Bounds(0, 10_000)] public Quantity<Gwei> TipMedian { get; init; } = new(2);

    /// <summary>Standard deviation of the log of pending bids.</summary>
    [Bounds(0.01, 5)] public Quantity<Number> BidDeviation { get; init; } = new(1);

    /// <summary>Share of the backlog that is still pending after one slot.</summary>
    internal double BacklogRetention => LaneMath.Exp(-Slot / BacklogLife);

    /// <summary>Creates the base fee rule with the given minimum fee.</summary>
    internal FeeMarket CreateFeeMarket(double feeMin) =>
        new(Elasticity, FeeDenominator, DemandElasticity, ReferenceBaseFee, BacklogRetention, feeMin);

    /// <inheritdoc/>
    public IEnumerable<(string Parameter, string Message)> Check()
    {
        var minimum = 8 * (Elasticity - 1);
        if (FeeDenominator < minimum)
        {
            yield return ("feeDenominator", $"feeDenominator is {FeeDenominator.Value:0.####}; with an elasticity of "
                + $"{Elasticity.Value:0.####} it must be at least {minimum:0.####}, so that the base fee rises by at "
                + "most one eighth per block");
        }
    }
}

/// <summary>Demand for block space on a chain, and the tip that users pay.</summary>
/// <remarks>
/// <para>
/// Here m is the demand multiplier of shocks times that of the market regime. The base fee is b, and b0 is
/// referenceBaseFee. Bids are lognormal, and N^-1 is the standard normal quantile function.
/// </para>
/// <code>
/// v               = min(1 + volatilityCoupling * max(volatility / calmVolatility - 1, 0), maxVolatilityDemand)
/// surge           = max(v, m) * min(m, 1)
/// protocol demand = protocol gas per slot / gas target * (b / b0)^demandElasticity
/// lowest tip      = max(tipFloor, tipMedian * (b / b0) * exp(bidDeviation * N^-1(1 - gas used / gas demanded)))
/// </code>
/// <para>Protocol demand is scaled so that exactly the protocols' gas is demanded at the fee b.</para>
/// <para>On a sharded chain, the home app is the application whose fees and delays the chain reports.</para>
/// <para>Source: derived for this model.</para>
/// </remarks>
public sealed class GasMarket(GasMarketParameters p) : Part
{
    /// <summary>Minimum share of bids that is treated as included, which keeps the tip finite.</summary>
    private const double MinIncludedShare = 1e-4;

    /// <summary>Random fluctuations of demand in calm markets.</summary>
    public DemandFluctuations DemandFluctuations { get; } = new(p.DemandHalfLife, p.DemandDeviation, draw: 0);

    /// <summary>Price of the token that pays for gas. Without a market, it is nativePrice.</summary>
    public Lane<UsdPerToken> MarketPrice { get; } = Lane.Input<UsdPerToken>("market.price", fallback: p.NativePrice);

    /// <summary>Realised volatility of the gas token. Without a market, volatility does not affect demand.</summary>
    public Lane<Volatility> MarketVolatility { get; } = Lane.Input<Volatility>("market.volatility", fallback: 0);

    /// <summary>Volatility at or below which demand is normal.</summary>
    public CalmVolatility CalmVolatility { get; } = new(p.CalmVolatility);

    /// <summary>Demand multiplier of the current market regime.</summary>
    public Lane<Number> MarketDemand { get; } = Lane.Input<Number>("market.demandScale", fallback: 1);

    /// <summary>Multiplier on the demand for gas.</summary>
    [MarketCondition]
    public Lane<Number> DemandMultiple { get; } = Lane.StressInput<Number>(1);

    /// <summary>Protocol gas that is waiting for the current slot to end.</summary>
    public Lane<Gas> ProtocolGasWaiting { get; } = Lane.State<Gas>();

    /// <summary>Time over which the waiting protocol gas was used.</summary>
    public Lane<Second> ProtocolGasTime { get; } = Lane.State<Second>();

    /// <summary>Base fee after the last block. On a sharded chain, it refers to the home app's shard.</summary>
    [Bounds(0)] public Lane<Gwei> BaseFee { get; } = Lane.Output<Gwei>();

    /// <summary>Lowest tip that is included. On a sharded chain, it refers to the home app's shard.</summary>
    [Bounds(0)] public Lane<Gwei> Tip { get; } = Lane.Output<Gwei>();

    /// <summary>Gas used in this tick's blocks, divided by their gas target.</summary>
    [Bounds(0, 20)] public Lane<Fraction> Utilisation { get; } = Lane.Output<Fraction>(1);

    /// <summary>Slots that end in the tick.</summary>
    public int Slots { get; private set; }

    /// <summary>Counts the slots in the tick and prepares the demand process.</summary>
    public void Begin(in Tick tick)
    {
        Slots = (int)(SlotsUntil(tick.End) - SlotsUntil(tick.Start));
        DemandFluctuations.Begin(tick);
    }

    /// <summary>
    /// Returns demand as a multiple of its normal level. Volatility, the market regime and shocks describe the same
    /// surge, so only the largest increase applies. Decreases are multiplied in.
    /// </summary>
    public Vec SurgeMultiplier(int i)
    {
        var external = DemandMultiple[i] * MarketDemand[i];
        var excess = Vec.Max(CalmVolatility.GetRelative(i, MarketVolatility[i]) - 1, 0);
        var byVolatility = Vec.Min(1 + p.VolatilityCoupling * excess, p.MaxVolatilityDemand);
        return Vec.Max(byVolatility, external) * Vec.Min(external, 1);
    }

    /// <summary>
    /// Converts the protocol gas of the previous tick into demand, given the base fee before the tick and the gas
    /// target per block. The gas is carried over if no slot ends in the tick.
    /// </summary>
    /// <returns>The additional demand at the reference fee, in gas targets per slot.</returns>
    public Vec TakeProtocolGas(in Tick tick, int i, Vec pushed, Vec fee, double target)
    {
        var gas = ProtocolGasWaiting[i] + pushed;
        var seconds = ProtocolGasTime[i] + tick.PreviousSeconds;
        ProtocolGasWaiting[i] = Slots > 0 ? 0 : gas;
        ProtocolGasTime[i] = Slots > 0 ? 0 : seconds;
        return Slots == 0 || (gas > 0).None
            ? 0
            : gas * p.Slot / (target * seconds) * LaneMath.Pow(fee / p.ReferenceBaseFee, p.DemandElasticity);
    }

    /// <summary>
    /// Sets the lowest included tip from the gas used and demanded, on paths where blocks are produced. The tip is at
    /// its floor if blocks are not full.
    /// </summary>
    public void SetTip(int i, Mask up, Vec used, Vec demanded)
    {
        var isFull = up & (demanded > used);
        Vec tip = p.TipFloor;
        if (isFull.Any)
        {
            var median = BaseFee[i] * (p.TipMedian / p.ReferenceBaseFee);
            var includedShare = Vec.Max(used / demanded, MinIncludedShare);
            var lowest = median * LaneMath.Exp(p.BidDeviation * Gaussian.Inverse(1 - includedShare));
            tip = Vec.Select(isFull, Vec.Max(tip, lowest), tip);
        }

        Tip[i] = Vec.Select(up, tip, Tip[i]);
    }

    /// <summary>Returns the number of slots that have ended by the given time.</summary>
    private double SlotsUntil(double seconds) => Math.Floor(seconds / p.Slot + 1e-9);
}
