using ScenarioGrid.Models.Chains.Parts;

namespace ScenarioGrid.Models.Bridges.Parts;

/// <summary>Parameters of <see cref="Confirmations"/>.</summary>
public sealed record ConfirmationParameters : PartParameters
{
    /// <summary>Number of confirmations that stands for waiting until a deposit is final.</summary>
    internal const double UntilFinal = 100_000;

    /// <summary>
    /// Number of blocks, including the deposit's own, after which a deposit on the source chain is credited. A final
    /// deposit is credited immediately, so a large number means waiting for finality. Any value but the default needs
    /// <c>chain</c>.
    /// </summary>
    [RiskTerm(Looser.Lower)] [DelaysNoLosses]
    [Bounds(1, UntilFinal, IsInteger = true)] public Quantity<Block> Confirmations { get; init; } = new(UntilFinal);

    /// <summary>
    /// Value that an attacker deposits and then spends again on the branch that replaces the deposit (Ethereum Classic,
    /// August 2020: 5.6M USD).
    /// </summary>
    [Sourced("Ethereum Classic, August 2020", IsEstimate = true)]
    [Bounds(0, 1e12), Uncertain("larger double spends", AdverseDirection.Higher)]
    public Quantity<Usd> DoubleSpendAmount { get; init; } = new(5.6e6);
}

/// <summary>
/// Confirmation rule for deposits, and the loss when a reorg is deeper than the required confirmations.
/// </summary>
/// <remarks>
/// <code>
/// wait   = min((confirmations - 1) * block interval, time until a block is final)
/// loss   = min(doubleSpendAmount, value accessible)      if the reorganised blocks span more time than the wait
/// </code>
/// <para>
/// Honest deposits that a reorg removes are resubmitted. An attacker who sees both branches deposits on one and spends
/// the same funds on the other. While finality stalls, transfers stop until they have enough confirmations instead.
/// Without a chain, finality takes 16 minutes.
/// </para>
/// <para>Source: see <see cref="Reorgs"/>. The loss formula is derived for this model.</para>
/// </remarks>
public sealed class Confirmations(ConfirmationParameters p) : Part
{
    /// <summary>Time until a block of the source chain is final. Without a chain it is 2.5 Ethereum epochs.</summary>
    public Lane<Second> ChainFinality { get; } = Lane.Input<Second>("chain.finalityDelay", fallback: 960);

    /// <summary>Time for which the finality of the source chain has stalled.</summary>
    public Lane<Second> FinalityStall { get; } = Lane.Input<Second>("chain.stallTime", fallback: 0);

    /// <summary>Time until a block was final when the source chain last finalised blocks.</summary>
    public Lane<Second> UsualFinality { get; } = Lane.State<Second>();

    /// <summary>Block time of the source chain.</summary>
    public Lane<Second> BlockInterval { get; } = Lane.Input<Second>("chain.blockInterval", fallback: 12);

    /// <summary>Number of source chain blocks reorganised in the tick.</summary>
    public Lane<Block> ReorgDepth { get; } = Lane.Input<Block>("chain.reorgDepth", fallback: 0);

    /// <summary>Cumulative value of credited deposits that a reorg removed, which no outflow limit bounds.</summary>
    [BorneBy("the bridge's depositors", "expectedLoss")] [Cumulative]
    [Loss] [DisplayName("value lost to reorgs")] [Bounds(0)]
    public Lane<Usd> ReorgLoss { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <summary>Returns the time until a deposit is credited.</summary>
    public Vec ConfirmationTime(int i) => Vec.Min((p.Confirmations - 1) * BlockInterval[i], ChainFinality[i]);

    /// <summary>Returns the time until a deposit is credited, apart from any halt or stall.</summary>
    public Vec GetUsualTime(int i) => Vec.Min(ConfirmationTime(i), UsualFinality[i]);

    /// <summary>Returns the paths on which transfers wait for a finality that has stalled.</summary>
    public Mask IsStalled(int i) => (FinalityStall[i] > 0) & (ConfirmationTime(i) >= ChainFinality[i]);

    /// <summary>Updates the usual time to finality, and returns the paths on which blocks become final.</summary>
    public Mask Observe(int i, Mask chainIsUp)
    {
        var isFinalising = chainIsUp & (FinalityStall[i] <= 0);
        UsualFinality[i] = Vec.Select(isFinalising, ChainFinality[i], UsualFinality[i]);
        return isFinalising;
    }

    /// <summary>Returns the further wait of the tick's requests for confirmations in place of finality.</summary>
    public Waits.Hold GetHold(in Tick tick, int i, Mask isStopped, Vec requested)
    {
        var wait = Vec.Where(!isStopped, ConfirmationTime(i) - GetUsualTime(i));
        return new Waits.Hold(wait, requested * wait * (1 / tick.Seconds));
    }

    /// <summary>
    /// Records and returns the tick's reorg loss on paths where deposits are accepted. The loss is capped at
    /// <paramref name="maxPayout"/>.
    /// </summary>
    public Vec ApplyReorg(int i, Mask isOpen, Vec maxPayout)
    {
        var isReorganised = isOpen & (ReorgDepth[i] * BlockInterval[i] > ConfirmationTime(i));
        var lost = Vec.Where(isReorganised, Vec.Min(maxPayout, p.DoubleSpendAmount));
        ReorgLoss[i] += lost;
        return lost;
    }

    /// <summary>Returns the route of a double spend, if deposits are credited before they are final.</summary>
    internal IEnumerable<AttackRoute> GetRoutes(IWiredInstance self, double maxPayout)
    {
        if (self.GetTargets("chain") is [var chain] && (ConfirmationTime(0) < ChainFinality[0]).Any)
        {
            var needs = $"a reorganisation of depth {p.Confirmations.Value}";
            yield return new AttackRoute("reorg", needs, Math.Min(maxPayout, p.DoubleSpendAmount), AnnualRate: null)
            {
                IsEconomic = true,
            };
        }
    }
}
