using ScenarioGrid.Models.Parts.Services;
using ScenarioGrid.Models.Parts.Trading;

namespace ScenarioGrid.Models.Parts.Blocks;

/// <summary>Where a rollup puts its data.</summary>
public enum DataPlace
{
    /// <summary>Into transactions of the parent chain.</summary>
    Calldata,

    /// <summary>Into blobs of the data layer.</summary>
    Blobs,

    /// <summary>Wherever it is cheaper when the batch is posted.</summary>
    Cheapest,
}

/// <summary>Parameters of <see cref="Sequencer"/>.</summary>
public sealed record SequencerParameters : PartParameters, IChecked
{
    /// <summary>Time between blocks of the rollup (Arbitrum One: 0.25 s).</summary>
    [Bounds(0.01, 60)] public Quantity<Second> BlockTime { get; init; } = new(0.25);

    /// <summary>Price of gas on the rollup besides its data (Arbitrum One: 0.01 gwei).</summary>
    [Bounds(0, 1000)] public Quantity<Gwei> GasFloor { get; init; } = new(0.01);

    /// <summary>Gas that the sequencer can execute in a second (Arbitrum One: 7 M; unverified).</summary>
    [Bounds(1e3, 1e10)] public Quantity<Gas> CapacityPerSecond { get; init; } = new(7e6);

    /// <summary>Gas that users ask for in a second (own assumption).</summary>
    [Bounds(0, 1e10)] public Quantity<Gas> DemandPerSecond { get; init; } = new(2e6);

    /// <summary>Gas of a transaction on the rollup (own assumption).</summary>
    [Bounds(21_000, 1e7)] public Quantity<Gas> TransactionGas { get; init; } = new(150_000);

    /// <summary>Bytes of a transaction after compression (unverified).</summary>
    [Bounds(1, 10_000)] public Quantity<Count> TransactionBytes { get; init; } = new(100);

    /// <summary>Mean time after which a transaction that waits is given up (own assumption).</summary>
    [Bounds(1, 86_400)] public Quantity<Second> Patience { get; init; } = new(1800);

    /// <summary>Time between batches (own assumption).</summary>
    [Bounds(1, 86_400)] public Quantity<Second> BatchInterval { get; init; } = new(300);

    /// <summary>Gas of the parent chain for a batch besides its data (unverified).</summary>
    [Bounds(21_000, 1e8)] public Quantity<Gas> BatchGas { get; init; } = new(200_000);

    /// <summary>Where the data goes.</summary>
    public DataPlace Data { get; init; } = DataPlace.Blobs;

    /// <summary>Mean time between failures of the sequencer: 720 h (unverified).</summary>
    [Bounds(60, 315_360_000)] public Quantity<Second> SequencerUptime { get; init; } = new(2_592_000);

    /// <summary>Mean time to repair the sequencer: 1.5 h (unverified).</summary>
    [Bounds(1, 31_536_000)] public Quantity<Second> SequencerRepair { get; init; } = new(5400);

    /// <summary>Largest delay buffer: 14,400 blocks of 12 s on Arbitrum One.</summary>
    [Bounds(0, 31_536_000)] public Quantity<Second> BufferMost { get; init; } = new(172_800);

    /// <summary>Delay of the sequencer that costs no buffer: 150 blocks of 12 s on Arbitrum One.</summary>
    [Bounds(0, 31_536_000)] public Quantity<Second> BufferThreshold { get; init; } = new(1800);

    /// <summary>Share of elapsed time that fills the buffer: 500 basis points on Arbitrum One.</summary>
    [Bounds(0, 1)] public Quantity<Fraction> BufferReplenish { get; init; } = new(0.05);

    /// <summary>Longest wait before anyone can force inclusion: 24 h on Arbitrum One.</summary>
    [Bounds(0, 31_536_000)] public Quantity<Second> ForcedDelay { get; init; } = new(86_400);

    /// <inheritdoc/>
    public IEnumerable<(string Parameter, string Message)> Check()
    {
        if (BufferThreshold > BufferMost)
        {
            yield return ("bufferThreshold",
                $"threshold {BufferThreshold.Value} s exceeds the largest buffer {BufferMost.Value} s");
        }
    }
}

/// <summary>Sequencer of a rollup: it fails and comes back, executes so much in a second, and posts batches to the
/// parent chain.</summary>
/// <remarks>
/// <para>Per path and tick of h seconds; G = capacity, m = multiple of the demand:</para>
/// <code>
/// works   two states, rates 1 / uptime and 1 / repair, exact over h
/// buffer  calcBuffer over h, delay = time it is down; anybody can go on without it after min(buffer, forced delay)
/// done    = min(queue + demand m h + gas of protocols, G h)              0 while it is down
/// queue'  = (queue + demand m h + gas of protocols - done) exp(-h/patience)
/// gas price = floor + bytes per gas x price of a byte        calldata: 16 gas, blobs: one blob gas, the cheaper one
/// bytes'  = bytes + done transactionBytes / transactionGas,   age' = age + h while bytes wait
/// posted once age reaches the interval and the parent chain is up, b = max(1, h/interval) batches:
/// calldata = 16 bytes gasPrice,   blobs = 131072 ceil(bytes/131072) blobFee
/// cost     = (b batchGas gasPrice + data) native
/// </code>
/// <para>First come, first served: no price keeps anybody out, so a full sequencer makes everybody wait. Transactions
/// are alike. Without a data layer a blob costs one wei per gas, the least there is.</para>
/// <para>Sources: OffchainLabs/nitro-contracts at 6748733 (delay buffer); EIP-2028 (16 gas a byte), EIP-4844 (blob of
/// 131 072 gas and bytes); queue own derivation.</para>
/// </remarks>
public sealed class Sequencer(SequencerParameters p) : Part
{
    private const double GasPerByte = 16, BlobBytes = 131_072;

    private double _staysUp, _comesUp, _staysInLine;

    /// <summary>Where it runs.</summary>
    public Hosting Hosting { get; } = new();

    /// <summary>What it offers those who live on the rollup.</summary>
    public Host Host { get; } = new(Over.Mean);

    /// <summary>What gas costs on the parent chain.</summary>
    public GasBill Parent { get; } = new();

    /// <summary>1 while the parent chain makes blocks.</summary>
    public Lane<Fraction> ChainIsUp { get; } = Lane.Input<Fraction>("chain.isUp");

    /// <summary>Time until a block of the parent chain is final.</summary>
    public Lane<Second> ChainFinality { get; } = Lane.Input<Second>("chain.finalityDelay");

    /// <summary>Fee of blob gas on the data layer, mostly the parent chain itself.</summary>
    public Lane<Gwei> BlobFee { get; } = Lane.Input<Gwei>("dataLayer.blobFee", absent: 1e-9);

    /// <summary>Multiple of the demand for gas on the rollup.</summary>
    public Lane<Number> DemandMultiple { get; } = Lane.Dial<Number>(1);

    /// <summary>1 while it works.</summary>
    public Lane<Fraction> Works { get; } = Lane.State<Fraction>(1);

    /// <summary>Time since the rollup stopped, while the parent chain was up.</summary>
    public Lane<Second> DownFor { get; } = Lane.State<Second>();

    /// <summary>Time in the delay buffer.</summary>
    public Lane<Second> Buffer { get; } = Lane.State<Second>(p.BufferMost);

    /// <summary>Bytes executed and not posted.</summary>
    public Lane<Count> Bytes { get; } = Lane.State<Count>();

    /// <summary>Gas that users ask for in the tick.</summary>
    public Lane<Gas> Asked { get; } = Lane.State<Gas>();

    /// <summary>Transactions of the batches of the tick.</summary>
    public Lane<Count> Posted { get; } = Lane.State<Count>();

    /// <summary>Gas that waits for the sequencer.</summary>
    [Bounds(0)] public Lane<Gas> Queue { get; } = Lane.Output<Gas>();

    /// <summary>Gas executed over the capacity.</summary>
    [Bounds(0, 1)] public Lane<Fraction> Utilisation { get; } = Lane.Output<Fraction>(0, Over.Mean);

    /// <summary>Transactions given up in the tick.</summary>
    [Bounds(0)] public Lane<Count> DroppedTransactions { get; } = Lane.Output<Count>(0, Over.Total);

    /// <summary>Time since the oldest transaction that is not posted: so much is lost with the sequencer.</summary>
    [Bounds(0)] public Lane<Second> UnpostedAge { get; } = Lane.Output<Second>(0, Over.Max);

    /// <summary>Cost of the batches of the tick.</summary>
    [Bounds(0)] public Lane<Usd> BatchCost { get; } = Lane.Output<Usd>(0, Over.Total);

    /// <summary>Cost of the last batch for each of its transactions.</summary>
    [Bounds(0)] [MeanOver(nameof(Posted))] public Lane<Usd> TransactionCost { get; } = Lane.Output<Usd>(0, Over.Mean);

    /// <summary>Works out what is the same on every path.</summary>
    public void Begin(in Tick tick)
    {
        var up = p.SequencerUptime / (p.SequencerUptime + p.SequencerRepair);
        var mixing = -LaneMath.Expm1(-tick.Seconds * (1 / p.SequencerUptime + 1 / p.SequencerRepair));
        (_staysUp, _comesUp) = (1 - (1 - up) * mixing, up * mixing);
        _staysInLine = LaneMath.Exp(-tick.Seconds / p.Patience);
    }

    /// <summary>Fails or comes back, by a uniform, and serves where nothing else keeps it from working.</summary>
    /// <returns>Paths on which the parent chain makes blocks.</returns>
    public Mask Step(in Tick tick, int i, Vec uniform)
    {
        var works = uniform < Vec.Select(Works[i] > 0, _staysUp, _comesUp);
        Works[i] = works.AsOne();
        Hosting.Pay(i);
        var chainUp = ChainIsUp[i] >= 0.5;
        var up = works & chainUp & (Host.Halted[i] < 0.5) & Hosting.IsUp(i);
        var running = Vec.Where(chainUp, tick.Seconds);
        DownFor[i] = Vec.Where(!up, DownFor[i] + running);
        Buffer[i] = NextBuffer(Buffer[i], running, DownFor[i], p.BufferThreshold, p.BufferMost, p.BufferReplenish);
        Host.Run(i, up, tick.Seconds);
        Serve(tick, i, up, chainUp);
        return chainUp;
    }

    /// <summary>Time until others can go on without it; 0 once they can, and while it works.</summary>
    public Vec ForcedWait(int i) =>
        Vec.Where(Host.IsUp[i] <= 0, Vec.Max(Vec.Min(Buffer[i], p.ForcedDelay) - DownFor[i], 0));

    /// <summary>Gas executed in the tick.</summary>
    public Vec Executed(int i, double seconds) => Utilisation[i] * (p.CapacityPerSecond * seconds);

    /// <summary>Executes what is asked for, posts batches, and offers its blocks.</summary>
    private void Serve(in Tick tick, int i, Mask up, Mask isPosting)
    {
        var capacity = p.CapacityPerSecond * tick.Seconds;
        Asked[i] = p.DemandPerSecond * tick.Seconds * DemandMultiple[i] + Host.ProtocolGas[i];
        var asked = Queue[i] + Asked[i];
        var done = Vec.Where(up, Vec.Min(asked, capacity));
        var waits = Vec.Max(asked - done, 0);
        Queue[i] = waits * _staysInLine;
        DroppedTransactions[i] = waits * ((1 - _staysInLine) / p.TransactionGas);
        Utilisation[i] = Vec.Min(done / capacity, 1);
        Bytes[i] += done * (p.TransactionBytes / p.TransactionGas);
        Post(i, isPosting, tick.Seconds);

        Host.Blocks[i] = Vec.Where(up, tick.Seconds / p.BlockTime);
        Host.GasPrice[i] = Host.GasPriceMax[i] =
            p.GasFloor + p.TransactionBytes / p.TransactionGas * ByPlace(GasPerByte * Parent.GasPrice[i], BlobFee[i]);
        Host.NativePrice[i] = Parent.NativePrice[i];
        Host.QueueTime[i] = Vec.Min(Queue[i] * (1 / p.CapacityPerSecond), Host.DelayLimit);
        Host.Delay[i] = Vec.Min(p.BlockTime + Host.QueueTime[i], Host.DelayLimit);
        Host.Inclusion[i] = Host.StaticInclusion[i] = Vec.Where(up, p.BlockTime / Host.Delay[i]);
        Host.Wait(i, up, p.BlockTime);
    }

    /// <summary>The buffer after some time, as the contract computes it but for the rounding to whole blocks.</summary>
    /// <param name="buffer">Time in the buffer.</param>
    /// <param name="elapsed">Time since the last update, at least 0.</param>
    /// <param name="delay">How late the sequencer is.</param>
    /// <param name="threshold">Delay that costs nothing.</param>
    /// <param name="most">Largest buffer, at least the threshold.</param>
    /// <param name="replenish">Share of elapsed time that comes back.</param>
    public static Vec NextBuffer(Vec buffer, Vec elapsed, Vec delay, Vec threshold, Vec most, Vec replenish)
    {
        var filled = buffer + elapsed * replenish;
        var unexpected = Vec.Min(Vec.Max(delay - threshold, 0), elapsed);
        return Vec.Min(Vec.Max(filled - unexpected, threshold), most);
    }

    /// <summary>What data costs where it is put.</summary>
    private Vec ByPlace(Vec calldata, Vec blobs) => p.Data switch
    {
        DataPlace.Calldata => calldata,
        DataPlace.Blobs => blobs,
        _ => Vec.Min(calldata, blobs),
    };

    private void Post(int i, Mask isPosting, double seconds)
    {
        Vec waiting = Bytes[i], price = Parent.GasPrice[i];
        UnpostedAge[i] = Vec.Where(waiting > 0, UnpostedAge[i] + seconds);
        var posts = (UnpostedAge[i] >= p.BatchInterval * (1 - 1e-12)) & isPosting & (waiting > 0);
        var calldata = GasPerByte * waiting * price;
        var blobs = -Vec.Floor(-waiting * (1 / BlobBytes)) * BlobBytes * BlobFee[i];
        var batches = Math.Max(1, Math.Floor(seconds / p.BatchInterval));
        var paid = GasBill.Of(batches * p.BatchGas * price + ByPlace(calldata, blobs), Parent.NativePrice[i], 1);
        BatchCost[i] = Vec.Where(posts, paid);
        TransactionCost[i] = Vec.Select(posts, paid / waiting * p.TransactionBytes, TransactionCost[i]);
        Posted[i] = Vec.Where(posts, waiting * (1 / p.TransactionBytes));
        Bytes[i] = Vec.Select(posts, 0, waiting);
        UnpostedAge[i] = Vec.Select(posts, 0, UnpostedAge[i]);
    }
}
