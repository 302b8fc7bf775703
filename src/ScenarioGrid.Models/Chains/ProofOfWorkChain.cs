using ScenarioGrid.Models.Formulas.Fees;
using ScenarioGrid.Models.Formulas.Probability;
using ScenarioGrid.Models.Parts.Blocks;

namespace ScenarioGrid.Models.Chains;

/// <summary>Base chain whose blocks are made by hash power, which comes and goes with what a block pays.</summary>
/// <remarks>
/// <para>Per path and tick of h seconds; H is the honest hash power and D the difficulty, both 1 at the start:</para>
/// <code>
/// fee       = b0 (exp(X) multiple / (H/D))^(1/e)        X an Ornstein-Uhlenbeck process with median 0; who bids less
///                                                       leaves
/// reward    = price (subsidy + fee of a full block)
/// H'        = H + ((reward / reward at the start)^g - H) (1 - exp(-h/hashResponse))
/// interval  = blockTime D/H,    blocks = h / interval
/// D'        = D target time / time taken                after every 2016 blocks, by a factor of 4 at most
/// q         = R / (R + H / (1 + networkDelay/interval)) R the hash power that somebody could turn against the rest
/// final     = interval (least z with odds(q, z) below finalityOdds)      a million blocks where 1,000 do not suffice
/// </code>
/// <para>A byte of a block counts as a unit of gas, and one satoshi a byte is 10 gwei.</para>
/// <para>Shapes: every lane is [paths]. Blocks are counted in expectation. Assumes that R stays while honest miners
/// switch off: a falling price makes the chain slower and its attacker stronger.</para>
/// <para>Sources: Bitcoin Core (2016 blocks, factor 4); odds and delay: <see cref="BlockRace"/>. Hash power: own
/// derivation.</para>
/// </remarks>
[Component("proof-of-work-chain", Family.Chains)]
public sealed class ProofOfWorkChain(ProofOfWorkChain.Parameters p) : Component
{
    private const int DemandDraw = 0, Period = 2016, FinalMost = 1000, Never = 1_000_000;

    private const double GweiPerToken = 1e9, StepMost = 4;

    /// <summary>Largest share against which 0, 1, 2, ... blocks hold the odds, each worked out when it is
    /// needed.</summary>
    private readonly double[] _held = new double[FinalMost + 1];

    private readonly double _bid = LaneMath.Exp(p.BidDeviation * Gaussian.Inverse(p.BidConfidence));

    private double _response;

    public sealed record Parameters
    {
        /// <summary>Time from block to block that the difficulty aims at.</summary>
        [Bounds(1, 3600)] public Quantity<Second> BlockTime { get; init; } = new(600);

        /// <summary>New tokens of a block (Bitcoin since April 2024).</summary>
        [Bounds(0, 1e6)] public Quantity<Token> Subsidy { get; init; } = new(3.125);

        /// <summary>Most bytes of a block, by their weight.</summary>
        [Bounds(1e4, 1e9)] public Quantity<Gas> BlockSize { get; init; } = new(1e6);

        /// <summary>Fee at which ordinary demand just fills the blocks; 5 satoshi a byte (own assumption).</summary>
        [Bounds(1e-6, 1e6)] public Quantity<Gwei> ReferenceFee { get; init; } = new(50);

        /// <summary>Fall of demand in percent when the fee rises by one percent (as on Ethereum).</summary>
        [Bounds(0.1, 2)] public Quantity<Number> DemandElasticity { get; init; } = new(0.5);

        /// <summary>Long-run standard deviation of log-demand (as on Ethereum).</summary>
        [Bounds(0, 3)] public Quantity<Number> DemandDeviation { get; init; } = new(0.46);

        /// <summary>Time in which log-demand loses half of its distance from the usual (as on Ethereum).</summary>
        [Bounds(60, 31_536_000)] public Quantity<Second> DemandHalfLife { get; init; } = new(978_000);

        /// <summary>Standard deviation of the log of the bid that is just included, from block to block (own
        /// assumption).</summary>
        [Bounds(0.01, 5)] public Quantity<Number> BidDeviation { get; init; } = new(0.3);

        /// <summary>Probability per block that bidders aim at (own assumption).</summary>
        [Bounds(0.01, 0.99)] public Quantity<Fraction> BidConfidence { get; init; } = new(0.9);

        /// <summary>Hash power that somebody could rent or turn against the rest, over the honest one at the start; a
        /// large pool of Bitcoin has 0.4, small chains have more for rent than 1 (own assumption).</summary>
        [Bounds(0, 100), Chance("a stronger attacker", Worse.Higher)]
        public Quantity<Number> RentableHash { get; init; } = new(0.1);

        /// <summary>Time in which a block reaches the other miners (unverified).</summary>
        [Bounds(0, 600)] public Quantity<Second> NetworkDelay { get; init; } = new(10);

        /// <summary>Fall of the hash power in percent when a block pays one percent less (own assumption; Bitcoin lost
        /// about 40 % of both in November 2018).</summary>
        [Bounds(0, 3)] public Quantity<Number> HashElasticity { get; init; } = new(0.8);

        /// <summary>Mean time until miners have answered (own assumption).</summary>
        [Bounds(60, 31_536_000)] public Quantity<Second> HashResponse { get; init; } = new(1_209_600);

        /// <summary>A block counts as final when the odds to undo it are below this (Nakamoto's example).</summary>
        [Bounds(1e-9, 0.5)] public Quantity<Fraction> FinalityOdds { get; init; } = new(0.001);

        /// <summary>Accidents that undo blocks.</summary>
        public ReversalParameters Reversals { get; init; } = new() { AccidentDepth = new(24) };
    }

    /// <summary>What it offers.</summary>
    public Host Host { get; } = new(Over.Max);

    /// <summary>What can undo its blocks.</summary>
    public Reversals Reversals { get; } = new(p.Reversals);

    /// <summary>Price of its token.</summary>
    public Lane<UsdPerToken> MarketPrice { get; } = Lane.Input<UsdPerToken>("market.price", absent: 60_000);

    /// <summary>Multiple of the demand for its blocks.</summary>
    public Lane<Number> DemandMultiple { get; } = Lane.Dial<Number>(1);

    /// <summary>Demand without shocks.</summary>
    public DemandSwings DemandSwings { get; } = new(p.DemandHalfLife, p.DemandDeviation, DemandDraw);

    /// <summary>What a block paid at the start.</summary>
    public Lane<Usd> RewardAtStart { get; } = Lane.State<Usd>();

    /// <summary>Difficulty over that of the start.</summary>
    public Lane<Number> Difficulty { get; } = Lane.State<Number>(1);

    /// <summary>Blocks since the difficulty was set.</summary>
    public Lane<Block> PeriodBlocks { get; } = Lane.State<Block>();

    /// <summary>Time since then.</summary>
    public Lane<Second> PeriodTime { get; } = Lane.State<Second>();

    /// <summary>Honest hash power over that of the start.</summary>
    [Bounds(0)] public Lane<Number> HashPower { get; } = Lane.Output<Number>(1, Over.Min);

    protected override void Start(in Tick tick, int i)
    {
        Host.NativePrice[i] = MarketPrice[i];
        Charge(i, 1, 0);
        RewardAtStart[i] = Vec.Max(Reversals.BlockReward[i], 1e-9);
        Secure(i, 1);
        Host.Wait(i, (Vec)0 <= 0, p.BlockTime);
    }

    protected override void Begin(in Tick tick)
    {
        DemandSwings.Begin(tick);
        _response = -LaneMath.Expm1(-tick.Seconds / p.HashResponse);
    }

    protected override void Step(in Tick tick, int i)
    {
        var up = Host.Halted[i] < 0.5;
        Host.Run(i, up, tick.Seconds);
        Reversals.Step(tick, i, Host);
        Host.NativePrice[i] = MarketPrice[i];
        DemandSwings.Step(tick, i);

        var sought = LaneMath.Pow(Reversals.BlockReward[i] / RewardAtStart[i], p.HashElasticity);
        HashPower[i] += (sought - HashPower[i]) * _response;
        var pace = HashPower[i] / Difficulty[i];
        Host.Blocks[i] = Vec.Where(up, pace * (tick.Seconds / p.BlockTime));
        Charge(i, pace, Host.ProtocolGas[i] * (p.BlockTime / (p.BlockSize * tick.Seconds)));
        Secure(i, pace);
        Host.Wait(i, up, Host.BlockInterval[i]);
        Adjust(i, tick.Seconds);
    }

    /// <summary>Sells blocks, which come at a pace of 1 when the difficulty fits.</summary>
    private void Charge(int i, Vec pace, Vec protocols)
    {
        // Gas of protocols is asked for at the fee of the last tick.
        var fee = Vec.Max(Host.GasPrice[i] * (1 / (_bid * p.ReferenceFee)), 1e-6);
        var asked = protocols * LaneMath.Pow(fee, p.DemandElasticity);
        var others = DemandSwings.Multiple(i) * Vec.Max(DemandMultiple[i], 1e-6);
        var clearing = LaneMath.Pow((others + asked) / pace, 1 / p.DemandElasticity);
        Host.GasPrice[i] = Host.GasPriceMax[i] = clearing * (_bid * p.ReferenceFee);
        Host.FeeResponse[i] = asked / (others + asked) * (1 / p.DemandElasticity);
        Host.Inclusion[i] = p.BidConfidence;
        Host.StaticInclusion[i] = Bids.Included(LaneMath.Log(_bid) - LaneMath.Log(clearing), p.BidDeviation);
        Reversals.BlockReward[i] = Host.NativePrice[i]
            * (p.Subsidy + clearing * (p.ReferenceFee * p.BlockSize / GweiPerToken));
    }

    /// <summary>Tells how long a block takes, to be made and to be safe.</summary>
    private void Secure(int i, Vec pace)
    {
        var interval = Host.BlockInterval[i] = p.BlockTime / pace;
        Host.Delay[i] = Vec.Min(interval * (1 / p.BidConfidence), Host.DelayLimit);
        var share = p.RentableHash / (p.RentableHash + HashPower[i]);
        var rivals = Reversals.RivalShare[i] = BlockRace.AfterDelay(share, p.NetworkDelay / interval);
        var isFinal = rivals <= Held(FinalMost);
        Vec blocks = 1;
        for (var z = 1; (isFinal & (rivals > Held(z))).Any; z++)
        {
            blocks += (rivals > Held(z)).AsOne();
        }

        Host.FinalityDelay[i] = Vec.Select(isFinal, blocks, Never) * interval;
    }

    private double Held(int blocks) =>
        _held[blocks] > 0 ? _held[blocks] : _held[blocks] = BlockRace.ShareHeld(blocks, p.FinalityOdds);

    private void Adjust(int i, double seconds)
    {
        PeriodBlocks[i] += Host.Blocks[i];
        PeriodTime[i] += seconds;
        var isOver = PeriodBlocks[i] >= Period;
        if (isOver.Any)
        {
            var change = Vec.Clamp(PeriodBlocks[i] * p.BlockTime / PeriodTime[i], 1 / StepMost, StepMost);
            Difficulty[i] = Vec.Select(isOver, Difficulty[i] * change, Difficulty[i]);
            PeriodBlocks[i] = Vec.Where(!isOver, PeriodBlocks[i]);
            PeriodTime[i] = Vec.Where(!isOver, PeriodTime[i]);
        }
    }
}
