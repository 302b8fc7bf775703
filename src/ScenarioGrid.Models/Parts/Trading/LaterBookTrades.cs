using ScenarioGrid.Models.Formulas.OrderBooks;
using ScenarioGrid.Models.Formulas.Routing;

namespace ScenarioGrid.Models.Parts.Trading;

/// <summary>The execution of orders at an order book in the blocks of a tick after the first.</summary>
/// <remarks>
/// <para>
/// Steady sales and purchases offset each other at the spot price. The other orders trade against the depth ladder that
/// the book quoted in this tick, which recovers between blocks (see <see cref="Recovery"/>). The book is then left as
/// it stands after the last block. A match that fails to settle is repeated in the next block.
/// </para>
/// <para>An accompanying pool is assumed to recover as fast as the book. Its fills count as the book's.</para>
/// </remarks>
internal readonly struct LaterBookTrades(
    OrderBook book, VenuePorts ports, int i, Recovery recovery, double shareAfterFee, SettlementOutcome settlement)
{
    /// <summary>Executes both sides and returns their fills, including the fee.</summary>
    public (Fill Sold, Fill Bought) Execute(OrderSchedule sales, OrderSchedule purchases)
    {
        var spot = ports.Spot[i];
        var trades = (sales.Later + purchases.Later > 0) & !settlement.FailsIn(1 + recovery.LaterBlocks);
        var crossed = Vec.Where(trades, Vec.Min(sales.Steady * spot, purchases.Steady));
        var crossedBase = crossed / spot;
        sales = sales with { Steady = Vec.Max(sales.Steady - crossedBase, 0) };
        purchases = purchases with { Steady = purchases.Steady - crossed };

        var indicator = trades.ToIndicator();
        var sold = Execute(book.Bids, trades, sales.Scale(indicator * shareAfterFee));
        var bought = Execute(book.Asks, trades, purchases.Scale(indicator * shareAfterFee));
        book.TimeSinceRefill[i] = Vec.Select(trades, ports.RefillPorts.BlockInterval[i], book.TimeSinceRefill[i]);

        sold += new Fill(crossedBase, crossed * shareAfterFee);
        bought += new Fill(crossed, crossedBase * shareAfterFee);
        var volume = sold.In * spot + bought.In;
        book.Flows.Volume += volume;
        book.Flows.Fees += (1 - shareAfterFee) * volume;
        ports.NetFlow[i] += bought.In - sold.In * spot;
        return (sold, bought);
    }

    /// <summary>Executes a schedule that is net of the fee against one side.</summary>
    private Fill Execute<TSide>(BookSide<TSide> side, Mask trades, in OrderSchedule schedule)
        where TSide : struct, IBookSide
    {
        var isSell = !TSide.IsAsk;
        Lane depths = isSell ? ports.SellDepths : ports.BuyDepths;
        Span<Vec> memory = stackalloc Vec[LiquidityLadder.ExtendedMemorySize];
        var ladder = new LiquidityLadder(memory, isSell, ports.Spot[i], depths, i);
        var opening = isSell ? ports.RefillPorts.SellConsumed[i] : ports.RefillPorts.BuyConsumed[i];
        var consumed = opening + schedule.First;
        var capacity = Vec.Where(ladder.Filled[^1] > 0, opening + ladder.Filled[^1]);
        var (paced, rest) = schedule.Divide(recovery, consumed, capacity, double.PositiveInfinity);
        var input = Vec.Min(paced.Input + rest.Input, schedule.Later);
        var output = Record(ladder, isSell, opening, paced) + Record(ladder, isSell, opening, rest);

        var restored = recovery.RestoredAfter(recovery.LaterBlocks);
        var quotes = trades & book.SequencerIsUp[i];
        var added = side.Replenish(i, Vec.Where(quotes, restored));
        var remaining = Vec.Where(quotes & (input > 0), Vec.Max(rest.ConsumedAfter - consumed * (1 - restored), 0));
        var execution = BookPool.None.BeginExecution(remaining, isSell);
        side.Execute(ref execution, BookPool.None, i);
        if (isSell)
        {
            book.Flows.AddQuote(added - execution.BookOut);
        }
        else
        {
            book.Flows.AddBase(added - execution.BookOut);
        }

        return new Fill(input / shareAfterFee, output);
    }

    /// <summary>Adds a run of blocks to the book's measures and returns its output.</summary>
    private Vec Record(in LiquidityLadder ladder, bool isSell, Vec opening, in BlockRun run)
    {
        var before = Vec.Max(run.ConsumedBefore - opening, 0);
        var slice = run.Slice;

        // The ladder starts at the mid price, but no trade is better than the best quote.
        var bestRate = isSell ? book.Bids.TopPrice : 1 / book.Asks.TopPrice;
        var output = Vec.Min(GetOutput(ladder, before, slice), slice * bestRate);
        var spot = ports.Spot[i];
        var fair = ports.MarketPrice[i];
        var value = (isSell ? slice * spot : slice) / shareAfterFee;
        book.EffectiveSpreads.Add(i, value, value - (isSell ? output : output * spot), run.Blocks);
        var matched = run.Blocks * (isSell ? output : slice);
        book.Matched += matched;
        book.BookSettlement.FailedSettlements[i] += settlement.FailureProbability * matched;
        book.MakerRevenue[i] += run.Blocks * (isSell ? slice * fair - output : slice - output * fair);
        return run.Blocks * output;
    }

    /// <summary>
    /// Returns the output of a slice. If the book has recovered beyond its opening depth, the excess trades at the
    /// ladder's mean rate.
    /// </summary>
    private static Vec GetOutput(in LiquidityLadder ladder, Vec before, Vec slice)
    {
        var covered = Vec.Clamp(ladder.Filled[^1] - before, 0, slice);
        var output = ladder.AmountOut(before + covered) - ladder.AmountOut(before);
        return Vec.Where(covered > 0, output * (slice / covered));
    }
}

/// <summary>The random outcome of settling the matches of a tick.</summary>
/// <param name="FailureProbability">Probability that the matches of one block fail.</param>
/// <param name="Uniform">Uniform variate that decides the outcome.</param>
internal readonly record struct SettlementOutcome(Vec FailureProbability, Vec Uniform)
{
    /// <summary>Returns the paths on which the matches fail in each of a number of consecutive blocks.</summary>
    public Mask FailsIn(Vec blocks)
    {
        var failsFirst = Uniform < FailureProbability;
        return failsFirst.None || (blocks <= 1).All
            ? failsFirst
            : failsFirst & ((blocks <= 1) | (Uniform < LaneMath.Pow(FailureProbability, blocks)));
    }
}
