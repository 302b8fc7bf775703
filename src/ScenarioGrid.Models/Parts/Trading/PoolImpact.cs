using System.Runtime.CompilerServices;
using ScenarioGrid.Models.Formulas.OrderBooks;

namespace ScenarioGrid.Models.Parts.Trading;

/// <summary>The transient price impact of orders on a pool, which arbitrageurs remove block by block.</summary>
/// <remarks>
/// <para>
/// Arbitrageurs follow the market price at once, but they absorb the orders only gradually. E is the net input of
/// orders that they have not yet absorbed, and b is the time between blocks.
/// </para>
/// <code>
/// next E           = (1 - min(b / refillTime, 1)) * (E + input in this block)
/// arbitrage target = spot price after a trade of E in a pool that stands at the market price
/// </code>
/// <para>
/// Arbitrage stops at the edge of the fee band, so the later blocks of a tick trade from that edge. On a congested
/// sequencer, the queueing delay takes the place of b if it is longer. While a token trades above its backing after a
/// theft from its bridge, refillTime is at least a day (see <see cref="VenuePorts"/>).
/// </para>
/// <para>Source: Obizhaeva and Wang (2013); see <see cref="Recovery"/>.</para>
/// </remarks>
public sealed class PoolImpact(PoolParameters p, VenuePorts ports) : Part
{
    /// <summary>Dollar value below which the remaining impact is dropped.</summary>
    private const double NegligibleValue = 1e-6;

    private readonly double _blockWithoutChain = p.RefillTime > 0
        ? Math.Min(p.RefillTime, RefillPorts.DefaultBlockInterval)
        : RefillPorts.DefaultBlockInterval;

    // The part of the consumed depth that is due to the later blocks of this tick, just after the last of them.
    private Vec _laterBase;
    private Vec _laterQuote;

    /// <summary>Base sold less base bought by the orders that arbitrageurs have not yet absorbed.</summary>
    public Lane<Token> UnabsorbedBase { get; } = Lane.State<Token>();

    /// <summary>Quote spent less quote received by the orders that arbitrageurs have not yet absorbed.</summary>
    public Lane<Usd> UnabsorbedQuote { get; } = Lane.State<Usd>();

    /// <summary>Publishes the time between blocks and the refill time, given the chain's queueing delay.</summary>
    public void PublishRefillTime(int i, Vec queueTime)
    {
        var interval = Vec.Max(ports.GetBlockInterval(i, _blockWithoutChain), queueTime);
        ports.RefillPorts.BlockInterval[i] = interval;
        var refillTime = Vec.Max(ports.GetRecoveryTime(i, p.RefillTime.Value), interval);
        ports.RefillPorts.RefillTime[i] = p.Arbitrage ? refillTime : RefillPorts.Never;
    }

    /// <summary>Returns the recovery in this tick. Without arbitrage, all orders trade as if in one block.</summary>
    public Recovery GetRecovery(in Tick tick, int i) =>
        p.Arbitrage ? ports.RefillPorts.GetRecovery(tick, i) : new Recovery(0, 1);

    /// <summary>Adds the impact of a fill in the first block.</summary>
    public void Add(int i, bool isSell, Fill fill)
    {
        UnabsorbedBase[i] += isSell ? fill.In : -fill.Out;
        UnabsorbedQuote[i] += isSell ? -fill.Out : fill.In;
    }

    /// <summary>Prices one side's orders in the blocks after the first, and adds their impact.</summary>
    /// <returns>The fill, and the part of its input that is still in the pool after the last block.</returns>
    public (Fill Fill, Vec Kept) PriceLaterBlocks<TCurve>(
        int i, TCurve curve, in Recovery recovery, bool isSell, in OrderSchedule schedule)
        where TCurve : struct, IPoolCurve
    {
        var edge = curve;
        var market = ports.MarketPrice[i];
        var band = curve.Gamma * curve.Gamma;
        MoveTo(ref edge, market);
        MoveTo(ref edge, isSell ? market * band : market / band);

        var consumed = GetConsumed(i, isSell);
        var capacity = GetLimit(edge, isSell, 1);
        var maxSlice = GetLimit(edge, isSell, p.OutflowLimitPerBlock);
        var (paced, rest) = schedule.Divide(recovery, consumed, capacity, maxSlice);
        var input = Vec.Min(paced.Input + rest.Input, schedule.Later);
        var output = GetOutput(edge, isSell, paced) + GetOutput(edge, isSell, rest);
        var averageRate = Vec.Where(input > 0, output / input);

        // Input that only moves the price to the edge of the fee band is not arbitraged, and trades at a better price.
        var toEdge = isSell ? edge.Base - curve.Base : edge.Quote - curve.Quote;
        var maxKept = Vec.Min(input, GetLimit(curve, isSell, 1));
        var withinBand = Vec.Clamp(toEdge + consumed * (1 - recovery.Share), 0, maxKept);
        var kept = Vec.Clamp(toEdge + rest.ConsumedAfter * (1 - recovery.Share), withinBand, maxKept);
        var withinBandOutput = Trade(ref curve, isSell, withinBand);
        var keptOutput = withinBandOutput + Trade(ref curve, isSell, kept - withinBand);
        output = Vec.Select(input > kept, withinBandOutput + (input - withinBand) * averageRate, keptOutput);

        var remaining = consumed * (1 - recovery.RestoredAfter(recovery.LaterBlocks));
        var added = Vec.Where(input > 0, rest.ConsumedAfter - remaining);
        _laterBase += isSell ? added : -added * averageRate;
        _laterQuote += isSell ? -added * averageRate : added;
        return (new Fill(input, output), kept);
    }

    /// <summary>Removes the impact that arbitrageurs absorb by the end of the tick.</summary>
    [MethodImpl(MethodImplOptions.NoInlining)]
    public void Recover(in Tick tick, int i, Mask canTrade)
    {
        var hasImpact = Vec.Abs(UnabsorbedQuote[i]) + Vec.Abs(UnabsorbedBase[i]) + Vec.Abs(_laterBase) > 0;
        if (hasImpact.None)
        {
            _laterQuote = 0;
            return;
        }

        var recovery = GetRecovery(tick, i);
        var endsBlock = Recovery.EndsBlock(tick, ports.RefillPorts.BlockInterval[i]);
        var earlier = Vec.Select(canTrade, 1 - recovery.RestoredAfter(recovery.LaterBlocks), 1);
        var last = Vec.Select((canTrade & endsBlock) | !p.Arbitrage, 1 - recovery.Share, 1);
        var netBase = (UnabsorbedBase[i] * earlier + _laterBase) * last;
        var netQuote = (UnabsorbedQuote[i] * earlier + _laterQuote) * last;
        var remains = Vec.Abs(netBase) * ports.MarketPrice[i] + Vec.Abs(netQuote) > NegligibleValue;
        UnabsorbedBase[i] = Vec.Where(remains, netBase);
        UnabsorbedQuote[i] = Vec.Where(remains, netQuote);
        ports.RefillPorts.SellConsumed[i] = GetConsumed(i, isSell: true);
        ports.RefillPorts.BuyConsumed[i] = GetConsumed(i, isSell: false);
        _laterBase = 0;
        _laterQuote = 0;
    }

    /// <summary>Returns the price towards which arbitrageurs move the pool.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public Vec GetArbitrageTarget<TCurve>(int i, in TCurve curve)
        where TCurve : struct, IPoolCurve
    {
        var isConsumed = ports.RefillPorts.SellConsumed[i] + ports.RefillPorts.BuyConsumed[i] > 0;
        return isConsumed.Any ? GetPriceWithImpact(i, curve) : ports.MarketPrice[i];
    }

    /// <summary>Returns the market price, moved by the depth that orders have consumed.</summary>
    [MethodImpl(MethodImplOptions.NoInlining)]
    private Vec GetPriceWithImpact<TCurve>(int i, in TCurve curve)
        where TCurve : struct, IPoolCurve
    {
        var market = ports.MarketPrice[i];
        var sold = ports.RefillPorts.SellConsumed[i];
        var spent = ports.RefillPorts.BuyConsumed[i];
        var probe = curve;
        MoveTo(ref probe, market);
        var before = probe.Spot;
        probe.Sell(Vec.Min(sold, probe.SellLimit(1)));
        probe.Buy(Vec.Min(spent, probe.BuyLimit(1)));
        return Vec.Select(sold + spent > 0, market * (probe.Spot / before), market);
    }

    /// <summary>Moves a curve into the fee band around a price.</summary>
    private static void MoveTo<TCurve>(ref TCurve curve, Vec price)
        where TCurve : struct, IPoolCurve
    {
        var isOutside = curve.IsOutsideFeeBand(price);
        if (isOutside.Any)
        {
            var trade = curve.ArbitrageTo(price).Where(isOutside);
            curve.Apply(trade, isOutside, price);
        }
    }

    private static Vec GetLimit<TCurve>(TCurve curve, bool isSell, double share)
        where TCurve : struct, IPoolCurve => isSell ? curve.SellLimit(share) : curve.BuyLimit(share);

    private static Vec Trade<TCurve>(ref TCurve curve, bool isSell, Vec input)
        where TCurve : struct, IPoolCurve
    {
        if ((input > 0).None)
        {
            return 0;
        }

        return isSell ? curve.Sell(input).Out : curve.Buy(input).Out;
    }

    private static Vec GetOutput<TCurve>(TCurve edge, bool isSell, in BlockRun run)
        where TCurve : struct, IPoolCurve
    {
        Trade(ref edge, isSell, Vec.Where(run.Slice > 0, run.ConsumedBefore));
        return run.Blocks * Trade(ref edge, isSell, run.Slice);
    }

    private Vec GetConsumed(int i, bool isSell) =>
        isSell ? Vec.Max(UnabsorbedBase[i], 0) : Vec.Where(UnabsorbedBase[i] < 0, Vec.Max(UnabsorbedQuote[i], 0));
}
