using ScenarioGrid.Models.Formulas.Fees;
using ScenarioGrid.Models.Parts.Credit;

namespace ScenarioGrid.Models.Lending.Parts;

/// <summary>The gas bids of a lender's keepers, and the probability that their transactions are included.</summary>
/// <remarks>
/// <para>
/// Phi is the standard normal distribution function. The sufficient bid share is 1 unless the gas policy is static:
/// </para>
/// <code>
/// sufficient bid share  = Phi(ln(staticBid * mean gas price / gas price) / bidSpread)
/// acting in a block     = P(reacts in time) * P(included) * (1 - share rejected) * sufficient bid share
/// </code>
/// <para>
/// The gateway is the service, such as an RPC provider, through which keepers send their transactions. Under the
/// chain's fixed bidding rule, a bid is a multiple of the usual gas price and does not follow the market.
/// </para>
/// </remarks>
public sealed class KeeperBidding(Liquidators.Parameters p) : Part
{
    /// <summary>Reaction time, inclusion and gas cost of the keepers.</summary>
    public Keepers Keepers { get; } = new(p.Keepers, "gateway.criticalDelay");

    /// <summary>The lender's share of the chain's block space.</summary>
    public BlockSpace BlockSpace { get; } = new(p);

    /// <summary>Probability that a bid under the chain's fixed bidding rule is included.</summary>
    public Lane<Fraction> StaticInclusion { get; } = Lane.Input<Fraction>("chain.staticInclusion", fallback: 1);

    /// <summary>Share of keepers' requests that the gateway rejects.</summary>
    public Lane<Fraction> GatewayRejects { get; } = Lane.Input<Fraction>("gateway.criticalRejectShare", fallback: 0);

    /// <summary>Moving average of the gas price, used by keepers with the static policy.</summary>
    public Lane<Gwei> GasMean { get; } = Lane.State<Gwei>();

    /// <summary>Starts the moving average of the gas price.</summary>
    public void Start(int i) => GasMean[i] = Keepers.GasCost.GasPrice[i];

    /// <summary>Updates the mean gas price.</summary>
    public void EndTick(in Tick tick, int i)
    {
        Keepers.EndTick(tick, i);
        if (p.GasPolicy == KeeperGasPolicy.Static)
        {
            var weight = -LaneMath.Expm1(-tick.Seconds / p.GasBidLookback);
            GasMean[i] += (Keepers.GasCost.GasPrice[i] - GasMean[i]) * weight;
        }
    }

    /// <summary>Returns keepers' attempts to act in the blocks of this tick.</summary>
    public Attempts GetAttempts(in Tick tick, int i)
    {
        var inclusion = p.GasPolicy == KeeperGasPolicy.ChainRule ? StaticInclusion[i] : Keepers.Inclusion[i];
        var success = Vec.Clamp(inclusion, 0, 1) * GatewayPassShare(i) * SufficientBidShare(i);
        return Keepers.GetAttempts(tick, Keepers.GetLatency(i), success, i);
    }

    /// <summary>Draws the number of blocks of this tick in which keepers act.</summary>
    public KeeperRounds DrawRounds(in Tick tick, int draw, int i) => new(GetAttempts(tick, i), tick.Uniform(draw, i));

    /// <summary>Returns the share of keepers' requests that reach the chain.</summary>
    public Vec GatewayPassShare(int i) => 1 - Vec.Clamp(GatewayRejects[i], 0, 1);

    /// <summary>
    /// Returns the probability that a keeper's transaction is included within a number of blocks. Under the chain's
    /// fixed bidding rule it does not increase with more blocks.
    /// </summary>
    public Vec InclusionProbability(Vec blocks, int i) => p.GasPolicy == KeeperGasPolicy.ChainRule
        ? Vec.Clamp(StaticInclusion[i], 0, 1)
        : Keepers.InclusionProbability(blocks, i);

    /// <summary>
    /// Returns the share of keepers whose gas bid is high enough.
    /// </summary>
    public Vec SufficientBidShare(int i)
    {
        var gasPrice = Keepers.GasCost.GasPrice[i];
        if (p.GasPolicy != KeeperGasPolicy.Static || (gasPrice > 0).None)
        {
            return 1;
        }

        var logBidRatio = LaneMath.Log(p.StaticBid * GasMean[i] / gasPrice);
        return Vec.Select(gasPrice > 0, Bids.InclusionProbability(logBidRatio, p.BidSpread), 1);
    }
}
