namespace ScenarioGrid.Models.Formulas.Pricing;

/// <summary>What stake earns, and what it loses when its owner is idle or breaks the rules.</summary>
/// <remarks>
/// <code>
/// yield(S)        = k / sqrt(S) + F / S           k = 166.32 on Ethereum, F fees a year
/// penalty(x)      = min(1, 3 s x)                 of each who is slashed together with a share x of all stake
/// idle(t)         = exp(-t^2 / 2^25)              left of the stake of who is offline for t epochs without finality
/// </code>
/// <para>Source: Ethereum consensus specification (base reward factor 64, proportional slashing multiplier 3,
/// inactivity penalty quotient 2^24); continuous forms.</para>
/// </remarks>
public static class StakeRules
{
    /// <summary>Seconds of an epoch of Ethereum.</summary>
    public const double EpochSeconds = 384;

    /// <summary>Votes that make blocks final.</summary>
    public const double VotesMin = 2.0 / 3;

    /// <summary>Stake that keeps a third of the votes and so can make two histories final.</summary>
    public const double CorruptingShare = 1.0 / 3;

    /// <summary>Yield per year of so much stake.</summary>
    public static Vec Yield(Vec stake, double issuance, double fees) => issuance / Vec.Sqrt(stake) + fees / stake;

    /// <summary>The stake that has a yield.</summary>
    public static Vec StakeAt(Vec yield, double issuance, double fees)
    {
        var root = (issuance + Vec.Sqrt(issuance * issuance + 4 * fees * yield)) / (2 * yield);
        return root * root;
    }

    /// <summary>Share of his stake that each loses who is slashed together with a share of all.</summary>
    /// <param name="share">Share of all stake that is slashed at a time.</param>
    /// <param name="slashedShare">What a third of all stake loses.</param>
    public static Vec Penalty(Vec share, double slashedShare) => Vec.Min(3 * slashedShare * share, 1);

    /// <summary>What a share of the stake loses if it attacks.</summary>
    public static Vec CostOfCorruption(Vec share, Vec value, double slashedShare) =>
        share * value * Penalty(share, slashedShare);

    /// <summary>What is left of idle stake after a time without finality.</summary>
    public static Vec Idle(Vec seconds)
    {
        var epochs = seconds * (1 / EpochSeconds);
        return LaneMath.Exp(epochs * epochs * (-1.0 / (1 << 25)));
    }
}
