using ScenarioGrid.Models.Formulas.Fees;

namespace ScenarioGrid.Models.Parts.Blocks;

/// <summary>Parameters of <see cref="GasMarket"/>.</summary>
public sealed record GasMarketParameters : PartParameters, IChecked
{
    /// <summary>Time from slot to slot.</summary>
    [Bounds(0.01, 3600)] public Quantity<Second> Slot { get; init; } = new(12);

    /// <summary>Gas limit over gas target (EIP-1559).</summary>
    [Bounds(1.01, 20)] public Quantity<Number> Elasticity { get; init; } = new(2);

    /// <summary>Divisor of the change of the base fee per block (EIP-1559).</summary>
    [Bounds(8, 100_000)] public Quantity<Number> FeeDenominator { get; init; } = new(8);

    /// <summary>Base fee at which ordinary demand just fills the target; also the base fee at the start.</summary>
    [Bounds(1e-9, 1e6)] public Quantity<Gwei> ReferenceBaseFee { get; init; } = new(20);

    /// <summary>Fall of demand in percent when the base fee rises by one percent.</summary>
    [Bounds(0.1, 2)] public Quantity<Number> DemandElasticity { get; init; } = new(0.5);

    /// <summary>Long-run standard deviation of log-demand. Default: 0.92 in log gas price times the
    /// elasticity.</summary>
    [Bounds(0, 3)] public Quantity<Number> DemandDeviation { get; init; } = new(0.46);

    /// <summary>Time in which log-demand loses half of its distance from the usual. Default: 11.3 days,
    /// fitted.</summary>
    [Bounds(60, 31_536_000)] public Quantity<Second> DemandHalfLife { get; init; } = new(978_000);

    /// <summary>Rise of demand per unit of volatility above calm, in units of the calm volatility.</summary>
    [Bounds(0, 10)] public Quantity<Number> VolatilityCoupling { get; init; } = new(0.3);

    /// <summary>Volatility at and below which demand is ordinary. Default: ETH 2020-2023, hourly.</summary>
    [Bounds(0.01, 10)] public Quantity<Volatility> CalmVolatility { get; init; } = new(0.93);

    /// <summary>Largest multiple of demand by volatility. Default: 15 in gas, the largest daily innovation of
    /// 2015-2021.</summary>
    [Bounds(1, 100)] public Quantity<Number> VolatilityDemandMax { get; init; } = new(3.9);

    /// <summary>Mean time after which a transaction that waits is given up.</summary>
    [Bounds(1, 86_400)] public Quantity<Second> BacklogLife { get; init; } = new(1800);

    /// <summary>Tip of a bid when blocks are not full.</summary>
    [Bounds(0, 1000)] public Quantity<Gwei> TipFloor { get; init; } = new(0.1);

    /// <summary>Median tip in the book of bids when blocks are full, at the reference base fee; in proportion to
    /// it.</summary>
    [Bounds(0, 10_000)] public Quantity<Gwei> TipMedian { get; init; } = new(2);

    /// <summary>Standard deviation of the log of the bids in the book.</summary>
    [Bounds(0.01, 5)] public Quantity<Number> BidDeviation { get; init; } = new(1);

    /// <summary>Share of the backlog that has not given up after a slot.</summary>
    internal double Keep => LaneMath.Exp(-Slot / BacklogLife);

    /// <summary>The rule of the base fee, which falls no lower than a least one.</summary>
    internal FeeMarket MarketAbove(double feeMin) =>
        new(Elasticity, FeeDenominator, DemandElasticity, ReferenceBaseFee, Keep, feeMin);

    /// <inheritdoc/>
    public IEnumerable<(string Parameter, string Message)> Check()
    {
        var least = 8 * (Elasticity - 1);
        if (FeeDenominator < least)
        {
            yield return ("feeDenominator", $"feeDenominator is {FeeDenominator.Value:0.####}; with an elasticity of "
                + $"{Elasticity.Value:0.####} it must be at least {least:0.####}, so that the base fee rises by an "
                + "eighth a block at most");
        }
    }
}

/// <summary>Who bids for the blocks of a chain, and what he pays.</summary>
/// <remarks>
/// <code>
/// rush        = max(min(1 + beta (sigma/sigma0 - 1)+, most), shock regime)     shock regime below 1 multiplies
/// protocols   = gas pushed / (target slots) (b/b0)^e     joins the demand: at the fee b it asks for just that gas
/// tip         = max(floor, median (b/b0) exp(s N^-1(1 - used/want)))      bid that the last one served has made
/// </code>
/// <para>Bids are lognormal with deviation s. Source: own derivation.</para>
/// </remarks>
public sealed class GasMarket(GasMarketParameters p) : Part
{
    /// <summary>Of all bids, at least this share is served in the book, so that a tip is finite.</summary>
    private const double ShareMin = 1e-4;

    /// <summary>Demand in calm times.</summary>
    public DemandSwings DemandSwings { get; } = new(p.DemandHalfLife, p.DemandDeviation, draw: 0);

    /// <summary>Price of the token that pays for gas.</summary>
    public Lane<UsdPerToken> MarketPrice { get; } = Lane.Input<UsdPerToken>("market.price", absent: 2000);

    /// <summary>Realised volatility of that token; without a market demand is not coupled to it.</summary>
    public Lane<Volatility> MarketVolatility { get; } = Lane.Input<Volatility>("market.volatility", absent: 0);

    /// <summary>Multiple of the demand that comes with the regime of the market.</summary>
    public Lane<Number> MarketDemand { get; } = Lane.Input<Number>("market.demandScale", absent: 1);

    /// <summary>Multiple of the demand for gas.</summary>
    public Lane<Number> DemandMultiple { get; } = Lane.Dial<Number>(1);

    /// <summary>Gas of protocols for which no slot has ended yet.</summary>
    public Lane<Gas> ProtocolGasWaiting { get; } = Lane.State<Gas>();

    /// <summary>Base fee after the last block; of a sharded chain on the shard of its home app.</summary>
    [Bounds(0)] public Lane<Gwei> BaseFee { get; } = Lane.Output<Gwei>();

    /// <summary>Tip that is just included, on the same shard.</summary>
    [Bounds(0)] public Lane<Gwei> Tip { get; } = Lane.Output<Gwei>();

    /// <summary>Gas used over the target of the blocks of this tick.</summary>
    [Bounds(0, 20)] public Lane<Fraction> Utilisation { get; } = Lane.Output<Fraction>(1);

    /// <summary>Slots that end in the tick.</summary>
    public int Slots { get; private set; }

    /// <summary>Tells the time.</summary>
    public void Begin(in Tick tick)
    {
        Slots = (int)(SlotsUntil(tick.Start + tick.Seconds) - SlotsUntil(tick.Start));
        DemandSwings.Begin(tick);
    }

    /// <summary>Multiple of the usual demand: volatility, regime and shocks tell of one rush, so that the largest
    /// counts; what they take away multiplies.</summary>
    public Vec Rush(int i)
    {
        var told = DemandMultiple[i] * MarketDemand[i];
        var excess = Vec.Max(MarketVolatility[i] * (1 / p.CalmVolatility) - 1, 0);
        var byVolatility = Vec.Min(1 + p.VolatilityCoupling * excess, p.VolatilityDemandMax);
        return Vec.Max(byVolatility, told) * Vec.Min(told, 1);
    }

    /// <summary>Takes the gas that protocols push, which waits for the end of a slot, at the fee before the tick and
    /// the gas target of a block.</summary>
    /// <returns>What it adds to the demand at the reference fee, in targets a slot.</returns>
    public Vec TakeProtocolGas(int i, Vec pushed, Vec fee, double target)
    {
        var gas = ProtocolGasWaiting[i] + pushed;
        ProtocolGasWaiting[i] = Slots > 0 ? 0 : gas;
        return Slots == 0 || (gas > 0).None
            ? 0
            : gas * (1 / (target * Slots)) * LaneMath.Pow(fee / p.ReferenceBaseFee, p.DemandElasticity);
    }

    /// <summary>How much the gas of protocols moves the price.</summary>
    public Vec FeeResponse(Vec protocols, Vec others) =>
        Vec.Where(protocols > 0, protocols / (protocols + others) * (1 / p.DemandElasticity));

    /// <summary>Sets the tip that is included last, where blocks are made, from the gas used and asked for; the least
    /// one where they are not full.</summary>
    public void SetTip(int i, Mask up, Vec used, Vec want)
    {
        var isFull = up & (want > used);
        Vec tip = p.TipFloor;
        if (isFull.Any)
        {
            var median = BaseFee[i] * (p.TipMedian / p.ReferenceBaseFee);
            var last = median * LaneMath.Exp(p.BidDeviation * Gaussian.Inverse(1 - Vec.Max(used / want, ShareMin)));
            tip = Vec.Select(isFull, Vec.Max(tip, last), tip);
        }

        Tip[i] = Vec.Select(up, tip, Tip[i]);
    }

    /// <summary>Slots that end until a time.</summary>
    private double SlotsUntil(double seconds) => Math.Floor(seconds / p.Slot + 1e-9);
}
