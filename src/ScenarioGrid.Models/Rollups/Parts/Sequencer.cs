using ScenarioGrid.Models.Parts.Blocks;
using ScenarioGrid.Models.Parts.Services;
using ScenarioGrid.Models.Parts.Trading;

namespace ScenarioGrid.Models.Rollups.Parts;

/// <summary>Location at which a rollup posts its data.</summary>
public enum DataLocation
{
    /// <summary>Calldata of transactions on the parent chain.</summary>
    Calldata,

    /// <summary>Blobs on the data layer.</summary>
    Blobs,

    /// <summary>The cheaper of calldata and blobs at the time of posting.</summary>
    Cheapest,
}

/// <summary>Parameters of <see cref="Sequencer"/>.</summary>
public sealed record SequencerParameters : PartParameters, IConstrainedParameters
{
    /// <summary>Time between blocks of the rollup (Arbitrum One: 0.25 s).</summary>
    [Sourced("Arbitrum One")] [DelaysNoLosses]
    [Bounds(0.01, 60)] public Quantity<Second> BlockTime { get; init; } = new(0.25);

    /// <summary>Gas price on the rollup, excluding data costs (Arbitrum One: 0.01 gwei).</summary>
    [Sourced("Arbitrum One")]
    [Bounds(0, 1000)] public Quantity<Gwei> GasFloor { get; init; } = new(0.01);

    /// <summary>Gas that the sequencer can execute in a second (Arbitrum One: 7 M; unverified).</summary>
    [RiskTerm(Looser.Neither)]
    [Bounds(1e3, 1e10)] public Quantity<Gas> CapacityPerSecond { get; init; } = new(7e6);

    /// <summary>Gas demanded by users per second (assumed, not calibrated).</summary>
    [Bounds(0, 1e10)] public Quantity<Gas> DemandPerSecond { get; init; } = new(2e6);

    /// <summary>Gas used by one transaction on the rollup (assumed, not calibrated).</summary>
    [Bounds(21_000, 1e7)] public Quantity<Gas> TransactionGas { get; init; } = new(150_000);

    /// <summary>Bytes of a transaction after compression (unverified).</summary>
    [Bounds(1, 10_000)] public Quantity<Count> TransactionBytes { get; init; } = new(100);

    /// <summary>Mean time after which a pending transaction is abandoned (assumed, not calibrated).</summary>
    [DelaysLosses(Multiple = 3, FollowsAttack = true)]
    [Bounds(1, 86_400)] public Quantity<Second> BacklogLife { get; init; } = new(1800);

    /// <summary>Time between batches (assumed, not calibrated).</summary>
    [DelaysNoLosses]
    [Bounds(1, 86_400)] public Quantity<Second> BatchInterval { get; init; } = new(300);

    /// <summary>Parent chain gas per batch, excluding its data (unverified).</summary>
    [Bounds(21_000, 1e8)] public Quantity<Gas> BatchGas { get; init; } = new(200_000);

    /// <summary>Location at which the rollup posts its data.</summary>
    public DataLocation Data { get; init; } = DataLocation.Blobs;

    /// <summary>Mean time between failures of the sequencer: 720 h (unverified).</summary>
    [DelaysNoLosses]
    [Bounds(60, 315_360_000)] public Quantity<Second> SequencerUptime { get; init; } = new(2_592_000);

    /// <summary>Mean time to repair the sequencer: 1.5 h (unverified).</summary>
    [DelaysNoLosses]
    [Bounds(1, 31_536_000)] public Quantity<Second> SequencerRepair { get; init; } = new(5400);

    /// <summary>
    /// Maximum of the delay buffer, a time allowance that sequencer outages use up. Users can force inclusion sooner
    /// once it runs low (Arbitrum One: 14,400 blocks of 12 s).
    /// </summary>
    [Sourced("Arbitrum One")] [DelaysNoLosses] [RiskTerm(Looser.Neither)]
    [Bounds(0, 31_536_000)] public Quantity<Second> MaxDelayBuffer { get; init; } = new(172_800);

    /// <summary>Sequencer delay that does not consume the delay buffer: 150 blocks of 12 s on Arbitrum One.</summary>
    [Sourced("Arbitrum One")] [DelaysNoLosses] [RiskTerm(Looser.Neither)]
    [Bounds(0, 31_536_000)] public Quantity<Second> BufferThreshold { get; init; } = new(1800);

    /// <summary>Share of elapsed time that fills the buffer: 500 basis points on Arbitrum One.</summary>
    [Sourced("Arbitrum One")]
    [Bounds(0, 1)] public Quantity<Fraction> BufferReplenish { get; init; } = new(0.05);

    /// <summary>
    /// Longest wait before anyone can force inclusion: 24 h on Arbitrum One. Withdrawals use this route, and standard
    /// bids wait for the sequencer.
    /// </summary>
    [Sourced("Arbitrum One")] [DelaysNoLosses]
    [Bounds(0, 31_536_000)] public Quantity<Second> ForcedDelay { get; init; } = new(86_400);

    /// <inheritdoc/>
    public IEnumerable<(string Parameter, string Message)> Check()
    {
        if (BufferThreshold > MaxDelayBuffer)
        {
            yield return ("bufferThreshold",
                $"threshold {BufferThreshold.Value} s exceeds the largest buffer {MaxDelayBuffer.Value} s");
        }
    }
}

/// <summary>
/// Rollup sequencer that fails and recovers, executes transactions up to its capacity, and posts batches to the parent
/// chain.
/// </summary>
/// <remarks>
/// <para>
/// The sequencer is up or down according to a two-state Markov chain with the mean times sequencerUptime and
/// sequencerRepair. Outages use up a delay buffer (see <see cref="NextBuffer"/>). During an outage, users can force
/// their transactions in through the parent chain after min(buffer, forcedDelay). Executed transactions are posted once
/// the oldest has waited for batchInterval and the parent chain is up. The equations apply per path and tick of h
/// seconds.
/// </para>
/// <code>
/// demand     = demandPerSecond * demandMultiple + gas of protocols per second
/// d queue/dt = demand - capacityPerSecond - queue / backlogLife         solved exactly; the queue stays at least 0
/// executed   = capacityPerSecond while there is a queue, then demand    0 while the sequencer is down
/// queue time = backlogLife * ln(1 + queue / (capacityPerSecond * backlogLife))      as users ahead give up
/// new bytes  = executed * transactionBytes / transactionGas
/// gas price  = gasFloor + transactionBytes / transactionGas * price per byte
/// data cost  = 16 * bytes * parent gas price                            as calldata
///              131072 * ceil(bytes / 131072) * blob fee                 as blobs, per batch
/// batches    = number of batch intervals that end in the tick
/// batchCost  = (batches * batchGas * parent gas price + data cost) * price of the gas token
/// </code>
/// <para>
/// Transactions are identical and are served in order of arrival. Fees do not ration demand, so an overloaded sequencer
/// delays all users. Without a data layer, the blob fee is that of the parent chain. If that chain has no market for
/// blobs, it is the minimum of one wei.
/// </para>
/// <para>
/// Sources: OffchainLabs/nitro-contracts at 6748733 (delay buffer); EIP-2028 (16 gas a byte), EIP-4844 (blob of 131 072
/// gas and bytes). The queue is derived for this model.
/// </para>
/// </remarks>
public sealed class Sequencer(SequencerParameters p) : Part
{
    private const double GasPerByte = 16;
    private const double BlobBytes = 131_072;

    private double _stayUpProbability;
    private double _recoveryProbability;
    private double _abandonedShare;

    /// <summary>Infrastructure on which the sequencer runs.</summary>
    public Hosting Hosting { get; } = new();

    /// <summary>Ports that protocols on the rollup read.</summary>
    public ChainPorts ChainPorts { get; } = new(Aggregation.Mean, p.CapacityPerSecond * p.BlockTime);

    /// <summary>Cost of gas on the parent chain.</summary>
    public GasCost Parent { get; } = new();

    /// <summary>True while the parent chain produces blocks.</summary>
    public FlagLane ChainIsUp { get; } = FlagLane.Input("chain.isUp");

    /// <summary>Time until a block of the parent chain is final.</summary>
    public Lane<Second> ChainFinality { get; } = Lane.Input<Second>("chain.finalityDelay");

    /// <summary>Time for which a batch waits in the queue of the parent chain, whatever it bids.</summary>
    public Lane<Second> ChainQueueTime { get; } = Lane.Input<Second>("chain.queueTime", fallback: 0);

    /// <summary>Time for which the finality of the parent chain has stalled.</summary>
    public Lane<Second> ChainStallTime { get; } = Lane.Input<Second>("chain.stallTime", fallback: 0);

    /// <summary>True while the data layer accepts batches.</summary>
    public FlagLane DataLayerIsOperating { get; } = FlagLane.Input("dataLayer.isOperating", fallback: true);

    /// <summary>Time for which the data layer has been halted while the parent chain was up.</summary>
    public Lane<Second> DataLayerDownFor { get; } = Lane.State<Second>();

    /// <summary>Blob gas fee on the data layer, or 0 without a data layer.</summary>
    public Lane<Gwei> BlobFee { get; } = Lane.Input<Gwei>("dataLayer.blobFee", fallback: 0);

    /// <summary>Blob gas fee on the parent chain, or one wei if that chain has no market for blobs.</summary>
    public Lane<Gwei> ChainBlobFee { get; } = Lane.Input<Gwei>("chain.blobFee?", fallback: 1e-9);

    /// <summary>Multiplier on the demand for gas on the rollup.</summary>
    public Lane<Number> DemandMultiple { get; } = Lane.StressInput<Number>(1);

    /// <summary>True while the sequencer is operational.</summary>
    public FlagLane IsOperational { get; } = FlagLane.State(true);

    /// <summary>Time since the rollup stopped, while the parent chain was up.</summary>
    public Lane<Second> DownFor { get; } = Lane.State<Second>();

    /// <summary>Time to finality on the parent chain at the start.</summary>
    public Lane<Second> UsualFinality { get; } = Lane.State<Second>();

    /// <summary>Time in the delay buffer.</summary>
    public Lane<Second> Buffer { get; } = Lane.State<Second>(p.MaxDelayBuffer);

    /// <summary>Bytes executed and not posted.</summary>
    public Lane<Count> Bytes { get; } = Lane.State<Count>();

    /// <summary>Age of the oldest transaction that is executed and not posted.</summary>
    public Lane<Second> BatchAge { get; } = Lane.State<Second>();

    /// <summary>Gas demanded in the tick.</summary>
    public Lane<Gas> GasDemanded { get; } = Lane.State<Gas>();

    /// <summary>Number of transactions in the batches posted in the tick.</summary>
    public Lane<Count> Posted { get; } = Lane.State<Count>();

    /// <summary>Gas of transactions waiting for the sequencer.</summary>
    [Bounds(0)] public Lane<Gas> Queue { get; } = Lane.Output<Gas>();

    /// <summary>Gas executed, divided by the capacity.</summary>
    [Bounds(0, 1)] public Lane<Fraction> Utilisation { get; } = Lane.Output<Fraction>(0, Aggregation.Mean);

    /// <summary>Number of transactions abandoned in the tick.</summary>
    [Goal(MeasureGoal.Scalability)]
    [Bounds(0)] public Lane<Count> DroppedTransactions { get; } = Lane.Output<Count>(0, Aggregation.Total);

    /// <summary>
    /// Highest age in the tick of a transaction that has not been posted. This much history is lost if the sequencer
    /// is lost.
    /// </summary>
    [Bounds(0)] public Lane<Second> UnpostedAge { get; } = Lane.Output<Second>(0, Aggregation.Max);

    /// <summary>Cost of the batches posted in the tick.</summary>
    [Goal(MeasureGoal.CapitalEfficiency)]
    [Bounds(0)] public Lane<Usd> BatchCost { get; } = Lane.Output<Usd>(0, Aggregation.Total);

    /// <summary>Cost per transaction of the last batch.</summary>
    [Bounds(0)] [MeanOver(nameof(Posted))]
    [Goal(MeasureGoal.CapitalEfficiency)]
    public Lane<Usd> TransactionCost { get; } = Lane.Output<Usd>(0, Aggregation.Mean);

    /// <summary>Initialises the state and the block time.</summary>
    public void Start(int i)
    {
        UsualFinality[i] = ChainFinality[i];
        ChainPorts.BlockInterval[i] = p.BlockTime;
    }

    /// <summary>Computes the per-tick values that all paths share.</summary>
    public void Begin(in Tick tick)
    {
        var upShare = p.SequencerUptime / (p.SequencerUptime + p.SequencerRepair);
        var mixing = -LaneMath.Expm1(-tick.Seconds * (1 / p.SequencerUptime + 1 / p.SequencerRepair));
        _stayUpProbability = 1 - (1 - upShare) * mixing;
        _recoveryProbability = upShare * mixing;
        _abandonedShare = -LaneMath.Expm1(-tick.Seconds / p.BacklogLife);
    }

    /// <summary>Draws a failure or recovery, and processes transactions on paths where the sequencer can run.</summary>
    /// <returns>The paths on which the parent chain produces blocks.</returns>
    public Mask Step(in Tick tick, int i, Vec uniform)
    {
        var works = uniform < Vec.Select(IsOperational[i], _stayUpProbability, _recoveryProbability);
        IsOperational[i] = works;
        Hosting.Pay(i);
        var chainUp = ChainIsUp[i];
        var up = works & chainUp & !ChainPorts.Halted.IsOn(i) & Hosting.IsUp(i);
        var chainUpSeconds = Vec.Where(chainUp, tick.Seconds);
        DownFor[i] = Vec.Where(!up, DownFor[i] + chainUpSeconds);
        Buffer[i] = NextBuffer(
            Buffer[i], chainUpSeconds, DownFor[i], p.BufferThreshold, p.MaxDelayBuffer, p.BufferReplenish);
        ChainPorts.UpdateStatus(i, up, tick.Seconds);
        ChainPorts.StallTime[i] = ChainStallTime[i];
        DataLayerDownFor[i] = Vec.Where(!DataLayerIsOperating[i], DataLayerDownFor[i] + chainUpSeconds);
        Serve(tick, i, up, chainUp & DataLayerIsOperating[i]);
        return chainUp;
    }

    /// <summary>
    /// Returns the time that a withdrawal loses to an outage, until its user can force it in, and to the queue of the
    /// parent chain.
    /// </summary>
    public Vec GetPostingWait(int i) =>
        Vec.Max(Vec.Min(DownFor[i], Vec.Min(Buffer[i], p.ForcedDelay)), DataLayerDownFor[i]) + ChainQueueTime[i];

    /// <summary>
    /// Returns the time to finality on the parent chain plus a pause. A halt of that chain is part of both, and counts
    /// once.
    /// </summary>
    public Vec FinalityAfter(int i, Vec pause) =>
        Vec.Max(ChainFinality[i], Vec.Min(ChainFinality[i], UsualFinality[i]) + pause);

    /// <summary>Returns the gas executed in the tick.</summary>
    public Vec Executed(int i, double seconds) => Utilisation[i] * (p.CapacityPerSecond * seconds);

    /// <summary>Executes pending transactions, posts batches and publishes the rollup's ports.</summary>
    private void Serve(in Tick tick, int i, Mask up, Mask isPosting)
    {
        var protocolGas = ChainPorts.ProtocolGas[i] * (tick.Seconds / tick.PreviousSeconds);
        GasDemanded[i] = p.DemandPerSecond * tick.Seconds * DemandMultiple[i] + protocolGas;
        var executed = Execute(i, up, tick.Seconds);
        Utilisation[i] = Vec.Min(executed / (p.CapacityPerSecond * tick.Seconds), 1);
        Post(i, isPosting, executed * (p.TransactionBytes / p.TransactionGas), tick.Seconds);

        ChainPorts.Blocks[i] = Vec.Where(up, tick.Seconds / p.BlockTime);
        ChainPorts.BlockRate[i] = Vec.Where(up, 1 / p.BlockTime);
        var pricePerByte = DataCost(GasPerByte * Parent.GasPrice[i], GetBlobFee(i));
        ChainPorts.GasPrice[i] = p.GasFloor + p.TransactionBytes / p.TransactionGas * pricePerByte;
        ChainPorts.GasPriceMax[i] = ChainPorts.GasPrice[i];
        ChainPorts.NativePrice[i] = Parent.NativePrice[i];
        var relativeQueue = Queue[i] * (1 / (p.CapacityPerSecond * p.BacklogLife));
        var queueTime = (relativeQueue > 0).Any ? LaneMath.Log1p(relativeQueue) * p.BacklogLife : 0;
        ChainPorts.QueueTime[i] = Vec.Min(queueTime, ChainPorts.MaxDelay);
        ChainPorts.Delay[i] = Vec.Min(p.BlockTime + ChainPorts.QueueTime[i], ChainPorts.MaxDelay);
        ChainPorts.Inclusion[i] = Vec.Where(up, p.BlockTime / ChainPorts.Delay[i]);
        ChainPorts.StaticInclusion[i] = ChainPorts.Inclusion[i];
        ChainPorts.PublishDelay(i, up, p.BlockTime);
    }

    /// <summary>
    /// Computes the next delay buffer as Arbitrum's contract does, but without rounding to whole blocks.
    /// </summary>
    /// <param name="buffer">Time in the buffer.</param>
    /// <param name="elapsed">Time since the last update, at least 0.</param>
    /// <param name="delay">Current delay of the sequencer.</param>
    /// <param name="threshold">Delay that does not consume the buffer.</param>
    /// <param name="maxBuffer">Maximum buffer, which must be at least the threshold.</param>
    /// <param name="replenish">Share of the elapsed time that is added back to the buffer.</param>
    public static Vec NextBuffer(Vec buffer, Vec elapsed, Vec delay, Vec threshold, Vec maxBuffer, Vec replenish)
    {
        var filled = buffer + elapsed * replenish;
        var unexpected = Vec.Min(Vec.Max(delay - threshold, 0), elapsed);
        return Vec.Min(Vec.Max(filled - unexpected, threshold), maxBuffer);
    }

    /// <summary>Returns the blob fee of the data layer, or of the parent chain if there is no data layer.</summary>
    private Vec GetBlobFee(int i) => Vec.Select(BlobFee[i] > 0, BlobFee[i], ChainBlobFee[i]);

    /// <summary>Selects the data cost for the configured data location.</summary>
    private Vec DataCost(Vec calldata, Vec blobs) => p.Data switch
    {
        DataLocation.Calldata => calldata,
        DataLocation.Blobs => blobs,
        _ => Vec.Min(calldata, blobs),
    };

    /// <summary>Advances the queue, and returns the gas executed in the tick.</summary>
    private Vec Execute(int i, Mask up, double seconds)
    {
        var queue = Queue[i];
        var capacity = Vec.Where(up, p.CapacityPerSecond);
        var spareRate = capacity - GasDemanded[i] * (1 / seconds);
        var next = queue - (queue + spareRate * p.BacklogLife) * _abandonedShare;
        var empties = (next <= 0) & (spareRate > 0);
        var executed = Vec.Select(empties, GasDemanded[i], capacity * seconds);
        var clearsQueue = empties & (queue > 0);
        if (clearsQueue.Any)
        {
            // The sequencer uses its spare capacity until the queue is empty.
            var scale = Vec.Select(clearsQueue, spareRate * p.BacklogLife, 1);
            executed += Vec.Where(clearsQueue, scale * LaneMath.Log1p(queue / scale));
        }

        Queue[i] = Vec.Max(next, 0);
        DroppedTransactions[i] = Vec.Max(queue + GasDemanded[i] - executed - Queue[i], 0) * (1 / p.TransactionGas);
        return executed;
    }

    /// <summary>Posts the batches that are due in the tick. Bytes executed after the last one wait.</summary>
    private void Post(int i, Mask isPosting, Vec newBytes, double seconds)
    {
        Bytes[i] += newBytes;
        var age = Vec.Where((Bytes[i] > 0) | (!isPosting & (Queue[i] > 0)), BatchAge[i] + seconds);

        // A batch that is overdue after a halt of the parent chain is posted at the start of the tick.
        var firstPostAge = Vec.Max(BatchAge[i], p.BatchInterval);
        var batches = 1 + Vec.Floor((age - firstPostAge) * (1 / p.BatchInterval) + 1e-9);
        var posts = isPosting & (Bytes[i] > 0) & (batches > 0);
        batches = Vec.Max(batches, 1);
        var timeAfter = Vec.Clamp(age - firstPostAge - (batches - 1) * p.BatchInterval, 0, seconds);
        var bytesAfter = newBytes * (timeAfter / seconds);
        var bytes = Bytes[i] - bytesAfter;

        var price = Parent.GasPrice[i];
        var calldata = GasPerByte * bytes * price;
        var blobs = -Vec.Floor(-bytes / (batches * BlobBytes)) * batches * BlobBytes * GetBlobFee(i);
        var costInGwei = batches * p.BatchGas * price + DataCost(calldata, blobs);
        var paid = GasCost.Compute(costInGwei, Parent.NativePrice[i], 1);
        BatchCost[i] = Vec.Where(posts, paid);
        TransactionCost[i] = Vec.Select(posts & (bytes > 0), paid / bytes * p.TransactionBytes, TransactionCost[i]);
        Posted[i] = Vec.Where(posts, bytes * (1 / p.TransactionBytes));
        Bytes[i] = Vec.Select(posts, bytesAfter, Bytes[i]);
        BatchAge[i] = Vec.Select(posts, Vec.Where(bytesAfter > 0, timeAfter), age);
        UnpostedAge[i] = Vec.Select(posts, firstPostAge, age) + ChainQueueTime[i];
    }
}
