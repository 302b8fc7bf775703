using ScenarioGrid.Models.Formulas.OrderBooks;
using ScenarioGrid.Models.Parts.Trading;

namespace ScenarioGrid.Models.Venues.Parts;

/// <summary>The execution of orders at an order book in the blocks of a tick after the first.</summary>
/// <remarks>
/// <para>
/// Steady sales and purchases offset each other at the spot price. The other orders trade against the book's depth,
/// which recovers between blocks (see <see cref="Recovery"/>). The book is then left as it stands after the last block.
/// A match that fails to settle is repeated in the next block.
/// </para>
/// <para>
/// Arbitrageurs restore an accompanying pool after every block. It takes the share of the orders that it has in the
/// depth restored per block, and any input that the book cannot take.
/// </para>
/// </remarks>
internal readonly struct LaterBookTrades(
    OrderBook book, VenuePorts ports, int i, Recovery recovery, double shareAfterFee, SettlementOutcome settlement)
{
    /// <summary>The pool before the tick's orders.</summary>
    public required BookPool OpeningPool { get; init; }

    /// <summary>The pool's share of the depth that is restored in each block.</summary>
    public required Vec PoolShare { get; init; }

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
        var hasQuotes = trades & book.SequencerIsUp[i];
        var consumed = side.GetConsumed(i) * (isSell ? 1 : side.TopPrice);
        var capacity = Vec.Where(hasQuotes, side.GetFullCapacity());
        var inBook = schedule.Scale(1 - PoolShare);
        var (paced, rest) = inBook.Divide(recovery, consumed, capacity, double.PositiveInfinity);
        var input = Vec.Min(paced.Input + rest.Input, inBook.Later);
        var fill = new Fill(input, Record(side, paced) + Record(side, rest));

        var restored = recovery.RestoredAfter(recovery.LaterBlocks);
        var added = side.Replenish(i, Vec.Where(hasQuotes, restored));
        var stillConsumed = Vec.Where(input > 0, Vec.Max(rest.ConsumedAfter - consumed * (1 - restored), 0));
        var execution = BookPool.None.BeginExecution(stillConsumed, isSell);
        side.Execute(ref execution, BookPool.None, i);
        if (isSell)
        {
            book.Flows.AddQuote(added);
            book.Flows.QuoteOut += execution.BookOut;
        }
        else
        {
            book.Flows.AddBase(added);
            book.Flows.BaseOut += execution.BookOut;
        }

        if (OpeningPool.Exists)
        {
            var inPool = (schedule with { First = 0 }).ScaleTo(schedule.Later - input);
            var runs = inPool.Divide(recovery with { Share = 1 }, 0, double.PositiveInfinity, double.PositiveInfinity);
            fill += ExecuteInPool(isSell, runs.Paced) + ExecuteInPool(isSell, runs.Unpaced);
        }

        return fill with { In = fill.In / shareAfterFee };
    }

    /// <summary>Adds a run of blocks to the book's measures and returns its output.</summary>
    private Vec Record<TSide>(BookSide<TSide> side, in BlockRun run)
        where TSide : struct, IBookSide
    {
        var isSell = !TSide.IsAsk;
        var slice = run.Slice;
        var output = Vec.Where(slice > 0, side.GetOutput(run, recovery.Share));
        var fair = ports.MarketPrice[i];
        var matched = run.Blocks * (isSell ? output : slice);
        book.Matched += matched;
        book.MakerRevenue[i] += run.Blocks * (isSell ? slice * fair - output : slice - output * fair);
        return run.Blocks * output;
    }

    /// <summary>Trades a run of blocks with the pool, whose reserves arbitrageurs restore after each.</summary>
    private Fill ExecuteInPool(bool isSell, in BlockRun run)
    {
        var execution = OpeningPool.BeginExecution(run.Slice, isSell);
        execution.FillRemainderOnCurve();
        var fill = new Fill(run.Blocks * execution.CurveIn, run.Blocks * execution.CurveOut);
        var fair = ports.MarketPrice[i];
        book.Pool.Fees += (1 - OpeningPool.Gamma) * fill.In * (isSell ? fair : 1);
        book.Pool.Volume += isSell ? fill.Out : fill.In;
        return fill;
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
